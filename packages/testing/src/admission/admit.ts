import type {
  AdmissionObject,
  AdmissionRequest,
  AdmissionStatus,
  ClusterSource,
  PatchOperation,
  Plugin,
  PluginEntry,
  WebhookOptions,
} from "@gatewright/core";
import { toValidatingRequest } from "@gatewright/core/k8s";
import { callMutatingWebhooks, createPipeline, type Pipeline, type Reviewer } from "@gatewright/core/review";
import { createFakeCluster } from "../fake-cluster/fake-cluster.ts";
import { callWebhook, type WebhookCall } from "./call-webhook.ts";
import { type AdmissionRecord, getRejection, toRecord } from "./result.ts";

/** The result of an admission request in a test: whether the request was allowed, and the object after mutation. */
export interface AdmissionResult extends AdmissionRecord {
  readonly allowed: boolean;
  /** The object after the mutating webhooks, without fields that the API server adds, such as `uid`. Null on DELETE. */
  readonly object: AdmissionObject | null;
  /** The reason for the rejection, with the `message` that the user reads. Undefined if the request is allowed. */
  readonly status: AdmissionStatus | undefined;
}

/**
 * The webhooks that `admit` calls in a test, in one of three forms:
 * - webhooks as in the options of `createServer`, called in this order
 * - plugins, which run in one webhook with the name `plugins.gatewright.dev`
 * - a pipeline from `createPipeline`, which `admit` does not close
 */
export type Webhooks = Readonly<Record<string, WebhookOptions>> | readonly (Plugin | PluginEntry)[] | Pipeline;

/** Options of `admit`, which sends a request through webhooks in a test. */
export interface AdmitOptions {
  /**
   * The cluster for plugins with `reads` or `writes`: a connection, which stays open, or a function that creates one.
   * Not allowed with a pipeline, which has its own cluster.
   * @default an empty `createFakeCluster()`
   */
  cluster?: ClusterSource;
}

/** Name of the webhook in which `admit` runs a plugin that has no webhook. */
export const PLUGINS_WEBHOOK = "plugins.gatewright.dev";

/**
 * Sends an admission request through webhooks as kube-apiserver does, but without an API server.
 * The validating webhooks get the object that the mutating webhooks have changed.
 * `admit` runs the code of the webhook server, except HTTP and TLS.
 *
 * @throws ConfigurationError, GatewrightError as `createServer` does at its start
 * @throws BadRequestError if a server would not accept `request`
 * @example
 * const { allowed, object } = await admit([runAsNonRoot()], creates(pod));
 */
export async function admit(
  webhooks: Webhooks,
  request: AdmissionRequest,
  { cluster }: AdmitOptions = {},
): Promise<AdmissionResult> {
  if (isPipeline(webhooks)) {
    if (cluster === undefined) return admitThrough(webhooks, request);
    throw new TypeError(
      "admit() cannot take both a pipeline and a cluster: pass the cluster to createPipeline() instead",
    );
  }
  const pipeline = await createPipeline({
    webhooks: isList(webhooks) ? { [PLUGINS_WEBHOOK]: { plugins: webhooks } } : webhooks,
    cluster: cluster ?? (() => createFakeCluster()),
    reconcile: false,
  });
  try {
    return await admitThrough(pipeline, request);
  } finally {
    await pipeline.close();
  }
}

function isPipeline(webhooks: Webhooks): webhooks is Pipeline {
  return "reviewers" in webhooks && webhooks.reviewers instanceof Map;
}

function isList(webhooks: Webhooks): webhooks is readonly (Plugin | PluginEntry)[] {
  return Array.isArray(webhooks);
}

async function admitThrough(pipeline: Pipeline, request: AdmissionRequest): Promise<AdmissionResult> {
  const { calls, object } = await callMutators(pipeline, request);
  let status = calls.map(getRejection).find((rejection) => rejection !== undefined);
  if (status === undefined) {
    const validated = toValidatingRequest({ ...request, object });
    const validators = [...pipeline.reviewers.values()].filter(({ endpoint }) => endpoint.phase === "validate");
    const answers = await Promise.all(validators.map((validator) => callWebhook(validator, validated)));
    calls.push(...answers);
    // kube-apiserver returns the rejection that arrives first. Here, denials come before errors.
    const denied = answers.filter(({ response }) => response?.allowed === false);
    status = [...denied, ...answers].map(getRejection).find((rejection) => rejection !== undefined);
  }
  return { allowed: status === undefined, object, status, ...toRecord(calls) };
}

/** Sends a request through the mutating webhooks only. */
export async function callMutators(
  { reviewers }: Pipeline,
  request: AdmissionRequest,
): Promise<{ calls: WebhookCall[]; object: AdmissionObject | null }> {
  const calls: WebhookCall[] = [];
  const mutate = async (reviewer: Reviewer, current: AdmissionRequest, reinvocation: boolean) => {
    const call = { ...(await callWebhook(reviewer, current)), reinvocation };
    calls.push(call);
    return getRejection(call) === undefined ? (call.patch as PatchOperation[]) : "rejected";
  };
  const { mutated } = await callMutatingWebhooks([...reviewers.values()], request, mutate);
  return { calls, object: mutated.object };
}
