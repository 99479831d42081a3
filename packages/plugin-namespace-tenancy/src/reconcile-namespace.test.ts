import { mock } from "node:test";
import { setImmediate } from "node:timers/promises";
import type { ClusterConnection, KubernetesObject } from "@gatewright/core";
import { startPipeline } from "@gatewright/core/review";
import { admit, updates } from "@gatewright/testing";
import { expect } from "chai";
import * as fc from "fast-check";
import { describe, it } from "mocha";
import { belongsTo, createCluster, namespace, OWNERS } from "../test/objects.ts";
import { getTenants } from "./approvals.ts";
import namespaceTenancy from "./index.ts";
import { ROLE_BINDINGS, ROLES } from "./reads.ts";
import { getSubjectName, type RoleBinding } from "./role-bindings.ts";

const NAMESPACES = "v1/namespaces";
const NAME = "team-a";
const fieldManager = "test";

/** Owner first. There are only a few lists, so that changes often return to an earlier one. */
const TENANTS = [["alice"], ["alice", "bob"], ["carol", "bob"], []];

type Step =
  /** A change that a replica with this clock skew reviews. If it isn't stored, another webhook has denied it. */
  | { type: "change"; tenants: string[]; isStored: boolean; skewMs?: number }
  /** A change without a review. If it has a removal that stands, `remaining` has the expected tenants. */
  | { type: "forge"; tenants: string[]; remaining?: string[] }
  /** Delivers the next event of a watch. */
  | { type: "deliver"; resource: string }
  /** Replaces the leader by the standby replica, whose caches are behind, or by a new one. */
  | { type: "failover" | "restart" };

const toAnnotations = ([owner, ...members]: string[]) =>
  owner === undefined ? { [OWNERS]: "" } : belongsTo([owner], members);

/** Lets all pending work finish. The fake cluster uses no I/O, so this doesn't depend on the machine's load. */
async function settle(): Promise<void> {
  for (let turn = 0; turn < 10; turn++) await setImmediate();
}

/** Starts a replica whose watches hold back each event until the test delivers it. */
async function startReplica(cluster: ClusterConnection) {
  const held = new Map<string, (() => void)[]>();
  let isLagging = true;
  async function* holdBack<T>(resource: string, events: AsyncIterable<T>) {
    for await (const event of events) {
      if (isLagging) await new Promise<void>((resume) => held.set(resource, [...(held.get(resource) ?? []), resume]));
      yield event;
    }
  }
  const leadership = Promise.withResolvers<void>();
  const pipeline = await startPipeline(
    {
      webhooks: {
        "tenancy.example.com": { plugins: [namespaceTenancy({ allowedNames: ["*"], administrators: ["root"] })] },
      },
      cluster: {
        ...cluster,
        watch: async (resource, options) => holdBack(resource, await cluster.watch(resource, options)),
      },
    },
    { started: leadership.promise },
  );
  await settle();
  const setLagging = (value: boolean) => {
    isLagging = value;
    for (const waiting of held.values()) for (const resume of waiting.splice(0)) resume();
  };
  return {
    pipeline,
    lead: leadership.resolve,
    deliver: (resource: string) => held.get(resource)?.shift()?.(),
    setLagging,
    close() {
      setLagging(false);
      return pipeline.close();
    },
  };
}

/** Runs the steps, lets the watches catch up, and expects the owners and members of the last approved change. */
async function expectLastApproved(steps: readonly Step[]): Promise<void> {
  const cluster = createCluster(namespace(NAME));
  let leader = await startReplica(cluster);
  let standby = await startReplica(cluster);
  let expected: string[] = [];
  const get = async () => (await cluster.get(NAMESPACES, NAME)) as KubernetesObject;
  const withTenants = (object: KubernetesObject, tenants: string[]) => ({
    ...object,
    metadata: { ...object.metadata, annotations: toAnnotations(tenants) },
  });
  try {
    leader.lead();
    await settle();
    for (const step of steps) {
      if (step.type === "change") {
        const before = await get();
        const after = withTenants(before, step.tenants);
        mock.timers.enable({ apis: ["Date"], now: Date.now() + (step.skewMs ?? 0) });
        const request = updates(before, after, { user: "root" });
        const { allowed } = await admit(leader.pipeline, request).finally(() => mock.timers.reset());
        if (allowed && step.isStored) {
          await cluster.update(NAMESPACES, after, { fieldManager });
          expected = step.tenants;
        }
      } else if (step.type === "forge") {
        await cluster.update(NAMESPACES, withTenants(await get(), step.tenants), { fieldManager });
        expected = step.remaining ?? expected;
      } else if (step.type === "deliver") {
        leader.deliver(step.resource);
      } else {
        await leader.pipeline.stopReconciling();
        await leader.close();
        const started = await startReplica(cluster);
        if (step.type === "failover") [leader, standby] = [standby, started];
        else leader = started;
        leader.lead();
      }
      await settle();
    }
    leader.setLagging(false);
    await settle();
    await settle();
    expect(getTenants(await get())).to.deep.equal(getTenants(namespace(NAME, toAnnotations(expected))));
    const bindings = (await cluster.list(ROLE_BINDINGS)).items as unknown as RoleBinding[];
    expect(bindings.flatMap(({ subjects = [] }) => subjects.map((subject) => getSubjectName(subject)))).to.have.members(
      expected,
    );
  } finally {
    await leader.close();
    await standby.close();
    await cluster.close();
  }
}

describe("the reconciler of namespace-tenancy with lagging watches", () => {
  const change = (...tenants: string[]): Step => ({ type: "change", tenants, isStored: true });
  const deliver = (resource: string, count = 1): Step[] =>
    Array.from({ length: count }, () => ({ type: "deliver", resource }));
  const ownedByAlice = [change("alice"), ...deliver(ROLES), ...deliver(NAMESPACES), ...deliver(ROLES)];

  it("keeps a member removed if the Namespace watch is behind the Role watch", () =>
    expectLastApproved([
      ...ownedByAlice,
      change("alice", "bob"),
      change("alice"),
      ...deliver(ROLES, 5),
      ...deliver(NAMESPACES),
      ...deliver(ROLES, 5),
    ]));

  it("reverts the forged return of a member whose approval is still in the cache", () =>
    expectLastApproved([
      ...ownedByAlice,
      change("alice", "bob"),
      ...deliver(ROLES),
      ...deliver(NAMESPACES),
      ...deliver(ROLES, 2),
      change("alice"),
      ...deliver(ROLES),
      ...deliver(NAMESPACES),
      { type: "forge", tenants: ["alice", "bob"] },
      ...deliver(ROLES),
      ...deliver(NAMESPACES),
    ]));

  for (const type of ["failover", "restart"] as const) {
    it(`keeps a member removed without a review, after a ${type} to a replica that has seen him`, () =>
      expectLastApproved([
        change("alice", "bob", "carol"),
        ...deliver(ROLES),
        ...deliver(NAMESPACES),
        ...deliver(ROLES),
        { type: "forge", tenants: ["alice", "carol"], remaining: ["alice", "carol"] },
        ...deliver(NAMESPACES),
        { type },
        ...deliver(NAMESPACES),
        ...deliver(ROLES, 2),
      ]));
  }

  it("keeps all owners removed if the cache doesn't show the earlier approval as stored", () =>
    expectLastApproved([change("alice"), change(), ...deliver(ROLES, 2), ...deliver(NAMESPACES, 2)]));

  it("keeps a member removed if the reviewing replica's clock is three minutes behind", () =>
    expectLastApproved([
      change("alice", "bob"),
      ...deliver(ROLES),
      ...deliver(NAMESPACES),
      ...deliver(ROLES),
      { type: "change", tenants: ["alice"], isStored: true, skewMs: -180_000 },
      ...deliver(ROLES, 2),
    ]));

  it("converges on the last approved change after any delays, restarts and clock skew", async () => {
    const step = fc.oneof<fc.WeightedArbitrary<Step>[]>(
      {
        weight: 4,
        arbitrary: fc.record({
          type: fc.constant("change"),
          tenants: fc.constantFrom(...TENANTS),
          isStored: fc.constantFrom(true, true, true, false),
          skewMs: fc.constantFrom(0, -180_000, 180_000),
        }),
      },
      {
        weight: 10,
        arbitrary: fc.record({
          type: fc.constant("deliver"),
          resource: fc.constantFrom(NAMESPACES, NAMESPACES, ROLES, ROLES, ROLES, ROLE_BINDINGS),
        }),
      },
      { weight: 1, arbitrary: fc.record({ type: fc.constantFrom("failover", "restart") }) },
    );
    await fc.assert(fc.property(fc.array(step, { maxLength: 40, size: "max" }), expectLastApproved), {
      numRuns: 100,
    });
  });
});
