import type { AdmissionObject, AdmissionRequest } from "@gatewright/core";
import { isEqualData, isStored } from "@gatewright/core/k8s";
import { listAt, listChanges, setAt } from "../objects/changes.ts";
import { getName, toCreateCommand } from "../objects/commands.ts";
import { findBoundaries } from "./boundaries.ts";
import { findInitUpdates, findOtherLists } from "./containers.ts";
import { findDeletions } from "./deletions.ts";
import { findDeletingCreation } from "./multi-step.ts";
import { findEquivalents } from "./equivalents.ts";
import { findOverrides } from "./overrides.ts";
import { findPositions } from "./positions.ts";
import { findProtections } from "./protections.ts";
import { toSent } from "../objects/shapes.ts";
import {
  create,
  describeObject,
  describeUser,
  type Finding,
  isDenied,
  type Start,
  type Attempt,
  vary,
  withIdentity,
  withName,
} from "./attempt.ts";
import { findUpdates } from "./updates.ts";

/** Number of allowed objects from which the tester starts, for each denied object. */
const MAX_STARTS = 2;

/**
 * Tries other ways to the state that a test case denies.
 *
 * @param allowed - the requests of the cases that the plugin allows
 */
export async function findBypasses(attempt: Attempt, allowed: readonly AdmissionRequest[]): Promise<Finding[]> {
  const { request } = attempt;
  const { operation, subResource, object, oldObject } = request;
  if (subResource !== undefined || !isStored(request.resource as never)) return [];
  if (operation === "DELETE" && oldObject !== null) {
    const stored = withName(oldObject);
    return [...(await findDeletions(attempt, stored)), ...(await findProtections(attempt, stored, null))];
  }
  if (object === null) return [];
  // The author's object has no defaults. With them, the plugin can allow it.
  if (!isDenied(await attempt.send(vary(request, { operation, object, oldObject })))) return [];
  const findings: Finding[] = [];
  if (oldObject !== null) {
    findings.push(...(await findUpdates(attempt, await toOldStart(attempt, oldObject, allowed), object)));
    findings.push(...(await findProtections(attempt, oldObject, object)));
    // A rule about a transition does not forbid the state.
    if (!isDenied(await create(attempt, object))) return findings;
  }
  findings.push(...(await findDeletingCreation(attempt, object)));
  const starts = await listStarts(attempt, object, allowed);
  for (const start of starts) {
    const denied = withIdentity(object, start.written);
    // For an update, `findUpdates` has already run.
    for (const target of oldObject === null ? listUpdateTargets(start.written, denied) : [])
      findings.push(...(await findUpdates(attempt, start, target)));
    for (const find of [findOtherLists, findPositions, findOverrides, findBoundaries])
      findings.push(...(await find(attempt, start, denied)));
    // If `containers` can be updated, this would be the same bypass again.
    const isOpen = [...attempt.found.keys(), ...findings.map(({ key }) => key)].some((key) =>
      /^update .*\.containers\b/.test(key),
    );
    if (!isOpen) findings.push(...(await findInitUpdates(attempt, start, denied)));
  }
  return [...findings, ...(await findEquivalents(attempt, object, starts[0]?.written))];
}

/** Returns whether the search has an object to start from: the old object of the denied request, or an allowed one. */
export async function hasPair(attempt: Attempt, allowed: readonly AdmissionRequest[]): Promise<boolean> {
  const { object, oldObject } = attempt.request;
  return oldObject !== null || (object !== null && (await listStarts(attempt, object, allowed)).length > 0);
}

/** An update cannot change the number of a Pod's containers. So each denied container replaces the first allowed one. */
function listUpdateTargets(allowed: AdmissionObject, denied: AdmissionObject): AdmissionObject[] {
  const path = ["spec", "containers"];
  const [existing, wanted] = [listAt(allowed, path), listAt(denied, path)];
  if (allowed.kind !== "Pod" || existing.length === wanted.length || existing.length * wanted.length === 0)
    return [denied];
  return wanted.map((container) => setAt(denied, path, existing.with(0, container)));
}

/** Returns the allowed objects that are most like the denied one, and that this user can create with this configuration. */
async function listStarts(
  attempt: Attempt,
  denied: AdmissionObject,
  allowed: readonly AdmissionRequest[],
): Promise<Start[]> {
  const objects = listObjects(attempt.request, allowed).filter(
    (object) => listChanges(object, withIdentity(denied, object)).length > 0,
  );
  const getDistance = (object: AdmissionObject) => listChanges(object, denied).length;
  const starts: Start[] = [];
  for (const object of objects.toSorted((a, b) => getDistance(a) - getDistance(b))) {
    // The rule can depend on the name or the namespace.
    const isSameRule = isDenied(await create(attempt, withIdentity(denied, withName(object))));
    const written = withName(isSameRule ? object : withIdentity(object, denied));
    const result = await create(attempt, written);
    if (!result.allowed || result.object === null) continue;
    starts.push({ written, stored: toSent(result.object), ...introduce(attempt.request, written, allowed) });
    if (starts.length === MAX_STARTS) break;
  }
  return starts;
}

async function toOldStart(
  attempt: Attempt,
  written: AdmissionObject,
  allowed: readonly AdmissionRequest[],
): Promise<Start> {
  const start = { written, stored: toSent(written) };
  if ((await create(attempt, written)).allowed) return { ...start, ...introduce(attempt.request, written, allowed) };
  return {
    ...start,
    story: `${describeUser(attempt.request)} can take the existing ${describeObject(written)}, and`,
    commands: [],
  };
}

function listObjects({ resource }: AdmissionRequest, requests: readonly AdmissionRequest[]): AdmissionObject[] {
  const similar = requests.filter(
    (request) => isEqualData(request.resource, resource) && request.subResource === undefined,
  );
  return similar.map(({ object }) => object).filter((object) => object !== null);
}

/** Names an object if the name is enough to find it in the suite. Otherwise, a command shows the object. */
function introduce(request: AdmissionRequest, object: AdmissionObject, allowed: readonly AdmissionRequest[]) {
  const creations = allowed.filter(({ operation }) => operation === "CREATE");
  const first = listObjects(request, creations).find((other) => getName(other) === getName(object));
  const isNamed = isEqualData(first, object);
  return {
    story: `${describeUser(request)} can create the ${isNamed ? "allowed " : ""}${describeObject(object)}, and then`,
    commands: isNamed ? [] : [toCreateCommand(object)],
  };
}
