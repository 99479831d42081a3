import { mkdirSync } from "node:fs";
import { join } from "node:path";
import { formatTable } from "../markdown.ts";
import { type OtherCheckout, REPOSITORY } from "../other-checkout.ts";
import { estimateRatio, formatEstimate, formatMedianAndRange, median } from "../statistics.ts";
import { JOBS, type Job, type Run } from "./jobs.ts";
import { measureProcess, type Usage } from "./measure-process.ts";

/** A job stops after this much CPU time for each run of a round, so that the large ones don't take minutes each. */
const SECONDS_PER_JOB = 10;

export interface ToolsOptions {
  readonly other: OtherCheckout | undefined;
  readonly peers: boolean;
  /** Selects the jobs whose whole names match this regular expression. */
  readonly filter: string | undefined;
  readonly rounds: number;
  log(line: string): void;
}

interface Variant {
  readonly name: string;
  readonly run: Run;
  readonly samples: Usage[];
}

/** Measures the CPU time and the peak memory of the command-line tools, as whole processes. */
export async function benchTools(folder: string, options: ToolsOptions): Promise<string> {
  const pattern = new RegExp(`^(?:${options.filter ?? ".*"})$`);
  const jobs = JOBS.filter(({ name }) => pattern.test(name));
  if (jobs.length === 0) throw new Error(`No job matches. Choose from: ${JOBS.map(({ name }) => name).join(", ")}.`);
  const rows: string[][] = [];
  for (const job of jobs) {
    const jobRows = toRows(job, await measureJob(job, join(folder, job.name), options));
    for (const row of jobRows) options.log(row.join("  "));
    rows.push(...jobRows);
  }
  const header = [
    "Job",
    "Tool",
    "Runs",
    "CPU time (s)",
    "Peak memory (MiB)",
    "Gatewright / tool: CPU time (90 % confidence)",
    "Memory",
  ];
  return formatTable("Command-line tools", header, rows);
}

async function measureJob(job: Job, folder: string, { other, peers, rounds }: ToolsOptions): Promise<Variant[]> {
  mkdirSync(folder);
  const { toRun, peer } = job.prepare(folder);
  const variants: Variant[] = [{ name: "Gatewright", run: await toRun(REPOSITORY), samples: [] }];
  if (other) variants.push({ name: other.name, run: await toRun(other.folder), samples: [] });
  if (peers && peer) variants.push({ name: peer.name, run: peer, samples: [] });
  const { runsPerRound = 1 } = job;
  let seconds = 0;
  for (let turn = 0; turn < rounds * runsPerRound && seconds < SECONDS_PER_JOB * runsPerRound; turn++) {
    // Reverse every other turn, so that no tool always runs first.
    for (const { name, run, samples } of turn % 2 === 0 ? variants : variants.toReversed()) {
      const measurement = measureProcess(run.command, folder);
      if (!run.isComplete(measurement)) {
        const output = `${measurement.stdout.slice(-1000)}${measurement.stderr.slice(-1000)}`;
        throw new Error(`${name} did not complete the job ${job.name}:\n${output}`);
      }
      samples.push({ seconds: measurement.seconds, mebibytes: measurement.mebibytes });
      seconds += measurement.seconds;
    }
  }
  return variants;
}

function toRows(job: Job, variants: readonly Variant[]): string[][] {
  const ours = variants[0]?.samples ?? [];
  return variants.map(({ name, samples }) => {
    const getValues = (key: keyof Usage) => samples.map((sample) => sample[key]);
    // Each run is a new process, so each pair of runs is an independent round.
    const getRatio = (key: keyof Usage) =>
      estimateRatio(
        ours.map((sample) => [sample[key]]),
        samples.map((sample) => [sample[key]]),
      );
    return [
      job.name,
      name,
      String(samples.length),
      formatMedianAndRange(getValues("seconds")),
      median(getValues("mebibytes")).toFixed(0),
      samples === ours ? "" : formatEstimate(getRatio("seconds")),
      samples === ours ? "" : getRatio("mebibytes").median.toFixed(2),
    ];
  });
}
