import { copyFile, readFile, writeFile } from "node:fs/promises";
import { join } from "node:path";
import type { ClusterConnection } from "@gatewright/core";
import { connectCluster } from "@gatewright/kubernetes";
import { useConfigFolders } from "@gatewright/test-helpers/config-folder";
import { useControlPlane } from "@gatewright/test-helpers/shared-control-plane";
import { type ControlPlane, waitUntil } from "@gatewright/testing/control-plane";
import { expect } from "chai";
import { after, before, describe, it } from "mocha";
import { parse, parseAllDocuments } from "yaml";
import { NAMESPACE, PODS, type PodRunner, startPodRunner } from "../../../test/pod-runner.ts";
import { getOwnAddress } from "../../../test/replicas.ts";
import { testCertificate } from "../../../test/test-ca.ts";
import { createTestTerminal } from "../../../test/test-terminal.ts";
import { runGatewright } from "../../run-gatewright.ts";
import { deploy as deployRelease } from "./deploy.ts";
import { planRelease } from "./release.ts";

const IMAGE = "example.com/hook:1";
const TIMEOUT = { timeoutMs: 120_000 };
const NO_LATEST = { plugins: [{ plugin: "@gatewright/policies/no-latest-tag" }] };
const DEPLOYMENT = `deployment/gatewright --namespace ${NAMESPACE}`;
const getLabels = (name: string) => ({
  "app.kubernetes.io/name": "gatewright",
  "app.kubernetes.io/instance": name,
  "app.kubernetes.io/managed-by": "gatewright",
});

describe("gatewright deploy, with a real API server", () => {
  const createFolder = useConfigFolders();
  let plane: ControlPlane;
  before(async () => {
    // Without this flag, the API server would call the Service's cluster IP, which can be another machine's address.
    plane = await useControlPlane(import.meta.filename, { apiServerArgs: ["--enable-aggregator-routing=true"] });
  });

  const createProject = (file: object) =>
    createFolder({ "gatewright.yaml": JSON.stringify({ webhooks: { "pods.example.com": NO_LATEST }, ...file }) });
  /** Starts a command. The promise also has its terminal, for the output so far. */
  const run = (cwd: string, command: string, ...args: string[]) => {
    const terminal = createTestTerminal({ cwd });
    const cluster = command === "manifests" ? [] : ["--kubeconfig", plane.kubeconfig];
    const exit = runGatewright([command, ...cluster, ...args], terminal);
    const result = exit.then((code) => ({ code, out: terminal.out(), err: terminal.err() }));
    return Object.assign(result, { terminal });
  };
  const deploy = (cwd: string, ...args: string[]) => run(cwd, "deploy", "--image", IMAGE, ...args);
  const expectSuccess = async (running: ReturnType<typeof run>) => {
    const result = await running;
    expect(result.code, result.err).to.equal(0);
    return result;
  };
  const expectFailure = async (running: ReturnType<typeof run>, message: string | RegExp) => {
    const result = await running;
    if (typeof message === "string") expect(result.err).to.include(message);
    else expect(result.err).to.match(message);
    expect(result.code).to.equal(1);
    return result;
  };
  const kubectl = async (command: string, input?: object | string) => {
    const { exitCode, stdout, stderr } = await plane.kubectl(command.split(" "), input ? { input } : {});
    expect(exitCode, stderr).to.equal(0);
    return stdout;
  };
  const exists = async (object: string) => (await kubectl(`get ${object} --ignore-not-found -o name`)) !== "";
  /** Creates a Role that an earlier version has left, and returns its name for kubectl. */
  const createOldRole = async (name: string, namespace = "default", metadata = {}) => {
    const body = { metadata: { name, labels: getLabels(name), ...metadata } };
    await plane.request(`/apis/rbac.authorization.k8s.io/v1/namespaces/${namespace}/roles`, { body });
    return `role/${name} --namespace ${namespace}`;
  };

  /** Runs the command's steps, and calls `onCall` before each API call except those of `register`. */
  async function deployObserved(cwd: string, dryRun: boolean, onCall: (method: string, isWrite: boolean) => void) {
    const terminal = createTestTerminal({ cwd });
    const options = { config: "gatewright.yaml", image: IMAGE, timeout: 300, dryRun, kubeconfig: plane.kubeconfig };
    const real = await connectCluster({ kubeconfig: plane.kubeconfig, timeoutMs: 60_000 });
    const connection: ClusterConnection = { ...real };
    for (const method of ["get", "list", "create", "update", "apply", "delete"]) {
      connection[method] = async (...args) => {
        onCall(method, method === "delete" || (method === "apply" && !args[2].dryRun));
        return real[method](...args);
      };
    }
    try {
      await deployRelease({ terminal, connection, options, release: await planRelease(terminal, options) });
      return terminal;
    } finally {
      await real.close();
    }
  }

  // No Pod of these installations ever starts.
  describe("before the rollout", () => {
    const named = (name: string, deployment = {}, file = {}) =>
      createProject({ deployment: { name, ...deployment }, ...file });
    /** Expects that a run passes all checks, and applies the manifests. */
    const expectApplied = (cwd: string, ...args: string[]) =>
      expectFailure(deploy(cwd, "--timeout", "0", ...args), "the rollout is not complete after 0 s");
    const getManifests = async (cwd: string) => (await expectSuccess(run(cwd, "manifests", "--image", IMAGE))).out;
    /** Returns what would show any write to an installation's Deployment, or its ServiceAccount, which comes first. */
    const readState = (name: string) =>
      kubectl(
        `get deployments,serviceaccounts,configmaps --namespace ${name}-system -l app.kubernetes.io/instance -o jsonpath={..uid}{..generation}`,
      );
    const expectRefusal = async (name: string, message: string | RegExp, start: () => ReturnType<typeof run>) => {
      const state = await readState(name);
      const result = await expectFailure(start(), message);
      expect(await readState(name)).to.equal(state);
      return result;
    };
    const waitForController = (name: string) =>
      kubectl(`wait deployment/${name} --namespace ${name}-system --for=condition=Progressing --timeout=120s`);

    it("exits with 2 without a file, or with a --ca-file that has no effect", async () => {
      expect(await deploy(await createFolder({}))).to.include({ code: 2, out: "" });
      const { code, err } = await deploy(await named("ca"), "--ca-file", "ca.crt");
      expect([code, await exists("namespace/ca-system")]).to.deep.equal([2, false]);
      expect(err).to.include("remove --ca-file");
    });

    it("writes nothing with --dry-run, and needs as many calls for 100 webhooks as for one", async () => {
      const countCalls = async (length: number) => {
        const webhooks = Object.fromEntries(Array.from({ length }, (_, index) => [`a${index}.example.com`, NO_LATEST]));
        const calls: boolean[] = [];
        const terminal = await deployObserved(await named("dry", {}, { webhooks }), true, (_, isWrite) => {
          calls.push(isWrite);
        });
        expect(terminal.out()).to.include("create  Deployment dry-system/dry\n");
        expect(terminal.err()).to.include("the objects in dry-system are not checked");
        expect(calls).to.not.include(true);
        return calls.length;
      };
      expect(await countCalls(100)).to.equal(await countCalls(1));
      expect([await exists("namespace/dry-system"), await exists("clusterrole/dry")]).to.deep.equal([false, false]);
    });

    it("rejects webhooks that the API server rejects", async () => {
      const matchConditions = [{ name: "typo", expression: "requst.dryRun" }];
      const cwd = await named("typo", {}, { webhooks: { "a.example.com": { ...NO_LATEST, matchConditions } } });
      await expectFailure(deploy(cwd), /rejects the new webhooks: .*undeclared reference to 'requst'/);
      expect(await exists("namespace/typo-system")).to.equal(false);
    });

    it("leaves only the Namespace if the API server rejects an object in it", async () => {
      const cwd = await named("invalid", { tolerations: [{ key: "a", operator: "Exists", value: "b" }] });
      await expectFailure(deploy(cwd), /Deployment invalid-system\/invalid: .*tolerations.*only Namespace/s);
      expect([await readState("invalid"), await exists("clusterrole/invalid")]).to.deep.equal(["", false]);
    });

    it("names a CRD that the cluster lacks", async () => {
      const cwd = await named("crd", { serviceMonitor: { enabled: true } }, { metrics: { port: 9090 } });
      await expectFailure(deploy(cwd), "servicemonitors: install its CRD first");
    });

    it("rejects somebody else's objects, whatever the options", async () => {
      const cwd = await named("taken");
      await kubectl("create clusterrole taken --verb get --resource pods");
      await expectRefusal("taken", "ClusterRole taken is not Gatewright's", () =>
        deploy(cwd, "--force", "--take-over"),
      );
      await kubectl("delete clusterrole taken");
      const path = "/apis/admissionregistration.k8s.io/v1/validatingwebhookconfigurations";
      await plane.request(path, { body: { metadata: { name: "taken" } } });
      await expectRefusal("taken", "choose another registration.name", () => deploy(cwd, "--force", "--take-over"));
    });

    it("rejects the name of an installation in another namespace, and a missing custom namespace", async () => {
      await expectApplied(await named("twice"));
      await expectFailure(deploy(await named("custom", { namespace: "custom" })), "kubectl create namespace custom");
      await kubectl("create namespace custom");
      const second = deploy(await named("twice", { namespace: "custom" }), "--force", "--take-over");
      await expectFailure(second, "the installation in namespace twice-system has the same name");
      await expectApplied(await named("custom", { namespace: "custom" }));
      expect(await kubectl("get namespace custom --show-labels")).to.not.include("gatewright");
    });

    it("accepts an existing default namespace after the command that it prints, and names a missing Secret", async () => {
      const cwd = await named("early", { volumes: [{ secret: "token", path: "/token" }] });
      await kubectl("create namespace early-system");
      const { err } = await expectRefusal("early", "Namespace early-system is not Gatewright's", () => deploy(cwd));
      await kubectl(/run kubectl (.*)/.exec(err)?.[1] ?? "");
      expect((await expectApplied(cwd)).err).to.include("the Pods need Secret early-system/token: create it");
      await kubectl("create secret generic token --namespace early-system");
      expect((await expectApplied(cwd)).err).to.not.include("the Pods need");
    });

    it("rejects a Deployment of Helm, Argo CD or Flux, whatever the options", async () => {
      const cwd = await named("tool");
      await expectApplied(cwd);
      await waitForController("tool");
      for (const [tool, command, key] of [
        ["Helm", "annotate", "meta.helm.sh/release-name"],
        ["Argo CD", "annotate", "argocd.argoproj.io/tracking-id"],
        ["Flux", "label", "kustomize.toolkit.fluxcd.io/name"],
      ]) {
        await kubectl(`${command} deployment/tool --namespace tool-system ${key}=a`);
        await expectRefusal("tool", `${tool} manages Deployment`, () => deploy(cwd, "--force", "--take-over"));
        await kubectl(`${command} deployment/tool --namespace tool-system ${key}-`);
      }
    });

    it("takes over kubectl's installation if nothing changes, and needs --take-over after each overlay", async () => {
      const cwd = await named("overlay");
      const manifests = await getManifests(cwd);
      await kubectl("apply --server-side --force-conflicts -f -", manifests);
      await waitForController("overlay");
      const upgrade = ["--image", "example.com/hook:2"];
      await expectRefusal("overlay", "--take-over", () => deploy(cwd, "--force", ...upgrade));
      expect((await expectApplied(cwd)).out).to.equal("all objects are up to date\n");
      await expectApplied(cwd, ...upgrade);

      const objects = parseAllDocuments(manifests).map((document) => document.toJS());
      const patched = objects.find(({ kind }) => kind === "Deployment");
      patched.spec.template.spec.nodeSelector.pool = "system";
      for (const apply of ["apply --server-side --force-conflicts -f -", "apply -f -"]) {
        await kubectl(apply, patched);
        const { out } = await expectRefusal("overlay", "--take-over", () => deploy(cwd));
        expect(out).to.equal("update  Deployment overlay-system/overlay\n");
        await expectApplied(cwd, "--take-over");
        await expectApplied(cwd, ...upgrade);
        if (apply.includes("--server-side")) {
          expect(await kubectl("get deployment/overlay --namespace overlay-system -o yaml")).to.not.include("pool");
        }
      }
    });

    it("needs --take-over for an overlay with its own field manager, or whose Deployment is gone", async () => {
      const cwd = await named("patched");
      const objects = parseAllDocuments(await getManifests(cwd)).map((document) => document.toJS());
      objects.find(({ kind }) => kind === "NetworkPolicy").spec.ingress[0].from = [{ podSelector: {} }];
      const overlay = { apiVersion: "v1", kind: "List", items: objects };
      const deployment = "deployment/patched --namespace patched-system";
      const expectProtected = async () => {
        const { out } = await expectFailure(deploy(cwd, "--timeout", "0"), "--take-over");
        expect(out).to.include("update  NetworkPolicy");
        await expectApplied(cwd, "--take-over");
      };
      await kubectl("apply --server-side -f -", overlay);
      await kubectl(`delete ${deployment}`);
      await expectProtected();

      await kubectl(`scale ${deployment} --replicas 3`);
      await kubectl(`rollout restart ${deployment}`);
      await expectApplied(cwd, "--image", "example.com/hook:2");
      await kubectl(`delete ${deployment}`);
      await expectApplied(await named("patched", {}, { metrics: { port: 9090 } }));

      await expectApplied(cwd);
      await kubectl("apply --server-side --force-conflicts --field-manager=ci -f -", overlay);
      await expectProtected();
    });

    it("keeps an administrator's Namespace labels, and only changes a Pod Security level that it chose", async () => {
      const enforce = "pod-security.kubernetes.io/enforce";
      const labels = { "app.kubernetes.io/name": "gatewright", team: "a", [enforce]: "baseline" };
      const metadata = { name: "prepared-system", labels, annotations: { owner: "a" } };
      const read = async (name: string) => (await plane.request(`/api/v1/namespaces/${name}-system`)).body.metadata;
      await kubectl("apply --server-side -f -", { apiVersion: "v1", kind: "Namespace", metadata });
      const privileged = await named("prepared", { hostNetwork: true });
      await expectFailure(deploy(privileged, "--timeout", "0"), "has its own Pod Security level");
      await expectApplied(await named("prepared"));
      const { err } = await expectFailure(deploy(privileged, "--timeout", "0"), "has its own Pod Security level");
      expect((await read("prepared")).labels).to.include(labels);
      await kubectl(/run kubectl (.*)/.exec(err)?.[1] ?? "");
      await expectApplied(privileged);
      expect((await read("prepared")).annotations).to.include(metadata.annotations);

      await expectApplied(await named("chosen"));
      await expectApplied(await named("chosen", { hostNetwork: true }));
      expect((await read("chosen")).labels[enforce]).to.equal("privileged");

      // A takeover includes the level of the manifests.
      await kubectl("apply --server-side -f -", await getManifests(await named("applied", { hostNetwork: true })));
      await waitForController("applied");
      await expectFailure(deploy(await named("applied")), "--take-over");
      await expectApplied(await named("applied"), "--take-over");
      expect((await read("applied")).labels[enforce]).to.equal("restricted");
    });

    it("changes no object that a tool marks, and doesn't write one that is up to date", async () => {
      const cwd = await named("marked");
      await expectApplied(cwd);
      const policy = "networkpolicy/marked --namespace marked-system";
      await kubectl("label namespace/marked-system kustomize.toolkit.fluxcd.io/name=a");
      await kubectl(`label ${policy} kustomize.toolkit.fluxcd.io/name=a`);
      await kubectl(`annotate ${policy} gatewright.dev/deployed-`);
      await expectApplied(cwd, "--image", "example.com/hook:2");
      expect(await kubectl(`get ${policy} -o yaml`)).to.not.include("gatewright.dev/deployed");
      await kubectl(`patch ${policy} --type merge -p {"spec":{"ingress":[]}}`);
      await expectFailure(deploy(cwd, "--timeout", "0", "--force", "--take-over"), "Flux manages NetworkPolicy");
    });

    it("needs --force to replace another project's server that has no registered webhooks", async () => {
      await expectApplied(await named("shared"));
      const other = await named("shared", {}, { webhooks: { "other.example.com": NO_LATEST } });
      await expectFailure(deploy(other, "--timeout", "0"), "none of the server's webhooks (pods.example.com)");
      await expectApplied(await named("shared", { replicas: 3 }));
      await expectApplied(other, "--force");
    });

    it("counts the deletion of an object that an overlay has added as a change", async () => {
      const cwd = await named("added");
      await kubectl("apply --server-side -f -", await getManifests(cwd));
      await waitForController("added");
      await createOldRole("added");
      expect((await expectFailure(deploy(cwd), "--take-over")).out).to.equal("delete  Role default/added\n");
    });

    it("prints the takeover command for a Deployment that kubectl hasn't applied on the server", async () => {
      const cwd = await named("client");
      await kubectl("apply -f -", await getManifests(cwd));
      await waitForController("client");
      const { err } = await expectRefusal("client", "kubectl-client-side-apply", () => deploy(cwd, "--take-over"));
      const [, generate = "", apply = ""] = /^ {2}gatewright manifests (.*) \| kubectl (.*)/m.exec(err) ?? [];
      await kubectl(apply, (await expectSuccess(run(cwd, "manifests", ...generate.split(" ")))).out);
      await expectApplied(cwd);
    });

    it("needs --force to drop a conversion, or the permission to grant a role that can change Namespaces", async () => {
      const cwd = await named("needed");
      await expectApplied(cwd);
      await waitForController("needed");
      const schema = { openAPIV3Schema: { type: "object" } };
      const clientConfig = { service: { name: "needed", namespace: "needed-system" } };
      const annotations = { "gatewright.dev/installation": "needed-system/needed" };
      await kubectl("create -f -", {
        apiVersion: "apiextensions.k8s.io/v1",
        kind: "CustomResourceDefinition",
        metadata: { name: "widgets.example.com", annotations, labels: { "gatewright.dev/converted-by": "needed" } },
        spec: {
          group: "example.com",
          scope: "Cluster",
          names: { plural: "widgets", kind: "Widget" },
          versions: ["v1", "v2"].map((name) => ({ name, served: true, storage: name === "v1", schema })),
          conversion: { strategy: "Webhook", webhook: { clientConfig, conversionReviewVersions: ["v1"] } },
        },
      });
      const rule = { apiGroups: ["rbac.authorization.k8s.io"], resources: ["clusterroles"], verbs: ["bind"] };
      const body = { rules: [{ ...rule, resourceNames: ["cluster-admin"] }] };
      await plane.request("/apis/rbac.authorization.k8s.io/v1/clusterroles/needed", { method: "PATCH", body });
      const reasons = /widgets\.example\.com needs this server.*ClusterRole cluster-admin.*use --force/s;
      await expectRefusal("needed", reasons, () => deploy(cwd, "--take-over"));
      await expectApplied(cwd, "--force");
    });

    it("names gatewright unregister if the server is down, and its webhook must review the Deployment", async () => {
      const cwd = await named("locked");
      await expectApplied(cwd);
      const annotations = { "gatewright.dev/installation": "locked-system/locked" };
      const webhook = {
        name: "pods.example.com",
        clientConfig: { service: { name: "locked", namespace: "locked-system" } },
        rules: [{ apiGroups: ["apps"], apiVersions: ["v1"], resources: ["deployments"], operations: ["UPDATE"] }],
        objectSelector: { matchLabels: getLabels("locked") },
        sideEffects: "None",
        admissionReviewVersions: ["v1"],
      };
      const body = { metadata: { name: "locked", labels: getLabels("locked"), annotations }, webhooks: [webhook] };
      await plane.request("/apis/admissionregistration.k8s.io/v1/validatingwebhookconfigurations", { body });
      await waitUntil(async () => (await deploy(cwd, "--dry-run")).code === 1, { what: "the webhook", ...TIMEOUT });
      await expectRefusal("locked", "run gatewright unregister", () => deploy(cwd, "--image", "example.com/hook:2"));
    });

    it("fails before it applies anything if the user lacks a permission for any step", async () => {
      const grant = async (name: string, rule: string) => {
        await kubectl(`create clusterrole ${name} ${rule}`);
        await kubectl(`create clusterrolebinding ${name} --clusterrole ${name} --user alice`);
      };
      const waitForVerb = (verb: string) =>
        waitUntil(
          async () => (await plane.kubectl(["auth", "can-i", verb, "deployments", "--as", "alice"])).exitCode === 0,
          { what: "the authorizer", ...TIMEOUT },
        );
      const asAlice = (cwd: string) => deploy(cwd, "--timeout", "0", "--kubeconfig", plane.kubeconfigFor("alice"));
      await grant("reader", "--verb get,list --resource *.*");
      await waitForVerb("list");
      const cwd = await named("weak");
      await expectRefusal("weak", /Deployment weak-system\/weak: .*"alice" cannot patch/, () => asAlice(cwd));
      const manual = await named("weak", {}, { registration: false });
      await expectRefusal("weak", "allowed to patch ValidatingWebhookConfiguration weak", () => asAlice(manual));
      await grant("writer", "--verb * --resource deployments,services,serviceaccounts,configmaps,namespaces");
      await waitForVerb("patch");
      await expectRefusal("weak", /ClusterRole weak: .*"alice" cannot patch/, () => asAlice(cwd));
      await createOldRole("weak");
      await expectRefusal("weak", "allowed to delete Role default/weak", () => asAlice(cwd));
      expect(await exists("namespace/weak-system")).to.equal(false);
    });
  });

  // Each test continues with the installation of the test before it.
  describe("with running replicas", () => {
    let runner: PodRunner;
    before(async function () {
      if (getOwnAddress() === undefined) this.skip();
      runner = await startPodRunner(plane, createFolder);
    });
    after(() => runner?.close());

    const getSettings = (registration = {}) => ({
      deployment: { replicas: 1 },
      registration: { url: runner.url, settleSeconds: 0, ...registration },
    });
    /** Creates a TypeScript project whose plugin denies objects with one name, and builds its image. */
    const build = async (
      denied: string,
      { on = "v1/pods", webhook = "pods.example.com", settings = {}, reads = {} } = {},
    ) => {
      const cwd = await createFolder({
        "gatewright.config.ts": `import { defineConfig } from "${import.meta.resolve("@gatewright/server")}";
          import plugin from "./plugin.ts";
          const settings = ${JSON.stringify({ ...getSettings(), ...settings })};
          export default defineConfig({ ...settings, webhooks: { "${webhook}": { plugins: [plugin()] } } });`,
        "plugin.ts": `import { definePlugin } from "${import.meta.resolve("@gatewright/core")}";
          const denied: string = "${denied}";
          export default definePlugin({ name: "names", reads: ${JSON.stringify(reads)}, validate: {
            on: { "v1/pods": ["CREATE"], "${on}": ["CREATE", "UPDATE"] },
            handle({ name }, { deny }) { if (name === denied) deny("forbidden"); },
          } });`,
      });
      const image = `example.com/${denied}:1`;
      runner.images.set(image, join(cwd, "gatewright.config.ts"));
      return { cwd, image, deploy: (...args: string[]) => run(cwd, "deploy", "--image", image, ...args) };
    };
    const createPod = async (name: string, image = "a:1") => {
      const body = { metadata: { name }, spec: { containers: [{ name: "a", image }] } };
      return (await plane.request("/api/v1/namespaces/default/pods?dryRun=All", { body })).status;
    };
    const waitForOutput = async (running: ReturnType<typeof run>, text: string) => {
      let hasExited = false;
      void running.then(() => (hasExited = true));
      await waitUntil(() => hasExited || running.terminal.errWithProgress().includes(text), { what: text, ...TIMEOUT });
      expect(hasExited, running.terminal.err()).to.equal(false);
    };
    /** Interrupts the first run before its first write, the second before its second, and so on. */
    const deployWithInterruptions = async (
      cwd: string,
      methods: readonly string[],
      getLimit: (run: number) => number,
    ) => {
      for (let runs = 0; ; runs++) {
        let writes = 0;
        const result = await deployObserved(cwd, false, (method, isWrite) => {
          if (isWrite && methods.includes(method) && writes++ >= getLimit(runs)) throw new Error("interrupted");
        }).catch((error: Error) => void expect(error.message).to.include("interrupted"));
        if (result !== undefined) return runs;
      }
    };

    it("finishes an installation that is interrupted before each write, and then enforces the rules", async () => {
      const cwd = await createProject(getSettings());
      expect(await deployWithInterruptions(cwd, ["apply"], (runs) => runs)).to.be.above(10);
      expect([await createPod("a"), await createPod("a", "a:latest")]).to.deep.equal([201, 403]);
      const { out, err } = await expectSuccess(deploy(cwd));
      expect(out).to.match(/^all objects are up to date\nKIND .*pods\.example\.com/s);
      expect(err)
        .to.include(`: ${plane.url}\n`)
        .and.match(/gatewright-system\/gatewright is deployed\n$/);
    });

    it("deletes only its own obsolete objects, even if it's interrupted after each deletion", async () => {
      const createConfigMap = async (name: string) => {
        const body = { metadata: { name, labels: getLabels("gatewright") } };
        await plane.request(`/api/v1/namespaces/${NAMESPACE}/configmaps`, { body });
        return `configmap/${name} --namespace ${NAMESPACE}`;
      };
      const mounted = await kubectl(`get ${DEPLOYMENT} -o jsonpath={..configMap.name}`);
      const kept = [
        `configmap/${mounted} --namespace ${NAMESPACE}`,
        await createConfigMap("notes"),
        await createOldRole("gatewright", "kube-public", { annotations: { "meta.helm.sh/release-name": "a" } }),
        await createOldRole("gatewright", "kube-node-lease", { labels: {} }),
        "validatingwebhookconfiguration/renamed",
      ];
      const obsolete = [
        await createConfigMap("gatewright-config-0123456789"),
        await createOldRole("gatewright"),
        "validatingwebhookconfiguration/gatewright",
      ];
      const cwd = await createProject(getSettings({ name: "renamed" }));
      expect((await expectSuccess(deploy(cwd, "--dry-run"))).out).to.include("delete  Role default/gatewright\n");
      expect(await deployWithInterruptions(cwd, ["delete"], () => 1)).to.equal(2);
      for (const object of kept) expect(await exists(object), object).to.equal(true);
      for (const object of obsolete) expect(await exists(object), object).to.equal(false);
      expect(await createPod("a", "a:latest")).to.equal(403);
    });

    it("needs --force for a file that shares no webhook with the server, even under another registration.name", async () => {
      const other = await build("other", { webhook: "other.example.com" });
      await expectFailure(other.deploy("--take-over"), "none of the server's webhooks (pods.example.com)");
      await expectSuccess(other.deploy("--force", "--dry-run"));
    });

    it("upgrades to a TypeScript project, and neither prunes nor succeeds while an old Pod terminates", async () => {
      // A Pod on a node stays until its kubelet confirms the deletion.
      const [{ metadata }] = (await plane.request(PODS)).body.items;
      await plane.request("/api/v1/nodes", { body: { metadata: { name: "worker" } } });
      await plane.request(`${PODS}/${metadata.name}/binding`, { body: { metadata, target: { name: "worker" } } });
      const role = await createOldRole("gatewright");
      const project = await build("first");
      const running = project.deploy();
      await waitForOutput(running, "is still terminating");
      await expectFailure(project.deploy("--timeout", "0"), `Pod ${metadata.name} is still terminating`);
      expect(await exists(role)).to.equal(true);
      await kubectl(`delete pod ${metadata.name} --namespace ${NAMESPACE} --force --grace-period 0`);
      const { out, err } = await expectSuccess(running);
      expect(err).to.include(`upgrading gatewright-system/gatewright: ${IMAGE} -> ${project.image}\n`);
      expect(out).to.include("delete  Role default/gatewright\n");
      expect([await createPod("a", "a:latest"), await createPod("first")]).to.deep.equal([201, 403]);
    });

    it("finishes with an image that is older than the files, names the file, and fails without --force", async () => {
      const { cwd } = await build("unbuilt");
      const args = ["--image", "example.com/first:1", "--timeout", "0"];
      const role = await createOldRole("gatewright");
      await expectFailure(deploy(cwd, ...args), /is deployed, but .*another version of plugin\.ts.*--force/s);
      expect(await exists(role)).to.equal(false);
      const { err } = await expectSuccess(deploy(cwd, ...args, "--force"));
      expect(err).to.include("warning: the Pods run another version of plugin.ts");
    });

    it("stays with its cluster if the kubeconfig's current context changes", async () => {
      const project = await build("second");
      const kubeconfig = join(project.cwd, "kubeconfig");
      await copyFile(plane.kubeconfig, kubeconfig);
      runner.isPaused = true;
      const running = project.deploy("--kubeconfig", kubeconfig);
      await waitForOutput(running, "Deployment gatewright-system/gatewright are");
      const text = await readFile(kubeconfig, "utf8");
      await writeFile(kubeconfig, JSON.stringify({ ...parse(text), "current-context": "elsewhere" }));
      runner.isPaused = false;
      await expectSuccess(running);
    });

    it("notices a rollback with today's files, although the last image's record still matches them", async () => {
      const { cwd } = await build("second");
      await expectFailure(deploy(cwd, "--image", "example.com/first:1"), "another version of plugin.ts");
      expect([await createPod("first"), await createPod("second")]).to.deep.equal([403, 201]);
    });

    it("shows why a rollout stalls, and deletes only the NetworkPolicy, which may be the cause", async () => {
      const deployment = { replicas: 1, networkPolicy: { enabled: false } };
      const project = await build("missing", { settings: { deployment } });
      runner.images.delete(project.image);
      const role = await createOldRole("gatewright");
      await project.deploy("--timeout", "0");
      await waitUntil(async () => (await plane.request(PODS)).text.includes("ImagePullBackOff"), {
        what: "the new Pod",
        ...TIMEOUT,
      });
      await expectFailure(project.deploy("--timeout", "0"), /pod gatewright-\S+: ImagePullBackOff: no such image/);
      const policy = `networkpolicy/gatewright --namespace ${NAMESPACE}`;
      expect([await exists(role), await exists(policy), await createPod("first")]).to.deep.equal([true, false, 403]);
    });

    it("stops, and deletes nothing, if somebody changes or recreates the Deployment", async () => {
      const project = await build("raced");
      runner.isPaused = true;
      const recreate = async () => {
        const { metadata, ...saved } = JSON.parse(await kubectl(`get ${DEPLOYMENT} -o json`));
        const { name, namespace, labels, annotations } = metadata;
        await kubectl(`delete ${DEPLOYMENT} --cascade=orphan`);
        await kubectl("apply --server-side -f -", { ...saved, metadata: { name, namespace, labels, annotations } });
      };
      for (const interfere of [() => kubectl(`set image ${DEPLOYMENT} gatewright=example.com/first:1`), recreate]) {
        const running = project.deploy();
        await waitForOutput(running, "Deployment gatewright-system/gatewright are");
        await interfere();
        await expectFailure(running, /somebody else has changed or deleted the Deployment|is being deleted/);
      }
      expect(await exists("role/gatewright --namespace default")).to.equal(true);
      runner.isPaused = false;
    });

    it("rolls out after gatewright unregister, but leaves the webhooks off, even if that ran meanwhile", async () => {
      const project = await build("emergency", { on: "rbac.authorization.k8s.io/v1/roles" });
      runner.isPaused = true;
      const running = project.deploy();
      await waitForOutput(running, "Deployment gatewright-system/gatewright are");
      await expectSuccess(run(project.cwd, "unregister"));
      runner.isPaused = false;
      await expectFailure(running, /rolled out, but nothing is enforced.*run gatewright register/s);
      await expectFailure(project.deploy("--force", "--take-over"), "run gatewright register");
      expect(await exists("validatingwebhookconfiguration/gatewright")).to.equal(false);
      await expectSuccess(run(project.cwd, "register"));
      expect(await createPod("emergency")).to.equal(403);
    });

    it("repairs a server that is down, although its webhook must review its new Role", async () => {
      runner.breakReplicas();
      const reads = { "v1/configmaps": { namespaces: ["default"], cache: false } };
      const project = await build("repaired", { on: "rbac.authorization.k8s.io/v1/roles", reads });
      expect((await expectSuccess(project.deploy())).out).to.include("blocked Role default/gatewright\n");
      expect((await expectSuccess(project.deploy("--dry-run"))).out).to.equal("all objects are up to date\n");
      expect(await createPod("repaired")).to.equal(403);
    });

    it("registers manually, and keeps the webhooks when it deletes the ClusterRole that owns them", async () => {
      await runner.routeService();
      // With certificate files, the server needs no permissions.
      const folder = await createFolder({ ...(await testCertificate()) });
      const files = { cert: join(folder, "tls.crt"), key: join(folder, "tls.key") };
      const deployment = { replicas: 1, volumes: [{ secret: "tls", path: folder }] };
      const project = await build("manual", { settings: { registration: false, tls: { files }, deployment } });
      expect(await project.deploy()).to.include({ code: 2, out: "" });
      const { out } = await expectSuccess(project.deploy("--ca-file", join(folder, "ca.crt")));
      expect(out).to.include("delete  ClusterRole gatewright\n");
      const path = "/apis/admissionregistration.k8s.io/v1/validatingwebhookconfigurations/gatewright";
      const hasOwner = async () => (await plane.request(path)).text.includes('"kind":"ClusterRole"');
      await waitUntil(async () => !(await hasOwner()), { what: "the garbage collector", ...TIMEOUT });
      expect([await createPod("a"), await createPod("manual")]).to.deep.equal([201, 403]);
    });
  });
});
