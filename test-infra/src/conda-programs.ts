/** Installs programs from conda-forge whose build with Go would take too long. */
import { execFile } from "node:child_process";
import { join } from "node:path";
import { promisify } from "node:util";
import {
  cachePrograms,
  ControlPlaneUnavailable,
  getSkipReason,
} from "@gatewright/testing/control-plane";
import type { Context } from "mocha";

const run = promisify(execFile);
const packages = ["cosign=3.0.4", "crane=0.21.6"];

/**
 * Returns the paths of cosign and crane in the user's cache, and installs them first if necessary. Without the
 * programs, skips the tests, but fails in CI.
 *
 * @param hook - `this` in a `before` hook or a test
 */
export async function requireSigningTools(
  hook: Context,
): Promise<{ cosign: string; crane: string }> {
  hook.timeout(900_000);
  try {
    const folder = await cachePrograms({
      name: "signing-tools",
      version: packages.join("-").replaceAll("=", "-"),
      programs: ["cosign", "crane"],
      log: console.error,
      env: process.env,
      create: install,
    });
    return { cosign: join(folder, "cosign"), crane: join(folder, "crane") };
  } catch (error) {
    console.log(`skipped the tests with cosign: ${getSkipReason(error)}`);
    return hook.skip();
  }
}

async function install(workspace: string): Promise<string> {
  console.error(`Installing ${packages.join(" and ")} from conda-forge: once, 150 MB`);
  const prefix = join(workspace, "env");
  // Without `--copy`, the programs can be symbolic links into the installer's cache.
  const flags = ["create", "--yes", "--copy", "--override-channels", "--channel=conda-forge"];
  const reasons = [];
  for (const installer of ["micromamba", "conda"]) {
    try {
      await run(installer, [...flags, "--prefix", prefix, ...packages]);
      return join(prefix, "bin");
    } catch (error) {
      reasons.push((error as Error).message);
    }
  }
  throw new ControlPlaneUnavailable(
    "NOTHING_FOUND",
    `Cannot install cosign and crane for tests: ${reasons.join("; ")}. Install micromamba or conda.`,
  );
}
