import { readFile, stat } from "node:fs/promises";
import { resolve } from "node:path";
import { isDeepStrictEqual } from "node:util";
import { parseLabelSelector } from "@gatewright/core";
import { isRecord } from "@gatewright/core/k8s";
import type { SourceObject } from "@gatewright/simulator";
import { asArray, asObject, asString, getPath } from "@gatewright/simulator/unstructured";
import jsonPatch from "fast-json-patch";
import { parseManifests, type Place } from "@gatewright/simulator/manifests";

/** A field of an object that kustomize has built. */
interface BuiltField {
  readonly object: unknown;
  readonly keys: readonly string[];
  readonly value: unknown;
  /** Whether the value differs from the one in the resource. */
  readonly isChanged: boolean;
  /** Names of the object before and after the build. kustomize can add a prefix and a suffix. */
  readonly names: readonly [source: string, built: string];
}

/** Returns the place at which a part of a kustomization sets a field, or undefined if it does not set the field. */
type FindPlace = (field: BuiltField) => Place | undefined;

/**
 * Returns a function that finds the place of a field in an object that kustomize has built: in the last patch or
 * transformer that sets the field, and otherwise in the resource.
 *
 * @param files - the kustomization and its bases, outermost first, each with the folder of its paths
 */
export async function createPlaceFinder(
  files: ReadonlyMap<string, { readonly folder: string }>,
  parse: (file: string, text: string) => readonly SourceObject[],
): Promise<(object: unknown, source: SourceObject & { file: string }, pointer: string) => Place> {
  const finders = (
    await Promise.all([...files].map(([file, { folder }]) => readKustomization(file, folder, parse)))
  ).flat();
  return (object, source, pointer) => {
    const keys = pointer.split("/").slice(1).map(jsonPatch.unescapePathComponent);
    const value = getMember(object, keys);
    const ownKeys = toOwnKeys(source.object, object, keys);
    const isChanged = !isDeepStrictEqual(getMember(source.object, ownKeys), value);
    const names = [getName(source.object), getName(object)] as const;
    const field = { object, keys, value, isChanged, names };
    for (const find of keys.length === 0 ? [] : finders) {
      const place = find(field);
      if (place !== undefined) return place;
    }
    return getPlace(source.file, source, ownKeys);
  };
}

/** Returns what a kustomization changes, last changes first. */
async function readKustomization(
  file: string,
  folder: string,
  parse: (file: string, text: string) => readonly SourceObject[],
): Promise<FindPlace[]> {
  const text = await readFile(file, "utf8");
  const finders: FindPlace[] = [];
  for (const source of parse(file, text)) {
    const content = asObject(source.object);
    const lists = ["patches", "patchesJson6902", "patchesStrategicMerge"].flatMap((list) =>
      asArray(content[list]).map((entry, index) => ({ entry, keys: [list, String(index)] })),
    );
    // A transformer in a file of its own has the fields of a patch.
    for (const { entry, keys } of [{ entry: content, keys: [] }, ...lists]) {
      const { path, patch, target } = asObject(entry);
      const [own, isNested] = typeof entry === "string" ? [entry, false] : [patch ?? path, true];
      if (typeof own !== "string") continue;
      const isInline = isNested ? patch !== undefined : own.includes("\n");
      const patchFile = resolve(folder, own);
      const documents = isInline
        ? parseInline(own, text, getPlace(file, source, isNested ? [...keys, "patch"] : keys))
        : await readPatch(patchFile, parse);
      for (const document of documents) {
        finders.unshift((field) => findInPatch(isInline ? file : patchFile, document, target, field));
      }
    }
    finders.unshift((field) => {
      const keys = findTransformer(content, field) ?? findReplacement(content, field);
      return keys && getPlace(file, source, keys);
    });
  }
  return finders;
}

/** Returns nothing for an unreadable file. kustomize has built the folder, so it does not use this file. */
async function readPatch(
  file: string,
  parse: (file: string, text: string) => readonly SourceObject[],
): Promise<readonly SourceObject[]> {
  try {
    // A device such as `/dev/zero` has no end.
    return (await stat(file)).isFile() ? parse(file, await readFile(file, "utf8")) : [];
  } catch {
    return [];
  }
}

/** Parses a patch inside of a kustomization. Its positions are those in the file. */
function parseInline(patch: string, text: string, start: Place): SourceObject[] {
  const lines = text.split("\n");
  const isBlock = /^[|>]/.test((lines[start.line - 1] ?? "").slice(start.column - 1));
  const indentation = Math.max((lines[start.line] ?? "").search(/\S/), 0);
  return parseManifests(start.file, patch).map((document) => ({
    ...document,
    placeOf(pointer) {
      const { line, column } = document.placeOf?.(pointer) ?? { line: 1, column: 1 };
      return isBlock ? { line: start.line + line, column: indentation + column } : start;
    },
  }));
}

function findInPatch(file: string, patch: SourceObject, target: unknown, field: BuiltField): Place | undefined {
  const { kind, name, labelSelector } = asObject(target ?? { kind: getPath(patch.object, "kind") });
  const own = target === undefined ? getName(patch.object) : (asString(name) ?? "");
  // The name of a target can be a regular expression.
  const isName = /^[\w.-]+$/.test(own);
  if (kind !== undefined && kind !== getPath(field.object, "kind")) return undefined;
  if (isName && !isNameOf(own, field)) return undefined;
  const labels = asObject(getPath(field.object, "metadata", "labels")) as Record<string, string>;
  if (!parseLabelSelector(asString(labelSelector) ?? "")(labels)) return undefined;
  const keys = Array.isArray(patch.object)
    ? findOperation(patch.object, field)
    : findValue(patch.object, field.object, field.keys, field);
  return keys && getPlace(file, patch, keys);
}

const isNameOf = (name: string, { names: [source, built] }: BuiltField) =>
  name.includes(source) && built.includes(name);

/** Returns the keys of the last operation of a JSON Patch that sets or removes the field. */
function findOperation(patch: readonly unknown[], field: BuiltField): string[] | undefined {
  const index = patch.findLastIndex((operation) => {
    const { op, path, value } = asObject(operation);
    const keys = String(path).split("/").slice(1).map(jsonPatch.unescapePathComponent);
    const isSame = keys.every((key, at) => at >= field.keys.length || key === field.keys[at] || key === "-");
    if (!isSame) return false;
    if (keys.length > field.keys.length) return field.isChanged;
    if (op === "remove") return field.value === undefined;
    return isDeepStrictEqual(getMember(value, field.keys.slice(keys.length)), field.value);
  });
  return index === -1 ? undefined : [String(index), "value"];
}

/** Returns the keys of the value in a part of the object, if this part sets or removes the field. */
function findValue(
  part: unknown,
  built: unknown,
  keys: readonly string[],
  { value, isChanged }: BuiltField,
): string[] | undefined {
  const own = toOwnKeys(part, built, keys);
  const removed = own.findIndex((_, index) => getMember(part, own.slice(0, index + 1)) === null);
  if (removed !== -1) return value === undefined ? own.slice(0, removed + 1) : undefined;
  const found = getMember(part, own);
  if (found === undefined) return undefined;
  return isDeepStrictEqual(found, value) || (isRecord(found) && isChanged) ? own : undefined;
}

/** Returns the keys of the entry in `images`, `replicas`, `labels` and others that sets the field. */
function findTransformer(kustomization: Readonly<Record<string, unknown>>, field: BuiltField): string[] | undefined {
  const { keys, value } = field;
  const [parent, last = ""] = keys.slice(-2);
  /** Returns the keys of the first entry for which `getKey` returns the key of its value. */
  const find = (list: string, getKey: (entry: Readonly<Record<string, unknown>>) => unknown) => {
    const found = asArray(kustomization[list]).map((entry) => getKey(asObject(entry)));
    const index = found.findIndex((key) => typeof key === "string");
    return index === -1 ? undefined : [list, String(index), String(found[index])];
  };
  if (last === "image" && typeof value === "string") {
    return find("images", (entry) => {
      const [name, newName, newTag, digest] = ["name", "newName", "newTag", "digest"].map((key) =>
        // YAML reads a tag such as 1.2 as a number.
        entry[key] === undefined ? undefined : JSON.stringify(entry[key]).replaceAll('"', ""),
      );
      const image = newName ?? name ?? "";
      if (digest !== undefined) return value === `${image}@${digest}` && "digest";
      if (newTag !== undefined) return value === `${image}:${newTag}` && "newTag";
      return newName !== undefined && /^(?:[:@]|$)/.test(value.replace(image, "")) && "newName";
    });
  }
  if (keys.join("/") === "spec/replicas") {
    return find("replicas", ({ name, count }) => count === value && isNameOf(asString(name) ?? "", field) && "count");
  }
  if (keys.join("/") === "metadata/namespace") {
    return kustomization["namespace"] === value ? ["namespace"] : undefined;
  }
  if (value === undefined || !/^(?:labels|matchLabels|annotations)$/.test(parent ?? "")) {
    return undefined;
  }
  const common = parent === "annotations" ? "commonAnnotations" : "commonLabels";
  if (getPath(kustomization[common], last) === value) return [common, last];
  const pairs = find("labels", (entry) => getPath(entry["pairs"], last) === value && "pairs");
  return pairs && [...pairs, last];
}

/** Returns the keys of the last entry in `replacements` that has the path of a changed field. */
function findReplacement(
  kustomization: Readonly<Record<string, unknown>>,
  { keys, object, isChanged }: BuiltField,
): string[] | undefined {
  /** Returns whether a path such as `spec.containers.[name=web].image` can be the one of the field. */
  const isSame = (path: unknown) => {
    const parts = String(path).match(/\[[^\]]*\]|[^.]+/g) ?? [];
    return parts.length === keys.length && parts.every((segment, at) => /^[[*]/.test(segment) || segment === keys[at]);
  };
  const index = asArray(kustomization["replacements"]).findLastIndex((entry) =>
    asArray(getPath(entry, "targets")).some((target) => {
      const kind = getPath(target, "select", "kind") ?? getPath(object, "kind");
      return kind === getPath(object, "kind") && asArray(getPath(target, "fieldPaths")).some(isSame);
    }),
  );
  return isChanged && index !== -1 ? ["replacements", String(index)] : undefined;
}

/** Returns the keys of the same field in a part of an object, whose lists can have another order. */
function toOwnKeys(part: unknown, built: unknown, [key, ...rest]: readonly string[]): string[] {
  if (key === undefined) return [];
  const element = getMember(built, [key]);
  let own = key;
  if (Array.isArray(part)) {
    const name = getPath(element, "name");
    const index = part.findIndex((item) =>
      name === undefined ? isDeepStrictEqual(item, element) : getPath(item, "name") === name,
    );
    // Without an element of this name, the place is that of the list.
    if (index !== -1 || name !== undefined) own = String(index);
  }
  return [own, ...toOwnKeys(getMember(part, [own]), element, rest)];
}

function getMember(value: unknown, keys: readonly string[]): unknown {
  let found = value;
  for (const key of keys) {
    if (typeof found !== "object" || found === null || !Object.hasOwn(found, key)) return undefined;
    found = (found as Readonly<Record<string, unknown>>)[key];
  }
  return found;
}

const getName = (object: unknown) => asString(getPath(object, "metadata", "name")) ?? "";

function getPlace(file: string, { placeOf }: SourceObject, keys: readonly string[]): Place {
  const pointer = keys.map((key) => `/${jsonPatch.escapePathComponent(key)}`).join("");
  return { file, line: 1, column: 1, ...placeOf?.(pointer) };
}
