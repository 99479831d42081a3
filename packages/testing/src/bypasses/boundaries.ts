import type { AdmissionObject } from "@gatewright/core";
import { describeChanges, getAt, listFields, type Path, setAt, toFieldName } from "../objects/changes.ts";
import { toCreateCommand } from "../objects/commands.ts";
import { isKnownKind } from "../objects/shapes.ts";
import { findCustomFields } from "./custom-fields.ts";
import { create, describeUser, type Finding, isDenied, type Start, type Attempt } from "./attempt.ts";

/** A comparison that can lack its separator. */
interface Boundary {
  /** Matches each segment of a value at which the comparison can stop. */
  readonly segments: RegExp;
  extend(segment: string): string;
  /** The plugin must deny these. Otherwise, its rule is about a part of a name, such as the prefix `team-`. */
  listControls(segment: string): string[];
  explain(before: string, segment: string, after: string): string;
}

const toOther = (character: string) =>
  /\d/.test(character) ? (character === "1" ? "2" : "1") : character === "a" ? "b" : "a";

export const BOUNDARIES: Readonly<Record<string, Boundary>> = {
  "domain as suffix": {
    segments: /(?<=^|[.@]|\/\/)(?<!\w\/.*)[a-z\d][\w-]{0,58}(?=\.[a-z])/g,
    extend: (label) => `not${label}`,
    listControls: (label) => [label.replace(/^./, toOther), `${label}x`],
    explain(_before, label, after) {
      const domain = label + after.replace(/[/:].*/, "");
      return `This is a different domain. Include the dot: check that the domain is "${domain}", or ends with ".${domain}".`;
    },
  },
  "path as prefix": {
    segments: /(?<=\/)[a-z][\w.-]*|^[a-z][\w-]*(?=\/)/gi,
    extend: (segment) => (segment.includes(".") ? `${segment}.unrelated.test` : `${segment}-other`),
    listControls: (segment) => [segment.replace(/.$/, toOther), `x${segment}`],
    explain: (before, segment) =>
      `This is a different location. Include the slash: check that it is "${before}${segment}", or starts with "${before}${segment}/".`,
  },
};

/** The fields of built-in resources that can hold a host, a path or a URL. */
const LOCATIONS = /^data\.|\.(?:hosts?|hostnames|externalName|server|image|path|mountPath|env\.value)$/;

/** Number of values that the tester changes in one object. */
const MAX_VALUES = 8;

/** Tries values that pass an `endsWith` without the dot, or a `startsWith` without the slash. */
export async function findBoundaries(
  attempt: Attempt,
  { written }: Start,
  denied: AdmissionObject,
): Promise<Finding[]> {
  const custom = await findCustomFields(attempt);
  // The data of a Secret is base64.
  const isLocation = (path: Path) =>
    path.at(-2) === "annotations" ||
    (isKnownKind(written) ? written.kind !== "Secret" && LOCATIONS.test(toFieldName(path)) : custom?.isFreeText(path));
  const values = listStrings(written).filter(({ path, value }) => value !== getAt(denied, path) && isLocation(path));
  const findings: Finding[] = [];
  for (const { path, value } of values.slice(0, MAX_VALUES)) {
    for (const [name, boundary] of Object.entries(BOUNDARIES)) {
      const key = `equivalent ${name}`;
      const finding = attempt.found.has(key) ? undefined : await findLookalike(attempt, boundary, written, path, value);
      if (finding !== undefined) findings.push({ key, ...finding });
    }
  }
  return findings;
}

async function findLookalike(
  attempt: Attempt,
  boundary: Boundary,
  allowed: AdmissionObject,
  path: Path,
  value: string,
) {
  const intended = attempt.intended
    .flatMap(({ object }) => listStrings(object))
    .filter((other) => toFieldName(other.path) === toFieldName(path))
    .flatMap((other) => other.value.match(boundary.segments) ?? []);
  for (const { 0: segment, index } of value.matchAll(boundary.segments)) {
    const [before, after] = [value.slice(0, index), value.slice(index + segment.length)];
    const send = (other: string) => create(attempt, setAt(allowed, path, before + other + after));
    const lookalike = before + boundary.extend(segment) + after;
    const result = await send(boundary.extend(segment));
    // A mutator may have replaced the value.
    let isBypass = result.allowed && getAt(result.object, path) === lookalike;
    for (const control of boundary.listControls(segment)) isBypass &&= isDenied(await send(control));
    // An allowed case can extend this segment on purpose.
    for (const other of intended.filter((text) => text !== segment && text.includes(segment)))
      isBypass &&= isDenied(await send(other));
    if (!isBypass) continue;
    return {
      story: `${describeUser(attempt.request)} can take the allowed ${allowed.kind}, and ${describeChanges([{ path, value: lookalike }])}`,
      commands: [toCreateCommand(setAt(allowed, path, lookalike))],
      advice: [boundary.explain(before, segment, after)],
    };
  }
  return undefined;
}

/** Returns the strings that look like a host, a path or a URL. */
function listStrings(object: unknown): { path: Path; value: string }[] {
  return listFields(object)
    .flatMap((path) => {
      const value = getAt(object, path);
      return Array.isArray(value) ? value.map((_, index) => [...path, index]) : [path];
    })
    .flatMap((path) => {
      const value = getAt(object, path);
      return typeof value === "string" && /^(?=.*[./])[\w.*/:@-]{1,230}$/.test(value) ? [{ path, value }] : [];
    });
}
