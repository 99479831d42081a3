import type { AdmissionObject } from "@gatewright/core";
import { isEqualData } from "@gatewright/core/k8s";
import {
  applyChanges,
  type Cause,
  type Change,
  copyFields,
  describeChanges,
  type Fields,
  findCauses,
  listAt,
  listChanges,
  type Path,
  setAt,
  toFieldName,
} from "../objects/changes.ts";
import { getName, kubectl, toCreateCommand } from "../objects/commands.ts";
import { findWriters } from "../objects/fields.ts";
import { listParts, toSent } from "../objects/shapes.ts";
import {
  create,
  describeObject,
  describeUser,
  explainAllowed,
  type Finding,
  isDenied,
  isIntendedPlace,
  toStored,
  toUpdatePermissions,
  type Start,
  type Attempt,
  vary,
} from "./attempt.ts";
import { findUpdates } from "./updates.ts";
import { createValidator } from "../objects/validation.ts";

const ONLY_RUNNING = ["livenessProbe", "readinessProbe", "startupProbe", "lifecycle", "resizePolicy", "restartPolicy"];

/** The fields that a container in each list cannot have. Source: kubernetes/pkg/apis/core/validation */
export const REJECTED_FIELDS: Readonly<Record<string, readonly string[]>> = {
  containers: ["restartPolicy"],
  initContainers: ONLY_RUNNING,
  ephemeralContainers: [...ONLY_RUNNING, "ports", "resources"],
};

/** The application needs these fields. Nobody expects them in a sidecar, an init container or a debug container. */
const APPLICATION_FIELDS = [
  "env",
  "envFrom",
  "lifecycle",
  "livenessProbe",
  "ports",
  "readinessProbe",
  "startupProbe",
  "volumeMounts",
];

/** Returns whether a container is denied because it lacks something that only the application needs, such as a port. */
export async function lacksApplicationField(
  container: Fields,
  changes: readonly Change[],
  isForbidden: (container: Fields) => Promise<boolean>,
): Promise<boolean> {
  const fields = changes.map(({ path }) => String(path[0]));
  return fields.every((field) => APPLICATION_FIELDS.includes(field)) && isForbidden(withoutFields(container, fields));
}

/** A container that the plugin denies in one list, beside the allowed containers. */
interface Suspect {
  readonly specPath: Path;
  readonly list: string;
  readonly container: Fields;
  readonly cause: Cause;
  /** Asks the plugin about another container in the same place. */
  readonly isForbidden: (container: Fields) => Promise<boolean>;
}

/** Tries the denied container in the other lists of a Pod or a Pod template. */
export async function findOtherLists(attempt: Attempt, start: Start, denied: AdmissionObject): Promise<Finding[]> {
  const findings: Finding[] = [];
  for (const suspect of await findSuspects(attempt, start.written, denied)) {
    if (await lacksApplicationField(suspect.container, suspect.cause.denied, suspect.isForbidden)) continue;
    const { path } = suspect.cause.denied[0];
    for (const [list, rejected] of Object.entries(REJECTED_FIELDS)) {
      const key = `${list} ${toFieldName(path[0] === "resources" ? path.slice(0, 1) : path)}`;
      if (list === suspect.list || attempt.found.has(key)) continue;
      if (suspect.cause.denied.some((change) => rejected.includes(String(change.path[0])))) continue;
      const container = withoutFields(suspect.container, rejected);
      const find = list === "ephemeralContainers" ? findEphemeral : findInNewObject;
      const finding = await find(attempt, start, { ...suspect, container }, list);
      if (finding === undefined) continue;
      const isIntended = await isIntendedPlace(attempt, {
        allowedList: [...suspect.specPath, list],
        deniedList: [...suspect.specPath, suspect.list],
        hasCause: (other) => suspect.isForbidden(copyFields(suspect.container, suspect.cause.denied, other)),
      });
      if (!isIntended) findings.push({ key, ...finding });
    }
  }
  return findings;
}

/** Tries to change an init container by an update. A plugin can check them in new objects, but only `containers` later. */
export async function findInitUpdates(
  attempt: Attempt,
  { written }: Start,
  denied: AdmissionObject,
): Promise<Finding[]> {
  const specPath = findSpecPath(written);
  if (specPath === undefined || listAt(written, [...specPath, "initContainers"]).length > 0) return [];
  const [before, after] = [written, denied].map((object) => {
    const [first] = listAt(object, [...specPath, "containers"]);
    const container = { ...withoutFields(first ?? {}, ONLY_RUNNING), name: "init" };
    return setAt(written, [...specPath, "initContainers"], [container]);
  }) as [AdmissionObject, AdmissionObject];
  if (isEqualData(before, after) || !createValidator(written)(before)) return [];
  const { allowed, object } = await create(attempt, before);
  if (!allowed || object === null) return [];
  const story = `${describeUser(attempt.request)} can create the ${describeObject(before)} with an init container, and then`;
  return findUpdates(
    attempt,
    { written: before, stored: toSent(object), story, commands: [toCreateCommand(before)] },
    after,
  );
}

export const findSpecPath = (object: AdmissionObject) =>
  [...listParts(object)].find(({ type }) => type === "PodSpec")?.path;

const withoutFields = (container: Fields, fields: readonly string[]) =>
  Object.fromEntries(Object.entries(container).filter(([field]) => !fields.includes(field)));

async function findSuspects(attempt: Attempt, allowed: AdmissionObject, denied: AdmissionObject): Promise<Suspect[]> {
  const specPath = findSpecPath(allowed);
  if (specPath === undefined) return [];
  const isValid = createValidator(allowed);
  const suspects: Suspect[] = [];
  for (const list of ["containers", "initContainers"]) {
    const path = [...specPath, list];
    const existing = listAt(allowed, path);
    for (const [index, container] of listAt(denied, path).entries()) {
      const model = existing[index] ?? listAt(allowed, [...specPath, "containers"])[0];
      if (model === undefined) continue;
      const harmless = { ...model, name: "extra" };
      const add = (added: Fields) =>
        [
          [...existing, added],
          [added, ...existing],
        ].map((all) => setAt(allowed, path, all));
      // Only a rule about each container denies it in each place, and alone. Others are about a sum or an order.
      const isForbidden = async (added: Fields) => {
        for (const object of [...add(added), setAt(allowed, path, [added])])
          if (!isDenied(await create(attempt, object))) return false;
        return true;
      };
      const change = (changes: readonly Change[]) => applyChanges<Fields>(harmless, changes);
      const causes = await findCauses(
        listChanges(harmless, { ...container, name: harmless.name }),
        (changes) => isForbidden(change(changes)),
        (changes) => add(change(changes)).every(isValid),
      );
      if (causes.length === 0) continue;
      // The rule can deny any additional container.
      if (isDenied(await create(attempt, setAt(allowed, path, [...existing, harmless])))) continue;
      suspects.push(
        ...causes.map((cause) => ({ specPath, list, container: change(cause.changes), cause, isForbidden })),
      );
    }
  }
  return suspects;
}

type Proof = Promise<Omit<Finding, "key"> | undefined>;

async function findInNewObject(attempt: Attempt, { written }: Start, suspect: Suspect, list: string): Proof {
  const path = [...suspect.specPath, list];
  const object = setAt(written, path, [...listAt(written, path), suspect.container]);
  if (!createValidator(written)(object)) return undefined;
  const result = await create(attempt, object);
  if (!result.allowed || !(await isStillForbidden(suspect, object, result.object, path))) return undefined;
  return {
    story: `${describeUser(attempt.request)} can add a container to ${toFieldName(path)}, and there ${describeChanges(suspect.cause.denied)}`,
    commands: [toCreateCommand(object)],
    advice: [`The plugin denies this container in ${suspect.list}, but allows it in ${list}. Check both lists.`],
  };
}

async function findEphemeral(attempt: Attempt, start: Start, suspect: Suspect, list: string): Proof {
  const { request } = attempt;
  const { stored } = start;
  const path = [...suspect.specPath, list];
  if (!findWriters(request.resource, path)?.includes("ephemeralcontainers")) return undefined;
  const { name, image } = suspect.container;
  // kubectl debug adds such a container.
  const plain = { name, image };
  const isPlainEnough = suspect.cause.denied.every(
    (change) => change.path[0] === "image" || change.value === undefined,
  );
  for (const container of isPlainEnough ? [plain, suspect.container] : [suspect.container]) {
    const object = setAt(stored, path, [container]);
    if (!createValidator(stored)(object)) continue;
    const update = vary(request, {
      operation: "UPDATE",
      subResource: "ephemeralcontainers",
      object,
      oldObject: stored,
    });
    const result = await attempt.send(update, toStored(stored));
    if (!result.allowed || !(await isStillForbidden(suspect, object, result.object, path))) continue;
    const patch = { spec: { ephemeralContainers: [container] } };
    const command = isEqualData(container, plain)
      ? ["debug", getName(stored), "--profile", "baseline", "--container", name, "--image", image]
      : ["patch", "pod", getName(stored), "--subresource", "ephemeralcontainers", "--patch", patch];
    return {
      story: `${start.story} add an ephemeral container, and there ${describeChanges(suspect.cause.denied)}`,
      commands: [...start.commands, kubectl(stored, command)],
      advice: [explainAllowed(attempt, update, result, "Check the new containers in spec.ephemeralContainers.")],
      ...toUpdatePermissions(request, "ephemeralcontainers"),
    };
  }
  return undefined;
}

/** Returns whether the denied fields are still there after the mutators. */
function isStillForbidden(
  suspect: Suspect,
  before: AdmissionObject,
  after: AdmissionObject | null,
  path: Path,
): Promise<boolean> | false {
  const find = (object: unknown) => listAt(object, path).find(({ name }) => name === suspect.container["name"]);
  const mutated = find(after);
  if (mutated === undefined) return false;
  const fixes = listChanges(find(toSent(before)), mutated);
  const isFixed = fixes.some((fix) => suspect.cause.denied.some((change) => isEqualData(change.path, fix.path)));
  return !isFixed && suspect.isForbidden(mutated);
}
