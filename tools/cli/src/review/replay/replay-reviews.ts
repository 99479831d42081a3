import { basename, dirname, resolve } from "node:path";
import { setImmediate } from "node:timers/promises";
import { isDeepStrictEqual } from "node:util";
import type { PatchOperation, PluginEntry } from "@gatewright/core";
import { loadWebhooks } from "@gatewright/core/config";
import { silentLogger } from "@gatewright/core/diagnostics";
import { redactPatch } from "@gatewright/inspector";
import { inspectConfigFile, type InspectedConfigFile } from "@gatewright/server/config";
import { getEntry } from "../../scan/select-webhooks.ts";
import { writeFiles } from "../../files/write-files.ts";
import type { Output } from "../output/write-report.ts";
import { readGivenObjects } from "../read-objects.ts";
import { CommandError, exitCodes, exitWith } from "../../terminal/errors.ts";
import { createColors, jsonText } from "../../terminal/output.ts";
import { createPluginLogger } from "../../terminal/plugin-log.ts";
import { type Print, withProgress } from "../../terminal/progress.ts";
import type { Terminal } from "../../terminal/terminal.ts";
import { compareResults, createReport, type Difference, type ReplayReport } from "./compare-policies.ts";
import { formatReport } from "./format-report.ts";
import { readRequests } from "./read-requests.ts";
import { getRecordedResult, isSecret, replayPolicy } from "./replay-policy.ts";

/** Options of `gatewright review` for recorded reviews. */
export interface ReplayOptions {
  readonly config: string;
  /** The old configuration file. @default the recorded results */
  readonly against?: string;
  /** Files with objects of the cluster, for reads that were not recorded. */
  readonly objects?: readonly string[];
  readonly output?: readonly Output[];
}

/** Options of `gatewright review` that only manifests have. */
const OF_MANIFESTS = {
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
const DEFAULTS: Readonly<Record<string, string>> = { failOn: "denied" };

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
  const wrong = files.find((file) => !file.endsWith(".jsonl"));
  if (wrong !== undefined || files.length === 0) {
    const message =
      "--against and recorded reviews only work with files written by gatewright inspect --output, such as " +
      `reviews.jsonl${wrong === undefined ? "" : `, not ${wrong}`}`;
    throw new CommandError(message, exitCodes.wrongUsage);
  }
  const given = options as unknown as Readonly<Record<string, unknown>>;
  const unused = Object.entries(OF_MANIFESTS).find(([key]) => given[key] !== DEFAULTS[key]);
  if (unused !== undefined) {
    const message = `${unused[1]} has no effect on recorded reviews: remove it`;
    throw new CommandError(message, exitCodes.wrongUsage);
  }
  const outputs = options.output ?? [];
  const other = outputs.find(({ format }) => format !== "text" && format !== "json");
  if (other !== undefined) {
    const message = `recorded reviews cannot be reported as ${other.format}: use text or json`;
    throw new CommandError(message, exitCodes.wrongUsage);
  }
  const report = await withProgress(terminal, "reading", (showProgress) =>
    compare(terminal, files, options, showProgress),
  );
  const hasStdout = outputs.some(({ file }) => file === undefined);
  const all: readonly Output[] = hasStdout ? outputs : [{ format: "text", file: undefined }, ...outputs];
  for (const { format, file } of all) {
    const text = format === "json" ? jsonText(report) : formatReport(report, createColors(terminal));
    if (file === undefined) terminal.stdout.write(text);
    else await writeFiles(terminal, dirname(file), new Map([[basename(file), text]]));
  }
  if (report.newlyDenied + report.unknown > 0) throw exitWith(exitCodes.rejected);
}

async function compare(
  terminal: Terminal,
  files: readonly string[],
  { config, against, objects = [] }: ReplayOptions,
  showProgress: Print,
): Promise<ReplayReport> {
  const load = (file: string) =>
    inspectConfigFile(resolve(terminal.cwd, file), {
      importPlugin: (name) => import(name),
      env: terminal.env,
    });
  const newConfig = await load(config);
  const oldConfig = against === undefined ? undefined : await load(against);
  const { requests, notes } = await readRequests(terminal, files, showProgress);
  const given = await readGivenObjects(terminal, objects);
  const report = createReport(requests.length, notes);
  const isChanged = (plugin: string) =>
    oldConfig !== undefined && !isDeepStrictEqual(getEntries(oldConfig, plugin), getEntries(newConfig, plugin));
  const [newReads, oldReads] = [await getReads(newConfig), oldConfig && (await getReads(oldConfig))];
  const log = createPluginLogger(terminal);
  const newPolicy = await replayPolicy(
    newConfig,
    requests,
    given,
    log,
    (plugin) => oldReads !== undefined && !isDeepStrictEqual(oldReads.get(plugin), newReads.get(plugin)),
  );
  try {
    const oldPolicy = oldConfig ? await replayPolicy(oldConfig, requests, given, log) : undefined;
    try {
      for (const [index, request] of requests.entries()) {
        if (index % 1000 === 999) showProgress(`reviewed ${index + 1} of ${requests.length} requests`);
        // Timers do not run between promises, so the progress would not be shown.
        if (index % 100 === 99) await setImmediate();
        const before = (await oldPolicy?.review(request)) ?? getRecordedResult(request);
        const found = await newPolicy.review(request);
        const redacted = redactPatch(found.patch, isSecret(request.reviews[0].request));
        const after = oldPolicy === undefined ? { ...found, patch: redacted as PatchOperation[] } : found;
        const difference = compareResults(request, before, after, isChanged);
        if (difference === undefined) continue;
        report.add(request, oldPolicy || !request.isIncomplete ? difference : INCOMPLETE);
      }
    } finally {
      await oldPolicy?.close();
    }
  } finally {
    await newPolicy.close();
  }
  return report.finish();
}

/** The difference of a request whose recorded result is not known. */
const INCOMPLETE: Difference = {
  effect: "unknown",
  messages: [
    {
      plugin: "gatewright",
      message: "not all reviews of the request were recorded: --against FILE",
    },
  ],
};

/** Returns the settings of a plugin in all webhooks. */
function getEntries({ options }: InspectedConfigFile, name: string): PluginEntry[] {
  return Object.values(options.webhooks)
    .flatMap(({ plugins }) => plugins.map(getEntry))
    .filter(({ plugin }) => plugin.name === name);
}

/** Returns for each plugin a value that differs if its `reads` can keep something else of objects. */
async function getReads({ options }: InspectedConfigFile) {
  const webhooks = await loadWebhooks(options.webhooks, silentLogger);
  const plugins = webhooks.flatMap((webhook) => webhook.plugins);
  return new Map(
    plugins.map(({ name, access, definition, config }) => {
      const reads = [...access.reads.values()].map(({ keep, ...others }) => [String(keep), others]);
      return [name, typeof definition.reads === "function" ? [reads, config] : reads];
    }),
  );
}
