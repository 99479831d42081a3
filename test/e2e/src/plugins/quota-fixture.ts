import { randomBytes } from "node:crypto";
import { createServer } from "@gatewright/core";
import { connectCluster } from "@gatewright/kubernetes";
import namespaceQuota from "@gatewright/plugin-namespace-quota";
import {
  type ApiRequest,
  type ApiResponse,
  type KubectlResult,
  registerServer,
  waitUntil,
} from "@gatewright/testing/control-plane";
import { expect } from "chai";
import { after, before } from "mocha";
import { type Cluster, getSharedCluster } from "../shared-control-plane.ts";
import { getDevelopmentTls } from "../test-fixture.ts";
import { name as clusterRoleName, namespace as serverNamespace } from "./gatewright-command.ts";
import { installServerAccount } from "./server-account.ts";

/** Name of the ResourceQuota and the LimitRange that the plugin manages. */
export const MANAGED_NAME = "gatewright-quota";

const LEASE_PATH = `/apis/coordination.k8s.io/v1/namespaces/${serverNamespace}/leases/gatewright-namespace-quota`;

/** Registered server with the plugin. */
export interface QuotaServer {
  /** Stops the server. Also deletes its webhook configuration, unless `unregister` is false. */
  stop(options?: { unregister: boolean }): Promise<void>;
}

/** Helpers for a suite. RBAC allows alice everything, but she isn't an administrator of the plugin. */
export interface QuotaBed {
  /** Starts a server with the plugin, and registers its webhook. */
  serve(config: Parameters<typeof namespaceQuota>[0]): Promise<QuotaServer>;
  /** Revokes the RBAC permissions of all servers, as the manifests do after the plugin is removed. */
  revokePermissions(): Promise<void>;
  /** Creates a namespace as alice, without waiting for its quota. Returns its name. */
  createNamespace(labels?: Record<string, string>): Promise<string>;
  kubectl(...args: string[]): Promise<KubectlResult>;
  /** Sends one request, as alice by default. Doesn't throw for an error status. */
  call(path: string, request?: ApiRequest): Promise<ApiResponse>;
  /** Waits until a server has taken the plugin's Lease. */
  untilLease(): Promise<void>;
  /** Waits until the managed ResourceQuota meets a condition, by default `isCounted`, and returns it. */
  // oxlint-disable-next-line typescript/no-explicit-any -- a test reaches for the one field it is about
  untilQuota(namespace: string, isExpected?: (quota: any) => boolean): Promise<any>;
}

/** Adds the hooks that prepare the cluster and stop the servers. Call this in a `describe`. */
export function useQuotaBed(): QuotaBed {
  let cluster: Cluster;
  let kubeconfig: string;
  const running = new Set<QuotaServer>();

  before("create the accounts of alice and the server", async () => {
    cluster = await getSharedCluster();
    kubeconfig = await installServerAccount(cluster);
    await cluster.plane.kubectl([
      "create",
      "clusterrolebinding",
      "alice",
      "--clusterrole=cluster-admin",
      "--user=alice",
    ]);
    const hasAccess = async () => (await cluster.plane.request("/api/v1/namespaces", { user: "alice" })).status === 200;
    await waitUntil(hasAccess, { what: "the permissions of alice" });
  });
  after("stop the servers", async () => {
    for (const server of running) await server.stop();
    await cluster.plane.kubectl(["delete", "clusterrolebinding", "alice"]);
    // Uninstall the plugin, or the next suite's first server would count as a restart.
    await cluster.plane.request(LEASE_PATH, { method: "DELETE" });
    const managed = [
      "resourcequotas,limitranges",
      "--all-namespaces",
      `--field-selector=metadata.name=${MANAGED_NAME}`,
    ];
    await cluster.plane.kubectl(["delete", ...managed, "--wait=false"]);
  });

  const bed: QuotaBed = {
    async serve(config) {
      const server = await createServer({
        port: 0,
        log: "silent",
        tls: getDevelopmentTls(cluster),
        shutdown: { gracePeriodSeconds: 0 },
        cluster: () => connectCluster({ kubeconfig }),
        leaderElection: { namespace: serverNamespace },
        webhooks: {
          "quota.example.com": { plugins: [namespaceQuota(config)], failurePolicy: "Fail" },
        },
      });
      const { unregister } = await registerServer(cluster.plane, server, { name: "quota" });
      const quotaServer: QuotaServer = {
        async stop(options = { unregister: true }) {
          running.delete(quotaServer);
          if (options.unregister) await unregister();
          await server.close();
        },
      };
      running.add(quotaServer);
      return quotaServer;
    },
    async revokePermissions() {
      await cluster.plane.kubectl(["delete", "clusterrole", clusterRoleName]);
    },
    async createNamespace(labels = {}) {
      const metadata = { name: `quota-${randomBytes(4).toString("hex")}`, labels };
      const { status, text } = await bed.call("/api/v1/namespaces", { body: { metadata } });
      expect(status, text).to.equal(201);
      return metadata.name;
    },
    kubectl: (...args) => cluster.plane.kubectl(args, { user: "alice" }),
    call: (path, request) => cluster.plane.request(path, { user: "alice", ...request }),
    async untilLease() {
      await waitUntil(async () => (await bed.call(LEASE_PATH)).status === 200, { what: "the Lease" });
    },
    untilQuota: (namespace, isExpected = isCounted) =>
      waitUntil(
        async () => {
          const path = `/api/v1/namespaces/${namespace}/resourcequotas/${MANAGED_NAME}`;
          const { status, body, text } = await bed.call(path);
          if (status !== 200 || !isExpected(body)) throw new Error(text);
          return body;
        },
        { what: `the quota of ${namespace}` },
      ),
  };
  return bed;
}

/** Returns whether the API server has counted the objects of all limits. */
// oxlint-disable-next-line typescript/no-explicit-any -- a test reaches for the one field it is about
export function isCounted({ spec, status }: any): boolean {
  return Object.entries(spec.hard).every(
    ([limit, value]) => status.hard?.[limit] === value && status.used?.[limit] !== undefined,
  );
}
