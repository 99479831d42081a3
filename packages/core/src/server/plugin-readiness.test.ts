import { expect } from "chai";
import { describe, it } from "mocha";
import { createRecordingLogger } from "../../test/log-recorder.ts";
import { loadPlugins, plugin } from "../../test/reviews.ts";
import { createLatch } from "../../test/servers.ts";
import { createReadiness } from "./plugin-readiness.ts";

const validate = () => {};

describe("createReadiness(plugins, getStaleReads): () => Promise<string[]>", () => {
  it("passes the state to ready(), names the plugins that return false or throw, and logs their errors", async () => {
    const log = createRecordingLogger();
    const states: unknown[] = [];
    const plugins = await loadPlugins(
      [
        plugin("silent", { validate }),
        plugin("yes", { validate, ready: () => true }),
        plugin("no", { validate, ready: (state) => (states.push(state), false) }),
        plugin("later-no", { validate, ready: async () => false }),
        plugin("throws", {
          validate,
          ready: () => {
            throw new Error("broken");
          },
        }),
        plugin("rejects", { validate, ready: () => Promise.reject(new Error("broken")) }),
      ],
      log,
    );
    const started = plugins.map((loadedPlugin) => ({ ...loadedPlugin, state: `state of ${loadedPlugin.name}` }));
    const unready = createReadiness(started, () => []);
    expect(await unready()).to.deep.equal(["no", "later-no", "throws", "rejects"]);
    expect(states).to.deep.equal(["state of no"]);
    expect(log.lines.map(({ level, plugin: name }) => `${level} ${String(name)}`)).to.deep.equal([
      "error throws",
      "error rejects",
    ]);
  });

  it("names a plugin whose ready() hangs, without calling it again until it ends", async () => {
    const held = createLatch();
    let asked = 0;
    const plugins = await loadPlugins([
      plugin("hangs", {
        validate,
        ready: async () => {
          asked++;
          await held.passed;
          return true;
        },
      }),
      plugin("yes", { validate, ready: () => true }),
    ]);
    const unready = createReadiness(plugins, () => []);
    const both = Promise.all([unready(), unready()]);
    expect(await both).to.deep.equal([["hangs"], ["hangs"]]);
    expect(asked).to.equal(1);
    held.open();
    expect(await unready()).to.deep.equal([]);
    expect(await unready()).to.deep.equal([]);
    expect(asked).to.equal(2);
  });
});
