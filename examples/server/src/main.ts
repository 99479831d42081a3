import { type ServerOptions, serve, type WebhookOptions } from "@gatewright/core";
import { withInspector } from "@gatewright/inspector";
import { connectCluster } from "@gatewright/kubernetes";
import etcdLeaderGuard from "@gatewright/plugin-etcd-leader-guard";
import namespaceQuota from "@gatewright/plugin-namespace-quota";
import namespaceTenancy from "@gatewright/plugin-namespace-tenancy";
import runAsNonRoot from "@gatewright/plugin-run-as-nonroot";
import { startDemo } from "./demo/demo.ts";
import { noteInspectorUrl } from "./demo/inspector-url.ts";

// Starts an API server and etcd. In your copy, replace each `demo.…` with your own value.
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
    plugins: [namespaceTenancy({ allowedNames: ["team-*"], maxNamespacesPerOwner: 10 })],
  };
  const rules = [
    { match: { names: ["team-*"] }, quota: { configmaps: 1, pods: 10 } },
    // Tenants can only create team-*. This catch-all rule covers the other namespaces, such as an administrator's.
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

const options: ServerOptions = {
  webhooks,
  host: demo.host,
  port: demo.port,
  tls: { development: { hosts: demo.certificateHosts } },
  metrics: { host: "127.0.0.1", port: 0 },
  log: "warn",
  // Ctrl-C stops the server at once. In a cluster, remove this line: a server must drain in-flight requests.
  shutdown: { gracePeriodSeconds: 0 },
};
if (demo.cluster) options.cluster = () => connectCluster(demo.cluster);
// In your copy, remove this line. It lets a laptop reconcile, which would undo the work of an installed server.
if (demo.leaderElection) options.leaderElection = demo.leaderElection;

// Port 0 selects a free port, which the demo prints. In your copy, call `serve(withInspector(options))`.
const server = await serve(noteInspectorUrl(withInspector(options, 0)));

// Runs the tour. Your copy does not need this line.
await demo.show(server);
