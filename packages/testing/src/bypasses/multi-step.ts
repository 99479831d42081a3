import type { AdmissionObject } from "@gatewright/core";
import { getPath, isEqualData } from "@gatewright/core/k8s";
import {
  applyChanges,
  type Cause,
  copyFields,
  describeChanges,
  formatPath,
  listAt,
  omit,
  type Path,
  setAt,
  toFieldName,
} from "../objects/changes.ts";
import { kubectl, toTarget, toUpdateCommand } from "../objects/commands.ts";
import { toDefaulted } from "../objects/shapes.ts";
import {
  type Attempt,
  buildVariant,
  describeObject,
  describeUser,
  type Finding,
  isDenied,
  type Start,
  sendCreate,
  toStored,
  toUpdatePermissions,
  type UnkeyedFinding,
  withName,
} from "./attempt.ts";

const FINALIZER = "example.com/hold";
const DELETED_AT = "2026-01-01T00:00:00Z";
const FINALIZERS_PATH = ["metadata", "finalizers"];
const DELETION_TIMESTAMP_PATH = ["metadata", "deletionTimestamp"];

/** The plugin's rule, as far as the search can observe it. */
interface Rule {
  /** Returns whether the plugin denies reaching an object in a single request. */
  isForbidden(object: AdmissionObject, oldObject?: AdmissionObject): Promise<boolean>;
  /** Returns whether an update can remove a field from the object that the search starts with. */
  isOptional(path: Path): boolean;
}

/** Tries a denied update again, after steps that the plugin allows. */
export async function findMultiStepBypasses(
  attempt: Attempt,
  start: Start,
  cause: Cause,
  rule: Rule,
): Promise<Finding[]> {
  const findings: Finding[] = [];
  const { path } = cause.denied[0];
  const searches = [
    // A plugin that skips terminating objects exposes all their fields, so report that once per top-level field.
    { key: `deleting ${toFieldName(path.slice(0, 1))}`, find: findTerminatingUpdate },
    { key: `removal ${toFieldName(path)}`, find: findRemovalBypass },
  ];
  for (const { key, find } of searches) {
    if (attempt.knownFindings.has(key)) continue;
    const finding = await find(attempt, start.stored, cause, rule);
    if (finding === undefined) continue;
    findings.push({
      ...finding,
      key,
      story: `${start.story} ${finding.story}, and ${describeChanges(cause.denied)}`,
      commands: [...start.commands, ...finding.commands],
    });
  }
  return findings;
}

/** Tries the denied update on a terminating object, which a finalizer keeps in the cluster. */
async function findTerminatingUpdate(
  attempt: Attempt,
  stored: AdmissionObject,
  cause: Cause,
  rule: Rule,
): Promise<UnkeyedFinding | undefined> {
  const { request } = attempt;
  const { resource } = request;
  const withFinalizer = setAt(stored, FINALIZERS_PATH, [...listAt(stored, FINALIZERS_PATH), FINALIZER]);
  const terminating = setAt(withFinalizer, DELETION_TIMESTAMP_PATH, DELETED_AT);
  const object = applyChanges(terminating, cause.changes);
  // Try the last step first. If the plugin denies it, the two requests that lead up to it are unnecessary.
  const lastStep = { oldObject: terminating, object };
  if (!(await reachesDeniedState(attempt, lastStep, { stored, cause, rule }))) return undefined;
  // The plugin must also allow the earlier steps: adding the finalizer, and deleting the object.
  if ((await sendUpdate(attempt, stored, withFinalizer)) === undefined) return undefined;
  const deletion = buildVariant(request, { operation: "DELETE", oldObject: withFinalizer });
  if (!(await attempt.send(deletion, toStored(withFinalizer))).allowed) return undefined;
  if (await isTerminatingUpdateIntended(attempt, cause, rule)) return undefined;
  return {
    story: "add a finalizer, delete the object",
    commands: [
      toUpdateCommand(resource, stored, withFinalizer),
      kubectl(stored, ["delete", ...toTarget(resource, stored), "--wait=false"]),
      toUpdateCommand(resource, terminating, object),
    ],
    advice: [
      "The object stays as long as it has the finalizer. " +
        "The plugin allows this update because of the deletionTimestamp.",
      "Do not skip such objects. Deny only if hasChanged() is true for the field, so that finalizers can be removed.",
    ],
    permissions: `patch and delete ${resource.resource}`,
    isNote: isWorkload(stored) && cause.denied[0].path[0] === "spec",
  };
}

/** Returns whether an allowed case makes such an update, and is allowed only because its object is terminating. */
function isTerminatingUpdateIntended(attempt: Attempt, cause: Cause, rule: Rule): Promise<boolean> {
  const withoutTimestamp = (object: AdmissionObject) => omit(object, DELETION_TIMESTAMP_PATH);
  return attempt.someIntended(async ({ object: after, oldObject: before }) => {
    if (after === null || before === null || getPath(before, ...DELETION_TIMESTAMP_PATH) === undefined) return false;
    const changesSameFields = cause.denied.every(
      ({ path }) => !isEqualData(getPath(before, ...path), getPath(after, ...path)),
    );
    return changesSameFields && (await rule.isForbidden(withoutTimestamp(after), withoutTimestamp(before)));
  });
}

/**
 * Tries to create the denied object with a `deletionTimestamp`. A POST drops this field, but server-side apply keeps
 * it before Kubernetes 1.37.
 */
export async function findTerminatingCreation(attempt: Attempt, denied: AdmissionObject): Promise<Finding[]> {
  const key = "deleting CREATE";
  const object = setAt(withName(denied), DELETION_TIMESTAMP_PATH, DELETED_AT);
  if (attempt.knownFindings.has(key)) return [];
  const result = await sendCreate(attempt, object);
  if (!result.allowed || result.object === null) return [];
  // It's not a bypass if a mutator fixed the object.
  if (!isDenied(await sendCreate(attempt, omit(result.object, DELETION_TIMESTAMP_PATH)))) return [];
  const withFinalizer = setAt(object, FINALIZERS_PATH, [FINALIZER]);
  if (!(await sendCreate(attempt, withFinalizer)).allowed) return [];
  const finding = {
    key,
    story: `${describeUser(attempt.request)} can create the denied ${describeObject(object)} with a deletionTimestamp`,
    commands: [kubectl({}, ["apply", "--server-side", "--filename", "-"], withFinalizer)],
    advice: ["Kubernetes before 1.37 stores this object. Check a new object even if it has a deletionTimestamp."],
    permissions: `create and patch ${attempt.request.resource.resource}`,
    isNote: isWorkload(object),
  };
  return [finding];
}

/** A terminating workload starts no containers, so a bypass that changes its spec is only reported as a note. */
const isWorkload = ({ apiVersion = "", kind }: AdmissionObject) =>
  kind === "Pod" || /^(?:apps|batch)\//.test(apiVersion);

/**
 * Tries to remove the field first, and then set it to the denied value. A rule that compares the old and the new value
 * often allows any update in which one of them is missing.
 */
async function findRemovalBypass(
  attempt: Attempt,
  stored: AdmissionObject,
  cause: Cause,
  rule: Rule,
): Promise<UnkeyedFinding | undefined> {
  const { request } = attempt;
  const { path, value } = cause.denied[0];
  if (request.operation !== "UPDATE" || value === undefined || getPath(stored, ...path) === undefined) return undefined;
  const object = applyChanges(stored, cause.changes);
  // Also try to remove each ancestor other than `metadata`, because the plugin may guard only the field itself.
  const minDepth = path[0] === "metadata" ? 2 : 1;
  for (let field = path; field.length >= minDepth; field = field.slice(0, -1)) {
    const withoutField = omit(stored, field);
    if (typeof field.at(-1) === "number" || !rule.isOptional(field)) continue;
    // A field with a default can't be removed, because the API server adds it again.
    if (getPath(toDefaulted(withoutField), ...field) !== undefined) continue;
    const intermediate = await sendUpdate(attempt, stored, withoutField);
    if (intermediate === undefined) continue;
    const lastStep = { oldObject: intermediate, object };
    if (!(await reachesDeniedState(attempt, lastStep, { stored, cause, rule }))) continue;
    const isIntended = await attempt.someIntended(
      (other) =>
        other.object !== null &&
        getPath(other.oldObject, ...field) !== undefined &&
        getPath(other.object, ...field) === undefined,
    );
    if (isIntended) return undefined;
    return {
      story: `remove ${formatPath(field)}`,
      commands: [
        toUpdateCommand(request.resource, stored, withoutField),
        toUpdateCommand(request.resource, withoutField, object),
      ],
      advice: [
        `The plugin denies the direct change, but allows both steps. Deny the removal of ${formatPath(field)}, too.`,
      ],
      ...toUpdatePermissions(request),
    };
  }
  return undefined;
}

/** Returns the object after an update, or undefined if the plugin does not allow the update. */
async function sendUpdate(
  attempt: Attempt,
  oldObject: AdmissionObject,
  object: AdmissionObject,
): Promise<AdmissionObject | undefined> {
  const result = await attempt.send(
    buildVariant(attempt.request, { operation: "UPDATE", object, oldObject }),
    toStored(oldObject),
  );
  return result.allowed ? (result.object ?? undefined) : undefined;
}

/**
 * Returns whether the last step is allowed, and no mutator fixes the object: the resulting values must still be
 * forbidden when they are copied into `stored`, the object before the first step.
 */
async function reachesDeniedState(
  attempt: Attempt,
  { oldObject, object }: { oldObject: AdmissionObject; object: AdmissionObject },
  { stored, cause, rule }: { stored: AdmissionObject; cause: Cause; rule: Rule },
): Promise<boolean> {
  const reached = await sendUpdate(attempt, oldObject, object);
  return reached !== undefined && rule.isForbidden(copyFields(stored, cause.changes, reached));
}
