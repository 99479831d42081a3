import { ClusterError, GatewrightError, isError } from "./errors.ts";

const HIDDEN = "the message is hidden, because it could quote a Secret";

/** Limits on the errors inside of an error, which can refer to each other. */
const MAX_DEPTH = 4;
const MAX_AGGREGATED_ERRORS = 5;

const IDENTIFIER = /^\w{1,64}$/;

/** Matches `at handle (file:///app/team.ts:12:5)`, `at JSON.parse (<anonymous>)` and `at Promise.all (index 0)`. */
const STACK_FRAME = /^ {4}at .{1,1000}(?::\d{1,9}:\d{1,9}\)?|\(<anonymous>\)|\(index \d{1,9}\))$/;

/** Matches the ways in which a `GW_INVALID_ARGUMENT` repeats the argument. */
const QUOTED_ARGUMENT = /["']|, not /;

/** Matches the start of a ClusterError's message, such as `POST https://…/configmaps: 403 Forbidden`. */
const FAILED_CALL = /^[A-Z]+ \S+: \d{3} \w+/;

const safeMessages = new WeakMap<Error, string>();

/** Sets the message that `redactError` gives an error of ours. It must not contain any value of an object. */
export function withSafeMessage<E extends Error>(error: E, message = error.message): E {
  safeMessages.set(error, message);
  return error;
}

/**
 * Returns a copy of an error that has only the type, `code` and stack frames of the error and of its causes. Many
 * messages quote their input, such as those of `JSON.parse`, `BigInt` and `fetch`. Gatewright's own messages are kept.
 */
export function redactError(error: unknown, depth = 0): Error {
  try {
    if (isError(error)) return copyError(error, depth);
  } catch {
    // A getter has thrown, or a field has an unexpected type.
  }
  return createError("Error", `a thrown value that is not a readable Error; ${HIDDEN}`);
}

function copyError(error: Error, depth: number): Error {
  const { cause, code, errors } = error as Error & { code?: unknown; errors?: unknown };
  const safeMessage = safeMessages.get(error) ?? (isOwnMessage(error) ? error.message : undefined);
  if (safeMessage === error.message && cause === undefined && errors === undefined) return error;
  const name = [error.name, error.constructor.name].find((text) => text !== "Error" && IDENTIFIER.test(text));
  const hasCode = (typeof code === "string" || typeof code === "number") && IDENTIFIER.test(String(code));
  const status = error instanceof ClusterError ? error.status : undefined;
  // Repeat the details in the message, because most log lines only have the stack.
  const details = [hasCode && `code ${code}`, status && `status ${status}`].filter(Boolean).join(", ");
  const call = status === undefined ? undefined : FAILED_CALL.exec(error.message)?.[0];
  const message = safeMessage ?? `${call ? `${call}: ` : ""}${HIDDEN}${details && ` (${details})`}`;
  const copy = createError(name ?? "Error", message, listFrames(error));
  if (hasCode) Object.assign(copy, { code });
  if (status !== undefined) Object.assign(copy, { status });
  if (depth === MAX_DEPTH) return copy;
  if (isError(cause)) copy.cause = redactError(cause, depth + 1);
  if (!Array.isArray(errors)) return copy;
  const innerErrors = errors.slice(0, MAX_AGGREGATED_ERRORS).map((inner) => redactError(inner, depth + 1));
  return Object.assign(copy, { errors: innerErrors });
}

function isOwnMessage(error: Error): boolean {
  if (error instanceof ClusterError) {
    // A response, which is the cause, can quote the object that a plugin has written. So can our own validation.
    const hasResponse = error.cause !== undefined && !isError(error.cause);
    return !hasResponse && error.status !== 400 && error.status !== 422;
  }
  if (!(error instanceof GatewrightError)) return false;
  return error.code !== "GW_INVALID_ARGUMENT" || !QUOTED_ARGUMENT.test(error.message);
}

function listFrames({ message, stack = "" }: Error): string[] {
  // Cut off the message, whose lines can look like frames. The stack lacks it if it was changed later.
  const start = stack.indexOf(message);
  const lines = stack.slice(start === -1 ? 0 : start + message.length).split("\n");
  return lines.slice(1).filter((line) => STACK_FRAME.test(line));
}

function createError(name: string, message: string, frames: readonly string[] = []): Error {
  const stack = [`${name}: ${message}`, ...frames].join("\n");
  return withSafeMessage(Object.assign(new Error(message), { name, stack }));
}
