import { setImmediate } from "node:timers/promises";
import type { AdmissionRequest, ClusterConnection, KubernetesObject } from "@gatewright/core";
import { createPipeline, creates, type Pipeline } from "@gatewright/testing";
import { expect } from "chai";
import { afterEach, beforeEach, describe, it } from "mocha";
import { belongsTo, CREATOR, createCluster, namespace } from "../test/objects.ts";
import namespaceTenancy from "./index.ts";
import { ROLES } from "./reads.ts";

describe("namespace-tenancy: approvals for forged reviews", () => {
  let cluster: ClusterConnection;
  let pipeline: Pipeline;
  beforeEach(async () => {
    cluster = createCluster();
    const webhooks = { "tenancy.example.com": { plugins: [namespaceTenancy({ allowedNames: ["*"] })] } };
    pipeline = await createPipeline({ webhooks, cluster, reconcile: false });
  });
  afterEach(async () => {
    await pipeline.close();
    await cluster.close();
  });

  const listRoles = async () => (await cluster.list(ROLES, { namespace: cluster.namespace })).items;
  const valid = { name: "team-a", uid: "0ab1c2d3", creationTimestamp: "2026-01-01T00:00:00Z" };
  const create = creates(namespace("team-a"), { user: "root", groups: ["system:masters"] });

  /** Sends the review of an administrator's write to the validating webhook, without the checks of an API server. */
  async function forge(annotations: Record<string, string>, metadata: object = {}, oldObject?: KubernetesObject) {
    const object = namespace("team-a", annotations, { ...valid, ...metadata });
    const request = { ...create, object, ...(oldObject && { operation: "UPDATE", oldObject }) } as AdmissionRequest;
    const reviewer = [...pipeline.reviewers.values()].find(({ endpoint }) => endpoint.phase === "validate");
    return (await reviewer?.review(request))?.kind;
  }

  const alice = belongsTo(["alice"]);
  const long = "1".repeat(250_000);
  const stored = namespace("team-a", {}, { ...valid, resourceVersion: long });
  for (const [what, send] of [
    ["a creator of 250 KB", () => forge({ ...alice, [CREATOR]: long })],
    ["owners of 250 KB", () => forge(belongsTo([long]))],
    ["members of 250 KB", () => forge(belongsTo(["alice"], [long]))],
    ["a name of 250 KB", () => forge(alice, { name: long })],
    ["a uid of 250 KB", () => forge(alice, { uid: long })],
    ["a resourceVersion of 250 KB", () => forge(alice, {}, stored)],
    ["no name, because the server would never delete the approval", () => forge(alice, { name: "" })],
  ] as const) {
    it(`denies a review with ${what}`, async () => {
      expect(await send()).to.equal("deny");
      expect(await listRoles()).to.deep.equal([]);
    });
  }

  it("keeps a pending approval under 1 KB with the longest owners, members and creator", async () => {
    const names = ["名".repeat(8_000)];
    expect(await forge({ ...belongsTo(names, names), [CREATOR]: "名".repeat(4_096) })).to.equal("allow");
    const [role] = await listRoles();
    expect(Buffer.byteLength(JSON.stringify(role))).to.be.below(1_000);
  });

  it("limits concurrent reviews to 2,000 pending approvals, plus 3 reserved for a stored namespace", async () => {
    await Promise.all(Array.from({ length: 2_100 }, (_, index) => forge({ ...alice, [CREATOR]: `user-${index}` })));
    expect(await listRoles()).to.have.length(2_000);
    // The cache gets the Roles in the next turn of the event loop.
    await setImmediate();
    const invented = namespace("team-a", {}, { ...valid, resourceVersion: "1" });
    expect(await forge(alice, {}, invented)).to.equal("deny");
    // The reserve needs the uid of the stored namespace, not only its name.
    const existing = await cluster.create("v1/namespaces", namespace("team-a"), { fieldManager: "test" });
    expect(await forge(alice, {}, invented)).to.equal("deny");
    const { uid } = existing.metadata ?? {};
    await Promise.all(Array.from({ length: 10 }, (_, index) => forge(belongsTo([`user-${index}`]), { uid }, existing)));
    expect(await listRoles()).to.have.length(2_003);
  });
});
