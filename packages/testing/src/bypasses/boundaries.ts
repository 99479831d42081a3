import type { AdmissionObject } from "@gatewright/core";
import { getPath } from "@gatewright/core/k8s";
import { describeChanges, listFields, type Path, setAt, toFieldName } from "../objects/changes.ts";
import { toCreateCommand } from "../objects/commands.ts";
import { isKnownKind } from "../objects/shapes.ts";
import {
  type Attempt,
  describeUser,
  type Finding,
  isDenied,
  type Start,
  sendCreate,
  type UnkeyedFinding,
} from "./attempt.ts";
import { findCustomFields } from "./custom-fields.ts";

/** A prefix or suffix check that a plugin may have written without the separator. */
interface Boundary {
  /** Matches each segment of a value at which the comparison can stop. */
  readonly segments: RegExp;
  /** Turns a segment into a lookalike that passes such a check. */
  extend(segment: string): string;
  /** Returns segments that the plugin must deny. Otherwise, it matches partial names such as `team-` on purpose. */
  listControls(segment: string): string[];
  /** Returns the advice for a finding. `before` and `after` are the rest of the value around the segment. */
  explain(before: string, segment: string, after: string): string;
}

/** Returns a different digit for a digit, and otherwise a different letter. */
function changeCharacter(character: string): string {
  if (/\d/.test(character)) return character === "1" ? "2" : "1";
  return character === "a" ? "b" : "a";
}

export const BOUNDARIES: Readonly<Record<string, Boundary>> = {
  "domain as suffix": {
    // Each DNS label of a host, except for the last one. Dotted names in the path don't count.
    segments: /(?<=^|[.@]|\/\/)(?<!\w\/.*)[a-z\d][\w-]{0,58}(?=\.[a-z])/g,
    extend: (label) => `not${label}`,
    listControls: (label) => [label.replace(/^./, changeCharacter), `${label}x`],
    explain(_before, label, after) {
      const domain = label + after.replace(/[/:].*/, "");
      const check = `check that the domain is "${domain}", or ends with ".${domain}".`;
      return `This is a different domain. Include the dot: ${check}`;
    },
  },
  "path as prefix": {
    // Each name after a slash, and a leading name without dots before the first slash.
    segments: /(?<=\/)[a-z][\w.-]*|^[a-z][\w-]*(?=\/)/gi,
    extend: (segment) => (segment.includes(".") ? `${segment}.unrelated.test` : `${segment}-other`),
    listControls: (segment) => [segment.replace(/.$/, changeCharacter), `x${segment}`],
    explain(before, segment) {
      const prefix = before + segment;
      const check = `check that it is "${prefix}", or starts with "${prefix}/".`;
      return `This is a different location. Include the slash: ${check}`;
    },
  },
};

/** The fields of built-in resources that can hold a host, a path or a URL. */
const LOCATION_FIELDS = /^data\.|\.(?:hosts?|hostnames|externalName|server|image|path|mountPath|env\.value)$/;

/** Matches a short string with a dot or a slash, and only the characters of hosts, paths and URLs. */
const LOCATION_VALUE = /^(?=.*[./])[\w.*/:@-]{1,230}$/;

/** The maximum number of values that the tester changes in one object. */
const MAX_VALUES = 8;

/** Tries values that pass an `endsWith` without the dot, or a `startsWith` without the slash. */
export async function findBoundaryBypasses(
  attempt: Attempt,
  { written }: Start,
  denied: AdmissionObject,
): Promise<Finding[]> {
  const custom = await findCustomFields(attempt);
  const isLocation = (path: Path) => {
    if (path.at(-2) === "annotations") return true;
    if (!isKnownKind(written)) return custom?.isFreeText(path);
    // Skip Secrets, because their data is base64-encoded.
    return written.kind !== "Secret" && LOCATION_FIELDS.test(toFieldName(path));
  };
  const values = listLocationStrings(written).filter(
    ({ path, value }) => value !== getPath(denied, ...path) && isLocation(path),
  );
  const findings: Finding[] = [];
  for (const { path, value } of values.slice(0, MAX_VALUES)) {
    for (const [name, boundary] of Object.entries(BOUNDARIES)) {
      const key = `equivalent ${name}`;
      if (attempt.knownFindings.has(key)) continue;
      const finding = await findLookalike(attempt, boundary, written, path, value);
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
): Promise<UnkeyedFinding | undefined> {
  const listSegments = (object: unknown) =>
    listLocationStrings(object)
      .filter((other) => toFieldName(other.path) === toFieldName(path))
      .flatMap((other) => other.value.match(boundary.segments) ?? []);
  for (const { 0: segment, index } of value.matchAll(boundary.segments)) {
    const [before, after] = [value.slice(0, index), value.slice(index + segment.length)];
    const sendWithSegment = (replacement: string) =>
      sendCreate(attempt, setAt(allowed, path, before + replacement + after));
    const lookalike = before + boundary.extend(segment) + after;
    const result = await sendWithSegment(boundary.extend(segment));
    // It's not a bypass if a mutator replaced the value.
    let isBypass = result.allowed && getPath(result.object, ...path) === lookalike;
    // It's not a bypass if the plugin matches partial names on purpose.
    for (const control of boundary.listControls(segment)) isBypass &&= isDenied(await sendWithSegment(control));
    if (!isBypass) continue;
    // It's not a bypass if an allowed case extends this segment on purpose.
    const isIntended = await attempt.someIntended(async ({ object }) => {
      const extensions = listSegments(object).filter((text) => text !== segment && text.includes(segment));
      for (const extension of extensions) if (!isDenied(await sendWithSegment(extension))) return true;
      return false;
    });
    if (isIntended) continue;
    const change = describeChanges([{ path, value: lookalike }]);
    return {
      story: `${describeUser(attempt.request)} can take the allowed ${allowed.kind}, and ${change}`,
      commands: [toCreateCommand(setAt(allowed, path, lookalike))],
      advice: [boundary.explain(before, segment, after)],
    };
  }
  return undefined;
}

/** Returns the strings that look like a host, a path or a URL. */
function listLocationStrings(object: unknown): { path: Path; value: string }[] {
  return listFields(object)
    .flatMap((path) => {
      const value = getPath(object, ...path);
      return Array.isArray(value) ? value.map((_, index) => [...path, index]) : [path];
    })
    .flatMap((path) => {
      const value = getPath(object, ...path);
      return typeof value === "string" && LOCATION_VALUE.test(value) ? [{ path, value }] : [];
    });
}
