import type { ServerOptions } from "@gatewright/core";
import { withInspector } from "@gatewright/inspector";
import { connectCluster } from "@gatewright/server";
import { defineWebhooks } from "../webhooks.ts";
import type { Demo } from "./demo.ts";
import { findInspectorPort } from "./ports.ts";

const quotaRules = [
  { match: { names: ["team-*"] }, quota: { configmaps: 1, pods: 10 } },
  // Tenants can only create team-*. This catch-all rule covers the other namespaces, such as an administrator's.
  { quota: { configmaps: 100, pods: 500 } },
];

interface DemoOptions {
  readonly options: ServerOptions;
  /** Returns the URL once the server has started. */
  readonly getInspectorUrl: () => string;
}

/** Combines the example's webhooks with settings that only suit a laptop. */
export async function getServerOptions(demo: Demo): Promise<DemoOptions> {
  const webhooks = defineWebhooks({ quotaRules, etcd: demo.etcd });
  const options: ServerOptions = {
    // Only run-as-nonroot works without a cluster.
    webhooks: demo.cluster ? webhooks : { "pods.gatewright.dev": webhooks["pods.gatewright.dev"] },
    host: demo.host,
    port: demo.port,
    tls: { development: { hosts: demo.certificateHosts } },
    metrics: { host: "127.0.0.1", port: 0 },
    log: "warn",
    // Ctrl-C stops the server at once. In a cluster, this would drop requests at every restart.
    shutdown: { gracePeriodSeconds: 0 },
  };
  const { cluster, leaderElection } = demo;
  // Keep the plugins' own objects beside the Leases, instead of in the namespace of the user's context.
  if (cluster) options.cluster = async () => ({ ...(await connectCluster(cluster)), ...leaderElection });
  if (leaderElection) options.leaderElection = leaderElection;
  return addInspector(options, await findInspectorPort(demo.port));
}

/** Adds an inspector. Its port can be 0, so read the actual one from the line that it logs at startup. */
function addInspector(serverOptions: ServerOptions, port: number): DemoOptions {
  const options = withInspector(serverOptions, port);
  const { onStart } = options;
  let inspectorPort: unknown;
  const info = (fields: object | string) => {
    if (typeof fields === "object" && "inspectorPort" in fields) ({ inspectorPort } = fields);
  };
  if (onStart) {
    options.onStart = (started) => onStart({ ...started, log: Object.assign(started.log.child({}), { info }) });
  }
  return { options, getInspectorUrl: () => `http://127.0.0.1:${String(inspectorPort)}` };
}
