import { randomUUID } from "node:crypto";
import { once } from "node:events";
import { readFileSync } from "node:fs";
import type { IncomingMessage } from "node:http";
import { Agent, request as sendRequest } from "node:https";
import { setTimeout as delay } from "node:timers/promises";
import { formatCause } from "../../../diagnostics/format-cause.ts";
import type { Logger } from "../../../diagnostics/logger.ts";
import { createAdmissionRoute } from "../../../http/admission-route.ts";
import type { Route } from "../../../http/route-runner.ts";
import type { AdmissionRequest } from "../../../k8s/admission-review.ts";
import { matchesAnyRule } from "../../../k8s/rule.ts";
import type { PluginError } from "../../../review/handler/plugin-error.ts";
import type { Reviewer, ReviewHandler } from "../../../review/reviewer.ts";
import type { RunningWebhook } from "../../../webhook/running-plugin.ts";
import { OutageError } from "../../cluster/cache/outage.ts";
import type { RegistrationRecord } from "../record.ts";
import { selfTestLogKeys } from "./limit-log.ts";
import { findUnmetSetting, listSamples } from "./select-samples.ts";
import { ServiceCheck, type ServiceFailure } from "./service-check.ts";

/**
 * How often an attempt sends each sample. The second round finds a plugin that works only once. More rounds could use up
 * the rate limit of a plugin's backend, which the old replicas share.
 */
const ROUNDS = 2;

/** The self-test fails if the event loop is blocked for longer than this. */
const MAX_BLOCK_MS = 2_000;

/** The self-test fails if the process uses more than this fraction of the container's memory limit. */
const MAX_MEMORY_FRACTION = 0.8;

/** How long a readiness probe waits for the self-test. The probe's own timeout is 3 s. */
const PROBE_WAIT_MS = 2_000;

/** Sends sample reviews to this server before it becomes ready, so that a broken version can't complete its rollout. */
export class SelfTest {
  readonly #log: Logger;
  readonly #services: ServiceCheck;
  /** Keyed by secret URL paths, which need no client certificate and whose reviews aren't logged. */
  readonly #handlers = new Map<string, ReviewHandler>();
  readonly #requests: { path: string; body: string }[] = [];
  /** The reason for `/readyz` of each plugin, or service of a plugin, that failed in the latest attempt. */
  readonly #failures = new Map<string, string>();
  /** The plugin, and the error code or the service, of each logged failure, so that it's logged only once. */
  readonly #loggedErrors = new Set<string>();
  readonly #pluginLogKeys = new Set<string>();
  #pendingAttempt: Promise<void> | undefined;
  #unreadyReasons = ["the self-test is running"];

  constructor(
    { reviewers, webhooks }: { reviewers: ReadonlyMap<string, Reviewer>; webhooks: readonly RunningWebhook[] },
    log: Logger,
    getRecords: () => readonly RegistrationRecord[],
  ) {
    this.#log = log;
    this.#services = new ServiceCheck(webhooks, getRecords);
    const secretPrefix = `/${randomUUID()}`;
    for (const [path, reviewer] of reviewers) this.#addWebhook(secretPrefix + path, reviewer);
  }

  /** Returns the route for one of the self-test's paths. They bypass client authentication, so they only exist during an attempt. */
  findRoute(path: string): Route | undefined {
    const handler = this.#pendingAttempt && this.#handlers.get(path);
    return handler && { ...createAdmissionRoute(handler), allowsAnonymous: true };
  }

  /**
   * Starts an attempt unless one is running or has passed, and waits for it for up to `PROBE_WAIT_MS`. Returns why the
   * server isn't ready, or an empty list once the self-test has passed.
   */
  async run(url: string): Promise<string[]> {
    if (this.#unreadyReasons.length === 0) return [];
    this.#pendingAttempt ??= this.#attempt(url).then((reasons) => {
      this.#pendingAttempt = undefined;
      this.#unreadyReasons = reasons;
    });
    await Promise.race([this.#pendingAttempt, delay(PROBE_WAIT_MS, undefined, { ref: false })]);
    return this.#unreadyReasons;
  }

  #addWebhook(path: string, { endpoint, review }: Reviewer): void {
    // If the API server might never send these samples, a plugin's errors prove nothing. Send them anyway, because they
    // still reveal blocking code and low memory.
    const ignoresErrors = findUnmetSetting(endpoint) !== undefined;
    this.#handlers.set(path, async (request, options) => {
      const outcome = await selfTestLogKeys.run(this.#pluginLogKeys, () => review(request, options));
      if (ignoresErrors) return outcome;
      for (const error of outcome.errors) this.#recordError(endpoint.name, request, error);
      return outcome;
    });
    for (const request of listSamples(endpoint)) {
      if (!matchesAnyRule(endpoint.rules, request)) continue;
      const body = JSON.stringify({ apiVersion: "admission.k8s.io/v1", kind: "AdmissionReview", request });
      this.#requests.push({ path: `${path}?timeout=${endpoint.timeoutSeconds}s`, body });
    }
  }

  #recordError(webhook: string, { operation, resource }: AdmissionRequest, error: PluginError): void {
    const { plugin, code, cause, service } = error;
    // Ignore writes that only failed because the samples are dry runs, and outages that affect the old replicas too.
    if (code === "GW_DRY_RUN_WRITE" || cause instanceof OutageError) return;
    if (service === undefined) {
      this.#failures.set(plugin, `plugin ${plugin} failed the self-test`);
      this.#logOnce(
        plugin + code,
        { webhook, plugin, code, operation, resource, cause: formatCause(cause) },
        "the plugin failed the server's self-test; fix the plugin, or make it ignore the user gatewright:self-test",
      );
    } else if (!this.#services.excuses({ plugin, service })) {
      this.#recordServiceFailure({ plugin, service }, { webhook, operation, resource });
    }
  }

  #recordServiceFailure({ plugin, service: { service, message } }: ServiceFailure, sample?: object): void {
    const key = `${plugin} ${service}`;
    this.#failures.set(key, `plugin ${plugin} failed the self-test: ${message}`);
    this.#logOnce(
      sample === undefined ? key : `${key} sample`,
      { ...sample, plugin, code: "GW_SERVICE", service, cause: message },
      "the plugin failed the server's self-test; check the service and its settings, or roll the plugin out in warn mode",
    );
  }

  /** The kubelet's event for a failed probe doesn't include the response, so the log must have the reason too. */
  #logOnce(key: string, fields: object, message: string): void {
    if (this.#loggedErrors.has(key)) return;
    this.#loggedErrors.add(key);
    this.#log.error(fields, message);
  }

  /** Sends the samples, and returns the reasons why the self-test failed, or an empty list. */
  async #attempt(url: string): Promise<string[]> {
    this.#failures.clear();
    for (const failure of await this.#services.probe()) this.#recordServiceFailure(failure);
    if (this.#failures.size > 0) return [...this.#failures.values()];
    let blockedMs: number;
    try {
      blockedMs = await measureLongestBlock(() => this.#sendSamples(url));
    } catch (err) {
      this.#log.error({ err }, "the server cannot call itself");
      return ["the server cannot call itself"];
    }
    const reasons = [...this.#failures.values()];
    if (blockedMs > MAX_BLOCK_MS) reasons.push("a plugin is blocking the event loop");
    if (hasTooLittleMemory()) reasons.push("the container's memory limit is too low");
    return reasons;
  }

  async #sendSamples(url: string): Promise<void> {
    // Skip verification, because the certificate is issued for the Service rather than for the local address.
    const agent = new Agent({ keepAlive: true, maxSockets: 8, rejectUnauthorized: false });
    try {
      for (let round = 0; round < ROUNDS && this.#failures.size === 0; round++) {
        await Promise.all(this.#requests.map(({ path, body }) => post(agent, url + path, body)));
      }
    } finally {
      agent.destroy();
    }
  }
}

/**
 * Returns the longest time for which the event loop was blocked during a task, in milliseconds. Node's
 * `monitorEventLoopDelay` would miss a block before its first sample or after its last.
 */
async function measureLongestBlock(task: () => Promise<void>): Promise<number> {
  let sampledAt = performance.now();
  let longestMs = 0;
  const sample = (): void => {
    longestMs = Math.max(longestMs, performance.now() - sampledAt);
    sampledAt = performance.now();
  };
  const timer = setInterval(sample, 10);
  try {
    await task();
  } finally {
    clearInterval(timer);
  }
  sample();
  return longestMs;
}

/** Returns whether the process is so close to its memory limit that real traffic would get it OOM-killed. */
function hasTooLittleMemory(): boolean {
  if (process.platform !== "linux") return false;
  // Only count anonymous memory, because the kernel can reclaim file-backed pages, such as the Node.js binary's.
  const [, kibibytes] = /^RssAnon:\s+(\d+)/m.exec(readFileSync("/proc/self/status", "utf8")) ?? [];
  // Node returns 0 if it does not know the limit.
  const limit = process.constrainedMemory() || Infinity;
  return Number(kibibytes) * 1_024 > limit * MAX_MEMORY_FRACTION;
}

async function post(agent: Agent, url: string, body: string): Promise<void> {
  const headers = { "Content-Type": "application/json", "Content-Length": Buffer.byteLength(body) };
  const request = sendRequest(url, { method: "POST", agent, headers }).end(body);
  const [response] = (await once(request, "response")) as [IncomingMessage];
  await once(response.resume(), "end");
}
