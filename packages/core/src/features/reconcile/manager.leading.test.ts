import { createFakeCluster } from "@gatewright/testing";
import { expect } from "chai";
import { describe, it } from "mocha";
import { settled } from "../../../test/fake-clock.ts";
import {
  asTest,
  configMap,
  createRecordingReconciler,
  namespace,
  SECOND,
  startReconciler,
} from "../../../test/reconcile-fixture.ts";
import type { KubernetesObject } from "../../k8s/object.ts";
import type { ClusterConnection } from "../../plugin/connection.ts";
import type { ReconcileContext } from "../../plugin/reconcile-types.ts";

type Fixture = Awaited<ReturnType<typeof startReconciler>>;

describe("startControllers(plugins, backend, options): the leader", () => {
  for (const [how, endLeadership] of Object.entries({
    "the Lease is lost": async ({ connection, clock }: Fixture) => {
      const lease = await connection.get("coordination.k8s.io/v1/leases", "gatewright-quota", {
        namespace: "default",
      });
      const spec = { ...(lease?.spec as object), holderIdentity: "two" };
      await connection.update("coordination.k8s.io/v1/leases", { ...lease, spec } as KubernetesObject, asTest);
      // The leader notices the new holder at its next renewal, which is due within 2 s.
      await clock.advance(3 * SECOND);
    },
    "the server is closed": async ({ reconcilers }: Fixture) => {
      // Only start the shutdown here. The test awaits it at the end.
      void reconcilers.close();
      await settled();
    },
  })) {
    it(`aborts running handlers if ${how}, fails their cluster calls, and records no result`, async () => {
      const errorCodes: string[] = [];
      let calls = 0;
      const fixture = await startReconciler({
        async handle({ name }, { signal, cluster }: ReconcileContext<unknown, unknown, Record<string, unknown>>) {
          calls++;
          await new Promise((resolve) => signal.addEventListener("abort", resolve));
          for (const callCluster of [
            () => cluster.create("v1/configmaps", configMap(name, "late")),
            () => cluster.get("v1/namespaces", name),
          ]) {
            try {
              await callCluster();
            } catch (error) {
              errorCodes.push(String((error as { code?: unknown }).code));
            }
          }
          throw signal.reason;
        },
      });
      await endLeadership(fixture);
      expect(errorCodes).to.deep.equal(["GW_RECONCILE_ENDED", "GW_RECONCILE_ENDED"]);
      expect(calls).to.equal(1);
      // An aborted call counts as none of the results success, requeue_after and error.
      expect(await fixture.metric("total")).to.deep.equal([0, 0, 0]);
      expect(await fixture.metric("leader")).to.deep.equal([0]);
      expect((await fixture.connection.list("v1/configmaps")).items).to.deep.equal([]);
      await fixture.close();
    });
  }

  it("throws for a call to the cluster after the handler has ended", async () => {
    let leakedCluster: ReconcileContext<unknown, unknown, Record<string, unknown>>["cluster"] | undefined;
    const { close } = await startReconciler({
      handle(_request, { cluster }) {
        leakedCluster = cluster;
      },
    });
    expect(() => leakedCluster?.get("v1/namespaces", "shop"))
      .to.throw("await all promises")
      .with.property("code", "GW_CONTEXT_ENDED");
    await close();
  });

  it("reconciles objects only on the server with the Lease, and all of them on the next leader", async () => {
    const [firstRecorder, secondRecorder] = [createRecordingReconciler(), createRecordingReconciler()];
    const first = await startReconciler({ handle: firstRecorder.handle });
    const { connection } = first;
    const second = await startReconciler({ handle: secondRecorder.handle }, { connection, identity: "two" });
    await connection.create("v1/namespaces", namespace("ice"), asTest);
    await settled();
    // The fixture starts with the Namespaces `default` and `shop`.
    expect(firstRecorder.takeRecorded()).to.have.members(["default", "shop", "ice"]);
    expect(secondRecorder.takeRecorded()).to.deep.equal([]);
    expect([await first.metric("leader"), await second.metric("leader")]).to.deep.equal([[1], [0]]);
    await first.close();
    // A standby server retries every 2 s plus jitter, so it has acquired the released Lease after 5 s.
    await second.clock.advance(5 * SECOND);
    expect(secondRecorder.takeRecorded()).to.have.members(["default", "shop", "ice"]);
    await second.close();
  });

  it("becomes the leader and reconciles only after the caches are filled", async () => {
    const { handle, seen } = createRecordingReconciler();
    const cluster = createFakeCluster({ namespace: "default" });
    const listed = Promise.withResolvers<void>();
    const connection: ClusterConnection = {
      ...cluster,
      list: async (resource, options) => {
        await listed.promise;
        return cluster.list(resource, options);
      },
    };
    const { metric, close } = await startReconciler({ handle }, { connection });
    expect(await metric("leader")).to.deep.equal([0]);
    listed.resolve();
    await settled();
    expect(await metric("leader")).to.deep.equal([1]);
    expect(seen).to.deep.equal(["default"]);
    await close();
  });
});
