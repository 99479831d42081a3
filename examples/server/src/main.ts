import { serve, type WebhookOptions } from "@gatewright/core";
import { connectCluster } from "@gatewright/kubernetes";
import etcdLeaderGuard from "@gatewright/plugin-etcd-leader-guard";
import namespaceQuota from "@gatewright/plugin-namespace-quota";
import namespaceTenancy from "@gatewright/plugin-namespace-tenancy";
import runAsNonRoot from "@gatewright/plugin-run-as-nonroot";
import { startDemo } from "./demo/demo.ts";

// Reads the arguments of `npm start`, and starts an API server and etcd. A server of your own needs no demo.
const demo = await startDemo();

const webhooks: Record<string, WebhookOptions> = {
  "pods.gatewright.dev": {
    // Users also get a warning for a Deployment whose Pods will be denied.
    podTemplates: "warn",
    plugins: [runAsNonRoot({ runAsUser: 1234 })],
  },
};

if (demo.cluster) {
  webhooks["tenancy.gatewright.dev"] = {
    plugins: [namespaceTenancy({ maxNamespacesPerOwner: 10 })],
  };
  const rules = [
    { match: { names: ["team-*"] }, quota: { configmaps: 1, pods: 10 } },
    // Without a rule for all other namespaces, users could avoid the quota by another name.
    { quota: { configmaps: 100, pods: 500 } },
  ];
  webhooks["quota.gatewright.dev"] = { plugins: [namespaceQuota({ rules })] };
}

if (demo.etcdMembers) {
  const clusters = [{ name: "demo", namespace: "etcd", members: demo.etcdMembers }];
  webhooks["etcd.gatewright.dev"] = {
    namespaceSelector: { matchLabels: { "kubernetes.io/metadata.name": "etcd" } },
    plugins: [etcdLeaderGuard({ clusters })],
  };
}

const server = await serve(demo.configure({ webhooks, cluster: () => connectCluster(demo.cluster) }));
await demo.show(server);
