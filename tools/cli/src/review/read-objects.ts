import { resolve } from "node:path";
import { asObject, asString, getPath } from "@gatewright/core/k8s";
import type { SourceObject } from "@gatewright/simulator";
import { findIdentityError, toPointer } from "@gatewright/simulator/manifests";
import { type Manifests, type ReadOptions, readManifests } from "../files/read-manifests.ts";
import { CommandError, exitCodes } from "../terminal/errors.ts";
import type { Terminal } from "../terminal/terminal.ts";

const BARE_REQUEST_MESSAGE =
  "this is only an admission request: put it under request, beside apiVersion: admission.k8s.io/v1 and kind: AdmissionReview";

/**
 * Reads the Kubernetes objects to review. Skips other documents with a note, such as the values of a chart.
 *
 * @throws CommandError if a path does not exist
 */
export async function readObjects(
  terminal: Terminal,
  paths: readonly string[],
  options: ReadOptions,
): Promise<Manifests> {
  const manifests = await readManifests(terminal, paths, options);
  const { objects = [], others = [] } = Object.groupBy(manifests.objects, ({ object }) =>
    isKubernetesObject(object) ? "objects" : "others",
  );
  const namedFiles = new Set(paths.map((path) => resolve(terminal.cwd, path)));
  const errors = [...manifests.errors];
  const notes: string[] = [];
  for (const source of others) {
    const { file = "", locate, object } = source;
    const error = findIdentityError(source);
    const { line, column } = locate?.("") ?? { line: 1, column: 1 };
    if (isBareRequest(object) && namedFiles.has(resolve(terminal.cwd, file))) {
      errors.push({ message: BARE_REQUEST_MESSAGE, place: { file, line, column } });
    } else if (error?.field.startsWith("metadata.") && isUnquoted(getPath(object, ...error.field.split(".")))) {
      // Other wrong types, as in `apiVersion: 1` or `name: {name}`, suggest another tool's file or a template.
      errors.push({ message: error.message, place: { file, line, column, ...locate?.(toPointer(error.field)) } });
    } else {
      notes.push(`${file}:${line}:${column} is not a Kubernetes object with a name`);
    }
  }
  for (const { file, object } of objects) {
    if (getPath(object, "kind") !== "AdmissionReview" || !JSON.stringify(object).includes("(removed)")) continue;
    notes.push(`${file} has values that the inspector replaced with (removed), so its result can differ`);
  }
  return { ...manifests, objects, errors, notes: [...manifests.notes, ...notes] };
}

function isUnquoted(value: unknown): boolean {
  return typeof value === "number" || typeof value === "boolean";
}

/**
 * Reads the objects of the option `--objects`.
 *
 * @throws CommandError if any file cannot be read, because plugins would get wrong results from incomplete objects
 */
export async function readClusterObjectFiles(terminal: Terminal, paths: readonly string[]): Promise<SourceObject[]> {
  const { objects, errors } = await readManifests(terminal, paths, { allowsEmptyPipe: true });
  const [error] = errors;
  if (error !== undefined) {
    const { file, line, column } = error.place;
    throw new CommandError(`${file}:${line}:${column}: ${error.message}`, exitCodes.wrongUsage);
  }
  return objects.filter(({ object }) => hasTypeMeta(object));
}

/** Returns whether a document is a Kubernetes object with a name. For example, a `kustomization.yaml` is not. */
function isKubernetesObject(value: unknown): boolean {
  // Recorded AdmissionReviews can also be reviewed, although an API server does not store them.
  if (getPath(value, "kind") === "AdmissionReview") return true;
  return (
    hasTypeMeta(value) &&
    ["name", "generateName"].some((field) => asString(getPath(value, "metadata", field)) !== undefined)
  );
}

/** Returns whether a document is the `request` of an AdmissionReview, or has nothing else. */
function isBareRequest(value: unknown): boolean {
  const { operation, object, oldObject } = asObject(getPath(value, "request") ?? value);
  return typeof operation === "string" && hasTypeMeta(object ?? oldObject);
}

/** Returns whether a document has an `apiVersion` and a `kind`, and isn't one of kustomize's own files. */
function hasTypeMeta(value: unknown): boolean {
  const { apiVersion, kind } = asObject(value);
  if (typeof apiVersion !== "string" || typeof kind !== "string") return false;
  return !apiVersion.startsWith("kustomize.config.k8s.io/");
}
