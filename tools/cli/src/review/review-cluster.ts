import { type ClusterOptions, getServerIdentity, withCluster } from "../arguments/cluster.ts";
import type { InspectedConfigFile } from "@gatewright/server/config";
import { scanCluster, type ScanReport, type ScanWarning, type Violation } from "../scan/scan-cluster.ts";
import { registeredConfigurations } from "../manifests/webhook-configurations.ts";
import { type Output, writeOutputs } from "./output/write-report.ts";
import { CommandError, exitWith, exitCodes } from "../terminal/errors.ts";
import { formatTable, jsonText, oneLine } from "../terminal/output.ts";
import { createPluginLogger } from "../terminal/plugin-log.ts";
import type { Terminal } from "../terminal/terminal.ts";

interface Options extends ClusterOptions {
  readonly failOn: "denied" | "warning";
  readonly namespace?: string;
  readonly output?: readonly Output[];
  readonly skip?: readonly string[];
}

const WITH_PODS = /\/(?:Pod|Deployment|StatefulSet|DaemonSet|ReplicaSet|CronJob|Job|ReplicationController)\//;

/** Runs `gatewright review --cluster`. */
export async function reviewCluster(terminal: Terminal, config: InspectedConfigFile, options: Options): Promise<void> {
  const { namespace, output = [] } = options;
  const other = output.find(({ format }) => format !== "text" && format !== "json");
  if (other !== undefined) {
    const message = `--output ${other.format} needs files: with --cluster, use text or json`;
    throw new CommandError(message, exitCodes.wrongUsage);
  }
  const { webhooks, conversions } = config.options;
  const configurations = await registeredConfigurations(config);
  const found = await withCluster(terminal, options, async (connection, showProgress) => {
    if (namespace !== undefined && (await connection.get("v1/namespaces", namespace)) === undefined) {
      throw new CommandError(`the namespace "${namespace}" does not exist`, exitCodes.wrongUsage);
    }
    return scanCluster(connection, {
      webhooks,
      conversions,
      configurations,
      server: getServerIdentity(config.file),
      namespace,
      showProgress,
      log: createPluginLogger(terminal),
      watchdog: true,
    });
  });
  const report = { ...found, ...(options.skip && { skippedPlugins: options.skip }) };
  await writeOutputs(terminal, output, (format) => (format === "json" ? jsonText(report) : reportText(report)));
  const { violations, errors, warnings, unlisted } = report;
  if (unlisted.length > 0) throw exitWith(exitCodes.cluster);
  const failures = violations.length + errors.length;
  if (failures > 0 || (options.failOn === "warning" && warnings.length > 0)) {
    throw exitWith(exitCodes.rejected);
  }
}

function reportText(report: ScanReport & { skippedPlugins?: readonly string[] }): string {
  const { checked, violations, podChanges, errors, warnings, pluginsWithController } = report;
  const table = {
    columns: ["PLUGIN", "NAMESPACE", "OWNER", "OBJECTS", "MESSAGE"],
    rows: violations.map(({ plugin, enforcement, namespace, owner, objects, message }) => [
      enforcement === "enforce" ? plugin : `${plugin} (${enforcement})`,
      namespace,
      owner,
      String(objects.length),
      oneLine(message),
    ]),
  };
  const listObjects = (some: readonly Violation[]) =>
    new Set(some.flatMap(({ namespace, objects }) => objects.map((object) => `${namespace}/${object}`)));
  const all = listObjects(violations);
  const denied = listObjects(violations.filter(({ enforcement }) => enforcement === "enforce"));
  const more = all.size - denied.size;
  const deniesPods = [...all].some((object) => WITH_PODS.test(object));
  const advice = deniesPods
    ? "Denied Pods keep running, but cannot be recreated, for example after a node drain.\n"
    : "";
  const warned = countObjects(warnings);
  return [
    ...(violations.length > 0 ? [formatTable(table)] : []),
    ...podChanges.map(
      ({ plugin, change, workloads }) =>
        `${plugin} would change new Pods: ${oneLine(change)}\n${workloads.map((workload) => `  ${workload}\n`).join("")}`,
    ),
    ...errors.map(
      ({ plugin, message, objects }) =>
        `plugin ${plugin} failed for ${objects.length} objects, such as ${objects[0]}: ${oneLine(message)}\n`,
    ),
    ...[...Map.groupBy(warnings, ({ plugin }) => plugin)].map(formatWarnings),
    ...report.unlisted.map(
      ({ resource, message }) =>
        `the result is incomplete, because ${resource} cannot be listed: ${oneLine(message)}\n`,
    ),
    ...pluginsWithController.map(
      (plugin) => `${plugin} was skipped: its controller (reconcile) does not run in this command\n`,
    ),
    ...(report.skippedPlugins ?? []).map((plugin) => `${plugin} was skipped (--skip)\n`),
    `${denied.size} of ${checked} objects would be denied${more > 0 ? `, and ${more} more if a plugin with warn or audit were enforced` : ""}${warned > 0 ? `; ${warned} had warnings` : ""}\n${advice}`,
  ].join("\n");
}

/** Maximum number of different warnings that are printed for each plugin. */
const MAX_WARNINGS = 10;

function formatWarnings([plugin, warnings]: [string, readonly ScanWarning[]]): string {
  const lines = warnings
    .toSorted((a, b) => b.objects.length - a.objects.length)
    .slice(0, MAX_WARNINGS)
    .map(({ message, objects }) => `  ${objects.length}, such as ${objects[0]}: ${oneLine(message)}`);
  const more = warnings.length - lines.length;
  if (more > 0) lines.push(`  and ${more} other warnings: -o json`);
  return [`${plugin} had warnings for ${countObjects(warnings)} objects`, ...lines, ""].join("\n");
}

const countObjects = (warnings: readonly ScanWarning[]): number =>
  new Set(warnings.flatMap(({ objects }) => objects)).size;
