import type {
  AdmissionObject,
  AdmissionRequest,
  AdmissionStatus,
  ClusterSource,
  Conversion,
  KubernetesObject,
  Plugin,
  PluginEntry,
  ServiceMock,
  WebhookOptions,
} from "@gatewright/core";
import { isPlugin } from "@gatewright/core/config";
import { isCustomGroup, NAME_LABEL } from "@gatewright/core/k8s";
import { type HandlerObserver, type Pipeline, startPipeline } from "@gatewright/core/review";
import { createFakeCluster } from "@gatewright/simulator/cluster";
import { CallDelayer } from "./call-delayer.ts";
import { findDefinition, withDefaults } from "./defaults.ts";
import { replayChange } from "./replay-change.ts";
import { type AdmissionRecord, getRejection, toAdmissionRecord } from "./result.ts";
import { sendRequest, type WebhookResult } from "./send-request.ts";
import { withMocks } from "./service-mocks.ts";

/** Name of the webhook in which `admit` runs a plugin that has no webhook. */
export const PLUGINS_WEBHOOK = "plugins.gatewright.dev";

/** A webhook that the API server would skip for a request. */
export interface SkippedWebhook {
  readonly webhook: string;
  readonly phase: "mutate" | "validate";
  /** The field of the registered webhook that excludes the request. */
  readonly field: "rules" | "namespaceSelector" | "objectSelector" | "matchConditions";
  /** A readable explanation, such as `the objectSelector "app in (web)" excludes the labels of the object`. */
  readonly reason: string;
  /** The name of the match condition, or the label's key in the `namespaceSelector`. */
  readonly excludedBy: string | undefined;
}

/** The result of an admission request in a test: whether the request was allowed, and the object after mutation. */
export interface AdmissionResult extends AdmissionRecord {
  readonly allowed: boolean;
  /** The mutated object, without defaults or other fields that the API server adds, and without the changes that a
   * subresource doesn't keep. Null on DELETE. */
  readonly object: AdmissionObject | null;
  /** Why the request was rejected, including the `message` that the user sees. Undefined if it was allowed. */
  readonly status: AdmissionStatus | undefined;
  /**
   * The name of the webhook whose denial is in `status`. Undefined if the request was allowed or failed with an error.
   */
  readonly deniedBy: string | undefined;
  /** The webhooks that were skipped because of their rules, selectors, match conditions or default exclusions. */
  readonly skipped: readonly SkippedWebhook[];
}

/**
 * The webhooks that `admit` calls in a test, in one of three forms:
 * - webhooks as in the options of `createServer`, called in this order
 * - plugins, which run in one webhook with the name `plugins.gatewright.dev`
 * - a pipeline from `createPipeline`, which `admit` does not close
 */
export type AdmitTarget = Readonly<Record<string, WebhookOptions>> | readonly (Plugin | PluginEntry)[] | Pipeline;

/** Options for `admit`, which sends a request through webhooks in a test. */
export interface AdmitOptions {
  /**
   * The cluster for plugins with `reads` or `writes`: a connection, which stays open, or a function that creates one.
   * Not allowed with a pipeline, which has its own cluster.
   * @default an empty `createFakeCluster()`
   */
  cluster?: ClusterSource;
  /**
   * Mocks that replace these services in every plugin. Not allowed with a pipeline.
   * @default the `services` of each plugin's entry
   */
  services?: Readonly<Record<string, ServiceMock>>;
  /**
   * The labels of the request's namespace, which each webhook's `namespaceSelector` is matched against.
   * @default the labels of the Namespace in `cluster`; without such a Namespace, only the label with its name
   */
  namespaceLabels?: Readonly<Record<string, string>> | undefined;
  /**
   * The server's conversions, for plugins that use a different API version than the request.
   * @default only `apiVersion` changes
   */
  conversions?: readonly Conversion[] | undefined;
}

/**
 * Runs an admission request through webhooks the way kube-apiserver does, without needing an API server. It uses the
 * same code as the webhook server, apart from HTTP and TLS. Each call sets up and closes the plugins, unless you pass a
 * pipeline.
 *
 * A webhook is only called if its registration matches the request. For example, `kube-system` is excluded by default.
 * Webhooks receive the object with defaults applied, including a Pod's service account token volume. Validating
 * webhooks receive the mutated object, unless the API server would reject it first.
 *
 * @throws ConfigurationError, GatewrightError as `createServer` does at startup
 * @throws TypeError if a mock is missing or misspelled
 * @throws BadRequestError if a server would not accept `request`
 * @throws Error if only a cluster can evaluate a match condition, or if a conversion fails
 * @example
 * const { allowed, object } = await admit([runAsNonRoot()], creates(pod));
 */
export async function admit(
  webhooks: AdmitTarget,
  request: AdmissionRequest,
  options: AdmitOptions = {},
): Promise<AdmissionResult> {
  if (isSinglePlugin(webhooks)) {
    throw new TypeError("admit() cannot take a single plugin: put it in an array, as in admit([myPlugin()], request)");
  }
  if (isPipeline(webhooks)) {
    if (options.cluster !== undefined) {
      throw new TypeError(
        "admit() cannot take both a pipeline and a cluster: pass the cluster to createPipeline() instead",
      );
    }
    if (options.services !== undefined) {
      throw new TypeError(
        "admit() cannot take both a pipeline and services: list the plugin as { plugin, services } in createPipeline()",
      );
    }
    return (await traceRequest(webhooks, request, options)).result;
  }
  const webhooksByName = withMocks(
    isList(webhooks) ? { [PLUGINS_WEBHOOK]: { plugins: webhooks } } : webhooks,
    options.services,
  );
  const definition = await findDefinition(request, options.cluster);
  const { cluster, namespaceLabels, close } = await openCluster(webhooksByName, request, options);
  const delayer = new CallDelayer();
  const observer: HandlerObserver = { aroundHandler: ({ context }, next) => next(delayer.wrap(context)) };
  let pipeline: Pipeline | undefined;
  try {
    pipeline = await startPipeline({ webhooks: webhooksByName, cluster, reconcile: false }, { observer });
    return (await traceRequest(pipeline, request, { ...options, namespaceLabels, definition })).result;
  } finally {
    await pipeline?.close();
    await close();
  }
}

interface OpenedCluster extends Pick<AdmitOptions, "namespaceLabels"> {
  cluster: ClusterSource;
  /** Closes the connection, unless the caller owns it. Call this after closing the pipeline. */
  close(): Promise<void>;
}

/** Opens the cluster that the plugins use, and resolves the labels of the request's namespace. */
export async function openCluster(
  webhooks: Readonly<Record<string, WebhookOptions>>,
  { namespace: name, kind }: AdmissionRequest,
  { cluster, namespaceLabels }: { cluster?: ClusterSource | undefined } & Pick<AdmitOptions, "namespaceLabels">,
): Promise<OpenedCluster> {
  const noop = async () => {};
  if (cluster === undefined) {
    // Put the Namespace into the fake cluster, so that plugins and Pod template reviews read the same labels.
    const hasLabels = name && namespaceLabels && kind.kind !== "Namespace";
    const objects = hasLabels
      ? [{ apiVersion: "v1", kind: "Namespace", metadata: { name, labels: namespaceLabels } }]
      : [];
    return { cluster: () => createFakeCluster({ objects }), namespaceLabels, close: noop };
  }
  // Connect even if no plugin uses the cluster, because the webhooks exclude the connection's namespace.
  const connection = typeof cluster === "function" ? await cluster() : cluster;
  const close = connection === cluster ? noop : () => connection.close();
  if (!name || namespaceLabels || !Object.values(webhooks).some(selectsByLabels)) {
    return { cluster: connection, namespaceLabels, close };
  }
  const namespace = await connection.get("v1/namespaces", name).catch(async (error: unknown) => {
    await close();
    throw error;
  });
  return { cluster: connection, namespaceLabels: namespace?.metadata?.labels, close };
}

/** Returns whether a webhook's `namespaceSelector` needs more of a namespace than its name. */
function selectsByLabels({ namespaceSelector = {} }: WebhookOptions): boolean {
  const { matchLabels = {}, matchExpressions = [] } = namespaceSelector;
  const keys = [...Object.keys(matchLabels), ...matchExpressions.map(({ key }) => key)];
  return keys.some((key) => key !== NAME_LABEL);
}

/** Recognizes a plugin, its factory or its entry, which only a JavaScript caller can pass. */
function isSinglePlugin(target: object): boolean {
  return typeof target === "function" || isPlugin("plugin" in target ? target.plugin : target);
}

function isPipeline(webhooks: AdmitTarget): webhooks is Pipeline {
  return "reviewers" in webhooks && webhooks.reviewers instanceof Map;
}

function isList(webhooks: AdmitTarget): webhooks is readonly (Plugin | PluginEntry)[] {
  return Array.isArray(webhooks);
}

/** The result of a request, with the steps that `admit` does not return. */
export interface Trace {
  readonly result: AdmissionResult;
  /** The request as the first webhook gets it. */
  readonly sent: AdmissionRequest;
  /** The object after the mutating webhooks, with its default values. */
  readonly mutated: AdmissionObject | null;
  readonly responses: readonly WebhookResult[];
  /** The JSON pointers of the mutations that the request's subresource doesn't keep. */
  readonly discarded: readonly string[];
}

interface TraceOptions extends Omit<AdmitOptions, "cluster" | "services"> {
  /** The CustomResourceDefinition of the request's resource, for its default values and subresources. */
  definition?: KubernetesObject | undefined;
  /** The request as the first webhook gets it. @default the request with its default values */
  sent?: AdmissionRequest | undefined;
}

/** Sends a request through the mutating webhooks and then, unless it's rejected, through the validating ones. */
export async function traceRequest(
  pipeline: Pipeline,
  request: AdmissionRequest,
  { namespaceLabels, conversions, definition, sent = withDefaults(request, definition) }: TraceOptions,
): Promise<Trace> {
  const admission = await sendRequest(pipeline, sent, { namespaceLabels, conversions, definition });
  const { verdict, rejection, responses, skipped, discarded, object: mutated } = admission;

  // kube-apiserver returns the rejection that arrives first. To be deterministic, prefer a denial to an error.
  const denial = responses.find(({ response }) => response?.allowed === false);
  const status = rejection ?? (denial ? [denial] : responses).map(getRejection).find(Boolean);

  // Replay a custom resource's changes as one step, because webhooks may have received different versions of it. That's
  // safe because the API server adds nothing to it between calls.
  const changes =
    isCustomGroup(request.resource.group) || discarded.length > 0
      ? [{ before: sent.object, after: mutated }]
      : responses.filter(({ isRejection }) => !isRejection);
  // Leave out the defaults of `sent`.
  const object = changes.reduce(
    (written, { before, after }) => replayChange(written, before, after) as AdmissionObject | null,
    request.object,
  );
  const deniedBy = denial?.endpoint.name;
  const result = { allowed: verdict === "allowed", object, status, deniedBy, skipped, ...toAdmissionRecord(responses) };
  return { result, sent, mutated, responses, discarded };
}
