/** Measures a low request rate. The JIT compiler barely warms up, and timers count as much as reviews. */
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

export const EVERYDAY_TITLE = "Ten reviews a second, from a cold start";

const REVIEWS_PER_SECOND = 10;

/** A round takes this many times `--seconds`, which is one minute by default. */
const DURATION_FACTOR = 15;

interface Case {
  readonly title: string;
  readonly scenario: Scenario;
  readonly body: string;
  readonly denial?: string;
}

interface Target {
  readonly testCase: Case;
  readonly variant: Variant;
  /** CPU time per review in each round. */
  readonly milliseconds: number[];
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
  const targets = CASES.flatMap((testCase) =>
    variants.map((variant): Target => ({ testCase, variant, milliseconds: [] })),
  );
  for (let round = 1; round <= options.rounds; round++) {
    options.log(`Ten reviews a second, round ${round} of ${options.rounds}`);
    // Alternate the order, so that no server always follows the same one.
    await measureRound(round % 2 === 0 ? targets.toReversed() : targets, round, options);
  }
  const getSamples = (testCase: Case, variant: Variant) =>
    targets.find((target) => target.testCase === testCase && target.variant === variant)?.milliseconds ?? [];
  const getRatios = (testCase: Case, variant: Variant) =>
    getSamples(testCase, gatewright).map((sample, round) => sample / (getSamples(testCase, variant)[round] as number));
  const rows = [
    ...variants.map((variant) => [
      variant.name,
      ...CASES.map((testCase) => formatMedianAndRange(getSamples(testCase, variant))),
    ]),
    ...variants
      .slice(1)
      .map((variant) => [
        `Ratio: Gatewright / ${variant.name}`,
        ...CASES.map((testCase) => formatMedianAndRange(getRatios(testCase, variant))),
      ]),
  ];
  const header = ["Server", ...CASES.map(({ title }) => `${title}: CPU time per review (ms)`)];
  const note = `Each round starts new processes, and sends each ${options.seconds * DURATION_FACTOR} s of 4 KB reviews. The CPU time includes that between
reviews. Only Gatewright logs denials and mutations, and the bare server allows everything.\n`;
  return `${formatTable(EVERYDAY_TITLE, header, rows)}\n${note}`;
}

/** Starts all servers, which then take turns. Adds a sample to each target. */
async function measureRound(
  targets: readonly Target[],
  hashSeed: number,
  { certificate, seconds }: MeasureOptions,
): Promise<void> {
  const reviewCount = Math.ceil(seconds * DURATION_FACTOR * REVIEWS_PER_SECOND);
  const intervalMs = 1_000 / REVIEWS_PER_SECOND;
  // The benchmark's certificate is self-signed.
  const agent = new Agent({ keepAlive: true, rejectUnauthorized: false });
  // Start them together, because V8 collects the garbage from startup several seconds later.
  const starting = targets.map(({ testCase: { scenario }, variant }, index) =>
    variant.start({ ...certificate, scenario, port: FIRST_PORT + index, hashSeed }),
  );
  try {
    const servers = await Promise.all(starting);
    const startAt = performance.now();
    const measuring = targets.map(async ({ testCase, variant, milliseconds }, index) => {
      const server = servers[index] as ServerProcess;
      const url = `https://127.0.0.1:${server.port}/${testCase.scenario.phase}/pods.gatewright.dev?timeout=10s`;
      const expected = getExpectation(testCase, variant);
      const cpuSecondsBefore = server.cpuSeconds();
      for (let review = 0; review < reviewCount; review++) {
        await delay(Math.max(0, startAt + (review + index / targets.length) * intervalMs - performance.now()));
        const outgoing = request(url, { method: "POST", headers: { "content-type": "application/json" }, agent });
        const [response] = (await once(outgoing.end(testCase.body), "response")) as [IncomingMessage];
        checkResponse(testCase.body, await text(response), expected);
      }
      milliseconds.push(((server.cpuSeconds() - cpuSecondsBefore) * 1_000) / reviewCount);
    });
    await Promise.all(measuring);
  } finally {
    agent.destroy();
    await Promise.allSettled(starting.map(async (server) => (await server).stop()));
  }
}

function getExpectation({ scenario, denial }: Case, { allowsEverything, extraChanges = [] }: Variant): Expectation {
  if (scenario.phase === "mutate") return { changes: [...scenario.changes(SMALL_POD_CONTAINERS), ...extraChanges] };
  return denial === undefined || allowsEverything ? {} : { denial };
}
