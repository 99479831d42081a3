import type { AdmissionObject, AdmissionRequest } from "@gatewright/core";
import { shellQuote } from "@gatewright/core/diagnostics";
import { getPath, isCustomGroup, isRecord } from "@gatewright/core/k8s";
import jsonPatch from "fast-json-patch";
import { applyChanges, type Change, CONTAINER_LISTS, type Fields, listChanges, type Path } from "./changes.ts";

type Resource = AdmissionRequest["resource"];

/**
 * Formats a kubectl command for a shell, in the namespace of `object`, if any. Non-string arguments are written as JSON.
 */
export function kubectl(object: AdmissionObject, args: readonly unknown[], input?: object): string {
  const { namespace } = object.metadata ?? {};
  const words = [...args, ...(namespace ? ["--namespace", namespace] : [])].map(quote);
  return `${input === undefined ? "" : `printf %s ${quote(input)} | `}kubectl ${words.join(" ")}`;
}

function quote(value: unknown): string {
  return shellQuote(typeof value === "string" ? value : JSON.stringify(value));
}

/** Returns the arguments that select an object, such as `service web` or `widgets.example.com web`. */
export function toTarget({ group, resource }: Resource, object: AdmissionObject): string[] {
  const type = isCustomGroup(group) ? `${resource}.${group}` : (object.kind ?? "").toLowerCase();
  const name = getName(object);
  // A Role can be named `--all`, which kubectl would take for an option.
  return name.startsWith("-") ? [`${type}/${name}`] : [type, name];
}

export const getName = (object: AdmissionObject): string => object.metadata?.name ?? "";

const SERVER_METADATA_FIELDS = ["uid", "resourceVersion", "creationTimestamp", "deletionTimestamp", "managedFields"];

/** Returns the command that creates an object, without the fields that the API server sets. */
export function toCreateCommand(object: AdmissionObject): string {
  const paths = [["status"], ...SERVER_METADATA_FIELDS.map((field) => ["metadata", field])];
  const manifest = applyChanges(
    object,
    paths.map((path) => ({ path, value: undefined })),
  );
  return kubectl({}, ["create", "--filename", "-"], manifest);
}

export function toEvictCommand(eviction: AdmissionObject): string {
  const pods = toCollectionPath({ group: "", version: "v1", resource: "pods" }, eviction.metadata?.namespace);
  return kubectl({}, ["create", "--raw", `${pods}/${getName(eviction)}/eviction`, "--filename", "-"], eviction);
}

/** Returns the most idiomatic command that turns `oldObject` into `object`. */
export function toUpdateCommand(
  resource: Resource,
  oldObject: AdmissionObject,
  object: AdmissionObject,
  subResource?: string,
): string {
  const target = toTarget(resource, object);
  const changes = listChanges(oldObject, object);
  if (subResource === "scale") return kubectl(object, ["scale", ...target, "--replicas", changes[0]?.value ?? 1]);
  if (changes.length > 0 && changes.every(isImageChange)) {
    const getContainerName = (imagePath: Path) => String(getPath(object, ...imagePath.slice(0, -1), "name"));
    const images = changes.map(({ path, value }) => `${getContainerName(path)}=${String(value)}`);
    return kubectl(object, ["set", "image", ...target, ...images]);
  }
  if (subResource === "finalize") return toFinalizeCommand(object);
  const command = ["patch", ...target, ...(subResource === undefined ? [] : ["--subresource", subResource])];
  const changesListElement = changes.some(({ path }) => path.some((key) => typeof key === "number"));
  const replacesList = changes.some(({ value }) => Array.isArray(value));
  // Fall back to a JSON Patch: a strategic merge patch would merge the list, and a merge patch can't address an
  // element.
  if (changesListElement && replacesList) {
    return kubectl(object, [...command, "--type", "json", "--patch", jsonPatch.compare(oldObject, object)]);
  }
  // kubectl defaults to a strategic merge patch, which would merge the list, and which custom resources don't support.
  const type = replacesList || isCustomGroup(resource.group) ? ["--type", "merge"] : [];
  return kubectl(object, [...command, ...type, "--patch", toMergePatch(oldObject, object)]);
}

/** Updates a Namespace through `finalize` with a raw PUT, because discovery doesn't list the patch verb for it. */
function toFinalizeCommand(namespace: AdmissionObject): string {
  const { apiVersion, kind, metadata } = namespace;
  const path = `/api/v1/namespaces/${getName(namespace)}/finalize`;
  const body = { apiVersion, kind, metadata, spec: { finalizers: ["kubernetes"] }, status: { phase: "Active" } };
  return kubectl({}, ["replace", "--raw", path, "--filename", "-"], body);
}

/** Returns whether a change sets a path such as `spec.containers[0].image`. */
function isImageChange({ path, value }: Change): boolean {
  return path.at(-1) === "image" && CONTAINER_LISTS.includes(String(path.at(-3))) && typeof value === "string";
}

/** Returns a merge patch. Containers whose fields change are addressed by name, as in a strategic merge patch. */
function toMergePatch(before: unknown, after: unknown, field = ""): unknown {
  if (
    CONTAINER_LISTS.includes(field) &&
    Array.isArray(before) &&
    Array.isArray(after) &&
    before.length === after.length
  ) {
    return (after as Fields[]).flatMap((container, index) =>
      listChanges(before[index], container).length === 0
        ? []
        : [{ name: container["name"], ...(toMergePatch(before[index], container) as Fields) }],
    );
  }
  // Remove labels and annotations key by key, because null for the whole map would also remove those of other clients.
  const isRemovedMap = after === undefined && ["labels", "annotations"].includes(field);
  if (!isRecord(before) || !(isRecord(after) || isRemovedMap)) return after ?? null;
  const keys = Object.keys({ ...before, ...(after as Fields) });
  const changed = keys.filter((key) => listChanges(before[key], getPath(after, key)).length > 0);
  return Object.fromEntries(changed.map((key) => [key, toMergePatch(before[key], getPath(after, key), key)]));
}

/** Returns the URL path of a resource's collection, in a namespace if one is given. */
export function toCollectionPath({ group, version, resource }: Resource, namespace: string | undefined): string {
  const api = group === "" ? `/api/${version}` : `/apis/${group}/${version}`;
  return `${api}${namespace ? `/namespaces/${namespace}` : ""}/${resource}`;
}
