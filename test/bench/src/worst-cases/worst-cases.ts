/** The full run. `npm run bench -- --help` describes it. */
import type { Case } from "./cases.ts";
import { formatReport, toRow } from "./report.ts";
import type { Part, Result } from "./runner.ts";
import { selectBursts, selectExpensive } from "./select.ts";
import { openSession, type Session } from "./session.ts";

export interface WorstCaseOptions {
  readonly memory: string | undefined;
  readonly filter: string | undefined;
  /** The cases to replay, instead of a search. */
  readonly names: readonly string[] | undefined;
  readonly list: boolean;
  /** How many cases run alone at full size. */
  readonly count: number;
}

type Log = (line: string) => void;

/** For each case that runs at full size, this many run at a tenth of it. */
const CANDIDATES_PER_CASE = 4;

export async function benchWorstCases(options: WorstCaseOptions, log: Log): Promise<void> {
  const session = await openSession(options.memory);
  try {
    const filter = new RegExp(options.filter ?? "");
    const cases = [...session.cases.values()].filter(({ name }) => filter.test(name));
    if (cases.length === 0) throw new Error(`No case matches "${options.filter}". --list prints their names.`);
    if (options.list) {
      for (const { name, plugins } of cases) console.log(`${name} ${plugins.join()}`);
      return;
    }
    const { results, tenths } = options.names
      ? await replay(session, options.names, log)
      : await search(session, cases, options.count, log);
    console.log(`## Worst cases with ${session.memory}\n\n${formatReport(results, tenths)}`);
    if (results.some(({ failure }) => failure !== undefined)) process.exitCode = 1;
  } finally {
    await session.close();
  }
}

async function search(session: Session, cases: readonly Case[], count: number, log: Log) {
  const runAlone = (selected: readonly Case[], scale: number) =>
    runAll(
      session,
      selected.map((worstCase) => [{ case: worstCase }]),
      scale,
      log,
    );
  const hundredths = await runAlone(cases, 0.01);
  const tenths = await runAlone(selectExpensive(hundredths, CANDIDATES_PER_CASE * count), 0.1);
  const alone = await runAlone(selectExpensive(tenths, count), 1);
  const bursts = await runAll(session, selectBursts(alone), 1, log);
  const earlyFailures = [...hundredths, ...tenths].filter(({ failure }) => failure !== undefined);
  return { results: [...earlyFailures, ...alone, ...bursts], tenths };
}

async function replay(session: Session, names: readonly string[], log: Log) {
  const runs = names.map((name) => parseParts(name, session.cases));
  const tenths = await runAll(session, runs, 0.1, log);
  return { results: await runAll(session, runs, 1, log), tenths };
}

function parseParts(name: string, cases: Session["cases"]): Part[] {
  return name.split(" + ").map((part) => {
    const found = cases.get(part.replace(/^held:/, ""));
    if (found === undefined) throw new Error(`Unknown case "${part}". --list prints their names.`);
    return { case: found, isHeld: part.startsWith("held:") };
  });
}

async function runAll({ runner }: Session, runs: readonly Part[][], scale: number, log: Log): Promise<Result[]> {
  log(`${runs.length} cases at ${scale * 100} % of their size`);
  const results: Result[] = [];
  for (const parts of runs) {
    const result = await runner.run(parts, scale);
    results.push(result);
    if (scale === 1 || result.failure !== undefined) log(toRow(result).join("  "));
    else if (results.length % 500 === 0) log(`${results.length} done`);
  }
  const cpuMs = results.reduce((sum, result) => sum + (result.cpuMs || 0), 0);
  log(`the server used ${(cpuMs / 1_000).toFixed(0)} s of CPU time`);
  return results;
}
