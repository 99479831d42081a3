import { readFile } from "node:fs/promises";
import { join } from "node:path";
import { useControlPlane } from "@gatewright/test-helpers/shared-control-plane";
import { type ControlPlane, waitUntil } from "@gatewright/testing/control-plane";
import { expect } from "chai";
import { before, describe, it } from "mocha";
import { parse } from "yaml";
import { useConfigurationFolder } from "../../test/configuration-folder.ts";
import { denyProbes } from "../../test/deny-probes.ts";
import { createTestTerminal } from "../../test/test-terminal.ts";
import { startWarningProxy, WARNING } from "../../test/warning-proxy.ts";
import { runGatewright } from "../run-gatewright.ts";

const FILE = `
tls: { files: { cert: tls.crt, key: tls.key, ca: ca.crt } }
deployment: {}
cluster: {}
registration: false
webhooks:
  pods.example.com:
    plugins: [{ plugin: "@gatewright/plugin-run-as-nonroot" }]
`;
const KINDS = ["MutatingWebhookConfiguration", "ValidatingWebhookConfiguration"];

// Each test continues with the cluster of the test before it.
describe("gatewright register and unregister, with a real API server", () => {
  const folder = useConfigurationFolder();
  let plane: ControlPlane;
  before(async () => {
    // Without this flag, the API server would call the Service's cluster IP, which can be another machine's address.
    const apiServerArgs = ["--enable-aggregator-routing=true"];
    plane = await useControlPlane(import.meta.filename, { controllerManager: false, apiServerArgs });
    await folder.write("ca.crt", plane.ca);
    await folder.write("gatewright.yaml", FILE);
    await folder.write("automatic.yaml", FILE.replace("registration: false", "registration: { settleSeconds: 0 }"));
  });

  const run = async (command: string, ...args: string[]) => {
    const terminal = createTestTerminal({ cwd: folder.path() });
    const code = await runGatewright([command, ...args], terminal);
    return { code, out: terminal.out(), err: terminal.err() };
  };
  const kubeconfigArgs = () => ["--kubeconfig", plane.kubeconfig];
  /** Only a file with automatic registration can skip the 10 s after the rollout. */
  const verify = () => run("register", "-c", "automatic.yaml", "--timeout", "0", ...kubeconfigArgs());
  const getHttpStatus = async (kind: string) =>
    (await plane.request(`/apis/admissionregistration.k8s.io/v1/${kind.toLowerCase()}s/gatewright`)).status;

  it("prints valid webhook configurations with --dry-run, without a cluster", async () => {
    const { code, out, err } = await run("register", "--dry-run", "-o", "yaml");
    expect([code, err]).to.deep.equal([0, ""]);
    const shown = parse(out) as { items: { kind: string }[] };
    expect(shown.items.map(({ kind }) => kind)).to.deep.equal(KINDS);
    const args = ["create", "--dry-run=server", "--validate=strict", "-f", "-"];
    const { stdout, exitCode } = await plane.kubectl(args, { input: out });
    expect([exitCode, stdout.match(/created \(server dry run\)/g)?.length]).to.deep.equal([0, 2]);
  });

  it("accepts --ca-file with automatic registration only for --dry-run", async () => {
    const args = ["-c", "automatic.yaml", "--ca-file", "ca.crt", ...kubeconfigArgs()];
    const { code, err } = await run("register", ...args);
    expect([code, err]).to.deep.equal([
      2,
      "the server registers its own CA: remove --ca-file, or set registration: false\n",
    ]);
    expect(await run("register", ...args, "--dry-run")).to.include({ code: 0, err: "" });
  });

  it("reports webhooks that the API server rejects, without waiting for the rollout that they stall", async () => {
    const typo = `${FILE}    matchConditions: [{ name: typo, expression: "request.name.startswith('a')" }]\n`;
    const { code, out, err } = await run("register", "-c", await folder.write("typo.yaml", typo), ...kubeconfigArgs());
    expect([code, out]).to.deep.equal([1, ""]);
    expect(err).to.match(/^the webhooks were not registered: .*matchConditions.*undeclared reference to 'startswith'/);
    for (const kind of KINDS) expect(await getHttpStatus(kind)).to.equal(404);
  });

  it("registers only with a ready Deployment and a Service", async () => {
    const path = "/apis/apps/v1/namespaces/gatewright-system/deployments";
    expect(await run("register", ...kubeconfigArgs())).to.deep.include({ code: 1, out: "" });
    await plane.request("/api/v1/namespaces", {
      body: { metadata: { name: "gatewright-system" } },
    });
    const labels = { app: "a" };
    const template = { metadata: { labels }, spec: { containers: [{ name: "a", image: "a" }] } };
    const spec = { replicas: 2, selector: { matchLabels: labels }, template };
    await plane.request(path, { body: { metadata: { name: "gatewright" }, spec } });
    const timedOut = await run("register", ...kubeconfigArgs(), "--timeout", "0");
    expect(timedOut.code).to.equal(1);
    expect(timedOut.err).to.match(/^not registered after 0 s: Deployment gatewright-system\/gatewright/);

    const counts = { replicas: 2, updatedReplicas: 2, readyReplicas: 2, availableReplicas: 2 };
    const { generation } = (await plane.request(`${path}/gatewright`)).body.metadata;
    const body = { status: { ...counts, observedGeneration: generation } };
    await plane.request(`${path}/gatewright/status`, { method: "PATCH", body });
    expect((await verify()).err).to.include("Service gatewright-system/gatewright does not exist");
    const service = { selector: labels, ports: [{ port: 443, targetPort: 8443 }] };
    await plane.request("/api/v1/namespaces/gatewright-system/services", {
      body: { metadata: { name: "gatewright" }, spec: service },
    });
  });

  // There are no servers behind this Deployment.
  it("registers no plugin's webhook until the API server can call the server, and status says so", async () => {
    const notEnforced = /nothing is enforced yet, because .*: failed calling webhook.*service mesh/s;
    // The second command only waits, so the first one stands in for its server.
    const runs = [["--no-wait"], ["-c", "automatic.yaml"]].map((args) => run("register", ...args, ...kubeconfigArgs()));
    for (const { code, out, err } of await Promise.all(runs)) {
      expect([code, out]).to.deep.equal([1, ""]);
      expect(err).to.match(notEnforced);
    }
    const names = await plane.kubectl(["get", KINDS.join(), "-o", "jsonpath={.items[*].webhooks[*].name}"]);
    expect(names.stdout).to.equal("gatewright.reachable.gatewright.dev");
    const status = await run("status", "-o", "json", ...kubeconfigArgs());
    expect(status.code).to.equal(1);
    expect(status.out).to.match(notEnforced);
  });

  it("registers with a warning if a policy denies the check", async () => {
    const allowProbes = await denyProbes(plane);
    expect((await run("status", "-o", "json", ...kubeconfigArgs())).out).to.include("nothing is enforced yet");
    const skipped = /^warning: cannot check whether the API server can call the webhooks: .*deny-probes.*\n$/m;
    for (const { code, err } of [await run("register", "--no-wait", ...kubeconfigArgs()), await verify()]) {
      expect(code, err).to.equal(0);
      expect(err).to.match(skipped);
    }
    for (const kind of KINDS) expect(await getHttpStatus(kind)).to.equal(200);
    await allowProbes();
    expect((await run("status", "-o", "json", ...kubeconfigArgs())).out).not.to.include("nothing is enforced yet");
  });

  it("warns if the server shares its namespace with Pods of an application", async () => {
    const kubectl = async (args: string) =>
      expect(await plane.kubectl([...args.split(" "), "--namespace=gatewright-system"])).to.include({ exitCode: 0 });
    const register = () => run("register", "--no-wait", ...kubeconfigArgs());
    await kubectl("run own --image=a --labels=app=a");
    await kubectl("run generated --image=a --labels=app.kubernetes.io/name=gatewright");
    // Only its registration identifies an installation with hand-written manifests.
    await kubectl("create deployment handwritten --image=a");
    await kubectl("run handwritten --image=a --labels=app=handwritten");
    const metadata = {
      name: "handwritten",
      labels: { "app.kubernetes.io/managed-by": "gatewright" },
      annotations: { "gatewright.dev/installation": "gatewright-system/handwritten" },
    };
    await plane.request("/apis/admissionregistration.k8s.io/v1/mutatingwebhookconfigurations", { body: { metadata } });
    expect(await register()).to.include({ code: 0, err: "" });

    await kubectl("run shop --image=a");
    const { code, err } = await register();
    expect(err).to.match(/^warning: namespace gatewright-system has other Pods, such as shop\./);
    expect(err).to.include("uninstall it first, keeping the Namespace").and.not.include("volume claims");
    expect(code).to.equal(0);
    await kubectl(
      "label namespace gatewright-system app.kubernetes.io/name=gatewright app.kubernetes.io/instance=gatewright",
    );
    expect((await register()).err).to.include("deletes it, with all of its Pods and volume claims");

    // This user can register, but can't list Pods.
    await kubectl(
      `create clusterrole ci --verb=* --resource=${KINDS.join()},deployments,services,namespaces,clusterroles,clusterrolebindings`,
    );
    await kubectl("create clusterrolebinding ci --clusterrole=ci --user=ci");
    await waitUntil(async () => (await plane.kubectl(["get", "services", "--as=ci"])).exitCode === 0);
    const kubeconfig = parse(await readFile(plane.kubeconfig, "utf8"));
    kubeconfig.users[0].user.as = "ci";
    const file = await folder.write("ci.kubeconfig", JSON.stringify(kubeconfig));
    expect(await run("register", "--no-wait", "--kubeconfig", file)).to.include({ code: 0, err: "" });

    await kubectl("delete pods --all");
    await kubectl("delete deployment,mutatingwebhookconfiguration handwritten");
  });

  it("reports registered webhooks that the API server cannot call, and keeps them", async () => {
    const { code, out, err } = await verify();
    expect(err).to.include("the webhooks are registered, but the API server cannot call them: ");
    expect(code).to.equal(1);
    expect(out.split("\n")[1]).to.match(/^MutatingWebhookConfiguration +gatewright +pods\.example\.com +Fail$/);
    for (const kind of KINDS) expect(await getHttpStatus(kind)).to.equal(200);
  });

  it("unregisters the webhooks of a configuration file, or of --name", async () => {
    const dry = await run("unregister", ...kubeconfigArgs(), "--dry-run");
    expect(dry.out).to.equal(KINDS.map((kind) => `${kind} gatewright would be deleted\n`).join(""));
    await folder.write("gatewright.yaml", "webhooks: { is: not, to be: served }\n");
    const first = await run("unregister", ...kubeconfigArgs());
    expect([first.code, first.out]).to.deep.equal([
      0,
      `${KINDS.map((kind) => `${kind} gatewright deleted\n`).join("")}the server does not register its webhooks again until you run gatewright register\n`,
    ]);
    for (const kind of KINDS) expect(await getHttpStatus(kind)).to.equal(404);

    await folder.write("gatewright.yaml", FILE);
    await denyProbes(plane);
    expect((await run("register", "--no-wait", ...kubeconfigArgs())).code).to.equal(0);
    const typo = await run("unregister", "--name", "gatewrihgt", ...kubeconfigArgs());
    expect(typo.code).to.equal(1);
    expect(typo.out).to.match(/^no webhook configuration has the name gatewrihgt\nto list all, run kubectl get /);
    const named = await run("unregister", "--name", "gatewright", ...kubeconfigArgs(), "-o", "json");
    expect(JSON.parse(named.out).deleted).to.have.length(2);
    expect((await run("unregister", ...kubeconfigArgs())).code).to.equal(0);
  });

  it("unregisters the only server without a configuration file, unless the cluster has several servers", async () => {
    expect((await run("register", "--no-wait", ...kubeconfigArgs())).code).to.equal(0);
    const other = {
      apiVersion: "admissionregistration.k8s.io/v1",
      kind: "ValidatingWebhookConfiguration",
      metadata: { name: "other", labels: { "app.kubernetes.io/managed-by": "gatewright" } },
    };
    await plane.kubectl(["create", "-f", "-"], { input: JSON.stringify(other) });
    const terminal = createTestTerminal({ cwd: join(folder.path(), "elsewhere") });
    expect(await runGatewright(["unregister", ...kubeconfigArgs()], terminal)).to.equal(2);
    expect(terminal.err()).to.include("several servers, and nothing was deleted: gatewright, other");
    await plane.kubectl(["delete", "validatingwebhookconfiguration", "other"]);
    expect(await runGatewright(["unregister", ...kubeconfigArgs()], terminal)).to.equal(0);
    expect(terminal.out()).to.include("ValidatingWebhookConfiguration gatewright deleted\n");
  });

  it("prints each warning of the API server about the webhook configurations once", async () => {
    const proxy = await startWarningProxy(plane);
    try {
      const kubeconfig = await folder.write("proxy.kubeconfig", proxy.kubeconfig);
      // The first run is a first installation, which writes the validating configuration twice.
      for (let round = 0; round < 2; round++) {
        const { code, err } = await run("register", "--no-wait", "--kubeconfig", kubeconfig);
        expect(code, err).to.equal(0);
        expect(err.split("\n").filter((line) => line.includes("no effect"))).to.deep.equal(
          KINDS.map((kind) => `warning: ${kind} gatewright: ${WARNING}`),
        );
      }
    } finally {
      proxy.close();
    }
    expect((await run("unregister", ...kubeconfigArgs())).code).to.equal(0);
  });

  it("exits with 2 if the given configuration file is missing", async () => {
    const missing = await run("unregister", "-c", "none.yaml", ...kubeconfigArgs());
    expect(missing.code).to.equal(2);
    expect(missing.err).to.include(
      "to use another file, use -c FILE; without a file, run gatewright unregister --name NAME",
    );
  });
});
