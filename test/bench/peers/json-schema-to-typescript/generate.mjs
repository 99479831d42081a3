// Prints the types of all CustomResourceDefinitions in a folder, without formatting them.
import { readdirSync, readFileSync } from "node:fs";
import { join } from "node:path";
import { load } from "js-yaml";
import { compile } from "json-schema-to-typescript";

const folder = process.argv[2];
for (const file of readdirSync(folder)) {
  const { spec } = load(readFileSync(join(folder, file), "utf8"));
  for (const { name, schema } of spec.versions) {
    const options = { format: false, additionalProperties: false, bannerComment: "" };
    console.log(await compile(schema.openAPIV3Schema, spec.names.kind + name.toUpperCase(), options));
  }
}
