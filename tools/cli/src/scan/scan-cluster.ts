import { setTimeout as delay } from "node:timers/promises";
import {
  type AdmissionObject,
  type ClusterConnection,
  type Conversion,
  describeServer,
  type Enforcement,
  type KubernetesObject,
  type Logger,
  type WebhookOptions,
} from "@gatewright/core";
import { ACCESS_REVIEWS } from "@gatewright/core/cluster";
import { createPod, createRequest, findWorkload, isCustomGroup } from "@gatewright/core/k8s";
import { indexClusterObjects, parseInterceptors } from "@gatewright/simulator";
import { createsPods, createTemplateIndex, WORKLOADS } from "./future-pods.ts";
import { listInPages } from "./list-in-pages.ts";
import { creationRules, getResources, selectWebhooks } from "./select-webhooks.ts";
import { withoutServerFields } from "./server-fields.ts";
import { type Finding, type Reviews, startReviews } from "./start-reviews.ts";

/** Objects of one workload that a plugin denies for the same reason. */
export interface Violation {
  readonly plugin: string;
  /** With `warn` or `audit`, the objects would be denied if this plugin were enforced, and no other changed. */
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

/** A resource whose objects were not checked, or only some of them. */
export interface UnlistedResource {
  /** `example.com/v1/widgets` */
  readonly resource: string;
  readonly message: string;
}

/** The results of `scanCluster`, grouped by plugin and message. */
export interface ScanReport {
  /** Number of objects that at least one webhook would receive. */
  readonly checked: number;
  readonly violations: readonly Violation[];
  readonly podChanges: readonly PodChange[];
  readonly errors: readonly ScanError[];
  readonly warnings: readonly ScanWarning[];
  /** Plugins that did not run, because they have a controller. */
  readonly pluginsWithController: readonly string[];
  readonly unlisted: readonly UnlistedResource[];
}

/** Selects the plugins that `scanCluster` runs, and the objects that they get. */
export interface ScanOptions {
  readonly webhooks: Readonly<Record<string, WebhookOptions>>;
  /** The webhook configurations of `webhooks`. */
  readonly configurations: readonly KubernetesObject[];
  /** For plugins that select different versions of one resource. @default none */
  readonly conversions?: readonly Conversion[] | undefined;
  /** What plugins get from `cluster.namespace` and `cluster.username()`. @default the connection's values */
  readonly server?: { readonly namespace: string; readonly username: string };
  /** Scans only this namespace. @default all namespaces, and cluster-scoped objects */
  readonly namespace?: string | undefined;
  readonly showProgress: (line: string) => void;
  /** For the log lines of plugins. @default none */
  readonly log?: Logger;
  /** Terminates handlers that block the event loop. @default false */
  readonly watchdog?: boolean;
}

/**
 * Receives the results for one object, or undefined if no webhook receives the object. For a workload, they can be the
 * results for a new Pod.
 */
type OnReview = (object: KubernetesObject, findings: readonly Finding[] | undefined, isPod: boolean) => void;

const PODS = "v1/pods";

const READY_TIMEOUT_MS = 30_000;
/** Every cache is unready while it fills, so the reasons are only shown after this time. */
const WARM_UP_MS = 10_000;

/**
 * Runs the plugins for existing objects of a cluster, as if each object were created again. Writes nothing to the
 * cluster, and holds only one page of objects in memory at a time.
 *
 * @throws ClusterError if the namespaces cannot be read
 * @throws Error if the namespace does not exist
 */
export async function scanCluster(connection: ClusterConnection, options: ScanOptions): Promise<ScanReport> {
  const findings = createFindings();
  const { webhooks, namespace } = options;
  const { selected, pluginsWithController } = await selectWebhooks(webhooks);
  const rules = Object.keys(selected).length === 0 ? [] : creationRules(await describeServer({ webhooks: selected }));
  const list = (resource: string, within?: string) => {
    options.showProgress(`reading ${resource}`);
    return listInPages(connection, resource, { namespace: within });
  };
  const unlisted = new Map<string, UnlistedResource>();
  // One resource must not stop the others, for example if its conversion webhook is down.
  const read = async function* (resource: string, within?: string) {
    try {
      yield* list(resource, within);
    } catch (error) {
      unlisted.set(resource, { resource, message: (error as Error).message });
    }
  };
  const namespaces =
    namespace === undefined
      ? await collectWithoutDetails(list("v1/namespaces"))
      : [await existingNamespace(connection, namespace)];
  const hasCustom = rules.some((rule) => rule.apiGroups.some((group) => group === "*" || isCustomGroup(group)));
  const definitions = hasCustom
    ? await collectWithoutDetails(read("apiextensions.k8s.io/v1/customresourcedefinitions"))
    : [];
  const objects = [...namespaces, ...definitions].map((object) => ({ object }));
  const clusterObjects = indexClusterObjects({ objects, complete: true });
  if (rules.length > 0) {
    const interceptors = parseInterceptors(options.configurations.map((object) => ({ object })));
    // Plugins also see the selectors of webhooks that aren't part of the scan.
    const otherNamespaceSelectors = Object.fromEntries(
      Object.entries(webhooks).flatMap(([name, { namespaceSelector }]) =>
        namespaceSelector === undefined ? [] : [[name, namespaceSelector]],
      ),
    );
    const reviews = await startReviews(
      selected,
      {
        cluster: readOnly(connection, options),
        otherNamespaceSelectors,
        watchdog: options.watchdog,
        ...(options.log && { log: options.log }),
      },
      { interceptors, objects: clusterObjects, conversions: options.conversions },
    );
    try {
      const resources = getResources(rules, clusterObjects, namespace);
      const username = await connection.username();
      await untilReady(reviews, options);
      await checkObjects({ ...options, reviews, username, resources, read, onReview: findings.add });
    } finally {
      await reviews.close();
    }
  }
  return { ...findings.report(), pluginsWithController, unlisted: [...unlisted.values()] };
}

async function collectWithoutDetails(objects: AsyncIterable<KubernetesObject>): Promise<KubernetesObject[]> {
  const found: KubernetesObject[] = [];
  for await (const object of objects) found.push(withoutDetails(object));
  return found;
}

/** Returns a Namespace or a CustomResourceDefinition without its large fields, which select no webhooks. */
function withoutDetails({ metadata, ...object }: KubernetesObject): KubernetesObject {
  const { name = "", labels = {} } = metadata ?? {};
  const spec = object.spec as { versions?: readonly object[] } | undefined;
  const versions = spec?.versions?.map((version) => ({ ...version, schema: undefined }));
  return { ...object, metadata: { name, labels }, spec: { ...spec, versions } };
}

async function existingNamespace(connection: ClusterConnection, name: string): Promise<KubernetesObject> {
  const found = await connection.get("v1/namespaces", name);
  if (found !== undefined) return found;
  throw new Error(`the namespace "${name}" does not exist`);
}

interface ObjectsToCheck extends ScanOptions {
  readonly reviews: Reviews;
  /** User name in the requests that the plugins receive. */
  readonly username: string;
  readonly resources: ReadonlySet<string>;
  read(resource: string, namespace?: string): AsyncIterable<KubernetesObject>;
  readonly onReview: OnReview;
}

async function checkObjects(options: ObjectsToCheck): Promise<void> {
  const { namespace, showProgress, reviews, username, resources, read, onReview } = options;
  const userInfo = { username, groups: ["system:authenticated"] };
  const check = async (object: KubernetesObject, created: string, next: KubernetesObject) => {
    const request = createRequest({
      operation: "CREATE",
      resource: created,
      userInfo: getKubelet(next) ?? userInfo,
      object: withoutServerFields(next),
      oldObject: null,
    });
    onReview(object, await reviews.review(request), created === PODS);
  };
  const readAll = async function* (resource: string) {
    let count = 0;
    for await (const object of read(resource, namespace)) {
      if (++count % 1000 === 0) showProgress(`checked ${count} ${resource}`);
      if (object.metadata?.deletionTimestamp === undefined) yield object;
    }
  };
  const templates = createTemplateIndex();
  for (const resource of resources.has(PODS) ? WORKLOADS : []) {
    for await (const workload of readAll(resource)) {
      if (!createsPods(workload)) continue;
      const pod = createPod(workload as unknown as AdmissionObject) as unknown as KubernetesObject;
      templates.add(workload, pod);
      // The results name the workload, and not an operator's object that owns it.
      const metadata = { ...workload.metadata, ownerReferences: [] };
      await check({ ...workload, metadata }, PODS, pod);
    }
  }
  for (const resource of resources) {
    for await (const object of readAll(resource)) {
      if (resource === PODS && !templates.needsReview(object, getOwner(object))) continue;
      await check(object, resource, object);
    }
  }
}

/** Returns the user that creates the mirror Pod of a static Pod. */
function getKubelet({ metadata, ...pod }: KubernetesObject) {
  if (metadata?.annotations?.["kubernetes.io/config.mirror"] === undefined) return undefined;
  const { nodeName } = (pod as { spec?: { nodeName?: string } }).spec ?? {};
  return { username: `system:node:${nodeName}`, groups: ["system:nodes", "system:authenticated"] };
}

function formatOwner(object: KubernetesObject): string {
  const { kind, name } = getOwner(object);
  return `${kind}/${name}`;
}

/** Returns the workload that an object belongs to, such as a Deployment. Without one, returns the object. */
function getOwner(object: KubernetesObject): { apiVersion: string; kind: string; name: string } {
  const workload = findWorkload({ object: object as unknown as AdmissionObject, oldObject: null });
  const { apiVersion = "", kind, name = "" } = workload ?? { ...object, name: object.metadata?.name };
  return { apiVersion, kind, name };
}

/** Returns a connection that rejects all writes, so that plugins cannot change the cluster. */
function readOnly(connection: ClusterConnection, { server }: ScanOptions): ClusterConnection {
  const reject = () => Promise.reject(new Error("gatewright review --cluster is read-only"));
  return {
    url: connection.url,
    namespace: server?.namespace ?? connection.namespace,
    username: async (...call) => server?.username ?? connection.username(...call),
    listResources: (...call) => connection.listResources(...call),
    get: (...call) => connection.get(...call),
    list: (...call) => connection.list(...call),
    watch: (...call) => connection.watch(...call),
    // The API server does not store the SubjectAccessReviews of `context.can`.
    create: (resource, ...call) => (resource === ACCESS_REVIEWS ? connection.create(resource, ...call) : reject()),
    update: reject,
    apply: reject,
    delete: reject,
    close: () => connection.close(),
  };
}

/** Waits until the plugins have filled their caches. Otherwise, they would call the API server for each object. */
async function untilReady(reviews: Reviews, { showProgress }: ScanOptions): Promise<void> {
  const startedAt = performance.now();
  for (;;) {
    const unready = await reviews.unready();
    const elapsed = performance.now() - startedAt;
    if (unready.length === 0 || elapsed > READY_TIMEOUT_MS) return;
    showProgress(`waiting for ${elapsed < WARM_UP_MS ? "the plugins to become ready" : unready.join(", ")}`);
    await delay(50);
  }
}

/** Collects the results of plugins for the report of `gatewright review --cluster`, and combines equal ones. */
function createFindings() {
  const violations = new Map<string, Violation>();
  const podChanges = new Map<string, PodChange>();
  const errors = new Map<string, ScanError>();
  const warnings = new Map<string, ScanWarning>();
  let checked = 0;
  return {
    add(object: KubernetesObject, findings: readonly Finding[] | undefined, isPod: boolean): void {
      if (findings === undefined) return;
      checked++;
      const { name = "", namespace = "" } = object.metadata ?? {};
      const label = `${object.kind}/${name}`;
      const owner = formatOwner(object);
      const place = (objectName: string) => (namespace === "" ? objectName : `${namespace}/${objectName}`);
      for (const { kind, plugin, enforcement, message } of findings) {
        if (kind === "denial") {
          addOnce(known(violations, { plugin, enforcement, namespace, owner, message, objects: [] }).objects, label);
        } else if (kind === "error") {
          known(errors, { plugin, message, objects: [] }).objects.push(place(label));
        } else if (kind === "warning") {
          addOnce(known(warnings, { plugin, message, objects: [] }).objects, place(label));
        } else if (isPod) {
          addOnce(known(podChanges, { plugin, change: message, workloads: [] }).workloads, place(owner));
        }
      }
    },
    report: () => ({
      checked,
      violations: [...violations].toSorted(([a], [b]) => (a < b ? -1 : 1)).map(([, violation]) => violation),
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
