import { expect } from "chai";
import { describe, it } from "mocha";
import { settled } from "../../../../test/fake-clock.ts";
import { MINUTE, SECOND, withReflector } from "../../../../test/reflector-fixture.ts";
import { namespace, unreachable } from "../../../../test/scripted-cluster.ts";

describe("startReflector(options): Reflector, without events", () => {
  it("continues its watch while only bookmarks arrive", () =>
    withReflector(async ({ cluster, clock, reflector }) => {
      for (let minute = 1; minute <= 5; minute++) {
        await clock.advance(MINUTE);
        expect(reflector.isCurrent()).to.equal(true);
        cluster.newest().send("BOOKMARK", namespace("", String(100 + minute)));
        await settled();
      }
      expect(cluster.watches).to.have.length(1);
    }));

  it("restarts a watch after 75 s without events, without a new list", () =>
    withReflector(async ({ cluster, clock, reflector, log }) => {
      for (let watch = 1; watch <= 8; watch++) {
        const silent = cluster.newest();
        await clock.advance(60 * SECOND);
        expect(silent.options.signal.aborted).to.equal(false);
        await clock.advance(15 * SECOND);
        expect(silent.options.signal.aborted).to.equal(true);
        expect(cluster.watches).to.have.length(watch + 1);
        expect(cluster.lists).to.equal(1);
        expect(reflector.isCurrent()).to.equal(true);
      }
      expect(log.written()).to.deep.equal([]);
    }));

  it("is stale if the API server does not respond to the new watch", () =>
    withReflector(async ({ cluster, clock, reflector }) => {
      cluster.opened = "hang";
      await clock.advance(84 * SECOND);
      expect(reflector.isStale()).to.equal(false);
      await clock.advance(2 * SECOND);
      expect(reflector.isStale()).to.equal(true);
    }));

  it("is not current after 2 s without a connection, is stale after 10 s, and recovers without a new list", () =>
    withReflector(async ({ cluster, clock, reflector, log }) => {
      cluster.opened = unreachable();
      cluster.newest().fail(unreachable());
      await clock.advance(SECOND);
      expect(reflector.isCurrent()).to.equal(true);
      await clock.advance(2 * SECOND);
      expect(reflector.isCurrent()).to.equal(false);
      await clock.advance(6 * SECOND);
      expect(reflector.isStale()).to.equal(false);
      await clock.advance(2 * SECOND);
      expect(reflector.isStale()).to.equal(true);
      cluster.opened = "ok";
      await clock.advance(15 * SECOND);
      expect(reflector.isStale()).to.equal(false);
      expect(reflector.isCurrent()).to.equal(true);
      expect(cluster.lists).to.equal(1);
      cluster.newest().send("ADDED", namespace("b", "30"));
      await settled();
      expect(log.lines.map(({ level }) => level).filter((level) => level !== "debug")).to.deep.equal(["warn", "info"]);
    }));

  it("reconnects within a second after a long connection, even after many interruptions", () =>
    withReflector(async ({ cluster, clock, reflector }) => {
      for (let restart = 0; restart < 10; restart++) {
        cluster.opened = unreachable();
        cluster.newest().fail(unreachable());
        await clock.advance(20 * SECOND);
        cluster.opened = "ok";
        await clock.advance(MINUTE);
        expect(reflector.isStale()).to.equal(false);
      }
      const { length } = cluster.watches;
      cluster.newest().fail(unreachable());
      await clock.advance(SECOND);
      expect(cluster.watches).to.have.length(length + 1);
      expect(cluster.lists).to.equal(1);
    }));
});
