import type { ClusterConnection } from "@gatewright/core";
import { connectCluster } from "@gatewright/kubernetes";
import { CRDS, DEPLOYMENTS, isUnregistered } from "@gatewright/kubernetes/registration";
import { waitForAuthorizer } from "@gatewright/test-helpers";
import { useControlPlane } from "@gatewright/test-helpers/shared-control-plane";
import { type ControlPlane, waitUntil } from "@gatewright/testing/control-plane";
import { expect } from "chai";
import { after, before, describe, it } from "mocha";
import { useConfigurationFolder } from "../../../test/configuration-folder.ts";
import { createTestTerminal } from "../../../test/test-terminal.ts";
import { createUninstallCluster, MANAGED } from "../../../test/uninstall-cluster.ts";
import { objectLabels } from "../../manifests/objects/metadata.ts";
import { CommandError, exitCodes } from "../../terminal/errors.ts";
import { getResource } from "../own-objects.ts";
import { type UninstallOptions, uninstall } from "./uninstall.ts";

const RBAC = "rbac.authorization.k8s.io";
const TENANCY = { plugin: "@gatewright/plugin-namespace-tenancy", config: { allowedNames: ["team-*"] } };
const POD_SPEC = { containers: [{ name: "app", image: "a" }] };

// Each test has its own server name, because they share a cluster.
describe("gatewright uninstall, with a real API server", () => {
  const folder = useConfigurationFolder();
  let plane: ControlPlane;
  let connection: ClusterConnection;
  let cluster: ReturnType<typeof createUninstallCluster>;
  before(async () => {
    // The same options as in the tests of `unregister`, so that they share a control plane.
    const apiServerArgs = ["--enable-aggregator-routing=true"];
    plane = await useControlPlane(import.meta.filename, { controllerManager: false, apiServerArgs });
    connection = await connectCluster({ kubeconfig: plane.kubeconfig });
    cluster = createUninstallCluster(plane, connection, folder);
  });
  after(() => connection.close());

  async function expectSuccess(...args: string[]): Promise<string> {
    const { code, out, err } = await cluster.run([...args, "--yes"]);
    expect(code, err).to.equal(0);
    return out;
  }

  async function expectRefusal(message: RegExp, ...args: string[]): Promise<void> {
    const original = await cluster.snapshot();
    const { code, err } = await cluster.run([...args, "--yes"]);
    expect([code, await cluster.diff(original)], err).to.deep.equal([1, []]);
    expect(err).to.match(message).and.include("nothing was deleted");
  }

  /** Runs an uninstall, and calls `afterCall` after each write or list. Returns its error message, if it fails. */
  function runObserved(
    server: Omit<UninstallOptions, "namespace">,
    afterCall: (call: string) => unknown,
  ): Promise<string | undefined> {
    const observed: ClusterConnection = { ...connection };
    for (const method of ["apply", "delete", "list"] as const) {
      observed[method] = async (resource, ...args) => {
        const result = await connection[method](resource, ...args);
        await afterCall(`${method} ${resource.split("/").at(-1)}`);
        return result;
      };
    }
    const options = { namespace: `${server.name}-system`, yes: true, ...server };
    return uninstall(createTestTerminal(), observed, options).then(
      () => undefined,
      (error: Error) => error.message,
    );
  }

  async function createPod(name: string, namespace: string, labels: object): Promise<void> {
    await cluster.put("ServiceAccount", `${namespace}/default`);
    const body = { metadata: { name, labels }, spec: POD_SPEC };
    // Remove the labels of the manifests, because their Pod Security level would reject this Pod.
    await cluster.put("Namespace", namespace);
    // Pod Security reads the labels from a cache.
    const path = `/api/v1/namespaces/${namespace}/pods`;
    await waitUntil(async () => (await plane.request(`${path}?dryRun=All`, { body })).status === 201);
    const { status, text } = await plane.request(path, { body });
    expect(status, text).to.equal(201);
  }

  const allowNamespaceChanges = () => {
    const rules = [{ apiGroups: [""], resources: ["namespaces"], verbs: ["patch"] }];
    return cluster.put(
      "ClusterRole",
      "own-namespace",
      { labels: { [`${RBAC}/aggregate-to-admin`]: "true" } },
      { rules },
    );
  };

  it("lists and deletes everything except the Namespace, and then finds nothing", async () => {
    const original = await cluster.snapshot();
    await cluster.install({ name: "plain", plugin: TENANCY });
    // This upgrade leaves a ConfigMap behind.
    const file = await cluster.install({ name: "plain" });
    await cluster.put("Secret", "plain-system/plain-issued", {
      annotations: { "cert-manager.io/certificate-name": "plain" },
    });
    await cluster.putLease("plain-system/gatewright-namespace-tenancy", "gatewright");
    const installed = await cluster.diff(original);
    await Promise.all(Array.from({ length: 120 }, (_, index) => cluster.putApproval(`plain-system/approval-${index}`)));

    const lines = (await expectSuccess("-c", file)).trimEnd().split("\n");
    expect(lines).to.have.members([
      ...installed.filter((object) => !object.startsWith("Namespace")).map((object) => `delete  ${object}`),
      "delete  120 Roles with approvals in plain-system",
      "keep    Namespace plain-system, and all other objects that plugins have created",
    ]);
    expect(await cluster.diff(original)).to.deep.equal(["Namespace plain-system"]);
    const again = await cluster.run(["-c", file]);
    expect(again).to.include({ code: 0, out: "" });
    expect(again.err).to.include(plane.url).and.include("plain-system/plain is not installed");
  });

  it("deletes only after a yes, and exits with 2 if it can't ask", async () => {
    const args = ["-c", await cluster.install({ name: "ask" })];
    const original = await cluster.snapshot();
    const piped = await cluster.run(args, createTestTerminal({ stdin: "y\n" }));
    expect(piped.code).to.equal(2);
    expect(piped.out).to.include("delete  Deployment ask-system/ask\n");
    const isTTY = { stdin: true, stdout: false, stderr: false };
    for (const stdin of ["", "\n", "no\n", "yesterday\n"]) {
      expect(await cluster.run(args, createTestTerminal({ stdin, isTTY }))).to.include({ code: 1 });
    }
    expect(await cluster.diff(original)).to.deep.equal([]);
    expect(await cluster.run(args, createTestTerminal({ stdin: "y\n", isTTY }))).to.include({ code: 0 });
    expect(await cluster.diff(original)).to.include("Deployment ask-system/ask");
  });

  it("reads the names from a TypeScript configuration", async () => {
    const original = await cluster.snapshot();
    await cluster.install({ name: "typed", namespace: "typed" });
    const source = `import { defineConfig } from "${import.meta.resolve("@gatewright/server")}";
      import runAsNonRoot from "${import.meta.resolve("@gatewright/plugin-run-as-nonroot")}";
      const name: string = "typed";
      const webhooks = { "pods.example.com": { plugins: [runAsNonRoot()] } };
      export default defineConfig({ deployment: { name, namespace: name }, webhooks });`;
    await expectSuccess("-c", await folder.write("typed.config.ts", source));
    expect(await cluster.diff(original)).to.deep.equal(["Namespace typed"]);
  });

  it("leaves foreign objects, copies, an operator's Secret, name records and tenants' Roles", async () => {
    const labels = objectLabels({ name: "own" });
    const subjects = [{ kind: "ServiceAccount", name: "app", namespace: "tenant" }];
    await cluster.put("Namespace", "tenant");
    await cluster.put("Namespace", "own-system");
    await cluster.putApproval("tenant/gatewright-approval-forged");
    await cluster.put("Role", "tenant/own", { labels });
    await cluster.put("RoleBinding", "tenant/own", {}, { subjects, roleRef: { kind: "Role", name: "own" } });
    await cluster.put("ServiceAccount", "tenant/own", { labels });
    await cluster.put("ConfigMap", "own-system/own-notes", { labels });
    await cluster.put("ConfigMap", "own-system/own-dashboard");
    await cluster.put("Secret", "own-system/operator-tls", { labels: MANAGED });
    await cluster.put("Secret", "own-system/own-issued", { annotations: { "cert-manager.io/certificate-name": "x" } });
    await cluster.put("Secret", "own-system/own-tls");
    await cluster.put("Role", "own-system/reader");
    await cluster.putLease("own-system/gatewright-name.tenant", "gatewright-namespace-tenancy");
    await cluster.putLease("own-system/operator-registration", "gatewright");
    await cluster.put("ValidatingWebhookConfiguration", "own", { labels });
    const original = await cluster.snapshot();
    const out = await expectSuccess(
      "-c",
      await cluster.install({ name: "own", secret: "keys", registration: "first" }),
    );
    expect(out).to.include("keep    Secret own-system/operator-tls");
    // The manifests have labeled the Namespace.
    expect(await cluster.diff(original)).to.deep.equal(["Namespace own-system"]);
  });

  it("leaves an installation of the same name in another namespace", async () => {
    const file = await cluster.install({ name: "twin", namespace: "twin-a" });
    await cluster.install({ name: "twin", namespace: "twin-b" });
    const original = await cluster.snapshot();
    await expectSuccess("-c", file);
    const changed = await cluster.diff(original);
    expect(changed).to.include("Deployment twin-a/twin");
    expect(changed.filter((object) => !object.includes(" twin-a/"))).to.deep.equal([]);
  });

  it("keeps plugins' Roles and Leases until the last server of a namespace goes", async () => {
    const empty = await cluster.snapshot();
    const last = await cluster.install({ name: "gatewright-last", namespace: "shared" });
    await cluster.putApproval("shared/approval");
    await cluster.putLease("shared/gatewright-namespace-tenancy", "gatewright");
    const original = await cluster.snapshot();
    const out = await expectSuccess("-c", await cluster.install({ name: "early", namespace: "shared" }));
    expect(out).to.match(/^keep +plugins' Roles and Leases, .*Deployment shared\/gatewright-last/m);
    expect(await cluster.diff(original)).to.deep.equal([]);
    await expectSuccess("-c", last);
    expect(await cluster.diff(empty)).to.deep.equal(["Namespace shared"]);
  });

  it("recognizes a hand-written server by its webhooks, or by the Lease that its Pod holds", async () => {
    const file = await cluster.install({ name: "host" });
    await cluster.putApproval("host-system/approval");
    const annotations = { "gatewright.dev/installation": "host-system/operator" };
    await cluster.put("ValidatingWebhookConfiguration", "operator", { labels: MANAGED, annotations });
    expect((await cluster.run(["-c", file])).out).to.include("use them (ValidatingWebhookConfiguration operator)");
    await connection.delete(getResource({ kind: "ValidatingWebhookConfiguration" }), "operator");
    await createPod("operator-1", "host-system", {});
    await cluster.putLease("host-system/gatewright-sync", "gatewright", "operator-1_1234");
    await expectSuccess("-c", file);
    expect(await cluster.snapshot()).to.include.keys("Role host-system/approval", "Lease host-system/gatewright-sync");
  });

  it("fails while a tool marks the Deployment, even with --force, and then deletes what the tool left", async () => {
    const original = await cluster.snapshot();
    const file = await cluster.install({ name: "tool" });
    const annotations = { "argocd.argoproj.io/tracking-id": "tool" };
    await cluster.put("Deployment", "tool-system/tool", { annotations }, {}, "argocd");
    await cluster.put("ClusterRole", "tool", { annotations }, {}, "argocd");
    await expectRefusal(/Argo CD manages Deployment tool-system\/tool.*uninstall it there/, "-c", file, "--force");
    for (const kind of ["Deployment", "Service", "Role", "RoleBinding"]) {
      await connection.delete(getResource({ kind }), "tool", { namespace: "tool-system" });
    }
    await expectSuccess("--name", "tool");
    expect(await cluster.diff(original)).to.deep.equal(["Namespace tool-system"]);
  });

  it("keeps a Secret and a Lease that another server's Role or Deployment names", async () => {
    const namespace = "renamed";
    const file = await cluster.install({ name: "olds", namespace });
    await cluster.install({ name: "news", namespace, secret: "olds-tls" });
    const rules = (resource: string, name: string, verb: string) => ({
      rules: [{ apiGroups: ["*"], resources: [resource], resourceNames: [name], verbs: [verb] }],
    });
    await cluster.put("Role", "renamed/operator", {}, rules("leases", "olds-registration", "update"));
    await cluster.put("Role", "renamed/backup", {}, rules("secrets", "olds-tls", "get"));
    expect(await expectSuccess("-c", file))
      .to.include("keep    Secret renamed/olds-tls, because another server uses it (Role renamed/news)")
      .and.include("keep    Lease renamed/olds-registration, because another server uses it (Role renamed/operator)");
    await connection.delete(getResource({ kind: "Role" }), "news", { namespace });
    const spec = { template: { spec: { volumes: [{ name: "ca", secret: { secretName: "olds-tls" } }] } } };
    await cluster.put("Deployment", "renamed/news", {}, { spec }, "other");
    expect(await expectSuccess("-c", file)).to.include("uses it (Deployment renamed/news)");
    expect(await cluster.snapshot()).to.include.keys("Secret renamed/olds-tls", "Lease renamed/olds-registration");
    await connection.delete(DEPLOYMENTS, "news", { namespace });
    expect(await expectSuccess("-c", file)).to.include("delete  Secret renamed/olds-tls");
  });

  it("keeps single objects that a tool manages, in a second run too, and fails if they're webhooks", async () => {
    const original = await cluster.snapshot();
    const file = await cluster.install({ name: "part" });
    const labels = { "kustomize.toolkit.fluxcd.io/name": "security" };
    const kept = ["NetworkPolicy part-system/part", "Role part-system/part", "Secret part-system/part-tls"];
    for (const [kind = "", path = ""] of kept.map((object) => object.split(" "))) {
      await cluster.put(kind, path, { labels }, {}, "flux");
    }
    await cluster.put("ValidatingWebhookConfiguration", "part", { labels }, {}, "flux");
    await expectRefusal(/Flux manages ValidatingWebhookConfiguration part/, "-c", file);
    await connection.delete(getResource({ kind: "ValidatingWebhookConfiguration" }), "part");
    for (let run = 0; run < 2; run++) {
      const out = await expectSuccess("-c", file);
      for (const object of kept) expect(out).to.include(`keep    ${object}, because Flux manages it`);
      expect(await cluster.diff(original)).to.deep.equal(["Namespace part-system", ...kept]);
    }
  });

  it("deletes the ConfigMap that Flux doesn't prune", async () => {
    const original = await cluster.snapshot();
    const file = await cluster.install({ name: "flux" });
    const path = (await cluster.diff(original)).find((object) => object.startsWith("ConfigMap"))?.split(" ")[1] ?? "";
    await cluster.put("ConfigMap", path, { labels: { "kustomize.toolkit.fluxcd.io/name": "hooks" } }, {}, "flux");
    await connection.delete(DEPLOYMENTS, "flux", { namespace: "flux-system" });
    await expectSuccess("-c", file);
    expect(await cluster.diff(original)).to.deep.equal(["Namespace flux-system"]);
  });

  it("fails while Helm manages the ServiceAccount, and then deletes what Helm left", async () => {
    await cluster.put("Namespace", "chart-system");
    const original = await cluster.snapshot();
    const labels = { ...objectLabels({ name: "chart" }), "app.kubernetes.io/managed-by": "Helm" };
    const annotations = { "meta.helm.sh/release-name": "release" };
    await cluster.put("ServiceAccount", "chart-system/chart", { annotations });
    expect((await cluster.run(["--name", "chart"])).err).to.include("chart-system/chart is not installed");
    await cluster.put("ServiceAccount", "chart-system/chart", { labels, annotations });
    await expectRefusal(/Helm manages ServiceAccount chart-system\/chart/, "--name", "chart");
    await cluster.put("Secret", "chart-system/chart-tls", { labels: MANAGED });
    await cluster.putApproval("chart-system/approval");
    await expectRefusal(/Helm manages ServiceAccount chart-system\/chart/, "--name", "chart", "--force");
    await connection.delete("v1/serviceaccounts", "chart", { namespace: "chart-system" });
    await expectSuccess("--name", "chart");
    expect(await cluster.diff(original)).to.deep.equal([]);
  });

  it("deletes approvals and cert-manager's Secret only with a trace of the server, which goes last", async () => {
    await cluster.put("Namespace", "web-system");
    const empty = await cluster.snapshot();
    const putIssued = (names?: string) =>
      cluster.put("Secret", "web-system/web-issued", {
        annotations: { "cert-manager.io/certificate-name": "web", "cert-manager.io/alt-names": names },
      });
    await cluster.putApproval("web-system/approval");
    for (const names of [undefined, "example.com,web.web-system.svc"]) {
      await putIssued(names);
      expect((await cluster.run(["--name", "web", "--yes"])).err).to.include("web-system/web is not installed");
      expect(await cluster.diff(empty)).to.have.length(2);
    }
    await putIssued("web.web-system,web.web-system.svc,web.web-system.svc.cluster.local");
    const interrupt = (call: string): void => {
      if (call.startsWith("delete")) throw new CommandError("interrupted", exitCodes.rejected);
    };
    expect(await runObserved({ name: "web" }, interrupt)).to.include("interrupted");
    await expectSuccess("--name", "web");
    expect(await cluster.diff(empty)).to.deep.equal([]);

    // A server with its own certificate and manual registration leaves only these.
    await cluster.putApproval("web-system/approval");
    await cluster.putLease("web-system/gatewright-namespace-tenancy", "gatewright");
    await expectSuccess("--name", "web");
    expect(await cluster.diff(empty)).to.deep.equal([]);
  });

  it("leaves the Secret of a Certificate that isn't the server's", async () => {
    const file = await cluster.install({ name: "site" });
    const annotations = { "cert-manager.io/certificate-name": "site" };
    await cluster.put("Secret", "site-system/site-issued", { annotations });
    const schema = { openAPIV3Schema: { type: "object", "x-kubernetes-preserve-unknown-fields": true } };
    const spec = {
      group: "cert-manager.io",
      scope: "Namespaced",
      names: { plural: "certificates", kind: "Certificate" },
      versions: [{ name: "v1", served: true, storage: true, schema }],
    };
    await cluster.put("CustomResourceDefinition", "certificates.cert-manager.io", {}, { spec });
    const putCertificate = () =>
      cluster.put("Certificate", "site-system/site", {}, { spec: { secretName: "site-issued" } });
    await waitUntil(() => putCertificate().then(Boolean, () => false));
    await expectSuccess("-c", file);
    expect(await cluster.snapshot()).to.include.keys("Secret site-system/site-issued");
    // Later tests expect a cluster without cert-manager.
    await connection.delete(CRDS, "certificates.cert-manager.io");
    await waitUntil(async () => (await plane.request("/apis/cert-manager.io/v1")).status === 404);
  });

  it("leaves a Deployment with other labels, and the keys that it may use", async () => {
    await cluster.install({ name: "overlay" });
    await cluster.put(
      "Deployment",
      "overlay-system/overlay",
      { labels: { "app.kubernetes.io/managed-by": "us" } },
      {},
      "us",
    );
    await expectRefusal(/doesn't have the labels/, "--name", "overlay", "--force");
  });

  it("needs --force while a CRD with several versions depends on the server, and never edits it", async () => {
    const file = await cluster.install({ name: "convert" });
    const schema = { openAPIV3Schema: { type: "object" } };
    const webhook = { conversionReviewVersions: ["v1"], clientConfig: { url: "https://127.0.0.1:1" } };
    const crd = {
      apiVersion: "apiextensions.k8s.io/v1",
      kind: "CustomResourceDefinition",
      metadata: {
        name: "gadgets.example.com",
        labels: { "gatewright.dev/converted-by": "convert" },
        annotations: { "gatewright.dev/installation": "convert-system/convert" },
      },
      spec: {
        group: "example.com",
        scope: "Cluster",
        names: { plural: "gadgets", kind: "Gadget" },
        versions: ["v1", "v2"].map((name) => ({ name, served: true, storage: name === "v1", schema })),
        conversion: { strategy: "Webhook", webhook },
      },
    };
    const { spec } = await connection.create(CRDS, crd, { fieldManager: "test" });
    await expectRefusal(/gadgets.example.com needs this server.*--force/s, "-c", file);
    await connection.delete(DEPLOYMENTS, "convert", { namespace: "convert-system" });
    await expectRefusal(/gadgets.example.com needs this server/, "-c", file);
    await expectSuccess("-c", file, "--force");
    expect((await connection.get(CRDS, crd.metadata.name))?.["spec"]).to.deep.equal(spec);
  });

  it("fails while tenants could change their Namespaces, and names the role to delete", async () => {
    const file = await cluster.install({ name: "tenancy", plugin: TENANCY });
    await allowNamespaceChanges();
    await expectRefusal(/ClusterRole admin.*first delete ClusterRole own-namespace.*--force/s, "-c", file);
    await connection.delete(getResource({ kind: "ClusterRole" }), "own-namespace");
    await expectSuccess("-c", file);
  });

  it("checks every permission first, and needs none for a CRD that isn't installed", async () => {
    const file = await cluster.install({ name: "limited" });
    const token = await plane.request("/api/v1/namespaces/limited-system/serviceaccounts/limited/token", { body: {} });
    const kubeconfig = await folder.write(
      "limited.kubeconfig",
      JSON.stringify({
        "current-context": "a",
        clusters: [{ name: "a", cluster: { server: plane.url, "certificate-authority": plane.caFile } }],
        users: [{ name: "a", user: { token: token.body.status.token } }],
        contexts: [{ name: "a", context: { cluster: "a", user: "a" } }],
      }),
    );
    const args = ["-c", file, "--kubeconfig", kubeconfig];
    const unlisted = await cluster.run([...args, "--yes"]);
    expect(unlisted.code).to.equal(exitCodes.cluster);
    expect(unlisted.err).to.match(/403.*\nnothing was deleted. Run the command as a user/);

    const groups = ["", "apps", "policy", RBAC, ...["networking", "coordination"].map((group) => `${group}.k8s.io`)];
    const apiGroups = [...groups, "admissionregistration.k8s.io", "apiextensions.k8s.io"];
    const rules = [
      { apiGroups, resources: ["*"], verbs: ["get", "list"] },
      { apiGroups, resources: ["*"], verbs: ["delete"], resourceNames: ["limited", "limited-rollout"] },
    ];
    const subjects = [{ kind: "ServiceAccount", name: "limited", namespace: "limited-system" }];
    await cluster.put("ClusterRole", "remover", {}, { rules });
    await cluster.put(
      "ClusterRoleBinding",
      "remover",
      {},
      { subjects, roleRef: { kind: "ClusterRole", name: "remover" } },
    );
    await waitForAuthorizer(plane);
    await expectRefusal(
      /patch Deployment \S+\n.*delete ConfigMap \S+\n.*delete Secret limited-system\/limited-tls\n.*delete Lease \S+\nnothing/,
      ...args,
    );
  });

  it("works while the server is down and its webhooks match its own objects", async () => {
    const original = await cluster.snapshot();
    const file = await cluster.install({ name: "down", matchesItself: true });
    const path = "/api/v1/namespaces/down-system/services/down?dryRun=All";
    await waitUntil(async () => (await plane.request(path, { method: "DELETE" })).status === 500);
    await expectSuccess("-c", file);
    expect(await cluster.diff(original)).to.deep.equal(["Namespace down-system"]);
  });

  it("works after an emergency, with a Deployment that kubectl didn't apply", async () => {
    const original = await cluster.snapshot();
    const file = await cluster.install({ name: "paged" });
    const body = { metadata: { managedFields: [{}], annotations: { "gatewright.dev/unregistered": "true" } } };
    await plane.request("/apis/apps/v1/namespaces/paged-system/deployments/paged", { method: "PATCH", body });
    for (const kind of ["MutatingWebhookConfiguration", "ValidatingWebhookConfiguration"]) {
      await connection.delete(getResource({ kind }), "paged");
    }
    await expectSuccess("-c", file);
    expect(await cluster.diff(original)).to.deep.equal(["Namespace paged-system"]);
  });

  it("stops the server from registering, and deletes what its last Pod writes", async () => {
    await cluster.install({ name: "busy" });
    const namespace = "busy-system";
    await createPod("busy-1", namespace, { ...objectLabels({ name: "busy" }), "pod-template-hash": "1" });
    let isMarked = false;
    let polls = 0;
    let isWaiting = false;
    const error = await runObserved({ name: "busy" }, async (call) => {
      if (call === "delete mutatingwebhookconfigurations") {
        isMarked ||= isUnregistered(await connection.get(DEPLOYMENTS, "busy", { namespace }));
      }
      isWaiting ||= call === "delete deployments";
      if (!isWaiting || call !== "list pods" || ++polls !== 2) return;
      expect(await connection.get("v1/secrets", "busy-tls", { namespace })).not.to.equal(undefined);
      await connection.delete("v1/secrets", "busy-tls", { namespace });
      await cluster.put("Secret", `${namespace}/busy-tls`, { labels: MANAGED });
      await cluster.putApproval(`${namespace}/late`);
      const annotations = { "gatewright.dev/installation": `${namespace}/busy` };
      await cluster.put("ValidatingWebhookConfiguration", "busy", { labels: MANAGED, annotations });
      await connection.delete("v1/pods", "busy-1", { namespace });
    });
    expect([error, isMarked, polls >= 3]).to.deep.equal([undefined, true, true]);
    const left = Object.keys(await cluster.snapshot()).filter((object) => object.includes("busy"));
    expect(left).to.have.members([`Namespace ${namespace}`, `ServiceAccount ${namespace}/default`]);
  });

  it("says that a finalizer keeps an object", async () => {
    await cluster.install({ name: "held" });
    await cluster.put("Secret", "held-system/held-tls", { finalizers: ["example.com/backup"] }, {}, "backup");
    const { err } = await cluster.run(["--name", "held", "--yes"]);
    expect(err).to.include("Secret held-system/held-tls stays until its finalizers are removed: example.com/backup");
  });

  it("leaves an object that was replaced after the list", async () => {
    await cluster.install({ name: "swap" });
    const error = await runObserved({ name: "swap" }, async (call) => {
      if (call !== "delete deployments") return;
      await connection.delete("v1/serviceaccounts", "swap", { namespace: "swap-system" });
      await cluster.put("ServiceAccount", "swap-system/swap");
    });
    expect(error).to.equal(undefined);
    expect(await cluster.snapshot()).to.include.keys("ServiceAccount swap-system/swap");
  });

  it("stops if somebody changes the Deployment while it asks", async () => {
    const file = await cluster.install({ name: "moved" });
    let changed = {};
    async function* stdin() {
      const spec = { template: { metadata: { annotations: { restarted: "now" } } } };
      await cluster.put("Deployment", "moved-system/moved", {}, { spec }, "other");
      changed = await cluster.snapshot();
      yield "y\n";
    }
    const terminal = createTestTerminal({ isTTY: { stdin: true, stdout: false, stderr: false } });
    const { code, err } = await cluster.run(["-c", file], { ...terminal, stdin: stdin() });
    expect([code, await cluster.diff(changed)]).to.deep.equal([1, []]);
    expect(err).to.match(/somebody else has changed or recreated Deployment.*\nnothing was deleted/);
  });

  for (const [name, trigger] of [
    ["soon", "delete deployments"],
    ["late", "delete secrets"],
  ] as const) {
    it(`stops if somebody installs the server again after "${trigger}"`, async () => {
      await cluster.install({ name });
      await cluster.putApproval(`${name}-system/approval`);
      let reinstalled = {};
      const error = await runObserved({ name }, async (call) => {
        if (call !== trigger) return;
        await cluster.install({ name });
        reinstalled = await cluster.snapshot();
      });
      expect(error).to.match(/changed or recreated Deployment.*\nthe uninstall is incomplete/);
      expect(await cluster.diff(reinstalled)).to.deep.equal([]);
    });
  }

  it("loses no guard and no custom name if it's interrupted after each write", async () => {
    await allowNamespaceChanges();
    const original = await cluster.snapshot();
    await cluster.install({ name: "cut", secret: "keys", registration: "cut-first", plugin: TENANCY });
    await cluster.putApproval("cut-system/approval");
    await cluster.putLease("cut-system/gatewright-namespace-tenancy", "gatewright");
    const installed = await cluster.diff(original);
    const interrupt = (call: string): void => {
      if (!call.startsWith("list")) throw new CommandError("interrupted", exitCodes.rejected);
    };
    // Every object except the Namespace is deleted, and the Deployment is also marked.
    for (let writes = 0; writes < installed.length; writes++) {
      expect(await runObserved({ name: "cut" }, interrupt), `after ${writes} writes`).to.include("own-namespace");
      expect(await runObserved({ name: "cut", force: true }, interrupt)).to.match(
        /^interrupted\n.*run the command again/,
      );
    }
    expect(await cluster.diff(original)).to.deep.equal(["Namespace cut-system"]);
  });
});
