/**
 * The server under test. It sends its `Addresses` to its parent process, and responds to each `Command` with a `Usage`.
 * Usage: node --expose-gc server.ts CERT KEY RECEIVER
 */
import { readFileSync, writeFileSync } from "node:fs";
import { setTimeout as delay } from "node:timers/promises";
import { createServer, definePlugin, type Rule } from "@gatewright/core";
import { withInspector } from "@gatewright/inspector";
import { withTracing } from "@gatewright/opentelemetry";
import { createCluster, createConversion, createPlugins, createWebhooks } from "./shipped.ts";

export interface Addresses {
  readonly port: number;
  /** The webhooks with shipped plugins. */
  readonly endpoints: readonly { readonly path: string; readonly rules: readonly Rule[] }[];
  /** The webhook that holds each review for some seconds. */
  readonly slowPath: string;
  readonly conversionPath: string;
}

/** `reset` first collects the garbage, and makes the current memory the peak. */
export type Command = "read" | "reset";

export interface Usage {
  readonly cpuMs: number;
  readonly peakMebibytes: number;
}

const HOLD_MS = 4_000;

const [cert, key, receiver] = process.argv.slice(2) as [string, string, string];

/** Keeps the request and its own copy in memory, like a plugin that waits for another service. */
const slow = definePlugin({
  name: "slow",
  mutate: {
    on: { "*/*/*/*": ["CREATE", "UPDATE"] },
    async handle({ userInfo }, { log }) {
      // The other webhooks call every mutator for the Pods of a workload, as its controller.
      if (userInfo.username?.startsWith("system:")) return;
      log.info("holding a review");
      await delay(HOLD_MS);
    },
  },
});

const slowPath = "/slow";
const conversionPath = "/convert";
const { port, endpoints } = await createServer(
  withInspector(
    withTracing({
      host: "127.0.0.1",
      port: 0,
      watchdog: true,
      tls: { files: { cert, key } },
      metrics: { host: "127.0.0.1", port: 0 },
      cluster: createCluster,
      leaderElection: { namespace: "gatewright-system" },
      webhooks: {
        ...createWebhooks(await createPlugins(receiver)),
        "slow.gatewright.dev": { paths: { mutate: slowPath }, timeoutSeconds: 30, plugins: [slow()] },
      },
      conversions: [{ ...(await createConversion()), path: conversionPath }],
    }),
    0,
  ),
);

process.on("disconnect", () => process.exit());
process.on("message", (command: Command) => {
  if (command === "reset") {
    // Only this flavor returns the heap's free pages to the operating system.
    globalThis.gc?.({ type: "major", execution: "sync", flavor: "last-resort" });
    // proc(5): this resets VmHWM, the peak resident set size.
    writeFileSync("/proc/self/clear_refs", "5");
  }
  const { user, system } = process.cpuUsage();
  const peakKibibytes = Number(/VmHWM:\s+(\d+) kB/.exec(readFileSync("/proc/self/status", "utf8"))?.[1]);
  process.send?.({ cpuMs: (user + system) / 1_000, peakMebibytes: peakKibibytes / 1_024 } satisfies Usage);
});
const shipped = endpoints.filter(({ path }) => path !== slowPath).map(({ path, rules }) => ({ path, rules }));
process.send?.({ port, endpoints: shipped, slowPath, conversionPath } satisfies Addresses);
