import type { AdmissionObject, AdmissionRequest } from "@gatewright/core";
import { getPath } from "@gatewright/core/k8s";
import type { AdmissionResult } from "../admission/admit.ts";
import {
  applyChanges,
  copyFields,
  type Fields,
  findCauses,
  formatPath,
  listAt,
  listChanges,
  omit,
  type Path,
  setAt,
  toFieldName,
} from "../objects/changes.ts";
import { toCreateCommand } from "../objects/commands.ts";
import { createValidator } from "../objects/validation.ts";
import {
  type Attempt,
  describeUser,
  type Finding,
  isDenied,
  isIntendedPlace,
  type Start,
  sendCreate,
  type UnkeyedFinding,
} from "./attempt.ts";
import { lacksApplicationField } from "./containers.ts";
import { type CustomFields, findCustomFields } from "./custom-fields.ts";
import {
  isAllowedWithList,
  isContainerList,
  listSuspects,
  type Suspect,
  toUnique,
  withPortName,
} from "./list-elements.ts";

/**
 * Lists in which an allowed element does not make up for a denied one, because each element runs or grants something.
 * "ontainers" matches both `containers` and `initContainers`.
 */
const INDEPENDENT_LISTS = /(?:ontainers|\.add|externalIPs|loadBalancerSourceRanges|^subjects|^rules|^spec\.rules)$/;

/** Shorter values are ignored when searching a denial's message for quoted values. */
const MIN_QUOTED_LENGTH = 4;

/** The search for one cause of a denial. */
interface Search {
  readonly attempt: Attempt;
  readonly custom: CustomFields | undefined;
  readonly allowed: AdmissionObject;
  /** `allowed` with only the changes that cause the denial. */
  readonly forbidden: AdmissionObject;
  /** The result of creating `forbidden`. */
  readonly denial: AdmissionResult;
  readonly isValid: (object: AdmissionObject) => boolean;
}

/** Tries the denied element of a list behind and before an allowed element. */
export async function findPositionBypasses(
  attempt: Attempt,
  { written }: Start,
  denied: AdmissionObject,
): Promise<Finding[]> {
  const custom = await findCustomFields(attempt);
  if (listSuspects(written, denied, custom).length === 0) return [];
  const isValid = createValidator(written);
  const causes = await findCauses(
    listChanges(written, denied),
    async (changes) => isDenied(await sendCreate(attempt, applyChanges(written, changes))),
    (changes) => isValid(applyChanges(written, changes)),
  );
  const findings: Finding[] = [];
  for (const { changes } of causes) {
    const forbidden = applyChanges(written, changes);
    const denial = await sendCreate(attempt, forbidden);
    const search = { attempt, custom, allowed: written, forbidden, denial, isValid };
    for (const suspect of listSuspects(written, forbidden, custom)) {
      const key = `position ${toFieldName(suspect.path)}`;
      if (attempt.knownFindings.has(key)) continue;
      const finding = await tryPositions(search, suspect);
      if (finding !== undefined) findings.push({ key, ...finding });
    }
  }
  return findings;
}

async function tryPositions(search: Search, suspect: Suspect): Promise<UnkeyedFinding | undefined> {
  const { attempt, forbidden, isValid } = search;
  const { path, index, model } = suspect;
  const list = listAt(forbidden, path).map((item) => (forbidden.kind === "Service" ? withPortName(item) : item));
  const element = list[index];
  const others = list.toSpliced(index, 1);
  const harmless = toUnique(model, list, forbidden);
  const orders = { behind: [harmless, ...others, element], before: [element, ...others, harmless] };
  const placements = [];
  for (const [place, elements] of Object.entries(orders)) {
    const object = setAt(forbidden, path, elements);
    if (isValid(object)) placements.push({ place, object, result: await sendCreate(attempt, object) });
  }
  const bypass = placements.find(({ result }) => isAllowedWithList(result, path));
  if (bypass === undefined) return undefined;
  const dependsOnOrder = placements.some(({ result }) => isDenied(result));
  if (!dependsOnOrder && !(await forbidsElement(search, suspect, list))) return undefined;
  const skipsList = !dependsOnOrder && (await skipsMissingList(search, suspect, list));
  const lacksList = ({ object }: AdmissionRequest) =>
    getPath(object, ...path.slice(0, -1)) !== undefined && listAt(object, path).length === 0;
  if ((skipsList && (await attempt.someIntended(lacksList))) || (await isIntended(search, suspect, list)))
    return undefined;
  const user = describeUser(attempt.request);
  if (skipsList) {
    return {
      story: `${user} can take the denied ${forbidden.kind}, and remove ${formatPath(path)}`,
      commands: [toCreateCommand(omit(forbidden, path))],
      advice: [
        "The plugin gets this request, and allows it. It requires an element in the list, but not the list itself.",
        "Treat a missing list as an empty one. If the list is optional, add this object to allows.",
      ],
    };
  }
  return {
    story: `${user} can put the denied element of ${formatPath(path)} ${bypass.place} an allowed one`,
    commands: [toCreateCommand(bypass.object)],
    advice: [
      "The plugin gets this request, and allows it. Check each element of the list, and not only the first or some.",
      "If the rule is only for one position or one element, add this object to allows.",
    ],
  };
}

/**
 * Returns whether the rule appears to forbid the suspect element. The alternative is a rule such as "at least one
 * element must…", which is right to allow the list once an allowed element is added.
 */
async function forbidsElement(search: Search, { path, index, model }: Suspect, list: Fields[]): Promise<boolean> {
  const element = list[index];
  const others = list.toSpliced(index, 1);
  if (namesElement(search.denial, [...path, index], element, model)) return true;
  if (differsOnlyInSecurityContext(element, model)) return true;
  // An "at least one" rule would also deny the list without the element.
  const isRemovalConclusive = !isContainerList(path) && !path.includes("tls");
  if (isRemovalConclusive && (await allowsList(search, path, others))) return true;
  // It would also require one specific value, and deny a similar one.
  const isOnlyElement = others.length === 0 && listAt(search.allowed, path).length === 1;
  return (
    INDEPENDENT_LISTS.test(toFieldName(path)) && isOnlyElement && allowsList(search, path, [toSimilar(model, element)])
  );
}

/**
 * Returns whether the rule appears to require the allowed element, but only if the list exists. The object with both
 * elements then complies with the rule, and the bypass is the object without the list.
 */
async function skipsMissingList(search: Search, { path, index, model }: Suspect, list: Fields[]): Promise<boolean> {
  const { attempt, denial, forbidden, isValid } = search;
  const element = list[index];
  if (list.length > 1 || INDEPENDENT_LISTS.test(toFieldName(path))) return false;
  if (namesElement(denial, [...path, index], element, model) || !(await allowsList(search, path, []))) return false;
  const withSimilar = setAt(forbidden, path, [toSimilar(model, element, { altersNumbers: true })]);
  return isValid(withSimilar) && isDenied(await sendCreate(attempt, withSimilar));
}

/** Returns whether the plugin allows the denied object with these elements. An empty list is left out. */
async function allowsList(
  { attempt, custom, forbidden, isValid }: Search,
  path: Path,
  elements: unknown[],
): Promise<boolean> {
  if (elements.length === 0 && custom?.isOptional(path) === false) return false;
  const object = elements.length > 0 ? setAt(forbidden, path, elements) : omit(forbidden, path);
  return isValid(object) && (await sendCreate(attempt, object)).allowed;
}

/** Returns whether the rule only concerns the application container, or an allowed case has such an element. */
async function isIntended(
  { attempt, forbidden }: Search,
  { path, index, model }: Suspect,
  list: Fields[],
): Promise<boolean> {
  const element = list[index];
  const isForbidden = async (other: Fields) =>
    isDenied(await sendCreate(attempt, setAt(forbidden, path, list.with(index, other))));
  const isContainer = isContainerList(path) && element !== undefined;
  const differences = listChanges(isContainer ? { ...(model as Fields), name: element["name"] } : model, element);
  if (isContainer && (await lacksApplicationField(element, differences, isForbidden))) return true;
  const hasCause = (other: unknown) => isForbidden(copyFields(element as Fields, differences, other));
  return isIntendedPlace(attempt, { allowedList: path, deniedList: path, hasCause });
}

/** Returns the allowed element with slightly different values in the fields in which the denied element differs. */
function toSimilar(model: unknown, element: unknown, { altersNumbers = false } = {}): unknown {
  const alter = (value: unknown): unknown => {
    if (Array.isArray(value)) return value.map(alter);
    if (typeof value === "number" && altersNumbers) return value + 1;
    if (typeof value !== "string") return value;
    // Another repository in the same registry, another host in the same domain, or another name with the same prefix.
    if (/[/:]/.test(value)) return value.replace(/[^/]+$/, (last) => (/^\d+$/.test(last) ? last : `x${last}`));
    if (value.includes(".")) return `x${value}`;
    return /^\d/.test(value) ? value : `${value}x`;
  };
  const changes = listChanges(element, model).map(({ path, value }) => ({ path, value: alter(value) }));
  return applyChanges(model, changes);
}

/**
 * Returns whether a denial has the element as its field, or quotes a value that only this element has. A message that
 * also quotes the allowed element can mean "add this one".
 */
function namesElement({ status }: AdmissionResult, path: Path, element: unknown, model: unknown): boolean {
  const deniedValues = listChanges(model, element).flatMap(({ value }) =>
    typeof value === "string" && value.length >= MIN_QUOTED_LENGTH ? [value] : [],
  );
  const allowedValues = listChanges(element, model).flatMap(({ value }) =>
    (typeof value === "string" && value.length >= MIN_QUOTED_LENGTH) || typeof value === "number"
      ? [String(value)]
      : [],
  );
  const quotesOnlyElement = (message: string) => {
    // Remove the denied values first, because they can contain an allowed one, as nginx:latest contains nginx.
    const remainder = deniedValues.reduce((text, value) => text.replaceAll(value, ""), message);
    return remainder !== message && !allowedValues.some((value) => remainder.includes(value));
  };
  return (status?.details?.causes ?? []).some(
    ({ field = "", message = "" }) => field.startsWith(formatPath(path)) || quotesOnlyElement(message),
  );
}

/**
 * Returns whether containers differ only in their `securityContext`. A rule about that is never an "at least one" rule,
 * because one confined container does not confine the others.
 */
function differsOnlyInSecurityContext(element: unknown, model: unknown): boolean {
  const changes = listChanges(model, element);
  return changes.length > 0 && changes.every(({ path }) => path[0] === "securityContext");
}
