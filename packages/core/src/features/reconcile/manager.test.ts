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

/** Checks the three series of `gatewright_reconcile_total`. */
async function expectResults(
  metric: (name: string) => Promise<number[] | undefined>,
  { success, requeueAfter, error }: Record<"success" | "requeueAfter" | "error", number>,
): Promise<void> {
  expect(await metric("total")).to.deep.equal([success, requeueAfter, error]);
}

describe("startControllers(plugins, backend, options): ControllerManager", () => {
  it("reconciles all objects at startup, and then each changed object", async () => {
    const { handle, takeRecorded } = createRecordingReconciler();
    const { connection, close } = await startReconciler({ handle });
    expect(takeRecorded()).to.have.members(["default", "shop"]);
    await connection.create("v1/namespaces", namespace("ice"), asTest);
    await settled();
    expect(takeRecorded()).to.deep.equal(["ice"]);
    await connection.update("v1/namespaces", namespace("shop", { team: "a" }), asTest);
    await settled();
    expect(takeRecorded()).to.deep.equal(["shop"]);
    await connection.delete("v1/namespaces", "ice");
    await settled();
    expect(takeRecorded()).to.deep.equal(["ice is gone"]);
    await close();
  });

  it("aborts the signal only when the server stops leading, even if the call has failed", async () => {
    const signals = new Map<string, AbortSignal>();
    const { close } = await startReconciler({
      handle({ name }, { signal }) {
        signals.set(name, signal);
        if (name === "shop") throw new Error("one of two calls failed");
      },
    });
    const aborted = [...signals].filter(([, signal]) => signal.aborted).map(([name]) => name);
    await close();
    expect(aborted).to.deep.equal([]);
    expect([signals.get("default")?.aborted, signals.get("shop")?.aborted]).to.deep.equal([true, true]);
  });

  it("passes the frozen object of the cache and the context to the handler", async () => {
    const observed: unknown[] = [];
    const { connection, close } = await startReconciler({
      async handle(request, context) {
        if (request.name !== "shop") return;
        observed.push({
          isCachedObject: request.object === (await context.cluster.get("v1/namespaces", "shop")),
          isFrozen: Object.isFrozen(request.object),
          config: context.config,
          state: context.state,
          username: await context.cluster.username(),
          isAborted: context.signal.aborted,
        });
        await context.cluster.create("v1/configmaps", configMap("shop", "made"));
      },
    });
    expect(observed).to.deep.equal([
      {
        isCachedObject: true,
        isFrozen: true,
        config: undefined,
        state: undefined,
        username: "gatewright",
        isAborted: false,
      },
    ]);
    expect(await connection.get("v1/configmaps", "made", { namespace: "shop" })).to.not.equal(undefined);
    await close();
  });

  it("reconciles the objects that `watches` returns for the old and the new state of an object", async () => {
    const { handle, takeRecorded } = createRecordingReconciler();
    const watches = {
      "v1/configmaps": ({ name, object }: { name: string; object: unknown }) => {
        const { team } = object as { team?: string };
        // A result without a name must be ignored.
        if (name === "unmapped") return { name: undefined };
        // The label `team` names the Namespace. Duplicates must result in a single call.
        return [{ name: team }, { name: team }];
      },
    };
    const objects = [namespace("shop"), configMap("shop", "a", "old-team")];
    const connection = createFakeCluster({ namespace: "default", objects });
    const { close } = await startReconciler({ handle, watches }, { connection });
    expect(takeRecorded()).to.have.members(["default", "shop", "old-team is gone"]);
    await connection.create("v1/configmaps", configMap("shop", "unmapped"), asTest);
    await connection.update("v1/configmaps", configMap("shop", "a", "shop"), asTest);
    await settled();
    expect(takeRecorded()).to.have.members(["old-team is gone", "shop"]);
    await connection.delete("v1/configmaps", "a", { namespace: "shop" });
    await settled();
    expect(takeRecorded()).to.deep.equal(["shop"]);
    await close();
  });

  describe("if `watches` returns a namespace for a cluster-scoped object", () => {
    const watches = { "v1/configmaps": ({ name }: { name: string }) => ({ name, namespace: "shop" }) };

    it("finds the object, and keeps a made-up key", async () => {
      const { handle, takeRecorded } = createRecordingReconciler();
      const { connection, close } = await startReconciler({ handle, watches });
      takeRecorded();
      for (const name of ["default", "all"]) await connection.create("v1/configmaps", configMap("shop", name), asTest);
      await settled();
      expect(takeRecorded()).to.deep.equal(["default", "shop/all is gone"]);
      await close();
    });

    it("doesn't report a deletion while the object is on its way to the cache", async () => {
      const { handle, takeRecorded } = createRecordingReconciler();
      const cluster = createFakeCluster({ namespace: "default", objects: [namespace("shop")] });
      const { promise: caughtUp, resolve: catchUp } = Promise.withResolvers();
      const watch: typeof cluster.watch = async (resource, options) => {
        const events = await cluster.watch(resource, options);
        return (async function* () {
          if (resource === "v1/namespaces") await caughtUp;
          yield* events;
        })();
      };
      const { clock, close } = await startReconciler({ handle, watches }, { connection: { ...cluster, watch } });
      takeRecorded();
      await cluster.create("v1/namespaces", namespace("ice"), asTest);
      await cluster.create("v1/configmaps", configMap("shop", "ice"), asTest);
      await settled();
      catchUp(undefined);
      await settled();
      await clock.advance(6 * SECOND);
      expect(takeRecorded()).to.deep.equal(["ice"]);
      await close();
    });
  });

  it("reconciles an object one last time when `reads` starts to ignore it", async () => {
    const { handle, takeRecorded } = createRecordingReconciler();
    const connection = createFakeCluster({ namespace: "default", objects: [namespace("shop", { ignored: "" })] });
    const { close } = await startReconciler({ handle }, { connection });
    for (const ignored of ["1", "2"]) {
      await connection.update("v1/namespaces", namespace("default", { ignored }), asTest);
      await settled();
    }
    expect(takeRecorded()).to.deep.equal(["default", "default is gone"]);
    await close();
  });

  it("logs a warning, and does not report a deletion, if `reads` throws for an object", async () => {
    const { handle, takeRecorded } = createRecordingReconciler();
    const connection = createFakeCluster({ namespace: "default", objects: [namespace("shop", { broken: "" })] });
    const { log, close } = await startReconciler({ handle }, { connection });
    expect(takeRecorded()).to.deep.equal(["default"]);
    const [line] = log.lines.filter(({ level }) => level === "warn");
    expect(String(line?.["err"])).to.include("failed for the object shop: Error: a bug");
    await close();
  });

  it("logs one error if a function in `watches` throws, and continues", async () => {
    const { handle, takeRecorded } = createRecordingReconciler();
    const watches = {
      "v1/configmaps": () => {
        throw new Error("no labels");
      },
    };
    const { connection, log, close } = await startReconciler({ handle, watches });
    takeRecorded();
    for (const name of ["a", "b"]) {
      await connection.create("v1/configmaps", configMap("shop", name), asTest);
    }
    await connection.update("v1/namespaces", namespace("shop", { team: "a" }), asTest);
    await settled();
    expect(takeRecorded()).to.deep.equal(["shop"]);
    const errors = log.lines.filter(({ level }) => level === "error");
    expect(errors.map(({ message }) => message)).to.deep.equal([
      "reconcile.watches threw an error; objects that depend on this one are not reconciled",
    ]);
    await close();
  });

  it("retries errors with growing delays, and reconciles again after requeueAfterSeconds", async () => {
    let failing = true;
    const calls: string[] = [];
    const { connection, clock, log, metric, close } = await startReconciler({
      handle({ name }) {
        calls.push(name);
        if (name === "default") return { requeueAfterSeconds: 600 };
        if (failing) throw new Error("not now");
        return undefined;
      },
    });
    await clock.advance(10 * SECOND);
    // The delay begins with 5 ms and doubles: ten retries in ten seconds.
    expect(calls.filter((name) => name === "shop")).to.have.length(11);
    await expectResults(metric, { success: 0, requeueAfter: 1, error: 11 });
    const warnings = log.written().filter(({ level }) => level === "warn");
    expect(warnings).to.have.length(1);
    expect(warnings[0]).to.include({
      plugin: "quota",
      object: "shop",
      message: "reconcile failed; retrying",
    });
    failing = false;
    await clock.advance(20 * SECOND);
    await expectResults(metric, { success: 1, requeueAfter: 1, error: 11 });
    await clock.advance(580 * SECOND);
    await expectResults(metric, { success: 1, requeueAfter: 2, error: 11 });
    // The delay begins with 5 ms again.
    failing = true;
    await connection.update("v1/namespaces", namespace("shop", { team: "a" }), asTest);
    await clock.advance(SECOND);
    // Eight more calls fail within that second: at 0, 5, 15, 35, 75, 155, 315 and 635 ms.
    await expectResults(metric, { success: 1, requeueAfter: 2, error: 11 + 8 });
    expect(log.written().filter(({ level }) => level === "warn")).to.have.length(2);
    await close();
  });

  it("reports metrics for running, waiting and finished calls", async () => {
    const release = Promise.withResolvers<void>();
    const { clock, metric, close } = await startReconciler({ handle: () => release.promise });
    expect(await metric("leader")).to.deep.equal([1]);
    expect(await metric("active")).to.deep.equal([1]);
    expect(await metric("queue_depth")).to.deep.equal([1]);
    await clock.advance(5 * SECOND);
    release.resolve();
    await settled();
    expect(await metric("active")).to.deep.equal([0]);
    expect(await metric("queue_depth")).to.deep.equal([0]);
    await expectResults(metric, { success: 2, requeueAfter: 0, error: 0 });
    expect(await metric("seconds_total")).to.deep.equal([5]);
    await close();
    expect(await metric("leader")).to.deep.equal([0]);
  });
});
