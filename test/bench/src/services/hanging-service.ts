import { once } from "node:events";
import type { IncomingMessage } from "node:http";
import { Agent, request } from "node:https";
import { setTimeout as delay } from "node:timers/promises";
import type { Certificate } from "../certificate.ts";
import { FIRST_PORT } from "../cpu/measure.ts";
import { formatTable } from "../markdown.ts";
import { createReview } from "../reviews.ts";
import { moveToLoadCore } from "../server-process.ts";
import { median } from "../statistics.ts";
import { startScanner } from "./scanner.ts";

const TITLE = "A hanging service, at 100 reviews a second";
const PERIOD_SECONDS = 20;

/** The Pod's name in each period, which decides whether the service answers. */
const PERIODS = ["small", "hanging", "hanging", "hanging", "hanging", "small"];

const NOTE = `Each review has another image, uses \`cacheSeconds\`, and has 10 s. The other plugin gets ten reviews a second.
About 1,000 reviews wait at once, each with two TLS connections. The peak also has garbage that V8 hasn't collected.
`;

interface Response {
  readonly isAllowed: boolean;
  readonly milliseconds: number;
}

/** Shows whether memory stays bounded, and whether another plugin still answers. Returns a Markdown table. */
export async function benchHangingService(certificate: Certificate, log: (line: string) => void): Promise<string> {
  using _core = moveToLoadCore();
  using scanner = await startScanner(certificate);
  await using stack = new AsyncDisposableStack();
  const server = stack.adopt(await scanner.startWebhook("cached", FIRST_PORT), (started) => started.stop());
  // The benchmark's certificate is self-signed.
  const agent = stack.adopt(new Agent({ keepAlive: true, rejectUnauthorized: false }), (used) => used.destroy());
  const rows: Promise<string[]>[] = [];
  for (const [period, name] of PERIODS.entries()) {
    log(`${TITLE}: period ${period + 1} of ${PERIODS.length}`);
    const template = createReview(1, name);
    const scans: Promise<Response>[] = [];
    const others: Promise<Response>[] = [];
    const startedAt = performance.now();
    for (let index = 0; index < PERIOD_SECONDS * 100; index++) {
      await delay(Math.max(0, startedAt + index * 10 - performance.now()));
      const body = template.replaceAll("example.com/team/", `example.com/team-${period}-${index}/`);
      scans.push(send(agent, "pods", body));
      if (index % 10 === 0) others.push(send(agent, "other", body));
    }
    const cells = [
      `${period * PERIOD_SECONDS}–${(period + 1) * PERIOD_SECONDS} s`,
      name === "hanging" ? "hangs" : "answers",
      server.peakMegabytes().toFixed(0),
      String(await scanner.countConnections()),
    ];
    rows.push(summarize(scans, others).then((results) => [...cells, ...results]));
  }
  const header = ["Time", "Service", "Peak MB so far", "Its connections", "Scans allowed", "Others allowed"];
  return `${formatTable(TITLE, [...header, "Their median, ms", "Their maximum, ms"], await Promise.all(rows))}\n${NOTE}`;
}

async function send(agent: Agent, webhook: string, body: string): Promise<Response> {
  const startedAt = performance.now();
  const url = `https://127.0.0.1:${FIRST_PORT}/validate/${webhook}.gatewright.dev?timeout=10s`;
  const outgoing = request(url, { method: "POST", agent, headers: { "content-type": "application/json" } });
  const [response] = (await once(outgoing.end(body), "response")) as [IncomingMessage];
  await once(response.resume(), "end");
  // No plugin denies these Pods, and an error has another status.
  return { isAllowed: response.statusCode === 200, milliseconds: performance.now() - startedAt };
}

async function summarize(scans: Promise<Response>[], others: Promise<Response>[]): Promise<string[]> {
  const [scanned, answered] = await Promise.all([Promise.all(scans), Promise.all(others)]);
  const countAllowed = (all: Response[]) => `${all.filter(({ isAllowed }) => isAllowed).length} of ${all.length}`;
  const times = answered.map(({ milliseconds }) => milliseconds);
  return [countAllowed(scanned), countAllowed(answered), median(times).toFixed(1), Math.max(...times).toFixed(0)];
}
