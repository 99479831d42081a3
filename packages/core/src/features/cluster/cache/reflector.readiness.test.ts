import { expect } from "chai";
import { describe, it } from "mocha";
import { MINUTE, SECOND, withReflector } from "../../../../test/reflector-fixture.ts";
import { expired, type ScriptedCluster, unreachable } from "../../../../test/scripted-cluster.ts";
import { ClusterError } from "../../../diagnostics/errors.ts";

type Fixture = Parameters<Parameters<typeof withReflector>[0]>[0];

const failure = (status: number) => new ClusterError("the watch failed", { status, reason: "" });

/** Advances the clock in steps of 100 ms, and returns the distinct values of `isReady()` in order of appearance. */
async function observeReadiness(
  { clock, reflector }: Fixture,
  milliseconds: number,
  beforeStep = () => {},
): Promise<boolean[]> {
  const seen = new Set<boolean>();
  for (let elapsed = 0; elapsed < milliseconds; elapsed += 100) {
    beforeStep();
    await clock.advance(100);
    seen.add(reflector.isReady());
  }
  return [...seen];
}

describe("the readiness of a reflector for one namespace", () => {
  const selection = { namespace: "shop" };

  it("stays ready after its Role is deleted, but doesn't serve stale objects", () =>
    withReflector(
      async (fixture) => {
        await fixture.clock.advance(MINUTE);
        fixture.cluster.listed = failure(403);
        fixture.cluster.opened = failure(403);
        fixture.cluster.newest().end();
        expect(await observeReadiness(fixture, MINUTE)).to.deep.equal([true]);
        expect([fixture.reflector.isCurrent(), fixture.reflector.isStale()]).to.deep.equal([false, true]);
      },
      undefined,
      { selection },
    ));

  it("remembers a 403 during other failures, until a watch works", () =>
    withReflector(
      async ({ cluster, clock, reflector }) => {
        await clock.advance(MINUTE);
        cluster.opened = failure(500);
        await clock.advance(MINUTE);
        expect(reflector.wasForbidden()).to.equal(true);
        cluster.opened = "ok";
        await clock.advance(MINUTE);
        cluster.newest().end();
        await clock.advance(SECOND);
        expect(reflector.wasForbidden()).to.equal(false);
      },
      (cluster) => (cluster.opened = failure(403)),
      { selection },
    ));

  it("is never ready if watching is forbidden from the start", () =>
    withReflector(
      async (fixture) => void expect(await observeReadiness(fixture, MINUTE)).to.deep.equal([false]),
      (cluster) => (cluster.opened = failure(403)),
      { selection },
    ));
});

describe("the readiness of a reflector whose lists succeed", () => {
  for (const optional of [false, true]) {
    const resource = optional ? "an optional resource" : "a required resource";

    it(`is unready while watching ${resource} is forbidden, and ready once it's allowed`, () =>
      withReflector(
        async (fixture) => {
          expect(await observeReadiness(fixture, MINUTE)).to.deep.equal([false]);
          fixture.cluster.opened = "ok";
          expect(await observeReadiness(fixture, 11 * SECOND)).to.include(true);
        },
        (cluster) => (cluster.opened = failure(403)),
        { optional },
      ));

    it(`becomes unready after the permission to watch ${resource} is revoked`, () =>
      withReflector(
        async (fixture) => {
          await fixture.clock.advance(MINUTE);
          fixture.cluster.opened = failure(403);
          fixture.cluster.newest().end();
          expect(await observeReadiness(fixture, 10 * SECOND)).to.deep.equal([true]);
          expect(await observeReadiness(fixture, MINUTE)).to.deep.equal([false]);
        },
        undefined,
        { optional },
      ));
  }

  const brokenWatches: Record<string, (cluster: ScriptedCluster) => void> = {
    "is rejected with 405": (cluster) => {
      cluster.opened = failure(405);
      cluster.newest().end();
    },
    "gets no response": (cluster) => {
      cluster.opened = "hang";
      cluster.newest().end();
    },
    "ends immediately": (cluster) => cluster.newest().end(),
    "fails with 410 as its first event": (cluster) => cluster.newest().fail(expired()),
  };
  for (const [what, breakWatch] of Object.entries(brokenWatches)) {
    it(`becomes unready if every watch ${what}`, () =>
      withReflector(async (fixture) => {
        await observeReadiness(fixture, 11 * SECOND, () => breakWatch(fixture.cluster));
        expect(await observeReadiness(fixture, MINUTE, () => breakWatch(fixture.cluster))).to.deep.equal([false]);
      }));

    it(`stays ready if every watch of an optional resource ${what}`, () =>
      withReflector(
        async (fixture) => {
          expect(await observeReadiness(fixture, MINUTE, () => breakWatch(fixture.cluster))).to.deep.equal([true]);
        },
        undefined,
        { optional: true },
      ));
  }

  const interruptions: Record<string, (cluster: ScriptedCluster) => void> = {
    "times out": (cluster) => cluster.newest().end(),
    "expires with 410": (cluster) => cluster.newest().fail(expired()),
    "is silent": () => {},
  };
  for (const [what, interrupt] of Object.entries(interruptions)) {
    it(`stays ready and current if a healthy watch ${what}`, () =>
      withReflector(async (fixture) => {
        const expectCurrent = () => expect(fixture.reflector.isCurrent()).to.equal(true);
        for (let round = 0; round < 3; round++) {
          expect(await observeReadiness(fixture, MINUTE, expectCurrent)).to.deep.equal([true]);
          interrupt(fixture.cluster);
        }
      }));
  }

  it("stays ready while the API server restarts within 5 s", () =>
    withReflector(async (fixture) => {
      const { cluster, clock } = fixture;
      await clock.advance(MINUTE);
      const { listed, revision } = cluster;
      cluster.listed = cluster.revision = unreachable();
      cluster.newest().fail(unreachable());
      expect(await observeReadiness(fixture, 5 * SECOND)).to.deep.equal([true]);
      Object.assign(cluster, { listed, revision });
      expect(await observeReadiness(fixture, MINUTE)).to.deep.equal([true]);
    }));

  it("is current but not ready between the first list and the start of the watch", () =>
    withReflector(
      async ({ reflector }) => {
        expect([reflector.isCurrent(), reflector.isReady()]).to.deep.equal([true, false]);
      },
      (cluster) => (cluster.opened = "hang"),
    ));
});

describe("the readiness of a reflector whose resource breaks", () => {
  for (const [isThirdParty, statuses, expected] of [
    [true, [404, 429, 500, 503], [true]],
    [true, [0, 401, 403], [true, false]],
    [false, [404, 429, 500], [true, false]],
  ] as const) {
    for (const status of statuses) {
      const outcome = expected.length === 1 ? "stays ready" : "becomes unready";
      it(`${outcome} after status ${status} for a ${isThirdParty ? "custom" : "built-in"} resource`, () =>
        withReflector(
          async (fixture) => {
            const { cluster, reflector, names } = fixture;
            cluster.listed = cluster.revision = failure(status);
            cluster.newest().end();
            expect(await observeReadiness(fixture, MINUTE)).to.deep.equal(expected);
            expect([reflector.isStale(), names()]).to.deep.equal([true, ["a"]]);
          },
          undefined,
          { isThirdParty },
        ));
    }
  }

  it("doesn't take one error before a slow first list for a broken resource", () =>
    withReflector(
      async ({ cluster, clock, reflector }) => {
        cluster.listed = "hang";
        for (const milliseconds of [0, SECOND, 20 * SECOND]) {
          await clock.advance(milliseconds);
          expect([reflector.isUnserved(), reflector.getOutage()]).to.deep.equal([false, undefined]);
        }
      },
      (cluster) => (cluster.listed = failure(500)),
      { isThirdParty: true },
    ));

  it("stays ready if only the watch of a custom resource fails, but not in a later partition", () =>
    withReflector(
      async (fixture) => {
        const { cluster } = fixture;
        cluster.opened = failure(429);
        cluster.newest().end();
        expect(await observeReadiness(fixture, MINUTE)).to.deep.equal([true]);
        cluster.listed = cluster.revision = unreachable();
        expect((await observeReadiness(fixture, MINUTE)).at(-1)).to.equal(false);
      },
      undefined,
      { isThirdParty: true },
    ));
});
