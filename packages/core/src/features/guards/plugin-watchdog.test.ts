import { mock } from "node:test";
import { setImmediate as nextTurn } from "node:timers/promises";
import { expect } from "chai";
import { afterEach, describe, it } from "mocha";
import { silentLogger } from "../../diagnostics/logger.ts";
import { TerminatedError } from "../../plugin/watchdog-types.ts";
import { PluginWatchdog } from "./plugin-watchdog.ts";

// test/e2e/src/watchdog has the tests with real terminations.
describe("PluginWatchdog", () => {
  afterEach(async () => {
    mock.restoreAll();
    await nextTurn();
  });

  const start = (watchdog: PluginWatchdog, user = "alice") => watchdog.watch({ user }, () => {});
  const terminate = (watchdog: PluginWatchdog) => {
    const call = start(watchdog, "mallory");
    call.terminated(new TerminatedError("a", []), "");
    return call;
  };
  const timeOut = (watchdog: PluginWatchdog, times: number): void => {
    for (let count = 0; count < times; count++) start(watchdog).timedOut();
  };

  it("closes the circuit breaker after a minute, however often the sender retries", () => {
    let now = 0;
    mock.method(performance, "now", () => now);
    const watchdog = new PluginWatchdog(silentLogger);
    terminate(watchdog);
    for (now of [0, 30_000, 59_999]) expect(() => start(watchdog, "mallory")).to.throw("circuit breaker");
    now = 60_001;
    start(watchdog, "mallory");
  });

  it("reports a deadlock at the third timeout after a termination, until a handler settles", () => {
    const watchdog = new PluginWatchdog(silentLogger);
    const older = start(watchdog);
    terminate(watchdog);
    older.settled();
    timeOut(watchdog, 2);
    expect(watchdog.isDeadlocked()).to.equal(false);
    timeOut(watchdog, 1);
    expect(watchdog.isDeadlocked()).to.equal(true);
    start(watchdog).settled();
    expect(watchdog.isDeadlocked()).to.equal(false);
  });

  it("doesn't count handlers that time out because they were waiting during the stall", () => {
    const watchdog = new PluginWatchdog(silentLogger);
    const waiting = [1, 2, 3, 4].map(() => start(watchdog));
    terminate(watchdog);
    for (const call of waiting) call.timedOut();
    expect(watchdog.isDeadlocked()).to.equal(false);
  });

  it("ignores the late timeout of a terminated handler once the plugin has recovered", () => {
    const watchdog = new PluginWatchdog(silentLogger);
    const terminated = terminate(watchdog);
    start(watchdog).settled();
    terminated.timedOut();
    timeOut(watchdog, 3);
    expect(watchdog.isDeadlocked()).to.equal(false);
  });
});
