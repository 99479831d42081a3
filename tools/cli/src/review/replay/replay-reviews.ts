import { resolve } from "node:path";
import { setImmediate } from "node:timers/promises";
import { isDeepStrictEqual } from "node:util";
import type { PatchOperation, PluginEntry } from "@gatewright/core";
import { loadWebhooks } from "@gatewright/core/config";
import { silentLogger } from "@gatewright/core/diagnostics";
import { redactPatch } from "@gatewright/inspector";
import { type InspectedConfigFile, inspectConfigFile } from "@gatewright/server/config";
import { configLoaders } from "../../arguments/config-loaders.ts";
import { toPluginEntry } from "../../plugin-entry.ts";
import { CommandError, exitCodes, exitWith } from "../../terminal/errors.ts";
import { createColors, formatJson } from "../../terminal/output.ts";
import { createPluginLogger } from "../../terminal/plugin-log.ts";
import { type ShowProgress, withProgress } from "../../terminal/progress.ts";
import type { Terminal } from "../../terminal/terminal.ts";
import { type Output, writeOutputs } from "../output/write-report.ts";
import { readClusterObjectFiles } from "../read-objects.ts";
import { compareResults, type Difference } from "./compare-policies.ts";
import { formatReport } from "./format-report.ts";
import type { RecordedRequest } from "./group-reviews.ts";
import { readRequests } from "./read-requests.ts";
import { getRecordedResult, isSecret, type ReplayedPolicy, startPolicyReplay } from "./replay-policy.ts";
import { type ReplayReport, ReplayReportBuilder } from "./replay-report.ts";

/** Options of `gatewright review` for recorded reviews. */
export interface ReplayOptions {
  readonly config: string;
  /** The old configuration file. @default the recorded results */
  readonly against?: string;
  /** Files with objects of the cluster, for reads that were not recorded. */
  readonly objects?: readonly string[];
  readonly output?: readonly Output[];
}

/** The options of `gatewright review` that apply only to manifests. */
const MANIFEST_ONLY_FLAGS = {
  as: "--as",
  asGroup: "--as-group",
  diff: "--diff",
  exclude: "--exclude",
  failOn: "--fail-on",
  namespace: "--namespace",
  newCluster: "--new-cluster",
  old: "--old",
  snapshot: "--snapshot",
};
/** The values that commander sets if the user omits one of these options. */
const FLAG_DEFAULTS: Readonly<Record<string, string>> = { failOn: "denied" };

const REQUESTS_PER_PROGRESS_UPDATE = 1000;
const REQUESTS_PER_YIELD = 100;

/**
 * Reviews recorded requests again, and shows the differences to an old configuration file or to the recorded results.
 *
 * @throws CommandError with exit code 1 if requests are newly denied, or if their result is unknown
 */
export async function replayReviews(
  terminal: Terminal,
  files: readonly string[],
  options: ReplayOptions,
): Promise<void> {
  validateUsage(files, options);
  const report = await withProgress(terminal, "reading", (showProgress) =>
    replayAndCompare(terminal, files, options, showProgress),
  );
  await writeOutputs(terminal, options.output ?? [], (format) =>
    format === "json" ? formatJson(report) : formatReport(report, createColors(terminal)),
  );
  if (report.newlyDenied + report.unknown > 0) throw exitWith(exitCodes.rejected);
}

function validateUsage(files: readonly string[], options: ReplayOptions): void {
  const nonRecording = files.find((file) => !file.endsWith(".jsonl"));
  if (nonRecording !== undefined || files.length === 0) {
    const message =
      "--against and recorded reviews only work with files written by gatewright inspect --output, such as " +
      `reviews.jsonl${nonRecording === undefined ? "" : `, not ${nonRecording}`}`;
    throw new CommandError(message, exitCodes.wrongUsage);
  }
  const values = new Map(Object.entries(options));
  for (const [key, flag] of Object.entries(MANIFEST_ONLY_FLAGS)) {
    if (values.get(key) === FLAG_DEFAULTS[key]) continue;
    throw new CommandError(`${flag} has no effect on recorded reviews: remove it`, exitCodes.wrongUsage);
  }
  const unsupported = options.output?.find(({ format }) => format !== "text" && format !== "json");
  if (unsupported !== undefined) {
    const message = `recorded reviews cannot be reported as ${unsupported.format}: use text or json`;
    throw new CommandError(message, exitCodes.wrongUsage);
  }
}

async function replayAndCompare(
  terminal: Terminal,
  files: readonly string[],
  { config, against, objects = [] }: ReplayOptions,
  showProgress: ShowProgress,
): Promise<ReplayReport> {
  const load = (file: string) =>
    inspectConfigFile(resolve(terminal.cwd, file), {
      ...configLoaders,
      env: terminal.env,
    });
  const newConfig = await load(config);
  const oldConfig = against === undefined ? undefined : await load(against);
  const { requests, notes } = await readRequests(terminal, files, showProgress);
  const clusterObjects = await readClusterObjectFiles(terminal, objects);
  const report = new ReplayReportBuilder();
  const isReconfigured = (plugin: string) =>
    oldConfig !== undefined && !isDeepStrictEqual(getEntries(oldConfig, plugin), getEntries(newConfig, plugin));
  const newReads = await getReadFingerprints(newConfig);
  const oldReads = oldConfig && (await getReadFingerprints(oldConfig));
  const hasChangedReads = (plugin: string) =>
    oldReads !== undefined && !isDeepStrictEqual(oldReads.get(plugin), newReads.get(plugin));
  const log = createPluginLogger(terminal);
  const newPolicy = await startPolicyReplay(newConfig, requests, clusterObjects, log, hasChangedReads);
  try {
    const oldPolicy = oldConfig ? await startPolicyReplay(oldConfig, requests, clusterObjects, log) : undefined;
    try {
      for (const [index, request] of requests.entries()) {
        const count = index + 1;
        if (count % REQUESTS_PER_PROGRESS_UPDATE === 0)
          showProgress(`reviewed ${count} of ${requests.length} requests`);
        // Yield to the event loop, so that the progress timer can fire.
        if (count % REQUESTS_PER_YIELD === 0) await setImmediate();
        const difference =
          oldPolicy === undefined
            ? await compareWithRecording(request, newPolicy)
            : compareResults(request, await oldPolicy.review(request), await newPolicy.review(request), isReconfigured);
        if (difference !== undefined) report.add(request, difference);
      }
    } finally {
      await oldPolicy?.close();
    }
  } finally {
    await newPolicy.close();
  }
  return report.build(requests.length, notes);
}

/** The difference of a request whose recorded result is not known. */
const INCOMPLETE_RECORDING: Difference = {
  effect: "unknown",
  messages: [
    {
      plugin: "gatewright",
      message: "not all reviews of the request were recorded: --against FILE",
    },
  ],
};

async function compareWithRecording(request: RecordedRequest, policy: ReplayedPolicy): Promise<Difference | undefined> {
  const before = getRecordedResult(request);
  const after = await policy.review(request);
  // The recorded patch is redacted, so redact the new one too before comparing them.
  const patch = redactPatch(after.patch, isSecret(request.reviews[0].request)) as PatchOperation[];
  const difference = compareResults(request, before, { ...after, patch }, () => false);
  return difference !== undefined && request.isIncomplete ? INCOMPLETE_RECORDING : difference;
}

/** Returns the settings of a plugin in all webhooks, including the `enforcement` that it inherits. */
function getEntries({ options }: InspectedConfigFile, name: string): PluginEntry[] {
  return Object.values(options.webhooks)
    .flatMap(({ plugins, enforcement = "enforce" }) =>
      plugins.map((entry) => ({ enforcement, ...toPluginEntry(entry) })),
    )
    .filter(({ plugin }) => plugin.name === name);
}

/** Returns a fingerprint of each plugin's `reads`, which changes if the plugin might keep different fields. */
async function getReadFingerprints({ options }: InspectedConfigFile): Promise<Map<string, unknown>> {
  const webhooks = await loadWebhooks(options.webhooks, silentLogger);
  const plugins = webhooks.flatMap((webhook) => webhook.plugins);
  return new Map(
    plugins.map(({ name, access, definition, config }) => {
      const reads = [...access.reads.values()].map(({ keep, ...settings }) => [String(keep), settings]);
      // Include the configuration if `reads` is a function, because its `keep` can close over it.
      return [name, typeof definition.reads === "function" ? [reads, config] : reads];
    }),
  );
}
