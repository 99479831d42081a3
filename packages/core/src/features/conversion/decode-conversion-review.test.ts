import { expect } from "chai";
import { describe, it } from "mocha";
import { BadRequestError } from "../../diagnostics/errors.ts";
import type { KubernetesObject } from "../../k8s/object.ts";
import { MAX_LEVELS } from "../../review/wire/complexity.ts";
import { countValues } from "../../review/wire/count-values.ts";
import { decodeConversionReview } from "./decode-conversion-review.ts";

const LONGEST_NAME = "a".repeat(4_096);
const TOO_LONG = "must NOT have more than 4096 characters";

const listOf = (item: string, length: number) => `[${`${item},`.repeat(length - 1)}${item}]`;

describe("decodeConversionReview(body)", () => {
  /** Decodes a review with one Widget for each of these JSON texts. */
  function decodeWidgets(...specs: string[]) {
    const objects = specs.map((spec) => `{"apiVersion":"example.com/v1","kind":"Widget","spec":${spec}}`);
    const request = `{"uid":"u","desiredAPIVersion":"example.com/v2","objects":[${objects.join(",")}]}`;
    const review = `{"apiVersion":"apiextensions.k8s.io/v1","kind":"ConversionReview","request":${request}}`;
    return decodeConversionReview([Buffer.from(review)]);
  }

  for (const [limit, spec] of [
    ["1000 levels", `${"[".repeat(MAX_LEVELS)}${"]".repeat(MAX_LEVELS)}`],
    ["1572864 values", listOf("0", 1.5 * 2 ** 20)],
  ] as const) {
    it(`accepts a small object beside one with more than ${limit}`, () => {
      const { request, findExceededLimit } = decodeWidgets(spec, "{}");
      expect(findExceededLimit(request.objects[1] as KubernetesObject)).to.equal(undefined);
    });
  }

  it("accepts an object with exactly the maximum number of values", () => {
    const overhead = countValues(Buffer.from('{"apiVersion":"","kind":"","spec":0}')).total;
    const { request, findExceededLimit } = decodeWidgets(listOf("0", 1.5 * 2 ** 20 - overhead));
    expect(findExceededLimit(request.objects[0] as KubernetesObject)).to.equal(undefined);
  });

  it("also counts large integers that aren't written out", () => {
    expect(() => decodeWidgets(listOf("1e20", 2 ** 18 + 1))).to.throw(BadRequestError, "large integers");
  });

  it("rejects a review with too many large integers, instead of rounding them", () => {
    expect(() => decodeWidgets(listOf("9007199254740993", 2 ** 18 + 1)))
      .to.throw(BadRequestError, "the body has more than 262144 large integers")
      .with.property("status", 413);
  });
});

describe("the envelope of a ConversionReview", () => {
  const decode = (body: unknown) => decodeConversionReview([Buffer.from(JSON.stringify(body))]);
  const widget = { apiVersion: "example.com/v1", kind: "Widget", metadata: { name: "a" } };
  const review = (fields: object, envelope: object = {}) => ({
    apiVersion: "apiextensions.k8s.io/v1",
    kind: "ConversionReview",
    request: { uid: "a", desiredAPIVersion: "example.com/v2", objects: [widget], ...fields },
    ...envelope,
  });

  it("accepts v1beta1, unknown fields, an empty list and objects without metadata", () => {
    for (const body of [
      review({ future: 1 }, { apiVersion: "apiextensions.k8s.io/v1beta1", response: {} }),
      review({ objects: [] }),
      review({ objects: [undefined, null].map((metadata) => ({ ...widget, metadata })) }),
    ]) {
      expect(decode(body).request.uid).to.equal("a");
    }
  });

  const rejected: Record<string, unknown> = {
    "kind must be ConversionReview": review({}, { kind: "AdmissionReview" }),
    "apiVersion must be apiextensions.k8s.io/v1 or apiextensions.k8s.io/v1beta1": review({}, { apiVersion: "v1" }),
    "request.desiredAPIVersion is required": review({ desiredAPIVersion: undefined }),
    "request.objects must be array": review({ objects: {} }),
    "request.objects[1].kind is required": review({ objects: [widget, { apiVersion: "v1" }, {}] }),
    "request.objects[0].metadata must be object": review({ objects: [{ ...widget, metadata: "a" }] }),
    [`request.uid ${TOO_LONG}`]: review({ uid: `${LONGEST_NAME}a` }),
    [`request.desiredAPIVersion ${TOO_LONG}`]: review({ desiredAPIVersion: `${LONGEST_NAME}a` }),
  };
  for (const [message, body] of Object.entries(rejected)) {
    it(`reports that ${message}`, () => {
      expect(() => decode(body))
        .to.throw(BadRequestError)
        .that.includes({ status: 400, message: `invalid ConversionReview: ${message}` });
    });
  }
});
