import { expect } from "chai";
import * as fc from "fast-check";
import { describe, it } from "mocha";
import { createReview, podRequest } from "../../../test/reviews.ts";
import { BadRequestError } from "../../diagnostics/errors.ts";
import { MAX_LEVELS, MAX_VALUES } from "./complexity.ts";
import { decodeReview } from "./decode-review.ts";

const decode = (text: string) => decodeReview([Buffer.from(text)]);

/** Returns a review with these fields in its request. A field whose value is undefined is removed. */
function reviewBodyWith(fields: object, envelope: object = {}): string {
  const kind = "AdmissionReview";
  const request = { ...podRequest(), ...fields };
  return JSON.stringify({ apiVersion: "admission.k8s.io/v1", kind, request, ...envelope });
}

/** Returns a JSON list that repeats an item. */
const listOf = (item: string, count: number): string => `[${`${item},`.repeat(count - 1)}${item}]`;
/** Counts the values of a JSON text as `docs/limits.md` defines it. */
const countValues = (json: string): number => json.replaceAll(/"[^"]*"/g, "").replaceAll(/[^,:[{]/g, "").length;
const tooManyLargeIntegers = listOf("9007199254740993", 2 ** 18 + 1);

describe("decodeReview(body): DecodedReview", () => {
  for (const apiVersion of ["admission.k8s.io/v1", "admission.k8s.io/v1beta1"] as const) {
    it(`reads ${apiVersion}`, () => {
      const decoded = decode(createReview({}, apiVersion));
      const request = podRequest();
      expect(decoded).to.deep.include({ apiVersion, request, digits: new Map() });
    });
  }

  describe("request.dryRun", () => {
    const deleteOptions = { dryRun: ["All"] };
    const eviction = { subResource: "eviction", object: { kind: "Eviction", deleteOptions } };
    const cases: Record<string, [fields: object, dryRun: boolean]> = {
      "an Eviction with deleteOptions.dryRun": [eviction, true],
      "such an Eviction that is too complex to review": [
        { ...eviction, object: { deleteOptions, deep: JSON.parse("[".repeat(MAX_LEVELS) + "]".repeat(MAX_LEVELS)) } },
        true,
      ],
      "a dry run of an Eviction without the flag": [{ ...eviction, object: {}, dryRun: true }, true],
      "an empty flag": [{ ...eviction, object: { deleteOptions: { dryRun: [] } } }, false],
      "a flag that isn't a list": [{ ...eviction, object: { deleteOptions: { dryRun: "All" } } }, false],
      "null as deleteOptions": [{ ...eviction, object: { deleteOptions: null } }, false],
      "the flag in another subresource": [{ ...eviction, subResource: "binding" }, false],
      "the flag in another operation": [{ ...eviction, operation: "UPDATE", oldObject: {} }, false],
      "the flag in another group": [
        { ...eviction, resource: { group: "a.io", version: "v1", resource: "pods" } },
        false,
      ],
      "the flag in another resource": [
        { ...eviction, resource: { group: "", version: "v1", resource: "nodes" } },
        false,
      ],
    };
    for (const [name, [fields, dryRun]] of Object.entries(cases)) {
      it(`is ${dryRun} for ${name}`, () => {
        expect(decode(reviewBodyWith(fields)).request.dryRun).to.equal(dryRun);
      });
    }
  });

  // A body of more than MAX_VALUES bytes takes another code path, which concatenates the chunks first.
  for (const padding of [0, MAX_VALUES]) {
    it(`decodes characters that are split across chunks, with ${padding} bytes of padding`, () => {
      const name = "é€🙂";
      const chunks = [...Buffer.from(reviewBodyWith({ name }))].map((byte) => Buffer.of(byte));
      expect(decodeReview([...chunks, Buffer.alloc(padding, " ")]).request.name).to.equal(name);
    });
  }

  it("doesn't carry a truncated character over to the next request", () => {
    expect(() => decodeReview([Buffer.of(0xe2), Buffer.of(0x82)])).to.throw(BadRequestError);
    const next = [Buffer.from(reviewBodyWith({ name: "next" })), Buffer.from("\n")];
    expect(decodeReview(next).request.name).to.equal("next");
  });

  it("decodes a large integer next to the longest string of escapes that an API server sends", () => {
    const count = 3 * 2 ** 20;
    const body = reviewBodyWith({ object: { text: "TEXT", count: "COUNT" } })
      .replace("TEXT", "\\u003c".repeat(count))
      .replace('"COUNT"', "9007199254740993");
    const { request, digits } = decode(body);
    expect((request.object as { text?: string }).text?.length).to.equal(count);
    expect([...digits.values()]).to.deep.equal(["9007199254740993"]);
  });

  it("returns the exact digits of large integers", () => {
    const body = reviewBodyWith({ object: { count: "COUNT", text: "1234567890123456789" } });
    const { digits } = decode(body.replace('"COUNT"', "9007199254740993"));
    expect([...digits.values()]).to.deep.equal(["9007199254740993"]);
  });

  it("estimates more memory for a longer body, and for objects than for a string of the same length", () => {
    const getMemory = (spec: unknown) => decode(reviewBodyWith({ object: { spec } })).memory;
    const objects = Array.from({ length: 1_000 }, () => ({}));
    const text = JSON.stringify(objects);
    expect(getMemory(text) - getMemory("")).to.be.above(text.length);
    expect(getMemory(objects) - getMemory(text)).to.be.above(100 * objects.length);
  });

  it("rejects a byte order mark, whether the body has one chunk or several", () => {
    const chunks = [Buffer.from("\ufeff"), Buffer.from(createReview())];
    expect(() => decodeReview(chunks)).to.throw(BadRequestError, "the body is not JSON");
    expect(() => decodeReview([Buffer.concat(chunks)])).to.throw(BadRequestError, "the body is not JSON");
  });

  it("rejects a body that isn't JSON", () => {
    for (const body of ["", "{a:1}"]) {
      expect(() => decode(body))
        .to.throw(BadRequestError, /^the body is not JSON$/)
        .with.property("status", 400);
    }
  });

  it("rejects a large body that ends inside a string", () => {
    expect(() => decode(`"${"a".repeat(MAX_VALUES)}`)).to.throw(BadRequestError, "the body is not JSON");
  });

  it("doesn't quote the body in its error messages", () => {
    const secret = "c2VjcmV0";
    for (const body of [`{"${secret}`, `{"data":"${secret}"}`, `[1,]${secret}`, `\n${secret}`]) {
      expect(() => decode(body)).to.throw(/^(?!.*c2VjcmV0).+$/);
    }
  });

  it("treats fields that Go omits as null", () => {
    for (const operation of ["DELETE", "CONNECT"]) {
      const body = reviewBodyWith({ operation, object: undefined, oldObject: undefined, options: undefined });
      expect(decode(body).request).to.include({ object: null, oldObject: null, options: null });
    }
  });

  it("rejects a CREATE or an UPDATE without an object, and names the field", () => {
    for (const operation of ["CREATE", "UPDATE"]) {
      for (const object of [undefined, null]) {
        expect(() => decode(reviewBodyWith({ operation, object, oldObject: {} })))
          .to.throw(BadRequestError, `invalid AdmissionReview: request.object is required for ${operation}`)
          .with.property("status", 400);
      }
    }
  });

  it("treats keys such as __proto__ as data", () => {
    const object = '{"__proto__":{"polluted":true},"constructor":{"prototype":1},"":{"/":{"~":1}}}';
    const { request } = decode(reviewBodyWith({ object: "HERE" }).replace('"HERE"', object));
    expect(JSON.stringify(request.object)).to.equal(object);
    expect(({} as { polluted?: boolean }).polluted).to.equal(undefined);
  });

  it("throws only BadRequestError for any body", async () => {
    const pieces = ["{", "}", "[", "]", '"', ":", ",", "1e999", "-", "\\u0000", "null", "request"];
    const anyBody = fc.oneof(
      fc.uint8Array({ maxLength: 40 }),
      fc.array(fc.constantFrom(...pieces)).map((parts) => Buffer.from(parts.join(""))),
      fc.json().map((text) => Buffer.from(text)),
      fc.jsonValue().map((value) => Buffer.from(reviewBodyWith({ object: value, resource: value }))),
    );
    await fc.assert(
      fc.property(anyBody, (body) => {
        try {
          decodeReview([Buffer.from(body)]);
        } catch (error) {
          expect(error).to.be.instanceOf(BadRequestError);
        }
      }),
    );
  });
});

describe("decodeReview(body) of a complex object", () => {
  /** Returns a review whose objects are these JSON texts. */
  const withObjects = (object: string, oldObject: string, operation: string): string =>
    reviewBodyWith({ object: "OBJECT", oldObject: "OLD", operation })
      .replace('"OBJECT"', () => object)
      .replace('"OLD"', () => oldObject);
  const nest = (levels: number): string => `${'{"a":'.repeat(levels)}1${"}".repeat(levels)}`;
  const nestLists = (levels: number): string => `{"a":${"[".repeat(levels)}${"]".repeat(levels)}}`;
  const values = (count: number): string => `{"a":[${"{},".repeat(count / 2)}{}]}`;

  // The review and its request are the first two levels. The review itself has some values, too.
  const limits: Record<string, [allowed: string, tooComplex: string, reason: string]> = {
    levels: [nest(MAX_LEVELS - 2), nest(MAX_LEVELS - 1), "it has more than 1000 levels"],
    "levels of lists": [nestLists(MAX_LEVELS - 3), nestLists(MAX_LEVELS - 2), "it has more than 1000 levels"],
    values: [values(MAX_VALUES - 100), values(MAX_VALUES), "it has more than 262144 values"],
  };
  for (const [what, [allowed, complex, reason]] of Object.entries(limits)) {
    it(`returns the request without its objects if they have too many ${what}`, () => {
      const reviewed = decode(withObjects(allowed, "null", "CREATE"));
      expect(reviewed.tooComplex).to.equal(undefined);
      expect(reviewed.request.object).to.have.property("a");
      const { request, tooComplex } = decode(withObjects(complex, "null", "CREATE"));
      expect(tooComplex).to.equal(reason);
      expect(request).to.deep.equal(podRequest({ object: null }));
    });
  }

  const getReason = (value: string, operation = "CREATE") =>
    decode(withObjects(`{"a":${value}}`, "null", operation)).tooComplex;

  it("doesn't parse the objects of a request with too many values, so that its denial is quick", () => {
    const notJson = `{"a":[${"?,".repeat(2 * MAX_VALUES)}]}`;
    const { request, tooComplex } = decode(withObjects(notJson, notJson, "UPDATE"));
    expect(tooComplex).to.equal("it has more than 524288 values");
    expect(request).to.deep.equal(podRequest({ operation: "UPDATE", object: null }));
  });

  it("doesn't count null as a level", () => {
    expect(getReason(nest(MAX_LEVELS - 3).replace("1", "null"))).to.equal(undefined);
  });

  it("counts lists and the members of objects as values", () => {
    expect(getReason(listOf("[]", MAX_VALUES / 2))).to.equal("it has more than 262144 values");
    expect(getReason(`{${'"a":0,'.repeat(MAX_VALUES / 2)}"a":0}`)).to.equal("it has more than 262144 values");
  });

  it("doesn't count the punctuation in strings, even after an escaped quote", () => {
    expect(getReason(JSON.stringify(`"${",".repeat(MAX_VALUES)}`))).to.equal(undefined);
  });

  it("counts the values after a string that ends with a backslash", () => {
    expect(getReason(`["\\\\",${listOf("0", MAX_VALUES)}]`)).to.equal("it has more than 262144 values");
  });

  /** Returns a review with exactly this many values. */
  function withValues(count: number): string {
    const overhead = countValues(withObjects('{"a":0}', "null", "CREATE"));
    return withObjects(`{"a":${listOf("0", count - overhead)}}`, "null", "CREATE");
  }

  it("accepts exactly the maximum number of values, and of large integers", () => {
    expect(decode(withValues(MAX_VALUES)).tooComplex).to.equal(undefined);
    expect(decode(withValues(MAX_VALUES + 1)).tooComplex).not.to.equal(undefined);
    expect(getReason(listOf("9007199254740993", 2 ** 18), "UPDATE")).to.equal(undefined);
  });

  it("has a higher limit for an update, and a still higher one if it adds no values", () => {
    const update = (before: number, after: number) =>
      decode(withObjects(`{"a":${listOf("0", after)}}`, `{"a":${listOf("0", before)}}`, "UPDATE")).tooComplex;
    expect(update(1, 393_000)).to.equal(undefined);
    expect(update(393_215, 393_216)).to.equal("it has more than 393216 values");
    expect(update(524_000, 524_000)).to.equal(undefined);
    expect(update(600_000, 524_288)).to.equal("it has more than 524288 values");
  });

  it("counts a numeric key as four more values, even if it's escaped", () => {
    // Without the key, each item has three values.
    const withKey = (key: string, count: number) => getReason(listOf(`{${key}:0}`, count));
    for (const key of ['"34"', '"3\\u0034"', '"\\u0033\\u0034"', '"0" ']) {
      expect(withKey(key, 37_400), key).to.equal(undefined);
      expect(withKey(key, 37_500), key).to.equal("it has more than 262144 values");
    }
    for (const key of ['""', '"34a"', '"a34"', '"3.4"', '"\\u003c"', '"3\\"4"', '"\\\\u0034"']) {
      expect(withKey(key, 80_000), key).to.equal(undefined);
    }
    expect(getReason(listOf('{"a":"34"}', 80_000))).to.equal(undefined);
  });

  it("counts a field of the object that is named oldObject", () => {
    for (const padding of [values(MAX_VALUES), nest(MAX_LEVELS)]) {
      expect(decode(withObjects(`{"oldObject":${padding}}`, "null", "CREATE")).tooComplex).to.be.a("string");
    }
  });

  it("counts the large integers of both objects, but only those that are written out", () => {
    const update = (number: string) => {
      const object = `{"a":${listOf(number, 135_000)},"b":9007199254740993}`;
      return decode(withObjects(object, object, "UPDATE"));
    };
    expect(update("10000000000000000").tooComplex).to.equal("it has more than 262144 large integers");
    for (const number of ["1e+21", "1e16", "1000000000000000"]) {
      const { tooComplex, digits } = update(number);
      expect(tooComplex, number).to.equal(undefined);
      expect([...digits.values()]).to.include("9007199254740993");
    }
  });

  it("returns the request without its objects if they have too many large integers", () => {
    const { request, digits, tooComplex } = decode(withObjects(`{"a":${tooManyLargeIntegers}}`, "{}", "UPDATE"));
    expect(tooComplex).to.equal("it has more than 262144 large integers");
    expect(request).to.include({ object: null, oldObject: null });
    expect(digits.size).to.equal(0);
  });

  for (const [what, stored] of Object.entries({
    levels: nest(10_000),
    values: values(4 * MAX_VALUES),
    "duplicate numeric keys": `{${'"0":0,'.repeat(200_000)}"a":0}`,
  })) {
    it(`returns the whole old object, however many ${what} it has`, () => {
      for (const body of [withObjects("null", stored, "DELETE"), withObjects("{}", stored, "UPDATE")]) {
        const { request, tooComplex } = decode(body);
        expect(tooComplex).to.equal(undefined);
        expect(Object.keys(request.oldObject ?? {})).to.include("a");
      }
    });
  }

  for (const [what, oldObject, minBytes] of [
    ["levels beyond the limit", nest(10_000), 400 * 10_000],
    ["members", `{${Array.from({ length: 1_000 }, (_, index) => `"k${index}":0`).join()}}`, 72 * 2 * 1_000],
    ["duplicate numeric keys", `{${'"7":0,'.repeat(1_000)}"a":0}`, 72 * 6 * 1_000],
  ] as const) {
    it(`estimates the memory of ${what} in a small body`, () => {
      const body = withObjects("null", oldObject, "DELETE");
      expect(decode(body).memory - 3 * body.length).to.be.within(minBytes, 1.1 * minBytes);
    });
  }

  it("accepts an update of a large object that could be created, although it now has managedFields", () => {
    const names = Array.from({ length: 78_000 }, (_, index) => `l${index}`);
    const labels = Object.fromEntries(names.map((name) => [name, ""]));
    const owned = Object.fromEntries(names.map((name) => [`f:${name}`, {}]));
    const created = { metadata: { name: "web", labels } };
    // The API server adds these fields.
    const managedFields = [{ fieldsV1: { "f:metadata": { "f:labels": owned } } }];
    const object = JSON.stringify({ metadata: { ...created.metadata, managedFields } });
    expect(decode(withObjects(JSON.stringify(created), "null", "CREATE")).tooComplex).to.equal(undefined);
    expect(decode(withObjects(object, object, "UPDATE")).tooComplex).to.equal(undefined);
  });

  it("rejects a body with too many keys to parse", () => {
    const oldObject = `{"spec":${listOf('{"a":0}', 2 ** 20)}}`;
    expect(() => decode(withObjects("{}", oldObject, "UPDATE")))
      .to.throw(BadRequestError)
      .with.property("status", 413);
  });

  it("limits each string, but not their sum, which the defaults of a CRD can raise in a stored object", () => {
    const withStrings = (length: number) =>
      withObjects("{}", `{"spec":${listOf(`"${"a".repeat(length)}"`, 2)}}`, "UPDATE");
    expect(decode(withStrings(3 * 2 ** 20)).tooComplex).to.equal(undefined);
    expect(decode(withStrings(3 * 2 ** 20 + 1)).tooComplex).to.include("3145728 characters in one string");
  });

  it("rejects a body with too many values to parse", () => {
    const maxSentValues = 3.25 * 2 ** 20;
    expect(decode(withValues(maxSentValues)).tooComplex).not.to.equal(undefined);
    expect(() => decode(withValues(maxSentValues + 1)))
      .to.throw(BadRequestError)
      .with.property("status", 413);
  });
});
