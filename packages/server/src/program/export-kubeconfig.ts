import { existsSync, mkdtempSync, rmSync, writeFileSync } from "node:fs";
import { homedir, tmpdir } from "node:os";
import { delimiter, join, resolve } from "node:path";

/**
 * Sets `KUBECONFIG` in `env` to the cluster of `--kubeconfig` and `--context`, for plugins that create their own client
 * or run kubectl. Otherwise, they would use the current context, which may be production. Only programs call this,
 * because a library must not change its application's environment.
 *
 * @param cwd - the base for a relative `kubeconfig`
 * @internal
 */
export function exportKubeconfig(
  env: NodeJS.ProcessEnv,
  { kubeconfig, context }: { readonly kubeconfig?: string | undefined; readonly context?: string | undefined },
  cwd: string,
): void {
  if (kubeconfig) env["KUBECONFIG"] = resolve(cwd, kubeconfig);
  if (!context) return;
  // Leave out missing files, which kubectl skips and client-node fails on.
  const files = (env["KUBECONFIG"] || join(homedir(), ".kube", "config")).split(delimiter).filter(existsSync);
  // Connecting to the cluster reports this.
  if (files.length === 0) return;
  try {
    const selection = writeSelection(context);
    // kubectl takes the current context from the first file, and client-node from the last.
    env["KUBECONFIG"] = [selection, ...files, selection].join(delimiter);
  } catch (error) {
    // Don't stop a server on a read-only file system, whose plugins may not have a client of their own.
    process.emitWarning(`--context doesn't apply to the plugins' own clients: ${(error as Error).message}. Set TMPDIR`);
  }
}

/** Writes a temporary kubeconfig that has only a current context, so that no credentials are copied. */
function writeSelection(context: string): string {
  const folder = mkdtempSync(join(tmpdir(), "gatewright-context-"));
  process.once("exit", () => rmSync(folder, { recursive: true, force: true }));
  const file = join(folder, "kubeconfig");
  writeFileSync(file, JSON.stringify({ apiVersion: "v1", kind: "Config", "current-context": context }));
  return file;
}
