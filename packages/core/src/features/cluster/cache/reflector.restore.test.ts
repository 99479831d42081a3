import { expect } from "chai";
import { describe, it } from "mocha";
import { settled } from "../../../../test/fake-clock.ts";
import { SECOND, withReflector } from "../../../../test/reflector-fixture.ts";
import { namespace, unreachable } from "../../../../test/scripted-cluster.ts";

const OLDER = "the API server has an older state than the cache";

describe("startReflector(options): Reflector, after a restore of etcd", () => {
  it("lists all objects again if the API server has a lower revision, and logs the reason", () =>
    withReflector(async ({ cluster, clock, names, log, reflector }) => {
      // As numbers, 1000000000000000000001 and 1000000000000000000002 are equal.
      const before = "1000000000000000000002";
      cluster.newest().send("ADDED", namespace("future", before));
      await settled();
      cluster.revision = "1000000000000000000001";
      cluster.listed = { items: [namespace("a", "7")], resourceVersion: cluster.revision };
      cluster.newest().end();
      await clock.advance(SECOND);
      expect(names()).to.deep.equal(["a"]);
      expect(reflector.isCurrent()).to.equal(true);
      expect(cluster.newest().options.resourceVersion).to.equal(cluster.revision);
      const [line] = log.lines.filter(({ level }) => level === "warn");
      expect(line?.message).to.include(OLDER);
      expect(line).to.include({ revision: cluster.revision, before });
    }));

  it("lists all objects again if an event has a lower version", () =>
    withReflector(async ({ cluster, clock, names }) => {
      cluster.listed = { items: [namespace("b", "8")], resourceVersion: "9" };
      cluster.newest().send("BOOKMARK", namespace("", "9"));
      await clock.advance(SECOND);
      expect(names()).to.deep.equal(["b"]);
    }));

  it("lists all objects again after the API server was unreachable, even with a higher revision", () =>
    withReflector(async ({ cluster, clock, names }) => {
      cluster.listed = { items: [namespace("b", "8")], resourceVersion: "2000" };
      const { revision } = cluster;
      cluster.revision = unreachable();
      cluster.newest().fail(unreachable());
      await clock.advance(SECOND);
      cluster.revision = revision;
      await clock.advance(2 * SECOND);
      expect(names()).to.deep.equal(["b"]);
    }));

  it("continues the watch without a list if the versions are not numbers", () =>
    withReflector(async ({ cluster, clock }) => {
      cluster.newest().send("BOOKMARK", namespace("", "b7"));
      await settled();
      cluster.revision = "a1";
      cluster.newest().end();
      await clock.advance(SECOND);
      expect(cluster.newest().options.resourceVersion).to.equal("b7");
      expect(cluster.lists).to.equal(1);
    }));
});
