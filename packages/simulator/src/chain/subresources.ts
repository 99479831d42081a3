/**
 * What an update of a subresource keeps of its object.
 *
 * Source: the `PrepareForUpdate` of each subresource in kubernetes/pkg/registry/GROUP/KIND/strategy.go, and
 * `statusStrategy` in apiextensions-apiserver/pkg/registry/customresource
 */
import { type AdmissionObject, type AdmissionRequest, clone } from "@gatewright/core";
import { asArray, isCustomGroup, isEqualData, isRecord } from "@gatewright/core/k8s";
import jsonPatch from "fast-json-patch";
import { getValue } from "../objects/field-paths.ts";

/** The subresources that can change only these fields. `*` stands for the items of a list. */
const KEPT_FIELDS: Readonly<Record<string, readonly string[]>> = {
  ephemeralcontainers: ["spec.ephemeralContainers"],
  resize: [
    "spec.resources",
    "spec.containers.*.resources",
    "spec.containers.*.resizePolicy",
    "spec.initContainers.*.resources",
    "spec.initContainers.*.resizePolicy",
    "spec.volumes.*.emptyDir.sizeLimit",
  ],
  scale: ["spec.replicas"],
};

/** The built-in resources whose `status` subresource changes no metadata, like that of a custom resource. */
const WITH_FIXED_METADATA = new Set([
  "apiservices",
  "csinodes",
  "devicetaintrules",
  "flowschemas",
  "podcertificaterequests",
  "prioritylevelconfigurations",
  "resourceclaims",
  "servicecidrs",
  "storageversionmigrations",
  "volumeattachments",
]);

/** The subresources that can change all but these fields. Any other `status` can change all but `spec`. */
const RESET_FIELDS: Readonly<Record<string, readonly string[]>> = {
  "certificatesigningrequests/approval": ["spec", "status.certificate"],
  "deployments/status": ["spec", "metadata.labels"],
  "namespaces/finalize": ["status"],
  "pods/status": ["spec", "metadata.ownerReferences"],
};

/** Returns the object of a request without the changes that its subresource ignores. */
export function keepSubresourceFields(request: AdmissionRequest): AdmissionObject | null {
  const { resource, subResource, object, oldObject } = request;
  if (subResource === undefined || object === null || oldObject === null) return object;
  const isStatus = subResource === "status";
  const keepsOnlyStatus = isStatus && (isCustomGroup(resource.group) || WITH_FIXED_METADATA.has(resource.resource));
  const kept = keepsOnlyStatus ? ["status"] : KEPT_FIELDS[subResource];
  if (kept !== undefined) return withFields(oldObject, object, [...kept, "metadata.managedFields"]);
  return withFields(
    object,
    oldObject,
    RESET_FIELDS[`${resource.resource}/${subResource}`] ?? (isStatus ? ["spec"] : []),
  );
}

/** Returns a copy of `target` in which some fields are as in `source`. */
function withFields(target: AdmissionObject, source: AdmissionObject, paths: readonly string[]): AdmissionObject {
  const copy = clone(target);
  for (const path of paths) copyField(copy, source, path.split("."));
  return copy;
}

function copyField(target: unknown, source: unknown, [key = "", ...rest]: readonly string[]): void {
  if (key === "*") {
    for (const [index, item] of asArray(target).entries()) copyField(item, asArray(source)[index], rest);
  } else if (isRecord(target)) {
    const value = isRecord(source) ? source[key] : undefined;
    if (rest.length > 0 && rest[0] !== "*" && isRecord(value)) target[key] ??= {};
    if (rest.length > 0) copyField(target[key], value, rest);
    else if (value === undefined) delete target[key];
    else target[key] = clone(value);
  }
}

/** Returns the JSON pointers of the changes from `sent` to `mutated` that `kept` lacks. */
export function listDiscarded(
  sent: AdmissionObject | null,
  mutated: AdmissionObject | null,
  kept: AdmissionObject | null,
): string[] {
  if (sent === null || mutated === null || mutated === sent || kept === mutated) return [];
  return jsonPatch
    .compare(sent, mutated)
    .map(({ path }) => path)
    .filter((path) => !isEqualData(getValue(mutated, path), getValue(kept, path)));
}
