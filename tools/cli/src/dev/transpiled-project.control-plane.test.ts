// tsx puts a whole file on one line, so line numbers and breakpoints depend on its source maps.
import { type ChildProcess, spawn } from "node:child_process";
import { once } from "node:events";
import { symlink, writeFile } from "node:fs/promises";
import type { Debugger } from "node:inspector";
import { SourceMap, type SourceMapping } from "node:module";
import { join, resolve } from "node:path";
import { pathToFileURL } from "node:url";
import type { ClusterConnection } from "@gatewright/core";
import { connectCluster } from "@gatewright/kubernetes";
import { useConfigFolders } from "@gatewright/test-helpers/config-folder";
import { waitUntil } from "@gatewright/testing/control-plane";
import { expect } from "chai";
import { after, before, describe, it } from "mocha";

const CONFIG = `import { defineConfig } from "@gatewright/server";
import plugin from "./src/plugin.js";

export default defineConfig({ webhooks: { "maps.example.com": { plugins: [plugin()] } } });`;

// The interface and the enum move the lines below them, whichever compiler is used.
const PLUGIN = `import { definePlugin } from "@gatewright/core";
import { message } from "./messages";

interface Unused {
  name: string;
}

enum Names {
  Broken = "broken",
}

export default definePlugin({
  name: "transpiled",
  validate: {
    on: { "v1/configmaps": ["CREATE"] },
    handle({ name }, { deny }) {
      if (name === Names.Broken) throw new Error("a bug");
      const text = \`\${name}: \${message}\`;
      deny(text);
    },
  },
});`;

type Position = Omit<Debugger.Location, "scriptId">;

/** Returns the line of the plugin that contains `text`. The first line is 1, as in an editor. */
const findLine = (text: string) => PLUGIN.split("\n").findIndex((line) => line.includes(text)) + 1;

/** Attaches to a process with the Chrome DevTools Protocol, as VS Code and Chrome do. */
async function attachDebugger(url: string) {
  const socket = new WebSocket(url);
  const closed = once(socket, "close");
  const messages: { id?: number; method?: string; params?: unknown; result?: unknown; error?: unknown }[] = [];
  socket.addEventListener("message", ({ data }) => messages.push(JSON.parse(data)));
  await once(socket, "open");
  let lastId = 0;
  return {
    async send<Result>(method: string, params = {}): Promise<Result> {
      const id = ++lastId;
      socket.send(JSON.stringify({ id, method, params }));
      const { result, error } = await waitUntil(
        () => messages.find((message) => message.id === id) ?? expect.fail("no response"),
        { what: method },
      );
      expect(error, method).to.equal(undefined);
      return result as Result;
    },
    getEvents: <Params>(method: string) =>
      messages.filter((message) => message.method === method).map(({ params }) => params as Params),
    async detach() {
      socket.close();
      await closed;
    },
  };
}

/** Reads the source map that a script announces to a debugger. */
async function readSourceMap({ sourceMapURL = "" }: Debugger.ScriptParsedEventDataType): Promise<SourceMap> {
  expect(sourceMapURL, "an inline source map").to.match(/^data:/);
  return new SourceMap(JSON.parse(await (await fetch(sourceMapURL)).text()));
}

/**
 * Returns the first position in a script that matches, as an editor finds it in the source map.
 * `Debugger.getPossibleBreakpoints` can't be used, because it finds nothing once the top-level function is collected.
 */
function findGeneratedPosition(
  { endLine, length = 0 }: Debugger.ScriptParsedEventDataType,
  matches: (position: Position) => boolean,
): Position {
  for (let lineNumber = 0; lineNumber <= endLine; lineNumber++) {
    for (let columnNumber = 0; columnNumber < length; columnNumber++) {
      if (matches({ lineNumber, columnNumber })) return { lineNumber, columnNumber };
    }
  }
  return expect.fail("the source map has no entry for the line");
}

for (const type of ["module", "commonjs"]) {
  describe(`gatewright dev, in a transpiled package of type ${type}`, () => {
    let folder: string;
    let child: ChildProcess;
    let closed: Promise<unknown>;
    let cluster: ClusterConnection;
    let output = "";

    // Mocha runs `after` hooks in order, so the process exits before its folder is removed.
    after(async () => {
      await cluster?.close();
      child.kill("SIGINT");
      await closed;
    });
    const createFolder = useConfigFolders();

    const waitForOutput = (pattern: RegExp) =>
      waitUntil(() => pattern.exec(output) ?? expect.fail(output), { what: String(pattern), timeoutMs: 90_000 });

    before(async () => {
      folder = await createFolder({
        "package.json": JSON.stringify({ type }),
        "tsconfig.json": JSON.stringify({ compilerOptions: { module: "preserve", target: "es2022" } }),
        "gatewright.config.ts": CONFIG,
        "src/plugin.ts": PLUGIN,
        "src/messages/index.ts": 'export const message = "version 0";',
      });
      await symlink(resolve("test/e2e/node_modules"), join(folder, "node_modules"));
      child = spawn(process.execPath, [resolve("tools/cli/dist/main.js"), "dev", "--port", "0", "--inspect", "0"], {
        cwd: folder,
      });
      closed = once(child, "close");
      for (const stream of [child.stdout, child.stderr]) stream?.on("data", (text) => (output += text));
      await waitForOutput(/Inspector: http/);
      cluster = await connectCluster({ kubeconfig: join(folder, ".gatewright/kubeconfig") });
    });

    /** Tries to create a ConfigMap, and returns the API server's error message. */
    function createConfigMap(name: string): Promise<string> {
      const configMap = { apiVersion: "v1", kind: "ConfigMap", metadata: { name, namespace: "default" } };
      return cluster.create("v1/configmaps", configMap, { fieldManager: "test", timeoutMs: 30_000 }).then(
        () => "created",
        (error: Error) => error.message,
      );
    }

    it("stops at a breakpoint on a line of the TypeScript source", async () => {
      const [url] = await waitForOutput(/ws:\S+(?=\n)/);
      const { send, getEvents, detach } = await attachDebugger(url);
      let response: Promise<string>;
      try {
        // People attach long after startup, when V8 has collected the top-level function of a CommonJS module.
        await send("HeapProfiler.collectGarbage");
        await send("Debugger.enable");
        const sourceUrl = pathToFileURL(join(folder, "src/plugin.ts")).href;
        const scripts = getEvents<Debugger.ScriptParsedEventDataType>("Debugger.scriptParsed");
        const script =
          scripts.findLast((parsed) => parsed.url === sourceUrl) ?? expect.fail("the plugin has no script");
        const sourceMap = await readSourceMap(script);
        // An editor binds a breakpoint only if the map names the file that is open.
        expect(sourceMap.payload.sources.map((source) => new URL(String(source), sourceUrl).href)).to.deep.equal([
          sourceUrl,
        ]);
        // Chrome DevTools shows this copy instead of reading the file.
        expect(sourceMap.payload.sourcesContent).to.deep.equal([PLUGIN]);
        const toSourceLine = ({ lineNumber, columnNumber = 0 }: Position) =>
          (sourceMap.findEntry(lineNumber, columnNumber) as SourceMapping).originalLine + 1;

        const position = findGeneratedPosition(script, (location) => toSourceLine(location) === findLine("deny(text)"));
        await send("Debugger.setBreakpointByUrl", { url: sourceUrl, ...position });
        response = createConfigMap("paused");
        const { callFrames } = await waitUntil(
          () => getEvents<Debugger.PausedEventDataType>("Debugger.paused")[0] ?? expect.fail("not paused"),
          {
            what: "the breakpoint",
          },
        );

        const frame = callFrames[0] ?? expect.fail("there is no call frame");
        expect(frame.functionName).to.equal("handle");
        expect(toSourceLine(frame.location)).to.equal(findLine("deny(text)"));
        // Check the position without the source map too: the previous line has run.
        const { result } = await send<Debugger.EvaluateOnCallFrameReturnType>("Debugger.evaluateOnCallFrame", {
          callFrameId: frame.callFrameId,
          expression: "text",
        });
        expect(result.value).to.equal("paused: version 0");
      } finally {
        await detach();
      }
      expect(await response).to.include("paused: version 0");
    });

    it("prints the source line of an error that a handler throws", async () => {
      expect(await createConfigMap("broken")).to.include("GW_PLUGIN_ERROR");
      const [, line] = await waitForOutput(/src\/plugin\.ts:(\d+)\D/);
      expect(Number(line), output).to.equal(findLine("throw new Error"));
    });

    it("hot reloads a file that is imported with a .js extension, and one that is imported without any", async () => {
      const waitForDenial = (text: string) =>
        waitUntil(async () => (await createConfigMap("web")).endsWith(text), { what: text, timeoutMs: 90_000 });
      await writeFile(join(folder, "src/plugin.ts"), PLUGIN.replace("deny(text)", 'deny(text + "!")'));
      await waitForDenial("version 0!");
      await writeFile(join(folder, "src/messages/index.ts"), 'export const message = "version 1";');
      await waitForDenial("version 1!");
    });
  });
}
