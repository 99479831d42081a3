import { mock } from "node:test";
import { type ClusterConnection, definePlugin, type KubernetesObject, type Plugin } from "@gatewright/core";
import { admit, createPipeline, creates, type Pipeline, updates } from "@gatewright/testing";
import { expect } from "chai";
import { afterEach, beforeEach, describe, it } from "mocha";
import { belongsTo, CREATOR, createCluster, namespace } from "../../test/objects.ts";
import namespaceTenancy from "../index.ts";
import { reserveNamespace } from "./namespace-limit.ts";

const limit = 3;
const limitReached =
  /cannot create namespace "[^"]+": user "alice" already has 3 of at most 3 namespaces \([a-z0-9-]+, [a-z0-9-]+, [a-z0-9-]+\)$/;

describe("maxNamespacesPerOwner", () => {
  let cluster: ClusterConnection;
  const replicas: Pipeline[] = [];

  const start = async (...otherPlugins: Plugin[]) => {
    const plugins = [namespaceTenancy({ allowedNames: ["*"], maxNamespacesPerOwner: limit }), ...otherPlugins];
    const webhooks = { "namespaces.example.com": { plugins } };
    const replica = await createPipeline({ webhooks, cluster, reconcile: false });
    replicas.push(replica);
    return replica;
  };
  beforeEach(() => {
    // Stop the clock, because reservations expire.
    mock.timers.enable({ apis: ["Date"], now: Date.now() });
    cluster = createCluster();
  });
  afterEach(async () => {
    mock.timers.reset();
    for (const replica of replicas.splice(0)) await replica.close();
    await cluster.close();
  });

  const create = (replica: Pipeline, name: string, facts: object = {}) =>
    admit(replica, creates(namespace(name), facts));
  it("allows exactly maxNamespacesPerOwner namespaces of 10 simultaneous requests", async () => {
    const replica = await start();
    const all = await Promise.all(Array.from({ length: 10 }, (_, index) => create(replica, `team-${index}`)));
    const rejected = all.filter(({ allowed }) => !allowed);
    expect(rejected).to.have.length(10 - limit);
    for (const { status } of rejected) expect(status?.message).to.match(limitReached);
    // Each owner has a separate limit.
    expect((await create(replica, "team-bob", { user: "bob" })).allowed).to.equal(true);
  });

  it("denies a tenant's namespace without a creator, because it wouldn't be counted", async () => {
    // The validator sees the same object as for a user who sets the owners and bypasses the mutating webhook.
    const removeCreator = definePlugin({
      name: "remove-creator",
      mutate: {
        on: { "v1/namespaces": ["CREATE"] },
        handle: ({ object }) => void Reflect.deleteProperty(object.metadata.annotations ?? {}, CREATOR),
      },
    });
    const { status } = await create(await start(removeCreator()), "a");
    expect(status?.message).to.include(`annotation ${CREATOR} is missing`);
  });

  it("does not count names that are too long for a namespace", async () => {
    const replica = await start();
    for (const letter of "abc") await create(replica, letter.repeat(64));
    expect((await create(replica, "d")).allowed).to.equal(true);
  });

  it("counts names of the maximum length", async () => {
    const replica = await start();
    for (const letter of "abc") await create(replica, letter.repeat(63));
    expect((await create(replica, "d")).status?.message).to.match(limitReached);
  });

  it("does not count namespaces that no longer have owners", async () => {
    for (const name of ["a", "b", "c"]) {
      await cluster.create("v1/namespaces", namespace(name, { [CREATOR]: "alice" }), { fieldManager: "test" });
    }
    expect((await create(await start(), "d")).allowed).to.equal(true);
  });

  it("does not count namespaces whose creator was changed without the webhook's approval", async () => {
    const replica = await start();
    const options = { fieldManager: "test" };
    const createdBy = (creator: string, stored: KubernetesObject) => ({
      ...stored,
      metadata: { ...stored.metadata, annotations: { ...belongsTo(["bob"]), [CREATOR]: creator } },
    });
    const approved: KubernetesObject[] = [];
    for (const name of ["a", "b", "c"]) {
      const stored = await cluster.create("v1/namespaces", namespace(name), options);
      await admit(replica, updates(stored, createdBy("bob", stored), { groups: ["system:masters"] }));
      approved.push(await cluster.update("v1/namespaces", createdBy("bob", stored), options));
    }
    await replica.reconcile();
    for (const stored of approved) await cluster.update("v1/namespaces", createdBy("alice", stored), options);
    expect((await create(await start(), "d")).allowed).to.equal(true);
  });

  it("counts a namespace that was allowed, but not created, for five seconds", async () => {
    const replica = await start();
    for (const name of ["a", "b", "c"]) await create(replica, name);
    mock.timers.tick(5_000);
    expect((await create(replica, "d")).allowed).to.equal(false);
    mock.timers.tick(1);
    expect((await create(replica, "d")).allowed).to.equal(true);
  });

  it("forgets the oldest reservations above 10,000, so that forged reviews can't fill the memory", async () => {
    const time = Date.now();
    const reservations = new Map(
      Array.from({ length: 10_002 }, (_, index) => [`n${index}`, { creatorHash: "", time }]),
    );
    const config = { maxNamespacesPerOwner: limit, administrators: [], provisioners: [] };
    const context = { state: { reservations }, config, cluster: { list: () => [] } };
    const write = { object: namespace("a", belongsTo(["alice"])), userInfo: { username: "alice" }, dryRun: true };
    await reserveNamespace("a", write as never, context as never);
    expect(reservations.size).to.equal(10_000);
    expect(reservations.keys().next().value).to.equal("n2");
  });

  it("counts existing namespaces, and counts a repeated request once", async () => {
    for (const name of ["a", "b"]) {
      await cluster.create("v1/namespaces", namespace(name, { ...belongsTo(["alice", "bob"]), [CREATOR]: "alice" }), {
        fieldManager: "test",
      });
    }
    const replica = await start();
    expect((await create(replica, "c")).allowed).to.equal(true);
    // A client can send the same request again.
    expect((await create(replica, "c")).allowed).to.equal(true);
    expect((await create(replica, "d")).status?.message).to.match(limitReached);
    // The API server will respond that the namespace already exists.
    expect((await create(replica, "a")).allowed).to.equal(true);
  });

  it("doesn't count the repeated creation of a namespace that somebody else created", async () => {
    await cluster.create("v1/namespaces", namespace("shared", belongsTo(["alice"])), { fieldManager: "test" });
    const replica = await start();
    await create(replica, "shared");
    for (const name of ["a", "b", "c"]) expect((await create(replica, name)).allowed, name).to.equal(true);
    expect((await create(replica, "shared")).status).to.include({ code: 409, reason: "AlreadyExists" });
  });

  it("denies dry runs above the limit, but does not count dry runs", async () => {
    const replica = await start();
    for (let count = 0; count <= limit; count++) {
      const { allowed } = await create(replica, `dry-${count}`, { dryRun: true });
      expect(allowed).to.equal(true);
    }
    for (const name of ["a", "b", "c"]) {
      const annotations = { ...belongsTo(["alice"]), [CREATOR]: "alice" };
      await cluster.create("v1/namespaces", namespace(name, annotations), { fieldManager: "test" });
    }
    const { status } = await create(await start(), "d", { dryRun: true });
    expect(status?.message).to.match(limitReached);
  });

  it("counts a namespace for the creator, not for the later owners", async () => {
    const replica = await start();
    for (const name of ["a", "b", "c"]) {
      const { object } = await create(replica, name);
      const given = structuredClone(object) as ReturnType<typeof namespace>;
      Object.assign(given.metadata.annotations, belongsTo([`invented-${name}`], ["alice"]));
      expect((await admit(replica, updates(object as never, given))).allowed).to.equal(true);
      await cluster.create("v1/namespaces", given, { fieldManager: "test" });
    }
    const other = await start();
    expect((await create(other, "d")).status?.message).to.match(limitReached);
    expect((await create(other, "e", { user: "invented-a" })).allowed).to.equal(true);
  });

  it("does not limit provisioners and administrators", async () => {
    const plugins = [namespaceTenancy({ allowedNames: ["*"], maxNamespacesPerOwner: 1, provisioners: ["portal"] })];
    const webhooks = { "namespaces.example.com": { plugins } };
    const replica = await createPipeline({ webhooks, cluster, reconcile: false });
    replicas.push(replica);
    for (const facts of [{ user: "portal" }, { user: "root", groups: ["system:masters"] }]) {
      for (const name of ["a", "b"]) {
        const request = creates(namespace(name, belongsTo(["alice"])), facts);
        expect((await admit(replica, request)).allowed).to.equal(true);
      }
    }
  });
});
