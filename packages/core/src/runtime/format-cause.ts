import { relative } from "node:path";
import { unescape } from "node:querystring";
import { inspect } from "node:util";

/**
 * Returns the text of an error for the log, with its stack and its causes, but without other fields such as tokens.
 * @internal
 */
export function formatCause(cause: unknown): string {
  const text = toText(cause);
  return text.length > MAX_LENGTH ? `${text.slice(0, MAX_LENGTH)}…` : text;
}

const MAX_LENGTH = 16_384;

function toText(cause: unknown): string {
  try {
    if (cause instanceof Error) {
      const { stack = String(cause), cause: deeper } = cause;
      return deeper === undefined ? stack : `${stack}\ncaused by ${toText(deeper)}`;
    }
    // Any other value can be a part of the reviewed object, which can be a Secret.
    const isPart = typeof cause === "function" || (typeof cause === "object" && cause !== null);
    if (isPart) return "a thrown value that is not an Error";
    return typeof cause === "string" ? cause : inspect(cause);
  } catch {
    return "an error that cannot be converted to text";
  }
}

/**
 * Returns the message of an error, and its place in the source code: `no database (plugins/team.ts:12:5)`.
 * @internal
 */
export function describeError(error: unknown): string {
  if (!(error instanceof Error)) return inspect(error);
  // The message of `fetch` is only "fetch failed".
  const cause: NodeJS.ErrnoException = error.cause instanceof Error ? error.cause : new Error();
  // If a host has several addresses, the reason is an AggregateError, which only has a code.
  const reason = cause.message || (cause.code ?? "");
  const message = error.message.includes(reason) ? error.message : `${error.message}: ${reason}`;
  const lines = String(error.stack).split("\n");
  const frames = lines.flatMap((line) => {
    const [, scheme, path] = STACK_FRAME.exec(line) ?? [];
    if (path === undefined) return [];
    return scheme === undefined ? path : unescape(path);
  });
  // The plugin's frames are between those of functions that it has called, and those of its caller.
  const start = frames.findIndex((frame) => !GATEWRIGHT_SOURCE.test(frame));
  const end = frames.findIndex((frame, index) => index > start && GATEWRIGHT_SOURCE.test(frame));
  const ownFrames = frames.slice(start, end === -1 ? undefined : end);
  const place =
    ownFrames.find((frame) => !frame.includes("/node_modules/")) ?? (start === 0 ? ownFrames[0] : undefined);
  if (place === undefined) return message;
  const inFolder = relative(process.cwd(), place);
  return `${message} (${inFolder.startsWith("..") ? place : inFolder})`;
}

/** Matches a line of a stack, such as `at handle (file:///app/plugins/team.ts:12:5)`. */
const STACK_FRAME = /(?:^| at |async |\()(file:\/\/)?(\/.+?:\d+(?::\d+)?)\)?$/;

/** Matches the source files of Gatewright itself, which are not the cause of a plugin's error. */
const GATEWRIGHT_SOURCE = /(?:\/node_modules\/gatewright|\/(?:@gatewright|packages)\/(?:cli|core|kubernetes))\//;
