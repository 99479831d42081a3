import { formatTable } from "../markdown.ts";
import { REPOSITORY } from "../other-checkout.ts";
import { getGrowth, MAX_GROWTH } from "./growth.ts";
import type { Result } from "./runner.ts";
import { rank } from "./select.ts";

const TOP_COUNT = 10;

/**
 * @param results - the runs at full size, and smaller ones that have failed
 * @param tenths - the runs at a tenth of the size
 */
export function formatReport(results: readonly Result[], tenths: readonly Result[]): string {
  const passed = results.filter(({ failure }) => failure === undefined);
  const growing = passed.flatMap((result) => {
    const tenth = tenths.find(({ name }) => name === result.name);
    if (tenth === undefined) return [];
    const { cpu, memory } = getGrowth(tenth, result);
    const note = `CPU time ${cpu.toFixed(0)}×, memory ${memory.toFixed(0)}×`;
    return Math.max(cpu, memory) > MAX_GROWTH ? [toRow(result, note)] : [];
  });
  const rowsWith = (isListed: (result: Result) => boolean) => results.filter(isListed).map((result) => toRow(result));
  const top = (by: "cpuMs" | "peakMebibytes") =>
    rank(passed, by)
      .slice(0, TOP_COUNT)
      .map((result) => toRow(result));
  const tables = {
    Failed: rowsWith(({ failure }) => failure !== undefined),
    [`Grew more than ${MAX_GROWTH} times at ten times the size`]: growing,
    "Terminated or logged by the watchdog": rowsWith(({ failure, alarms }) => !failure && alarms.length > 0),
    "HTTP 500": rowsWith(({ outcomes }) => outcomes.includes("500")),
    Slowest: top("cpuMs"),
    Largest: top("peakMebibytes"),
  };
  const header = ["Case", "CPU time (s)", "Peak RSS (MiB)", "Outcomes", "Notes"];
  const sections = Object.entries(tables).flatMap(([title, rows]) =>
    rows.length > 0 ? [formatTable(`${title} (${rows.length})`, header, rows)] : [],
  );
  return `${sections.join("\n")}\n${passed.length} of ${results.length} cases passed.`;
}

export function toRow({ name, cpuMs, peakMebibytes, outcomes, failure, alarms }: Result, note?: string): string[] {
  const notes = [note, failure, ...new Set(alarms.map(summarizeAlarm))].filter(Boolean);
  const measurements = Number.isNaN(cpuMs) ? ["", ""] : [(cpuMs / 1_000).toFixed(1), peakMebibytes.toFixed(0)];
  return [`\`${name}\``, ...measurements, outcomes.join(", "), notes.join("; ")];
}

/** Reduces a log line to its plugin and the top of its stack. */
function summarizeAlarm(line: string): string {
  const [, plugin = "no plugin"] = /"plugin":"([^"]+)"/.exec(line) ?? [];
  const frames = line.replaceAll(REPOSITORY, " ").match(/ (?:packages|extras|examples)\/[\w./-]+:\d+/g);
  return frames === null ? line.slice(0, 200) : `${plugin} at${frames.slice(0, 3).join()}`;
}
