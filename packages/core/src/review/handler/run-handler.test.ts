import { mock } from "node:test";
import { setTimeout as delay, setImmediate } from "node:timers/promises";
import { expect } from "chai";
import { afterEach, describe, it } from "mocha";
import { createRecordingObserver, type Handler, loadPlugins, plugin, podRequest } from "../../../test/reviews.ts";
import { createLatch, until } from "../../../test/servers.ts";
import { GatewrightError } from "../../diagnostics/errors.ts";
import { definePlugin, type ReviewContext } from "../../plugin/define-plugin.ts";
import type { PluginError } from "./plugin-error.ts";
import { toPluginError } from "./plugin-error.ts";
import { runHandler } from "./run-handler.ts";

const LONG_TIMEOUT_MS = 60_000;

async function run(handle: Handler, timeoutMs = LONG_TIMEOUT_MS, pluginTimeoutSeconds?: number) {
  const recording = createRecordingObserver();
  const testPlugin = plugin("one", { validate: handle });
  const [loadedPlugin] = await loadPlugins([
    pluginTimeoutSeconds === undefined ? testPlugin : { plugin: testPlugin, timeoutSeconds: pluginTimeoutSeconds },
  ]);
  if (loadedPlugin === undefined) throw new Error("not loaded");
  const request = podRequest();
  const deadline = performance.now() + timeoutMs;
  const result = runHandler(loadedPlugin, "validate", request, {
    deadline,
    observer: recording.observer,
  });
  return { result, ...recording };
}

async function getPluginError(
  handle: Handler,
  timeoutMs?: number,
  pluginTimeoutSeconds?: number,
): Promise<PluginError | undefined> {
  const { result } = await run(handle, timeoutMs, pluginTimeoutSeconds);
  return (await result).error;
}

describe("runHandler(plugin, phase, request, scope)", () => {
  afterEach(() => mock.restoreAll());

  it("clears its timer when the handler finishes", async () => {
    const countTimers = async () => {
      await getPluginError(async () => {});
      return process.getActiveResourcesInfo().filter((type) => type === "Timeout").length;
    };
    expect(await countTimers()).to.equal(await countTimers());
  });

  const endings: Record<string, Handler> = {
    throws: () => expect.fail("a bug"),
    rejects: async () => expect.fail("a bug"),
    "returns false": () => false,
    "allows the request": () => {},
    "denies the request": (_request, { deny }) => deny("no"),
  };
  for (const [ending, handle] of Object.entries(endings)) {
    it(`doesn't abort the signal, even at the deadline, if the handler ${ending}`, async () => {
      let saved: ReviewContext | undefined;
      const { result } = await run((request, context) => handle(request, (saved = context)), 10);
      await result;
      await delay(30);
      expect(saved?.signal.aborted).to.equal(false);
      expect(() => saved?.warn("late")).to.throw("after its review had finished");
    });
  }

  it("reports an error if the handler returns a value, and suggests deny()", async () => {
    for (const value of [false, { allowed: false }]) {
      for (const handle of [() => value, async () => value]) {
        const pluginError = await getPluginError(handle);
        expect(pluginError?.code).to.equal("GW_PLUGIN_ERROR");
        expect(pluginError?.cause).to.have.property("message").that.includes("call context.deny()");
      }
    }
  });

  const error = Object.freeze(new Error("frozen"));
  const throws: Record<string, Handler> = {
    "a throw": () => {
      throw error;
    },
    "a rejection": async () => {
      throw error;
    },
    "a then() that rejects": () => ({
      // oxlint-disable-next-line unicorn/no-thenable
      then: (_resolve: unknown, reject: (reason: unknown) => void) => reject(error),
    }),
    "a returned Proxy that throws": () =>
      new Proxy(
        {},
        {
          get: () => {
            throw error;
          },
        },
      ),
  };
  for (const [what, handle] of Object.entries(throws)) {
    it(`reports the error of ${what}`, async () => {
      expect(await getPluginError(handle)).to.deep.equal({
        plugin: "one",
        code: "GW_PLUGIN_ERROR",
        cause: error,
      });
    });
  }

  it("times out at the plugin's timeout or the review's deadline, whichever is first", async () => {
    for (const [timeoutMs, pluginTimeoutSeconds] of [
      [LONG_TIMEOUT_MS, 0.01],
      [10, 60],
    ] as const) {
      const held = createLatch();
      let signal: AbortSignal | undefined;
      // On a busy machine, part of the review's time would pass before the handler starts.
      mock.method(performance, "now", () => 0);
      const { result, late } = await run(
        async (_request, context) => {
          context.deny("before");
          signal = context.signal;
          await held.passed;
          context.deny("after");
        },
        timeoutMs,
        pluginTimeoutSeconds,
      );
      const { error: pluginError, denials } = await result;
      mock.restoreAll();
      expect(pluginError?.code).to.equal("GW_PLUGIN_TIMEOUT");
      expect(String(pluginError?.cause)).to.match(/: plugin "one" timed out after 10 ms$/);
      expect(signal?.aborted).to.equal(true);
      expect(signal?.reason).to.equal(pluginError?.cause);
      held.open();
      await until("the late call is reported", () => late.length > 0);
      expect(late).to.deep.equal(["one deny"]);
      expect(denials).to.deep.equal([{ message: "before" }]);
    }
  });

  it("runs a handler after the deadline, but does not wait for its promise", async () => {
    const { result } = await run((_request, { deny }) => deny("certain"), -1);
    const { error: pluginError, denials } = await result;
    expect(pluginError).to.equal(undefined);
    expect(denials).to.deep.equal([{ message: "certain" }]);
    const { result: hanging, steps } = await run(() => new Promise<void>(() => {}), -1);
    const { error: timeout } = await hanging;
    expect(timeout?.code).to.equal("GW_PLUGIN_TIMEOUT");
    expect(String(timeout?.cause)).to.include("had no time left");
    expect(steps).to.deep.equal(["one"]);
  });

  it("reports an invalid call of deny(), even if the handler catches the exception", async () => {
    const { result } = await run((_request, { deny }) => {
      try {
        deny("");
      } catch {
        // Some handlers catch all errors.
      }
    });
    expect((await result).error?.code).to.equal("GW_INVALID_ARGUMENT");
  });

  it("supports timeouts that are longer than the maximum of Node's timers", async () => {
    for (const timeoutMs of [2 ** 31, Infinity]) {
      const wait: Handler = () => new Promise((resolve) => setTimeout(resolve, 5));
      expect(await getPluginError(wait, timeoutMs)).to.equal(undefined);
    }
  });

  it("sets context.deadline to the earlier of the plugin's timeout and the review's deadline", async () => {
    for (const { reviewMs, pluginTimeoutSeconds, expectedMs } of [
      { reviewMs: 600_000, pluginTimeoutSeconds: 200, expectedMs: 200_000 },
      { reviewMs: 300_000, pluginTimeoutSeconds: 500, expectedMs: 300_000 },
      { reviewMs: -300_000, pluginTimeoutSeconds: undefined, expectedMs: 0 },
    ]) {
      let remainingMs = NaN;
      const look: Handler = (_request, { deadline }) => void (remainingMs = deadline - Date.now());
      await (await run(look, reviewMs, pluginTimeoutSeconds)).result;
      expect(remainingMs).to.be.closeTo(expectedMs, 60_000);
    }
  });
});

describe("runHandler(plugin, phase, request, scope) with several matching hooks", () => {
  async function runHooks(phase: "mutate" | "validate", handlers: readonly Handler[], timeoutMs = LONG_TIMEOUT_MS) {
    const hooks = handlers.map((handle) => ({ on: { "v1/pods": ["CREATE"] }, handle }));
    const [loaded] = await loadPlugins([definePlugin({ name: "one", [phase]: hooks } as never)()]);
    if (loaded === undefined) throw new Error("not loaded");
    return runHandler(loaded, phase, podRequest(), { deadline: performance.now() + timeoutMs, observer: {} });
  }

  const values = [undefined, null, 0, "a", true, false, { allowed: false }, [{ op: "add" }], podRequest().object];
  for (const phase of ["mutate", "validate"] as const) {
    it(`reports each return value of ${phase} as it does for a single hook`, async () => {
      const getMessage = async (...returned: unknown[]) => {
        const handlers = returned.map((value) => () => value);
        const { error } = await runHooks(phase, handlers);
        return error && String(error.cause);
      };
      for (const first of values) {
        for (const second of values) {
          const expected = (await getMessage(first)) ?? (await getMessage(second));
          expect(await getMessage(first, second), JSON.stringify([first, second])).to.equal(expected);
        }
      }
    });

    it(`starts no further ${phase} hook after a timeout`, async () => {
      const first = Promise.withResolvers<void>();
      let hasStarted = false;
      const { error } = await runHooks(phase, [() => first.promise, () => void (hasStarted = true)], 1);
      first.resolve();
      await setImmediate();
      expect({ code: error?.code, hasStarted }).to.deep.equal({ code: "GW_PLUGIN_TIMEOUT", hasStarted: false });
    });
  }
});

describe("toPluginError(plugin, cause)", () => {
  it("preserves only the error codes that can occur during a review", async () => {
    const [loadedPlugin] = await loadPlugins([plugin("one", { validate() {} })]);
    const codeOf = (cause: unknown) => toPluginError(loadedPlugin as never, cause).code;
    expect(codeOf(new GatewrightError("GW_CONTEXT_ENDED", ""))).to.equal("GW_CONTEXT_ENDED");
    for (const cause of [new GatewrightError("GW_LISTEN", ""), { code: "GW_CONTEXT_ENDED" }, null]) {
      expect(codeOf(cause)).to.equal("GW_PLUGIN_ERROR");
    }
  });
});
