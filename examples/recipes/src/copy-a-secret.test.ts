import assert from "node:assert/strict";
import type { Kinds } from "@gatewright/core";
import { createFakeCluster, creates, PluginTester, reconcile } from "@gatewright/testing";
import { it } from "mocha";
import plugin from "./copy-a-secret.ts";

const namespace = (name: string, copy?: string) => ({
  apiVersion: "v1",
  kind: "Namespace",
  metadata: { name, labels: copy ? { "example.com/copy-registry": copy } : {} },
});
const secret = (namespaceName: string, token: string, annotations = {}) => ({
  apiVersion: "v1",
  kind: "Secret",
  metadata: { name: "registry", namespace: namespaceName, annotations },
  data: { token: btoa(token) },
});

PluginTester.run(plugin, {
  allows: [creates(namespace("guests", "false"))],
  patches: [{ request: creates(namespace("shop")), object: namespace("shop", "true") }],
});

it("copy-a-secret creates and updates the copies in namespaces with the label, and keeps other Secrets", async () => {
  const cluster = createFakeCluster({
    objects: [
      namespace("platform"),
      secret("platform", "new"),
      namespace("shop", "true"),
      secret("shop", "old", { "example.com/copy-of": "platform/registry" }),
      namespace("billing", "true"),
      secret("billing", "own"),
      namespace("search", "true"),
      namespace("guests", "false"),
    ],
  });
  await reconcile(plugin(), { cluster });
  const { items } = await cluster.list("v1/secrets");
  await cluster.close();
  const secrets = items as Kinds["v1/secrets"][];
  const found = secrets.map(({ metadata, data }) => [metadata.namespace, atob(data?.["token"] ?? "")]);
  assert.deepEqual(Object.fromEntries(found), { platform: "new", shop: "new", search: "new", billing: "own" });
});
