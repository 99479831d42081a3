import { expect } from "chai";
import { describe, it } from "mocha";
import { createRecordingObserver, type Handler, loadPlugins, plugin, podRequest } from "../../test/reviews.ts";
import { createLatch } from "../../test/servers.ts";
import type { PluginResult } from "./handler/plugin-result.ts";
import { validate } from "./validate.ts";

async function run(handlers: Record<string, Handler>): Promise<readonly PluginResult[]> {
  const plugins = Object.entries(handlers).map(([name, handle]) => plugin(name, { validate: handle }));
  const request = podRequest({ oldObject: podRequest().object });
  const before = structuredClone(request);
  const { observer } = createRecordingObserver();
  const results = await validate(await loadPlugins(plugins), request, {
    deadline: performance.now() + 60_000,
    observer,
  });
  expect(request).to.deep.equal(before);
  return results;
}

describe("validate(plugins, request, scope)", () => {
  it("runs validators in parallel, and returns their results in the order of the plugins", async () => {
    const first = createLatch();
    const results = await run({
      a: async (_request, { deny }) => {
        await first.passed;
        deny("a");
      },
      b: (_request, { deny }) => deny("b"),
      c: async (_request, { deny }) => {
        deny("c");
        first.open();
      },
    });
    const messages = results.map(({ denials }) => denials[0]?.message);
    expect(messages).to.deep.equal(["a", "b", "c"]);
  });

  it("keeps an already resolved result if another validator blocks the event loop past its timeout", async () => {
    const plugins = await loadPlugins([
      { plugin: plugin("waits", { validate: () => Promise.resolve() }), timeoutSeconds: 0.2 },
      plugin("blocks", {
        validate() {
          const end = performance.now() + 220;
          while (performance.now() < end);
        },
      }),
    ]);
    const { observer } = createRecordingObserver();
    const results = await validate(plugins, podRequest(), {
      deadline: performance.now() + 60_000,
      observer,
    });
    expect(results.map(({ error: pluginError }) => pluginError)).to.deep.equal([undefined, undefined]);
  });

  it("reports an error if a validator changes the request", async () => {
    const seen: string[] = [];
    const results = await run({
      object: ({ object }) => void (object.metadata.labels["x"] = "1"),
      old: ({ oldObject }) => void oldObject?.spec.containers.push({}),
      request: (request) => void ((request as { object: unknown }).object = null),
      look: ({ object, oldObject }) => void seen.push(JSON.stringify([object, oldObject])),
    });
    expect(results.map(({ error: pluginError }) => pluginError?.code)).to.deep.equal([
      "GW_PLUGIN_ERROR",
      "GW_PLUGIN_ERROR",
      "GW_PLUGIN_ERROR",
      undefined,
    ]);
    const { object } = podRequest();
    expect(seen).to.deep.equal([JSON.stringify([object, object])]);
  });
});
