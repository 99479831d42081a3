import { once } from "node:events";
import type { IncomingMessage } from "node:http";
import { request } from "node:https";
import { text } from "node:stream/consumers";
import type { Certificate } from "./certificate.ts";
import type { OtherCheckout } from "./other-checkout.ts";
import { sendLoad } from "./load.ts";
import { benchMemory } from "./memory.ts";
import { sizes } from "./reviews.ts";
import { type ServerProcess, startServer } from "./server-process.ts";
import { median, spread } from "./statistics.ts";

const PATH = "/mutate/pods.gatewright.dev?timeout=10s";

/** A server to compare. `beside` is the index of the server with which this one is compared. */
interface Variant {
  readonly name: string;
  readonly script: string;
  readonly extra: string;
  readonly beside: number | undefined;
}

const own: readonly Variant[] = [
  { name: "bare node:https", script: "bare-server.ts", extra: "", beside: undefined },
  { name: "run-as-nonroot", script: "gatewright-server.ts", extra: "0", beside: 0 },
  { name: "and 100 idle plugins", script: "gatewright-server.ts", extra: "100", beside: 1 },
  { name: "and the inspector", script: "gatewright-server.ts", extra: "inspector", beside: 1 },
];

/** Returns the compared servers, with run-as-nonroot from another checkout. */
export function listVariants(checkout: OtherCheckout | undefined): readonly Variant[] {
  if (checkout === undefined) return own;
  const script = checkout.serverScript;
  return [...own, { name: `run-as-nonroot at ${checkout.name}`, script, extra: "0", beside: 0 }];
}

/** The number of rounds, and the seconds of load in each round. */
export interface Amount {
  rounds: number;
  seconds: number;
}

/** The number of rounds with the same processes and the same hash seed. `startServer` explains the seed. */
const ROUNDS_OF_A_PROCESS = 3;

/**
 * Seconds of load before the first round of new processes. V8 optimizes a function only after some ten thousand calls,
 * and until then a server needs up to a third more CPU time.
 */
const WARM_UP_SECONDS = 45;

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
  const tables: string[] = [];
  for (const { name, body } of sizes) {
    const results: number[][] = [];
    while (results.length < rounds) {
      const servers = await startAll(variants, certificate, results.length + 1);
      try {
        log(`${name}: round ${results.length + 1} of ${rounds}, warming up`);
        await measureAll(servers, body, WARM_UP_SECONDS);
        for (let round = 0; round < ROUNDS_OF_A_PROCESS && results.length < rounds; round++) {
          log(`${name}: round ${results.length + 1} of ${rounds}`);
          results.push(await measureAll(servers, body, seconds));
        }
      } finally {
        for (const server of servers) await server.stop();
      }
    }
    tables.push(table(name, variants, results));
  }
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
async function measureAll(servers: readonly ServerProcess[], body: string, seconds: number): Promise<number[]> {
  return Promise.all(
    servers.map(async ({ port, cpuSeconds }) => {
      const before = cpuSeconds();
      const reviews = await sendLoad({ url: `https://127.0.0.1:${port}${PATH}`, body, seconds });
      return ((cpuSeconds() - before) * 1_000_000) / reviews;
    }),
  );
}

function table(what: string, variants: readonly Variant[], results: readonly number[][]): string {
  const rows = variants.map(({ name, beside }, index) => {
    const microseconds = median(results.map((round) => round[index] as number)).toFixed(0);
    if (beside === undefined) return `| ${name} | ${microseconds} |  |  |`;
    const ratios = results.map((round) => (round[beside] as number) / (round[index] as number));
    return `| ${name} | ${microseconds} | ${variants[beside]?.name} | ${spread(ratios)} |`;
  });
  return [`### ${what}`, "", "| server | CPU µs a review | beside | speed |", "|---|---|---|---|", ...rows, ""].join(
    "\n",
  );
}

/**
 * Measures the time from the start of a process to its first answer, for the bare server and for Gatewright in turn.
 */
export async function benchColdStart(
  certificate: Certificate,
  rounds: number,
  log: (line: string) => void,
): Promise<string> {
  const times: [bare: number, ours: number][] = [];
  for (let round = 0; round <= rounds; round++) {
    log(`cold start: round ${round} of ${rounds}`);
    const pair: number[] = [];
    for (const [index, { script, extra }] of own.slice(0, 2).entries()) {
      const port = 19_453 + index;
      const args = [certificate.certFile, certificate.keyFile, String(port), extra];
      pair.push(await measureColdStart(script, args, port));
    }
    // The first round fills the page cache.
    if (round > 0) times.push(pair as [number, number]);
  }
  return [
    "### Cold start: from the start of the process to its first answer",
    "",
    "| server | ms | of bare |",
    "|---|---|---|",
    `| bare node:https | ${median(times.map(([bare]) => bare)).toFixed(0)} | 1 |`,
    `| run-as-nonroot | ${median(times.map(([, ours]) => ours)).toFixed(0)} | ${spread(times.map(([bare, ours]) => ours / bare))} |`,
    "",
  ].join("\n");
}

/** Returns the milliseconds from the start of a server's process to the end of its first answer. */
async function measureColdStart(script: string, args: readonly string[], port: number): Promise<number> {
  const started = performance.now();
  const server = await startServer(script, script, args, port);
  try {
    const headers = { "Content-Type": "application/json" };
    const options = { method: "POST", agent: false, rejectUnauthorized: false, headers };
    const call = request(`https://127.0.0.1:${port}${PATH}`, options).end(sizes[0]?.body);
    const [response] = (await once(call, "response")) as [IncomingMessage];
    const answer = await text(response);
    if (response.statusCode !== 200) throw new Error(`${script} answered: ${answer}`);
    return performance.now() - started;
  } finally {
    await server.stop();
  }
}
