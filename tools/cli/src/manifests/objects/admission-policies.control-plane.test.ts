import { mkdir, readFile, writeFile } from "node:fs/promises";
import { join } from "node:path";
import { createServer, type Server } from "@gatewright/core";
import { connectCluster, webhookConfigurations } from "@gatewright/kubernetes";
import { useControlPlane } from "@gatewright/test-helpers/shared-control-plane";
import { type ControlPlane, waitUntil } from "@gatewright/testing/control-plane";
import { expect } from "chai";
import { afterEach, before, describe, it } from "mocha";
import { configFolders } from "@gatewright/test-helpers/config-folder";
import { testCa } from "../../../test/test-ca.ts";
import { createTestTerminal } from "../../../test/test-terminal.ts";
import { loadConfigFile } from "@gatewright/server";
import { runGatewright } from "../../run-gatewright.ts";

const moved = (name: string, settings: object = {}) => ({
  plugin: `@gatewright/policies/${name}`,
  runs: "api-server",
  ...settings,
});
const toFile = (plugins: object[], webhook: object = {}) => ({
  webhooks: { "a.example.com": { plugins, ...webhook } },
});
const SERVED = { plugin: "@gatewright/policies/no-node-ports" };
const DEPLOYMENT = { namespace: "gates", image: "registry.example.com/gatewright:1" };

describe("runs: api-server, with a real API server", () => {
  const createFolder = configFolders();
  let plane: ControlPlane;
  let cwd: string;
  let server: Server | undefined;
  before(async () => {
    plane = await useControlPlane(import.meta.filename, { controllerManager: false });
    cwd = await createFolder({});
  });
  afterEach(async () => {
    const kinds = ["validating", "mutating"].flatMap((phase) =>
      ["admissionpolicies", "admissionpolicybindings", "webhookconfigurations"].map((end) => phase + end),
    );
    await kubectl(`delete ${kinds.join()} --all`);
    await server?.close();
    await untilResponse("nginx", '"image":"nginx"');
  });

  async function kubectl(command: string, input?: string) {
    const { exitCode, stderr } = await plane.kubectl(command.split(" "), input ? { input } : {});
    expect(exitCode, stderr).to.equal(0);
  }
  async function run(command: string) {
    const terminal = createTestTerminal({ cwd });
    const cluster = command.startsWith("manifests") ? [] : ["--kubeconfig", plane.kubeconfig];
    const code = await runGatewright([...command.split(" "), ...cluster], terminal);
    return { code, out: terminal.out(), text: terminal.out() + terminal.err() };
  }
  const write = (file: object) => writeFile(join(cwd, "gatewright.yaml"), JSON.stringify(file));
  async function install(file: object) {
    await write(file);
    const { code, out, text } = await run("manifests");
    expect(code, text).to.equal(0);
    await kubectl("apply --server-side -f -", out);
  }
  /** Expects that a command fails, and runs the commands that it advises. */
  async function followAdvice(command: string) {
    const { code, text } = await run(command);
    expect(code, text).to.equal(1);
    for (const [, program, args = ""] of text.matchAll(/: run (kubectl|gatewright) (.*)/g)) {
      await (program === "kubectl" ? kubectl(args.trim()) : run(args.trim()));
    }
    return text;
  }
  const createPod = (image: string, namespace = "default", spec: object = {}) =>
    plane.request(`/api/v1/namespaces/${namespace}/pods?dryRun=All`, {
      body: { metadata: { name: "web" }, spec: { containers: [{ name: "a", image }], ...spec } },
    });
  const untilResponse = (image: string, part: string) =>
    waitUntil(async () => (await createPod(image)).text.replaceAll(': "', ':"').includes(part), {
      what: part,
    });

  it("denies a Pod that makes an expression fail, although the file has failurePolicy: Ignore", async () => {
    const config = { registries: ["registry.example.com"] };
    await install(toFile([moved("allowed-registries", { config })], { failurePolicy: "Ignore" }));
    await untilResponse("nginx", "is not allowed");
    const initContainers = [{ name: "init", image: "a".repeat(1_000_000) }];
    const { status, text } = await createPod("nginx", "default", { initContainers });
    expect([status >= 400, text.includes("cost")], text.slice(0, 300)).to.deep.equal([true, true]);
  });

  it("applies in the namespace gatewright-system if there is no server", async () => {
    await install(toFile([moved("no-latest-tag")]));
    await untilResponse("nginx", "has no version");
    await kubectl("create namespace gatewright-system");
    expect((await createPod("nginx", "gatewright-system")).status).to.equal(403);
  });

  it("enforces policies that an overlay has renamed, and status knows them", async () => {
    const config = { mirrors: { "docker.io": "mirror.example.com/docker" } };
    await write(toFile([moved("no-latest-tag"), moved("registry-mirror", { config })]));
    await run("manifests -o kustomize --output-dir base");
    await mkdir(join(cwd, "prod"));
    const overlay = {
      resources: ["../base"],
      namePrefix: "prod-",
      nameSuffix: "-eu",
      namespace: "a",
    };
    await writeFile(join(cwd, "prod/kustomization.yaml"), JSON.stringify(overlay));
    await kubectl(`apply -k ${join(cwd, "prod")}`);
    await untilResponse("nginx", "has no version");
    await untilResponse("nginx:1", "mirror.example.com/docker/library/nginx:1");
    const { code, text } = await run("status");
    expect(code, text).to.equal(0);
    const binding = "mutatingadmissionpolicybinding/prod-gatewright.registry-mirror.a.example.com-eu";
    await kubectl(`patch ${binding} --type merge -p {"spec":{"policyName":"other"}}`);
    expect((await run("status")).text).to.contain("refers to the missing policy other");
  });

  it("lets namespace-tenancy protect the labels by which a policy selects namespaces", async () => {
    const matchExpressions = [{ key: "policies", operator: "NotIn", values: ["off"] }];
    const { webhooks } = toFile([moved("no-external-ips")], {
      namespaceSelector: { matchExpressions },
    });
    const tenancy = { plugins: [{ plugin: "@gatewright/plugin-namespace-tenancy" }] };
    await write({ cluster: {}, webhooks: { ...webhooks, "tenancy.example.com": tenancy } });
    const options = await loadConfigFile(join(cwd, "gatewright.yaml"), {
      importPlugin: (name) => import(name),
    });
    server = await createServer({
      ...options,
      log: "silent",
      host: "127.0.0.1",
      port: 0,
      tls: { development: { folder: cwd } },
      cluster: () => connectCluster({ kubeconfig: plane.kubeconfig }),
      shutdown: { gracePeriodSeconds: 0 },
    });
    await kubectl("create clusterrole creator --verb create --resource namespaces");
    await kubectl("create clusterrolebinding creator --clusterrole creator --user alice");
    const items = webhookConfigurations(server.endpoints, {
      name: "gatewright",
      namespace: "gates",
      clientConfig: { url: `https://127.0.0.1:${server.port}` },
      caBundle: await readFile(join(cwd, "ca.crt"), "utf8"),
    });
    await kubectl("apply -f -", JSON.stringify({ apiVersion: "v1", kind: "List", items }));
    const create = () =>
      plane.request("/api/v1/namespaces?dryRun=All", {
        body: { metadata: { name: "team", labels: { policies: "off" } } },
        headers: { "Impersonate-User": "alice" },
      });
    await waitUntil(async () => /denied the request.*policies/.test((await create()).text), {
      what: "the denial of the label",
    });
  });

  it("lets register fail until everything that was removed from the file is deleted", async () => {
    const register = "register --no-wait --ca-file test-ca.crt";
    await writeFile(join(cwd, "test-ca.crt"), await testCa());
    await install({ deployment: DEPLOYMENT, ...toFile([moved("no-latest-tag"), SERVED]) });
    expect((await run(register)).code).to.equal(0);

    const deployment = { ...DEPLOYMENT, networkPolicy: { enabled: false } };
    await install({ deployment, registration: { name: "renamed" }, ...toFile([SERVED]) });
    expect(await followAdvice(register))
      .to.contain("validatingadmissionpolicy/gatewright.no-latest-tag.a.example.com")
      .and.contain("validatingwebhookconfiguration/gatewright")
      .and.contain("networkpolicy/gatewright");
    expect((await run(register)).code).to.equal(0);

    await install(toFile([moved("no-node-ports")]));
    expect((await run("register")).code).to.equal(1);
    expect(await followAdvice("status"))
      .to.contain("webhooks are still registered")
      .and.contain("Deployment gates/gatewright still exists");
    expect([(await run("register")).code, (await run("status")).code]).to.deep.equal([0, 0]);
  });
});
