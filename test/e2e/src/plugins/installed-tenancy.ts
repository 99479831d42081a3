import { readFile } from "node:fs/promises";
import {
  type ClusterConnection,
  createServer,
  definePlugin,
  type KubernetesObject,
  type PluginEntry,
  type Server,
  type WebhookOptions,
} from "@gatewright/core";
import { connectCluster, registerWebhooks } from "@gatewright/kubernetes";
import namespaceTenancy from "@gatewright/plugin-namespace-tenancy";
import { type ApiRequest, type ApiResponse, type ControlPlane, waitUntil } from "@gatewright/testing/control-plane";
import { expect } from "chai";
import { after, before } from "mocha";
import { parse } from "yaml";
import { sharedCluster } from "../shared-control-plane.ts";
import { developmentTls } from "../test-fixture.ts";
import { installServerAccount } from "./server-account.ts";

export const NAMESPACES = "/api/v1/namespaces";
export const RBAC_GROUP = "rbac.authorization.k8s.io";
export const RBAC = `/apis/${RBAC_GROUP}/v1`;
export const OWNERS = "tenancy.gatewright.dev/owners";
export const MEMBERS = "tenancy.gatewright.dev/members";

interface Metadata {
  name: string;
  annotations?: Record<string, string>;
}

type TenancyConfig = Parameters<typeof namespaceTenancy>[0];

/**
 * A server with namespace-tenancy, which has the permissions that `gatewright manifests` gives it, and registers itself. The
 * API server calls it at a URL of this machine. Users are in the group `tenants`, which may create namespaces.
 */
export interface InstalledTenancy {
  readonly plane: ControlPlane;
  /** Sends a request as any user, by impersonation. */
  request(user: string, path: string, request?: ApiRequest): Promise<ApiResponse>;
  /** Creates a namespace as a user, who then owns it. Waits until the server has given the user access. */
  createNamespace(user: string, metadata: Metadata): Promise<void>;
  /** Starts the server, and waits until the API server calls its webhooks. */
  start(config?: TenancyConfig): Promise<void>;
  /**
   * Replaces the server by one with another `enforcement`, or without the plugin. As in a Deployment, the webhook stays
   * registered, and also has another plugin, which denies Namespaces with the label `denied`. With `exception`, the
   * plugin is enforced, but has an exception for all namespaces.
   *
   * @param excluded - name of a namespace that the webhook excludes
   */
  replace(enforcement: "enforce" | "warn" | "audit" | "exception" | "no plugin", excluded?: string): Promise<void>;
  /** Stops the server, which unregisters its webhooks. */
  stop(): Promise<void>;
}

const other = definePlugin({
  name: "other",
  validate: {
    on: { "v1/configmaps": ["CREATE"], "v1/namespaces": ["CREATE", "UPDATE"] },
    handle({ object }, { deny }) {
      if (object.metadata.labels?.["denied"] !== undefined) deny("has the label denied");
    },
  },
});

const deployment = {
  apiVersion: "apps/v1",
  kind: "Deployment",
  metadata: { name: "gatewright" },
  spec: { replicas: 1 },
  status: { replicas: 1, updatedReplicas: 1, availableReplicas: 1 },
} as KubernetesObject;

let probes = 0;

/** Adds the hooks that install and start the server before a suite, and remove it after the suite. */
export function useInstalledTenancy(): InstalledTenancy {
  let plane: ControlPlane | undefined;
  let kubeconfig = "";
  let server: Server | undefined;

  const tenancy: InstalledTenancy = {
    get plane() {
      if (plane === undefined) throw new Error("the control plane starts in the suite's hook");
      return plane;
    },
    request: (user, path, request) =>
      tenancy.plane.request(path, {
        ...request,
        headers: { "impersonate-user": user, "impersonate-group": "tenants", ...request?.headers },
      }),
    async createNamespace(user, metadata) {
      const { status, text } = await tenancy.request(user, NAMESPACES, { body: { metadata } });
      expect(status, text).to.equal(201);
      const path = `${NAMESPACES}/${metadata.name}/configmaps`;
      await waitUntil(async () => (await tenancy.request(user, path)).status === 200, {
        what: `the access of ${user} to ${metadata.name}`,
      });
    },
    async start(config) {
      await serve({ plugins: [namespaceTenancy(config)] }, {}, () => connectCluster({ kubeconfig }));
      await untilEnforced();
      await tenancy.createNamespace("probe", { name: `probe-${probes++}` });
    },
    async replace(enforcement, excluded) {
      await server?.close();
      const exceptions = [{ namespace: "*", reason: "a test", until: "2999-01-01" }];
      const settings = enforcement === "exception" ? { exceptions } : { enforcement };
      const plugin = { plugin: namespaceTenancy(), ...settings } as PluginEntry;
      const plugins = enforcement === "no plugin" ? [other()] : [other(), plugin];
      const others = { key: "kubernetes.io/metadata.name", operator: "NotIn" } as const;
      const namespaceSelector = { matchExpressions: [{ ...others, values: [excluded ?? ""] }] };
      await serve(
        { plugins, ...(excluded && { namespaceSelector, allowExclusions: true }) },
        { deployment: { name: "gatewright" } },
        async () => {
          const connection = await connectCluster({ kubeconfig });
          const { get } = connection;
          connection.get = async (resource, ...rest) =>
            resource === "apps/v1/deployments" ? deployment : get(resource, ...rest);
          return connection;
        },
      );
      if (enforcement === "enforce" || enforcement === "exception") await untilEnforced();
      else if (enforcement !== "no plugin") await untilCalled();
    },
    async stop() {
      await server?.close();
    },
  };
  /** Waits until the API server calls the mutating and the validating webhook. */
  async function untilEnforced(): Promise<void> {
    const request = { body: { metadata: { name: "kube-probe" } } };
    await waitUntil(
      async () => {
        const { text } = await tenancy.request("probe", `${NAMESPACES}?dryRun=All`, request);
        return text.includes("its name is reserved");
      },
      { what: "the webhooks to be called" },
    );
  }
  /** Waits until the API server calls both webhooks of a plugin that is not enforced. */
  async function untilCalled(): Promise<void> {
    const send = async (labels: object) => {
      const body = { metadata: { name: "probe", labels } };
      return (await tenancy.request("probe", `${NAMESPACES}?dryRun=All`, { body })).text;
    };
    await waitUntil(
      async () => (await send({})).includes(OWNERS) && (await send({ denied: "" })).includes("has the label denied"),
      { what: "the webhooks to be called" },
    );
  }
  async function serve(
    webhook: WebhookOptions,
    registration: Parameters<typeof registerWebhooks>[0],
    cluster: () => Promise<ClusterConnection>,
  ): Promise<void> {
    server = await createServer({
      port: 0,
      log: "silent",
      tls: developmentTls(await sharedCluster()),
      shutdown: { gracePeriodSeconds: 0 },
      cluster,
      registration: (context) =>
        registerWebhooks({ url: `https://127.0.0.1:${context.port}`, settleSeconds: 0, ...registration })(context),
      webhooks: { "tenancy.example.com": webhook },
    });
  }

  before("install namespace-tenancy", async () => {
    const cluster = await sharedCluster();
    ({ plane } = cluster);
    kubeconfig = await installServerAccount(cluster);
    const binding = {
      apiVersion: `${RBAC_GROUP}/v1`,
      kind: "ClusterRoleBinding",
      metadata: { name: "tenants" },
      roleRef: { apiGroup: RBAC_GROUP, kind: "ClusterRole", name: "create-namespaces" },
      subjects: [{ apiGroup: RBAC_GROUP, kind: "Group", name: "tenants" }],
    };
    const input = {
      apiVersion: "v1",
      kind: "List",
      items: [...(await readTenantRoles()), binding],
    };
    const applied = await plane.kubectl(["apply", "-f", "-"], { input });
    expect(applied.exitCode, applied.stderr).to.equal(0);
    await tenancy.start();
  });
  after("stop the server", async () => {
    await tenancy.stop();
    const kinds = "mutatingwebhookconfigurations,validatingwebhookconfigurations";
    await tenancy.plane.kubectl(["delete", kinds, "gatewright", "--ignore-not-found"]);
  });
  return tenancy;
}

/** Returns the roles for tenants in the README of namespace-tenancy. */
async function readTenantRoles(): Promise<object[]> {
  const file = "../../../../packages/plugin-namespace-tenancy/README.md";
  const readme = await readFile(new URL(file, import.meta.url), "utf8");
  const blocks = [...readme.matchAll(/```yaml\n(.*?)```/gs)].map(([, yaml = ""]) => yaml);
  const roles = blocks.find((yaml) => yaml.includes("name: create-namespaces")) ?? "";
  return roles.split("\n---\n").map((role) => parse(role));
}
