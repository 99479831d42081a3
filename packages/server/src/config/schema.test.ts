import { readFile } from "node:fs/promises";
import type { LogLevel, PluginEntry, ServerOptions, TlsOptions, WebhookOptions } from "@gatewright/core";
import { Ajv } from "ajv";
import { expect } from "chai";
import { describe, it } from "mocha";
import type { ConfigFile } from "./schema.ts";

type Same<A, B> = (<T>() => T extends A ? 1 : 2) extends <T>() => T extends B ? 1 : 2 ? true : false;
type Fits<A, B> = [A] extends [B] ? ([B] extends [A] ? true : false) : false;

/** Options that a file describes by plain data. */
type DescribedAsData = "conversions" | "webhooks" | "tls" | "log" | "cluster" | "registration";
/** Options that only code can set. */
type OnlyInCode =
  | "aroundReview"
  | "aroundHandler"
  | "aroundClusterCall"
  | "onStart"
  | "middleware"
  | "mayBeEmpty"
  | "otherNamespaceSelectors";
type Plain = Omit<ServerOptions, OnlyInCode | DescribedAsData>;
type Selectors = "namespaceSelector" | "objectSelector";
type Webhook = ConfigFile["webhooks"][string];
type Entry = Webhook["plugins"][number];
type TlsInFile = Omit<NonNullable<ConfigFile["tls"]>, "secret" | "certManager">;

type OnlyInFile = "apiVersion" | "kind" | "deployment" | "inspector" | "tracing";

/** Compiles only if `createServer` and the configuration file take the same options. */
const typeChecks: [
  Same<keyof ConfigFile, Exclude<keyof ServerOptions, OnlyInCode> | OnlyInFile>,
  Fits<Omit<ConfigFile, DescribedAsData | OnlyInFile>, Plain>,
  Same<keyof NonNullable<ConfigFile["metrics"]>, keyof NonNullable<ServerOptions["metrics"]>>,
  Same<keyof NonNullable<ConfigFile["shutdown"]>, keyof NonNullable<ServerOptions["shutdown"]>>,
  Same<NonNullable<ConfigFile["log"]>, LogLevel>,
  Same<keyof TlsInFile, keyof TlsOptions>,
  Fits<TlsInFile, TlsOptions>,
  Same<keyof Webhook, keyof WebhookOptions>,
  Fits<Omit<Webhook, "plugins" | Selectors>, Omit<WebhookOptions, "plugins" | Selectors>>,
  Same<keyof Entry, keyof PluginEntry | "config">,
  Fits<Omit<Entry, "plugin" | "config">, Omit<PluginEntry, "plugin">>,
] = [true, true, true, true, true, true, true, true, true, true, true];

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

  it("has a key for each option of createServer that is plain data", () => {
    expect(typeChecks).to.not.include(false);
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
