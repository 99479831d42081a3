/** Everything that Gatewright ships, configured for one server. */
import { generateKeyPairSync } from "node:crypto";
import { globSync, readFileSync } from "node:fs";
import { join } from "node:path";
import type {
  ClusterConnection,
  Conversion,
  KubernetesObject,
  Plugin,
  ServerOptions,
  ServiceMock,
} from "@gatewright/core";
import etcdLeaderGuard from "@gatewright/plugin-etcd-leader-guard";
import imageSignatures from "@gatewright/plugin-image-signatures";
import namespaceQuota from "@gatewright/plugin-namespace-quota";
import namespaceTenancy from "@gatewright/plugin-namespace-tenancy";
import runAsNonRoot from "@gatewright/plugin-run-as-nonroot";
import { createFakeCluster } from "@gatewright/testing";
import { parse } from "yaml";
import type { Example } from "../../../../extras/policies/test/policies.ts";
import { REPOSITORY } from "../other-checkout.ts";

/** The namespace of all requests. */
export const NAMESPACE = "team-shop";

/** The group of all users, which owns `NAMESPACE`. */
export const GROUP = "shop";

export const CUSTOM_RESOURCES = {
  "example.com/v1/databases": { kind: "Database" },
  "backup.example.com/v2/backupplans": { kind: "BackupPlan" },
};

/** The policies and the recipes, each of which has an example beside its source. */
export const examples = globSync("{extras/policies/src/*,examples/recipes/src}/*.example.yaml", { cwd: REPOSITORY })
  .toSorted()
  .map((file) => ({
    source: file.replace(".example.yaml", ".ts"),
    ...(parse(readFileSync(join(REPOSITORY, file), "utf8")) as Example),
  }));

const { default: ledger } = (await import(join(REPOSITORY, "examples/recipes/src/reserve-and-sweep.mock.ts"))) as {
  default: ServiceMock;
};

const OTHER_EXAMPLES = [
  "examples/injector/database-login.ts",
  "examples/operator/src/defaults.ts",
  "examples/operator/src/validation.ts",
];

/** Imports a file by its path, because examples have no exports. */
async function importDefault<T>(source: string): Promise<T> {
  return ((await import(join(REPOSITORY, source))) as { default: T }).default;
}

/** @param receiver - the host and port on this machine that plugins call as their registry and their etcd */
export async function createPlugins(receiver: string): Promise<Plugin[]> {
  const sources = [...examples, ...OTHER_EXAMPLES.map((source) => ({ source, config: undefined }))];
  const plugins = await Promise.all(
    sources.map(async ({ source, config }) => (await importDefault<(config?: object) => Plugin>(source))(config)),
  );
  const { publicKey } = generateKeyPairSync("ec", { namedCurve: "P-256" });
  const signedBy = [{ publicKey: publicKey.export({ type: "spki", format: "pem" }) }];
  return [
    ...plugins,
    runAsNonRoot({ runAsUser: 1234 }),
    namespaceTenancy({ allowedNames: ["*"], maxNamespacesPerOwner: 10 }),
    namespaceQuota({ rules: [{ quota: { configmaps: 100, pods: 500 } }] }),
    etcdLeaderGuard({ clusters: [{ name: "main", namespace: NAMESPACE, members: { web: `http://${receiver}` } }] }),
    // The plugin calls only the registries in its rules, whatever images a request has.
    imageSignatures({
      rules: [{ images: [receiver], signedBy }],
      allowUnsigned: ["*"],
      plainHttp: [receiver],
      pullSecrets: true,
    }),
  ];
}

/** Enforces all plugins. The mutators also run in audit mode, where each has its own copy at the same time. */
export function createWebhooks(plugins: readonly Plugin[]): ServerOptions["webhooks"] {
  const mutators = plugins.filter(({ definition }) => definition.mutate && !definition.reconcile);
  const entries = plugins.map((plugin) => (plugin.definition.services ? { plugin, services: { ledger } } : plugin));
  return {
    "enforce.gatewright.dev": { podTemplates: "deny", timeoutSeconds: 30, plugins: entries },
    "audit.gatewright.dev": { podTemplates: "deny", timeoutSeconds: 30, enforcement: "audit", plugins: mutators },
  };
}

/** Returns the operator's conversion with a third version, so that two versions aren't the hub. */
export async function createConversion(): Promise<Conversion> {
  const conversion = await importDefault<Conversion>("examples/operator/src/conversion.ts");
  const { v1 } = conversion.versions;
  if (v1 === undefined) throw new Error("the operator's conversion has no v1");
  return { ...conversion, versions: { v1, v1beta1: v1 } };
}

/** Creates a cluster with the objects that make the plugins go past their early returns. */
export function createCluster(): ClusterConnection {
  const namespace = (name: string, metadata = {}) => ({
    apiVersion: "v1",
    kind: "Namespace",
    metadata: { name, creationTimestamp: "2020-01-01T00:00:00Z", ...metadata },
  });
  const labels = Object.assign({}, ...examples.map(({ namespaceLabels }) => namespaceLabels)) as object;
  const annotations = { "tenancy.gatewright.dev/owners": JSON.stringify([`group:${GROUP}`]) };
  const login = { host: "ZGI=", port: "NTQzMg==", database: "ZGI=", username: "ZGI=", password: "ZGI=" };
  const objects = new Map<string, KubernetesObject>();
  for (const object of [
    ...examples.flatMap(({ existing = [] }) => existing),
    namespace("kube-system"),
    namespace(NAMESPACE, { labels, annotations }),
    {
      apiVersion: "v1",
      kind: "ServiceAccount",
      metadata: { name: "web", annotations: { "example.com/database": "db" } },
    },
    { apiVersion: "v1", kind: "Secret", metadata: { name: "db" }, type: "example.com/postgresql", data: login },
  ]) {
    const metadata = object.kind === "Namespace" ? object.metadata : { namespace: NAMESPACE, ...object.metadata };
    objects.set(`${object.kind}/${JSON.stringify(metadata?.name)}`, { ...object, metadata });
  }
  const cluster = createFakeCluster({ objects: [...objects.values()], customResources: CUSTOM_RESOURCES });
  return {
    ...cluster,
    // A real call yields to the event loop. Without that, the watchdog would terminate a plugin that makes many.
    get: (...args) => new Promise((resolve) => setImmediate(() => resolve(cluster.get(...args)))),
  };
}
