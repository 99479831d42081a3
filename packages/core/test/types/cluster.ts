/** Objects that a plugin writes have the types in `Kinds`, and `writes` accepts only RBAC verbs. */
import type { Cluster } from "../../src/plugin/cluster.ts";
import { definePlugin } from "../../src/plugin/define-plugin.ts";

export async function writeQuotas(cluster: Cluster): Promise<void> {
  const metadata = { name: "q", namespace: "a" };
  await cluster.apply("v1/resourcequotas", {
    apiVersion: "v1",
    kind: "ResourceQuota",
    metadata,
    spec: { hard: { configmaps: 1 } },
  });
  // @ts-expect-error: the kind is not ResourceQuota
  await cluster.create("v1/resourcequotas", { apiVersion: "v1", kind: "Pod", metadata });
  // @ts-expect-error: neither apiVersion nor kind
  await cluster.create("v1/resourcequotas", { metadata });
  await cluster.create("v1/resourcequotas", {
    apiVersion: "v1",
    kind: "ResourceQuota",
    // @ts-expect-error: misspelt
    spec: { hrad: {} },
  });
}

// A plugin can declare `writes` together with `reads` that depend on its configuration.
definePlugin({
  name: "reads-and-writes",
  config: {
    type: "object",
    additionalProperties: false,
    properties: { extra: { type: "string" } },
  },
  reads: ({ extra }) => ({
    "v1/namespaces": ({ metadata }) => ({ metadata }),
    "v1/pods": {
      keep: () => true,
      namespaces: ["kube-system"],
      names: ["etcd-0"],
      labelSelector: "a=b",
    },
    ...(extra === undefined ? {} : { [extra]: () => true }),
  }),
  writes: { "v1/resourcequotas": ["create", "patch"], "example.com/v1/widgets": ["delete"] },
  validate: {
    on: { "v1/pods": ["CREATE"] },
    sideEffects: "NoneOnDryRun",
    async handle({ namespace }, { cluster, deny }) {
      const found = await cluster.get("v1/namespaces", namespace);
      if (found?.metadata.labels?.["frozen"] !== undefined) deny("it is frozen");
    },
  },
});

definePlugin({
  name: "wrong-verb",
  // @ts-expect-error: RBAC has no such verb
  writes: { "v1/resourcequotas": ["apply"] },
  validate: { on: { "v1/pods": ["CREATE"] }, handle() {} },
});
