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
import { getSharedCluster } from "../shared-control-plane.ts";
import { getDevelopmentTls } from "../test-fixture.ts";
import { namespace as serverNamespace } from "./gatewright-command.ts";
import { installServerAccount } from "./server-account.ts";

export const NAMESPACES = "/api/v1/namespaces";
export const RBAC_GROUP = "rbac.authorization.k8s.io";
export const RBAC = `/apis/${RBAC_GROUP}/v1`;
export const OWNERS = "tenancy.gatewright.dev/owners";
export const MEMBERS = "tenancy.gatewright.dev/members";

const WEBHOOK_NAME = "tenancy.example.com";

interface Metadata {
  name: string;
  annotations?: Record<string, string>;
}

type TenancyConfig = Partial<Parameters<typeof namespaceTenancy>[0]>;

/** A second plugin, which keeps the webhook registered while namespace-tenancy is removed. */
const denyLabeled = definePlugin({
  name: "other",
  validate: {
    on: { "v1/configmaps": ["CREATE"], "v1/namespaces": ["CREATE", "UPDATE"] },
    handle({ object }, { deny }) {
      if (object.metadata.labels?.["denied"] !== undefined) deny("has the label denied");
    },
  },
});

/** A finished rollout, which stands in for the Deployment that these in-process servers don't have. */
const fakeDeployment = {
  apiVersion: "apps/v1",
  kind: "Deployment",
  metadata: { name: "gatewright" },
  spec: { replicas: 1 },
  status: { replicas: 1, updatedReplicas: 1, availableReplicas: 1 },
} as KubernetesObject;

let probeCount = 0;

/**
 * A self-registering server with namespace-tenancy, and with the permissions that `gatewright manifests` gives it. The
 * API server calls it at a local URL. Users are in the group `tenants`, which may create namespaces.
 */
export class InstalledTenancy {
  #plane: ControlPlane | undefined;
  #kubeconfig = "";
  #server: Server | undefined;

  get plane(): ControlPlane {
    if (this.#plane === undefined) throw new Error("the control plane starts in the suite's hook");
    return this.#plane;
  }

  /** Creates the server's ServiceAccount and the tenants' roles. */
  async install(): Promise<void> {
    const cluster = await getSharedCluster();
    const { plane } = cluster;
    this.#plane = plane;
    this.#kubeconfig = await installServerAccount(cluster);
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
  }

  /** Sends a request as any user, by impersonation. */
  request(user: string, path: string, request?: ApiRequest): Promise<ApiResponse> {
    return this.plane.request(path, {
      ...request,
      headers: { "impersonate-user": user, "impersonate-group": "tenants", ...request?.headers },
    });
  }

  /** Creates a namespace as a user, who then owns it. Waits until the server has given the user access. */
  async createNamespace(user: string, metadata: Metadata): Promise<void> {
    const { status, text } = await this.request(user, NAMESPACES, { body: { metadata } });
    expect(status, text).to.equal(201);
    const path = `${NAMESPACES}/${metadata.name}/configmaps`;
    await waitUntil(async () => (await this.request(user, path)).status === 200, {
      what: `the access of ${user} to ${metadata.name}`,
    });
  }

  /** Starts the server, and waits until the API server calls its webhooks and its reconciler grants access. */
  async start(config?: TenancyConfig, otherWebhooks: Record<string, WebhookOptions> = {}): Promise<void> {
    const webhooks = {
      [WEBHOOK_NAME]: { plugins: [namespaceTenancy({ allowedNames: ["*"], ...config })] },
      ...otherWebhooks,
    };
    await this.#serve(webhooks, {}, () => connectCluster({ kubeconfig: this.#kubeconfig }));
    await this.#untilEnforced();
    // That denial comes from the validator. The API server caches the mutating configuration separately.
    const metadata = { name: `team-probe-${probeCount++}` };
    const dryRun = () => this.request("probe", `${NAMESPACES}?dryRun=All`, { body: { metadata } });
    await waitUntil(async () => (await dryRun()).body.metadata?.annotations?.[OWNERS], {
      what: "the mutator to be called",
    });
    await this.createNamespace("probe", metadata);
  }

  /**
   * Replaces the server, as a rollout of a Deployment does. The webhook stays registered, and also gets `denyLabeled`.
   * Unless `mode` is `no plugin`, waits until the API server calls the new server.
   *
   * @param mode - the `enforcement` of namespace-tenancy. `exception` enforces the plugin with an exception for all
   *   namespaces, and `no plugin` removes it.
   * @param excludedNamespace - a namespace that the webhook's `namespaceSelector` excludes
   */
  async replace(
    mode: "enforce" | "warn" | "audit" | "exception" | "no plugin",
    excludedNamespace?: string,
    allowedNames = ["*"],
  ): Promise<void> {
    await this.#server?.close();
    const exceptions = [{ namespace: "*", reason: "a test", until: "2999-01-01" }];
    const settings = mode === "exception" ? { exceptions } : { enforcement: mode };
    const plugin = { plugin: namespaceTenancy({ allowedNames }), ...settings } as PluginEntry;
    const plugins = mode === "no plugin" ? [denyLabeled()] : [denyLabeled(), plugin];
    const nameNotIn = { key: "kubernetes.io/metadata.name", operator: "NotIn" } as const;
    const namespaceSelector = { matchExpressions: [{ ...nameNotIn, values: [excludedNamespace ?? ""] }] };
    await this.#serve(
      { [WEBHOOK_NAME]: { plugins, ...(excludedNamespace && { namespaceSelector, allowExclusions: true }) } },
      { deployment: { name: "gatewright" } },
      () => connectWithFakeDeployment(this.#kubeconfig),
    );
    if (mode === "enforce" || mode === "exception") await this.#untilEnforced();
    else if (mode !== "no plugin") await this.#untilCalled();
  }

  /** Stops the server, which unregisters its webhooks. */
  async stop(): Promise<void> {
    await this.#server?.close();
  }

  /** Waits until the API server calls the webhooks, which then deny a namespace with a reserved name. */
  async #untilEnforced(): Promise<void> {
    const request = { body: { metadata: { name: "kube-probe" } } };
    await waitUntil(
      async () => {
        const { text } = await this.request("probe", `${NAMESPACES}?dryRun=All`, request);
        return text.includes("its name is reserved");
      },
      { what: "the webhooks to be called" },
    );
  }

  /** Waits until the API server calls both webhooks of a plugin that is not enforced. */
  async #untilCalled(): Promise<void> {
    const createDryRun = async (labels: object) => {
      const body = { metadata: { name: "probe", labels } };
      return (await this.request("probe", `${NAMESPACES}?dryRun=All`, { body })).text;
    };
    const isMutatorCalled = async () => (await createDryRun({})).includes(OWNERS);
    const isValidatorCalled = async () => (await createDryRun({ denied: "" })).includes("has the label denied");
    await waitUntil(async () => (await isMutatorCalled()) && (await isValidatorCalled()), {
      what: "the webhooks to be called",
    });
  }

  async #serve(
    webhooks: Record<string, WebhookOptions>,
    registration: Parameters<typeof registerWebhooks>[0],
    cluster: () => Promise<ClusterConnection>,
  ): Promise<void> {
    this.#server = await createServer({
      port: 0,
      log: "silent",
      tls: getDevelopmentTls(await getSharedCluster()),
      shutdown: { gracePeriodSeconds: 0 },
      cluster,
      leaderElection: { namespace: serverNamespace },
      registration: (context) =>
        registerWebhooks({ url: `https://127.0.0.1:${context.port}`, settleSeconds: 0, ...registration })(context),
      webhooks,
    });
  }
}

async function connectWithFakeDeployment(kubeconfig: string): Promise<ClusterConnection> {
  const connection = await connectCluster({ kubeconfig });
  const { get } = connection;
  connection.get = async (resource, ...args) =>
    resource === "apps/v1/deployments" ? fakeDeployment : get(resource, ...args);
  return connection;
}

/** Adds the hooks that install and start the server before a suite, and remove it after the suite. */
export function useInstalledTenancy(config?: TenancyConfig): InstalledTenancy {
  const tenancy = new InstalledTenancy();
  before("install namespace-tenancy", async () => {
    await tenancy.install();
    await tenancy.start(config);
  });
  after("stop the server", async () => {
    await tenancy.stop();
    const kinds = "mutatingwebhookconfigurations,validatingwebhookconfigurations";
    await tenancy.plane.kubectl(["delete", kinds, "gatewright", "--ignore-not-found"]);
  });
  return tenancy;
}

/** Returns the roles for tenants on the setup page of namespace-tenancy. */
async function readTenantRoles(): Promise<object[]> {
  const file = "../../../../packages/plugin-namespace-tenancy/docs/setup.md";
  const page = await readFile(new URL(file, import.meta.url), "utf8");
  const blocks = [...page.matchAll(/```yaml\n(.*?)```/gs)].map(([, yaml = ""]) => yaml);
  const roles = blocks.find((yaml) => yaml.includes("name: create-namespaces")) ?? "";
  return roles.split("\n---\n").map((role) => parse(role));
}
