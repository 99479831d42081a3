import type { ClusterConnection, Enforcement, KubernetesObject } from "@gatewright/core";
import { admit, createPipeline, type Pipeline, updates } from "@gatewright/testing";
import { waitUntil } from "@gatewright/testing/control-plane";
import { expect } from "chai";
import { afterEach, beforeEach, describe, it } from "mocha";
import { createRecordingLogger } from "../../../core/test/log-recorder.ts";
import { belongsTo, createCluster, MEMBERS, namespace, OWNERS } from "../../test/objects.ts";
import namespaceTenancy from "../index.ts";
import { ROLES } from "../reads.ts";

describe("namespace-tenancy: a namespace that would lose its owners", () => {
  let cluster: ClusterConnection;
  let pipeline: Pipeline | undefined;
  const get = async () => (await cluster.get("v1/namespaces", "team-a")) as KubernetesObject;
  const store = (annotations: Record<string, string>) =>
    cluster.update("v1/namespaces", namespace("team-a", annotations), { fieldManager: "test" });
  const countApprovals = async () => (await cluster.list(ROLES, { namespace: cluster.namespace })).items.length;
  const toWebhooks = (enforcement: Enforcement, config = {}) => ({
    "tenancy.example.com": { enforcement, plugins: [namespaceTenancy({ allowedNames: ["*"], ...config })] },
  });

  /** Replaces all annotations as an administrator, unless the plugin denies it. */
  async function replace(annotations: Record<string, string>, enforcement: Enforcement = "enforce", options = {}) {
    const before = await get();
    const after = { ...before, metadata: { ...before.metadata, annotations } };
    const request = updates(before, after, { user: "root", groups: ["system:masters"], ...options });
    const result = await admit(toWebhooks(enforcement), request, { cluster });
    if (result.allowed) await store(annotations);
    return result;
  }

  beforeEach(async () => {
    cluster = createCluster(namespace("team-a"));
    await replace(belongsTo(["alice"], ["bob"]));
  });
  afterEach(async () => {
    await pipeline?.close();
    await cluster.close();
  });

  it("denies an administrator's update that omits the owners, with the remedy, and approves nothing", async () => {
    const { status } = await replace({ team: "a" });
    expect(status?.message)
      .to.include(`kubectl annotate namespace team-a --overwrite ${OWNERS}= ${MEMBERS}=`)
      .and.include("must keep");
    expect(await replace({ [MEMBERS]: "" })).to.include({ allowed: false });
    expect(await replace({}, "enforce", { subResource: "status" })).to.include({ allowed: false });
    expect(await countApprovals()).to.equal(1);
  });

  it("denies it if the server uses the administrator's credentials", async () => {
    expect(await replace({}, "enforce", { user: await cluster.username() })).to.include({ allowed: false });
  });

  it("allows the omission only in a write to /finalize that completes the namespace's deletion", async () => {
    const active = { ...(await get()), spec: { finalizers: ["kubernetes"] } };
    const terminating = { ...active, metadata: { ...active.metadata, deletionTimestamp: "2026-01-01T00:00:00Z" } };
    const isAllowed = async (before: KubernetesObject, subResource: string, spec = {}, metadata = {}) => {
      const after = { ...before, metadata: { ...before.metadata, annotations: {}, ...metadata }, spec };
      const request = updates(before, after, { user: "root", groups: ["system:masters"], subResource });
      return (await admit(toWebhooks("enforce"), request, { cluster })).allowed;
    };
    const held = { finalizers: ["example.com/held"] };
    expect(await isAllowed(active, "finalize")).to.equal(false);
    expect(await isAllowed(terminating, "status")).to.equal(false);
    expect(await isAllowed(terminating, "finalize", held)).to.equal(false);
    expect(await isAllowed(terminating, "finalize", {}, held)).to.equal(false);
    expect(await isAllowed(terminating, "finalize", { finalizers: [] })).to.equal(true);
  });

  it("denies it in a closed namespace", async () => {
    await store({ [OWNERS]: "[]" });
    expect((await replace({})).status?.message).to.include("--overwrite");
  });

  it("allows empty annotations, and their later removal", async () => {
    expect(await replace({ [OWNERS]: "", [MEMBERS]: "" })).to.include({ allowed: true });
    expect(await replace({})).to.include({ allowed: true });
  });

  it("lets a server that is an administrator remove forged members", async () => {
    await cluster.close();
    cluster = createCluster(namespace("team-a", { [MEMBERS]: '["mallory"]' }));
    const forged = await get();
    pipeline = await createPipeline({ webhooks: toWebhooks("enforce"), cluster });
    await waitUntil(async () => (await get()).metadata?.annotations?.[MEMBERS] === "");
    const request = updates(forged, await get(), { user: await cluster.username(), groups: ["system:masters"] });
    expect(await admit(toWebhooks("enforce"), request, { cluster })).to.include({ allowed: true });
  });

  for (const enforcement of ["warn", "audit"] as const) {
    it(`reports the omission in ${enforcement} mode, and records its approval`, async () => {
      const { allowed, warnings, auditAnnotations } = await replace({}, enforcement);
      expect(allowed).to.equal(true);
      expect(JSON.stringify([warnings, auditAnnotations])).to.include("would lose its owners");
      expect(await countApprovals()).to.equal(2);
    });
  }

  for (const enforcement of ["enforce", "warn"] as const) {
    it(`logs why it ignores the owners once the name is reserved, in ${enforcement} mode`, async () => {
      const log = createRecordingLogger();
      const webhooks = toWebhooks(enforcement, { provisioners: ["system:serviceaccount:team-a:ci"] });
      pipeline = await createPipeline({ webhooks, cluster, log });
      const pattern = /"team-a" are ignored, because "system:serviceaccount:team-a:ci" is in provisioners/;
      const isLogged = () => log.lines.some(({ level, message }) => level === "warn" && pattern.test(message));
      await waitUntil(isLogged, { what: "the warning" });
    });
  }
});
