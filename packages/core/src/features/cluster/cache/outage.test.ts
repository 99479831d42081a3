import { expect } from "chai";
import { afterEach, describe, it } from "mocha";
import { createFakeClock, settled } from "../../../../test/fake-clock.ts";
import { createRecordedCluster } from "../../../../test/recorded-cluster.ts";
import { createScriptedCluster, type ScriptedCluster } from "../../../../test/scripted-cluster.ts";
import { ClusterError } from "../../../diagnostics/errors.ts";
import { silentLogger } from "../../../diagnostics/logger.ts";
import type { HandlerScope } from "../../../plugin/cluster.ts";
import { createScopedCluster } from "../scoped-cluster.ts";
import { type Cache, startCache } from "./cache.ts";
import { OutageError } from "./outage.ts";

const resource = "example.com/v2/widgets";
const failure = (status: number) => new ClusterError("conversion webhook failed", { status, reason: "InternalError" });

describe("the cache of a resource that the API server cannot serve", () => {
  let cache: Cache;
  afterEach(() => cache.close());

  async function start(listed: ScriptedCluster["listed"], { optional = true } = {}) {
    const [source, clock, connection] = [createScriptedCluster(), createFakeClock(), createRecordedCluster()];
    source.listed = listed;
    cache = startCache({ connection: source, resource, optional, clock, log: silentLogger });
    const read = { resource, optional, keep: () => true, selections: [cache.selection] };
    const access = { reads: new Map([[resource, read]]), writes: new Map() };
    const backend = { connection, getCaches: () => [cache], username: connection.username };
    const scope = { assertActive() {}, signal: new AbortController().signal } as unknown as HandlerScope;
    await settled();
    return { source, clock, connection, cluster: createScopedCluster("reader", access, backend)(scope) };
  }

  it("fails reads without a call to the API server, until a list succeeds", async () => {
    const { source, clock, connection, cluster } = await start(failure(500));
    for (const read of [() => cluster.get(resource, "a"), () => cluster.list(resource)]) {
      expect(await read().catch((error: unknown) => error)).to.be.instanceOf(OutageError);
    }
    expect(connection.calls).to.deep.equal([]);
    source.listed = { items: [], resourceVersion: "10" };
    await clock.advance(1_000);
    expect(await cluster.list(resource)).to.deep.equal([]);
  });

  it("is ready after 8 s if the first list gets no response", async () => {
    const { clock } = await start("hang");
    expect(cache.isReady()).to.equal(false);
    await clock.advance(8_001);
    expect(cache.isReady()).to.equal(true);
  });

  it("stays unready after a 404 until discovery confirms that the resource isn't installed", async () => {
    const served = Promise.withResolvers<string[]>();
    const source = { ...createScriptedCluster(), listResources: () => served.promise };
    source.list = () => Promise.reject(failure(404));
    cache = startCache({ connection: source, resource, optional: true, clock: createFakeClock(), log: silentLogger });
    await settled();
    const wasReady = cache.isReady();
    served.resolve([]);
    await settled();
    expect([wasReady, cache.isReady(), cache.isCurrent()]).to.deep.equal([false, true, true]);
  });

  for (const { what, status, optional } of [
    { what: "if the resource is not optional", status: 500, optional: false },
    { what: "if an RBAC permission is missing", status: 403, optional: true },
  ]) {
    it(`stays unready ${what}`, async () => {
      const { clock } = await start(failure(status), { optional });
      await clock.advance(60_000);
      expect(cache.isReady()).to.equal(false);
    });
  }
});
