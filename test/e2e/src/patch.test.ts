import { isDeepStrictEqual } from "node:util";
import { type AdmissionObject, definePlugin } from "@gatewright/core";
import { type ApiResponse, waitUntil } from "@gatewright/testing/control-plane";
import { expect } from "chai";
import * as fc from "fast-check";
import { before, describe, it } from "mocha";
import { type Edit, edit, edits, objects } from "../../../packages/core/test/json-trees.ts";
import { useTestBed } from "./test-fixture.ts";

const caseCount = 300;
const batchSize = 20;
const seed = 20_261_122;

/** JSON value, with a bigint for each integer that a JavaScript number would round. */
type ExactJson = null | boolean | number | bigint | string | ExactJson[] | { [key: string]: ExactJson };

/** Object to create, and the changes that a plugin makes. */
interface Case {
  name: string;
  sent: { [key: string]: ExactJson };
  script: Edit[];
}

// The edits add no bigint, because plugins have none. Plugins can only move and copy bigints that they receive.
const scalars = fc.oneof(
  fc.constantFrom(null, true, false, "", "é", "/", "line\nbreak", "\u0000"),
  fc.string({ unit: "grapheme", maxLength: 10 }),
  fc.integer(),
  fc.maxSafeInteger(),
  // Doubles such as 0.1 are unchanged after a round trip. JSON.stringify writes -0 as 0.
  fc.double({ noNaN: true, noDefaultInfinity: true, min: -1e15, max: 1e15 }).map((x) => x + 0),
);
const int64 = fc.bigInt({ min: -(2n ** 63n), max: 2n ** 63n - 1n }).filter((n) => !Number.isSafeInteger(Number(n)));

async function generateCases(leaves: fc.Arbitrary<unknown>, prefix: string): Promise<Case[]> {
  const editedObject = fc.tuple(objects(leaves), edits(fc.oneof(scalars, objects(scalars))));
  const samples = await fc.sample(editedObject, { seed, numRuns: caseCount });
  return samples.map(([sent, script], index) => ({
    name: `${prefix}-${index}`,
    sent: sortKeys(sent as Case["sent"]),
    script,
  }));
}

const treeDefinition = {
  apiVersion: "apiextensions.k8s.io/v1",
  kind: "CustomResourceDefinition",
  metadata: { name: "trees.e2e.gatewright.dev" },
  spec: {
    group: "e2e.gatewright.dev",
    scope: "Namespaced",
    names: { plural: "trees", singular: "tree", kind: "Tree", listKind: "TreeList" },
    versions: [
      {
        name: "v1",
        served: true,
        storage: true,
        schema: {
          openAPIV3Schema: {
            type: "object",
            properties: {
              spec: { type: "object", "x-kubernetes-preserve-unknown-fields": true },
            },
          },
        },
      },
    ],
  },
};

describe("a custom resource that a plugin changes", () => {
  const bed = useTestBed();
  const scriptOf = new Map<string, Edit[]>();
  const path = () => `/apis/e2e.gatewright.dev/v1/namespaces/${bed.namespace}/trees`;

  const editor = definePlugin({
    name: "editor",
    mutate: {
      on: { "e2e.gatewright.dev/v1/trees": ["CREATE"] },
      handle({ object }) {
        const { metadata, spec } = object as unknown as AdmissionObject & { spec: object };
        edit(spec, scriptOf.get(metadata?.name ?? "") ?? []);
      },
    },
  });

  before("define a kind that takes any JSON", async () => {
    await bed.plane.request("/apis/apiextensions.k8s.io/v1/customresourcedefinitions", {
      body: treeDefinition,
    });
    await waitUntil(async () => (await bed.plane.request(path())).status === 200, {
      what: "the API server to serve trees",
    });
    await bed.serve([editor()]);
  });

  /** Creates all objects in batches. Returns the responses and the stored objects, by name. */
  async function create(cases: readonly Case[]) {
    const responses = new Map<string, ApiResponse>();
    for (let from = 0; from < cases.length; from += batchSize) {
      const created = cases.slice(from, from + batchSize).map(async ({ name, sent, script }) => {
        scriptOf.set(name, script);
        const body = stringifyExactly({
          apiVersion: "e2e.gatewright.dev/v1",
          kind: "Tree",
          metadata: { name },
          spec: sent,
        });
        responses.set(name, await bed.plane.request(path(), { body }));
      });
      await Promise.all(created);
    }
    const list = parseExactly((await bed.plane.request(path())).text) as unknown as {
      items: { metadata: { name: string }; spec: ExactJson }[];
    };
    return {
      responses,
      stored: new Map(list.items.map(({ metadata, spec }) => [metadata.name, spec])),
    };
  }

  it(`is stored exactly as the plugin left it, for ${caseCount} random changes`, async () => {
    const cases = await generateCases(scalars, "tree");
    const { responses, stored } = await create(cases);
    for (const sample of cases) {
      const expected = structuredClone(sample.sent);
      edit(expected, sample.script);
      expect(responses.get(sample.name)?.status, describeCase(sample, responses)).to.equal(201);
      expect(stored.get(sample.name), describeCase(sample, responses)).to.deep.equal(expected);
    }
    const changed = cases.filter(({ name, sent }) => !isDeepStrictEqual(stored.get(name), sent));
    expect(changed.length, "scripts that change something").to.be.above(caseCount / 2);
  });

  it(`keeps the precision of integers above 2^53, for ${caseCount} random objects`, async () => {
    const cases = await generateCases(fc.oneof(scalars, int64), "exact");
    const { responses, stored } = await create(cases);
    let relocatedCount = 0;
    for (const sample of cases) {
      const expected = structuredClone(sample.sent);
      edit(expected, sample.script);
      expect(responses.get(sample.name)?.status, describeCase(sample, responses)).to.equal(201);
      expect(stored.get(sample.name), describeCase(sample, responses)).to.deep.equal(expected);
      const sentBigints = new Set(listBigints(sample.sent));
      if (listBigints(expected).some((placed) => !sentBigints.has(placed))) relocatedCount++;
    }
    expect(relocatedCount, "trees in which an int64 was copied or moved").to.be.above(caseCount / 20);
  });
});

/** Sorts the keys of all objects, as the API server does. The edits depend on the order. */
function sortKeys<Value extends ExactJson>(value: Value): Value {
  if (typeof value !== "object" || value === null) return value;
  if (Array.isArray(value)) return value.map(sortKeys) as Value;
  const entries = Object.entries(value).toSorted(([a], [b]) => (a < b ? -1 : 1));
  return Object.fromEntries(entries.map(([key, member]) => [key, sortKeys(member)])) as Value;
}

function describeCase({ name, sent, script }: Case, responses: Map<string, ApiResponse>): string {
  const { status, text } = responses.get(name) ?? {};
  return [
    `seed ${seed}, ${name}: ${status} ${text}`,
    `sent ${stringifyExactly(sent)}`,
    `script ${JSON.stringify(script)}\n`,
  ].join("\n");
}

/** Returns every bigint with its path. */
function listBigints(value: unknown, at = ""): string[] {
  if (typeof value === "bigint") return [`${at} ${value}`];
  if (typeof value !== "object" || value === null) return [];
  return Object.entries(value).flatMap(([key, member]) => listBigints(member, `${at} ${JSON.stringify(key)}`));
}

/** Parses JSON without rounding integers. */
function parseExactly(text: string): ExactJson {
  const reviver = (_key: string, value: unknown, context?: { source?: string }) => {
    const literal = context?.source;
    const rounded = typeof value === "number" && !Number.isSafeInteger(value);
    return rounded && literal !== undefined && /^-?\d+$/.test(literal) ? BigInt(literal) : value;
  };
  return JSON.parse(text, reviver) as ExactJson;
}

/** Serializes JSON without rounding integers. */
function stringifyExactly(value: ExactJson): string {
  if (typeof value === "bigint") return String(value);
  if (Array.isArray(value)) return `[${value.map(stringifyExactly).join(",")}]`;
  if (typeof value !== "object" || value === null) return JSON.stringify(value);
  const members = Object.entries(value).map(([key, member]) => `${JSON.stringify(key)}:${stringifyExactly(member)}`);
  return `{${members.join(",")}}`;
}
