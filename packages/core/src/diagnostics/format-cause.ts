import { relative } from "node:path";
import { unescape } from "node:querystring";
import { inspect } from "node:util";
import { isError } from "./errors.ts";

const MAX_LENGTH = 16_384;

/** Matches a line of a stack, such as `at handle (file:///app/plugins/team.ts:12:5)`. */
const STACK_FRAME = /(?:^| at |async |\()(file:\/\/)?(\/.+?:\d+(?::\d+)?)\)?$/;

/** Matches the source files of Gatewright itself, which are not the cause of a plugin's error. */
const GATEWRIGHT_SOURCE = /(?:\/node_modules\/gatewright|\/(?:@gatewright|packages)\/(?:cli|core|kubernetes))\//;

/**
 * Returns the text of an error for the log, with its stack and its causes, but without other fields such as tokens.
 * @internal
 */
export function formatCause(cause: unknown): string {
  const text = toText(cause);
  return text.length > MAX_LENGTH ? `${text.slice(0, MAX_LENGTH)}…` : text;
}

function toText(cause: unknown): string {
  try {
    if (isError(cause)) {
      const { stack = String(cause), cause: innerCause } = cause;
      return innerCause === undefined ? stack : `${stack}\ncaused by ${toText(innerCause)}`;
    }
    // Don't print other objects, which could be part of a Secret that is being reviewed.
    const isObject = typeof cause === "function" || (typeof cause === "object" && cause !== null);
    if (isObject) return "a thrown value that is not an Error";
    return typeof cause === "string" ? cause : inspect(cause);
  } catch {
    return "an error that cannot be converted to text";
  }
}

/**
 * Returns the message of an error, and its location in the source code: `no database (plugins/team.ts:12:5)`.
 * @internal
 */
export function describeError(error: unknown): string {
  if (!isError(error)) return inspect(error);
  const message = getMessageWithCause(error);
  const location = findPluginFrame(String(error.stack));
  if (location === undefined) return message;
  const relativeLocation = relative(process.cwd(), location);
  return `${message} (${relativeLocation.startsWith("..") ? location : relativeLocation})`;
}

/** Appends the cause's message, because errors such as "fetch failed" say nothing by themselves. */
function getMessageWithCause({ message, cause }: Error): string {
  if (!isError(cause)) return message;
  // Fall back to the code for the AggregateError of a host with several addresses, whose message is empty.
  const reason = cause.message || ((cause as NodeJS.ErrnoException).code ?? "");
  return message.includes(reason) ? message : `${message}: ${reason}`;
}

/** Returns `path:line:column` of the plugin's innermost stack frame, preferring one outside of `node_modules`. */
function findPluginFrame(stack: string): string | undefined {
  const frames = stack.split("\n").flatMap((line) => {
    const [, scheme, path] = STACK_FRAME.exec(line) ?? [];
    if (path === undefined) return [];
    // The path in a `file:` URL is percent-encoded.
    return scheme === undefined ? path : unescape(path);
  });
  // Skip any Gatewright code that the plugin has called, and stop at the Gatewright code that has called the plugin.
  const start = frames.findIndex((frame) => !GATEWRIGHT_SOURCE.test(frame));
  const end = frames.findIndex((frame, index) => index > start && GATEWRIGHT_SOURCE.test(frame));
  const pluginFrames = frames.slice(start, end === -1 ? undefined : end);
  const applicationFrame = pluginFrames.find((frame) => !frame.includes("/node_modules/"));
  if (applicationFrame !== undefined) return applicationFrame;
  // Point to an installed package only if that package threw the error itself.
  return start === 0 ? pluginFrames[0] : undefined;
}
