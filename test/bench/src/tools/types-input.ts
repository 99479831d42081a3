import { mkdirSync, writeFileSync } from "node:fs";
import { join } from "node:path";
import { stringify } from "yaml";
import { createRandom, type Random } from "./random.ts";

/** With their descriptions, these make about 150 KB, like the larger CRDs of common operators. */
const FIELDS_PER_DEFINITION = 400;
const MAX_DEPTH = 6;
const WORDS =
  "backup cluster endpoint interval limit mode node policy port replica retention secret selector source storage target timeout volume".split(
    " ",
  );

/** Writes large CustomResourceDefinitions. Like real ones, they repeat some nested types. */
export function writeTypesInput(folder: string, count: number): void {
  const random = createRandom(count);
  mkdirSync(folder, { recursive: true });
  const shared = Array.from({ length: 10 }, () => createObjectSchema(random, 8, MAX_DEPTH - 1, []));
  for (let index = 0; index < count; index++) {
    const spec = createObjectSchema(random, FIELDS_PER_DEFINITION * 0.9, 0, shared);
    const status = createObjectSchema(random, FIELDS_PER_DEFINITION * 0.1, 0, shared);
    const openAPIV3Schema = { type: "object", description: createDescription(random), properties: { spec, status } };
    const definition = {
      apiVersion: "apiextensions.k8s.io/v1",
      kind: "CustomResourceDefinition",
      metadata: { name: `widget${index}s.example.com` },
      spec: {
        group: "example.com",
        names: { kind: `Widget${index}`, plural: `widget${index}s` },
        scope: "Namespaced",
        versions: [{ name: "v1", served: true, storage: true, schema: { openAPIV3Schema } }],
      },
    };
    writeFileSync(join(folder, `widget${index}.yaml`), stringify(definition, { aliasDuplicateObjects: false }));
  }
}

/** @param size - approximate number of fields, including nested ones */
function createObjectSchema(random: Random, size: number, depth: number, shared: readonly object[]): object {
  const properties: Record<string, object> = {};
  for (let remaining = size; remaining > 0;) {
    const name = `${random.pick(WORDS)}${Object.keys(properties).length}`;
    const isNested = depth < MAX_DEPTH && remaining > 3 && random.chance(0.4);
    const isShared = isNested && shared.length > 0 && random.chance(0.2);
    const nestedSize = isShared ? 8 : random.integer(2, Math.ceil(remaining / 2));
    let schema = createScalarSchema(random);
    if (isNested) schema = isShared ? random.pick(shared) : createObjectSchema(random, nestedSize, depth + 1, shared);
    if (random.chance(0.15)) schema = { type: "array", items: schema };
    properties[name] = { description: createDescription(random), ...schema };
    remaining -= isNested ? nestedSize + 1 : 1;
  }
  return { type: "object", properties, required: Object.keys(properties).filter(() => random.chance(0.15)) };
}

function createScalarSchema(random: Random): object {
  return random.pick([
    { type: "string" },
    { type: "string" },
    { type: "boolean" },
    { type: "integer", format: "int32" },
    { type: "string", enum: ["Always", "Never", "IfNeeded"] },
    { type: "object", additionalProperties: { type: "string" } },
  ]);
}

function createDescription(random: Random): string {
  const createSentence = () =>
    `The ${Array.from({ length: random.integer(4, 11) }, () => random.pick(WORDS)).join(" ")}.`;
  return Array.from({ length: random.integer(1, 4) }, createSentence).join("\n");
}
