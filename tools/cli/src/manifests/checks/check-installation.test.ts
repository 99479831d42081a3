import { mkdir, mkdtemp, rm, writeFile } from "node:fs/promises";
import { dirname, join } from "node:path";
import { fileURLToPath } from "node:url";
import { expect } from "chai";
import { afterEach, beforeEach, describe, it } from "mocha";
import { parseAllDocuments } from "yaml";
import { createTestTerminal } from "../../../test/test-terminal.ts";
import { runGatewright } from "../../run-gatewright.ts";

// This folder is in the package, so that plugins in the package's node_modules are found. Git ignores any leftovers.
const TEST_FOLDER = fileURLToPath(new URL("../../../.cache/", import.meta.url));

const WEBHOOKS = '\nwebhooks: { pods.example.com: { plugins: [{ plugin: "@gatewright/plugin-run-as-nonroot" }] } }\n';
const FILES = "tls: { files: { cert: /etc/files/tls.crt, key: /etc/files/tls.key } }\n";
const TLS = `${FILES}registration: false\n`;
const CERT_MANAGER = "tls: { certManager: { issuerRef: { name: ca } } }\n";
const VOLUMES = "volumes: [{ secret: files, path: /etc/files }]";

describe("validation in gatewright manifests", () => {
  let cwd: string;
  beforeEach(async () => {
    await mkdir(TEST_FOLDER, { recursive: true });
    cwd = await mkdtemp(join(TEST_FOLDER, "check-"));
  });
  afterEach(() => rm(cwd, { recursive: true }));

  async function run(text: string, ...args: string[]) {
    await writeFile(join(cwd, "gatewright.yaml"), text);
    const terminal = createTestTerminal({ cwd });
    const code = await runGatewright(["manifests", ...args], terminal);
    return { code, out: terminal.out(), err: terminal.err() };
  }
  /** Returns the pointer of each error or warning. */
  const getPointers = (err: string) =>
    [...err.matchAll(/^gatewright\.yaml:\d+:\d+: (\/\S+):/gm)].map(([, pointer]) => pointer);

  // until-release
  it("explains how to build and name an image, because none is published", async () => {
    const { code, out, err } = await run(`${TLS}deployment: { ${VOLUMES} }${WEBHOOKS}`);
    expect({ code, out }).to.deep.equal({ code: 2, out: "" });
    expect(err).to.include("docker build -t IMAGE .").and.include("--image IMAGE");
  });
  /* after-release
  it("uses the published image if it contains all plugins", async () => {
    const { code, out, err } = await run(`${TLS}deployment: { ${VOLUMES} }${WEBHOOKS}`);
    expect({ code, err }).to.deep.equal({ code: 0, err: "" });
    expect(out).to.match(/^ +image: ghcr\.io\/gatewright\/gatewright:\d+\.\d+\.\d+$/m);
  });
  */

  it("rejects a path that the API server rejects for a Service", async () => {
    const withPaths = (mutate: string, validate: string, more = "") =>
      run(
        `${more}deployment: { image: "hook:1" }` +
          WEBHOOKS.replace("plugins:", `paths: { mutate: ${mutate}, validate: ${validate} }, plugins:`),
      );
    const pointers = ["mutate", "validate"].map((phase) => `/webhooks/pods.example.com/paths/${phase}`);
    expect(getPointers((await withPaths("/mutate_pods", "/validatePods")).err)).to.deep.equal(pointers);
    expect(getPointers((await withPaths("/a..b", "/a-")).err)).to.deep.equal(pointers);
    expect((await withPaths("/", "/v1/validate--v1.pod")).code).to.equal(0);
    expect((await withPaths("/a_b", "/aB", 'registration: { url: "https://example.com" }\n')).code).to.equal(0);
  });

  it("warns about own files in the Secret of a self-managed certificate", async () => {
    const mount = (secret: string) =>
      run(`${TLS}deployment: { name: hook, image: a/b:1, ${VOLUMES.replace("files", secret)} }${WEBHOOKS}`);
    const { code, err } = await mount("hook-tls");
    expect([code, getPointers(err)]).to.deep.equal([0, ["/deployment/volumes/0/secret"]]);
    expect(getPointers((await mount("own-tls")).err)).to.deep.equal([]);
  });

  it("requires an image for a custom plugin package", async () => {
    const folder = join(cwd, "node_modules/my-policies");
    await mkdir(folder, { recursive: true });
    await writeFile(join(folder, "package.json"), '{ "type": "module", "exports": "./index.js" }');
    const source = 'export { default } from "@gatewright/plugin-run-as-nonroot";';
    await writeFile(join(folder, "index.js"), source);
    const webhooks = "\nwebhooks: { pods.example.com: { plugins: [{ plugin: my-policies }] } }\n";
    const { code, err } = await run(`${TLS}deployment: { ${VOLUMES} }${webhooks}`);
    expect(code).to.equal(2);
    expect(err).to.include("/deployment: needs an image with your plugins");
    expect(err).to.include("or the one in Gatewright's repository");
  });

  it("doesn't suggest Gatewright's Dockerfile for gatewright.config.ts, which that image wouldn't contain", async () => {
    const source = `import runAsNonRoot from "@gatewright/plugin-run-as-nonroot";
import { defineConfig } from "@gatewright/server";
export default defineConfig({ webhooks: { "pods.example.com": { plugins: [runAsNonRoot()] } }, deployment: {} });`;
    await writeFile(join(cwd, "gatewright.config.ts"), source);
    // tsx would stay registered for the other tests in this process.
    await writeFile(join(cwd, "package.json"), JSON.stringify({ type: "module", gatewright: { transpile: false } }));
    const terminal = createTestTerminal({ cwd });
    expect(await runGatewright(["manifests"], terminal)).to.equal(2);
    expect(terminal.err()).not.to.include("or the one in Gatewright's repository");
    expect(terminal.err()).to.include("the image must contain this file");
  });

  it("rejects settings that cannot work in a cluster, all at once", async () => {
    const { code, out, err } = await run(`\
host: 127.0.0.1
port: 0
metrics: { port: 0, host: localhost }
inspector: { port: 0 }
cluster: { kubeconfig: ./admin.conf }
leaderElection: { identity: me }
registration: { url: "https://localhost:8443" }
tls: { files: { cert: /etc/files/../tls.crt, key: /etc/files-too/tls.key } }
deployment:
  name: 1st
  namespace: kube-system
  image: bad image
  resources: { limits: { memory: 768m } }
  podLabels: { app.kubernetes.io/name: x }
  volumes: [{ path: /etc/files }, { secret: a, path: /etc/gatewright/config/ }]
${WEBHOOKS}`);
    expect([code, out]).to.deep.equal([2, ""]);
    expect(getPointers(err)).to.deep.equal([
      "/host",
      "/metrics/host",
      "/port",
      "/metrics/port",
      "/inspector/port",
      "/registration/url",
      "/tls/files/cert",
      "/tls/files/key",
      "/cluster/kubeconfig",
      "/tls/files",
      "/deployment/image",
      "/deployment/name",
      "/deployment/namespace",
      "/leaderElection/identity",
      "/deployment/podLabels",
      "/deployment/volumes/0",
      "/deployment/volumes/1",
      "/deployment/resources/limits/memory",
    ]);
  });

  it("rejects a metrics port that is taken, a development certificate and a kubeconfig context", async () => {
    const { err } = await run(`\
metrics: { port: 8443 }
tls: { development: {} }
cluster: { context: kind }
registration: { service: { port: 8443 } }
deployment: { image: a/b:1 }
${WEBHOOKS}`);
    // The port is that of the webhooks, and also that of the Service.
    expect(getPointers(err)).to.deep.equal(["/metrics/port", "/metrics/port", "/tls", "/cluster/context"]);
  });

  it("rejects events without a cluster, and lets the server create Events once its advice is followed", async () => {
    const text = `${TLS}deployment: { image: a/b:1, ${VOLUMES} }${WEBHOOKS}`;
    const rejected = await run(`${text}events: true`);
    expect([rejected.code, rejected.out, getPointers(rejected.err)]).to.deep.equal([2, "", ["/events"]]);

    const advice = /add (cluster: \{.*\})/.exec(rejected.err)?.[1];
    const { code, out } = await run(`${text}events: true\n${advice}`);
    expect(code).to.equal(0);
    const rules = parseAllDocuments(out).flatMap((document) => document.toJS().rules ?? []);
    expect(rules.find(({ resources }) => resources.includes("events")).verbs).to.include("create");

    expect((await run(`${text}events: false`)).code).to.equal(0);
    // With cert-manager, `cluster` has a default.
    const withDefault = `${CERT_MANAGER}registration: false\nevents: true\ndeployment: { image: a/b:1 }`;
    expect((await run(withDefault + WEBHOOKS)).code).to.equal(0);
  });

  describe("registration", () => {
    const deployment = `deployment: { image: a/b:1, ${VOLUMES} }`;
    const runCommand = async (...args: string[]) => {
      const terminal = createTestTerminal({ cwd });
      await runGatewright([...args, "-c", "gatewright.yaml"], terminal);
      return terminal.err();
    };

    for (const [name, text] of Object.entries({
      "with tls.files": FILES + deployment,
      "without deployment": "tls: { secret: {} }\ncluster: {}",
      "with cert-manager and without deployment": CERT_MANAGER,
    })) {
      it(`must be set ${name}, and doctor agrees if there is a deployment`, async () => {
        const { code, out, err } = await run(text + WEBHOOKS, "--image", "a/b:1");
        expect([code, out, getPointers(err)]).to.deep.equal([2, "", ["/registration"]]);
        expect(err).to.include("registration: {}").and.include("registration: false");
        expect((await runCommand("doctor")).includes("/registration")).to.equal(text.includes("deployment"));
        expect(await runCommand("register", "--dry-run")).not.to.include("/registration");
        expect(await runCommand("unregister", "--kubeconfig", "missing")).not.to.include("/registration");
        expect(await run(`registration: false\n${text}${WEBHOOKS}`, "--image", "a/b:1")).to.include({ code: 0 });
      });
    }

    it("is reported together with the other settings that it needs", async () => {
      const getAdvice = async (text: string) =>
        /: set (.*) to let/.exec((await run(text + deployment + WEBHOOKS)).err)?.[1]?.split(" and ") ?? [];
      const tls = FILES.replace("cert:", "ca: /etc/files/ca.crt, cert:");
      const advice = await getAdvice(tls);
      const { code, err } = await run(`${advice.join("\n")}\n${tls}${deployment}${WEBHOOKS}`);
      expect(code, err).to.equal(0);
      expect(await getAdvice(`${FILES}cluster: {}\n`)).to.deep.equal(["registration: {}", "tls.files.ca"]);
    });

    it("is automatic with cert-manager, which also adds its alerts", async () => {
      const monitored = "metrics: { port: 9090 }\ndeployment: { image: a/b:1, prometheusRule: { enabled: true } }";
      const { out } = await run(CERT_MANAGER + monitored + WEBHOOKS);
      expect(out).to.include("validatingwebhookconfigurations").and.include("GatewrightNotRegistered");
    });

    it("is the same with tls.secret as without tls", async () => {
      const getRoles = async (text: string) =>
        (await run(text + deployment + WEBHOOKS)).out.split("\n---\n").filter((object) => /^rules:/m.test(object));
      expect(await getRoles("tls: { secret: {} }\n"))
        .to.deep.equal(await getRoles(""))
        .and.not.to.have.length(0);
    });

    it("gives a manually registered server no token, role or egress to the API server", async () => {
      const restricted = deployment.replace("{", "{ networkPolicy: { egress: [] },");
      for (const tls of [CERT_MANAGER, FILES]) {
        const { code, out, err } = await run(`${tls}registration: false\n${restricted}${WEBHOOKS}`);
        expect(code, err).to.equal(0);
        expect(out).to.include("gatewright register").and.include("automountServiceAccountToken: false");
        expect(out).not.to.match(/automountServiceAccountToken: true|kind: \w*Role|6443/);
      }
    });
  });

  it("rejects an empty list of API servers, which would allow every address", async () => {
    const deployment = `deployment: { image: a/b:1, networkPolicy: { apiServer: [] }, ${VOLUMES} }`;
    const { err } = await run(TLS + deployment + WEBHOOKS);
    expect(err).to.include("/deployment/networkPolicy/apiServer: must not be empty");
  });

  it("rejects a ServiceMonitor without metrics", async () => {
    const deployment = `deployment: { image: a/b:1, serviceMonitor: { enabled: true }, ${VOLUMES} }`;
    const { err } = await run(TLS + deployment + WEBHOOKS);
    expect(getPointers(err)).to.deep.equal(["/deployment/serviceMonitor"]);
  });

  it("rejects environment variables that are reserved or set twice", async () => {
    const env = (...names: string[]) => `env: [${names.map((name) => `{ name: ${name}, value: "1" }`).join(", ")}]`;
    const { code, err } = await run(
      `${TLS}deployment: { image: a/b:1, ${VOLUMES}, ${env("NODE_OPTIONS", "A", "B", "A")} }${WEBHOOKS}`,
    );
    expect([code, getPointers(err)]).to.deep.equal([2, ["/deployment/env/0/name", "/deployment/env/3/name"]]);
    expect(err).to.include("is reserved for the heap size").and.include("A is set twice");
  });

  it("lists the Secrets and ConfigMaps that the Pods need to start", async () => {
    const env = `env:
    - { name: A, value: a }
    - { name: B, valueFrom: { secretKeyRef: { name: token, key: b } } }
    - { name: C, valueFrom: { configMapKeyRef: { name: settings, key: c } } }
    - { name: D, valueFrom: { secretKeyRef: { name: other, key: d, optional: true } } }
    - { name: E, valueFrom: { secretKeyRef: { name: files, key: e } } }
    - { name: F, valueFrom: { fieldRef: { fieldPath: metadata.name } } }`;
    const { out } = await run(`${TLS}deployment:\n  image: a/b:1\n  ${VOLUMES}\n  ${env}\n${WEBHOOKS}`);
    expect(out).to.include(
      "when these objects exist in the namespace gatewright-system: Secret files, Secret token, ConfigMap settings.\n",
    );
  });

  it("warns about settings that can be improved, but writes the manifests", async () => {
    const exceptions = "exceptions: [{ namespace: a, reason: b, until: 2026-01-31 }]";
    const { code, out, err } = await run(
      `\
port: 443
cluster: {}
tls: { files: { cert: /etc/files/a, key: /etc/files/b, ca: /etc/files/c } }
registration: { service: { name: other } }
deployment: { image: a/b:1, replicas: 1, ${VOLUMES} }
webhooks:
  pods.example.com:
    ${exceptions}
    plugins: [{ plugin: "@gatewright/plugin-run-as-nonroot", ${exceptions} }]
`,
      "--image",
      "localhost:5000/b",
    );
    expect(code).to.equal(0);
    expect(out).to.include("image: localhost:5000/b\n");
    expect(getPointers(err)).to.deep.equal([
      "/port",
      "/webhooks/pods.example.com/exceptions/0/until",
      "/webhooks/pods.example.com/plugins/0/exceptions/0/until",
      "/deployment/image",
      "/deployment/replicas",
      "/registration/service",
    ]);
  });

  describe("a plugin file", () => {
    const source = `import { definePlugin } from "@gatewright/core";
import type { Pod } from "@gatewright/kubernetes-types/core/v1";
export default definePlugin({ name: "local", validate: { on: { "v1/pods": ["CREATE"] }, handle() {} } });
`;
    const pointer = "/webhooks/pods.example.com/plugins/0/plugin: ";
    const runWith = async (plugin: string, text: string) => {
      await mkdir(dirname(join(cwd, plugin)), { recursive: true });
      await writeFile(join(cwd, plugin), text);
      return run(
        `${TLS}deployment: { image: a/b:1, ${VOLUMES} }\nwebhooks: { pods.example.com: { plugins: [{ plugin: ${plugin} }] } }\n`,
      );
    };

    it("is in the ConfigMap, whose name contains a hash of the file", async () => {
      const names = new Set<string>();
      for (const text of [source, `${source}// changed`]) {
        const { code, out, err } = await runWith("./local.ts", text);
        expect(code, err).to.equal(0);
        const objects = parseAllDocuments(out).map((document) => document.toJS());
        const { data, metadata } = objects.find(({ kind }) => kind === "ConfigMap");
        expect(data["local.ts"]).to.equal(text);
        names.add(metadata.name);
      }
      expect(names.size).to.equal(2);
    });

    it("is rejected in another folder, and with imports that are not in the ConfigMap", async () => {
      const moved = await runWith("./plugins/local.ts", source);
      expect(moved.err).to.include(`${pointer}is a file in another folder`);
      await writeFile(join(cwd, "other.ts"), "export const a = 1;");
      const { code, err } = await runWith("./local.ts", `export {\n  a\n} from "./other.ts";\n${source}`);
      expect(err).to.include(`${pointer}imports "./other.ts"`);
      expect(code).to.equal(2);
    });
  });
});
