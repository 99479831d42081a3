import { resolve } from "node:path";
import { ensureSecretFolder } from "@gatewright/core/tls";
import { waitForShutdownSignal } from "../terminal/signals.ts";
import type { Terminal } from "../terminal/terminal.ts";
import { DevSession } from "./dev-session.ts";
import type { DevOptions } from "./open-cluster.ts";

/** Runs `gatewright dev` until Ctrl-C or SIGTERM, or until its terminal closes. */
export async function runDev(terminal: Terminal, options: DevOptions): Promise<void> {
  const folder = resolve(terminal.cwd, ".gatewright");
  await ensureSecretFolder(folder, ["kubeconfig", "etcd"]);
  const session = new DevSession(terminal, options, folder);
  let isStarted = false;
  try {
    const interrupted = waitForShutdownSignal();
    const starting = session.start().then((banner) => {
      isStarted = true;
      terminal.stdout.write(banner);
    });
    // Let a signal interrupt startup too, because a download can take minutes.
    await Promise.race([starting, interrupted]);
    await interrupted;
    terminal.stderr.write("\nclosing\n");
  } finally {
    await session.close();
  }
  // Startup can't be cancelled, so exit to stop whatever is still starting.
  if (!isStarted) process.exit();
}
