import { generateKeyPairSync, sign } from "node:crypto";
import { once } from "node:events";
import { mkdtemp, readFile, rm, writeFile } from "node:fs/promises";
import type { IncomingMessage } from "node:http";
import { get } from "node:https";
import { tmpdir } from "node:os";
import { join } from "node:path";
import { text as readText } from "node:stream/consumers";
import {
  createServer,
  definePlugin,
  type Enforcement,
  type PolicyRule,
  type Server,
  type ServerOptions,
} from "@gatewright/core";
import { connectCluster, webhookConfigurations } from "@gatewright/kubernetes";
import namespaceTenancy from "@gatewright/plugin-namespace-tenancy";
import { loadConfigFile } from "@gatewright/server";
import { startTcpProxy, waitForAuthorizer } from "@gatewright/test-helpers";
import { type ControlPlane, startControlPlane, waitUntil } from "@gatewright/testing/control-plane";
import { expect } from "chai";
import { after, afterEach, before, describe, it } from "mocha";
import { createRegistration } from "../../../packages/core/test/registration.ts";
import { gatewright } from "./plugins/gatewright-command.ts";
import { createNamespace } from "./shared-control-plane.ts";
import { getDevelopmentTls } from "./test-fixture.ts";

const RBAC = "/apis/rbac.authorization.k8s.io/v1";
const WEBHOOK_FAILED = "failed calling webhook";

describe("an outage", () => {
  let plane: ControlPlane;
  let folder: string;
  const servers: Server[] = [];
  before(async () => {
    folder = await mkdtemp(join(tmpdir(), "gatewright-outage-"));
    // The shared control plane doesn't serve PodCertificateRequests.
    plane = await startControlPlane({
      users: { reader: [] },
      apiServerArgs: [
        "--feature-gates=PodCertificateRequest=true",
        "--runtime-config=certificates.k8s.io/v1beta1=true",
      ],
    });
    await create("/api/v1/namespaces", { metadata: { name: "gatewright-system" } });
  });
  afterEach(async () => {
    await unregister();
    for (const server of servers.splice(0)) await server.close();
  });
  after(async () => {
    await plane.stop();
    await rm(folder, { recursive: true });
  });

  async function create(path: string, body: object) {
    const response = await plane.request(path, { body });
    expect(response.status, response.text).to.equal(201);
    return response.body;
  }

  const readCa = () => readFile(join(folder, "tls", "ca.crt"), "utf8");

  async function start(options: Partial<ServerOptions> & Pick<ServerOptions, "webhooks">): Promise<Server> {
    const server = await createServer({
      port: 0,
      log: "silent",
      tls: getDevelopmentTls({ plane, folder }),
      shutdown: { gracePeriodSeconds: 0 },
      cluster: () => connectCluster({ kubeconfig: plane.kubeconfig }),
      leaderElection: { namespace: "default" },
      ...options,
    });
    servers.push(server);
    return server;
  }

  /** Registers a server's webhooks as an installation does, with the default exclusions. */
  async function register({ endpoints, port }: Pick<Server, "endpoints" | "port">): Promise<void> {
    const clientConfig = { url: `https://127.0.0.1:${port}` };
    const options = { name: "gatewright", namespace: "gatewright-system", clientConfig, caBundle: await readCa() };
    const input = { apiVersion: "v1", kind: "List", items: webhookConfigurations(endpoints, options) };
    const { exitCode, stderr } = await plane.kubectl(["apply", "-f", "-"], { input });
    expect(exitCode, stderr).to.equal(0);
  }

  async function unregister(): Promise<void> {
    await plane.kubectl(["delete", "mutatingwebhookconfigurations,validatingwebhookconfigurations", "--all"]);
    await waitUntil(async () => (await tryCreate("configmaps")).status === 201, { what: "the webhooks' removal" });
  }

  async function registerAndStop(webhooks: ServerOptions["webhooks"]): Promise<void> {
    const server = await start({ webhooks });
    await register(server);
    await server.close();
  }

  const tryCreate = (resource: string) =>
    plane.request(`/api/v1/namespaces/default/${resource}?dryRun=All`, { body: { metadata: { name: "probe" } } });

  const untilBlocked = (resource: string) =>
    waitUntil(async () => (await tryCreate(resource)).text.includes(WEBHOOK_FAILED), { what: `blocked ${resource}` });

  const createValidator = (resource: string) =>
    definePlugin({ name: resource, validate: { on: { [`v1/${resource}`]: ["CREATE"] } as never, handle() {} } })();

  it("blocks the requests of a plugin in warn mode, until it's moved to a separate webhook", async () => {
    const warning = { plugin: createValidator("secrets"), enforcement: "warn" } as const;
    const enforced = createValidator("configmaps");
    await registerAndStop({ "shared.example.com": { plugins: [warning, enforced] } });
    await untilBlocked("secrets");

    await unregister();
    await registerAndStop({
      "warn.example.com": { plugins: [warning] },
      "shared.example.com": { plugins: [enforced] },
    });
    await untilBlocked("configmaps");
    expect(await tryCreate("secrets")).to.include({ status: 201 });
  });

  it("doesn't block what kubelets write to run Pods, with namespace-tenancy", async () => {
    const namespace = await createNamespace(plane);
    const core = `/api/v1/namespaces/${namespace}`;
    const node = await create("/api/v1/nodes", { metadata: { name: "worker" } });
    const storage = { accessModes: ["ReadWriteOnce"], resources: { requests: { storage: "1Gi" } } };
    await create(`${core}/persistentvolumeclaims`, { metadata: { name: "data" }, spec: storage });
    const signerName = "example.com/pods";
    const podCertificate = { signerName, keyType: "ED25519", credentialBundlePath: "bundle.pem" };
    const volumes = [
      { name: "data", persistentVolumeClaim: { claimName: "data" } },
      { name: "certificate", projected: { sources: [{ podCertificate }] } },
    ];
    const spec = { nodeName: "worker", containers: [{ name: "web", image: "nginx" }], volumes };
    const { uid } = (await create(`${core}/pods`, { metadata: { name: "web" }, spec })).metadata;
    const { publicKey, privateKey } = generateKeyPairSync("ed25519");
    const certificateRequest = {
      signerName,
      podName: "web",
      podUID: uid,
      serviceAccountName: "default",
      serviceAccountUID: (await plane.request(`${core}/serviceaccounts/default`)).body.metadata.uid,
      nodeName: "worker",
      nodeUID: node.metadata.uid,
      pkixPublicKey: publicKey.export({ type: "spki", format: "der" }).toString("base64"),
      proofOfPossession: sign(null, Buffer.from(uid), privateKey).toString("base64"),
    };
    const involvedObject = { kind: "Pod", namespace, name: "web" };
    const boundObjectRef = { apiVersion: "v1", kind: "Pod", name: "web", uid };
    const writes: Record<string, [method: string, path: string, body: object]> = {
      events: ["POST", `${core}/events`, { metadata: { name: "started" }, involvedObject }],
      "persistentvolumeclaims/status": [
        "PATCH",
        `${core}/persistentvolumeclaims/data/status`,
        { status: { capacity: { storage: "2Gi" } } },
      ],
      podcertificaterequests: [
        "POST",
        `/apis/certificates.k8s.io/v1beta1/namespaces/${namespace}/podcertificaterequests`,
        { metadata: { name: "web" }, spec: certificateRequest },
      ],
      "pods/status": ["PATCH", `${core}/pods/web/status`, { status: { phase: "Running" } }],
      "serviceaccounts/token": ["POST", `${core}/serviceaccounts/default/token`, { spec: { boundObjectRef } }],
      pods: ["DELETE", `${core}/pods/web`, { gracePeriodSeconds: 0 }],
    };

    // If a Kubernetes release lets kubelets write another resource, decide here whether an outage may block it.
    const { rules } = (await plane.request(`${RBAC}/clusterroles/system:node`)).body as { rules: PolicyRule[] };
    const writable = rules
      .filter(({ verbs }) => verbs.some((verb) => !["get", "list", "watch"].includes(verb)))
      .flatMap(({ resources }) => resources);
    const reviews = ["tokenreviews", "subjectaccessreviews", "localsubjectaccessreviews"];
    const otherExclusions = [...reviews, "nodes", "nodes/status", "csinodes", "certificatesigningrequests", "leases"];
    const notNeededForPods = ["pods/eviction", "resourceslices"];
    expect([...new Set(writable)]).to.have.members([...Object.keys(writes), ...otherExclusions, ...notNeededForPods]);

    await registerAndStop({ "tenancy.example.com": { plugins: [namespaceTenancy({ allowedNames: ["*"] })] } });
    await untilBlocked("configmaps");
    const headers = { "Impersonate-User": "system:node:worker", "Impersonate-Group": "system:nodes" };
    const failures: string[] = [];
    for (const [resource, [method, path, body]] of Object.entries(writes)) {
      expect((await plane.request(path, { method, body })).text, resource).to.include(WEBHOOK_FAILED);
      const { status, text } = await plane.request(path, { method, body, headers });
      if (status >= 300) failures.push(`${resource}: ${text}`);
    }
    expect(failures).to.deep.equal([]);
  });

  it("blocks Calico's request for its token, unless Calico is one of namespace-tenancy's controllers", async () => {
    const path = "/api/v1/namespaces/calico-system/serviceaccounts";
    const calico = "system:serviceaccount:calico-system:calico-node";
    await create("/api/v1/namespaces", { metadata: { name: "calico-system" } });
    await create(path, { metadata: { name: "calico-cni-plugin" } });
    const roleRef = { kind: "ClusterRole", name: "cluster-admin" };
    const subjects = [{ kind: "User", name: calico }];
    await create(`${RBAC}/clusterrolebindings`, { metadata: { name: "calico" }, roleRef, subjects });
    const requestToken = async (controllers: string[]) => {
      await unregister();
      await registerAndStop({
        "tenancy.example.com": { plugins: [namespaceTenancy({ allowedNames: ["*"], controllers })] },
      });
      await untilBlocked("configmaps");
      const headers = { "Impersonate-User": calico };
      return plane.request(`${path}/calico-cni-plugin/token`, { body: { spec: {} }, headers });
    };
    expect((await requestToken([])).text).to.include(WEBHOOK_FAILED);
    expect(await requestToken([calico])).to.include({ status: 201 });
  });

  it("doesn't block the break-glass group of docs/registration.md", async () => {
    const page = await readFile(new URL("../../../docs/registration.md", import.meta.url), "utf8");
    const [, section = ""] = /^## Break-glass access\n(.*?)^## /ms.exec(page) ?? [];
    const [webhooks, bindRole = "", runPod = ""] = [...section.matchAll(/```\w+\n(.*?)\n```/gs)].map(
      ([, code]) => code,
    );
    const run = (command: string) => plane.kubectl(command.split(" ").slice(1));
    const file = join(folder, "gatewright.yaml");
    await writeFile(file, `tls: { secret: {} }\ncluster: {}\nregistration: {}\n${webhooks}`);
    await gatewright("manifests", "-c", file, "--image", "example.com/a:1");
    await gatewright("doctor", "-c", file);
    expect(await run(bindRole)).to.include({ exitCode: 0 });

    await registerAndStop((await loadConfigFile(file, { importPlugin: (name) => import(name) })).webhooks);
    await untilBlocked("configmaps");
    expect((await run(runPod.replace(/ --as.*/, ""))).stderr).to.include(WEBHOOK_FAILED);
    expect(await run(runPod)).to.include({ exitCode: 0, stderr: "" });
    expect(await run("kubectl create namespace rescue --as=alice --as-group=break-glass")).to.include({ exitCode: 0 });
    expect((await plane.request("/api/v1/namespaces/rescue")).body.metadata).not.to.have.property("annotations");
  });

  describe("of a plugin's permissions in another namespace", () => {
    const metadata = { name: "reader" };
    const role = { metadata, rules: [{ apiGroups: [""], resources: ["configmaps"], verbs: ["get", "list", "watch"] }] };
    const binding = { metadata, roleRef: { kind: "Role", name: "reader" }, subjects: [{ kind: "User", ...metadata }] };

    /** Creates whichever of the namespace, the Role and the RoleBinding are missing. */
    async function grant(namespace: string): Promise<void> {
      await plane.request("/api/v1/namespaces", { body: { metadata: { name: namespace } } });
      await plane.request(`${RBAC}/namespaces/${namespace}/roles`, { body: role });
      await plane.request(`${RBAC}/namespaces/${namespace}/rolebindings`, { body: binding });
    }

    /** Starts a replica with a plugin that reads in a namespace to review Secrets, and another one for ConfigMaps. */
    function startReplica(namespace: string, enforcement: Enforcement, isRollingOut: boolean): Promise<Server> {
      const reader = definePlugin({
        name: "reader",
        reads: { "v1/configmaps": { keep: () => true, namespaces: [namespace] } },
        validate: {
          on: { "v1/secrets": ["CREATE"] },
          async handle({ name }, { cluster, deny }) {
            // Ignore the self-test's samples, so that only the cache can stop a rollout.
            if (name !== "probe") return;
            await cluster.list("v1/configmaps", { namespace });
            deny("the reader works");
          },
        },
      });
      const other = definePlugin({
        name: "other",
        validate: { on: { "v1/configmaps": ["CREATE"] }, handle: (_, { deny }) => deny("the other plugin works") },
      });
      return start({
        cluster: () => connectCluster({ kubeconfig: plane.kubeconfigFor("reader") }),
        registration: async () => createRegistration({ isRollingOut: async () => isRollingOut }),
        webhooks: { "shared.example.com": { plugins: [{ plugin: reader(), enforcement }, other()] } },
      });
    }

    async function untilReadyz({ url }: Server, expected: string): Promise<void> {
      const options = { ca: await readCa(), agent: false };
      await waitUntil(
        async () => {
          const [response] = (await once(get(`${url}/readyz`, options), "response")) as [IncomingMessage];
          return (await readText(response)) === expected;
        },
        { what: `/readyz to return "${expected}"`, timeoutMs: 30_000 },
      );
    }

    const untilResponse = (resource: string, expected: string) =>
      waitUntil(async () => (await tryCreate(resource)).text.includes(expected), { what: expected, timeoutMs: 30_000 });

    for (const kind of ["role", "rolebinding", "namespace"]) {
      it(`fails only that plugin in a restarted replica, until the deleted ${kind} is back`, async () => {
        const namespace = `deleted-${kind}`;
        await grant(namespace);
        const deleted = await plane.kubectl([
          "delete",
          kind,
          kind === "namespace" ? namespace : "reader",
          "-n",
          namespace,
        ]);
        expect(deleted.exitCode, deleted.stderr).to.equal(0);
        const asReader = { headers: { "Impersonate-User": "reader" } };
        await waitUntil(
          async () => (await plane.request(`/api/v1/namespaces/${namespace}/configmaps`, asReader)).status === 403,
          { what: "the authorizer to see the deletion" },
        );
        const server = await startReplica(namespace, "enforce", false);
        await untilReadyz(server, "ok");
        await register(server);
        await untilResponse("configmaps", "the other plugin works");
        await untilResponse("secrets", "GW_CLUSTER");

        await grant(namespace);
        await untilResponse("secrets", "the reader works");
      });
    }

    it("stops a rollout only if the plugin is enforced, and until the Role exists", async () => {
      await untilReadyz(await startReplica("team-a", "warn", true), "ok");
      await untilReadyz(await startReplica("team-a", "audit", true), "ok");
      const enforcing = await startReplica("team-a", "enforce", true);
      await untilReadyz(enforcing, "not ready: plugin reader (needs a Role for v1/configmaps in team-a)");
      await grant("team-a");
      await untilReadyz(enforcing, "ok");
    });

    it("fails requests in a terminating replica, so docs/gitops.md waits for the old Pods to exit", async () => {
      const [section] = /^### Removing Roles.*?^#/ms.exec(await readFile("docs/gitops.md", "utf8")) ?? [];
      expect(section).to.match(/old\s+Pods\s+have\s+exited/);
      const namespace = "removed";
      const reader = definePlugin({
        name: "reader",
        reads: { "v1/configmaps": { cache: false, namespaces: [namespace] } },
        validate: {
          on: { "v1/secrets": ["CREATE"] },
          async handle(_, { cluster, warn }) {
            await cluster.get("v1/configmaps", "settings", { namespace });
            warn("the old replica responded");
          },
        },
      });
      await grant(namespace);
      await waitForAuthorizer(plane);
      const oldReplica = await start({
        cluster: () => connectCluster({ kubeconfig: plane.kubeconfigFor("reader") }),
        shutdown: { gracePeriodSeconds: 600 },
        webhooks: { "shared.example.com": { plugins: [reader()] } },
      });
      const newReplica = await start({ webhooks: { "shared.example.com": { plugins: [createValidator("secrets")] } } });
      await using service = await startTcpProxy(oldReplica.port);
      await register({ endpoints: oldReplica.endpoints, port: service.port });
      await waitUntil(async () => (await tryCreate("secrets")).headers.warning, { what: "the old replica" });

      // The rollout is complete, but the API server keeps its connection to the old replica.
      service.target = newReplica.port;
      const exited = oldReplica.close();
      await plane.request(`${RBAC}/namespaces/${namespace}/roles/reader`, { method: "DELETE" });
      await waitForAuthorizer(plane);
      const { text } = await tryCreate("secrets");
      // The second call ends the grace period.
      await Promise.all([exited, oldReplica.close()]);
      expect(text).to.include("GW_CLUSTER");
      expect((await tryCreate("secrets")).status).to.equal(201);
    });
  });
});
