import type { Certificate } from "../certificate.ts";
import { checkReview } from "../check-response.ts";
import { type Amount, sendLoad } from "../load.ts";
import { formatTable } from "../markdown.ts";
import { review } from "../reviews.ts";
import { type ServerProcess, startServer } from "../server-process.ts";
import { median, spread } from "../statistics.ts";

const CONNECTIONS = 300;

/** Compares the throughput of a plugin that awaits 20 ms with plain Koa, in alternating rounds. Returns a Markdown table. */
export async function benchWaitingPlugin(
  { certFile, keyFile }: Certificate,
  { rounds, seconds }: Amount,
  log: (line: string) => void,
): Promise<string> {
  const servers: ServerProcess[] = [];
  const measure = async ({ port }: ServerProcess) => {
    const url = `https://127.0.0.1:${port}/validate/pods.gatewright.dev?timeout=10s`;
    await checkReview(url, review(4), {});
    return (await sendLoad({ url, body: review(4), connections: CONNECTIONS, seconds })) / seconds;
  };
  try {
    for (const [index, kind] of ["koa", "gatewright"].entries()) {
      const port = 19_460 + index;
      servers.push(await startServer(kind, "stress/waiting-server.ts", [certFile, keyFile, String(port), kind], port));
    }
    const [koa, ours] = servers as [ServerProcess, ServerProcess];
    const results: { koa: number; ours: number }[] = [];
    // Round 0 is the warm-up.
    for (let round = 0; round <= rounds; round++) {
      log(`waiting plugin: round ${round} of ${rounds}`);
      const result = { koa: await measure(koa), ours: await measure(ours) };
      if (round > 0) results.push(result);
    }
    const throughput = (key: "koa" | "ours") => median(results.map((result) => result[key])).toFixed(0);
    return formatTable(
      `Throughput of a plugin that awaits 20 ms, with ${CONNECTIONS} clients`,
      ["Server", "Reviews/s", "Ratio to plain Koa"],
      [
        ["plain Koa", throughput("koa"), "1"],
        ["Gatewright", throughput("ours"), spread(results.map((result) => result.ours / result.koa))],
      ],
    );
  } finally {
    for (const server of servers) await server.stop();
  }
}
