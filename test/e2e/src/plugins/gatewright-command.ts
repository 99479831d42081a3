import { fileURLToPath } from "node:url";
import { runGatewright } from "gatewright/cli";
import { createTestTerminal } from "../../../../tools/cli/test/test-terminal.ts";

/** Configuration that these suites install. */
export const configFile = fileURLToPath(new URL("gatewright.yaml", import.meta.url));

/** Name and namespace of the deployment. */
export const name = "gatewright";
export const namespace = "gatewright-system";

/**
 * Runs the gatewright command in this process, and resolves with its standard output.
 *
 * @throws Error with `code`, `stdout`, and the standard error as message, if the exit code is not 0
 */
export async function gatewright(...args: string[]): Promise<string> {
  const terminal = createTestTerminal();
  const code = await runGatewright(args, terminal);
  if (code !== 0) {
    throw Object.assign(new Error(terminal.err()), { code, stdout: terminal.out() });
  }
  return terminal.out();
}
