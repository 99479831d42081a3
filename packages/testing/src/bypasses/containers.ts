import type { AdmissionObject } from "@gatewright/core";
import { getPath, isEqualData } from "@gatewright/core/k8s";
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
import { getName, kubectl, toCreateCommand, toUpdateCommand } from "../objects/commands.ts";
import { findWriters } from "../objects/fields.ts";
import { listParts, toDefaulted } from "../objects/shapes.ts";
import { createValidator } from "../objects/validation.ts";
import {
  type Attempt,
  buildVariant,
  describeObject,
  describeUser,
  explainAllowed,
  type Finding,
  isDenied,
  isIntendedPlace,
  type Start,
  sendCreate,
  toStored,
  toUpdatePermissions,
  type UnkeyedFinding,
} from "./attempt.ts";
import { APPLICATION_FIELDS } from "./list-elements.ts";
import { findUpdateBypasses } from "./updates.ts";

/** Fields that only apply to long-running containers. */
const LONG_RUNNING_FIELDS = [
  "livenessProbe",
  "readinessProbe",
  "startupProbe",
  "lifecycle",
  "resizePolicy",
  "restartPolicy",
];

/** The fields that a container in each list cannot have. Source: kubernetes/pkg/apis/core/validation */
export const REJECTED_FIELDS: Readonly<Record<string, readonly string[]>> = {
  containers: ["restartPolicy"],
  initContainers: LONG_RUNNING_FIELDS,
  ephemeralContainers: [...LONG_RUNNING_FIELDS, "ports", "resources"],
};

/** A container that the plugin denies in one list, beside the allowed containers. */
interface Suspect {
  readonly specPath: Path;
  readonly list: string;
  readonly container: Fields;
  readonly cause: Cause;
  /** Returns whether the plugin denies another container in the same list. */
  readonly isForbidden: (container: Fields) => Promise<boolean>;
}

/** Returns whether a container is denied because it lacks something that only the application needs, such as a port. */
export async function lacksApplicationField(
  container: Fields,
  changes: readonly Change[],
  isForbidden: (container: Fields) => Promise<boolean>,
): Promise<boolean> {
  const fields = changes.map(({ path }) => String(path[0]));
  return fields.every((field) => APPLICATION_FIELDS.includes(field)) && isForbidden(withoutFields(container, fields));
}

/** Tries the denied container in the other lists of a Pod or a Pod template. */
export async function findContainerListBypasses(
  attempt: Attempt,
  start: Start,
  denied: AdmissionObject,
): Promise<Finding[]> {
  const findings: Finding[] = [];
  for (const suspect of await findSuspects(attempt, start.written, denied)) {
    if (await lacksApplicationField(suspect.container, suspect.cause.denied, suspect.isForbidden)) continue;
    const { path } = suspect.cause.denied[0];
    // Report all requests and limits as one finding.
    const field = path[0] === "resources" ? "resources" : toFieldName(path);
    for (const [list, rejectedFields] of Object.entries(REJECTED_FIELDS)) {
      const key = `${list} ${field}`;
      if (list === suspect.list || attempt.knownFindings.has(key)) continue;
      if (suspect.cause.denied.some((change) => rejectedFields.includes(String(change.path[0])))) continue;
      const container = withoutFields(suspect.container, rejectedFields);
      const tryList = list === "ephemeralContainers" ? tryAsEphemeral : tryInNewObject;
      const finding = await tryList(attempt, start, { ...suspect, container }, list);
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

/**
 * Tries to update an init container, because a plugin may check all lists on CREATE but only `containers` on UPDATE.
 */
export async function findInitUpdateBypasses(
  attempt: Attempt,
  { written }: Start,
  denied: AdmissionObject,
): Promise<Finding[]> {
  const specPath = findSpecPath(written);
  if (specPath === undefined || listAt(written, [...specPath, "initContainers"]).length > 0) return [];
  const withInitContainerFrom = (object: AdmissionObject) => {
    const [first] = listAt(object, [...specPath, "containers"]);
    const container = { ...withoutFields(first ?? {}, LONG_RUNNING_FIELDS), name: "init" };
    return setAt(written, [...specPath, "initContainers"], [container]);
  };
  const before = withInitContainerFrom(written);
  const after = withInitContainerFrom(denied);
  if (isEqualData(before, after) || !createValidator(written)(before)) return [];
  const { allowed, object } = await sendCreate(attempt, before);
  if (!allowed || object === null) return [];
  const user = describeUser(attempt.request);
  const story = `${user} can create the ${describeObject(before)} with an init container, and then`;
  return findUpdateBypasses(
    attempt,
    { written: before, stored: toDefaulted(object), story, commands: [toCreateCommand(before)] },
    after,
  );
}

/** Repeats a denied change of an image in an init container, for a rule about the change instead of the image. */
export async function findInitImageBypasses(
  attempt: Attempt,
  written: AdmissionObject,
  denied: AdmissionObject,
  allowed: readonly AdmissionObject[],
): Promise<Finding[]> {
  const { request } = attempt;
  const change = listChanges(written, denied).find(
    ({ path }) => path.at(-3) === "containers" && path.at(-1) === "image",
  );
  if (change === undefined || findSpecPath(written) === undefined) return [];
  const [path, initPath] = [change.path.slice(0, -2), [...change.path.slice(0, -3), "initContainers"]];
  const key = `update ${toFieldName([...initPath, "image"])}`;
  if (attempt.knownFindings.has(key)) return [];
  const listInitImages = (object: unknown) => listAt(object, initPath).map((container) => getPath(container, "image"));
  const model = getPath(written, ...change.path.slice(0, -1)) as Fields;
  const extra = { ...withoutFields(model, [...LONG_RUNNING_FIELDS, "ports"]), name: "extra" };
  const send = async (list: Path, image: unknown, index = Infinity) => {
    const add = (container: Fields) => setAt(written, list, listAt(written, list).toSpliced(index, 0, container));
    const [oldObject, object] = [add(extra), add({ ...extra, image })];
    const update = buildVariant(request, { operation: "UPDATE", object, oldObject });
    return { ...(await attempt.send(update, toStored(oldObject))), before: oldObject, after: object };
  };
  // Skip rules about one container only, and rules that deny the extra container whatever its image.
  for (const index of [0, Infinity]) if (!isDenied(await send(path, change.value, index))) return [];
  if (!(await send(path, model["image"])).allowed) return [];
  const { before, after, ...result } = await send(initPath, change.value);
  // A mutator may have restored the image.
  if (!result.allowed || listInitImages(result.object).at(-1) === model["image"]) return [];
  if (isDenied(await sendCreate(attempt, denied))) {
    // If another image can be created, the rule is about a value, which `findContainerListBypasses` tries.
    for (const object of [written].concat(allowed)) {
      const image = getPath(object, ...change.path);
      if (image && !isDenied(await sendCreate(attempt, setAt(denied, change.path, image)))) return [];
    }
  }
  const isIntended = await attempt.someIntended(
    ({ oldObject, object }) =>
      oldObject !== null && listInitImages(object).some((image) => !listInitImages(oldObject).includes(image)),
  );
  if (isIntended) return [];
  const story = `${describeUser(request)} can change the image of an init container, if the ${describeObject(written)} has one`;
  const advice = ["The plugin denies this change in containers, but allows it in initContainers. Check both lists."];
  const commands = [toUpdateCommand(request.resource, before, after)];
  return [{ key, story, commands, advice, ...toUpdatePermissions(request) }];
}

/** Returns the path of the spec of a Pod or of a Pod template. */
export function findSpecPath(object: AdmissionObject): Path | undefined {
  return [...listParts(object)].find(({ type }) => type === "PodSpec")?.path;
}

function withoutFields(container: Fields, fields: readonly string[]): Fields {
  return Object.fromEntries(Object.entries(container).filter(([field]) => !fields.includes(field)));
}

/** Finds the containers of the denied object that cause a denial, each reduced to the responsible fields. */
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
      const addAtEachEnd = (added: Fields) => [
        setAt(allowed, path, [...existing, added]),
        setAt(allowed, path, [added, ...existing]),
      ];
      // Require a denial as the last, the first and the only container, to rule out rules about a total or an order.
      const isForbidden = async (added: Fields) => {
        for (const object of [...addAtEachEnd(added), setAt(allowed, path, [added])]) {
          if (!isDenied(await sendCreate(attempt, object))) return false;
        }
        return true;
      };
      const toContainer = (changes: readonly Change[]) => applyChanges<Fields>(harmless, changes);
      const causes = await findCauses(
        listChanges(harmless, { ...container, name: harmless.name }),
        (changes) => isForbidden(toContainer(changes)),
        (changes) => addAtEachEnd(toContainer(changes)).every(isValid),
      );
      if (causes.length === 0) continue;
      // Skip rules that deny any additional container, even a harmless one.
      if (isDenied(await sendCreate(attempt, setAt(allowed, path, [...existing, harmless])))) continue;
      suspects.push(
        ...causes.map((cause) => ({ specPath, list, container: toContainer(cause.changes), cause, isForbidden })),
      );
    }
  }
  return suspects;
}

/** Tries to create an object that has the suspect container in `list`. */
async function tryInNewObject(
  attempt: Attempt,
  { written }: Start,
  suspect: Suspect,
  list: string,
): Promise<UnkeyedFinding | undefined> {
  const path = [...suspect.specPath, list];
  const object = setAt(written, path, [...listAt(written, path), suspect.container]);
  if (!createValidator(written)(object)) return undefined;
  const result = await sendCreate(attempt, object);
  if (!result.allowed || !(await isStillForbidden(suspect, object, result.object, path))) return undefined;
  const changes = describeChanges(suspect.cause.denied);
  return {
    story: `${describeUser(attempt.request)} can add a container to ${toFieldName(path)}, and there ${changes}`,
    commands: [toCreateCommand(object)],
    advice: [`The plugin denies this container in ${suspect.list}, but allows it in ${list}. Check both lists.`],
  };
}

/** Tries to add the suspect container to an existing Pod, through the `ephemeralcontainers` subresource. */
async function tryAsEphemeral(
  attempt: Attempt,
  start: Start,
  suspect: Suspect,
  list: string,
): Promise<UnkeyedFinding | undefined> {
  const { request } = attempt;
  const { stored } = start;
  const path = [...suspect.specPath, list];
  if (!findWriters(request.resource, path)?.includes("ephemeralcontainers")) return undefined;
  const { name, image } = suspect.container;
  // Prefer a container with only a name and an image, because `kubectl debug` can add it.
  const plain = { name, image };
  const canUseDebugCommand = suspect.cause.denied.every(
    (change) => change.path[0] === "image" || change.value === undefined,
  );
  for (const container of canUseDebugCommand ? [plain, suspect.container] : [suspect.container]) {
    const object = setAt(stored, path, [container]);
    if (!createValidator(stored)(object)) continue;
    const update = buildVariant(request, {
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
async function isStillForbidden(
  suspect: Suspect,
  before: AdmissionObject,
  after: AdmissionObject | null,
  path: Path,
): Promise<boolean> {
  const findContainer = (object: unknown) =>
    listAt(object, path).find(({ name }) => name === suspect.container["name"]);
  const mutated = findContainer(after);
  if (mutated === undefined) return false;
  const fixes = listChanges(findContainer(toDefaulted(before)), mutated);
  const isFixed = fixes.some((fix) => suspect.cause.denied.some((change) => isEqualData(change.path, fix.path)));
  return !isFixed && suspect.isForbidden(mutated);
}
