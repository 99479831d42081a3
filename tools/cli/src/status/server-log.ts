/** Parses the log of a deployed server. Everything that `gatewright status` assumes about its format is here. */
import type { V1Pod } from "@kubernetes/client-node";
import { getContainerStatus } from "./pod-client.ts";

// These patterns select lines by their fields, so that only a few lines of a long log have to be parsed. The lines come
// from packages/kubernetes/src/registration and packages/core/src/features/telemetry/log-outcome.ts. The `s` flag lets a
// dot match U+2028 and U+2029, which JSON doesn't escape.
const REGISTRATION_LINE = /^\{.*"part":"registration".*"state":"(?:failed|waiting|registered|recovered)".*\}$/s;
const CONVERSION_LINE = /^\{.*"part":"registration".*"crd":.*"reason":.*\}$/s;
const OUTCOME_LINE = /^\{.*"phase":"(?:mutate|validate)".*(?:"(?:denials|errors)":\[|"kind":"error").*\}$/s;
/** Selects by message, because an uncaught error can keep its own code, such as `GW_CLUSTER`. */
const STRAY_ERROR_LINE = /^\{.*"msg":"the plugin (?:made a call after|did not catch an error).*\}$/s;

const PINO_INFO_LEVEL = 30;

/** Matches either end of a JSON line, because a termination message can truncate its first and last line. */
const JSON_FRAGMENT = /^\{"|\}$/;
/** Matches a complete line with pino's level `error` (50) or `fatal` (60). */
const JSON_ERROR = /^\{.*"level":[56]0.*"\}$/s;
/** Matches an indented line, a ruler of dashes, or a native frame such as `1: 0xb7a940 node::Abort()`. */
const STACK_TRACE_LINE = /^(?:\s|-|\d+: 0x)/;

/** A log line about the registration of the admission webhooks. */
export interface RegistrationState {
  readonly time: string;
  readonly state: "failed" | "waiting" | "registered" | "recovered";
  /** Set for a first installation that has failed because the API server can't call the server. */
  readonly code?: "unreachable";
  readonly msg: string;
  readonly reason?: string;
  readonly advice?: string;
}

/** A log line that says why a conversion webhook isn't registered, or doesn't work. */
interface ConversionProblem {
  readonly time: string;
  readonly level: number;
  readonly crd: string;
  readonly msg: string;
  readonly reason: string;
}

interface LoggedOutcome {
  readonly denials?: readonly { readonly plugin: string }[];
  readonly errors?: readonly { readonly plugin: string }[];
  readonly unenforced?: readonly { readonly plugin: string; readonly kind: string }[];
}

export const isFailure = ({ state }: RegistrationState): boolean => state === "failed";

/** The server logs a conversion problem as `info` only if it is waiting, for example to retry a write conflict. */
export const isWaiting = ({ level }: ConversionProblem): boolean => level === PINO_INFO_LEVEL;

/** Returns the latest registration state that a Pod has logged since its container last started. */
export function findRegistrationState(pod: V1Pod, log: string): RegistrationState | undefined {
  const line = selectLines(log, REGISTRATION_LINE).at(-1);
  if (line === undefined) return undefined;
  const state = JSON.parse(line) as RegistrationState;
  const startedAt = Number(getContainerStatus(pod).state?.running?.startedAt ?? 0);
  return Date.parse(state.time) >= startedAt ? state : undefined;
}

/** Returns the logged problems with conversion webhooks, oldest first. */
export function listConversionProblems(log: string): ConversionProblem[] {
  return selectLines(log, CONVERSION_LINE)
    .map((line) => JSON.parse(line) as ConversionProblem)
    .toSorted((a, b) => a.time.localeCompare(b.time));
}

/** Returns the reviews with a denial or an error, including an error that wasn't enforced. */
export function listOutcomes(log: string): LoggedOutcome[] {
  return selectLines(log, OUTCOME_LINE).map((line) => JSON.parse(line) as LoggedOutcome);
}

/** Returns the plugin's name for each uncaught error, and for each call after the end of a review. */
export function listPluginsWithStrayErrors(log: string): string[] {
  return selectLines(log, STRAY_ERROR_LINE).flatMap((line) => (JSON.parse(line) as { plugin?: string }).plugin ?? []);
}

/** Splits the log instead of using the `m` flag, which also ends a line at U+2028 and U+2029. */
function selectLines(log: string, pattern: RegExp): string[] {
  return log.split(/\r?\n/).filter((line) => pattern.test(line));
}

/** Returns the last error in a container's termination message, without its stack trace. */
export function findLastError(terminationMessage: string): string | undefined {
  return terminationMessage.split("\n").map(parseError).findLast(Boolean);
}

/** Returns the message of a JSON error line, or a plain-text line that isn't part of a stack trace. */
function parseError(line: string): string | undefined {
  if (!JSON_FRAGMENT.test(line)) return STACK_TRACE_LINE.test(line) ? undefined : line;
  if (!JSON_ERROR.test(line)) return undefined;
  const { msg, cause = "" } = JSON.parse(line) as Record<string, string>;
  return [msg, cause.split("\n")[0]].filter(Boolean).join(": ");
}
