import { execFile } from "node:child_process";
import { tmpdir } from "node:os";
import { promisify } from "node:util";
import { ControlPlaneUnavailable, getSkipReason } from "@gatewright/testing/control-plane";
import type { Context } from "mocha";

/**
 * Returns the folder of a Go module, such as `k8s.io/pod-security-admission@v0.38.0`. Go downloads the module into its
 * own cache once. Without Go, skips the tests, but fails in CI.
 *
 * @param hook - `this` in a `before` hook
 */
export async function requireGoModule(hook: Context, module: string): Promise<string> {
  try {
    // Run in a folder without a go.mod, where Go accepts any version.
    const download = ["mod", "download", "-json", module];
    const { stdout } = await promisify(execFile)("go", download, { cwd: tmpdir() });
    return (JSON.parse(stdout) as { Dir: string }).Dir;
  } catch (cause) {
    const reason = `Cannot download the Go module ${module}. This needs Go.`;
    const error = new ControlPlaneUnavailable("NOTHING_FOUND", reason, { cause });
    console.log(`skipped the tests with ${module}: ${getSkipReason(error)}`);
    return hook.skip();
  }
}
