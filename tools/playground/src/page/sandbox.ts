/** Sends the state to the worker in `sandbox.html`, and ends the worker if it takes too long. */
import { type SandboxResponse, NEEDS_LIBRARIES, type SandboxRequest } from "../messages.ts";
import type { State } from "../state.ts";

const LIMIT_SECONDS = 5;
/** After this time, a newer review ends an older one. So a fix for an infinite loop need not wait for the limit. */
const REPLACE_AFTER_MS = 1000;
/** A longer response would block the page. */
const MAX_RESPONSE_LENGTH = 1_000_000;

const TOO_SLOW = `The review was stopped after ${LIMIT_SECONDS} seconds. Look for an infinite loop or very large input.`;
const DAMAGED = "The plugin corrupted the result.";

function toFailure(message: string): SandboxResponse {
  return { issues: [{ source: "review", message }], objects: [], notes: [] };
}

export interface Sandbox {
  /** Reviews the state. Skips the states that are replaced before their review begins. */
  review(state: State, onResponse: (response: SandboxResponse) => void): void;
  /** Ends the worker, and with it everything that a plugin has changed or started. */
  reset(): void;
}

export function createSandbox(): Sandbox {
  const frame = document.createElement("iframe");
  frame.setAttribute("sandbox", "allow-scripts");
  Object.assign(frame, { src: "sandbox.html", hidden: true });
  const loaded = new Promise((resolve) => frame.addEventListener("load", resolve));
  document.head.append(frame);
  let next: Parameters<Sandbox["review"]> | undefined;
  let isBusy = false;
  let reset: (() => void) | undefined;

  /** Returns undefined if a newer review or a reset has ended this review. */
  function ask(request: SandboxRequest) {
    const { promise, resolve } = Promise.withResolvers<ReturnType<typeof parse> | undefined>();
    const { port1, port2 } = new MessageChannel();
    const began = performance.now();
    const stop = (response?: SandboxResponse) => {
      frame.contentWindow?.postMessage("stop", "*");
      resolve(response);
    };
    reset = stop;
    const timer = setInterval(() => {
      const elapsed = performance.now() - began;
      if (next !== undefined && elapsed > REPLACE_AFTER_MS) stop();
      else if (elapsed > LIMIT_SECONDS * 1000) stop(toFailure(TOO_SLOW));
    }, 100);
    port1.addEventListener("message", ({ data }) => resolve(parse(data)), { once: true });
    port1.start();
    frame.contentWindow?.postMessage(request, "*", [port2]);
    return promise.finally(() => {
      clearInterval(timer);
      port1.close();
    });
  }

  async function review(state: State): Promise<SandboxResponse | undefined> {
    const first = await ask({ state });
    if (first !== NEEDS_LIBRARIES) return first;
    const libraries = await import("bundled:libraries").catch(() => undefined);
    if (libraries === undefined) {
      return toFailure("Part of the page failed to load. Check your connection and reload.");
    }
    if (next !== undefined) return undefined;
    const second = await ask({ state, libraries: libraries.default });
    return second === NEEDS_LIBRARIES ? toFailure(DAMAGED) : second;
  }

  async function work(): Promise<void> {
    isBusy = true;
    await loaded;
    while (next !== undefined) {
      const [state, onResponse] = next;
      next = undefined;
      const response = await review(state);
      if (response !== undefined) onResponse(response);
    }
    isBusy = false;
  }

  return {
    review(...args) {
      next = args;
      if (!isBusy) void work();
    },
    reset: () => reset?.(),
  };
}

/** A plugin can forge the response. As JSON, the response cannot contain objects that Preact renders as elements. */
function parse(data: unknown): SandboxResponse | typeof NEEDS_LIBRARIES {
  if (data === NEEDS_LIBRARIES) return data;
  if (typeof data !== "string") return toFailure(DAMAGED);
  if (data.length > MAX_RESPONSE_LENGTH) {
    return toFailure("The result is too large to show. Review fewer or smaller objects.");
  }
  try {
    return { ...toFailure(DAMAGED), ...JSON.parse(data) } as SandboxResponse;
  } catch {
    return toFailure(DAMAGED);
  }
}
