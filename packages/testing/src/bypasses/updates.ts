import type { AdmissionObject, AdmissionRequest } from "@gatewright/core";
import {
  applyChanges,
  type Change,
  copyFields,
  describeChanges,
  findCauses,
  getAt,
  listAt,
  listChanges,
  omit,
  type Path,
  setAt,
  toFieldName,
} from "../objects/changes.ts";
import { toUpdateCommand } from "../objects/commands.ts";
import { findCustomFields } from "./custom-fields.ts";
import { findMultiStepBypasses } from "./multi-step.ts";
import { findWriters, type Writer } from "../objects/fields.ts";
import { toSent } from "../objects/shapes.ts";
import {
  create,
  explainAllowed,
  type Finding,
  findSkipped,
  isDenied,
  type Start,
  toScale,
  toStored,
  toUpdatePermissions,
  type Attempt,
  vary,
  withIdentity,
} from "./attempt.ts";
import { createValidator, isValidUpdate } from "../objects/validation.ts";

const HINTS: Readonly<Record<Exclude<Writer, "ephemeralcontainers">, string>> = {
  update: "Deny only if hasChanged() is true for the field, so that older objects can still be updated.",
  scale: "The object of this request is a Scale, in which spec.replicas is missing for 0.",
  resize: "This subresource was added in Kubernetes 1.33, and its object is the whole Pod.",
  status:
    "Then an outage of the webhook also stops controllers and kubelets, unless they are in exemptUsernames. " +
    "Exempt them only in a separate hook for this subresource, because controllers also create and delete objects for users.",
  finalize:
    "Put the namespace controller in exemptUsernames, so that an outage does not stop the deletion of namespaces.",
};

/** Tries to reach the denied object from an allowed one, by an update of the object or of a subresource. */
export async function findUpdates(attempt: Attempt, start: Start, denied: AdmissionObject): Promise<Finding[]> {
  const { request } = attempt;
  const { written, stored } = start;
  const custom = await findCustomFields(attempt);
  const replicasPath = custom?.replicasPath ?? REPLICAS;
  const hasNoNewIssue = createValidator(stored);
  const isValid = (object: AdmissionObject) =>
    hasNoNewIssue(object) && isValidUpdate(stored, object) && custom?.hasRequiredFields(object) !== false;
  const isForbidden = async (object: AdmissionObject, oldObject = stored) =>
    isDenied(
      await (request.operation === "CREATE"
        ? create(attempt, object)
        : attempt.send(vary(request, { operation: "UPDATE", object, oldObject }))),
    );
  const toWorkload = (scale: AdmissionObject) =>
    setAt(withIdentity(stored, scale), replicasPath, getAt(scale, REPLICAS) ?? 0);
  /** Returns whether an allowed case changes the same fields in this way, from allowed values to denied ones. */
  const isIntended = async (subResource: string | undefined, fields: readonly Change[]) => {
    for (const { object, oldObject, subResource: way } of attempt.intended) {
      if (object === null || oldObject === null || way !== subResource) continue;
      const [before, after] = way === "scale" ? [toWorkload(oldObject), toWorkload(object)] : [oldObject, object];
      const hasCause = (source: AdmissionObject) => isForbidden(copyFields(stored, fields, source));
      // The last question excludes a case that is allowed for another reason, such as an exempt name.
      if ((await hasCause(after)) && !(await hasCause(before)) && (await isForbidden(after, before))) return true;
    }
    return false;
  };
  // An injector denies labels and annotations that it can't act on. Changing them later has no effect on the Pod.
  const isInjector = !attempt.hasValidator && stored.kind === "Pod" && request.operation === "CREATE";
  const findings: Finding[] = [];
  for (const writer of Object.keys(HINTS) as (keyof typeof HINTS)[]) {
    // A resize must also change a request that defaults to the limit. The stringData of a Secret becomes its data.
    const needsDefaults = stored.kind === "Secret" || (writer === "resize" && stored.kind === "Pod");
    const all = needsDefaults ? listChanges(toSent(written), toSent(denied)) : listChanges(written, denied);
    const causes = await findCauses(
      all
        .filter(({ path }) => !isInjector || path[0] !== "metadata")
        .filter(({ path }) => (findWriters(request.resource, path) ?? custom?.findWriters(path))?.includes(writer))
        .map((change) => keepTolerations(stored, change)),
      (changes) => isForbidden(applyChanges(stored, changes)),
      (changes) => isValid(applyChanges(stored, changes)),
    );
    for (const cause of causes) {
      const { path } = cause.denied[0];
      const isPrivileged = writer === "status" || writer === "finalize";
      // One subresource opens all labels, or all resources of a container.
      const key = `${writer} ${toFieldName(path.slice(0, isPrivileged ? 2 : writer === "resize" ? 4 : undefined))}`;
      if (attempt.found.has(key)) continue;
      const object = applyChanges(stored, cause.changes);
      const subResource = writer === "update" ? undefined : writer;
      const update =
        writer === "scale"
          ? toScaleRequest(request, stored, object, replicasPath)
          : vary(request, { operation: "UPDATE", subResource, object, oldObject: stored });
      const result = await attempt.send(update, toStored(stored));
      if (writer === "update" && isDenied(result)) {
        const isOptional = (field: Path) => isValid(omit(stored, field)) && custom?.isOptional(field) !== false;
        findings.push(...(await findMultiStepBypasses(attempt, start, cause, { isForbidden, isOptional })));
      }
      if (!result.allowed || result.object === null) continue;
      // A mutator may have fixed the object.
      const reached =
        writer === "scale" ? setAt(stored, replicasPath, getAt(result.object, REPLICAS) ?? 0) : result.object;
      if (!(await isForbidden(reached)) || (await isIntended(subResource, cause.changes))) continue;
      const isSent = findSkipped(attempt, result) === undefined;
      const hint =
        writer === "update" && isSent
          ? "If the plugin calls hasChanged(), it must select this field, too."
          : HINTS[writer];
      findings.push({
        key,
        story: `${start.story} ${describeChanges(cause.denied)}${subResource ? `, through the subresource ${subResource}` : ""}`,
        commands: [...start.commands, toUpdateCommand(request.resource, stored, object, subResource)],
        advice: [explainAllowed(attempt, update, result, hint)],
        ...toUpdatePermissions(request, subResource),
      });
    }
  }
  return findings;
}

/** An update can only add tolerations to a Pod, and the API server has added two. */
function keepTolerations(stored: AdmissionObject, change: Change): Change {
  const { path, value } = change;
  if (stored.kind !== "Pod" || path.join(".") !== "spec.tolerations" || !Array.isArray(value)) return change;
  return { path, value: [...listAt(stored, path), ...(value as unknown[])] };
}

const REPLICAS = ["spec", "replicas"];

function toScaleRequest(
  request: AdmissionRequest,
  oldObject: AdmissionObject,
  object: AdmissionObject,
  path: Path,
): AdmissionRequest {
  const [before, after] = [getAt(oldObject, path), getAt(object, path)];
  return vary(request, {
    operation: "UPDATE",
    subResource: "scale",
    object: toScale(object, after, before),
    oldObject: toScale(object, before, before),
  });
}
