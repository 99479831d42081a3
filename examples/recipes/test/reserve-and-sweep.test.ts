import type { ServiceMock } from "@gatewright/core";
import { createFakeCluster, createPipeline, creates, reconcile } from "@gatewright/testing";
import { expect } from "chai";
import { afterEach, beforeEach, describe, it } from "mocha";
import { createLedger } from "../src/reserve-and-sweep.mock.ts";
import plugin from "../src/reserve-and-sweep.ts";

const claim = (metadata: object) => ({
  apiVersion: "v1",
  kind: "PersistentVolumeClaim",
  metadata: { name: "data", namespace: "shop", ...metadata },
});
const createCluster = () =>
  createFakeCluster({
    objects: ["kube-system", "shop"].map((name) => ({ apiVersion: "v1", kind: "Namespace", metadata: { name } })),
  });

describe("reserve-and-sweep", () => {
  let cluster: ReturnType<typeof createCluster>;
  let mock: ReturnType<typeof createLedger>;
  beforeEach(() => {
    cluster = createCluster();
    mock = createLedger(() => 2);
  });
  afterEach(() => cluster.close());

  /** Calls the validator directly, so that nothing replaces the claim's uid. */
  async function review(metadata: object): Promise<string> {
    const plugins = [{ plugin: plugin(), services: { ledger: mock.ledger } }];
    const pipeline = await createPipeline({ webhooks: { "a.example.com": { plugins } }, cluster, reconcile: false });
    const [reviewer = expect.fail()] = pipeline.reviewers.values();
    const request = Object.assign(creates(claim({})), { object: claim(metadata) });
    const { errors, denials } = await reviewer.review(request);
    await pipeline.close();
    return errors.length > 0 ? "error" : denials.length > 0 ? "denied" : "allowed";
  }

  async function sweep(ageSeconds: number, ledger: ServiceMock = mock.ledger, inCluster = cluster): Promise<string[]> {
    for (const reservation of mock.reservations.values()) reservation.ageSeconds = ageSeconds;
    await reconcile(plugin(), { cluster: inCluster, services: { ledger } });
    return [...mock.reservations.values()].map(({ uid }) => uid);
  }

  it("reserves once if it's called twice for a claim, even for the last volume", async () => {
    const results: string[] = [];
    for (const uid of ["a", "a", "b", "b", "c"]) results.push(await review({ uid }));
    expect(results).to.deep.equal(["allowed", "allowed", "allowed", "allowed", "denied"]);
  });

  it("keeps the fields of a forged request out of the ledger", async () => {
    for (const forged of [{ name: ["a"] }, { name: "a".repeat(254) }, { uid: "a/b" }, { uid: undefined }]) {
      expect(await review({ uid: "a", ...forged })).to.equal("error");
    }
    expect(mock.reservations.size).to.equal(0);
  });

  it("spares a reservation for 3 minutes", async () => {
    await review({ uid: "a" });
    expect(await sweep(179)).to.deep.equal(["a"]);
    expect(await sweep(180)).to.deep.equal([]);
  });

  it("releases the other reservations if the ledger fails for one", async () => {
    for (const uid of ["a", "b"]) await review({ uid });
    const ledger: ServiceMock = (request) =>
      request.url.endsWith("/a") ? new Response(null, { status: 500 }) : mock.ledger(request);
    expect(await sweep(180, ledger)).to.deep.equal(["a"]);
  });

  it("never releases another cluster's reservation", async () => {
    await review({ uid: "a" });
    const other = createCluster();
    expect(await sweep(180, mock.ledger, other).finally(() => other.close())).to.deep.equal(["a"]);
  });
});
