import type { Certificate } from "./certificate.ts";
import { compileServer, type OtherCheckout } from "./other-checkout.ts";
import { type Length, sendLoad } from "./load.ts";
import { benchMemory } from "./memory.ts";
import { PATH, sizes } from "./reviews.ts";
import { type ServerProcess, startServer } from "./server-process.ts";
import { median, spread } from "./statistics.ts";

/** A server to compare. `beside` has the servers with which this one is compared. */
interface Variant {
  readonly name: string;
  readonly script: string;
  readonly extra: string;
  readonly beside: readonly Variant[];
}

/** Returns the compared servers, with run-as-nonroot from another checkout. */
export function listVariants(checkout: OtherCheckout | undefined, isQuick: boolean): readonly Variant[] {
  const bare = { name: "bare node:https", script: "servers/bare-server.ts", extra: "", beside: [] };
  const others =
    checkout === undefined
      ? []
      : [
          {
            name: `run-as-nonroot at ${checkout.name}`,
            script: compileServer("servers/gatewright-server.ts", checkout.folder),
            extra: "0",
            beside: [bare],
          },
        ];
  const script = "servers/gatewright-server.ts";
  const unwatched = { name: "without the watchdog", script, extra: "no-watchdog", beside: [bare] };
  const ours = { name: "run-as-nonroot", script, extra: "0", beside: [bare, unwatched, ...others] };
  const features = [
    { name: "and 100 idle plugins", script, extra: "100", beside: [ours] },
    { name: "and the inspector", script, extra: "inspector", beside: [ours] },
  ];
  return [bare, ours, unwatched, ...(isQuick ? [] : features), ...others];
}

/** The number of rounds, and the seconds of load in each round. */
export interface Amount {
  rounds: number;
  seconds: number;
}

/** The number of rounds with the same processes and the same hash seed. `startServer` explains the seed. */
const ROUNDS_OF_A_PROCESS = 3;

/**
 * Reviews before the first round of new processes. V8 optimizes a function only after some ten thousand calls, and until
 * then a server needs up to 50 % more CPU time. After a fixed time, a slower server would still be compiling.
 */
const WARM_UP_REVIEWS = 30_000;

/** Reviews before the first round of a size, so that the heap has grown. */
const SETTLE_REVIEWS = 2_000;

/**
 * Measures the CPU time of the servers for one review. All servers get their load at the same time, because the speed of
 * a machine changes from second to second. Returns tables in Markdown.
 */
export async function benchDirect(
  variants: readonly Variant[],
  certificate: Certificate,
  { rounds, seconds }: Amount,
  log: (line: string) => void,
): Promise<string> {
  const measurements = sizes.map((size) => ({ ...size, results: [] as number[][] }));
  for (let first = 1; first <= rounds; first += ROUNDS_OF_A_PROCESS) {
    const servers = await startAll(variants, certificate, first);
    try {
      log(`round ${first} of ${rounds}: warming up`);
      await measureAll(servers, sizes[0]?.body ?? "", { reviews: WARM_UP_REVIEWS });
      for (const { name, body, results } of measurements) {
        await measureAll(servers, body, { reviews: SETTLE_REVIEWS });
        for (let round = first; round < first + ROUNDS_OF_A_PROCESS && round <= rounds; round++) {
          log(`${name}: round ${round} of ${rounds}`);
          results.push(await measureAll(servers, body, { seconds }));
        }
      }
    } finally {
      for (const server of servers) await server.stop();
    }
  }
  const tables = measurements.map(({ name, results }) => table(name, variants, results));
  const amount = { path: PATH, rounds: Math.ceil(rounds / 2) };
  tables.push(await benchMemory(variants, certificate, amount, log));
  return tables.join("\n");
}

async function startAll(
  variants: readonly Variant[],
  { certFile, keyFile }: Certificate,
  hashSeed: number,
): Promise<ServerProcess[]> {
  const servers: ServerProcess[] = [];
  for (const [index, { name, script, extra }] of variants.entries()) {
    const port = 19_443 + index;
    const args = [certFile, keyFile, String(port), extra];
    servers.push(await startServer(name, script, args, port, hashSeed));
  }
  return servers;
}

/** Sends load to all servers at the same time. Returns the CPU time of each server for one review, in microseconds. */
async function measureAll(servers: readonly ServerProcess[], body: string, length: Length): Promise<number[]> {
  return Promise.all(
    servers.map(async ({ port, cpuSeconds }) => {
      const before = cpuSeconds();
      const reviews = await sendLoad({ url: `https://127.0.0.1:${port}${PATH}`, body, ...length });
      return ((cpuSeconds() - before) * 1_000_000) / reviews;
    }),
  );
}

function table(what: string, variants: readonly Variant[], results: readonly number[][]): string {
  const rows = variants.flatMap(({ name, beside }, index) => {
    const microseconds = median(results.map((round) => round[index] as number)).toFixed(0);
    if (beside.length === 0) return `| ${name} | ${microseconds} |  |  |`;
    return beside.map((other) => {
      const ratios = results.map((round) => (round[index] as number) / (round[variants.indexOf(other)] as number));
      return `| ${name} | ${microseconds} | ${other.name} | ${spread(ratios)} |`;
    });
  });
  return [
    `### ${what}`,
    "",
    "| Server | CPU time per review (µs) | Baseline | Ratio |",
    "|---|---|---|---|",
    ...rows,
    "",
  ].join("\n");
}
