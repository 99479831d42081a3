import { mock } from "node:test";
import { expect } from "chai";
import { describe, it } from "mocha";
import { createRecordingLogger } from "../../test/log-recorder.ts";
import { plugin, podRequest } from "../../test/reviews.ts";
import { createPipeline } from "./pipeline.ts";

const NAME = "pods.example.com";

describe("createPipeline(options): plugins, from setup to close", () => {
  const recordingPlugin = (name: string, events: string[], parts: object = {}) =>
    plugin(name, {
      validate: (_r, { state, warn }) => warn(`${name}: ${String(state)}`),
      setup: async () => {
        events.push(`setup ${name}`);
        return `state of ${name}`;
      },
      close: (state) => void events.push(`close ${name}: ${String(state)}`),
      ...parts,
    });

  it("calls setup() in order, and close() once in reverse order", async () => {
    const events: string[] = [];
    const pipeline = await createPipeline({
      webhooks: {
        [NAME]: { plugins: [recordingPlugin("a", events), recordingPlugin("b", events)] },
        "x.example.com": { plugins: [recordingPlugin("c", events)] },
      },
    });
    expect(events).to.deep.equal(["setup a", "setup b", "setup c"]);
    const outcome = await pipeline.reviewers.get(`/validate/${NAME}`)?.review(podRequest());
    expect(outcome?.warnings).to.deep.equal(["a: state of a", "b: state of b"]);
    await Promise.all([pipeline.close(), pipeline.close()]);
    await pipeline.close();
    expect(events.slice(3)).to.deep.equal(["close c: state of c", "close b: state of b", "close a: state of a"]);
  });

  it("reports the plugin whose setup() fails, and closes the earlier plugins", async () => {
    const events: string[] = [];
    const cause = new Error("no database");
    const setup = () => Promise.reject(cause);
    const plugins = [
      recordingPlugin("a", events),
      recordingPlugin("b", events, { setup }),
      recordingPlugin("c", events),
    ];
    const error = await createPipeline({ webhooks: { [NAME]: { plugins } } }).catch((e: unknown) => e);
    expect(error).to.include({
      code: "GW_PLUGIN_SETUP",
      message: 'plugin "b" failed in setup(): no database',
      cause,
    });
    expect(events).to.deep.equal(["setup a", "close a: state of a"]);
  });

  it("logs an error of close(), and closes the remaining plugins", async () => {
    const events: string[] = [];
    const log = createRecordingLogger();
    const close = () => Promise.reject(new Error("stuck"));
    const plugins = [recordingPlugin("a", events), recordingPlugin("b", events, { close })];
    const pipeline = await createPipeline({ webhooks: { [NAME]: { plugins } }, log });
    await pipeline.close();
    expect(events.at(-1)).to.equal("close a: state of a");
    expect(log.lines).to.have.length(1);
    expect(log.lines[0]).to.include({ level: "error", plugin: "b", message: "close() failed" });
  });

  it("leaves no timer behind if close() throws at once", async () => {
    const close = () => {
      throw new Error("broken");
    };
    const webhooks = { [NAME]: { plugins: [recordingPlugin("a", [], { close })] } };
    const pipeline = await createPipeline({ webhooks, log: createRecordingLogger() });
    const rejections: unknown[] = [];
    const listeners = process.listeners("unhandledRejection");
    process.removeAllListeners("unhandledRejection").on("unhandledRejection", (error) => rejections.push(error));
    mock.timers.enable({ apis: ["setTimeout"] });
    try {
      await pipeline.close();
      mock.timers.tick(10_000);
      await new Promise((resolve) => setImmediate(resolve));
    } finally {
      mock.timers.reset();
      process.removeAllListeners("unhandledRejection");
      for (const listener of listeners) process.on("unhandledRejection", listener);
    }
    expect(rejections).to.deep.equal([]);
  });

  it("stops waiting for the close() of a plugin after 10 s", async () => {
    const events: string[] = [];
    const log = createRecordingLogger();
    const close = () => new Promise<void>(() => {});
    const plugins = [recordingPlugin("a", events), recordingPlugin("b", events, { close })];
    const pipeline = await createPipeline({ webhooks: { [NAME]: { plugins } }, log });
    mock.timers.enable({ apis: ["setTimeout"] });
    try {
      const closed = pipeline.close();
      await new Promise((resolve) => setImmediate(resolve));
      expect(events.at(-1)).to.equal("setup b");
      mock.timers.tick(10_000);
      await closed;
    } finally {
      mock.timers.reset();
    }
    expect(events.at(-1)).to.equal("close a: state of a");
    expect(log.lines[0]).to.include({ plugin: "b", message: "close() failed" });
  });
});
