import { readFile } from "node:fs/promises";
import { Ajv } from "ajv";
import { expect } from "chai";
import { describe, it } from "mocha";

interface Property {
  pointer: string;
  key: string;
  required: boolean;
  schema: { description?: string; default?: string | number | string[] };
}

/** Yields all keys that a file can have, except names that users choose. */
function* propertiesOf(schema: object, pointer = ""): Generator<Property> {
  const {
    properties = {},
    required = [],
    items,
    additionalProperties,
  } = schema as {
    properties?: Record<string, object>;
    required?: string[];
    items?: object;
    additionalProperties?: object | boolean;
  };
  for (const [key, value] of Object.entries(properties)) {
    const at = `${pointer}/${key}`;
    yield { pointer: at, key, required: required.includes(key), schema: value };
    yield* propertiesOf(value, at);
  }
  if (items !== undefined) yield* propertiesOf(items, `${pointer}/*`);
  if (typeof additionalProperties === "object") yield* propertiesOf(additionalProperties, `${pointer}/*`);
}

const published: object = JSON.parse(await readFile(new URL("../../gatewright.schema.json", import.meta.url), "utf8"));

describe("gatewright.schema.json", () => {
  // Label selectors are the same as in Kubernetes.
  const properties = [...propertiesOf(published)].filter(({ pointer }) => !pointer.includes("Selector/match"));
  const ajv = new Ajv({ allErrors: true, strict: true, strictRequired: false, allowUnionTypes: true });
  ajv.addVocabulary(["errorMessage"]).addFormat("date", /^\d{4}-(0[1-9]|1[0-2])-([0-2]\d|3[01])$/);

  it("has the keys of the server, its certificate and its plugins", () => {
    expect(properties.map(({ pointer }) => pointer)).to.include.members([
      "/port",
      "/tls/files/cert",
      "/webhooks/*/plugins/*/config",
    ]);
  });

  it("checks the configurations of our plugins in editors", () => {
    const isValid = ajv.compile(published);
    const file = (config?: object, plugin = "@gatewright/policies/allowed-registries") => ({
      webhooks: { "pods.example.com": { plugins: [{ plugin, ...(config && { config }) }] } },
    });
    expect(isValid(file({ registries: ["a.example.com"] })), ajv.errorsText()).to.equal(true);
    const invalid = { registry: "a.example.com" };
    expect(isValid(file(invalid))).to.equal(false);
    expect(isValid(file(invalid, "./own.ts"))).to.equal(true);
  });

  it("checks the settings of services in editors", () => {
    const isValid = ajv.compile(published);
    const file = (scanner: object) => ({
      webhooks: { "pods.example.com": { plugins: [{ plugin: "./own.ts", services: { scanner } }] } },
    });
    const url = "https://scanner.security.svc";
    expect(isValid(file({ url, tokenFile: "/etc/scanner/token" })), ajv.errorsText()).to.equal(true);
    expect([{}, { url: "scanner" }, { url, token: "a" }].filter((scanner) => isValid(file(scanner)))).to.be.empty;
  });

  it("says for each list or map with a default that a value replaces it, also in our plugins", () => {
    const descriptions: string[] = [];
    JSON.stringify(published, (_, schema: Property["schema"] | null) => {
      const isFilled = typeof schema?.default === "object" && Object.keys(schema.default).length > 0;
      if (isFilled && typeof schema.description === "string") descriptions.push(schema.description);
      return schema;
    });
    expect(descriptions).not.to.have.length(0);
    expect(descriptions.filter((text) => !/Your (?:list|map) replaces the default/.test(text))).to.deep.equal([]);
  });

  it("has the keys and defaults that docs/configuration.md lists", async () => {
    const page = await readFile(new URL("../../../../docs/configuration.md", import.meta.url), "utf8");
    const options = page.slice(page.indexOf("## Configuring in TypeScript"));
    const rows = [...options.matchAll(/^\| `(\S+)` \|([^|]*)/gm)];
    expect(rows).not.to.have.length(0);
    for (const [, key = "", shown] of rows) {
      const found = properties.find(({ pointer }) => pointer.endsWith(`/${key.replaceAll(".", "/")}`));
      expect(found, key).not.to.equal(undefined);
      for (const part of [found?.schema.default ?? []].flat()) {
        expect(shown).to.include(`\`${String(part)}\``);
      }
    }
  });
});
