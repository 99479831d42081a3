import type { WebhookOptions } from "@gatewright/core";
import etcdLeaderGuard from "@gatewright/plugin-etcd-leader-guard";
import namespaceQuota from "@gatewright/plugin-namespace-quota";
import namespaceTenancy from "@gatewright/plugin-namespace-tenancy";
import runAsNonRoot from "@gatewright/plugin-run-as-nonroot";

export interface Settings {
  /** Each namespace, including existing ones, gets the quota of the first rule that matches it. */
  quotaRules: Parameters<typeof namespaceQuota>[0]["rules"];
  /** The etcd cluster to guard, if there is one: its name, its namespace, and its members' client URLs by Pod name. */
  etcd?: Parameters<typeof etcdLeaderGuard>[0]["clusters"][number] | undefined;
}

/** Configures the four reference plugins, for the `webhooks` option of `serve` or `defineConfig`. */
export function defineWebhooks({ quotaRules, etcd }: Settings) {
  return {
    "pods.gatewright.dev": {
      // Users also get a warning for a Deployment whose Pods will be denied.
      podTemplates: "warn",
      plugins: [runAsNonRoot({ runAsUser: 1234 })],
    },
    "tenancy.gatewright.dev": {
      plugins: [namespaceTenancy({ allowedNames: ["team-*"], maxNamespacesPerOwner: 10 })],
    },
    "quota.gatewright.dev": {
      plugins: [namespaceQuota({ rules: quotaRules })],
    },
    ...(etcd && {
      "etcd.gatewright.dev": {
        namespaceSelector: { matchLabels: { "kubernetes.io/metadata.name": etcd.namespace } },
        plugins: [etcdLeaderGuard({ clusters: [etcd] })],
      },
    }),
  } satisfies Record<string, WebhookOptions>;
}
