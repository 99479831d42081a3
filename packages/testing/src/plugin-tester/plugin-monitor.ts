import { definePlugin, type Plugin } from "@gatewright/core";
import type { HandlerObserver } from "@gatewright/core/review";
import type { Problem } from "./assertions.ts";
import { getErrorMessage } from "./error-message.ts";
import { type SetupResources, trackSetup } from "./open-handles.ts";
import { collectErrors } from "./uncaught-errors.ts";

/** Watches a plugin instance for bugs that its responses don't show, such as unawaited work and leaked handles. */
export class PluginMonitor {
  /** The instrumented plugin, to run instead of the original. */
  readonly plugin: Plugin;
  readonly #resources = trackSetup();
  /** Messages about uncaught errors and late calls. A set, because a handler can repeat the same violation. */
  readonly #uncaught = new Set<string>();
  readonly #closeProblems: Problem[] = [];
  #sharedValueProblem: Problem | undefined;
  #wasCalled = false;
  #isTestOver = false;

  constructor(plugin: Plugin) {
    this.plugin = observePlugin(plugin, this.#resources, (error) => {
      this.#closeProblems.push({ key: "close error", message: `close() threw: ${getErrorMessage(error)}` });
    });
  }

  /** Whether one of the plugin's handlers has started. */
  get wasCalled(): boolean {
    return this.#wasCalled;
  }

  /** Call this before the handler, because a handler that the watchdog terminates never ends. */
  recordCall(): void {
    this.#wasCalled = true;
  }

  get hasUncaught(): boolean {
    return this.#uncaught.size > 0;
  }

  createObserver(): HandlerObserver {
    return {
      sharedValueAdded: (path) => {
        const message =
          `the mutator adds the same value at ${path} in each review, so data can leak from one object to another; ` +
          "add a copy with clone() from @gatewright/core";
        this.#sharedValueProblem ??= { key: "shared value", message };
      },
      callAfterEnd: (_plugin, method, _request, hasTimedOut) => {
        this.#uncaught.add(
          hasTimedOut
            ? `${method}() was called after the review had timed out`
            : `${method}() was called after the review had finished: await every promise`,
        );
      },
      createErrorHandler: collectErrors((error) => this.#onUncaught(error)),
    };
  }

  /** Stops tracking handles, and returns all problems other than uncaught errors. Call it after closing the plugin. */
  async finish(): Promise<Problem[]> {
    const problems = [...this.#closeProblems];
    if (this.#sharedValueProblem !== undefined) problems.push(this.#sharedValueProblem);
    const openHandles = await this.#resources.finish();
    if (openHandles.length > 0) {
      const message = `still open after close(): ${openHandles.join(", ")}; close everything that setup() opened`;
      problems.push({ key: "open handles", message });
    }
    return problems;
  }

  /** Returns the uncaught errors and late calls so far. Later errors can't fail the test, so they're logged instead. */
  takeUncaught(): Problem[] {
    this.#isTestOver = true;
    return [...this.#uncaught].map((message) => ({ key: "unawaited work", message }));
  }

  #onUncaught(error: unknown): void {
    if (this.#isTestOver) {
      console.error(`plugin "${this.plugin.name}" threw an uncaught error after its test had finished:`, error);
    } else {
      this.#uncaught.add(describeUncaught(error));
    }
  }
}

function describeUncaught(error: unknown): string {
  const { cause } = (error ?? {}) as { cause?: unknown };
  // Include the cause, because the message of `fetch` is only "fetch failed".
  const reason = cause === undefined ? "" : `: ${getErrorMessage(cause)}`;
  return (
    `the plugin threw an uncaught error: ${getErrorMessage(error)}${reason}; await every promise or add .catch(), ` +
    "and listen for the error event of sockets and other event emitters"
  );
}

/** Returns a plugin that records the resources of its `setup`, and reports the errors of its `close`. */
function observePlugin(plugin: Plugin, resources: SetupResources, onCloseError: (error: unknown) => void): Plugin {
  // Tolerate an invalid definition here, and leave it to the pipeline's validation.
  const { setup, close } = plugin.definition ?? {};
  const observed = definePlugin({
    ...plugin.definition,
    ...(typeof setup === "function" && {
      setup: (context: never) => resources.record(() => setup(context)),
    }),
    ...(typeof close === "function" && {
      async close(state: unknown) {
        try {
          await close(state);
        } catch (error) {
          onCloseError(error);
        }
      },
    }),
  } as never) as unknown as (config: unknown) => Plugin;
  return observed(plugin.config);
}
