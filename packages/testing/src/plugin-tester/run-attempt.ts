import { isDeepStrictEqual } from "node:util";
import type { AdmissionObject, ClusterConnection, ClusterSource, KubernetesObject } from "@gatewright/core";
import { getAttributes, matchesRule, resourceKey } from "@gatewright/core/k8s";
import { createPipeline, type PipelineOptions, wrapReads } from "@gatewright/core/review";
import { type AdmissionResult, openNamespace, PLUGINS_WEBHOOK, traceRequest } from "../admission/admit.ts";
import { withSchemaDefaults } from "../admission/defaults.ts";
import { toRecord } from "../admission/result.ts";
import { sendRequest } from "../admission/send-request.ts";
import type { Attempt } from "../bypasses/attempt.ts";
import type { ListedCase } from "./cases.ts";
import { loadDefinition } from "./definitions.ts";
import { type AnyFactory, playBack } from "./run-plugin.ts";
import { collectErrors } from "./uncaught-errors.ts";

/** Sends the variants of test cases to their own instance of a plugin, so that they do not affect the cases. */
export interface AttemptRunner {
  /** Returns undefined if the plugin fails to start, which the test case reports. Stops the previous attempt. */
  open(testCase: ListedCase): Promise<Omit<Attempt, "found" | "intended"> | undefined>;
  close(): Promise<void>;
}

/** Returns whether the plugin runs with the same configuration, cluster and webhook in two cases. */
export function hasSameSettings(a: ListedCase, b: ListedCase): boolean {
  const keys = ["config", "cluster", "webhook", "namespaceLabels", "recordedReads", "timeoutSeconds"] as const;
  return keys.every((key) => isDeepStrictEqual(a[key], b[key]));
}

/** Variants are dry runs. So consecutive cases with the same settings can share an instance and its results. */
export function createAttemptRunner(factory: AnyFactory): AttemptRunner {
  const results = new Map<string, AdmissionResult>();
  let previous: ListedCase | undefined;
  // Only one instance runs at a time, because its `setup` can need a fixed port.
  let running: { instance: Instance; stored: AdmissionObject | undefined } | undefined;
  const close = async () => {
    const { instance } = running ?? {};
    running = undefined;
    await instance?.close();
  };
  // The caches of a plugin are filled at its start.
  const getInstance = async (testCase: ListedCase, stored?: AdmissionObject): Promise<Instance> => {
    if (running === undefined || !isDeepStrictEqual(running.stored, stored)) {
      await close();
      running = { instance: await start(factory, testCase, stored), stored };
    }
    return running.instance;
  };
  return {
    close,
    async open(testCase) {
      const { request, config } = testCase;
      if (previous === undefined || !canShareInstance(previous, testCase)) {
        await close();
        results.clear();
        previous = undefined;
        if ((await getInstance(testCase).catch(() => undefined)) === undefined) return undefined;
      }
      previous = testCase;
      const { reads = {}, validate } = factory(config).definition;
      const canReadObject =
        typeof reads === "function" || Object.hasOwn(reads, resourceKey(request.resource, request.resource.version));
      let definition: Promise<KubernetesObject | undefined> | undefined;
      return {
        request,
        hasValidator: validate !== undefined,
        selects: (sent) => running?.instance.selects(sent) === true,
        async send(sent, object) {
          const stored = canReadObject ? object : undefined;
          const key = JSON.stringify([{ ...sent, uid: "" }, stored]);
          const result = results.get(key) ?? (await (await getInstance(testCase, stored)).send(sent));
          results.set(key, result);
          return result;
        },
        sendToMutators: async (sent) => (await getInstance(testCase)).sendToMutators(sent),
        findDefinition: () => (definition ??= loadDefinition(testCase)),
      };
    },
  };
}

function canShareInstance(a: ListedCase, b: ListedCase): boolean {
  // `openNamespace` creates or reads the namespace of the request only for these settings.
  const usesNamespace = a.namespaceLabels !== undefined || a.webhook?.namespaceSelector !== undefined;
  return (
    hasSameSettings(a, b) &&
    isDeepStrictEqual(a.request.resource, b.request.resource) &&
    (!usesNamespace || a.request.namespace === b.request.namespace)
  );
}

interface Instance extends Pick<Attempt, "selects" | "send" | "sendToMutators"> {
  close(): Promise<void>;
}

async function start(factory: AnyFactory, testCase: ListedCase, stored?: AdmissionObject): Promise<Instance> {
  const { request, config, webhook, timeoutSeconds } = testCase;
  const observer: NonNullable<PipelineOptions["observer"]> = {
    aroundHandler: ({ context }, next) =>
      next(wrapReads(context, (method, args, read) => playBack(testCase, method, args, read))),
    // The case itself reports promises without `await`.
    createErrorHandler: collectErrors(() => {}),
  };
  const entry = { plugin: factory(config), ...(timeoutSeconds !== undefined && { timeoutSeconds }) };
  const webhooks = { [PLUGINS_WEBHOOK]: { ...webhook, podTemplates: "off" as const, plugins: [entry] } };
  const definition = await loadDefinition(testCase);
  const { cluster: source, namespaceLabels, close } = await openNamespace(webhooks, request, testCase);
  const key = resourceKey(request.resource, request.resource.version);
  const cluster = stored === undefined ? source : addObject(source, key, stored as unknown as KubernetesObject);
  const pipeline = await createPipeline({ webhooks, cluster, observer, reconcile: false, watchdog: true }).catch(
    async (error: unknown) => {
      await close();
      throw error;
    },
  );
  return {
    selects: (variant) =>
      [...pipeline.reviewers.values()].some(({ endpoint }) =>
        endpoint.rules.some((rule) => matchesRule(rule, getAttributes(variant))),
      ),
    // A variant has the built-in defaults already, and can have `null` in a field on purpose.
    async send(variant) {
      const sent = withSchemaDefaults(variant, definition);
      return (await traceRequest(pipeline, variant, { namespaceLabels, sent })).result;
    },
    async sendToMutators(variant) {
      const sent = withSchemaDefaults(variant, definition);
      return toRecord((await sendRequest(pipeline, "mutate", sent, namespaceLabels)).responses).errors;
    },
    async close() {
      // The case itself reports an error of the plugin's `close`.
      await pipeline.close().catch(() => {});
      await close();
    },
  };
}

/** Adds an object to the results of `get` and `list`. The author's cluster can be a real one, so nothing is written to it. */
function addObject(source: ClusterSource, key: string, object: KubernetesObject): ClusterSource {
  if (typeof source === "function") {
    return async (...args) => addObject(await source(...args), key, object) as ClusterConnection;
  }
  const { name, namespace } = object.metadata;
  const includes = (resource: string, options?: { namespace?: string | undefined }) =>
    resource === key && (options?.namespace || namespace) === namespace;
  const reads: Pick<ClusterConnection, "get" | "list"> = {
    get: async (resource, wanted, options) =>
      includes(resource, options) && wanted === name ? object : source.get(resource, wanted, options),
    async list(resource, options) {
      const list = await source.list(resource, options);
      if (!includes(resource, options)) return list;
      const others = list.items.filter(({ metadata }) => metadata.name !== name || metadata.namespace !== namespace);
      return { ...list, items: [...others, object] };
    },
  };
  return new Proxy(source, {
    get(target, property) {
      const member: unknown =
        property === "get" || property === "list" ? reads[property] : Reflect.get(target, property);
      return typeof member === "function" ? (member.bind(target) as unknown) : member;
    },
  });
}
