import { mkdtemp, rm } from "node:fs/promises";
import { tmpdir } from "node:os";
import { join } from "node:path";
import { type ClusterConnection, createServer, definePlugin, type ServerOptions } from "@gatewright/core";
import { connectCluster } from "@gatewright/kubernetes";
import { useControlPlane } from "@gatewright/test-helpers/shared-control-plane";
import { type ControlPlane, registerServer } from "@gatewright/testing/control-plane";
import { expect } from "chai";
import { after, before, describe, it } from "mocha";
import type { ManifestRequest } from "../../protocol/api.ts";
import { getLocalRegistration } from "../local-registration.ts";
import { explainManifest } from "./explain.ts";
import type { RegisteredWebhooks } from "./registration.ts";

const toDefinition = (kind: string, plural: string, scope: string) => {
  const spec = { type: "object", properties: { size: { type: "integer", default: 3 } } };
  const schema = { openAPIV3Schema: { type: "object", properties: { spec } } };
  return {
    apiVersion: "apiextensions.k8s.io/v1",
    kind: "CustomResourceDefinition",
    metadata: { name: `${plural}.zoo.example.com` },
    spec: {
      group: "zoo.example.com",
      names: { kind, plural },
      scope,
      versions: [{ name: "v1", served: true, storage: true, schema }],
    },
  };
};

const toObject = (apiVersion: string, kind: string, metadata: object = {}, content = {}) => ({
  apiVersion,
  kind,
  metadata: { name: "explained", ...metadata },
  ...content,
});

const podSpec = { containers: [{ name: "web", image: "nginx" }] };
const template = { metadata: { labels: { app: "web" } }, spec: podSpec };

describe("explainManifest(input, registration) and a real API server", () => {
  const cleanups: (() => unknown)[] = [];
  /** The webhooks that the API server has called. */
  let called: string[] = [];
  let plane: ControlPlane;
  /** As `withInspector` derives it, and as `gatewright dev` and `gatewright inspect` have it. */
  let registrations: RegisteredWebhooks[];

  const toWebhook = (name: string, on: Record<string, string[]>, options = {}) => {
    const handle = () => void called.push(name);
    return [
      `${name}.example.com`,
      { plugins: [definePlugin({ name, validate: { on, handle } } as never)()], ...options },
    ];
  };
  const when = (expression: string) => ({ matchConditions: [{ name: "condition", expression }] });
  const notInShop = {
    namespaceSelector: {
      matchExpressions: [{ key: "kubernetes.io/metadata.name", operator: "NotIn", values: ["shop"] }],
    },
  };
  const create = ["CREATE"];
  const webhooks = Object.fromEntries([
    toWebhook("settings", { "v1/configmaps": create, "v1/secrets": create }, notInShop),
    toWebhook("roles", { "rbac.authorization.k8s.io/v1/clusterroles": create, "v1/services": create }, notInShop),
    toWebhook("evictions", { "v1/pods/eviction": create }),
    toWebhook("bindings", { "v1/pods/binding": create }),
    toWebhook("scales", { "apps/v1/deployments/scale": ["UPDATE"] }),
    toWebhook("namespaces", { "v1/namespaces": create }, { namespaceSelector: { matchLabels: { team: "a" } } }),
    toWebhook("defaults", { "v1/pods": create }, when("object.spec.restartPolicy == 'Always'")),
    toWebhook("names", { "v1/pods": create }, when("object.metadata.name.startsWith('generated-')")),
    toWebhook("mice", { "zoo.example.com/v1/mice": create }, { ...notInShop, ...when("object.spec.size == 3") }),
    toWebhook("geese", { "zoo.example.com/v1/geese": create }, notInShop),
  ]) as ServerOptions["webhooks"];

  before(async () => {
    plane = await useControlPlane(import.meta.filename, { controllerManager: false });
    const connection: ClusterConnection = await connectCluster({ kubeconfig: plane.kubeconfig });
    cleanups.push(() => connection.close());
    for (const [path, body] of [
      ["/apis/apiextensions.k8s.io/v1/customresourcedefinitions", toDefinition("Mouse", "mice", "Namespaced")],
      ["/apis/apiextensions.k8s.io/v1/customresourcedefinitions", toDefinition("Goose", "geese", "Cluster")],
      ["/api/v1/namespaces", toObject("v1", "Namespace", { name: "shop" })],
      ["/api/v1/namespaces/default/serviceaccounts", toObject("v1", "ServiceAccount", { name: "default" })],
      ["/api/v1/namespaces/default/pods", toObject("v1", "Pod", { name: "web" }, { spec: podSpec })],
      [
        "/apis/apps/v1/namespaces/default/deployments",
        toObject(
          "apps/v1",
          "Deployment",
          { name: "web" },
          { spec: { selector: { matchLabels: { app: "web" } }, template } },
        ),
      ],
    ] as const) {
      expect((await plane.request(path, { body })).status, path).to.be.oneOf([201, 409]);
    }
    await plane.kubectl([
      "wait",
      "--for=condition=Established",
      "crd/mice.zoo.example.com",
      "crd/geese.zoo.example.com",
    ]);

    const folder = await mkdtemp(join(tmpdir(), "gatewright-inspector-"));
    cleanups.push(() => rm(folder, { recursive: true }));
    const server = await createServer({
      webhooks,
      port: 0,
      host: "127.0.0.1",
      log: "silent",
      tls: { development: { folder } },
      shutdown: { gracePeriodSeconds: 0 },
    });
    cleanups.push(() => server.close());
    cleanups.push((await registerServer(plane, server)).unregister);
    const { items } = await connection.list("admissionregistration.k8s.io/v1/validatingwebhookconfigurations");
    registrations = [await getLocalRegistration(server.endpoints, connection), { configurations: items, connection }];
  });
  after(async () => {
    for (const cleanup of cleanups.toReversed()) await cleanup();
  });

  const inShop = { namespace: "shop" };
  const ofWeb = { name: "web" };
  const pods = "/api/v1/namespaces/default/pods/web";
  /** The manifest, the webhooks that it reaches, and the kubectl command for a subresource. */
  const cases: [object: { kind: string; metadata: object }, expected: string[], command?: string][] = [
    [toObject("v1", "ConfigMap"), ["settings"]],
    [toObject("v1", "Secret", { namespace: "" }), ["settings"]],
    [toObject("v1", "Secret", inShop), []],
    [toObject("rbac.authorization.k8s.io/v1", "ClusterRole", inShop), ["roles"]],
    [toObject("v1", "Namespace", { labels: { team: "a" } }), ["namespaces"]],
    [toObject("v1", "Namespace"), []],
    [toObject("v1", "Pod", {}, { spec: podSpec }), ["defaults"]],
    [toObject("v1", "Pod", { name: undefined, generateName: "generated-" }, { spec: podSpec }), ["defaults", "names"]],
    [toObject("zoo.example.com/v1", "Mouse", {}, { spec: {} }), ["mice"]],
    [toObject("zoo.example.com/v1", "Mouse", inShop, { spec: {} }), []],
    [toObject("zoo.example.com/v1", "Goose", inShop), ["geese"]],
    [toObject("policy/v1", "Eviction", ofWeb), ["evictions"], `create --raw ${pods}/eviction?dryRun=All`],
    [
      toObject("v1", "Binding", ofWeb, { target: { name: "a" } }),
      ["bindings"],
      `create --raw ${pods}/binding?dryRun=All`,
    ],
    [
      toObject("autoscaling/v1", "Scale", ofWeb, { spec: { replicas: 2 } }),
      ["scales"],
      "replace --raw /apis/apps/v1/namespaces/default/deployments/web/scale?dryRun=All",
    ],
  ];
  for (const [object, expected, command = "create --dry-run=server"] of cases) {
    it(`agree on a ${object.kind} with ${JSON.stringify(object.metadata)}`, async () => {
      const text = JSON.stringify(object);
      called = [];
      const { exitCode, stderr } = await plane.kubectl([...command.split(" "), "--filename=-"], { input: text });
      expect(exitCode, stderr).to.equal(0);
      expect(called).to.have.members(expected);

      const input: ManifestRequest = { text, operation: "CREATE", resource: "", userInfo: { username: "admin" } };
      for (const registration of registrations) {
        const { matches } = await explainManifest(input, registration);
        const answers = matches.filter(({ answer }) => answer !== "skipped");
        expect(answers.map(({ webhook, answer }) => `${webhook} ${answer}`)).to.have.members(
          expected.map((name) => `${name}.example.com called`),
        );
      }
    });
  }
});
