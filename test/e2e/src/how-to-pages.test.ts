// Runs the code and the kubectl commands of these pages. `documented-commands.test.ts` runs their other commands.
import { execFile, spawn } from "node:child_process";
import { once } from "node:events";
import { readFileSync } from "node:fs";
import { appendFile, readFile, symlink } from "node:fs/promises";
import { join, resolve } from "node:path";
import { pathToFileURL } from "node:url";
import { promisify } from "node:util";
import { definePlugin, type Plugin } from "@gatewright/core";
import { useConfigFolders } from "@gatewright/test-helpers/config-folder";
import { waitUntil } from "@gatewright/testing/control-plane";
import { expect } from "chai";
import { afterEach, before, describe, it } from "mocha";
import { parseAllDocuments } from "yaml";
import { findSnippets } from "../../../scripts/snippets.ts";
import { gatewright } from "./plugins/gatewright-command.ts";
import { pod } from "./pods.ts";
import { useTestBed } from "./test-fixture.ts";

const run = promisify(execFile);
const createFolder = useConfigFolders();

function readBlocks(page: string, language: string): string[] {
  return findSnippets(page, readFileSync(page, "utf8"))
    .filter((block) => block.language === language)
    .map(({ code }) => code);
}

/** Returns the shell commands of a page that start with `prefix`. Fails if there are none. */
function readCommands(page: string, prefix: string): [string, ...string[]] {
  const lines = readBlocks(page, "sh").flatMap((code) => code.split("\n"));
  const [first, ...rest] = lines.filter((line) => line.startsWith(prefix));
  return [first ?? expect.fail(`${page} has no ${prefix} command`), ...rest];
}

const toArguments = (command: string) => command.split(" ").slice(1);

/** Writes the TypeScript files of a page to a new project, and returns the path of its configuration file. */
async function writeProject(page: string, edit = (code: string) => code): Promise<string> {
  const files = readBlocks(page, "ts").map((code) => [/^\/\/ (\S+)/.exec(code)?.[1], edit(code)]);
  const folder = await createFolder({ "package.json": '{ "type": "module" }', ...Object.fromEntries(files) });
  await symlink(resolve("test/e2e/node_modules"), join(folder, "node_modules"));
  return join(folder, "gatewright.config.ts");
}

async function importPlugins(configFile: string): Promise<Plugin[]> {
  return (await import(pathToFileURL(configFile).href)).default.webhooks["policies.example.com"].plugins;
}

describe("docs/migrating-from-pepr.md", () => {
  const page = "docs/migrating-from-pepr.md";
  const bed = useTestBed();
  const denial = "privileged containers are not allowed";
  const debug = () => bed.kubectl(toArguments(readCommands(page, "kubectl debug")[0]));
  afterEach(() => bed.kubectl(["delete", "pod", "web"]));

  /** Serves the page's plugins, checks that they deny and mutate Pods, and leaves the Pod `web` to debug. */
  async function serveAndCheckPlugins(edit?: (code: string) => string): Promise<void> {
    await bed.serve(await importPlugins(await writeProject(page, edit)));
    expect((await bed.kubectl(["run", "root", "--image=nginx", "--privileged"])).stderr).to.include(denial);
    await bed.kubectl(["run", "web", "--image=nginx"]);
    expect((await bed.getStored("pod/web")).metadata.labels).to.include({ logs: "standard" });
  }

  it("denies a privileged ephemeral container", async () => {
    await serveAndCheckPlugins();
    expect((await debug()).stderr).to.include(`spec.ephemeralContainers: ${denial}`);
  });

  it("lets kubectl debug through if the migrated plugin omits the subresource", async () => {
    await serveAndCheckPlugins((code) => code.replace(/.*"v1\/pods\/ephemeralcontainers".*\n/, ""));
    await debug();
    expect((await bed.getStored("pod/web")).spec.ephemeralContainers[0].securityContext).to.include({
      privileged: true,
    });
  });
});

describe("examples/recipes/src/add-a-sidecar.md", () => {
  const page = "examples/recipes/src/add-a-sidecar.md";
  const bed = useTestBed();
  const text = readFileSync(page, "utf8").replaceAll(/\s+/g, " ");
  const [, advised = "", obvious = ""] = /Write `(object\..+?)`, because with `(object\..+?)`/.exec(text) ?? [];
  const key = "example.com/ship-logs";
  const annotationsByPod = {
    none: undefined,
    others: { "example.com/team": "shop" },
    "opted-out": { [key]: "false" },
    "opted-in": { [key]: "true" },
  };

  /** Serves the page's injector behind a match condition, and returns what happens to each Pod. */
  async function createPods(condition: string): Promise<Record<string, string>> {
    const { default: addASidecar } = await import(pathToFileURL(page.replace(/md$/, "ts")).href);
    const plugins = [addASidecar({ image: "log-shipper:1" })];
    // With this label, the plugin injects the sidecar into every Pod that it receives.
    const labels = { [key]: "true" };
    await bed.serve(plugins, { matchConditions: [{ name: "opted-in", expression: condition.replace("KEY", key) }] });
    const results: Record<string, string> = {};
    for (const [name, annotations] of Object.entries(annotationsByPod)) {
      const path = `/api/v1/namespaces/${bed.namespace}/pods?dryRun=All`;
      const { status, body } = await bed.plane.request(path, {
        body: { ...pod(name), metadata: { name, labels, annotations } },
      });
      if (status === 201) results[name] = body.spec.initContainers ? "injected" : "skipped";
      else results[name] = /no such key: .*/.exec(body.message)?.[0] ?? body.message;
    }
    return results;
  }

  it("has a match condition that selects only the Pods that opt in with an annotation", async () => {
    expect(await createPods(advised)).to.deep.equal({
      none: "skipped",
      others: "skipped",
      "opted-out": "skipped",
      "opted-in": "injected",
    });
  });

  it("is right that the obvious match condition rejects every Pod without the annotation", async () => {
    expect(await createPods(obvious)).to.deep.equal({
      none: "no such key: annotations",
      others: `no such key: ${key}`,
      "opted-out": "skipped",
      "opted-in": "injected",
    });
  });
});

describe("docs/production-checklist.md", () => {
  const page = "docs/production-checklist.md";

  async function generate(edit?: (code: string) => string) {
    const yaml = await gatewright("manifests", "-c", await writeProject(page, edit), "--image", "example.com/a:1");
    return Object.fromEntries(parseAllDocuments(yaml).map((object) => [object.get("kind"), object.toJS().spec]));
  }

  it("has a configuration that passes doctor in both modes, and generates alerts and two replicas", async () => {
    await gatewright("doctor", "-c", await writeProject(page));
    expect(await readFile(page, "utf8")).to.include('Remove `enforcement: "warn"`');
    await gatewright("doctor", "-c", await writeProject(page, (code) => code.replace('enforcement: "warn",', "")));
    const specs = await generate();
    expect(specs).to.include.keys("PodDisruptionBudget", "ServiceMonitor", "PrometheusRule");
    expect(specs.Deployment.replicas).to.equal(2);
  });

  it("links to the page that states the default resources", async () => {
    const specs = await generate((code) => code.replace(/ +resources: .*\n/, ""));
    const { requests, limits } = specs.Deployment.template.spec.containers[0].resources;
    expect(limits).to.have.keys("memory");
    expect(await readFile(page, "utf8")).to.include("(deploying.md#resource-limits-cpu-and-memory)");
    const text = await readFile("docs/deploying.md", "utf8");
    for (const value of [requests.cpu, requests.memory, limits.memory]) expect(text).to.include(`\`${value}\``);
  });
});

describe("docs/troubleshooting.md", () => {
  const page = "docs/troubleshooting.md";
  const bed = useTestBed();
  const options = { webhook: "policies.example.com" };
  const kubectl = (prefix: string) => bed.kubectl(toArguments(readCommands(page, `kubectl ${prefix}`)[0]));
  const on = { "v1/pods": ["CREATE"] } as const;

  it("has kubectl commands that succeed", async () => {
    for (const command of readCommands(page, "kubectl")) {
      expect(await bed.kubectl(toArguments(command)), command).to.include({ exitCode: 0 });
    }
  });

  it("quotes the errors for a plugin that throws, and for a server that is down", async () => {
    const broken = definePlugin({ name: "broken", validate: { on, handle: () => Promise.reject(new Error("bug")) } });
    const server = await bed.serve([broken()], options);
    const quoted = readBlocks(page, "text")[0]?.replace("…\n", "");
    const { stderr } = await kubectl("run");
    expect(stderr).to.include(quoted);
    expect(stderr).to.match(/broken.*GW_PLUGIN_ERROR.*[\da-f-]{36}/);
    await server.close();
    expect((await kubectl("run")).stderr).to.include("connection refused");
  });

  it("finds the denial of a Deployment's Pods in the Events", async () => {
    const plugin = definePlugin({
      name: "team",
      validate: { on, handle: (_, { deny }) => deny("the label is required", { field: "metadata.labels[team]" }) },
    });
    await bed.serve([plugin()], options);
    await bed.kubectl(["create", "deployment", "web", "--image=nginx"]);
    const quoted = readBlocks(page, "text")[1]?.trim() ?? expect.fail("the page quotes no denial");
    await waitUntil(async () => (await kubectl("get events")).stdout.includes(quoted), { what: "the Event" });
    await bed.kubectl(["delete", "deployment", "web"]);
  });
});

describe("docs/guides/debugging.md", () => {
  const page = "docs/guides/debugging.md";
  const cleanups: (() => unknown)[] = [];
  let project: string;
  let pluginFile: string;

  before(async () => {
    project = join(await createFolder({}), "project");
    pluginFile = join(project, "plugins/require-team.ts");
    await run(process.execPath, [resolve("tools/create-gatewright/dist/main.js"), project]);
    await symlink(resolve("test/e2e/node_modules"), join(project, "node_modules"));
  });
  afterEach(async () => {
    for (const cleanup of cleanups.splice(0).toReversed()) await cleanup();
  });

  /** Starts Node.js. The returned function waits for a pattern in the output, and returns its first group. */
  function start(args: string[]): (pattern: RegExp) => Promise<string> {
    const child = spawn(process.execPath, args, { cwd: project });
    const closed = once(child, "close");
    cleanups.push(() => child.kill("SIGINT") && closed);
    let output = "";
    for (const stream of [child.stdout, child.stderr]) stream.on("data", (text) => (output += text));
    return (pattern) =>
      waitUntil(() => pattern.exec(output)?.[1] ?? expect.fail(output), { what: String(pattern), timeoutMs: 180_000 });
  }

  /** Attaches like an editor, and sets a breakpoint in the handler by its line in the TypeScript source. */
  async function attach(url: string) {
    const socket = new WebSocket(url);
    const closed = once(socket, "close");
    const detach = async () => {
      socket.close();
      await closed;
    };
    cleanups.push(detach);
    let received = "";
    let id = 0;
    socket.addEventListener("message", ({ data }) => (received += data));
    const waitForMessage = (text: string) =>
      waitUntil(() => received.includes(text), { what: text, timeoutMs: 120_000 });
    const send = (method: string, params = {}) => {
      socket.send(JSON.stringify({ id: ++id, method, params }));
      return waitForMessage(`{"id":${id},"result"`);
    };
    await once(socket, "open");
    await send("Debugger.enable");
    const lineNumber = (await readFile(pluginFile, "utf8")).split("\n").findIndex((line) => line.includes("deny("));
    await send("Debugger.setBreakpointByUrl", { urlRegex: "require-team\\.ts$", lineNumber });
    return { send, waitForMessage, detach };
  }

  it("stops at a breakpoint during a request, and reopens the debug port after a hot reload", async () => {
    const dev = toArguments(readCommands(page, "npx --no-install gatewright dev")[0]).slice(2);
    const waitForOutput = start([resolve("tools/cli/dist/main.js"), ...dev, "0", "--port", "0"]);
    const exportLine = await waitForOutput(/(export KUBECONFIG.*)\n/);
    const shell = async (command: string) =>
      (await run("bash", ["-c", `${exportLine}; ${command} 2>&1 || true`], { cwd: project })).stdout;
    const { waitForMessage, detach } = await attach(await waitForOutput(/(ws:\S+)\n/));
    expect(await shell("kubectl get validatingwebhookconfigurations -o yaml")).to.include("timeoutSeconds: 30");

    const response = shell(readCommands(page, "kubectl")[0]);
    await waitForMessage('"functionName":"handle"');
    await detach();
    expect(await response).to.include("the label is required");

    const firstUrl = await waitForOutput(/(ws:\S+)\n/);
    await appendFile(pluginFile, "\n");
    await attach(await waitForOutput(new RegExp(`(?!${firstUrl})(ws://127.0.0.1:\\S+)\n`)));
    // The previous process must have released its port by now, or a fixed port could not be reopened.
    const { host, pathname } = new URL(firstUrl);
    const targets = await fetch(`http://${host}/json/list`).then((list) => list.text(), String);
    expect(targets).not.to.include(pathname);
  });

  it("stops at a breakpoint in a unit test", async () => {
    const [, command = ""] = readCommands(page, "npx -c 'node")[0].split("'");
    const waitForOutput = start(["--inspect-port=0", ...toArguments(command)]);
    const { send, waitForMessage } = await attach(await waitForOutput(/(ws:\S+)\n/));
    await send("Runtime.runIfWaitingForDebugger");
    await waitForMessage("Debugger.paused");
    await send("Debugger.resume");
    await waitForMessage('"functionName":"handle"');
  });
});
