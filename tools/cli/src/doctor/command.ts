import { Command, Option } from "commander";
import { addClusterOptions, type ClusterOptions, withCluster } from "../arguments/cluster.ts";
import { excludeOption } from "../arguments/options.ts";
import { addExamples } from "../arguments/program.ts";
import { createColors } from "../terminal/colors.ts";
import { CommandError, exitCodes, exitWith } from "../terminal/errors.ts";
import { type OutputFormat, outputOption, writeOutput } from "../terminal/output.ts";
import type { Terminal } from "../terminal/terminal.ts";
import { isAtLeast, type Severity } from "./finding.ts";
import type { DoctorInput } from "./read-cluster.ts";
import { formatReport, type Report } from "./report.ts";

interface DoctorOptions extends ClusterOptions {
  readonly config?: string;
  readonly exclude?: readonly string[];
  readonly severity: Severity;
  readonly skip?: readonly string[];
  readonly output: OutputFormat;
}

interface ReadResult extends DoctorInput {
  /** Whether some files could not be read, which fails the command even without findings. */
  readonly isPartial?: boolean;
}

// Without this note, a wrong folder would look like a folder without problems.
const NOTHING_TO_CHECK =
  "found no webhook configurations or policies to check. To check the webhooks of a Gatewright server, use --config or the cluster";

export function doctorCommand(terminal: Terminal): Command {
  const command = new Command("doctor")
    .summary("check webhook configurations in files or in a cluster (experimental)")
    .description(
      "Checks webhook configurations and ValidatingAdmissionPolicies from any vendor for bypasses, outage risks, " +
        "and problems with certificates, timeouts and Services. Also shows what still works if all webhook servers " +
        "are down. Reads files, folders or standard input (-), the webhooks of a configuration file, or the " +
        "cluster. Each finding comes with its reason and a fix. This command is experimental: its output can change " +
        "in any release.",
    )
    .argument("[files...]", "YAML or JSON manifests, folders, or - for standard input")
    .option("-c, --config <file>", "check the webhooks of a Gatewright configuration file");
  addClusterOptions(command)
    .addOption(excludeOption())
    .addOption(
      new Option("--severity <least>", "minimum severity to report; any reported finding causes exit code 1")
        .choices(["error", "warning", "info"])
        .default("warning"),
    )
    .option("--skip <ids>", "comma-separated findings to ignore, such as GWD126,GWD605", parseIds)
    .addOption(outputOption())
    .action((files: string[], options: DoctorOptions) => run(terminal, files, options));
  addExamples(command, [
    ["gatewright doctor", "the cluster of the current context"],
    ["helm template my-chart | gatewright doctor -", "a chart, before you install it"],
    [
      "gatewright doctor manifests/ --severity error --skip GWD605",
      "in CI, fail only for errors, and ignore one finding",
    ],
    ["gatewright doctor -c gatewright.yaml", "the webhooks of a Gatewright configuration file"],
  ]);
  return command;
}

async function run(terminal: Terminal, files: readonly string[], options: DoctorOptions): Promise<void> {
  // Import the implementation lazily, so that `--help` and other commands start quickly.
  const { inspectWebhooks, findUnknownChecks } = await import("./run-checks.ts");
  const [unknownId] = findUnknownChecks(options.skip ?? []);
  if (unknownId !== undefined) {
    throw new CommandError(`--skip: the finding ${unknownId} does not exist`, exitCodes.wrongUsage);
  }
  const { snapshot, notes, isPartial } = await readSnapshot(terminal, files, options);
  const { checked, findings: allFindings, outage, notChecked } = inspectWebhooks(snapshot, options.skip);
  const findings = allFindings.filter(({ severity }) => isAtLeast(severity, options.severity));
  const isEmpty = checked.webhooks + checked.policies + allFindings.length === 0;
  const report: Report = {
    checked,
    findings,
    outage,
    notChecked,
    notes: isEmpty ? [...notes, NOTHING_TO_CHECK] : notes,
    hidden: allFindings.length - findings.length,
  };
  await writeOutput(terminal, options.output, report, () =>
    formatReport(report, createColors(terminal), terminal.isTTY.stdout ? terminal.columns : undefined),
  );
  if (findings.length > 0 || isPartial) throw exitWith(exitCodes.rejected);
}

async function readSnapshot(terminal: Terminal, files: readonly string[], options: DoctorOptions): Promise<ReadResult> {
  const { config, kubeconfig, context } = options;
  const isOffline = files.length > 0 || config !== undefined;
  if (isOffline && (kubeconfig ?? context) !== undefined) {
    throw new CommandError(
      "--kubeconfig and --context need a running cluster: do not combine them with files or --config",
      exitCodes.wrongUsage,
    );
  }
  if (isOffline) return readFiles(terminal, files, options);
  const { readCluster } = await import("./read-cluster.ts");
  return withCluster(terminal, options, readCluster);
}

/** Reads the manifests and `--config`. Errors in manifests become notes, unless no manifest could be read. */
async function readFiles(terminal: Terminal, files: readonly string[], options: DoctorOptions): Promise<ReadResult> {
  const { config } = options;
  const { readManifests } = await import("../files/read-manifests.ts");
  const { objects, errors, notes: fileNotes } = await readManifests(terminal, files, options);
  const readErrors = errors.map(({ message, place }) => `${place.file}:${place.line}:${place.column}: ${message}`);
  if (readErrors[0] !== undefined && objects.length === 0) {
    throw new CommandError(readErrors[0], exitCodes.wrongUsage);
  }
  const notes = [...readErrors, ...fileNotes];
  const isPartial = readErrors.length > 0;
  const { readConfig } = await import("./read-config.ts");
  const { objects: configObjects = [], server } = config === undefined ? {} : await readConfig(terminal, config);
  return {
    snapshot: { objects: [...objects, ...configObjects], complete: false, server },
    notes,
    isPartial,
  };
}

function parseIds(text: string): string[] {
  return text.split(",").map((id) => id.trim());
}
