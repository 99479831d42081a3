/** Sends cases to a server, and judges whether it has survived them. */
import type { AdmissionRequest } from "@gatewright/core";
import { getAttributes, matchesRule } from "@gatewright/core/k8s";
import { creates } from "@gatewright/testing";
import { createPod } from "../reviews.ts";
import { type Case, toReviewBody } from "./cases.ts";
import { startTarget, type Target, type TargetOptions } from "./target.ts";

/** One of the cases that are sent at once. A held one goes to the slow plugin, before the others. */
export interface Part {
  readonly case: Case;
  readonly isHeld?: boolean;
}

export interface Result {
  /** The value of `--case` that repeats the run. */
  readonly name: string;
  readonly parts: readonly Part[];
  /** The server's CPU time for all webhooks that got the case. */
  readonly cpuMs: number;
  /** The peak RSS. */
  readonly peakMebibytes: number;
  /** How far the RSS rose. */
  readonly addedMebibytes: number;
  /** The distinct outcomes, such as `200`, `too complex` or `429`. */
  readonly outcomes: readonly string[];
  /** The log lines about a blocked event loop and about fatal errors. */
  readonly alarms: readonly string[];
  /** Undefined if the case has passed. */
  readonly failure: string | undefined;
}

/** Below this scale, a run takes less time than a garbage collection, so only its CPU time is measured. */
const MIN_MEASURED_SCALE = 0.1;

const NO_RESPONSE = "no response";

const ORDINARY_REQUEST = creates(createPod(1));

export const formatParts = (parts: readonly Part[]): string =>
  parts.map((part) => (part.isHeld ? "held:" : "") + part.case.name).join(" + ");

export class Runner {
  readonly #options: TargetOptions;
  readonly #limitMebibytes: number;
  #target: Target | undefined;

  constructor(options: TargetOptions, limitMebibytes: number) {
    this.#options = options;
    this.#limitMebibytes = limitMebibytes;
  }

  /** Sends the parts at once, at a fraction of their full size. After a failure, the next run gets a new server. */
  async run(parts: readonly Part[], scale: number): Promise<Result> {
    const target = (this.#target ??= await startTarget(this.#options));
    const isMeasured = scale >= MIN_MEASURED_SCALE;
    const requests = parts.map((part) => ({ ...part, body: part.case.build(scale) }));
    const before = await target.getUsage(isMeasured ? "reset" : "read");
    const outcomes = await sendAll(target, requests);
    const after = await target.getUsage("read");
    const peakMebibytes = after?.peakMebibytes ?? Number.NaN;

    let failure: string | undefined;
    if (after === undefined) failure = "the server exited or hung";
    else if (peakMebibytes > this.#limitMebibytes) failure = "the server exceeded its memory limit";
    // The server may close a connection if several bodies together exceed its buffers.
    else if (parts.length === 1 && outcomes.includes(NO_RESPONSE)) failure = NO_RESPONSE;
    else if (isMeasured && !(await handlesOrdinaryReview(target))) failure = "an ordinary review failed afterwards";
    if (failure !== undefined) await this.stop();
    return {
      name: formatParts(parts),
      parts,
      cpuMs: (after?.cpuMs ?? Number.NaN) - (before?.cpuMs ?? 0),
      peakMebibytes,
      addedMebibytes: peakMebibytes - (before?.peakMebibytes ?? 0),
      outcomes: [...new Set(outcomes)].toSorted(),
      alarms: target.alarms.splice(0),
      failure,
    };
  }

  async stop(): Promise<void> {
    await this.#target?.stop();
    this.#target = undefined;
  }
}

/** Sends each body to its webhooks one after another, even after a denial. */
async function sendAll(target: Target, requests: readonly (Part & { body: Buffer })[]): Promise<string[]> {
  const outcomes: string[] = [];
  const sending: Promise<void>[] = [];
  for (const { case: worstCase, isHeld, body } of requests) {
    const send = async () => {
      const paths = isHeld ? [target.slowPath] : listPaths(target, worstCase.sample);
      for (const path of paths) outcomes.push(await getOutcome(target, path, body));
    };
    sending.push(send());
    if (isHeld) await Promise.race([target.waitUntilHeld(), ...sending]);
  }
  await Promise.all(sending);
  return outcomes;
}

function listPaths({ endpoints, conversionPath }: Target, request: AdmissionRequest | undefined): string[] {
  if (request === undefined) return [conversionPath];
  const attributes = getAttributes(request);
  return endpoints.filter(({ rules }) => rules.some((rule) => matchesRule(rule, attributes))).map(({ path }) => path);
}

async function getOutcome(target: Target, path: string, request: Buffer): Promise<string> {
  try {
    const { status, body } = await target.post(path, request);
    const start = body.toString("utf8", 0, 1_000);
    if (status === 200 && /too complex|it has more than/.test(start)) return "too complex";
    return String(status);
  } catch {
    return NO_RESPONSE;
  }
}

async function handlesOrdinaryReview(target: Target): Promise<boolean> {
  for (const path of listPaths(target, ORDINARY_REQUEST)) {
    if ((await getOutcome(target, path, toReviewBody(ORDINARY_REQUEST))) !== "200") return false;
  }
  return true;
}
