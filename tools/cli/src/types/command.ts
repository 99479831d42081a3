import { readFile } from "node:fs/promises";
import { basename, dirname, resolve } from "node:path";
import { Command } from "commander";
import { addClusterOptions, type ClusterOptions } from "../arguments/cluster.ts";
import { addExamples } from "../arguments/program.ts";
import { limitYoungGeneration } from "../files/limit-young-generation.ts";
import { writeFiles } from "../files/write-files.ts";
import { CommandError, exitCodes } from "../terminal/errors.ts";
import type { Terminal } from "../terminal/terminal.ts";

interface TypesOptions extends ClusterOptions {
  readonly cluster?: boolean;
  readonly out?: string;
  readonly check?: boolean;
}

/** Creates the command that writes TypeScript types for CustomResourceDefinitions. */
export function typesCommand(terminal: Terminal): Command {
  const command = new Command("types")
    .summary("generate TypeScript types for custom resources")
    .description(
      "Generates a type for each version of a CustomResourceDefinition, such as ReminderV1. Plugins that name the resource then get typed objects.",
    )
    .argument("<crds...>", "files, folders, or - for standard input; with --cluster, names of CRDs")
    .option("--out <file>", "output file (default: standard output)")
    .option("--check", "exit with code 1 if the --out file is out of date, without writing it")
    .option("--cluster", "read the CRDs from the cluster");
  addClusterOptions(command).action((crds: string[], options: TypesOptions) => writeTypes(terminal, crds, options));
  return addExamples(command, [
    ["gatewright types crd.yaml --out plugins/kinds.ts", "types for the CRDs in a file"],
    ["gatewright types crd.yaml --out plugins/kinds.ts --check", "in CI"],
    ["gatewright types --cluster reminders.office.example.com", "for an installed CRD"],
  ]);
}

async function writeTypes(terminal: Terminal, crds: readonly string[], options: TypesOptions): Promise<void> {
  const { cluster, out, check } = options;
  if (check && out === undefined) {
    throw new CommandError("--check needs the file to compare: add --out FILE", exitCodes.wrongUsage);
  }
  if (!cluster && (options.kubeconfig ?? options.context) !== undefined) {
    throw new CommandError("--kubeconfig and --context need --cluster", exitCodes.wrongUsage);
  }
  // Import the implementation lazily, so that `--help` and other commands start quickly.
  const { fetchDefinitions, readDefinitions } = await import("./read-definitions.ts");
  const { GENERATED_HEADER, generateTypesFile } = await import("./types-file.ts");
  limitYoungGeneration();
  const definitions = cluster ? await fetchDefinitions(terminal, crds, options) : await readDefinitions(terminal, crds);
  const text = generateTypesFile(definitions);
  if (out === undefined) {
    terminal.stdout.write(text);
    return;
  }
  // If the file exists but cannot be read, writing reports the reason.
  const existing = await readFile(resolve(terminal.cwd, out), "utf8").catch(() => undefined);
  if (check) {
    // Ignore line endings, which git can change on Windows.
    if (existing?.replaceAll("\r\n", "\n") === text) return;
    const state = existing === undefined ? "does not exist" : "is out of date";
    throw new CommandError(`${out} ${state}: run this command without --check`, exitCodes.rejected);
  }
  if (existing && !existing.includes(GENERATED_HEADER)) {
    throw new CommandError(
      `${out} was not written by gatewright types: delete it, or choose another file`,
      exitCodes.rejected,
    );
  }
  await writeFiles(terminal, dirname(out), new Map([[basename(out), text]]));
}
