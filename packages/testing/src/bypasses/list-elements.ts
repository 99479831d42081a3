/** The helpers of the searches that move an element within its list. */

import type { AdmissionObject } from "@gatewright/core";
import { getPath, isEqualData, isRecord } from "@gatewright/core/k8s";
import type { AdmissionResult } from "../admission/admit.ts";
import { CONTAINER_LISTS, type Fields, listAt, type Path } from "../objects/changes.ts";
import { isKnownKind } from "../objects/shapes.ts";
import type { CustomFields } from "./custom-fields.ts";

/** Lists in which each element takes effect, in any position. This is not so in `command`, for example. */
const UNORDERED_LISTS = new Set([
  "add",
  "apiGroups",
  "containers",
  "egress",
  "env",
  "envFrom",
  "externalIPs",
  "from",
  "hostAliases",
  "hosts",
  "imagePullSecrets",
  "ingress",
  "initContainers",
  "loadBalancerSourceRanges",
  "paths",
  "ports",
  "resources",
  "rules",
  "subjects",
  "tls",
  "to",
  "tolerations",
  "verbs",
  "volumeMounts",
  "volumes",
]);

/** Lists of custom resources whose elements have no meaning on their own. */
const ORDERED_LISTS = /^(?:args|command)$/i;

/** Elements for lists that the allowed object does not have. */
const HARMLESS_ELEMENTS: Readonly<Record<string, Fields>> = {
  env: { name: "EXTRA", value: "1" },
  volumes: { name: "extra", emptyDir: {} },
};

/** Limits the elements that are moved in each list, because each one needs several requests with the whole list. */
const MAX_SUSPECTS = 4;

/** Fields that a rule may require of the application container without requiring them of other containers. */
export const APPLICATION_FIELDS = [
  "env",
  "envFrom",
  "lifecycle",
  "livenessProbe",
  "ports",
  "readinessProbe",
  "startupProbe",
  "volumeMounts",
];

/** A list element that only the denied object has. */
export interface Suspect {
  /** The path of the list. */
  readonly path: Path;
  readonly index: number;
  /** A comparable element that is expected to be allowed. */
  readonly model: unknown;
}

/** Returns the elements that only `denied` has, in the lists whose order doesn't matter. */
export function listSuspects(
  allowed: AdmissionObject,
  denied: AdmissionObject,
  custom: CustomFields | undefined,
): Suspect[] {
  const isUnorderedList = (path: Path) =>
    isKnownKind(allowed)
      ? UNORDERED_LISTS.has(String(path.at(-1)))
      : custom?.isFreeList(path) === true && !ORDERED_LISTS.test(String(path.at(-1)));
  return [...listNewElements(isUnorderedList, allowed, denied)];
}

export const isContainerList = (path: Path) => CONTAINER_LISTS.includes(String(path.at(-1)));

/** Yields the new elements of lists, each with an element of the allowed object. */
function* listNewElements(
  isUnorderedList: (path: Path) => boolean,
  allowed: unknown,
  denied: unknown,
  path: Path = [],
): Generator<Suspect> {
  if (isRecord(denied)) {
    for (const [key, value] of Object.entries(denied)) {
      yield* listNewElements(isUnorderedList, getPath(allowed, key), value, [...path, key]);
    }
  } else if (Array.isArray(denied) && isUnorderedList(path)) {
    const existing = listAt(allowed, []);
    // Compare containers without their names: `listChanges` ignores names, so a moved container has another one's name.
    const toContent = (item: unknown) => (isContainerList(path) ? { ...(item as Fields), name: "" } : item);
    // A list can have thousands of elements, so compare one by one only what has no identical text.
    const texts = new Set(existing.map((item) => JSON.stringify(toContent(item))));
    const added: [number, unknown][] = [];
    for (const [index, element] of denied.entries()) {
      if (added.length === MAX_SUSPECTS) break;
      const content = toContent(element);
      if (texts.has(JSON.stringify(content)) || existing.some((other) => isEqualData(toContent(other), content)))
        continue;
      added.push([index, element]);
    }
    for (const [index, element] of added) {
      const model = existing[index] ?? existing[0] ?? HARMLESS_ELEMENTS[String(path.at(-1))];
      if (model !== undefined) yield { path, index, model };
      yield* listNewElements(isUnorderedList, model, element, [...path, index]);
    }
  }
}

/** Names an unnamed Service port, because names are required as soon as there are several ports. */
export const withPortName = <T>(port: T): T =>
  isRecord(port) && typeof port["port"] === "number" ? { name: `port-${port["port"]}`, ...port } : port;

/** Changes the fields that must be unique in a list. The name in a reference, such as a mount or a subject, stays. */
export function toUnique(model: unknown, list: readonly unknown[], { kind }: AdmissionObject): unknown {
  if (!isRecord(model)) return model;
  const unique = { ...model };
  const isTaken = (field: string) =>
    unique[field] !== undefined && list.some((item) => getPath(item, field) === unique[field]);
  for (const field of ["port", "containerPort"]) {
    while (isTaken(field)) unique[field] = Number(unique[field]) + 1;
  }
  if (isTaken("mountPath")) unique["mountPath"] = "/extra";
  const isReference = "mountPath" in model || "kind" in model;
  if (isTaken("name") && !isReference) unique["name"] = "extra";
  return kind === "Service" ? withPortName(unique) : unique;
}

/** Returns whether a request was allowed with its list intact. A mutator that changes it may have fixed the element. */
export function isAllowedWithList({ allowed, patches }: AdmissionResult, path: Path): boolean {
  return allowed && patches.every(({ patch }) => !touchesPath(patch, path));
}

function touchesPath(patch: readonly { path: string }[], path: Path): boolean {
  const pointer = `/${path.join("/")}/`;
  return patch.some(
    (operation) => `${operation.path}/`.startsWith(pointer) || pointer.startsWith(`${operation.path}/`),
  );
}
