import { setTimeout as delay } from "node:timers/promises";
import { inspect } from "node:util";
import {
  type ClusterConnection,
  ClusterError,
  type KubernetesObject,
  type Logger,
  type WebhookOptions,
} from "@gatewright/core";
import {
  ACCESS_REVIEWS,
  type AdmissionObject,
  createPipeline,
  createPod,
  describeServer,
  type Enforcement,
  formatDenial,
  isCustomGroup,
  type Pipeline,
} from "@gatewright/core/internal";
import { parseHooks, indexClusterObjects } from "@gatewright/doctor/model";
import { CommandError, exitCodes } from "../terminal/errors.ts";
import type { Print } from "../terminal/progress.ts";
import { formatPatch } from "../review/to-messages.ts";
import {
  createRequest,
  createRequestReview,
  type RequestReviewOptions,
  type WebhookCall,
  withoutServerFields,
} from "../review/review-request.ts";
import { creationRules, getEnforcement, getResources, selectWebhooks } from "./select-webhooks.ts";

/** Objects of one workload that a plugin denies for the same reason. */
export interface Violation {
  readonly plugin: string;
  /** With `warn` or `audit`, the plugin does not deny the objects yet. */
  readonly enforcement: Enforcement;
  /** Empty for objects without a namespace. */
  readonly namespace: string;
  /** `Deployment/web`. Without a controller, the object itself. */
  readonly owner: string;
  readonly message: string;
  /** `Pod/web-1-a` */
  readonly objects: string[];
}

/** Workloads whose new Pods a plugin would change in the same way. */
export interface PodChange {
  /** Several plugins of one webhook are separated by commas. */
  readonly plugin: string;
  /** `spec.securityContext.runAsUser: 1234` */
  readonly change: string;
  /** `shop/Deployment/web` */
  readonly workloads: string[];
}

/** Objects for which a plugin returned the same warning. */
export interface ScanWarning {
  readonly plugin: string;
  readonly message: string;
  /** `shop/Pod/web-1-a` */
  readonly objects: string[];
}

/** Objects that a plugin could not check for the same reason. */
export interface ScanError {
  readonly plugin: string;
  readonly message: string;
  readonly objects: string[];
}

export interface ScanReport {
  /** Number of objects that at least one webhook would receive. */
  readonly checked: number;
  readonly violations: readonly Violation[];
  readonly podChanges: readonly PodChange[];
  readonly errors: readonly ScanError[];
  readonly warnings: readonly ScanWarning[];
  /** Plugins that did not run, because they have a controller. */
  readonly pluginsWithController: readonly string[];
}

export interface ScanOptions {
  readonly webhooks: Readonly<Record<string, WebhookOptions>>;
  /** The webhook configurations of `webhooks`. */
  readonly configurations: readonly KubernetesObject[];
  /** Scans only this namespace. @default all namespaces, and cluster-scoped objects */
  readonly namespace?: string | undefined;
  readonly say: Print;
  /** For the log lines of plugins. @default none */
  readonly log?: Logger;
}

const PODS = "v1/pods";
/** Workloads that can exist without Pods, such as a Deployment with 0 replicas. */
const WORKLOADS = [
  ...["apps/v1/deployments", "apps/v1/statefulsets", "apps/v1/daemonsets"],
  "batch/v1/cronjobs",
];

// Time limit for each page of a list. An API server under load can need minutes.
const LIST_TIMEOUT_MS = 300_000;
const READY_TIMEOUT_MS = 30_000;

/**
 * Runs the plugins for existing objects of a cluster, as if each object were created again. Writes nothing to the
 * cluster.
 *
 * @throws ClusterError if the objects cannot be read
 * @throws CommandError if the namespace does not exist
 */
export async function scanCluster(
  connection: ClusterConnection,
  options: ScanOptions,
): Promise<ScanReport> {
  const { webhooks, namespace } = options;
  const { selected, pluginsWithController } = await selectWebhooks(webhooks);
  const rules =
    Object.keys(selected).length === 0
      ? []
      : creationRules(await describeServer({ webhooks: selected }));
  const read = async (resource: string, within?: string) => {
    options.say(`reading ${resource}`);
    const limits = { namespace: within, timeoutMs: LIST_TIMEOUT_MS };
    return (await connection.list(resource, limits)).items;
  };
  const namespaces =
    namespace === undefined
      ? await read("v1/namespaces")
      : [await existingNamespace(connection, namespace)];
  const hasCustom = rules.some((rule) =>
    rule.apiGroups.some((one) => one === "*" || isCustomGroup(one)),
  );
  const definitions = hasCustom
    ? await read("apiextensions.k8s.io/v1/customresourcedefinitions")
    : [];
  const objects = [...namespaces, ...definitions].map((object) => ({ object }));
  const clusterObjects = indexClusterObjects({ objects, complete: true });
  const findings = createFindings(webhooks);
  if (rules.length > 0) {
    const cluster = readOnly(connection);
    const pipeline = await createPipeline({
      ...{ webhooks: selected, cluster, reconcile: false },
      ...(options.log && { log: options.log }),
    });
    try {
      const resources = getResources(rules, clusterObjects, namespace);
      const username = await connection.username();
      await untilReady(pipeline, options.say);
      await checkObjects({
        ...options,
        pipeline,
        objects: clusterObjects,
        username,
        resources,
        read,
        findings,
      });
    } finally {
      await pipeline.close();
    }
  }
  return { ...findings.report(), pluginsWithController };
}

async function existingNamespace(
  { get }: Pick<ClusterConnection, "get">,
  name: string,
): Promise<KubernetesObject> {
  const found = await get("v1/namespaces", name);
  if (found !== undefined) return found;
  throw new CommandError(`the namespace "${name}" does not exist`, exitCodes.wrongUsage);
}

interface ObjectsToCheck extends ScanOptions, Pick<RequestReviewOptions, "objects"> {
  readonly pipeline: Pipeline;
  /** User name in the requests that the plugins receive. */
  readonly username: string;
  readonly resources: ReadonlySet<string>;
  read(resource: string, namespace?: string): Promise<readonly KubernetesObject[]>;
  readonly findings: Findings;
}

async function checkObjects(options: ObjectsToCheck): Promise<void> {
  const { configurations, namespace, say, username, resources, read, findings } = options;
  const hooks = parseHooks(configurations.map((object) => ({ object })));
  const reviewers = [...options.pipeline.reviewers.values()];
  const review = createRequestReview({ ...options, reviewers, hooks });
  const userInfo = { username, groups: ["system:authenticated"] };
  const check = async (object: KubernetesObject, created: string, next: KubernetesObject) => {
    const request = createRequest({
      ...{ operation: "CREATE", resource: created },
      userInfo: getKubelet(next) ?? userInfo,
      ...{ object: withoutServerFields(next), oldObject: null },
    });
    const { calls } = await review(request);
    if (calls.length > 0) findings.add(object, calls, created === PODS);
  };
  const readAll = async function* (resource: string) {
    const existing = await read(resource, namespace).catch(ignoreNotServed);
    for (const [index, object] of existing.entries()) {
      if (index % 1000 === 999) say(`checked ${index + 1} of ${existing.length} ${resource}`);
      if (object.metadata?.deletionTimestamp === undefined) yield object;
    }
  };
  const getId = (object: KubernetesObject) => `${object.metadata?.namespace}/${findOwner(object)}`;
  const withPods = new Set<string>();
  for (const resource of resources) {
    for await (const object of readAll(resource)) {
      if (resource === PODS) withPods.add(getId(object));
      await check(object, resource, object);
    }
  }
  for (const resource of resources.has(PODS) ? WORKLOADS : []) {
    for await (const workload of readAll(resource)) {
      if (withPods.has(getId(workload))) continue;
      const pod = createPod(workload as unknown as AdmissionObject);
      await check(workload, PODS, pod as unknown as KubernetesObject);
    }
  }
}

/** Returns the user that creates the mirror Pod of a static Pod. */
function getKubelet({ metadata, ...pod }: KubernetesObject) {
  if (metadata?.annotations?.["kubernetes.io/config.mirror"] === undefined) return undefined;
  const { nodeName } = (pod as { spec?: { nodeName?: string } }).spec ?? {};
  return { username: `system:node:${nodeName}`, groups: ["system:nodes", "system:authenticated"] };
}

/** Returns the workload that an object belongs to, such as `Deployment/web`. Without one, returns the object. */
function findOwner({ kind, metadata = {} }: KubernetesObject): string {
  const { name = "", labels } = metadata;
  const references = (metadata["ownerReferences"] ?? []) as readonly OwnerReference[];
  const owner = references.find(({ controller }) => controller === true) ?? { kind, name };
  // A Deployment adds the hash of its Pod template to the name of a ReplicaSet, and a CronJob adds a time to its Jobs.
  const hash = `-${labels?.["pod-template-hash"]}`;
  if (owner.kind === "ReplicaSet" && owner.name.endsWith(hash)) {
    return `Deployment/${owner.name.slice(0, -hash.length)}`;
  }
  const cronJob = owner.kind === "Job" ? /^(.+)-\d{8,}$/.exec(owner.name)?.[1] : undefined;
  return cronJob === undefined ? `${owner.kind}/${owner.name}` : `CronJob/${cronJob}`;
}

interface OwnerReference {
  readonly kind: string;
  readonly name: string;
  readonly controller?: boolean;
}

/** Returns an empty list for a resource that this version of Kubernetes does not have (404). */
function ignoreNotServed(error: unknown): readonly KubernetesObject[] {
  if (error instanceof ClusterError && error.status === 404) return [];
  throw error;
}

/** Returns a connection that rejects all writes, so that plugins cannot change the cluster. */
function readOnly(connection: ClusterConnection): ClusterConnection {
  const refuse = () => Promise.reject(new Error("gatewright review --cluster writes nothing"));
  // The API server does not store the SubjectAccessReviews of `context.can`.
  const create: ClusterConnection["create"] = (resource, ...call) =>
    resource === ACCESS_REVIEWS ? connection.create(resource, ...call) : refuse();
  return { ...connection, create, update: refuse, apply: refuse, delete: refuse };
}

/** Waits until the plugins have filled their caches. Otherwise, they would call the API server for each object. */
async function untilReady(pipeline: Pipeline, say: Print): Promise<void> {
  const until = performance.now() + READY_TIMEOUT_MS;
  for (;;) {
    const unready = await pipeline.unready();
    if (unready.length === 0 || performance.now() > until) return;
    say(`waiting for ${unready.join(", ")}`);
    await delay(50);
  }
}

type Findings = ReturnType<typeof createFindings>;

/** Collects the results of plugins for the report of `gatewright review --cluster`, and combines equal ones. */
function createFindings(webhooks: ScanOptions["webhooks"]) {
  const violations = new Map<string, Violation>();
  const podChanges = new Map<string, PodChange>();
  const errors = new Map<string, ScanError>();
  const warnings = new Map<string, ScanWarning>();
  let checked = 0;
  return {
    add(object: KubernetesObject, calls: readonly WebhookCall[], isPod: boolean): void {
      checked++;
      const { name = "", namespace = "" } = object.metadata ?? {};
      const label = `${object.kind}/${name}`;
      const owner = findOwner(object);
      const place = (one: string) => (namespace === "" ? one : `${namespace}/${one}`);
      for (const { outcome, endpoint } of calls) {
        for (const denial of outcome.denials) {
          const { plugin } = denial;
          const enforcement = getEnforcement(webhooks, endpoint.name, plugin);
          const message = formatDenial(denial);
          const violation = { plugin, enforcement, namespace, owner, message, objects: [] };
          addOnce(known(violations, violation).objects, label);
        }
        for (const { plugin, cause } of outcome.errors) {
          const message = cause instanceof Error ? cause.message : inspect(cause);
          known(errors, { plugin, message, objects: [] }).objects.push(place(label));
        }
        for (const warning of outcome.warnedBy ?? []) {
          addOnce(known(warnings, { ...warning, objects: [] }).objects, place(label));
        }
        if (!isPod || outcome.patch.length === 0) continue;
        const plugin = (outcome.changedBy ?? []).join(", ");
        const change = formatPatch(outcome.patch);
        addOnce(known(podChanges, { plugin, change, workloads: [] }).workloads, place(owner));
      }
    },
    report: () => ({
      checked,
      violations: [...violations].toSorted(([a], [b]) => (a < b ? -1 : 1)).map(([, one]) => one),
      podChanges: [...podChanges.values()],
      errors: [...errors.values()],
      warnings: [...warnings.values()],
    }),
  };
}

function addOnce(list: string[], text: string): void {
  if (!list.includes(text)) list.push(text);
}

/** Returns the entry with the same problem as `added`. If there is no such entry, stores and returns `added`. */
function known<T>(entries: Map<string, T>, added: T): T {
  const key = JSON.stringify(added);
  const found = entries.get(key) ?? added;
  entries.set(key, found);
  return found;
}
