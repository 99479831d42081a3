/** Parses the log of a deployed server, which can be of an earlier release. `status` assumes its format only here. */

import { asArray, asString, asStrings, getPath } from "@gatewright/core/k8s";
import { STRAY_ERROR_MESSAGES } from "@gatewright/core/review";
import type { V1Pod } from "@kubernetes/client-node";
import { getContainerStatus } from "./pod-client.ts";

const PINO_INFO_LEVEL = 30;
const PINO_ERROR_LEVEL = 50;
const REGISTRATION_STATES = ["failed", "waiting", "registered", "recovered"] as const;

/** Matches either end of a JSON line, because a termination message can truncate its first and last line. */
const JSON_FRAGMENT = /^\{"|\}$/;
/** Matches an indented line, a ruler of dashes, or a native frame such as `1: 0xb7a940 node::Abort()`. */
const STACK_TRACE_LINE = /^(?:\s|-|\d+: 0x)/;

/** The JSON lines of a log. Plugins write lines too, so a field can have any type. */
export type Log = readonly Readonly<Record<string, unknown>>[];

/** A log line about the registration of the admission webhooks. */
export type RegistrationState = {
  readonly time: string;
  readonly state: (typeof REGISTRATION_STATES)[number];
  /** Set for a first installation that has failed because the API server can't call the server. */
  readonly code?: "unreachable";
  readonly msg: string;
  readonly reason?: string;
  readonly advice?: string;
};

/** A log line that says why a conversion webhook isn't registered, or doesn't work. */
type ConversionProblem = Readonly<Record<"time" | "crd" | "msg" | "reason", string> & { level: number }>;

export type Finding = { readonly kind: "denials" | "errors" | "ignoredErrors"; readonly plugin: string };

export const isFailure = ({ state }: RegistrationState): boolean => state === "failed";

/** The server logs a conversion problem as `info` only if it is waiting, for example to retry a write conflict. */
export const isWaiting = ({ level }: ConversionProblem): boolean => level === PINO_INFO_LEVEL;

/** Parses a log, and omits plain text and truncated lines. */
export function parseLog(text: string): Log {
  return text.split("\n").flatMap((line) => {
    try {
      return line.startsWith("{") ? JSON.parse(line) : [];
    } catch {
      return [];
    }
  });
}

/** Returns the latest registration state that a Pod has logged since its container last started. */
export function findRegistrationState(pod: V1Pod, log: Log): RegistrationState | undefined {
  const latest = log.findLast(
    (line): line is RegistrationState =>
      line["part"] === "registration" && REGISTRATION_STATES.some((state) => state === line["state"]),
  );
  const startedAt = Number(getContainerStatus(pod).state?.running?.startedAt ?? 0);
  return latest && Date.parse(latest.time) >= startedAt ? latest : undefined;
}

/** Returns the logged problems with conversion webhooks, oldest first. */
export function listConversionProblems(log: Log): ConversionProblem[] {
  return log
    .filter((line): line is ConversionProblem => line["part"] === "registration" && "crd" in line && "reason" in line)
    .toSorted((a, b) => a.time.localeCompare(b.time));
}

/** Returns the denials and errors of each review, once for each plugin, and then the errors outside of reviews. */
export function listFindings(log: Log): Finding[] {
  const reviews = log.filter(({ phase }) => phase === "mutate" || phase === "validate");
  const findings = reviews.flatMap(({ denials, errors, unenforced }) => {
    const ignoredErrors = asArray(unenforced).filter((entry) => getPath(entry, "kind") === "error");
    return [toFindings("denials", denials), toFindings("errors", errors), toFindings("ignoredErrors", ignoredErrors)];
  });
  const starts = Object.values(STRAY_ERROR_MESSAGES);
  const strayErrors = log.filter(({ msg }) => starts.some((start) => asString(msg)?.startsWith(start)));
  return [...findings, ...strayErrors.map((line) => toFindings("ignoredErrors", [line]))].flat();
}

function toFindings(kind: Finding["kind"], entries: unknown): Finding[] {
  const plugins = asStrings(asArray(entries).map((entry) => getPath(entry, "plugin")));
  return [...new Set(plugins)].map((plugin) => ({ kind, plugin }));
}

/** Returns the last error in a container's termination message, without its stack trace. */
export function findLastError(terminationMessage: string): string | undefined {
  return terminationMessage.split("\n").map(parseError).findLast(Boolean);
}

/** Returns the message of a JSON error line, or a plain-text line that isn't part of a stack trace. */
function parseError(line: string): string | undefined {
  if (!JSON_FRAGMENT.test(line)) return STACK_TRACE_LINE.test(line) ? undefined : line;
  const [{ level, msg, cause } = {}] = parseLog(line);
  if (typeof level !== "number" || level < PINO_ERROR_LEVEL) return undefined;
  return [msg, asString(cause)?.split("\n")[0]].filter(Boolean).join(": ");
}
