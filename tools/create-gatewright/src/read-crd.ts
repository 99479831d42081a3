import { readFileSync } from "node:fs";
import { Readable } from "node:stream";
import { isDeepStrictEqual } from "node:util";
import { ManifestError, parseManifests } from "@gatewright/simulator/manifests";
import { getProcessTerminal, runGatewright } from "gatewright/cli";
import { stringify } from "yaml";
import type { Resource } from "./resource.ts";
import { createSampleFields, type Schema } from "./sample-fields.ts";

/** The parts of a new project that are derived from a CustomResourceDefinition. */
export interface Crd {
  /** The text of `crd.yaml`. */
  readonly manifest: string;
  /** The output of `gatewright types`. */
  readonly types: string;
  /** The fields of a sample, except `apiVersion`, `kind` and `metadata`. */
  readonly fields: Readonly<Record<string, unknown>>;
  /** Whether the served and stored versions have different schemas. */
  readonly hasDifferentVersions: boolean;
}

/** The fields of a CustomResourceDefinition that are read here. They are unchecked until `generateTypes` has run. */
interface Definition {
  apiVersion: string;
  kind: string;
  metadata?: { name?: string; labels?: object; annotations?: object; resourceVersion?: string };
  spec: {
    group: string;
    names: { kind: string; plural: string };
    versions: { name: string; served: boolean; storage?: boolean; schema: { openAPIV3Schema: Schema } }[];
  };
}

/**
 * Reads a CustomResourceDefinition from a file, which can also have other objects.
 *
 * @param kind - selects one of several definitions
 * @throws Error with the reason, if the file has no such definition, or an invalid one
 */
export async function readCrd(file: string, kind?: string): Promise<{ resource: Resource; crd: Crd }> {
  const text = readText(file);
  const objects = parseObjects(file, text);
  const definition = selectDefinition(file, objects, kind);
  // Copy the file verbatim to keep its comments, unless it has other objects or the server-set fields of `kubectl get`.
  const canCopyVerbatim = objects.length === 1 && definition.metadata?.resourceVersion === undefined;
  const manifest = canCopyVerbatim ? text : toManifest(definition);
  // This also validates the definition, so its fields are safe to read afterwards.
  const types = await generateTypes(file, manifest);
  const { group, names, versions } = definition.spec;
  const served = versions.filter((version) => version.served);
  // Prefer the storage version, which works without a conversion webhook.
  const version = served.find(({ storage }) => storage) ?? served[0];
  if (version === undefined) throw new Error(`${file} serves no version of ${names.kind}: set served: true for one`);
  return {
    resource: { group, version: version.name, resource: names.plural, kind: names.kind },
    crd: {
      manifest,
      types,
      fields: createSampleFields(version.schema.openAPIV3Schema),
      hasDifferentVersions: versions.some(
        (other) =>
          (other.served || other.storage) &&
          !isDeepStrictEqual(withoutDescriptions(other.schema), withoutDescriptions(version.schema)),
      ),
    },
  };
}

function withoutDescriptions(schema: object = {}): unknown {
  // Check the type, because a field named `description` has a schema as its value.
  const omit = (key: string, value: unknown) =>
    key === "description" && typeof value === "string" ? undefined : value;
  return JSON.parse(JSON.stringify(schema, omit));
}

function readText(file: string): string {
  try {
    return readFileSync(file, "utf8");
  } catch (error) {
    const { code, message } = error as NodeJS.ErrnoException;
    if (code !== "ENOENT" && code !== "EISDIR") throw new Error(`cannot read ${file}: ${message}`, { cause: error });
    const problem = code === "EISDIR" ? "is a folder" : `does not exist in ${process.cwd()}`;
    throw new Error(`${file} ${problem}: specify a file with a CustomResourceDefinition`, { cause: error });
  }
}

function parseObjects(file: string, text: string): Definition[] {
  try {
    return parseManifests(file, text).map(({ object }) => Object(object));
  } catch (error) {
    if (!(error instanceof ManifestError)) throw error;
    throw new Error(`${file}:${error.place.line}:${error.place.column}: ${error.message}`, { cause: error });
  }
}

function selectDefinition(file: string, objects: readonly Definition[], kind?: string): Definition {
  const definitions = objects.filter((object) => object.kind === "CustomResourceDefinition");
  if (definitions.length === 0) {
    throw new Error(
      `${file} has no CustomResourceDefinition: specify the file that defines the resource. A cluster prints it ` +
        "with: kubectl get crd NAME --output yaml",
    );
  }
  const getKind = ({ spec }: Definition) => spec?.names?.kind;
  const [selected, ...others] = definitions.filter((crd) => kind === undefined || getKind(crd) === kind);
  if (selected !== undefined && others.length === 0) return selected;
  const kinds = definitions.map(getKind).join(", ");
  if (kind !== undefined && selected !== undefined) {
    throw new Error(`${file} defines ${kind} more than once: copy one definition into a separate file`);
  }
  throw new Error(`${file} defines ${kinds}: choose one of these with --kind`);
}

function toManifest({ apiVersion, kind, metadata: { name, labels, annotations } = {}, spec }: Definition): string {
  // kubectl reads YAML 1.1, in which `on` and `no` need quotes.
  return stringify({ apiVersion, kind, metadata: { name, labels, annotations }, spec }, { version: "1.1" });
}

async function generateTypes(file: string, manifest: string): Promise<string> {
  let types = "";
  let errors = "";
  const code = await runGatewright(["types", "-"], {
    ...getProcessTerminal(),
    stdin: Readable.from([manifest]),
    stdout: { write: (text) => (types += text) },
    stderr: { write: (text) => (errors += text) },
  });
  // Name the file instead of standard input. A function keeps a `$` in the path from being expanded.
  if (code !== 0) throw new Error(errors.trim().replace("standard input", () => file));
  return types;
}
