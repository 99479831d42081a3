import type { Certificate } from "./certificate.ts";
import { sendLoad } from "./load.ts";
import { sizes } from "./reviews.ts";
import { startServer } from "./server-process.ts";
import { median, spread } from "./statistics.ts";

const SECONDS = 2;

/** A server to measure. The ratios in the table are relative to the first server. */
interface Variant {
  name: string;
  script: string;
  extra: string;
}

/**
 * Measures the peak memory of each server under each load, one after another. The peak differs from process to process,
 * so every round uses new processes.
 */
export async function benchMemory(
  variants: readonly Variant[],
  { certFile, keyFile }: Certificate,
  { path, rounds }: { path: string; rounds: number },
  log: (line: string) => void,
): Promise<string> {
  const peaks = variants.map((): number[] => []);
  for (let round = 1; round <= rounds; round++) {
    log(`peak memory: round ${round} of ${rounds}`);
    for (const [index, { name, script, extra }] of variants.entries()) {
      const port = 19_448 + index;
      const server = await startServer(name, script, [certFile, keyFile, String(port), extra], port);
      try {
        const url = `https://127.0.0.1:${port}${path}`;
        for (const { body } of sizes) await sendLoad({ url, body, seconds: SECONDS });
        peaks[index]?.push(server.peakMegabytes());
      } finally {
        await server.stop();
      }
    }
  }
  const [bare = []] = peaks;
  return [
    `### Peak memory after ${SECONDS} s of each load`,
    "",
    "| Server | MB | Ratio to the bare server |",
    "|---|---|---|",
    ...variants.map(({ name }, index) => {
      const own = peaks[index] ?? [];
      const ratios = own.map((megabytes, round) => megabytes / (bare[round] as number));
      return `| ${name} | ${median(own).toFixed(0)} | ${index === 0 ? "1" : spread(ratios)} |`;
    }),
    "",
  ].join("\n");
}
