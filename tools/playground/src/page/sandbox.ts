/** Sends the state to the worker in `sandbox.html`, and terminates the worker if it takes too long. */
import { NEEDS_LIBRARIES, type SandboxRequest, type SandboxResponse, STOP_WORKER } from "../messages.ts";

const TIMEOUT_SECONDS = 5;
/** After this long, a newer review cancels the running one, so that fixing an infinite loop takes effect quickly. */
const REPLACE_AFTER_MS = 1000;
const POLL_INTERVAL_MS = 100;
/** Longer responses are rejected, because they would freeze the page. */
const MAX_RESPONSE_LENGTH = 1_000_000;

const TIMEOUT_ADVICE = "Look for an infinite loop or very large input.";
const TIMEOUT_MESSAGE = `The review was stopped after ${TIMEOUT_SECONDS} seconds. ${TIMEOUT_ADVICE}`;
const CORRUPTED_MESSAGE = "The plugin corrupted the result.";

type WorkerReply = SandboxResponse | typeof NEEDS_LIBRARIES;

function toFailure(message: string): SandboxResponse {
  return { issues: [{ source: "review", message }], objects: [], notes: [] };
}

export class Sandbox {
  readonly #frame = document.createElement("iframe");
  readonly #loaded = new Promise((resolve) => this.#frame.addEventListener("load", resolve));
  #queued: { request: SandboxRequest; onResponse: (response: SandboxResponse) => void } | undefined;
  #isBusy = false;
  #stopWorker: (() => void) | undefined;

  constructor() {
    this.#frame.setAttribute("sandbox", "allow-scripts");
    this.#frame.src = "sandbox.html";
    this.#frame.hidden = true;
    document.head.append(this.#frame);
  }

  /** Queues a review, replacing any that hasn't started yet. */
  review(request: SandboxRequest, onResponse: (response: SandboxResponse) => void): void {
    this.#queued = { request, onResponse };
    if (!this.#isBusy) void this.#drainQueue();
  }

  /** Terminates the worker, and with it everything that a plugin has changed or started. */
  reset(): void {
    this.#stopWorker?.();
  }

  /** Resolves to undefined if a newer review or a reset cancels the request. */
  #send(request: SandboxRequest): Promise<WorkerReply | undefined> {
    const { promise, resolve } = Promise.withResolvers<WorkerReply | undefined>();
    const { port1, port2 } = new MessageChannel();
    const startedAt = performance.now();
    const stop = (response?: SandboxResponse) => {
      this.#frame.contentWindow?.postMessage(STOP_WORKER, "*");
      resolve(response);
    };
    this.#stopWorker = stop;
    const timer = setInterval(() => {
      const elapsedMs = performance.now() - startedAt;
      if (this.#queued !== undefined && elapsedMs > REPLACE_AFTER_MS) stop();
      else if (elapsedMs > TIMEOUT_SECONDS * 1000) stop(toFailure(TIMEOUT_MESSAGE));
    }, POLL_INTERVAL_MS);
    port1.addEventListener("message", ({ data }) => resolve(parseResponse(data)), { once: true });
    port1.start();
    this.#frame.contentWindow?.postMessage(request, "*", [port2]);
    return promise.finally(() => {
      clearInterval(timer);
      port1.close();
    });
  }

  /** Sends a review, and sends it again with the libraries if the worker asks for them. */
  async #runReview(request: SandboxRequest): Promise<SandboxResponse | undefined> {
    const first = await this.#send(request);
    if (first !== NEEDS_LIBRARIES) return first;
    // Import lazily, so that the libraries are only downloaded for a plugin that needs them.
    const libraries = await import("bundled:libraries").catch(() => undefined);
    if (libraries === undefined) {
      return toFailure("Part of the page failed to load. Check your connection and reload.");
    }
    // Skip this review if a newer one was queued during the download.
    if (this.#queued !== undefined) return undefined;
    const second = await this.#send({ ...request, libraries: libraries.default });
    // The worker has the libraries now, so only a plugin can have forged another request for them.
    return second === NEEDS_LIBRARIES ? toFailure(CORRUPTED_MESSAGE) : second;
  }

  async #drainQueue(): Promise<void> {
    this.#isBusy = true;
    await this.#loaded;
    while (this.#queued !== undefined) {
      const { request, onResponse } = this.#queued;
      this.#queued = undefined;
      const response = await this.#runReview(request);
      if (response !== undefined) onResponse(response);
    }
    this.#isBusy = false;
  }
}

/**
 * Accepts only JSON text. A plugin can forge the response, but JSON can't hold objects that Preact renders as elements.
 */
function parseResponse(data: unknown): WorkerReply {
  if (data === NEEDS_LIBRARIES) return data;
  if (typeof data !== "string") return toFailure(CORRUPTED_MESSAGE);
  if (data.length > MAX_RESPONSE_LENGTH) {
    return toFailure("The result is too large to show. Review fewer or smaller objects.");
  }
  try {
    // Start from a failure, so that a forged response with missing fields can still be rendered.
    return { ...toFailure(CORRUPTED_MESSAGE), ...JSON.parse(data) } as SandboxResponse;
  } catch {
    return toFailure(CORRUPTED_MESSAGE);
  }
}
