import type { ClusterConnection } from "@gatewright/core";
import type { ClusterOptions } from "../../arguments/cluster.ts";
import { CommandError, exitCodes } from "../../terminal/errors.ts";
import type { Terminal } from "../../terminal/terminal.ts";
import type { Release, ReleaseOptions } from "./release.ts";

export interface DeployOptions extends ClusterOptions, ReleaseOptions {
  /** For each step, in seconds. */
  readonly timeout: number;
  readonly dryRun?: boolean;
  readonly takeOver?: boolean;
  readonly force?: boolean;
}

/** One run of `gatewright deploy`, which each step gets. */
export interface Run {
  readonly terminal: Terminal;
  readonly connection: ClusterConnection;
  readonly options: DeployOptions;
  readonly release: Release;
}

export function say({ terminal }: Pick<Run, "terminal">, line: string): void {
  terminal.stderr.write(`${line}\n`);
}

export function fail(...lines: readonly string[]): never {
  throw new CommandError(lines.join("\n"), exitCodes.rejected);
}

/** Fails if there is any reason. */
export function refuse(reasons: readonly string[], outcome = "nothing was changed"): void {
  if (reasons.length > 0) fail(...reasons, outcome);
}
