// Reviews as kube-apiserver sends them, and plugins for them.

import { type Logger, silentLogger } from "../src/diagnostics/logger.ts";
import { createScopedCluster } from "../src/features/cluster/scoped-cluster.ts";
import type { AdmissionRequest, AdmissionReviewVersion } from "../src/k8s/admission-review.ts";
import { type AnyReads, definePlugin, type Plugin, type ReviewContext } from "../src/plugin/define-plugin.ts";
import type { HandlerObserver } from "../src/review/handler/review-scope.ts";
import type { Outcome } from "../src/review/outcome.ts";
import type { ReviewOptions } from "../src/review/reviewer.ts";
import { createPipeline } from "../src/server/pipeline.ts";
import type { Phase } from "../src/webhook/endpoint.ts";
import { loadWebhooks } from "../src/webhook/load-webhooks.ts";
import type { PluginEntry, WebhookOptions } from "../src/webhook/options.ts";
import type { RunningPlugin } from "../src/webhook/running-plugin.ts";

/** Returns an admission request in which the user `alice` creates a pod. `overrides` replaces fields of the request. */
export function podRequest(overrides: Partial<AdmissionRequest> = {}): AdmissionRequest {
  return {
    uid: "99bf802d-656c-46d4-af8d-5e93800e93f1",
    kind: { group: "", version: "v1", kind: "Pod" },
    resource: { group: "", version: "v1", resource: "pods" },
    requestKind: { group: "", version: "v1", kind: "Pod" },
    requestResource: { group: "", version: "v1", resource: "pods" },
    name: "web",
    namespace: "default",
    operation: "CREATE",
    userInfo: { username: "alice", groups: ["system:authenticated"] },
    object: {
      apiVersion: "v1",
      kind: "Pod",
      metadata: { name: "web", labels: { app: "web" } },
      spec: { containers: [{ name: "main", image: "nginx" }] },
    },
    oldObject: null,
    dryRun: false,
    options: { apiVersion: "meta.k8s.io/v1", kind: "CreateOptions" },
    ...overrides,
  };
}

/** The API group and the resource of each kind. The core group is empty. */
const WORKLOAD_RESOURCES = {
  Deployment: "apps/deployments",
  StatefulSet: "apps/statefulsets",
  DaemonSet: "apps/daemonsets",
  ReplicaSet: "apps/replicasets",
  ReplicationController: "/replicationcontrollers",
  Job: "batch/jobs",
  CronJob: "batch/cronjobs",
};

/**
 * Returns an admission request that creates a workload, such as a Deployment, with the name `web`. `overrides` replaces
 * fields of the request.
 */
export function createWorkloadRequest(
  kind: keyof typeof WORKLOAD_RESOURCES,
  overrides: Partial<AdmissionRequest> = {},
): AdmissionRequest {
  const [group = "", resource = ""] = WORKLOAD_RESOURCES[kind].split("/");
  const template = {
    metadata: { labels: { app: "web" } },
    spec: { containers: [{ name: "main", image: "nginx" }] },
  };
  return podRequest({
    kind: { group, version: "v1", kind },
    resource: { group, version: "v1", resource },
    object: {
      apiVersion: group === "" ? "v1" : `${group}/v1`,
      kind,
      metadata: { name: "web" },
      spec: kind === "CronJob" ? { jobTemplate: { spec: { template } } } : { template },
    },
    ...overrides,
  });
}

/** Returns an AdmissionReview as JSON text. By default, its request creates a pod. */
export function createReview(
  request: Partial<AdmissionRequest> = {},
  apiVersion: AdmissionReviewVersion = "admission.k8s.io/v1",
): string {
  return JSON.stringify({ apiVersion, kind: "AdmissionReview", request: podRequest(request) });
}

/** Simplified type of a pod, for plugins in tests. */
export interface PodDraft {
  metadata: { labels: Record<string, string>; annotations?: Record<string, string> };
  spec: { containers: Record<string, unknown>[]; [key: string]: unknown };
  [key: string]: unknown;
}

/** Simplified type of an admission request, for plugins in tests. */
export interface TestRequest {
  readonly object: PodDraft;
  readonly oldObject: PodDraft | null;
  readonly [key: string]: unknown;
}

export type Handler = (
  request: TestRequest,
  context: ReviewContext<unknown, unknown, Record<string, unknown>>,
) => unknown;

/** Handlers and settings of a plugin that the function `plugin` creates for a test. */
export interface PluginParts {
  mutate?: Handler;
  validate?: Handler;
  setup?: (context: unknown) => unknown;
  ready?: (state: unknown) => unknown;
  close?: (state: unknown) => unknown;
  reads?: AnyReads;
  writes?: Readonly<Record<string, readonly string[]>>;
  /** @default "None" */
  sideEffects?: string;
}

const on = { "v1/pods": ["CREATE", "UPDATE"] };

/** Creates a plugin for tests. The plugin reviews the creation and update of pods. */
export function plugin(name: string, { mutate, validate, sideEffects = "None", ...parts }: PluginParts): Plugin {
  const definition = {
    name,
    ...parts,
    ...(mutate && { mutate: { on, sideEffects, handle: mutate } }),
    ...(validate && { validate: { on, sideEffects, handle: validate } }),
  };
  return definePlugin(definition as never)();
}

/** Reviews one request in one phase of a webhook. Its plugins are closed afterwards. */
export async function reviewWith(
  phase: Phase,
  webhook: WebhookOptions | WebhookOptions["plugins"],
  overrides: Partial<AdmissionRequest> = {},
  reviewOptions?: ReviewOptions,
): Promise<Outcome> {
  const options = "plugins" in webhook ? webhook : { plugins: webhook };
  const pipeline = await createPipeline({ webhooks: { "pods.example.com": options } });
  const reviewer = pipeline.reviewers.get(`/${phase}/pods.example.com`);
  if (reviewer === undefined) throw new Error(`no plugin for ${phase}`);
  const outcome = await reviewer.review(podRequest(overrides), reviewOptions);
  await pipeline.close();
  return outcome;
}

/** Events that `observer` has recorded in a test, such as a plugin's calls after the end of its handler. */
export interface RecordingObserver {
  readonly observer: HandlerObserver;
  /** The names of the plugins whose handlers have ended. */
  readonly steps: string[];
  /** Calls after the end of a review, such as `my-plugin deny`. */
  readonly late: string[];
}

export function createRecordingObserver(): RecordingObserver {
  const steps: string[] = [];
  const late: string[] = [];
  const observer: HandlerObserver = {
    handlerEnded: ({ name }) => void steps.push(name),
    callAfterEnd: ({ name }, verb) => void late.push(`${name} ${verb}`),
  };
  return { observer, steps, late };
}

/** Loads plugins as a server does, and makes them runnable without their `setup`, a cluster or any guards. */
export async function loadPlugins(
  plugins: readonly (Plugin | PluginEntry)[],
  log: Logger = silentLogger,
): Promise<readonly RunningPlugin[]> {
  const [webhook] = await loadWebhooks({ "pods.example.com": { plugins } }, log);
  return (webhook?.plugins ?? []).map((loaded) => ({
    ...loaded,
    state: undefined,
    connect: undefined,
    run: (code) => code(),
    openCluster: createScopedCluster(loaded.name, loaded.access, undefined),
  }));
}
