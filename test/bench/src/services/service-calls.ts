import { checkReview } from "../check-response.ts";
import { getSamples, type Load, type MeasureOptions, measure, type Result } from "../cpu/measure.ts";
import { oneValidator } from "../cpu/scenarios.ts";
import type { Variant } from "../cpu/variants.ts";
import { formatTable } from "../markdown.ts";
import { createReview } from "../reviews.ts";
import { estimateRatio, estimateValue, formatEstimate } from "../statistics.ts";
import { type Scanner, startScanner } from "./scanner.ts";

const TITLE = "CPU time of a call to a service";

const KINDS = { none: "no call", fetch: "plain `fetch`", json: "`json`", cached: "`json` with `cacheSeconds`" };

/** A cached call is too cheap to stand out from the rest of a review, unless the review makes several. */
const LOADS = [
  { name: "60 bytes", body: createReview(10, "small"), calls: 10, clients: 16, turnSeconds: 0.1 },
  { name: "1 MB", body: createReview(1, "large"), calls: 1, clients: 4, turnSeconds: 0.25 },
].map((load) => ({ ...load, isConcurrent: true }));

const NOTE = `A local HTTPS service checks a token. A call's time is what it adds to the review of a plugin without calls. A review
makes ten small calls in turn, or one large one.
`;

/** Compares `services.NAME.json()` with the same plugin on plain `fetch`. Returns a Markdown table. */
export async function benchServiceCalls(options: MeasureOptions): Promise<string> {
  using scanner = await startScanner(options.certificate);
  const variants = Object.entries(KINDS).map(([kind, name]) => createVariant(scanner, kind, name));
  const [none, ...results] = await measure({ ...oneValidator, title: TITLE }, variants, LOADS, options);
  const rows = LOADS.flatMap((load) => {
    const [plain = [], ...others] = results.map((result) => getMicrosecondsPerCall(result, none as Result, load));
    return [plain, ...others].map((samples, index) => [
      load.name,
      results[index]?.variant.name ?? "",
      formatEstimate(estimateValue(samples), 0),
      index === 0 ? "1" : formatEstimate(estimateRatio(samples, plain), 3),
    ]);
  });
  return `${formatTable(TITLE, ["Answer", "Client", "CPU time per call, µs", "Ratio to plain `fetch`"], rows)}\n${NOTE}`;
}

function createVariant(scanner: Scanner, kind: string, name: string): Variant {
  return {
    name,
    warmUpReviews: 2_000,
    allowsEverything: true,
    async start({ port, hashSeed }) {
      const server = await scanner.startWebhook(kind, port, hashSeed);
      // A plugin that ignores the answer would look fast.
      const url = `https://127.0.0.1:${port}/validate/pods.gatewright.dev`;
      try {
        await checkReview(url, createReview(1, "vulnerable"), kind === "none" ? {} : { denial: "the scan" });
      } catch (error) {
        await server.stop();
        throw error;
      }
      return server;
    },
  };
}

function getMicrosecondsPerCall(result: Result, none: Result, load: Load & { calls: number }): number[][] {
  const [total = [], base = []] = [result, none].map((server) =>
    getSamples(server, load, ({ serverCpuSeconds, reviews }) => (1e6 * serverCpuSeconds) / reviews),
  );
  return total.map((turns, round) => turns.map((time, turn) => (time - (base[round]?.[turn] as number)) / load.calls));
}
