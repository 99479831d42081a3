import { clone } from "../../json/clone.ts";
import { deepFreeze } from "../../json/freeze.ts";
import { isPlain, isRecord } from "../../json/values.ts";
import type { KubernetesObject } from "../../k8s/object.ts";
import type { Conversion, ObjectInVersion, VersionConverter, VersionOf } from "./define-conversion.ts";

/**
 * Converts an object to another version, as a server does for the API server. Does not change `object`.
 *
 * @param version - without the group: `v1`
 * @throws Error if the kind or a version is unknown, if a converter throws, or if its result is not JSON. If a
 *   converter fails, the message names it, and `cause` is the original error.
 */
export function convertObject<Resource extends string, Version extends VersionOf<Resource>>(
  conversion: Conversion<Resource>,
  object: KubernetesObject,
  version: Version,
): ObjectInVersion<Resource, Version>;
export function convertObject(conversion: Conversion, object: KubernetesObject, version: string): KubernetesObject {
  // `clone` skips class instances, such as client-node's `V1ObjectMeta`.
  const copy = clone({ ...object, ...(object.metadata && { metadata: { ...object.metadata } }) });
  return clone(convertOwnObject(conversion, copy, version));
}

/** Works like `convertObject`, but saves copies: it freezes `object` in place, and the result shares its labels and annotations. */
export function convertOwnObject(conversion: Conversion, object: KubernetesObject, version: string): KubernetesObject {
  const { resource, kind, hub, versions } = conversion;
  // Another kind's CustomResourceDefinition could point to this conversion by mistake. The converters don't know that
  // kind's fields, and would silently drop them.
  if (object.kind !== kind)
    throw new Error(`the conversion of ${resource} is for the kind ${kind}, not ${object.kind}`);
  const [group] = resource.split("/");
  const knownVersions = [hub, ...Object.keys(versions)];
  const resolveVersion = (apiVersion: string): string => {
    const knownVersion = knownVersions.find((name) => `${group}/${name}` === apiVersion);
    if (knownVersion !== undefined) return knownVersion;
    throw new Error(`the conversion of ${resource} does not know ${apiVersion}; it knows ${knownVersions.join(", ")}`);
  };
  const from = resolveVersion(object.apiVersion);
  const to = resolveVersion(`${group}/${version}`);
  if (from === to) return object;
  const source = { ...object, metadata: normalizeMetadata(object) };
  const inHub = from === hub ? source : runConverter(conversion, from, "toHub", source);
  return to === hub ? inHub : runConverter(conversion, to, "fromHub", inHub);
}

/** Returns an object's metadata without nulls. During a server-side apply, it's as the user wrote it, or missing. */
function normalizeMetadata(object: KubernetesObject): KubernetesObject["metadata"] {
  const fields = Object.entries(object.metadata ?? {}).filter(([, value]) => value !== null);
  const metadata: KubernetesObject["metadata"] = Object.fromEntries(fields);
  for (const key of ["labels", "annotations"] as const) {
    if (metadata[key] === undefined) continue;
    if (!isRecord(metadata[key])) throw new TypeError(`metadata.${key} is not an object`);
    // The API server stores a null label or annotation as an empty string.
    const map: Record<string, string | null> = metadata[key];
    for (const name of Object.keys(map)) if (map[name] === null) map[name] = "";
  }
  return metadata;
}

/** Calls `toHub` or `fromHub` of a version with a frozen input, and names that converter in any error. */
function runConverter(
  { resource, hub, versions }: Conversion,
  version: string,
  method: keyof VersionConverter,
  input: KubernetesObject,
): KubernetesObject {
  const [group] = resource.split("/");
  const target = method === "toHub" ? hub : version;
  try {
    return toConvertedObject(versions[version]?.[method](deepFreeze(input)), input, `${group}/${target}`);
  } catch (cause) {
    const reason = cause instanceof Error ? cause.message : "it threw a value that is not an Error";
    throw new Error(`${version}.${method} failed: ${reason}`, { cause });
  }
}

/**
 * Validates and copies a converter's result, and restores the kind and the metadata that a conversion can't change.
 *
 * Source: `restoreObjectMeta` in apiextensions-apiserver/pkg/apiserver/conversion/webhook_converter.go
 */
function toConvertedObject(result: unknown, input: KubernetesObject, apiVersion: string): KubernetesObject {
  if (result instanceof Promise) {
    // Prevent an unhandled rejection, which would crash the process.
    result.catch(() => {});
    throw new TypeError("it returned a promise, but a conversion must be synchronous");
  }
  if (!isRecord(result)) throw new TypeError("it returned no object");
  const { apiVersion: _apiVersion, kind: _kind, metadata: resultMetadata, ...content } = result;
  const metadata = mergeMetadata(input, resultMetadata);
  return { apiVersion, kind: input.kind, metadata, ...JSON.parse(JSON.stringify(content, assertJson)) };
}

/** Returns the metadata of `input`, with the labels and the annotations that the converter has returned, if any. */
function mergeMetadata(input: KubernetesObject, resultMetadata: unknown): KubernetesObject["metadata"] {
  // The result has to be writable for `restoreDigits`. The two maps have no numbers, and can be slow to copy.
  const { labels: _labels, annotations: _annotations, ...others } = input.metadata;
  const metadata = { ...input.metadata, ...clone(others) };
  for (const key of ["labels", "annotations"] as const) {
    const replacement = isRecord(resultMetadata) ? resultMetadata[key] : undefined;
    if (replacement === undefined || replacement === null) continue;
    // Each character of a string would become a key.
    if (typeof replacement === "string" && replacement !== "") throw new TypeError(`metadata.${key} is not an object`);
    // `Object.entries` would take three times as long for a very wide map.
    const entries = Object.keys(replacement)
      .map((name) => [name, (replacement as Record<string, string>)[name]] as const)
      .filter(([, value]) => value !== undefined);
    const [invalidKey] = entries.find(([, value]) => typeof value !== "string") ?? [];
    if (invalidKey !== undefined) throw new TypeError(`metadata.${key}["${invalidKey}"] is not a string`);
    if (entries.length === 0) delete metadata[key];
    else metadata[key] = Object.fromEntries(entries) as Record<string, string>;
  }
  return metadata;
}

/** A replacer for `JSON.stringify` that rejects the values that it would silently lose. */
function assertJson(key: string, value: unknown): unknown {
  if (typeof value === "number" && !Number.isFinite(value)) {
    throw new TypeError(`the value of "${key}" is not JSON: ${value}`);
  }
  if (typeof value === "function" || typeof value === "symbol" || (isRecord(value) && !isPlain(value))) {
    throw new TypeError(`the value of "${key}" is not JSON`);
  }
  return value;
}
