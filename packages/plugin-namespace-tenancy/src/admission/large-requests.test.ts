import { createWebhooks } from "@gatewright/core";
import { createRequest } from "@gatewright/core/k8s";
import { expect } from "chai";
import { describe, it } from "mocha";
import { belongsTo, CREATOR, createCluster, namespace, OWNERS } from "../../test/objects.ts";
import namespaceTenancy from "../index.ts";
import { getOwnership } from "../ownership.ts";
import { getSubjectName } from "../role-bindings.ts";
import { keepOwners, setOwner } from "./mutate-namespace.ts";
import { findChanges } from "./namespace-changes.ts";
import { reviewNamespace } from "./review-namespace.ts";

describe("namespace-tenancy: large and forged requests", () => {
  const userInfo = { username: "alice" };
  const owned = namespace("team-a", belongsTo(["alice"]));

  for (const metadata of [
    { name: [{}] },
    { uid: [{}] },
    { resourceVersion: [{}] },
    { annotations: { [CREATOR]: [{}] } },
  ]) {
    it(`throws for a Namespace with the metadata ${JSON.stringify(metadata)}`, async () => {
      const forged = namespace("team-a", {}, metadata);
      const context = { config: { administrators: [] } } as never;
      expect(() => setOwner({ object: forged, userInfo }, context)).to.throw(TypeError, "wrong type");
      for (const [object, oldObject] of [
        [forged, owned],
        [owned, forged],
      ] as const) {
        const write = { object, oldObject, userInfo };
        expect(() => keepOwners(write, context)).to.throw(TypeError, "wrong type");
        expect(await reviewNamespace(write as never, context).catch(String)).to.include("wrong type");
      }
    });
  }

  it("checks the length of the owners before it parses them", () => {
    const ownership = getOwnership(namespace("team-a", { [OWNERS]: "[".repeat(8_193) }));
    expect(ownership).to.have.property("why").that.includes("it has 8193 characters");
  });

  it("doesn't convert a subject's list to text", () => {
    expect(() => getSubjectName({ kind: "Group", name: [["a"]] as never })).to.throw(TypeError);
    expect(() => getSubjectName({ kind: "ServiceAccount", name: "a", namespace: [["a"]] as never })).to.throw(
      TypeError,
    );
  });

  const withFields = (fieldsV1: unknown) =>
    namespace("team-a", {}, { managedFields: [{ manager: "gatewright-namespace-tenancy", fieldsV1 }] });

  it("doesn't take the characters of a string or the items of a list for managed fields", () => {
    for (const [before, after] of [
      ["ab", "ab"],
      [[{}], { 0: {} }],
      [{ 0: {} }, [{}]],
    ]) {
      expect(findChanges(withFields(before), withFields(after), []).protectedFields).to.deep.equal([
        "metadata.managedFields",
      ]);
    }
  });

  it("reads only the old managed fields that the new object has", () => {
    const before = {
      "f:kept": {},
      get "f:removed"() {
        throw new Error("was read");
      },
    };
    expect(findChanges(withFields(before), withFields({ "f:kept": {} }), []).protectedFields).to.deep.equal([]);
  });

  it("compares an old spec of any depth", () => {
    const spec = JSON.parse(`${"[".repeat(10_000)}${"]".repeat(10_000)}`);
    expect(findChanges({ ...owned, spec }, owned, []).protectedFields).to.deep.equal(["spec.finalizers"]);
  });

  for (const prefix of ["openshift.io/", "tenancy.gatewright.dev/"]) {
    it(`builds no more denials than the server shows for labels in ${prefix}`, async () => {
      const labels = Object.fromEntries(Array.from({ length: 1_000 }, (_, index) => [prefix + index, ""]));
      let denials = 0;
      const webhooks = await createWebhooks({
        webhooks: { "plugins.gatewright.dev": { plugins: [namespaceTenancy({ allowedNames: ["*"] })] } },
        cluster: createCluster(),
        log: "silent",
        aroundHandler: ({ context }, next) => next({ ...context, deny: () => void denials++ }),
      });
      const object = namespace("team-a", belongsTo(["alice"]), { labels });
      const request = createRequest({
        operation: "CREATE",
        resource: "v1/namespaces",
        object,
        oldObject: null,
        userInfo,
      });
      await webhooks.review("/validate/plugins.gatewright.dev", request);
      await webhooks.close();
      expect(denials).to.equal(101);
    });
  }
});
