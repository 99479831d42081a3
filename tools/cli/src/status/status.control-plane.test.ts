import { readFile } from "node:fs/promises";
import { join } from "node:path";
import { startTcpProxy, waitForAuthorizer } from "@gatewright/test-helpers";
import { useConfigFolders } from "@gatewright/test-helpers/config-folder";
import { useControlPlane } from "@gatewright/test-helpers/shared-control-plane";
import { type ControlPlane, waitUntil } from "@gatewright/testing/control-plane";
import { expect } from "chai";
import { after, before, describe, it } from "mocha";
import { useConfigurationFolder } from "../../test/configuration-folder.ts";
import { getOwnAddress, startReplicas } from "../../test/replicas.ts";
import { type GatewrightProcess, startGatewright } from "../../test/serve-process.ts";
import { testCa } from "../../test/test-ca.ts";
import { createTestTerminal } from "../../test/test-terminal.ts";
import { runGatewright } from "../run-gatewright.ts";
import type { StatusRow } from "./status-row.ts";

const core = import.meta.resolve("@gatewright/core");
const BROKEN = `import { definePlugin } from ${JSON.stringify(core)};
export default definePlugin({
  name: "broken",
  validate: { on: { "v1/secrets": ["CREATE"] }, handle() { throw new Error("no"); } },
});
`;
const until = new Date(Date.now() + 5 * 86_400_000).toISOString().slice(0, 10);
const WEBHOOKS = `webhooks:
  pods.example.com:
    plugins:
      - plugin: "@gatewright/plugin-run-as-nonroot"
        exceptions: [{ namespace: legacy, reason: migration, until: ${until} }]
  secrets.example.com:
    namespaceSelector: { matchExpressions: [{ key: stage, operator: NotIn, values: [test] }] }
    matchConditions: [{ name: named, expression: "request.name != ''" }]
    plugins: [{ plugin: ./broken.mjs }]
  services.example.com:
    plugins: [{ plugin: "@gatewright/policies/no-node-ports", enforcement: warn }]
`;

describe("gatewright status", () => {
  const folder = useConfigurationFolder();
  let plane: ControlPlane;
  let running: Awaited<ReturnType<typeof startReplicas>> | undefined;
  before(async function () {
    // Without a network, this machine has no address that the API server accepts for Pods.
    if (getOwnAddress() === undefined) this.skip();
    plane = await useControlPlane(import.meta.filename, { controllerManager: false });
    await folder.write("broken.mjs", BROKEN);
    running = await startReplicas(plane, folder, WEBHOOKS);
  });
  after(() => running?.close());

  const status = async (kubeconfig = plane.kubeconfig, ...args: string[]) => {
    const terminal = createTestTerminal({ cwd: folder.path() });
    const all = ["status", "--kubeconfig", kubeconfig, "-o", "json", ...args];
    const code = await runGatewright(all, terminal);
    const rows = (terminal.out() === "" ? [] : JSON.parse(terminal.out())) as StatusRow[];
    const lines = rows.map((row) => `${row.subject}: ${row.status}: ${row.details}`);
    return { code, lines, err: terminal.err() };
  };

  it("says why the webhooks are not registered, from the log of the server", async () => {
    // The server writes the reason to its log after a moment.
    const isLogged = async () => (await status()).lines[1]?.includes("waiting to register");
    await waitUntil(isLogged, { what: "the reason in the server's log" });
    const { code, lines } = await status();
    expect(code).to.equal(1);
    const reason = "1 of 2 replicas of Deployment gatewright-system/gatewright are available";
    expect(lines.slice(0, 2)).to.deep.equal([
      `replicas: warning: ${reason}`,
      `registration: error: waiting to register the webhooks: ${reason}`,
    ]);
  });

  it("prints one line for each part of a healthy server", async () => {
    await running?.finishRollout();
    await waitUntil(async () => (await status()).code === 0, { what: "the registration" });
    const { lines } = await status();
    const withoutNumbers = lines.map((line) => line.replaceAll(/\d+ days/g, "N days"));
    expect(withoutNumbers).to.deep.equal([
      "replicas: ok: 2 replicas are available",
      "registration: ok: the API server can call the registered webhooks",
      "caBundle: ok: all webhooks trust the certificates of all replicas",
      "certificates: ok: leaf: N days left, ca: N days left",
      "caches: ok: all are up to date",
      "exception: warning: run-as-nonroot: legacy/* expires in N days",
      "last hour: ok: no denials and no errors",
    ]);
  });

  const CONFIGURATION = "/apis/admissionregistration.k8s.io/v1/validatingwebhookconfigurations/gatewright";
  const readVersion = async () => (await plane.request(CONFIGURATION)).body.metadata.resourceVersion as string;
  const run = async (...args: string[]) => {
    const terminal = createTestTerminal({ cwd: folder.path() });
    const code = await runGatewright([...args, "--kubeconfig", plane.kubeconfig], terminal);
    return { code, out: terminal.out(), err: terminal.err() };
  };
  /** Runs both commands with the leader's file after a change. */
  async function compare(from: string | RegExp = "", to = "") {
    const text = await readFile(join(folder.path(), "gatewright-0.yaml"), "utf8");
    const config = await folder.write("changed.yaml", text.replace(from, to));
    const version = await readVersion();
    const register = await run("register", "-c", config, "--timeout", "0");
    expect(await readVersion(), "the configuration's resourceVersion").to.equal(version);
    const { code, lines } = await status(plane.kubeconfig, "-c", config);
    expect(code, lines.join("\n")).to.equal(register.code);
    return { ...register, rows: lines.filter((line) => line.startsWith("file: ")).join("\n") };
  }

  const latestTag = "{ plugin: '@gatewright/policies/no-latest-tag' }";
  const secrets = "validating webhook secrets.example.com";
  for (const [from, to, difference] of [
    [
      "webhooks:",
      `webhooks:\n  tags.example.com: { plugins: [${latestTag}] }`,
      "webhook tags.example.com is only in the file",
    ],
    [/ {2}services\.example.*/s, "", "validating webhook services.example.com is only in the cluster"],
    ["no-node-ports", "no-external-ips", "plugins: [no-external-ips] in the file, but [no-node-ports] in the cluster"],
    [", enforcement: warn", "", "no-node-ports is enforced in the file, but not in the cluster"],
    ["./broken.mjs", "./updates.mjs", `${secrets}: rules: only in the file: UPDATE v1/secrets`],
    ["[test]", "[dev]", `${secrets}: namespaceSelector: only in the file: stage NotIn [dev]`],
    [/ {4}namespaceSelector.*\n/, "", `${secrets}: namespaceSelector: only in the cluster: stage NotIn [test]`],
    [/ {4}matchConditions.*\n/, "", `${secrets}: matchConditions: only in the cluster: named (request.name != '')`],
  ] as const) {
    it(`exits with 1, like register, if ${difference}`, async () => {
      await folder.write("updates.mjs", BROKEN.replace('"CREATE"', '"CREATE", "UPDATE"'));
      const { code, out, err, rows } = await compare(from, to);
      expect([code, out]).to.deep.equal([1, ""]);
      for (const text of [err, rows]) expect(text).to.include(difference).and.include("environment variables");
    });
  }

  it("accepts, like register, other options, and what clouds and other clients add", async () => {
    const { webhooks } = (await plane.request(CONFIGURATION)).body;
    const index = webhooks.findIndex(({ name }: { name: string }) => name === "secrets.example.com");
    const added = { ...webhooks[index], name: "added.example.org", rules: [] };
    const body = [
      {
        op: "add",
        path: `/webhooks/${index}/namespaceSelector/matchExpressions/-`,
        value: { key: "control-plane", operator: "DoesNotExist" },
      },
      { op: "add", path: `/webhooks/${index}/matchConditions/-`, value: { name: "added", expression: "true" } },
      { op: "add", path: "/webhooks/-", value: added },
    ];
    const contentType = "application/json-patch+json";
    expect(await plane.request(CONFIGURATION, { method: "PATCH", contentType, body })).to.include({ status: 200 });
    // The server takes the selector back, with the exclusion, and then pauses for 10 s.
    await waitUntil(() => running?.replicas[0]?.getLog().includes("reverted another client's"), { what: "the server" });
    const { code, err, rows } = await compare("        exceptions:", "        config: { runAsUser: 4711 }\n$&");
    expect([code, err]).to.deep.equal([0, "note: the plugins' options and code weren't compared\n"]);
    expect(rows).to.match(/^file: ok: the registered plugins, rules and selectors match \S+; .* weren't compared$/);
  });

  it("only warns, like register, about a different timeout", async () => {
    const { code, err, rows } = await compare("  secrets.example.com:", "$&\n    timeoutSeconds: 29");
    expect(code, err).to.equal(0);
    for (const text of [err, rows]) expect(text).to.match(/warning: .*timeoutSeconds: 29 in the file, but \d+ in the/);
  });

  it("makes register wait until the server has undone gatewright unregister, even during its pause", async () => {
    // No controller observes the generations that both commands cause.
    const path = "/apis/apps/v1/namespaces/gatewright-system/deployments/gatewright/status";
    await plane.request(path, { method: "PATCH", body: { status: { observedGeneration: 100 } } });
    expect((await run("unregister", "-c", "gatewright-0.yaml")).code).to.equal(0);
    const { code, out, err } = await run("register", "-c", "gatewright-0.yaml");
    expect(code, err).to.equal(0);
    expect(out).to.include("secrets.example.com");
    expect((await plane.request(CONFIGURATION)).text).to.match(/secrets\.example\.com\/r-/);
  });

  it("counts the denials and errors of the last hour by plugin", async () => {
    const securityContext = { runAsNonRoot: true, runAsUser: 0 };
    const spec = { securityContext, containers: [{ name: "c", image: "x" }] };
    const here = "/api/v1/namespaces/default";
    for (const name of ["a", "b"]) {
      await plane.request(`${here}/pods`, { body: { metadata: { name }, spec } });
    }
    await plane.request(`${here}/secrets`, { body: { metadata: { name: "a" } } });
    // The server writes its log asynchronously.
    const isLogged = () => running?.replicas[0]?.getLog().includes('"errors":[');
    await waitUntil(isLogged, { what: "the last request in the server's log" });
    const { code, lines } = await status();
    expect(code).to.equal(1);
    expect(lines.slice(-2)).to.deep.equal([
      "last hour: ok: run-as-nonroot: 2 denials, 0 errors",
      "last hour: error: broken: 0 denials, 1 errors",
    ]);
  });

  it("names a webhook whose caBundle does not verify the certificate of a replica", async () => {
    // The server would revert drift in its own configurations, so this is a copy with another name.
    const path = "/apis/admissionregistration.k8s.io/v1/validatingwebhookconfigurations";
    const { metadata, webhooks } = (await plane.request(`${path}/gatewright`)).body;
    const clientConfig = { ...webhooks[0].clientConfig, caBundle: btoa(await testCa()) };
    const { labels, annotations } = metadata;
    const body = {
      metadata: { name: "stale", labels, annotations },
      webhooks: [{ ...webhooks[0], name: "stale.example.com", clientConfig, rules: [] }],
    };
    expect(await plane.request(path, { body })).to.include({ status: 201 });
    const { lines } = await status();
    await plane.request(`${path}/stale`, { method: "DELETE" });
    const found = lines.filter((line) => /^(?:certificate of|caBundle)/.test(line));
    expect(found, lines.join("\n")).to.have.length(2);
    expect(found[1]).to.match(
      /^certificate of gatewright-1: error: webhook stale\.example\.com: the certificate is issued by .* the caBundle does not have this CA/,
    );
  });

  it("names the missing permission for each part that it cannot read", async () => {
    const rbac = "/apis/rbac.authorization.k8s.io/v1/namespaces/gatewright-system";
    const metadata = { name: "viewer" };
    const rules = [
      { apiGroups: ["apps"], resources: ["deployments"], verbs: ["get"] },
      { apiGroups: [""], resources: ["pods"], verbs: ["list"] },
    ];
    await plane.request(`${rbac}/roles`, { body: { metadata, rules } });
    const roleRef = { apiGroup: "rbac.authorization.k8s.io", kind: "Role", name: "viewer" };
    const subjects = [{ kind: "User", name: "alice" }];
    await plane.request(`${rbac}/rolebindings`, { body: { metadata, roleRef, subjects } });
    await waitForAuthorizer(plane);
    const { code, lines } = await status(plane.kubeconfigFor("alice"));
    expect([code, lines[0]]).to.deep.equal([0, "replicas: ok: 2 replicas are available"]);
    for (const [part, resource] of [
      // The first of two parallel requests that fails is shown.
      ["registration", "(mutating|validating)webhookconfigurations"],
      ["log of gatewright-0", "pods/log"],
    ]) {
      const line = lines.find((candidate) => candidate.startsWith(`${part}: unknown: `));
      expect(line, part).to.match(new RegExp(`cannot .*resource "${resource}"`));
    }
    expect(lines).to.include(
      "metrics of gatewright-0: unknown: your user needs RBAC permission to get and create pods/portforward",
    );
  });

  it("reports a replica that does not respond, and still reads the other replica", async () => {
    const [first] = running?.replicas ?? [];
    await first?.kill();
    const pod = `/api/v1/namespaces/gatewright-system/pods/${first?.pod}`;
    const conditions = [{ type: "Ready", status: "False" }];
    await plane.request(`${pod}/status`, { method: "PATCH", body: { status: { conditions } } });
    const { code, lines } = await status();
    expect(code).to.equal(1);
    const text = lines.join("\n");
    expect(text).to.match(/^pod gatewright-0: error: port \d+ of the Pod refused the connection$/m);
    expect(text).to.match(/^metrics of gatewright-0: unknown: port \d+ of the Pod refused/m);
    expect(text).to.match(/^certificate of gatewright-0: unknown: port \d+ of the Pod refused/m);
    expect(text).to.match(/^registration: error: .* in the meantime, run gatewright unregister$/m);
    expect(text).to.match(/^certificates: ok: /m);
  });

  describe("with a configuration module", () => {
    const createFolder = useConfigFolders();
    const NAME = "coded";
    const DEPLOYMENTS = `/apis/apps/v1/namespaces/${NAME}/deployments`;
    const CONFIG = "gatewright.config.ts";
    let image: Record<typeof CONFIG | "plugin.ts", string>;
    let server: GatewrightProcess | undefined;
    let proxy: Awaited<ReturnType<typeof startTcpProxy>> | undefined;
    const setReplicas = (replicas: number) => {
      // No controller observes the generations that the commands cause.
      const body = {
        status: { observedGeneration: 100, replicas, updatedReplicas: 1, readyReplicas: 1, availableReplicas: 1 },
      };
      return plane.request(`${DEPLOYMENTS}/${NAME}/status`, { method: "PATCH", body });
    };

    before(async () => {
      const labels = { app: NAME };
      const template = { metadata: { labels }, spec: { containers: [{ name: "a", image: "a" }] } };
      const metadata = { name: NAME };
      // The label keeps the broken plugin from blocking this server's Secret.
      await plane.request("/api/v1/namespaces", { body: { metadata: { ...metadata, labels: { stage: "test" } } } });
      await plane.request(DEPLOYMENTS, { body: { metadata, spec: { selector: { matchLabels: labels }, template } } });
      await setReplicas(1);
      proxy = await startTcpProxy();
      image = {
        [CONFIG]: `import { defineConfig } from ${JSON.stringify(import.meta.resolve("@gatewright/server"))};
import plugin from "./plugin.ts";
export default defineConfig({
  host: "127.0.0.1",
  port: 0,
  registration: { url: "https://127.0.0.1:${proxy.port}", settleSeconds: 0 },
  webhooks: { "limits.example.com": { plugins: [plugin({ max: 5 })] } },
  deployment: { name: "${NAME}", namespace: "${NAME}" },
});
`,
        "plugin.ts": BROKEN.replace("secrets", "limitranges").replace(
          "validate",
          'config: { type: "object", additionalProperties: false, properties: { max: { type: "integer" } } }, $&',
        ),
      };
      server = startGatewright(["serve", "--kubeconfig", plane.kubeconfig], await createFolder(image));
      proxy.target = { host: "127.0.0.1", port: Number(new URL(await server.url()).port) };
      const { code, err } = await runIn({}, "register");
      expect(code, err).to.equal(0);
    });
    after(async () => {
      server?.child.kill("SIGKILL");
      await server?.ended;
      await proxy?.close();
    });

    /** Runs a command in another copy of the project, with some files replaced. */
    async function runIn(changes: Record<string, string>, ...args: string[]) {
      const terminal = createTestTerminal({ cwd: await createFolder({ ...image, ...changes }) });
      const code = await runGatewright([...args, "--kubeconfig", plane.kubeconfig], terminal);
      return { code, out: terminal.out(), err: terminal.err() };
    }

    for (const [name, from, to] of [
      [CONFIG, "max: 5", "max: 6"],
      ["plugin.ts", '"no"', '"never"'],
    ] as const) {
      it(`exits with 1, like register, if the image has an older ${name}`, async () => {
        const changes = { [name]: image[name].replace(from, to) };
        const [register, { code, out }] = [
          await runIn(changes, "register", "--timeout", "0"),
          await runIn(changes, "status"),
        ];
        expect([register.code, code]).to.deep.equal([1, 1]);
        for (const text of [register.err, out]) {
          expect(text.match(/(?<=the Pods run another version of )[^:]+/g)).to.deep.equal([name]);
        }
      });
    }

    it("accepts, like register, the image's digest, comments and CRLF, and says what it hasn't compared", async () => {
      const changes = {
        [CONFIG]: image[CONFIG].replace("deployment: {", `$& image: "example.com/a@sha256:${"0".repeat(64)}",`),
        "plugin.ts": `// Why.\n${image["plugin.ts"]}`.replaceAll("\n", "\r\n"),
      };
      const scope = "compared 2 source files with the image, but not dependencies";
      expect(await runIn(changes, "register")).to.include({ code: 0, err: `note: ${scope}\n` });
      const { code, out } = await runIn(changes, "status");
      expect(code, out).to.equal(0);
      expect(out).to.include(scope);
    });

    it("accepts, like register --no-wait, older code during a rollout", async () => {
      const changes = { [CONFIG]: image[CONFIG].replace("max: 5", "max: 6") };
      await setReplicas(2);
      const [register, { out }] = [await runIn(changes, "register", "--no-wait"), await runIn(changes, "status")];
      await setReplicas(1);
      expect(register).to.include({ code: 0, err: "note: the plugins' options and code weren't compared\n" });
      expect(out).to.match(/^file +warning +the Pods run another version/m);
    });

    it("lets register undo unregister, although the image is stale", async () => {
      expect((await runIn({}, "unregister")).code).to.equal(0);
      const changes = { [CONFIG]: image[CONFIG].replace("max: 5", "max: 6") };
      expect((await runIn(changes, "register", "--timeout", "0")).code).to.equal(1);
      const isRegistered = async () =>
        (await plane.request(CONFIGURATION.replace(/gatewright$/, NAME))).text.includes("limits.example.com");
      await waitUntil(isRegistered, { what: "the webhooks" });
    });
  });

  it("exits with 1 if the Deployment does not exist", async () => {
    const { code, err } = await status(plane.kubeconfig, "--name", "other");
    expect([code, err]).to.deep.equal([
      1,
      "Deployment other-system/other does not exist: use -c FILE, or --namespace and --name\n",
    ]);
  });
});
