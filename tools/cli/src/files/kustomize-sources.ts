import { stat } from "node:fs/promises";
import { isDeepStrictEqual } from "node:util";
import type { KubernetesObject } from "@gatewright/core";
import { asString, getPath } from "@gatewright/core/k8s";
import type { SourceObject } from "@gatewright/simulator";
import type { Place } from "@gatewright/simulator/manifests";
import jsonPatch from "fast-json-patch";
import { readRegularFile } from "./read-regular-file.ts";

/** Annotation with the file from which kustomize has read an object. */
const ORIGIN_ANNOTATION = "config.kubernetes.io/origin";

interface LocateOptions {
  /** The absolute path of the kustomization that was built. */
  readonly kustomization: string;
  /** Converts the path in an origin annotation to an absolute path. */
  readonly resolveOrigin: (origin: string) => string;
  readonly parse: (file: string, text: string) => readonly SourceObject[];
}

/**
 * Maps kustomize's output back to its source files. An unchanged field gets its position in the source, and a field
 * that kustomize has changed points to the start of the kustomization.
 */
export async function locateSources(
  built: readonly SourceObject[],
  { kustomization, resolveOrigin, parse }: LocateOptions,
): Promise<SourceObject[]> {
  const texts = new Map<string, string>();
  const objects: SourceObject[] = [];
  for (const builtObject of built) {
    const { object, origin } = splitOrigin(builtObject.object as KubernetesObject);
    const claimedFile = origin === undefined ? kustomization : resolveOrigin(origin);
    // A patch can forge the annotation, so trust it only if it names a regular file.
    const stats = await stat(claimedFile).catch(() => undefined);
    const file = stats?.isFile() ? claimedFile : kustomization;
    const text = texts.get(file) ?? (await readRegularFile(file)).toString();
    texts.set(file, text);
    const source = findSource(object, parse(file, text));
    const locate = (pointer: string): Place => {
      const sourcePointer = pointer === "" ? "" : findUnchangedField(source?.object, object, pointer);
      if (sourcePointer === undefined) return { file: kustomization, line: 1, column: 1 };
      return { file, line: 1, column: 1, ...source?.locate?.(sourcePointer) };
    };
    objects.push({ object, file, locate });
  }
  // Restore the order within each file, because kustomize sorts its output by kind.
  const getLine = ({ locate }: SourceObject) => locate?.("")?.line ?? 0;
  const byFile = Map.groupBy(objects, ({ file }) => file);
  return [...byFile.values()].flatMap((group) => group.toSorted((a, b) => getLine(a) - getLine(b)));
}

/** Removes the annotation of kustomize from an object, and returns the path in this annotation. */
function splitOrigin(built: KubernetesObject): { object: KubernetesObject; origin?: string } {
  const { [ORIGIN_ANNOTATION]: origin = "", ...annotations } = built.metadata?.annotations ?? {};
  const { annotations: _, ...metadata } = built.metadata ?? {};
  const hasAnnotations = Object.keys(annotations).length > 0;
  // The annotation is YAML: `path: base/web.yaml`, or `configuredIn: kustomization.yaml` for a generated object.
  const path = /^(?:path|configuredIn): (.*)$/m.exec(origin)?.[1];
  return {
    object: { ...built, metadata: hasAnnotations ? { ...metadata, annotations } : metadata },
    ...(path !== undefined && { origin: path }),
  };
}

/**
 * Finds the document from which kustomize has built an object, whose name may have gained a prefix or a suffix. Falls
 * back to the first document, such as the kustomization that generates a ConfigMap.
 */
function findSource(
  { kind, metadata }: KubernetesObject,
  documents: readonly SourceObject[],
): SourceObject | undefined {
  const getName = ({ object }: SourceObject) => asString(getPath(object, "metadata", "name")) ?? "";
  const sameKind = documents.filter(({ object }) => getPath(object, "kind") === kind);
  return (
    sameKind.find((candidate) => getName(candidate) === metadata?.name) ??
    sameKind.find((candidate) => metadata?.name?.includes(getName(candidate))) ??
    documents[0]
  );
}

/** Returns the JSON pointer that a field of a built object has in its source; undefined if kustomize has changed it. */
function findUnchangedField(source: unknown, built: unknown, pointer: string): string | undefined {
  let sourceValue = source;
  let builtValue = built;
  let sourcePointer = "";
  for (let key of pointer.split("/").slice(1)) {
    builtValue = getMember(builtValue, key);
    const name = getPath(builtValue, "name");
    // Match list items such as containers by name, because a patch can reorder them.
    if (Array.isArray(sourceValue) && name !== undefined) {
      const index = sourceValue.findIndex((item) => getPath(item, "name") === name);
      if (index === -1) return undefined;
      key = String(index);
    }
    sourceValue = getMember(sourceValue, key);
    sourcePointer += `/${key}`;
  }
  return isDeepStrictEqual(sourceValue, builtValue) ? sourcePointer : undefined;
}

function getMember(value: unknown, escapedKey: string): unknown {
  return (Object(value) as Record<string, unknown>)[jsonPatch.unescapePathComponent(escapedKey)];
}
