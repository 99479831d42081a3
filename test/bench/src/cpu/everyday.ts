/** Measures a rate that real webhooks get. The JIT compiler barely warms up, and timers count as much as reviews. */
import { once } from "node:events";
import type { IncomingMessage } from "node:http";
import { Agent, request } from "node:https";
import { text } from "node:stream/consumers";
import { setTimeout as delay } from "node:timers/promises";
import { checkResponse, type Expectation } from "../check-response.ts";
import { formatTable } from "../markdown.ts";
import type { OtherCheckout } from "../other-checkout.ts";
import { SMALL_POD_CONTAINERS, SMALL_REVIEW } from "../reviews.ts";
import type { ServerProcess } from "../server-process.ts";
import { formatMedianAndRange } from "../statistics.ts";
import { FIRST_PORT, type MeasureOptions } from "./measure.ts";
import { oneMutator, oneValidator, type Scenario } from "./scenarios.ts";
import { createBareVariant, createGatewrightVariant, type Variant } from "./variants.ts";

const REVIEWS_PER_SECOND = 10;

/** A round takes this many times `--seconds`, because Linux reports CPU time in ticks of 10 ms. */
const DURATION_FACTOR = 10;

/** Lets the servers finish their startup work, such as garbage collection. */
const SETTLE_MS = 1_000;

interface Case {
  readonly title: string;
  readonly scenario: Scenario;
  readonly body: string;
  readonly denial?: string;
}

const CASES: readonly Case[] = [
  { title: "Mutate", scenario: oneMutator, body: SMALL_REVIEW },
  { title: "Validate", scenario: oneValidator, body: SMALL_REVIEW },
  // Unlike an allowed request, a denial is logged.
  {
    title: "Deny",
    scenario: oneValidator,
    body: SMALL_REVIEW.replace("worker-0:1.4.0", "worker-0:latest"),
    denial: "latest tag",
  },
];

/** Compares Gatewright with another commit, the peers and a bare server. Returns a Markdown table. */
export async function benchEveryday(
  other: OtherCheckout | undefined,
  peers: readonly Variant[],
  options: MeasureOptions,
): Promise<string> {
  const gatewright = createGatewrightVariant();
  const older = other && createGatewrightVariant(`Gatewright at ${other.name}`, { checkout: other.folder });
  const variants = [gatewright, ...(older ? [older] : []), ...peers, createBareVariant()];
  const columns: Map<Variant, number>[][] = [];
  for (const everydayCase of CASES) {
    const rounds: Map<Variant, number>[] = [];
    for (let round = 0; round < options.rounds; round++) {
      options.log(`Ten reviews a second: ${everydayCase.title}, round ${round + 1} of ${options.rounds}`);
      // Rotate the servers, because the first one to start is idle for the longest time.
      const order = [...variants.slice(round % variants.length), ...variants.slice(0, round % variants.length)];
      rounds.push(await measureRound(everydayCase, order, round + 1, options));
    }
    columns.push(rounds);
  }
  const formatRow = (name: string, getValue: (get: (variant: Variant) => number) => number) => [
    name,
    ...columns.map((rounds) =>
      formatMedianAndRange(rounds.map((round) => getValue((key) => round.get(key) as number))),
    ),
  ];
  const rows = [
    ...variants.map((variant) => formatRow(variant.name, (get) => get(variant))),
    ...variants
      .slice(1)
      .map((variant) => formatRow(`Ratio: Gatewright / ${variant.name}`, (get) => get(gatewright) / get(variant))),
  ];
  const header = ["Server", ...CASES.map(({ title }) => `${title}: CPU time per review (ms)`)];
  const note = `Each round starts new processes, and sends each ${options.seconds * DURATION_FACTOR} s of 4 KB reviews. The CPU time includes that between
reviews. Only Gatewright logs denials, and the bare server allows everything.\n`;
  return `${formatTable("Ten reviews a second, from a cold start", header, rows)}\n${note}`;
}

/** Starts all servers, which then take turns. Returns each one's CPU time per review, in milliseconds. */
async function measureRound(
  everydayCase: Case,
  variants: readonly Variant[],
  hashSeed: number,
  { certificate, seconds }: MeasureOptions,
): Promise<Map<Variant, number>> {
  const { scenario, body } = everydayCase;
  const reviewCount = Math.ceil(seconds * DURATION_FACTOR * REVIEWS_PER_SECOND);
  const intervalMs = 1_000 / REVIEWS_PER_SECOND;
  // The benchmark's certificate is self-signed.
  const agent = new Agent({ keepAlive: true, rejectUnauthorized: false });
  const servers = new Map<Variant, ServerProcess>();
  try {
    for (const [index, variant] of variants.entries()) {
      servers.set(variant, await variant.start({ ...certificate, scenario, port: FIRST_PORT + index, hashSeed }));
    }
    await delay(SETTLE_MS);
    const startAt = performance.now();
    const results = [...servers].map(async ([variant, server], index) => {
      const url = `https://127.0.0.1:${server.port}/${scenario.phase}/pods.gatewright.dev?timeout=10s`;
      const expected = getExpectation(everydayCase, variant);
      const cpuSecondsBefore = server.cpuSeconds();
      for (let review = 0; review < reviewCount; review++) {
        await delay(Math.max(0, startAt + (review + index / servers.size) * intervalMs - performance.now()));
        const outgoing = request(url, { method: "POST", headers: { "content-type": "application/json" }, agent });
        const [response] = (await once(outgoing.end(body), "response")) as [IncomingMessage];
        checkResponse(body, await text(response), expected);
      }
      return [variant, ((server.cpuSeconds() - cpuSecondsBefore) * 1_000) / reviewCount] as const;
    });
    return new Map(await Promise.all(results));
  } finally {
    agent.destroy();
    for (const server of servers.values()) await server.stop();
  }
}

function getExpectation({ scenario, denial }: Case, { allowsEverything, extraChanges = [] }: Variant): Expectation {
  if (scenario.phase === "mutate") return { changes: [...scenario.changes(SMALL_POD_CONTAINERS), ...extraChanges] };
  return denial === undefined || allowsEverything ? {} : { denial };
}
