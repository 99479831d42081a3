/**
 * A server that awaits a service for 20 ms in each review. KIND is `gatewright`, or `koa` for a plain Koa application.
 * In Gatewright, the review of a Pod named `slow` then blocks the event loop for 300 ms.
 * Usage: node waiting-server.ts CERT KEY PORT KIND
 */
import { readFileSync } from "node:fs";
import { createServer as createHttpsServer } from "node:https";
import { json } from "node:stream/consumers";
import { setTimeout as delay } from "node:timers/promises";
import { createServer, definePlugin } from "@gatewright/core";
import Koa from "koa";

const [cert, key, port, kind] = process.argv.slice(2) as [string, string, string, string];

const SERVICE_LATENCY_MS = 20;
const SLOW_REVIEW_MS = 300;

async function handleReview({ name }: { name?: string | undefined }): Promise<void> {
  await delay(SERVICE_LATENCY_MS);
  if (name !== "slow") return;
  const end = performance.now() + SLOW_REVIEW_MS;
  while (performance.now() < end);
}

if (kind === "koa") {
  const app = new Koa().use(async (ctx) => {
    const { apiVersion, request } = (await json(ctx.req)) as { apiVersion: string; request: { uid: string } };
    await delay(SERVICE_LATENCY_MS);
    ctx.body = { apiVersion, kind: "AdmissionReview", response: { uid: request.uid, allowed: true } };
  });
  const handle = app.callback();
  const tls = { cert: readFileSync(cert), key: readFileSync(key) };
  // Use the same keep-alive timeout as Gatewright, so that no connection closes between two turns.
  const server = createHttpsServer(
    { ...tls, keepAliveTimeout: 100_000 },
    (request, response) => void handle(request, response),
  );
  server.listen(Number(port), "127.0.0.1", () => console.log("listening"));
} else {
  const waits = definePlugin({ name: "waits", validate: { on: { "v1/pods": ["CREATE"] }, handle: handleReview } });
  await createServer({
    host: "127.0.0.1",
    port: Number(port),
    watchdog: true,
    tls: { files: { cert, key } },
    webhooks: { "pods.gatewright.dev": { plugins: [waits()] } },
  });
  console.log("listening");
}
