import { getSamples, type Load, type MeasureOptions, measure, type Result, type Turn } from "../cpu/measure.ts";
import { oneValidator } from "../cpu/scenarios.ts";
import { type Variant, WARM_UP_REVIEWS } from "../cpu/variants.ts";
import { formatTable } from "../markdown.ts";
import { compileServer } from "../other-checkout.ts";
import { SMALL_REVIEW } from "../reviews.ts";
import { startServer } from "../server-process.ts";
import { estimateRatio, estimateValue, formatEstimate } from "../statistics.ts";

const TITLE = "Throughput of a plugin that awaits 20 ms";

// A turn must be much longer than a review, because the server is partly idle at its start and its end.
const LOADS: readonly Load[] = [100, 300].map((clients) => ({
  name: String(clients),
  body: SMALL_REVIEW,
  clients,
  turnSeconds: 1,
  isConcurrent: false,
}));

const NOTE = `The wait limits each client to 50 reviews/s. The last columns show the use of one core: close to 100 %, that process
limits the throughput.
`;

/** Compares the throughput of a plugin that awaits 20 ms with plain Koa. Returns a Markdown table. */
export async function benchWaitingPlugin(options: MeasureOptions): Promise<string> {
  const variants = [createVariant("plain Koa", "koa"), createVariant("Gatewright", "gatewright")];
  const results = await measure({ ...oneValidator, title: TITLE }, variants, LOADS, options);
  const rows = LOADS.flatMap((load) => results.map((result) => formatRow(load, result, results[0] as Result)));
  const header = ["Clients", "Server", "Reviews/s", "Ratio to plain Koa", "Server's CPU", "Load generator's CPU"];
  return `${formatTable(TITLE, header, rows)}\n${NOTE}`;
}

function createVariant(name: string, kind: string): Variant {
  const script = compileServer("stress/waiting-server.ts");
  return {
    name,
    warmUpReviews: WARM_UP_REVIEWS,
    allowsEverything: true,
    start: ({ certFile, keyFile, port, hashSeed }) =>
      startServer(name, script, [certFile, keyFile, String(port), kind], port, hashSeed),
  };
}

function formatRow(load: Load, result: Result, koa: Result): string[] {
  const getThroughput = (server: Result) => getSamples(server, load, ({ reviews, seconds }) => reviews / seconds);
  const formatCpuUse = (key: keyof Turn) =>
    `${estimateValue(getSamples(result, load, (turn) => (100 * turn[key]) / turn.seconds)).median.toFixed(0)} %`;
  return [
    load.name,
    result.variant.name,
    formatEstimate(estimateValue(getThroughput(result)), 0),
    result === koa ? "1" : formatEstimate(estimateRatio(getThroughput(result), getThroughput(koa))),
    formatCpuUse("serverCpuSeconds"),
    formatCpuUse("loadCpuSeconds"),
  ];
}
