import { expect } from "chai";
import { describe, it } from "mocha";
import { podRequest } from "../../../test/reviews.ts";
import { BadRequestError } from "../../diagnostics/errors.ts";
import { validateAdmissionReview } from "./envelope.ts";

const LONGEST_NAME = "a".repeat(4_096);
const TOO_LONG = "must NOT have more than 4096 characters";

/** Returns the message with which `validate` rejects the body. Fields whose value is undefined are removed first. */
function getRejection(validate: (body: unknown) => unknown, body: unknown): string | undefined {
  try {
    validate(JSON.parse(JSON.stringify(body)));
    return undefined;
  } catch (error) {
    expect(error).to.be.instanceOf(BadRequestError).and.include({ status: 400 });
    return (error as Error).message;
  }
}

describe("validateAdmissionReview(body)", () => {
  const review = (fields: object, envelope: object = {}) => ({
    apiVersion: "admission.k8s.io/v1",
    kind: "AdmissionReview",
    request: { ...podRequest(), ...fields },
    ...envelope,
  });
  const pods = { group: "", version: "v1", resource: "pods" };

  const accepted: Record<string, object> = {
    v1beta1: review({}, { apiVersion: "admission.k8s.io/v1beta1" }),
    "unknown fields": review({ future: [1], resource: { ...pods, future: 1 }, userInfo: { future: 1 } }, { future: 1 }),
    "null objects": review({ object: null, oldObject: null, options: null }),
    "null in other optional fields": review({ name: null, dryRun: null, subResource: null, requestResource: null }),
    "an empty list among the user's extras, which Go writes as null": review({ userInfo: { extra: { a: null } } }),
    "no name, namespace or username": review({ name: undefined, namespace: undefined, userInfo: {} }),
    "names of the maximum length": review({ uid: LONGEST_NAME, userInfo: { username: LONGEST_NAME } }),
    "an object of any shape": review({ object: { spec: 1, kind: [] } }),
    "null metadata, labels and annotations": review({
      object: { metadata: null },
      oldObject: { metadata: { labels: null, annotations: null } },
    }),
  };
  for (const [what, body] of Object.entries(accepted)) {
    it(`accepts ${what}`, () => {
      expect(getRejection(validateAdmissionReview, body)).to.equal(undefined);
    });
  }

  const rejected: Record<string, unknown> = {
    "the body must be object": [],
    "kind must be AdmissionReview": review({}, { kind: "ConversionReview" }),
    "apiVersion must be admission.k8s.io/v1 or admission.k8s.io/v1beta1": review({}, { apiVersion: "v2" }),
    "request is required": review({}, { request: undefined }),
    "request must be object": review({}, { request: null }),
    "request.uid is required": review({ uid: undefined }),
    "request.operation is required": review({ operation: undefined }),
    "request.operation must be CREATE or UPDATE or DELETE or CONNECT": review({ operation: "create" }),
    "request.kind.group is required": review({ kind: {} }),
    "request.resource.group is required": review({ resource: {} }),
    "request.resource.version must be string": review({ resource: { ...pods, version: 1 } }),
    "request.resource.resource must not be empty": review({ resource: { ...pods, resource: "" } }),
    "request.requestResource.group is required": review({ requestResource: {} }),
    "request.subResource must be string": review({ subResource: ["status"] }),
    "request.namespace must be string": review({ namespace: ["a"] }),
    "request.dryRun must be boolean": review({ dryRun: "false" }),
    "request.object must be object": review({ object: [] }),
    "request.oldObject must be object": review({ oldObject: "" }),
    "request.object.metadata must be object": review({ object: { metadata: "a" } }),
    "request.object.metadata.labels must be object": review({ object: { metadata: { labels: ["a"] } } }),
    "request.oldObject.metadata.annotations must be object": review({ oldObject: { metadata: { annotations: "a" } } }),
    "request.options must be object": review({ options: false }),
    "request.userInfo is required": review({ userInfo: undefined }),
    "request.userInfo.groups must be array": review({ userInfo: { groups: "system:masters" } }),
    "request.userInfo.groups[1] must be string": review({ userInfo: { groups: ["a", 1, 2, 3] } }),
    [`request.uid ${TOO_LONG}`]: review({ uid: `${LONGEST_NAME}a` }),
    [`request.namespace ${TOO_LONG}`]: review({ namespace: `${LONGEST_NAME}a` }),
    [`request.userInfo.username ${TOO_LONG}`]: review({ userInfo: { username: `${LONGEST_NAME}a` } }),
  };
  for (const [message, body] of Object.entries(rejected)) {
    it(`reports that ${message}`, () => {
      expect(getRejection(validateAdmissionReview, body)).to.equal(`invalid AdmissionReview: ${message}`);
    });
  }

  it("quotes no key or value of the body", () => {
    const secret = "c2VjcmV0";
    for (const value of [secret, [secret], { [secret]: secret }, { extra: { [secret]: 1 } }]) {
      for (const field of Object.keys(podRequest())) {
        expect(getRejection(validateAdmissionReview, review({ [field]: value })) ?? "").not.to.include(secret);
      }
    }
  });

  it("stops at the first error", () => {
    const groups = Object.defineProperty([1], 1, { get: () => expect.fail("read the second group") });
    expect(() => validateAdmissionReview(review({ userInfo: { groups } }))).to.throw("groups[0] must be string");
  });

  it("ignores inherited fields, such as those from prototype pollution", () => {
    const request = Object.assign(Object.create({ subResource: {} }) as object, podRequest());
    expect(() => validateAdmissionReview(review({}, { request }))).not.to.throw();
  });
});
