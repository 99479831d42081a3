import { Writable } from "node:stream";
import type { ExitCode } from "./errors.ts";

/**
 * Exits the process once its output is flushed, even if a configuration or a plugin has left a timer or a
 * connection open.
 * @internal
 */
export async function exitAfterOutput(code: ExitCode): Promise<never> {
  // `process.exit()` alone would cut off the output that a pipe has not accepted yet.
  for (const stream of [process.stdout, process.stderr]) {
    if (stream.writableLength === 0) continue;
    // Flush with an empty write, because `end` would close a socket that other processes share. Use the prototype's
    // method, because the stream's own `write` may be redirected.
    await new Promise((done) => Writable.prototype.write.call(stream, "", "utf8", done));
  }
  process.exit(code);
}
