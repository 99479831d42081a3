import { once } from "node:events";

/** Resolves on the next Ctrl-C or SIGTERM. */
export async function waitForShutdownSignal(): Promise<void> {
  await Promise.race([once(process, "SIGINT"), once(process, "SIGTERM")]);
}
