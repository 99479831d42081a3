/** Runs a server whose plugins cache the objects of a namespace, and sends its metrics port to the parent process. */
import { createServer, definePlugin, type Plugin } from "@gatewright/core";
import { connectCluster } from "@gatewright/server";

const [folder = "", kubeconfig = "", namespace = "", keptField = ""] = process.argv.slice(2);
const validate = { on: { "v1/pods": ["CREATE"] }, handle() {} } as const;
const namespaces = [namespace];

const names = ["a", "b", "c", "d", "e", "f"].map((letter) =>
  definePlugin({
    name: `names-${letter}`,
    reads: { "apps/v1/deployments": { namespaces, keep: ({ metadata }) => metadata.name } },
    validate,
  })(),
);
const specs = definePlugin({
  name: "whole-specs",
  reads: { "apps/v1/deployments": { namespaces, keep: ({ spec }) => spec } },
  validate,
});
const releases = definePlugin({
  name: "releases",
  reads: { "v1/secrets": { namespaces, keep: ({ data }) => data?.["release"] } },
  validate,
});
const pluginsByField: Record<string, Plugin[]> = {
  name: names,
  spec: [...names.slice(0, 1), specs()],
  release: [releases()],
};

const server = await createServer({
  host: "127.0.0.1",
  port: 0,
  metrics: { host: "127.0.0.1", port: 0 },
  tls: { development: { folder } },
  cluster: () => connectCluster({ kubeconfig }),
  webhooks: { "pods.gatewright.dev": { plugins: pluginsByField[keptField] ?? [] } },
});
process.on("disconnect", () => process.exit());
process.send?.(server.metricsPort);
