import { AsyncLocalStorage } from "node:async_hooks";
import { randomUUID } from "node:crypto";
import { once } from "node:events";
import { readFileSync } from "node:fs";
import type { IncomingMessage } from "node:http";
import { Agent, request as sendRequest } from "node:https";
import { setTimeout as delay } from "node:timers/promises";
import { formatCause } from "../runtime/format-cause.ts";
import type { Reviewer } from "../admission/reviewer.ts";
import { OutageError } from "../cluster/outage.ts";
import type { ReviewHandler } from "../http/admission-route.ts";
import { matches } from "../k8s/rule.ts";
import type { Logger } from "../logger.ts";
import { findUnmetSetting, listSamples } from "./self-test-requests.ts";

const REVIEWS = 300;

/** Time after which the self-test needs no more reviews, because a plugin or the machine is slow. */
const MAX_MS = 1_000;

/** Longest time for which a review may block the server, in milliseconds. */
const MAX_BLOCK_MS = 2_000;

/** Largest part of the container's memory that a server may need before its first real review. */
const MEMORY_SHARE = 0.8;

/** Time for which a readiness probe waits for the self-test. The probe's own timeout is 3 s. */
const WAIT_MS = 2_000;

/**
 * Reviews of sample objects that a server with a new version sends to itself before it is ready. A version that cannot
 * review then does not replace the old one.
 */
export interface SelfTest {
  /** Returns the function that handles the reviews of the self-test; undefined for all other paths. */
  findHandler(path: string): ReviewHandler | undefined;
  /** Runs the self-test for at most two seconds. Returns why the server is not ready; empty if it is. */
  run(url: string): Promise<string[]>;
}

/** In the self-test, the plugins and levels that have a log line. */
const selfTestLines = new AsyncLocalStorage<Set<string>>();

/**
 * Returns a logger for plugins. In the self-test, it writes one line for each plugin and level, with `selfTest: true`. A
 * plugin whose service is down would log the same error for each sample object.
 */
export function limitSelfTestLog(log: Logger): Logger {
  return wrapLogger(() => log, "");
}

/** Calls `create` on first use, because every handler gets a child logger and most never log. */
function wrapLogger(create: () => Logger, plugin: string): Logger {
  let created: Logger | undefined;
  const getLog = () => (created ??= create());
  const method =
    (level: "debug" | "info" | "warn" | "error"): Logger["info"] =>
    (...line: unknown[]) => {
      const lines = selfTestLines.getStore();
      const key = `${level} ${plugin}`;
      if (lines?.has(key)) return;
      lines?.add(key);
      const target = lines === undefined ? getLog() : getLog().child({ selfTest: true });
      (target[level] as (...given: unknown[]) => void)(...line);
    };
  return {
    debug: method("debug"),
    info: method("info"),
    warn: method("warn"),
    error: method("error"),
    child: ({ ...fields }) =>
      wrapLogger(() => getLog().child(fields), "plugin" in fields ? String(fields.plugin) : plugin),
    isLevelEnabled: (level) => getLog().isLevelEnabled?.(level) ?? true,
  };
}

export function createSelfTest(reviewers: ReadonlyMap<string, Reviewer>, log: Logger): SelfTest {
  // Nobody else knows these paths. They need no client certificate, and their reviews are not logged.
  const prefix = `/${randomUUID()}`;
  /** The plugins that failed in the latest self-test. */
  const failed = new Set<string>();
  const logged = new Set<string>();
  const lines = new Set<string>();
  const handlers = new Map<string, ReviewHandler>();
  const calls: { path: string; body: string }[] = [];
  for (const [path, { endpoint, review }] of reviewers) {
    // The reviews of such a webhook still show whether the server blocks, or has too little memory.
    const ignoresErrors = findUnmetSetting(endpoint) !== undefined;
    handlers.set(prefix + path, async (request, options) => {
      const outcome = await selfTestLines.run(lines, () => review(request, options));
      if (ignoresErrors) return outcome;
      for (const { plugin, code, cause } of outcome.errors) {
        // The self-test is a dry run, in which plugins cannot write.
        if (code === "GW_DRY_RUN_WRITE") continue;
        // The old replicas cannot read this resource either.
        if (cause instanceof OutageError) continue;
        failed.add(plugin);
        if (logged.has(plugin + code)) continue;
        logged.add(plugin + code);
        const { operation, resource } = request;
        log.error(
          { webhook: endpoint.name, plugin, code, operation, resource, cause: formatCause(cause) },
          "the plugin failed the server's self-test; fix the plugin, or make it ignore the user gatewright:self-test",
        );
      }
      return outcome;
    });
    for (const request of listSamples(endpoint)) {
      if (!matches(endpoint.rules, request)) continue;
      const review = { apiVersion: "admission.k8s.io/v1", kind: "AdmissionReview", request };
      const timeout = `timeout=${endpoint.timeoutSeconds}s`;
      calls.push({ path: `${prefix}${path}?${timeout}`, body: JSON.stringify(review) });
    }
  }

  const test = async (url: string): Promise<string[]> => {
    failed.clear();
    // The server's certificate is for its Service.
    const agent = new Agent({ keepAlive: true, maxSockets: 8, rejectUnauthorized: false });
    const end = performance.now() + MAX_MS;
    // Node's `monitorEventLoopDelay` misses a block before its first sample, and one after its last.
    let sampledAt = performance.now();
    let blockedMs = 0;
    const sample = (): void => {
      blockedMs = Math.max(blockedMs, performance.now() - sampledAt);
      sampledAt = performance.now();
    };
    const sampling = setInterval(sample, 10);
    try {
      for (let sent = 0; sent < REVIEWS && performance.now() < end; sent += calls.length) {
        await Promise.all(calls.map(({ path, body }) => post(agent, url + path, body)));
        if (failed.size > 0 || calls.length === 0) break;
      }
    } catch (err) {
      log.error({ err }, "the server cannot call itself");
      return ["the server cannot call itself"];
    } finally {
      agent.destroy();
      clearInterval(sampling);
      sample();
    }
    const reasons = [...failed].map((plugin) => `plugin ${plugin} failed the self-test`);
    if (blockedMs > MAX_BLOCK_MS) reasons.push("a plugin is blocking the event loop");
    if (hasTooLittleMemory()) reasons.push("the container's memory limit is too low");
    if (reasons.length === 0) handlers.clear();
    return reasons;
  };
  let running: Promise<void> | undefined;
  let latest = ["the self-test is running"];
  return {
    findHandler: (path) => handlers.get(path),
    async run(url) {
      if (latest.length === 0) return latest;
      running ??= test(url).then((result) => {
        running = undefined;
        latest = result;
      });
      await Promise.race([running, delay(WAIT_MS, undefined, { ref: false })]);
      return latest;
    },
  };
}

/** Returns whether the process already needs most of its container's memory, so that reviews would soon end it. */
function hasTooLittleMemory(): boolean {
  if (process.platform !== "linux") return false;
  // The kernel can release the memory of files, such as the Node.js binary itself.
  const [, kibibytes] = /^RssAnon:\s+(\d+)/m.exec(readFileSync("/proc/self/status", "utf8")) ?? [];
  // Node returns 0 if it does not know the limit.
  const limit = process.constrainedMemory() || Infinity;
  return Number(kibibytes) * 1_024 > limit * MEMORY_SHARE;
}

async function post(agent: Agent, url: string, body: string): Promise<void> {
  const headers = { "Content-Type": "application/json", "Content-Length": Buffer.byteLength(body) };
  const sent = sendRequest(url, { method: "POST", agent, headers }).end(body);
  const [response] = (await once(sent, "response")) as [IncomingMessage];
  await once(response.resume(), "end");
}
