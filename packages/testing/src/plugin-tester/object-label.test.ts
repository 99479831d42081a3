import { definePlugin } from "@gatewright/core";
import { expect } from "chai";
import { describe, it } from "mocha";
import { getOnlyFailure } from "../../test/run-suite.ts";
import { creates, deletes } from "../index.ts";

const LABEL = "example.com/guarded";
const labels = { [LABEL]: "true" };
const configMap = (metadata = {}) => ({ apiVersion: "v1", kind: "ConfigMap", metadata: { name: "a", ...metadata } });
const deployment = (replicas: number) => ({
  apiVersion: "apps/v1",
  kind: "Deployment",
  metadata: { name: "web", labels },
  spec: {
    replicas,
    selector: { matchLabels: { app: "web" } },
    template: { metadata: { labels: { app: "web" } }, spec: { containers: [{ name: "web", image: "nginx" }] } },
  },
});

describe("PluginTester with a hook that has an objectLabel", () => {
  const guard = (message: string) =>
    definePlugin({
      name: "guard",
      validate: { on: { "v1/configmaps": ["DELETE"] }, objectLabel: LABEL, handle: (_, { deny }) => deny(message) },
    });

  it("accepts an unlabeled object in allows, but names the label in denies", async () => {
    const { message } = await getOnlyFailure(guard("first remove the label"), {
      allows: [deletes(configMap())],
      denies: [
        { request: deletes(configMap({ labels })), message: /first/ },
        { request: deletes(configMap({ name: "b" })), message: /first/ },
      ],
    });
    expect(message).to.contain(`the object lacks the label that a hook names in objectLabel (${LABEL})`);
  });

  it("finds that a user can remove the label before a deletion", async () => {
    const { message } = await getOnlyFailure(guard("no"), {
      allows: [deletes(configMap())],
      denies: [{ request: deletes(configMap({ labels })), message: "no" }],
    });
    expect(message).to.contain("unprotect metadata.labels").and.contain('Add "UPDATE" to on["v1/configmaps"]');
  });

  it("advises a separate hook for a bypass through scale", async () => {
    const limit = definePlugin({
      name: "limit",
      validate: {
        on: { "apps/v1/deployments": ["CREATE", "UPDATE"] },
        objectLabel: LABEL,
        handle({ object, oldObject }, { deny }) {
          if ((object.spec.replicas ?? 1) > Math.max(3, oldObject?.spec.replicas ?? 0)) deny("too many");
        },
      },
    });
    const { message } = await getOnlyFailure(limit, {
      allows: [creates(deployment(1))],
      denies: [{ request: creates(deployment(5)), message: "too many" }],
    });
    expect(message).to.contain('Add "apps/v1/deployments/scale": ["UPDATE"] to a hook without objectLabel');
  });
});
