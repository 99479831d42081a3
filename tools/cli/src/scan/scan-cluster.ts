import { setTimeout as delay } from "node:timers/promises";
import {
  type AdmissionRequest,
  type AroundHandler,
  type ClusterConnection,
  type Conversion,
  describeServer,
  type KubernetesObject,
  type Logger,
  type Rule,
  type WebhookOptions,
} from "@gatewright/core";
import { ACCESS_REVIEWS } from "@gatewright/core/cluster";
import { createPod, createRequest, isCustomGroup, type ServedResource } from "@gatewright/core/k8s";
import { asAdmissionObject, asKubernetesObject, type ClusterObjects, indexClusterObjects } from "@gatewright/simulator";
import { createProgressCounter } from "../terminal/progress.ts";
import { findSystemCreator } from "./find-system-creator.ts";
import { createsPods, TemplateIndex, WORKLOADS } from "./future-pods.ts";
import { listInPages, mergeLists } from "./list-in-pages.ts";
import { FindingsCollector, getOwner, type ScanReport, type UnlistedResource } from "./scan-report.ts";
import { discoverResources, getCreationRules, getResources, listGroups } from "./select-resources.ts";
import { selectWebhooks } from "./select-webhooks.ts";
import { withoutServerFields } from "./server-fields.ts";
import { type ScanReviewer, startReviews } from "./start-reviews.ts";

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
  readonly aroundHandler?: AroundHandler | undefined;
}

const PODS = "v1/pods";

const READY_TIMEOUT_MS = 30_000;
const READY_POLL_MS = 50;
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
  return new ClusterScan(connection, options).run();
}

class ClusterScan {
  readonly #connection: ClusterConnection;
  readonly #options: ScanOptions;
  readonly #findings = new FindingsCollector();
  readonly #unlisted = new Map<string, UnlistedResource>();

  constructor(connection: ClusterConnection, options: ScanOptions) {
    this.#connection = connection;
    this.#options = options;
  }

  async run(): Promise<ScanReport> {
    const { webhooks, namespace, conversions = [] } = this.#options;
    const { selected, pluginsWithController } = await selectWebhooks(webhooks);
    const description =
      Object.keys(selected).length === 0 ? { endpoints: [] } : await describeServer({ webhooks: selected });
    const rules = getCreationRules(description);
    const clusterObjects = await this.#readClusterObjects(rules);
    if (rules.length > 0) {
      const reviewer = await this.#startPlugins(selected, clusterObjects);
      try {
        const resources = getResources(description, clusterObjects, { namespace, conversions });
        const username = await this.#connection.username();
        await waitUntilReady(reviewer, this.#options);
        await this.#checkObjects(resources, reviewer, username);
      } finally {
        await reviewer.close();
      }
    }
    return { ...this.#findings.toReport(), pluginsWithController, unlisted: [...this.#unlisted.values()] };
  }

  /** Reads the Namespaces and CustomResourceDefinitions that are needed to match webhooks. */
  async #readClusterObjects(rules: readonly Rule[]): Promise<ClusterObjects> {
    const { namespace } = this.#options;
    const namespaces =
      namespace === undefined
        ? await collectWithoutDetails(this.#list("v1/namespaces"))
        : [await requireNamespace(this.#connection, namespace)];
    const selectsCustomGroup = rules.some((rule) =>
      rule.apiGroups.some((group) => group === "*" || isCustomGroup(group)),
    );
    const definitions = selectsCustomGroup
      ? await collectWithoutDetails(this.#tryList("apiextensions.k8s.io/v1/customresourcedefinitions"))
      : [];
    const objects = [...namespaces, ...definitions].map((object) => ({ object }));
    const known = indexClusterObjects({ objects, complete: true });
    const groups = listGroups(rules, known);
    const discovered = await Promise.all(groups.map((group) => this.#tryDiscover(group, known)));
    const hasDefinition = (served: ServedResource) => known.getDefinition(served) !== undefined;
    const resources = [
      ...known.resources.filter((served) => hasDefinition(served) || !groups.includes(served.group)),
      ...discovered.flat().filter((served) => !hasDefinition(served)),
    ];
    return indexClusterObjects({ objects, complete: true, resources });
  }

  async #tryDiscover(group: string, known: ClusterObjects): Promise<ServedResource[]> {
    try {
      return await discoverResources(this.#connection, group, known);
    } catch (error) {
      // For example, an aggregated API is down.
      const resource = `${group}/*/*`;
      this.#unlisted.set(resource, { resource, message: (error as Error).message });
      return known.resources.filter((served) => served.group === group);
    }
  }

  #startPlugins(selected: ScanOptions["webhooks"], objects: ClusterObjects): Promise<ScanReviewer> {
    const { webhooks, configurations, conversions, watchdog, log, aroundHandler } = this.#options;
    // Plugins also see the selectors of webhooks that aren't part of the scan.
    const otherNamespaceSelectors = Object.fromEntries(
      Object.entries(webhooks).flatMap(([name, { namespaceSelector }]) =>
        namespaceSelector === undefined ? [] : [[name, namespaceSelector]],
      ),
    );
    const cluster = toReadOnly(this.#connection, this.#options);
    const options = { cluster, otherNamespaceSelectors, watchdog, observer: { aroundHandler }, ...(log && { log }) };
    return startReviews(selected, options, configurations, { objects, conversions });
  }

  /** Reviews the Pods that workloads would create, and then the existing objects. */
  async #checkObjects(resources: readonly string[][], reviewer: ScanReviewer, username: string): Promise<void> {
    const toRequest = (resource: string, object: KubernetesObject, { isFromTemplate = false } = {}) =>
      createRequest({
        operation: "CREATE",
        resource,
        userInfo: findSystemCreator(resource, object) ?? { username, groups: ["system:authenticated"] },
        object: withoutServerFields(object, { isFromTemplate }),
        oldObject: null,
      });
    const check = async (reported: KubernetesObject, requests: AdmissionRequest[], isPod: boolean) => {
      const findings = await reviewer.review(requests);
      if (findings !== undefined) this.#findings.add(reported, findings, { isPod });
    };
    const templates = new TemplateIndex();
    for (const resource of resources.flat().includes(PODS) ? WORKLOADS : []) {
      for await (const workload of this.#listActive(resource)) {
        if (!createsPods(workload)) continue;
        const pod = asKubernetesObject(createPod(asAdmissionObject(workload)));
        templates.add(workload, pod);
        // Drop the owner, so that the report names the workload instead of an operator's custom resource.
        const metadata = { ...workload.metadata, ownerReferences: [] };
        await check({ ...workload, metadata }, [toRequest(PODS, pod, { isFromTemplate: true })], true);
      }
    }
    for (const keys of resources) {
      const isPod = keys.includes(PODS);
      for await (const versions of mergeLists(keys.map((key) => this.#listActive(key)))) {
        // An object that a complete list lacks was just created or deleted.
        if (keys.some((key, index) => !versions[index] && !this.#unlisted.has(key))) continue;
        const object = versions.find(Boolean) as KubernetesObject;
        if (isPod && !templates.needsReview(object, getOwner(object))) continue;
        const requests = keys.flatMap((key, index) => (versions[index] ? [toRequest(key, versions[index])] : []));
        await check(object, requests, isPod);
      }
    }
  }

  /** Yields the objects in the scanned namespaces that aren't terminating. */
  async *#listActive(resource: string): AsyncGenerator<KubernetesObject, void> {
    const countObject = createProgressCounter((count) => this.#options.showProgress(`checked ${count} ${resource}`));
    for await (const object of this.#tryList(resource, this.#options.namespace)) {
      countObject();
      if (object.metadata?.deletionTimestamp === undefined) yield object;
    }
  }

  /** Records an error instead of throwing it, so that one broken conversion webhook, say, doesn't stop the scan. */
  async *#tryList(resource: string, namespace?: string): AsyncIterable<KubernetesObject> {
    try {
      yield* this.#list(resource, namespace);
    } catch (error) {
      this.#unlisted.set(resource, { resource, message: (error as Error).message });
    }
  }

  #list(resource: string, namespace?: string): AsyncIterable<KubernetesObject> {
    this.#options.showProgress(`reading ${resource}`);
    return listInPages(this.#connection, resource, { namespace });
  }
}

async function collectWithoutDetails(objects: AsyncIterable<KubernetesObject>): Promise<KubernetesObject[]> {
  const collected: KubernetesObject[] = [];
  for await (const object of objects) collected.push(withoutDetails(object));
  return collected;
}

/** Drops the large fields of a Namespace or CustomResourceDefinition, which webhook matching doesn't need. */
function withoutDetails({ metadata, ...object }: KubernetesObject): KubernetesObject {
  const { name = "", labels = {} } = metadata ?? {};
  const spec = object.spec as { versions?: readonly object[] } | undefined;
  const versions = spec?.versions?.map((version) => ({ ...version, schema: undefined }));
  return { ...object, metadata: { name, labels }, spec: { ...spec, versions } };
}

async function requireNamespace(connection: ClusterConnection, name: string): Promise<KubernetesObject> {
  const namespace = await connection.get("v1/namespaces", name);
  if (namespace !== undefined) return namespace;
  throw new Error(`the namespace "${name}" does not exist`);
}

/** Returns a connection that rejects all writes, so that plugins cannot change the cluster. */
function toReadOnly(connection: ClusterConnection, { server }: ScanOptions): ClusterConnection {
  const reject = () => Promise.reject(new Error("gatewright review --cluster is read-only"));
  return {
    url: connection.url,
    namespace: server?.namespace ?? connection.namespace,
    username: async (...args) => server?.username ?? connection.username(...args),
    listResources: (...args) => connection.listResources(...args),
    listVersions: (...args) => connection.listVersions(...args),
    get: (...args) => connection.get(...args),
    list: (...args) => connection.list(...args),
    watch: (...args) => connection.watch(...args),
    // Allow the SubjectAccessReviews of `context.can`, because the API server doesn't store them.
    create: (resource, ...args) => (resource === ACCESS_REVIEWS ? connection.create(resource, ...args) : reject()),
    update: reject,
    apply: reject,
    delete: reject,
    close: () => connection.close(),
  };
}

/**
 * Waits until the plugins have filled their caches, because they would otherwise call the API server for each object.
 * Gives up without an error after `READY_TIMEOUT_MS`.
 */
async function waitUntilReady(reviewer: ScanReviewer, { showProgress }: ScanOptions): Promise<void> {
  const startedAt = performance.now();
  for (;;) {
    const unready = await reviewer.unready();
    const elapsedMs = performance.now() - startedAt;
    if (unready.length === 0 || elapsedMs > READY_TIMEOUT_MS) return;
    showProgress(`waiting for ${elapsedMs < WARM_UP_MS ? "the plugins to become ready" : unready.join(", ")}`);
    await delay(READY_POLL_MS);
  }
}
