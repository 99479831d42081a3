import type { AdmissionObject, AdmissionRequest } from "@gatewright/core";
import { getPath } from "@gatewright/core/k8s";
import type { Trace } from "../admission/admit.ts";
import { isEqualJson } from "../admission/json.ts";
import { toDryRun } from "../admission/requests.ts";
import {
  applyChanges,
  type Change,
  type Fields,
  formatPath,
  listAt,
  type Path,
  toFieldName,
} from "../objects/changes.ts";
import { findWriters } from "../objects/fields.ts";
import { listParts } from "../objects/shapes.ts";
import type { Problem } from "./assertions.ts";

/** Part of every entry that the check adds. */
const MARKER = "unrelated";
/** Avoids `example.com`, which a plugin under test may reserve for itself. */
const KEY = `${MARKER}.test/entry`;

const CONTAINER_ENTRIES = {
  env: [{ name: MARKER, value: "true" }],
  envFrom: [{ configMapRef: { name: MARKER } }],
  volumeMounts: [{ name: MARKER, mountPath: `/${MARKER}` }],
};
const IMAGE_PULL_SECRETS = [{ name: MARKER }];
const VOLUME = { name: MARKER, emptyDir: {} };

/** Returns the fields of a type that users and plugins share, each with one entry that no plugin should care about. */
function getEntries(type: string, fields: Fields): Fields {
  switch (type) {
    case "ObjectMeta":
      return { labels: { [KEY]: "true" }, annotations: { [KEY]: "true" }, finalizers: [KEY] };
    case "PodSpec": {
      // Imitate the case's container, so that the plugin's validators allow the new one.
      const { image, resources, securityContext } = listAt(fields, ["containers"])[0] ?? {};
      return {
        imagePullSecrets: IMAGE_PULL_SECRETS,
        initContainers: [{ name: MARKER, image, resources, securityContext }],
        nodeSelector: { [KEY]: "true" },
        tolerations: [{ key: KEY, operator: "Exists", effect: "NoSchedule" }],
        volumes: [VOLUME],
      };
    }
    case "Container":
    case "EphemeralContainer":
      return CONTAINER_ENTRIES;
    case "v1 ServiceAccount":
      return { imagePullSecrets: IMAGE_PULL_SECRETS };
    default:
      return {};
  }
}

/**
 * Checks that a mutator adds to a list or map instead of replacing it. A case that leaves the field empty can't show
 * the difference, so the check sends it again with an entry there.
 *
 * @param trace - the result of `request`
 */
export async function checkReplacedFields(
  send: (request: AdmissionRequest) => Promise<Trace>,
  request: AdmissionRequest,
  { sent, mutated }: Trace,
): Promise<Problem[]> {
  const problems = new Map<string, Problem>();
  for (const entry of listEntries(sent.object)) {
    const { path } = entry;
    const key = `replaces ${toFieldName(path)}`;
    const read = (object: unknown) => getByName(object, path, sent.object);
    const isChanged = !isEqualJson(read(sent.object), read(mutated));
    const hasParent = getByName(mutated, path.slice(0, -1), sent.object) !== undefined;
    if (problems.has(key) || !isChanged || !hasParent || countEntries(getPath(request.object, ...path)) > 0) continue;
    const changes = withVolume(entry, request.object);
    if (!changes.every((change) => canWrite(request, change.path))) continue;

    const probe = await send(toDryRun({ ...request, object: applyChanges(request.object, changes) }));
    const entries = read(probe.mutated);
    // A plugin may edit or rename the entry. It then still has the marker, or makes the field longer than in the case.
    const isKept =
      JSON.stringify(entries ?? null).includes(MARKER) || countEntries(entries) > countEntries(read(mutated));
    if (!probe.result.allowed || isKept) continue;
    const message =
      `the plugin replaced ${formatPath(path)}: the tester sent the case with ${JSON.stringify(entry.value)} there, ` +
      "and that entry is gone. In a cluster, users and other webhooks silently lose their entries. " +
      "Keep the existing entries: create the field with ??=, and add yours if it's missing";
    problems.set(key, { key, message });
  }
  return [...problems.values()];
}

/** Returns a change for each shared field of an object, which sets the field to one unrelated entry. */
export function listEntries(object: AdmissionObject | null): Change[] {
  const parts = [...listParts(object)];
  if (object?.apiVersion === "v1" && object.kind === "PodTemplate") {
    parts.push(...listParts(object["template"], "PodTemplateSpec", ["template"]));
  }
  return parts.flatMap(({ path, type, fields }) =>
    Object.entries(getEntries(type, fields)).map(([field, value]) => ({ path: [...path, field], value })),
  );
}

/** Adds the volume that a mount needs. */
export function withVolume(entry: Change, object: unknown): Change[] {
  if (entry.path.at(-1) !== "volumeMounts") return [entry];
  const path = [...entry.path.slice(0, -3), "volumes"];
  return [entry, { path, value: [...listAt(object, path), VOLUME] }];
}

/** Returns whether the API server lets a request add an entry to a field. */
function canWrite({ operation, resource, subResource, oldObject }: AdmissionRequest, path: Path): boolean {
  if (operation !== "UPDATE") return operation === "CREATE" && subResource === undefined;
  if (toFieldName(path) === "metadata.finalizers") {
    return subResource === undefined && oldObject?.metadata?.deletionTimestamp === undefined;
  }
  const isExistingDebugContainer =
    path[1] === "ephemeralContainers" && getPath(oldObject, ...path.slice(0, 3)) !== undefined;
  const writers = findWriters(resource, path) ?? [];
  return !isExistingDebugContainer && writers.some((writer) => writer === (subResource ?? "update"));
}

/** Reads a path of `original` in another object. Finds list items by name, because an injected one moves the others. */
function getByName(object: unknown, path: Path, original: unknown): unknown {
  return path.reduce((parent, key, depth) => {
    if (typeof key === "string") return getPath(parent, key);
    const name = getPath(original, ...path.slice(0, depth + 1), "name");
    return listAt(parent, []).find((item) => getPath(item, "name") === name);
  }, object);
}

const countEntries = (field: unknown): number => Object.keys(field ?? {}).length;
