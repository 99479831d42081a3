import { type ChildProcess, execFile, spawn } from "node:child_process";
import { once } from "node:events";
import { existsSync } from "node:fs";
import { copyFile, mkdir, open, readFile, rename, rm, writeFile } from "node:fs/promises";
import { join } from "node:path";
import { setTimeout as delay } from "node:timers/promises";
import { fileURLToPath } from "node:url";
import { promisify } from "node:util";
import type { ClusterConnection } from "@gatewright/core";
import { connectCluster } from "@gatewright/kubernetes";
import { pluginModule, useConfigFolders } from "@gatewright/test-helpers/config-folder";
import { type ControlPlane, findControlPlane, startControlPlane, waitUntil } from "@gatewright/testing/control-plane";
import { expect } from "chai";
import { after, before, describe, it } from "mocha";
import { launchBrowser } from "../../../../extras/inspector/test/browser.ts";
import { CRD_NAME, GROUP, widget, widgetCrd } from "../../../../packages/core/test/widgets.ts";
import { startWarningProxy, WARNING } from "../../test/warning-proxy.ts";

const MAIN = fileURLToPath(new URL("../../dist/main.js", import.meta.url));

const RELOADS = 3;

const services = { scanner: { url: "http://127.0.0.1:1" } };

const files = {
  "gatewright.yaml": `
webhooks:
  pods.example.com:
    plugins: [{ plugin: ./no-host-network.ts, services: ${JSON.stringify(services)} }]`,
  "no-host-network.ts": `
import { definePlugin } from ${JSON.stringify(import.meta.resolve("@gatewright/core"))};
import { message } from "./message.ts";
export default definePlugin({
  name: "no-host-network",
  services: ["scanner"],
  validate: {
    on: { "v1/pods": ["CREATE"] },
    async handle({ object }, { deny, services }) {
      if (object.metadata.generateName === "scan-") return deny(await services.scanner.json("/"));
      while (object.metadata.generateName === "loop-") {}
      if (object.metadata.generateName === "timer-") await new Promise(() => setTimeout(() => { for (;;); }));
      if (object.spec.hostNetwork) deny(message);
    },
  },
});`,
  "message.ts": 'export const message = "version 0";',
  "scanner.mock.ts": 'export default (): string => "mock 0";',
};

/** Returns a kubeconfig with a context for each server. */
function createKubeconfig(current: string, servers: Record<string, string>, token = ""): string {
  const names = Object.keys(servers);
  return JSON.stringify({
    apiVersion: "v1",
    kind: "Config",
    "current-context": current,
    clusters: names.map((name) => ({
      name,
      cluster: { server: servers[name], "insecure-skip-tls-verify": true },
    })),
    users: [{ name: "admin", user: { token } }],
    contexts: names.map((name) => ({ name, context: { cluster: name, user: "admin" } })),
  });
}

describe("gatewright dev", () => {
  const createFolder = useConfigFolders();
  const started: ChildProcess[] = [];
  after(() => Promise.all(started.map(interrupt)));

  /** Sends Ctrl-C to a process that is still running, and waits for it to exit. */
  async function interrupt(child: ChildProcess): Promise<void> {
    if (child.exitCode !== null || child.signalCode !== null) return;
    child.kill("SIGINT");
    await once(child, "exit");
  }

  function spawnDev(folder: string, args: readonly string[] = [], node = process.execPath) {
    const child = spawn(node, [MAIN, "dev", "--port", "0", ...args], {
      cwd: folder,
    });
    started.push(child);
    let output = "";
    for (const stream of [child.stdout, child.stderr]) {
      stream.on("data", (chunk: Buffer) => (output += chunk.toString()));
    }
    const waitForOutput = (text: string) =>
      waitUntil(() => output.includes(text), {
        what: `"${text}" in: ${output}`,
        timeoutMs: 90_000,
      });
    return { child, waitForOutput, getOutput: () => output };
  }

  async function startDev(
    folder: string,
    args: readonly string[] = [],
    kubeconfig = join(folder, ".gatewright/kubeconfig"),
  ) {
    const running = spawnDev(folder, args);
    await running.waitForOutput("Inspector: http://127.0.0.1:");
    return { ...running, cluster: await connectCluster({ kubeconfig }) };
  }

  /** Tries to create a Pod that the plugin denies. Returns the response of the API server. */
  async function createPod(cluster: ClusterConnection, generateName = "web-"): Promise<string> {
    const metadata = { generateName, namespace: "default" };
    const spec = { hostNetwork: true, containers: [{ name: "main", image: "nginx" }] };
    const pod = { apiVersion: "v1", kind: "Pod", metadata, spec };
    try {
      await cluster.create("v1/pods", pod, { fieldManager: "test", timeoutMs: 10_000 });
      return "created";
    } catch (error) {
      return (error as Error).message;
    }
  }

  describe("with a local API server", () => {
    let folder: string;
    let running: Awaited<ReturnType<typeof startDev>>;
    before(async () => {
      folder = await createFolder(files);
      running = await startDev(folder, ["--service", "scanner=scanner.mock.ts"]);
    });
    after(async () => {
      await running.cluster.close();
      await interrupt(running.child);
    });
    const save = (file: string, text: string) => writeFile(join(folder, file), text);
    const waitForDenial = (text: string, generateName?: string) =>
      waitUntil(async () => (await createPod(running.cluster, generateName)).endsWith(text), { what: text });

    it("hot reloads a saved file without dropping requests", async () => {
      const responses = new Set<string>();
      let isOver = false;
      const requests = (async () => {
        while (!isOver) responses.add(await createPod(running.cluster));
      })();
      for (let version = 1; version <= RELOADS; version++) {
        await save("message.ts", `export const message = "version ${version}";`);
        await waitForDenial(`version ${version}`);
      }
      isOver = true;
      await requests;
      for (const response of responses) expect(response).to.match(/denied the request: version \d+$/);
    });

    it("serves the inspector's reviews and replays only with the token", async () => {
      const [, url = "", token = ""] = /Inspector: (\S+)#token=(\w+)/.exec(running.getOutput()) ?? [];
      const wrongToken = token.replace(/.$/, "x");
      for (const route of ["GET events", "POST edit", "POST review", "POST explain", "POST explain-manifest"]) {
        const [method = "", path = ""] = route.split(" ");
        for (const headers of [{}, { authorization: `Bearer ${wrongToken}` }]) {
          expect((await fetch(`${url}api/${path}`, { method, headers })).status, route).to.equal(401);
        }
      }
    });

    it("shows a load error in the inspector, whose replays use the previous plugins until it's fixed", async () => {
      await using browser = await launchBrowser();
      const page = await browser.newPage();
      page.setDefaultTimeout(90_000);
      await page.goto(/Inspector: (\S+)/.exec(running.getOutput())?.[1] ?? "");
      await save("message.ts", 'export const message = "before the error";');
      await waitForDenial("before the error", "inspected-");
      await page.getByRole("option").filter({ hasText: "before the error" }).first().click();
      expect(page.url()).not.to.include("token");
      await page.getByRole("tab", { name: "Edit and replay" }).click();
      await page.getByRole("textbox", { name: "Object as YAML" }).waitFor();
      const replay = async (message: string) => {
        await page.getByRole("button", { name: "Replay as a dry run" }).click();
        await page.getByRole("region", { name: "After" }).getByText(message).waitFor();
      };

      await save("message.ts", "\nexport const message = ;");
      const alert = page.getByRole("alert").filter({ hasText: "The previous plugins are still active" });
      await alert.getByText("message.ts:2").waitFor();
      await replay("before the error");
      await save("message.ts", 'export const message = "after the fix";');
      await alert.waitFor({ state: "detached" });
      await replay("after the fix");
    });

    it("uses the mock of --service instead of the configured service, and reloads it", async () => {
      await save("scanner.mock.ts", 'export default (): string => "mock 1";');
      await waitForDenial("mock 1", "scan-");
      await save("scanner.mock.ts", 'export default "mock 2";');
      await running.waitForOutput("--service scanner: scanner.mock.ts must export a function");
      await save("scanner.mock.ts", files["scanner.mock.ts"]);
      await waitForDenial("mock 0", "scan-");
    });

    it("keeps the previous plugins if a saved file has an error, or the API server rejects its webhooks", async () => {
      await save("message.ts", "export const message = ;");
      await running.waitForOutput("the plugins failed to load; the previous version is still active");
      await running.waitForOutput("(message.ts:1)");
      const condition = '    matchConditions: [{ name: broken, expression: "1 +" }]';
      await save("message.ts", files["message.ts"]);
      await waitForDenial("version 0");
      await save("gatewright.yaml", `${files["gatewright.yaml"]}\n${condition}`);
      await running.waitForOutput("matchConditions[0].expression");
      expect(await createPod(running.cluster)).to.include("version 0");
      await save("gatewright.yaml", files["gatewright.yaml"]);
      await running.waitForOutput("gatewright.yaml saved: 1 plugin runs");
    });

    it("uses saved files in a folder that is created later, or that git removes and creates again", async () => {
      const create = async (version: number) => {
        await mkdir(join(folder, "texts/en"), { recursive: true });
        await save("texts/en/message.ts", `export const message = "version ${version}";`);
      };
      const waitForImportErrors = (times: number) =>
        waitUntil(() => running.getOutput().split("en/message.ts' imported").length > times, {
          what: "the missing file",
        });
      await save("message.ts", 'export { message } from "./texts/en/message.ts";');
      await waitForImportErrors(1);
      await mkdir(join(folder, "texts"));
      await delay(200);
      await create(1);
      await waitForDenial("version 1");
      await rm(join(folder, "texts"), { recursive: true });
      await waitForImportErrors(2);
      await create(2);
      await waitForDenial("version 2");
      await create(3);
      await waitForDenial("version 3");
      await save("message.ts", files["message.ts"]);
      await waitForDenial("version 0");
    });

    it("names a plugin that does not finish loading, and kills it when a file is saved", async () => {
      for (const [index, source] of ["for (;;);", "await new Promise(() => {});"].entries()) {
        await save("message.ts", `${source} export const message = "never";`);
        await running.waitForOutput("message.ts saved: still loading ./no-host-network.ts");
        expect(await createPod(running.cluster)).to.include(`version ${index}`);
        await save("message.ts", `export const message = "version ${index + 1}";`);
        await waitForDenial(`version ${index + 1}`);
      }
      const plugin = files["no-host-network.ts"];
      await save("no-host-network.ts", plugin.replace("validate:", "setup: () => new Promise(() => {}), validate:"));
      await running.waitForOutput("no-host-network.ts saved: still loading no-host-network; this can take a while");
      await save("message.ts", files["message.ts"]);
      await running.waitForOutput("message.ts saved: still loading no-host-network;");
      await save("no-host-network.ts", plugin);
      await waitForDenial("version 0");
    });

    it("creates the new namespace when deployment.namespace changes", async () => {
      await save("gatewright.yaml", `${files["gatewright.yaml"]}\ndeployment: { namespace: hooks }`);
      const exists = async () => (await running.cluster.get("v1/namespaces", "hooks")) !== undefined;
      await waitUntil(exists, { what: "the namespace" });
      await save("gatewright.yaml", files["gatewright.yaml"]);
      await save("message.ts", 'export const message = "version 1";');
      await waitForDenial("version 1");
      await save("message.ts", files["message.ts"]);
      await waitForDenial("version 0");
    });

    it("names a plugin with an infinite loop, and its line", async () => {
      // The watchdog counts CPU time, so on a busy machine the request can time out before the plugin is terminated.
      expect(await createPod(running.cluster, "loop-")).to.match(
        /GW_PLUGIN_TIMEOUT|deadline exceeded|no complete response/,
      );
      const line = /! CREATE pods default\/loop-.*no-host-network.*was terminated.*no-host-network\.ts:\d+/s;
      await waitUntil(() => line.test(running.getOutput()), { what: "the terminated review" });
      // A reload also resets the circuit breaker.
      await save("message.ts", 'export const message = "version 1";');
      await waitForDenial("version 1");
      await save("message.ts", files["message.ts"]);
      await waitForDenial("version 0");
    });

    it("names a plugin that can't be terminated, and restarts the plugins", async () => {
      const blocked = createPod(running.cluster, "timer-");
      await running.waitForOutput("so the process exits");
      expect(running.getOutput()).to.match(/"plugin":"no-host-network".*no-host-network\.ts:\d.*the process exits/);
      await running.waitForOutput("; restarting it");
      expect(await blocked).to.match(/failed calling webhook|no complete response/);
      await waitForDenial("version 0");
    });

    it("keeps the objects of its API server after kill -9", async () => {
      const metadata = { name: "kept", namespace: "default" };
      const object = { apiVersion: "v1", kind: "ConfigMap", metadata };
      await running.cluster.create("v1/configmaps", object, { fieldManager: "test" });
      running.child.kill("SIGKILL");
      await once(running.child, "exit");
      await running.cluster.close();
      running = await startDev(folder);
      const found = await running.cluster.get("v1/configmaps", "kept", { namespace: "default" });
      expect(found?.metadata?.name).to.equal("kept");
      expect(await createPod(running.cluster)).to.include("version 0");
    });
  });

  it("exits on Ctrl-C while the API server is starting", async () => {
    const folder = await createFolder(files);
    const { child, getOutput } = spawnDev(folder);
    await waitUntil(() => existsSync(join(folder, ".gatewright/etcd")), { what: "etcd" });
    child.kill("SIGINT");
    await once(child, "exit");
    expect(getOutput()).to.include("closing").and.not.include("Inspector:");
  });

  describe("in an existing cluster", () => {
    let plane: ControlPlane;
    before(async () => {
      plane = await startControlPlane({ log() {} });
    });
    after(() => plane.stop());

    const options = ["--kubeconfig", "all.yaml", "--host", "127.0.0.1", "--yes"];
    /** Creates a folder with a plugin that reads the cluster, and a configuration file with another cluster. */
    async function createProject() {
      const folder = await createFolder({
        ...files,
        "gatewright.yaml": `${files["gatewright.yaml"]}\ncluster: { kubeconfig: other.yaml }`,
        "no-host-network.ts": files["no-host-network.ts"]
          .replace("validate:", 'reads: { "v1/namespaces": () => true }, validate:')
          .replace("{ deny, services }", "{ deny, cluster }")
          .replace("deny(message)", 'deny((await cluster.get("v1/namespaces", "default")) && message)'),
        "other.yaml": createKubeconfig("production", { production: "https://127.0.0.1:1" }),
      });
      const production = plane.url.replace("127.0.0.1", "localhost");
      const useContext = (name: string) => {
        const content = createKubeconfig(name, { test: plane.url, production }, plane.token("admin"));
        return writeFile(join(folder, "all.yaml"), content);
      };
      return { folder, useContext };
    }

    it("connects the plugins to the cluster of --context", async () => {
      const { folder, useContext } = await createProject();
      await useContext("production");
      const args = [...options, "--context", "test"];
      const { child, cluster } = await startDev(folder, args, plane.kubeconfig);
      expect(await createPod(cluster)).to.match(/denied the request: version 0$/);
      await cluster.close();
      await interrupt(child);
    });

    it("points a plugin's own client-node and kubectl at --context, and keeps the user's .gitignore", async () => {
      const { kubectl } = await findControlPlane();
      const folder = await createFolder({
        ...files,
        ".gatewright/.gitignore": "token\n",
        "all.yaml": createKubeconfig("prod", { prod: "https://127.0.0.1:1", test: plane.url }, plane.token("admin")),
        "message.ts": `
import { execFileSync } from "node:child_process";
import { CoreV1Api, KubeConfig } from ${JSON.stringify(import.meta.resolve("@kubernetes/client-node"))};
const config = new KubeConfig();
config.loadFromDefault();
const body = { metadata: { name: "by-client-node" } };
await config.makeApiClient(CoreV1Api).createNamespacedConfigMap({ namespace: "default", body });
execFileSync(${JSON.stringify(kubectl)}, ["create", "configmap", "by-kubectl"]);
export const message = "";`,
      });
      const { child, getOutput } = spawnDev(folder, [...options, "--context", "test"]);
      await waitUntil(() => /Inspector: |failed/.test(getOutput()), { what: "the plugin", timeoutMs: 90_000 });
      await interrupt(child);
      const { stdout } = await plane.kubectl(["get", "configmaps"]);
      expect(stdout, getOutput()).to.include("by-client-node").and.include("by-kubectl");
      expect((await readFile(join(folder, ".gatewright/.gitignore"), "utf8")).split("\n")).to.include.members([
        "token",
        "/kubeconfig",
        "/ca.key",
      ]);
    });

    it("prints the API server's warnings about its webhook configurations", async () => {
      const proxy = await startWarningProxy(plane);
      try {
        const folder = await createFolder({ ...files, "all.yaml": proxy.kubeconfig });
        const { child, waitForOutput, getOutput } = spawnDev(folder, options);
        await waitForOutput("Inspector: ");
        await interrupt(child);
        expect(getOutput()).to.match(RegExp(`^! ValidatingWebhookConfiguration \\S+: ${WARNING}$`, "m"));
      } finally {
        proxy.close();
      }
    });

    it("lets the installed server delete tenancy's RoleBindings, but still reviews other accounts", async () => {
      const plugin = fileURLToPath(import.meta.resolve("@gatewright/plugin-namespace-tenancy"));
      const folder = await createFolder({
        "all.yaml": createKubeconfig("test", { test: plane.url }, plane.token("admin")),
        "gatewright.yaml": JSON.stringify({
          cluster: {},
          deployment: { name: "tenancy", namespace: "platform" },
          webhooks: { "tenancy.example.com": { plugins: [{ plugin, config: { allowedNames: ["*"] } }] } },
        }),
      });
      const kubectl = (command: string) => plane.kubectl(command.split(" "));
      await kubectl("create clusterrolebinding platform --clusterrole=admin --group=system:serviceaccounts:platform");
      await kubectl("create namespace shop");
      await kubectl("create rolebinding gatewright-members -n shop --clusterrole=edit --user=bob");
      const { child, waitForOutput } = spawnDev(folder, [...options, "-n", "shop"]);
      await waitForOutput("Inspector: ");
      const deleteAs = (account: string) =>
        kubectl(`delete rolebinding gatewright-members -n shop --as=system:serviceaccount:platform:${account}`);
      expect((await deleteAs("other")).stderr).to.include("denied the request");
      const { stdout, stderr } = await deleteAs("tenancy");
      expect(stdout, stderr).to.include("deleted");
      await interrupt(child);
    });

    async function startInCluster(node?: string) {
      const { folder, useContext } = await createProject();
      await useContext("test");
      const running = spawnDev(folder, options, node);
      await running.waitForOutput("Inspector: ");
      /** Saves a file, and waits for a text in the output that follows. */
      const save = async (expected: string, text = `export const message = "${Math.random()}";`) => {
        const { length } = running.getOutput();
        await writeFile(join(folder, "message.ts"), text);
        await waitUntil(() => running.getOutput().includes(expected, length), { what: expected });
      };
      /** Kills a worker, and waits until `dev` has noticed. */
      const kill = async (worker: "current" | "spare") => {
        const { pid } = running.child;
        const [current, spare] = (await readFile(`/proc/${pid}/task/${pid}/children`, "utf8")).match(/\d+/g) ?? [];
        const workerPid = Number({ current, spare }[worker]);
        process.kill(workerPid, "SIGKILL");
        await waitUntil(() => !existsSync(`/proc/${workerPid}`));
      };
      return { ...running, save, kill };
    }

    it("replaces a spare worker that has died, and says that no plugin runs if it can't restart one", async () => {
      const { child, save, kill, waitForOutput } = await startInCluster();
      await kill("spare");
      await save("the previous version is still active", "export const");
      await kill("current");
      await waitForOutput("the plugins failed to load; no plugin runs");
      await save("1 plugin runs");
      await interrupt(child);
    });

    it("reports a failed load while an install replaces its Node.js, and reloads afterwards", async () => {
      const node = join(await createFolder({}), "node");
      await copyFile(process.execPath, node);
      const { child, save } = await startInCluster(node);
      await rm(node);
      // This reload still has its spare worker.
      await save("1 plugin runs");
      await save("cannot start the plugin process");
      await copyFile(process.execPath, node);
      // While the file is open for writing, `fork` throws instead of emitting an error.
      const writer = await open(node, "a");
      await save("ETXTBSY");
      await writer.close();
      await save("1 plugin runs");
      await interrupt(child);
      expect(child.exitCode).to.equal(0);
    });

    for (const signal of ["SIGHUP", "SIGINT"] as const) {
      it(`removes its webhooks on ${signal} although its output is closed`, async () => {
        const { child } = await startInCluster();
        const listWebhooks = async () => (await plane.kubectl(["get", "validatingwebhookconfigurations"])).stdout;
        expect(await listWebhooks()).not.to.equal("");
        child.stdout.destroy();
        child.stderr.destroy();
        child.kill(signal);
        await once(child, "exit");
        expect(await listWebhooks()).to.equal("");
      });
    }

    it("skips a plugin that only reconciles, wherever it is listed", async () => {
      const { folder, useContext } = await createProject();
      await useContext("test");
      const reconcile = `
        reads: { "v1/namespaces": () => true },
        writes: { "v1/configmaps": ["create"] },
        reconcile: {
          resource: "v1/namespaces",
          async handle(_, { cluster }) {
            const metadata = { name: "a", namespace: "default" };
            await cluster.create("v1/configmaps", { apiVersion: "v1", kind: "ConfigMap", metadata });
          },
        }`;
      const writePlugin = (name: string, members: string) =>
        writeFile(
          join(folder, `${name}.ts`),
          `import { definePlugin } from ${JSON.stringify(import.meta.resolve("@gatewright/core"))};
          export default definePlugin({ name: "${name}", ${reconcile}, ${members} });`,
        );
      await writePlugin("controller", 'setup() { throw new Error("a skipped plugin was set up"); }');
      await writePlugin("mixed", 'mutate: { on: { "v1/pods": ["CREATE"] }, handle() {} }');
      const configure = (...webhooks: string[][]) => {
        const entries = webhooks.map((names, index) => [
          `webhook-${index}.example.com`,
          {
            plugins: names.map((name) => ({ plugin: `./${name}.ts`, ...(name === "no-host-network" && { services }) })),
          },
        ]);
        const config = { cluster: {}, webhooks: Object.fromEntries(entries) };
        return writeFile(join(folder, "gatewright.yaml"), JSON.stringify(config));
      };
      const notice = "skipping controller: it only reconciles, and reconcile doesn't run in an existing cluster\n";

      await configure(["controller"]);
      const { child, cluster, waitForOutput, getOutput } = await startDev(folder, options, plane.kubeconfig);
      expect(getOutput()).to.include(`0 plugins run\n${notice}`);

      await configure(["controller"], ["no-host-network"]);
      await waitForOutput(`saved: 1 plugin runs\n${notice}`);
      await waitUntil(async () => (await createPod(cluster)).endsWith("version 0"), { what: "a denial" });

      await configure(["controller", "mixed", "no-host-network"]);
      await waitForOutput(`saved: 2 plugins run\n${notice}`);
      await cluster.close();
      await interrupt(child);
      expect((await plane.request("/api/v1/namespaces/default/configmaps/a")).status).to.equal(404);
    });

    it("rejects a reload after the current context changes, and exits even if the API server is down", async () => {
      const { folder, useContext } = await createProject();
      await useContext("test");
      const { child, cluster, waitForOutput } = await startDev(folder, options, plane.kubeconfig);
      await useContext("production");
      await writeFile(join(folder, "message.ts"), 'export const message = "version 1";');
      await waitForOutput("the plugins failed to load; the previous version is still active");
      await waitForOutput("the kubeconfig's current context is now https://localhost:");
      expect(await createPod(cluster)).to.match(/denied the request: version 0$/);
      await cluster.close();
      await plane.apiServer.stop();
      await interrupt(child);
    });
  });

  it("runs the middleware of a module, and reloads it when an import changes", async () => {
    const { "gatewright.yaml": _yaml, ...plugin } = files;
    const folder = await createFolder({
      ...plugin,
      "label.ts": 'export const label = "first";',
      "gatewright.config.ts": `
import { defineConfig } from ${JSON.stringify(import.meta.resolve("@gatewright/server"))};
import { label } from "./label.ts";
import noHostNetwork from "./no-host-network.ts";
export default defineConfig({
  webhooks: { "pods.example.com": { plugins: [{ plugin: noHostNetwork(), services: { scanner: () => null } }] } },
  middleware: [(ctx, next) => (console.log(label, ctx.path), next())],
  deployment: {},
});`,
    });
    const { child, cluster, waitForOutput } = await startDev(folder);
    expect(await createPod(cluster)).to.match(/denied the request: version 0$/);
    await waitForOutput("first /validate/pods.example.com");
    await writeFile(join(folder, "label.ts"), 'export const label = "second";');
    await waitForOutput("label.ts saved: 1 plugin runs");
    await createPod(cluster);
    await waitForOutput("second /validate/pods.example.com");
    await cluster.close();
    await interrupt(child);
  });

  it("prints one line for a missing CRD, unless it is optional or --sample installs it", async () => {
    const reads = `reads: {
      "example.com/v1/widgets": () => true,
      "example.com/v1/gadgets": { keep: () => true, optional: true },
      "office.example.com/v1/reminders": () => true,
    },`;
    const folder = await createFolder({
      "gatewright.yaml":
        "cluster: {}\nwebhooks: { a.example.com: { plugins: [{ plugin: ./a.ts }, { plugin: ./b.ts }] } }",
      "a.ts": pluginModule("a", reads),
      "b.ts": pluginModule("b", reads),
    });
    const crd = fileURLToPath(new URL("../../test/reminders.yaml", import.meta.url));
    const { child, waitForOutput, getOutput } = spawnDev(folder, ["--sample", crd]);
    await waitForOutput("Inspector:");
    await interrupt(child);
    expect(getOutput().match(/^.*example\.com\/v1.*$/gm)).to.deep.equal([
      "! the cluster doesn't serve example.com/v1/widgets (read by a, b): install its CRD with kubectl apply, or fix the key in reads",
    ]);
  });

  it("warns about a hook's version that the CRD in --sample lacks, at startup and after a save", async () => {
    const toPlugin = (...versions: string[]) => {
      const on = Object.fromEntries(versions.map((version) => [`${GROUP}/${version}/widgets`, ["CREATE"]]));
      return `import { definePlugin } from "${import.meta.resolve("@gatewright/core")}";
        export default definePlugin({ name: "a", validate: { on: ${JSON.stringify(on)}, handle() {} } });`;
    };
    const folder = await createFolder({
      "gatewright.yaml": "webhooks: { a.example.com: { plugins: [{ plugin: ./a.ts }] } }",
      "a.ts": toPlugin("v1"),
      "crd.json": JSON.stringify(widgetCrd(["v2"])),
    });
    const { child, waitForOutput, getOutput } = spawnDev(folder, ["--sample", "crd.json"]);
    await waitForOutput("Inspector:");
    await writeFile(join(folder, "a.ts"), toPlugin("v1", "v2"));
    await waitForOutput("a.ts saved");
    await writeFile(join(folder, "a.ts"), toPlugin("v3"));
    await waitForOutput("widgets in v3");
    await interrupt(child);
    expect(getOutput().match(/^! .* serves only v2/gm)).to.deep.equal([
      `! the webhook a.example.com selects ${GROUP}/widgets in v1, but the cluster serves only v2`,
      `! the webhook a.example.com selects ${GROUP}/widgets in v3, but the cluster serves only v2`,
    ]);
  });

  describe("with a conversion, and its CRD in --sample", () => {
    const clientConfig = { service: { name: "a", namespace: "a", path: "/convert" } };
    const conversion = { strategy: "Webhook", webhook: { conversionReviewVersions: ["v1"], clientConfig } };
    const toCrd = (shortName: string) => {
      const crd = widgetCrd();
      const names = { ...crd.spec.names, shortNames: [shortName] };
      return JSON.stringify({ ...crd, spec: { ...crd.spec, names, conversion } });
    };
    const toConfigMap = (value: string) =>
      JSON.stringify({ apiVersion: "v1", kind: "ConfigMap", metadata: { name: "a" }, data: { a: value } });
    let folder: string;
    let binary: string;
    let dev: ReturnType<typeof spawnDev>;
    const kubectl = async (...args: string[]) => {
      const options = { cwd: folder, env: { ...process.env, KUBECONFIG: ".gatewright/kubeconfig" } };
      return (await promisify(execFile)(binary, args, options)).stdout;
    };
    const untilField = (object: string, path: string, value: string) =>
      waitUntil(async () => (await kubectl("get", object, `-ojsonpath={${path}}`)) === value, {
        what: `${value} in ${object}`,
        timeoutMs: 30_000,
      });
    const untilShortName = (name: string) => untilField(`crd/${CRD_NAME}`, ".spec.names.shortNames[0]", name);
    const untilConverted = () =>
      waitUntil(() => kubectl("create", "--dry-run=server", "-f", "widget.json").catch(() => false), {
        what: "a conversion",
        timeoutMs: 30_000,
      });

    before(async () => {
      const widgets = new URL("../../../../packages/core/test/widgets.ts", import.meta.url);
      folder = await createFolder({
        "gatewright.config.mjs": `
          import { defineConfig } from "${import.meta.resolve("@gatewright/server")}";
          import { widgets } from "${widgets.href}";
          export default defineConfig({ webhooks: {}, conversions: [widgets] });`,
        "crd.json": toCrd("first"),
        "samples/map.yaml": toConfigMap("first"),
        "widget.json": JSON.stringify(widget("v1alpha1", { count: "7" }, "a")),
      });
      binary = (await findControlPlane()).kubectl;
      dev = spawnDev(folder, ["--sample", "crd.json", "samples"]);
      await dev.waitForOutput("Inspector:");
      await untilConverted();
    });
    after(() => dev && interrupt(dev.child));

    it("updates the CRD when its file is saved, even after an invalid version", async () => {
      await writeFile(join(folder, "crd.json"), "{");
      await dev.waitForOutput("--sample crd.json: ");
      await writeFile(join(folder, "crd.tmp"), toCrd("saved"));
      await rename(join(folder, "crd.tmp"), join(folder, "crd.json"));
      await untilShortName("saved");
      await untilConverted();
    });

    it("applies a directory again when one of its files is saved", async () => {
      await writeFile(join(folder, "samples/map.yaml"), toConfigMap("saved"));
      await untilField("configmap/a", ".data.a", "saved");
    });

    for (const [name, flags] of [
      ["server", ["--server-side"]],
      ["client", []],
      ["forced", ["--server-side", "--force-conflicts"]],
    ] as const) {
      it(`accepts the CRD from ${["kubectl apply", ...flags].join(" ")}, and keeps converting`, async () => {
        await writeFile(join(folder, "copy.json"), toCrd(name));
        await kubectl("apply", ...flags, "-f", "copy.json");
        await untilShortName(name);
        await untilConverted();
      });
    }
  });

  it("leaves out the plugins of --skip", async () => {
    const config = `${files["gatewright.yaml"].slice(0, -1)}, { plugin: "@acme/not-installed" }]`;
    const folder = await createFolder({ ...files, "gatewright.yaml": config });
    await spawnDev(folder, ["--skip", "@acme/not-installed"]).waitForOutput("1 plugin runs");
  });
});
