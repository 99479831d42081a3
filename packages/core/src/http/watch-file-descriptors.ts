import { closeSync, openSync } from "node:fs";
import type { Server } from "node:net";
import { devNull } from "node:os";
import type { Logger } from "../diagnostics/logger.ts";
import { createRepeatFilter } from "../diagnostics/repeat-filter.ts";

const CHECK_MS = 1_000;
const REPEAT_MS = 60_000;

/**
 * Logs once a minute while the process has no file descriptor left. A server gets no error in that case, because libuv
 * accepts each new connection with a spare descriptor and closes it (`uv__emfile_trick`).
 */
export function watchFileDescriptors(server: Server, log: Logger): void {
  const filter = createRepeatFilter(REPEAT_MS);
  const check = (): void => {
    try {
      closeSync(openSync(devNull, "r"));
    } catch (error) {
      const { code } = error as NodeJS.ErrnoException;
      if ((code !== "EMFILE" && code !== "ENFILE") || !filter.shouldLog(code)) return;
      log.error(
        { code },
        "out of file descriptors, so new connections and probes are reset; " +
          "check the plugins for unclosed files and sockets, or raise the limit on open files",
      );
    }
  };
  // A burst of connections can be over before the timer fires.
  server.on("connection", check);
  const timer = setInterval(check, CHECK_MS).unref();
  server.once("close", () => clearInterval(timer));
}
