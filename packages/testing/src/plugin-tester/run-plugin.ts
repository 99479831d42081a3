import { setImmediate } from "node:timers/promises";
import { type AdmissionRequest, definePlugin, type Plugin } from "@gatewright/core";
import { createPipeline, type PipelineOptions, toFrozenData, wrapReads } from "@gatewright/core/review";
import { applyFieldDefaults } from "@gatewright/simulator";
import jsonPatch from "fast-json-patch";
import { type AdmissionResult, openNamespace, PLUGINS_WEBHOOK, type Trace, traceRequest } from "../admission/admit.ts";
import { isEqualJson } from "../admission/json.ts";
import { toDryRun } from "../admission/requests.ts";
import { getRejection } from "../admission/result.ts";
import { type WebhookResult, getOwnNamespace, sendRequest } from "../admission/send-request.ts";
import { findProblem, type Problem } from "./assertions.ts";
import type { ListedCase } from "./cases.ts";
import { checkUpdates } from "./controller-updates.ts";
import { loadDefinition } from "./definitions.ts";
import { listActive, type SetupResources, trackSetup, waitForLateWork } from "./open-handles.ts";
import { collectErrors } from "./uncaught-errors.ts";

export type AnyFactory = (config?: unknown) => Plugin;

/** The results of one test case, and any violations of the rules that apply to all plugins. */
export interface PluginRun {
  /** The result of the dry run, which is sent before the real request. */
  dry: AdmissionResult | undefined;
  real: AdmissionResult;
  /** Whether a hook of the plugin got the request. */
  covered: boolean;
  ownNamespace: string;
  /** The reason of a wrong result, if the reason is a step of the API server that the case does not show. */
  hint: string | undefined;
  /** Promises without `await` and other errors that the plugin did not catch. They can be the reason of a wrong result. */
  uncaught: readonly Problem[];
  /** Bugs that only show in other requests, or when the plugin is closed. */
  others: readonly Problem[];
}

/**
 * Runs a test case with a new instance of the plugin, so that test cases do not affect each other.
 *
 * @throws ConfigurationError, GatewrightError if the plugin cannot be started
 */
export async function runPlugin(
  factory: AnyFactory,
  testCase: ListedCase,
  { dryRunFirst, isFirstRun = false }: { dryRunFirst: boolean; isFirstRun?: boolean },
): Promise<PluginRun> {
  const { list, request, config, timeoutSeconds, podTemplates = "off" } = testCase;
  const { webhook } = testCase;
  const others: Problem[] = [];
  // A handler can repeat the same violation for each container, and runs several times.
  const uncaught = new Set<string>();
  let reviews = 0;
  let shared: Problem | undefined;
  let onUncaught = (error: unknown): void => void uncaught.add(describeUncaught(error));
  const observer: NonNullable<PipelineOptions["observer"]> = {
    aroundHandler: ({ context }, next) =>
      next(wrapReads(context, (method, args, read) => playBack(testCase, method, args, read))),
    sharedValueAdded(path) {
      const message = `the mutator adds the same value at ${path} in each review, so data can leak from one object to another; add a copy with clone() from @gatewright/core`;
      shared ??= { key: "shared value", message };
    },
    handlerEnded: () => void reviews++,
    callAfterEnd: (_plugin, method, _request, hasTimedOut) =>
      void uncaught.add(
        hasTimedOut
          ? `${method}() was called after the review had timed out`
          : `${method}() was called after the review had finished: await every promise`,
      ),
    createErrorHandler: collectErrors((error) => onUncaught(error)),
  };
  const definition = await loadDefinition(testCase);
  const resources = trackSetup();
  const plugin = observePlugin(factory(config), resources, (error) =>
    others.push({ key: "close error", message: `close() threw: ${getMessage(error)}` }),
  );
  const entry = { plugin, ...(timeoutSeconds !== undefined && { timeoutSeconds }) };
  const webhooks = { [PLUGINS_WEBHOOK]: { ...webhook, podTemplates, plugins: [entry] } };
  const { cluster, namespaceLabels, close } = await openNamespace(webhooks, request, testCase);
  const pipeline = await createPipeline({ webhooks, cluster, observer, reconcile: false, watchdog: true }).catch(
    async (error: unknown) => {
      await close();
      await resources.listOpen();
      throw error;
    },
  );
  // A test runner starts the timeout of a test only after the test has returned its promise.
  await setImmediate();
  const active = listActive();
  const send = (written: AdmissionRequest, sent?: AdmissionRequest) =>
    traceRequest(pipeline, written, { namespaceLabels, definition, sent });
  let ran: Pick<PluginRun, "dry" | "real" | "covered" | "hint">;
  try {
    const dry = dryRunFirst ? await send(toDryRun(request)) : undefined;
    // After a second timeout, the test runner's own timeout would hide the name of the plugin.
    const trace = dry !== undefined && hasTimeout(dry) ? dry : await send(request);
    const real = trace.result;
    ran = { dry: dry?.result, real, covered: reviews > 0, hint: undefined };
    if (real.allowed && real.patches.length > 0) {
      const again = await sendRequest(pipeline, "mutate", { ...trace.sent, object: trace.mutated }, namespaceLabels);
      others.push(...checkSecondCall(again.responses).map((problem) => ({ ...problem, key: "reinvocation" })));
    }
    if (list === "denies" || list === "patches") {
      // If the API server rejects the change, the updates would fail for the same reason.
      if (real.allowed || list === "denies") others.push(...(await checkUpdates(send, request, trace)));
    }
    const isExpected = findProblem(testCase, real) === undefined;
    if (isFirstRun && !isExpected && ran.covered && !hasTimeout(trace)) {
      const reinvoked = trace.responses.filter(({ reinvocation, effect }) => reinvocation && effect === "rejected");
      ran.hint = checkSecondCall(reinvoked)[0]?.message ?? (await findDecidingDefault(testCase, trace.sent, send));
    }
    // Late calls can be the reason of a wrong result. Further runs need not find them again.
    const isWrong = isFirstRun && real.errors.length === 0 && !isExpected;
    await waitForLateWork(active, () => isWrong && uncaught.size === 0);
  } finally {
    await pipeline.close();
    await close();
  }
  if (shared !== undefined) others.push(shared);
  const open = (await resources.listOpen()).join(", ");
  if (open !== "") {
    const message = `still open after close(): ${open}; close everything that setup() opened`;
    others.push({ key: "open handles", message });
  }
  onUncaught = (error) => {
    const { name } = plugin;
    console.error(`plugin "${name}" threw an uncaught error after its test had finished:`, error);
  };
  return {
    ...ran,
    ownNamespace: getOwnNamespace(pipeline),
    uncaught: [...uncaught].map((message) => ({ key: "unawaited work", message })),
    others,
  };
}

const hasTimeout = ({ result }: Trace) => result.errors.some(({ code }) => code === "GW_PLUGIN_TIMEOUT");

/** Checks that a mutator allows its own result, and does not change it again. */
function checkSecondCall(responses: readonly WebhookResult[]): Problem[] {
  const rule = "mutate must be idempotent, because kube-apiserver can call it twice";
  for (const call of responses) {
    const { errors, patch, response, before, after } = call;
    const [error] = errors;
    if (error !== undefined) {
      return [{ message: `a second call to mutate threw for the changed object: ${getMessage(error.cause)}; ${rule}` }];
    }
    if (getRejection(call) !== undefined) {
      const advice = "If the object already has the change, return without deny()";
      const denial = response?.status?.message;
      return [{ message: `a second call to mutate denied the changed object: ${denial}; ${rule}. ${advice}` }];
    }
    // The API server drops an empty map, for example, so a mutator can add it again.
    if (patch.length > 0 && !isEqualJson(before, applyFieldDefaults(after as never))) {
      return [{ message: `a second call to mutate changed the object again; ${rule}`, actual: patch, expected: [] }];
    }
  }
  return [];
}

/** Adds the default values to a case's object one by one, and describes the first one with which the case fails. */
async function findDecidingDefault(
  testCase: ListedCase,
  sent: AdmissionRequest,
  send: (written: AdmissionRequest, sent: AdmissionRequest) => Promise<Trace>,
): Promise<string | undefined> {
  const request = toDryRun(testCase.request);
  const defaults = jsonPatch.compare(request.object ?? {}, sent.object ?? {});
  const passes = async (count: number) => {
    const object = request.object && jsonPatch.applyPatch(request.object, defaults.slice(0, count), false, false);
    const { result } = await send(request, { ...request, object: object && object.newDocument });
    return findProblem(testCase, result) === undefined;
  };
  if (defaults.length === 0 || !(await passes(0))) return undefined;
  for (const [index, change] of defaults.entries()) {
    if (await passes(index + 1)) continue;
    const what =
      "value" in change ? `sets ${change.path} to ${JSON.stringify(change.value)}` : `removes ${change.path}`;
    return `The case passes for the object as you wrote it, but no plugin gets that object. The API server first ${what}`;
  }
  return undefined;
}

/** Serves a read of the plugin from the case's `recordedReads`, or else with `read`. */
export function playBack(
  { recordedReads = [] }: ListedCase,
  method: string,
  args: unknown[],
  read: () => Promise<unknown>,
): Promise<unknown> {
  const found = recordedReads.find(
    (recorded) => JSON.stringify([recorded.method, recorded.args]) === JSON.stringify([method, args]),
  );
  return found === undefined ? read() : Promise.resolve(toFrozenData(found.result));
}

function describeUncaught(error: unknown): string {
  const { cause } = (error ?? {}) as { cause?: unknown };
  // The message of `fetch` is only "fetch failed".
  const reason = cause === undefined ? "" : `: ${getMessage(cause)}`;
  return (
    `the plugin threw an uncaught error: ${getMessage(error)}${reason}; await every promise or add .catch(), ` +
    "and listen for the error event of sockets and other event emitters"
  );
}

export function getMessage(error: unknown): string {
  return error instanceof Error ? error.message : String(error);
}

/** Returns a plugin that records the resources of its `setup`, and reports the errors of its `close`. */
function observePlugin(plugin: Plugin, resources: SetupResources, onCloseError: (error: unknown) => void): Plugin {
  // The definition of a plugin can be invalid.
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
  } as never) as unknown as AnyFactory;
  return observed(plugin.config);
}
