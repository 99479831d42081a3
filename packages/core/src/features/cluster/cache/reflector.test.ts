import { expect } from "chai";
import { describe, it } from "mocha";
import { settled } from "../../../../test/fake-clock.ts";
import { MINUTE, SECOND, withReflector } from "../../../../test/reflector-fixture.ts";
import { expired, namespace, type ScriptedCluster, unreachable } from "../../../../test/scripted-cluster.ts";
import { ClusterError } from "../../../diagnostics/errors.ts";
import type { ObjectList } from "../../../plugin/connection.ts";

describe("startReflector(options): Reflector", () => {
  it("lists objects, and then watches them", () =>
    withReflector(async ({ cluster, reflector, names, store }) => {
      expect(reflector.isSynced()).to.equal(true);
      expect(reflector.isStale()).to.equal(false);
      const watch = cluster.newest();
      expect(watch.options.resourceVersion).to.equal("10");
      expect(watch.options.timeoutSeconds).to.be.within(300, 600);
      watch.send("ADDED", namespace("b", "11"));
      watch.send("MODIFIED", { ...namespace("a", "12"), spec: { changed: true } });
      watch.send("DELETED", namespace("b", "13"));
      await settled();
      expect(names()).to.deep.equal(["a"]);
      expect(store.get("a")?.spec).to.deep.equal({ changed: true });
      expect(cluster.lists).to.equal(1);
    }));

  it("retries the first list with growing delays, and logs one warning", () =>
    withReflector(
      async ({ cluster, clock, reflector, log }) => {
        await clock.advance(3 * MINUTE);
        expect(reflector.isSynced()).to.equal(false);
        expect(reflector.isStale()).to.equal(true);
        expect(cluster.lists).to.be.within(20, 40);
        expect(log.lines.filter(({ level }) => level === "warn")).to.have.length(1);
        cluster.listed = { items: [], resourceVersion: "10" };
        await clock.advance(15 * SECOND);
        expect(reflector.isSynced()).to.equal(true);
        expect(reflector.isStale()).to.equal(false);
      },
      (cluster) => {
        cluster.listed = unreachable();
      },
    ));

  const notFound = new ClusterError("no such resource", { status: 404, reason: "NotFound" });

  it("is empty and current while an optional resource is removed, and lists it again after 5 s", () =>
    withReflector(
      async ({ cluster, clock, reflector, names, log }) => {
        cluster.listed = cluster.revision = notFound;
        await clock.advance(MINUTE);
        cluster.newest().end();
        for (let seconds = 0; seconds < 60; seconds++) {
          await clock.advance(SECOND);
          expect([names(), reflector.isCurrent(), reflector.isInstalled()]).to.deep.equal([[], true, false]);
        }
        expect(cluster.lists).to.be.within(11, 14);
        expect(log.lines.map(({ level }) => level)).to.deep.equal(["info"]);
        cluster.listed = { items: [namespace("b", "20")], resourceVersion: "20" };
        await clock.advance(5 * SECOND);
        expect([names(), reflector.isInstalled()]).to.deep.equal([["b"], true]);
      },
      undefined,
      { optional: true },
    ));

  for (const { what, optional, served } of [
    { what: "not optional", optional: false, served: [] },
    { what: "listed in discovery", optional: true, served: ["namespaces"] },
  ]) {
    it(`is stale after a 404 if the resource is ${what}`, () =>
      withReflector(
        async ({ clock, reflector }) => {
          await clock.advance(MINUTE);
          expect([reflector.isSynced(), reflector.isStale()]).to.deep.equal([false, true]);
        },
        (cluster) => Object.assign(cluster, { listed: notFound, served }),
        { optional },
      ));
  }

  it("is not current if the list took 5 s", () => {
    const listed = Promise.withResolvers<ObjectList>();
    return withReflector(
      async ({ clock, cluster, reflector }) => {
        await clock.advance(5 * SECOND);
        listed.resolve({ items: [namespace("a", "7")], resourceVersion: "10" });
        await settled();
        expect(reflector.isSynced()).to.equal(true);
        expect(reflector.isCurrent()).to.equal(false);
        expect(cluster.watches).to.have.length(1);
      },
      (cluster) => {
        cluster.listed = listed.promise;
        cluster.opened = "hang";
      },
    );
  });

  it("resumes the watch from the last event after a connection reset", () =>
    withReflector(async ({ cluster, clock, reflector, names }) => {
      cluster.newest().send("ADDED", namespace("b", "11"));
      await settled();
      cluster.newest().fail(unreachable());
      await clock.advance(SECOND);
      expect(cluster.watches).to.have.length(2);
      expect(cluster.newest().options.resourceVersion).to.equal("11");
      expect(reflector.isStale()).to.equal(false);
      cluster.newest().send("ADDED", namespace("c", "12"));
      await settled();
      expect(names()).to.deep.equal(["a", "b", "c"]);
      expect(cluster.lists).to.equal(1);
    }));

  for (const [what, fail] of Object.entries({
    "an expired revision at the start of a watch": (cluster: ScriptedCluster) => {
      cluster.opened = expired();
      cluster.newest().fail(unreachable());
    },
    "an expired revision in an event": (cluster: ScriptedCluster) => cluster.newest().fail(expired()),
    "an invalid object in an event": (cluster: ScriptedCluster) =>
      cluster.newest().send("ADDED", { apiVersion: "v1", kind: "Namespace", metadata: {} }),
  })) {
    it(`lists all objects again after ${what}`, () =>
      withReflector(async ({ cluster, clock, names }) => {
        cluster.listed = { items: [namespace("z", "20")], resourceVersion: "21" };
        fail(cluster);
        await clock.advance(SECOND);
        cluster.opened = "ok";
        await clock.advance(5 * SECOND);
        expect(names()).to.deep.equal(["z"]);
        expect(cluster.newest().options.resourceVersion).to.equal("21");
      }));
  }

  it("lists immediately if the API server no longer has the revision, and then retries with delays", () =>
    withReflector(async ({ cluster, clock }) => {
      cluster.opened = unreachable();
      cluster.newest().fail(unreachable());
      await clock.advance(40 * SECOND);
      cluster.opened = expired();
      const watchesBeforeExpiry = cluster.watches.length;
      while (cluster.watches.length === watchesBeforeExpiry) await clock.advance(SECOND / 10);
      await clock.advance(SECOND / 2);
      expect(cluster.lists).to.equal(2);
      const watchesAfterList = cluster.watches.length;
      await clock.advance(MINUTE);
      expect(cluster.watches.length - watchesAfterList).to.be.within(8, 14);
      cluster.opened = "ok";
    }));

  it("aborts a watch without a response after 15 s", () =>
    withReflector(
      async ({ cluster, clock }) => {
        await clock.advance(16 * SECOND);
        expect(cluster.watches[0]?.options.signal.aborted).to.equal(true);
        expect(cluster.watches.length).to.equal(2);
      },
      (cluster) => {
        cluster.opened = "hang";
      },
    ));

  it("waits before it restarts watches that end immediately", () =>
    withReflector(async ({ cluster, clock }) => {
      const before = cluster.watches.length;
      for (let second = 0; second < 120; second++) {
        cluster.newest().end();
        await clock.advance(SECOND);
      }
      expect(cluster.watches.length - before).to.be.within(5, 20);
    }));

  it("becomes stale if each watch opens and then fails, and current if one stays open", () =>
    withReflector(async ({ cluster, clock, reflector }) => {
      for (let step = 0; step < 300; step++) {
        cluster.newest().fail(new ClusterError("etcd is down", { status: 500, reason: "InternalError" }));
        await clock.advance(100);
        if (step > 110) expect(reflector.isStale(), `after ${step * 100} ms`).to.equal(true);
      }
      await clock.advance(12 * SECOND);
      expect(reflector.isCurrent()).to.equal(true);
    }));

  it("waits as long as Retry-After says", () =>
    withReflector(
      async ({ cluster, clock }) => {
        await clock.advance(29 * SECOND);
        expect(cluster.lists).to.equal(1);
        await clock.advance(2 * SECOND);
        expect(cluster.lists).to.equal(2);
      },
      (cluster) => {
        const details = { status: 429, reason: "TooManyRequests", retryAfterSeconds: 30 };
        cluster.listed = new ClusterError("not now", details);
      },
    ));

  it("starts no watch if the first list arrives after close()", () => {
    const list = Promise.withResolvers<ObjectList>();
    return withReflector(
      async ({ reflector, cluster }) => {
        const closing = reflector.close();
        list.resolve({ items: [], resourceVersion: "10" });
        await closing;
        expect(cluster.watches).to.have.length(0);
      },
      (cluster) => {
        cluster.listed = list.promise;
      },
    );
  });
});
