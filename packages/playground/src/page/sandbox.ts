/** Sends the state to the worker in `sandbox.html`, and ends the worker if it takes too long. */
import type { Answer, Question } from "../messages.ts";
import type { State } from "../state.ts";

const LIMIT_SECONDS = 5;
/** After this time, a review gives way to a newer one. So the repair of an endless loop need not wait for the limit. */
const GIVE_WAY_MS = 1000;
/** A longer answer would block the page. */
const MAX_ANSWER_LENGTH = 1_000_000;

const fail = (message: string): Answer => {
  return { mistakes: [{ source: "review", message }], objects: [], notes: [] };
};

export interface Sandbox {
  /** Reviews the state. Skips the states that are replaced before their review begins. */
  review(state: State, onAnswer: (answer: Answer) => void): void;
  /** Ends the worker, and with it everything that a plugin has changed or started. */
  reset(): void;
}

export function createSandbox(): Sandbox {
  const frame = document.createElement("iframe");
  frame.setAttribute("sandbox", "allow-scripts");
  Object.assign(frame, { src: "sandbox.html", hidden: true });
  const loaded = new Promise((resolve) => frame.addEventListener("load", resolve));
  document.head.append(frame);
  const stop = () => frame.contentWindow?.postMessage("stop", "*");
  let next: { state: State; onAnswer: (answer: Answer) => void } | undefined;
  let isBusy = false;
  let cancel: (() => void) | undefined;

  /** Returns undefined if the review was cancelled. */
  function ask(question: Question): Promise<Answer | undefined> {
    const { promise, resolve } = Promise.withResolvers<Answer | undefined>();
    const { port1, port2 } = new MessageChannel();
    const began = performance.now();
    const end = (answer?: Answer) => (stop(), resolve(answer));
    cancel = end;
    const timer = setInterval(() => {
      const elapsed = performance.now() - began;
      if (next !== undefined && elapsed > GIVE_WAY_MS) end();
      else if (elapsed > LIMIT_SECONDS * 1000) {
        end(
          fail(
            `The review was stopped after ${LIMIT_SECONDS} seconds. Look for an endless loop, or for very large input.`,
          ),
        );
      }
    }, 100);
    port1.addEventListener("message", ({ data }) => resolve(parseAnswer(data)), { once: true });
    port1.start();
    frame.contentWindow?.postMessage(question, "*", [port2]);
    return promise.finally(() => {
      clearInterval(timer);
      port1.close();
    });
  }

  async function work(): Promise<void> {
    isBusy = true;
    await loaded;
    while (next !== undefined) {
      const { state, onAnswer } = next;
      next = undefined;
      const answer = await (state.runsCode
        ? import("bundled:compiler")
        : Promise.resolve(undefined)
      ).then(
        (compiler) => (next ? undefined : ask({ state, compiler: compiler?.default })),
        () => fail("Cannot load the compiler. Check the connection, and load the page again."),
      );
      if (answer !== undefined) onAnswer(answer);
    }
    isBusy = false;
  }

  return {
    review(state, onAnswer) {
      next = { state, onAnswer };
      if (!isBusy) void work();
    },
    reset: () => cancel?.(),
  };
}

/** A plugin can forge the answer. As JSON, it cannot contain objects that Preact would render as elements. */
function parseAnswer(data: unknown): Answer {
  if (typeof data !== "string" || data.length > MAX_ANSWER_LENGTH) {
    return fail("The result is too large to show. Review fewer or smaller objects.");
  }
  try {
    return JSON.parse(data) as Answer;
  } catch {
    return fail("The plugin has damaged the result.");
  }
}
