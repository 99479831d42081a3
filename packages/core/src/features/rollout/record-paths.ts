/** The paths of an automatic registration end with the ID of its record: `/validate/a.example.com/r-0123456789ab`. */

import type { ResolvedPath } from "../../http/http-handler.ts";

const SUFFIX = /\/r-([\da-f]{12})$/;

/** Appends the ID of a registration record, twelve hexadecimal digits, to a webhook's path. @internal */
export function addRecordId(path: string, id: string): string {
  return `${path === "/" ? "" : path}/r-${id}`;
}

export function getRecordId(path: string): string | undefined {
  return SUFFIX.exec(path)?.[1];
}

/** Returns a path as it's configured, without the ID of a record. @internal */
export function toPlainPath(path: string): string {
  return path.replace(SUFFIX, "") || "/";
}

/** Serves a path with a record's ID like the plain one. Without a registration, the record is only left over from one. */
export function ignoreRecordId(path: string): ResolvedPath | undefined {
  return getRecordId(path) === undefined ? undefined : { path: toPlainPath(path) };
}
