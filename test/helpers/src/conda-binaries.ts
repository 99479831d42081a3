/** Installs binaries from conda-forge that would take too long to build with Go. */
import { join } from "node:path";
import {
  ControlPlaneUnavailable,
  cacheBinaries,
  getSkipReason,
  installFromConda,
} from "@gatewright/testing/control-plane";
import type { Context } from "mocha";

/** Like `installFromConda`, but uses the user's cache. Without the binaries, skips the tests, but fails in CI. */
async function requireFromConda(hook: Context, name: string, versions: Record<string, string>): Promise<string> {
  // The binaries may have to be installed first.
  hook.timeout(900_000);
  const binaries = Object.keys(versions);
  const packages = binaries.map((binary) => `${binary}=${versions[binary]}`);
  const options = { binaries, log: console.error, env: process.env };
  try {
    return await cacheBinaries({
      ...options,
      name,
      version: packages.join("-").replaceAll("=", "-"),
      create: (workspace, guard) => installFromConda({ ...options, packages, workspace, guard }),
    });
  } catch (cause) {
    const reason = `Cannot install ${packages.join(" and ")}: ${(cause as Error).message}.`;
    const error = new ControlPlaneUnavailable("NOTHING_FOUND", reason, { cause });
    console.log(`skipped the tests with ${binaries.join(" and ")}: ${getSkipReason(error)}`);
    return hook.skip();
  }
}

/**
 * Returns the paths of cosign and crane, and installs them first if necessary.
 * @param hook - `this` in a `before` hook or a test
 */
export async function requireSigningTools(hook: Context): Promise<{ cosign: string; crane: string }> {
  const folder = await requireFromConda(hook, "signing-tools", { cosign: "3.0.4", crane: "0.21.6" });
  return { cosign: join(folder, "cosign"), crane: join(folder, "crane") };
}

/**
 * Returns the path of the oldest etcd that we test, and installs it first if necessary.
 * @param hook - `this` in a `before` hook or a test
 */
export async function requireOldestEtcd(hook: Context): Promise<string> {
  return join(await requireFromConda(hook, "oldest-etcd", { etcd: "3.4.16" }), "etcd");
}
