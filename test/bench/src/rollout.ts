import { once } from "node:events";
import { readFileSync } from "node:fs";
import type { IncomingMessage } from "node:http";
import { Agent, request } from "node:https";
import { json } from "node:stream/consumers";
import type { Certificate } from "./certificate.ts";
import { formatTable } from "./markdown.ts";
import { compileServer, type OtherCheckout, REPOSITORY } from "./other-checkout.ts";
import { SMALL_REVIEW } from "./reviews.ts";
import { type ServerProcess, startServer } from "./server-process.ts";
import { formatMedianAndRange } from "./statistics.ts";

const PORT = 18_560;
const WEBHOOK_COUNTS = [1, 20, 200];
const RECORD_ID = "/r-0123456789ab";
/** The CPU time of one sample. The kernel counts it in steps of 10 ms. */
const SAMPLE_SECONDS = 1;

/** Compares the CPU time of a write's calls during a rollout with that of ordinary ones. Returns a Markdown table. */
export async function benchRollout(
  other: OtherCheckout | undefined,
  { certFile, keyFile }: Certificate,
  rounds: number,
  log: (line: string) => void,
): Promise<string> {
  const rows: string[][] = [];
  for (const { name, folder } of [{ name: "Gatewright", folder: REPOSITORY }, ...(other ? [other] : [])]) {
    const script = compileServer("servers/rollout-server.ts", folder);
    for (const webhooks of WEBHOOK_COUNTS) {
      log(`rollout: ${name}, ${webhooks} webhooks`);
      const server = await startServer(name, script, [certFile, keyFile, String(PORT), String(webhooks)], PORT);
      const agent = new Agent({ keepAlive: true, ca: readFileSync(certFile) });
      const paths = Array.from({ length: webhooks }, (_, index) => `/validate/rules-${index}.gatewright.dev`);
      const recordedPaths = paths.map((path) => path + RECORD_ID);
      const samples: { ordinary: number; rollout: number }[] = [];
      try {
        // The first round is the warm-up.
        for (let round = 0; round <= rounds; round++) {
          const ordinary = await measure(server, agent, paths);
          const rollout = await measure(server, agent, recordedPaths);
          if (round > 0) samples.push({ ordinary, rollout });
        }
      } finally {
        agent.destroy();
        await server.stop();
      }
      rows.push([
        name,
        String(webhooks),
        formatMedianAndRange(
          samples.map(({ ordinary }) => ordinary),
          1,
        ),
        formatMedianAndRange(
          samples.map(({ rollout }) => rollout),
          1,
        ),
        formatMedianAndRange(samples.map(({ ordinary, rollout }) => rollout / ordinary)),
      ]);
    }
  }
  const header = ["Server", "Webhooks", "Ordinary (ms)", "During a rollout (ms)", "Ratio"];
  return formatTable("CPU time of a write that 200 validators review", header, rows);
}

/** Returns the milliseconds of CPU time for one call to each path. */
async function measure(server: ServerProcess, agent: Agent, paths: readonly string[]): Promise<number> {
  const start = server.cpuSeconds();
  let writes = 0;
  for (; server.cpuSeconds() - start < SAMPLE_SECONDS; writes++) {
    for (const path of paths) {
      const headers = { "content-type": "application/json" };
      const outgoing = request({ host: "127.0.0.1", port: server.port, path, method: "POST", headers, agent });
      const [response] = (await once(outgoing.end(SMALL_REVIEW), "response")) as [IncomingMessage];
      const review = (await json(response)) as { response: { allowed: boolean } };
      if (!review.response.allowed) throw new Error(`${server.name} denied the review at ${path}`);
    }
  }
  return ((server.cpuSeconds() - start) * 1_000) / writes;
}
