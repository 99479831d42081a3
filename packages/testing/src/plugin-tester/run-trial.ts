import type { AdmissionObject, AdmissionRequest } from "@gatewright/core";
import { resourceKey } from "@gatewright/core/k8s";
import { createPipeline, type PipelineOptions, toFrozenData, wrapReads } from "@gatewright/core/review";
import { type AdmissionResult, admit, openNamespace, PLUGINS_WEBHOOK } from "../admission/admit.ts";
import { toRecord } from "../admission/result.ts";
import { getPhase, listHooks, sendRequest } from "../admission/send-request.ts";
import type { Finding, Trial } from "../bypasses/trial.ts";
import type { ListedCase } from "./cases.ts";
import { type AnyFactory, playBack } from "./run-plugin.ts";
import { collectErrors } from "./uncaught-errors.ts";

/**
 * Starts a new instance of a plugin for the variants of one test case, so that they do not affect the case itself.
 *
 * @returns no findings if the plugin does not start, because the case itself reports this
 */
export async function runTrial(
  factory: AnyFactory,
  testCase: ListedCase,
  found: Trial["found"],
  find: (trial: Trial) => Promise<Finding[]>,
): Promise<Finding[]> {
  const { request, config, webhook, timeoutSeconds } = testCase;
  let stored: AdmissionObject | undefined;
  const observer: NonNullable<PipelineOptions["observer"]> = {
    aroundHandler: ({ context }, next) =>
      next(
        wrapReads(context, async (method, args, read) => {
          const result = await playBack(testCase, method, args, read);
          const isStored = args[0] === resourceKey(request.resource, request.resource.version);
          return stored !== undefined && isStored ? addStored(stored, method, args, result) : result;
        }),
      ),
    // The case itself reports promises without `await`.
    runCode: (_plugin, code) => collectErrors(code, () => {}),
  };
  const closers: (() => Promise<void>)[] = [];
  const start = async () => {
    const entry = { plugin: factory(config), ...(timeoutSeconds !== undefined && { timeoutSeconds }) };
    const webhooks = { [PLUGINS_WEBHOOK]: { ...webhook, podTemplates: "off" as const, plugins: [entry] } };
    const { cluster, namespaceLabels, close } = await openNamespace(webhooks, request, testCase);
    closers.push(close);
    const pipeline = await createPipeline({ webhooks, cluster, observer, reconcile: false });
    closers.unshift(() => pipeline.close());
    return { pipeline, namespaceLabels };
  };
  let started: Awaited<ReturnType<typeof start>> | undefined;
  try {
    started = await start().catch(() => undefined);
    if (started === undefined) return [];
    const { pipeline, namespaceLabels } = started;
    const mutating = listHooks(pipeline).filter((hook) => getPhase(hook) === "mutate");
    const results = new Map<string, AdmissionResult>();
    return await find({
      request,
      found,
      async send(sent: AdmissionRequest, existing?: AdmissionObject) {
        const key = JSON.stringify([sent, existing]);
        stored = existing;
        const result = results.get(key) ?? (await admit(pipeline, sent, { namespaceLabels }));
        results.set(key, result);
        return result;
      },
      async sendToMutators(sent) {
        stored = undefined;
        return toRecord((await sendRequest(pipeline, mutating, sent, namespaceLabels)).answers).errors;
      },
    });
  } finally {
    for (const close of closers) await close();
  }
}

/** Adds an object to the result of a read. The author's cluster can be a real one, so the tester writes nothing to it. */
function addStored(stored: AdmissionObject, method: string, args: unknown[], result: unknown): unknown {
  const { name, namespace } = stored.metadata ?? {};
  const options = (args[method === "get" ? 2 : 1] ?? {}) as { namespace?: string };
  if ((options.namespace ?? namespace) !== namespace) return result;
  if (method === "get") return args[1] === name ? toFrozenData(stored) : result;
  const objects = result as AdmissionObject[];
  const hasSelector = Object.keys(options).some((key) => key.endsWith("Selector"));
  const isListed = objects.some(({ metadata }) => metadata?.name === name && metadata?.namespace === namespace);
  return hasSelector || isListed ? result : toFrozenData([...objects, stored]);
}
