/** What a handler reports: denials, warnings and audit annotations, with their limits. */
import type { DenialDetails } from "../../plugin/define-plugin.ts";

/** Maximum number of denials, of warnings and of audit annotations that one plugin can add in a review. */
const MAX_RESULTS = 100;

/** Stands for all denials or warnings beyond `MAX_RESULTS`. */
const OVERFLOW_MESSAGE = "and more";

/** Maximum length of the text in a plugin's denial, warning or audit annotation, in characters. */
const MAX_MESSAGE_LENGTH = 4_096;

/** Largest value that Kubernetes accepts for `retryAfterSeconds`, which is a 32-bit integer. */
const MAX_INT32 = 2 ** 31 - 1;

/** The message and details passed to one `deny` call. */
export interface Denial extends DenialDetails {
  message: string;
}

/** Records a denial. All denials beyond `MAX_RESULTS` are represented by a single placeholder. */
export function addDenial(denials: Denial[], message: string, { field, ...details }: DenialDetails = {}): void {
  if (denials.length < MAX_RESULTS) {
    denials.push({ ...details, message: shorten(message), ...(field && { field: shorten(field) }) });
  } else if (denials.length === MAX_RESULTS) {
    // Keep the reason, because a response is only `Invalid` if all of its denials are.
    denials.push({ message: OVERFLOW_MESSAGE, ...(details.reason && { reason: details.reason }) });
  }
}

/**
 * Returns the text of a denial for the user: first the denied field, then the message. The field is left out if the
 * message already names it. The server's response and the CLI both show this text, so change the wording only here.
 * @internal
 */
export function formatDenial({ message, field }: Pick<Denial, "message" | "field">): string {
  return field === undefined || mentionsField(message, field) ? message : `${field}: ${message}`;
}

/** Returns whether a message has the whole path of a field. A single word, such as `spec`, counts only at the start. */
function mentionsField(message: string, field: string): boolean {
  const isWord = /^\w+$/.test(field);
  const parts = message.split(field);
  // Each occurrence of the field lies between two parts. For a single word, look only at the first occurrence.
  return parts.slice(1, isWord ? 2 : undefined).some((after, index) => {
    const before = parts[index] ?? "";
    const startsAtBoundary = isWord ? before === "" : !/[\w.-]$/.test(before);
    const endsAtBoundary = !/^[\w-]/.test(after);
    return startsAtBoundary && endsAtBoundary;
  });
}

export function addWarning(warnings: string[], message: string): void {
  if (warnings.length < MAX_RESULTS) warnings.push(shorten(message));
  else if (warnings.length === MAX_RESULTS) warnings.push(OVERFLOW_MESSAGE);
}

export function setAnnotation(annotations: Map<string, string>, key: string, value: string): void {
  if (annotations.has(key) || annotations.size < MAX_RESULTS) annotations.set(key, shorten(value));
}

function shorten(message: string): string {
  return message.length > MAX_MESSAGE_LENGTH ? `${message.slice(0, MAX_MESSAGE_LENGTH - 1)}…` : message;
}

/**
 * Returns what is wrong with the details of a denial. kube-apiserver applies `failurePolicy` to a response that it
 * cannot decode, so invalid values must not be sent.
 */
export function findDenialIssue(details: DenialDetails | null): string | undefined {
  if (typeof details !== "object" || details === null) {
    return "the details of a denial must be { field, reason, code, retryAfterSeconds }";
  }
  for (const name of ["field", "reason"] as const) {
    const { [name]: text } = details;
    if (text !== undefined && typeof text !== "string") {
      return `${name} of a denial must be a string, not ${typeof text}`;
    }
  }
  const { code = 403, retryAfterSeconds = 0 } = details;
  if (!isIntegerBetween(code, 400, 599)) {
    return `the code of a denial must be from 400 to 599, not ${code}`;
  }
  if (!isIntegerBetween(retryAfterSeconds, 0, MAX_INT32)) {
    return `retryAfterSeconds of a denial must be a whole number of seconds, not ${retryAfterSeconds}`;
  }
  return undefined;
}

function isIntegerBetween(value: number, min: number, max: number): boolean {
  return Number.isInteger(value) && value >= min && value <= max;
}
