import { createFakeCluster } from "@gatewright/testing";
import { expect } from "chai";
import { describe, it } from "mocha";
import { SECOND, startReconciler } from "../../../test/reconcile-fixture.ts";
import { catchError } from "../../../test/test-authority.ts";
import { definePlugin } from "../../plugin/define-plugin.ts";
import type { AnyReconcileHook } from "../../plugin/reconcile-types.ts";
import { createPipeline } from "../../server/pipeline.ts";

const startTask = (handle: AnyReconcileHook["handle"], options?: Parameters<typeof startReconciler>[1]) =>
  startReconciler({ resource: undefined as never, everySeconds: 60, handle }, options);

describe("reconcile: { everySeconds, handle }", () => {
  it("runs at once, and then everySeconds after each success, never twice at a time", async () => {
    const runs: (() => void)[] = [];
    const { clock, close } = await startTask(() => new Promise((resolve) => void runs.push(resolve)));
    await clock.advance(100 * SECOND);
    expect(runs).to.have.length(1);
    runs[0]?.();
    await clock.advance(0);
    await clock.advance(59 * SECOND);
    expect(runs).to.have.length(1);
    await clock.advance(SECOND);
    expect(runs).to.have.length(2);
    runs[1]?.();
    await close();
  });

  it("retries an error with the usual back-off, and then returns to its period", async () => {
    let runs = 0;
    const { clock, close } = await startTask(() => {
      if (++runs < 3) throw new Error("the ledger is down");
    });
    await clock.advance(30 * SECOND);
    expect(runs).to.equal(3);
    await clock.advance(60 * SECOND);
    expect(runs).to.equal(4);
    await close();
  });

  it("runs only on the leader, and at once on the next one", async () => {
    const runs: string[] = [];
    const first = await startTask(() => void runs.push("one"));
    const second = await startTask(() => void runs.push("two"), { connection: first.connection, identity: "two" });
    expect(runs).to.deep.equal(["one"]);
    await first.reconcilers.close();
    await second.clock.advance(20 * SECOND);
    expect(runs).to.deep.equal(["one", "two"]);
    await second.close();
    await first.close();
  });

  const toWebhooks = (reconcile: object) => ({
    "a.example.com": { plugins: [definePlugin({ name: "sweep", reconcile: { handle() {}, ...reconcile } })()] },
  });

  it("needs a cluster, and permission for its Lease", async () => {
    const webhooks = toWebhooks({ everySeconds: 1 });
    expect((await catchError(() => createPipeline({ webhooks }))).message).to.include("needs a cluster for its Lease");
    const pipeline = await createPipeline({ webhooks, cluster: () => createFakeCluster(), reconcile: false });
    await pipeline.close();
    expect(pipeline.policyRules.flatMap(({ resourceNames }) => resourceNames)).to.include("gatewright-sweep");
  });

  for (const reconcile of [{}, { everySeconds: 1, resource: "v1/pods" }, { everySeconds: 1, watches: {} }]) {
    it(`rejects ${JSON.stringify(reconcile)}`, async () => {
      const error = await catchError(() => createPipeline({ webhooks: toWebhooks(reconcile) }));
      expect(error.message).to.include("reconcile must be { resource, handle }, or { everySeconds, handle }");
    });
  }
});
