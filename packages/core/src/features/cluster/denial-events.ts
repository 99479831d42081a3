import { createHash } from "node:crypto";
import type { Logger } from "../../diagnostics/logger.ts";
import type { AdmissionRequest } from "../../k8s/admission-review.ts";
import type { KubernetesObject } from "../../k8s/object.ts";
import { findWorkload, type Workload } from "../../k8s/workload.ts";
import type { ClusterConnection } from "../../plugin/connection.ts";
import type { PluginDenial } from "../../review/outcome.ts";
import type { ReviewHandler } from "../../review/reviewer.ts";

/** Maximum number of Events that a server writes within `WINDOW_MS`. */
const MAX_EVENTS = 100;
const WINDOW_MS = 600_000;
/** Maximum length of the reference to a denied object as JSON. Only forged reviews have longer ones. */
const MAX_REFERENCE_LENGTH = 2_048;
const MAX_MESSAGE_LENGTH = 1_024;
const MAX_NAME_LENGTH = 253;

/** The object that an Event is about. */
interface InvolvedObject extends Workload {
  readonly namespace?: string;
}

interface DenialEvent extends KubernetesObject {
  readonly involvedObject: InvolvedObject;
  readonly [field: string]: unknown;
}

/**
 * Creates a layer that writes Kubernetes Events about denied requests. An Event belongs to the denied object, or
 * to the workload whose Pods are denied. Equal denials share one Event, which is updated every ten minutes at most.
 */
export function recordDenials(
  connect: () => Promise<ClusterConnection>,
  log: Logger,
): (next: ReviewHandler) => ReviewHandler {
  // When this server last wrote each Event, in milliseconds since the epoch.
  const writtenAt = new Map<string, number>();
  return (next) => async (request, options) => {
    const outcome = await next(request, options);
    // Ignore temporary denials, which the client retries.
    const denial = outcome.denials.find(({ retryAfterSeconds }) => retryAfterSeconds === undefined);
    if (denial === undefined || request.dryRun) return outcome;
    const event = createEvent(request, denial);
    if (JSON.stringify(event.involvedObject).length > MAX_REFERENCE_LENGTH) return outcome;
    const key = `${event.metadata.namespace}/${event.metadata.name}`;
    const now = Date.now();
    for (const [writtenKey, at] of writtenAt) if (at < now - WINDOW_MS) writtenAt.delete(writtenKey);
    if (writtenAt.has(key) || writtenAt.size >= MAX_EVENTS) return outcome;
    writtenAt.set(key, now);
    // Write the Event in the background, so that it doesn't delay the response.
    void connect()
      .then((cluster) => writeEvent(event, cluster))
      .catch((err: unknown) => log.warn({ err, event: key }, "cannot write an Event"));
    return outcome;
  };
}

async function writeEvent(event: DenialEvent, cluster: ClusterConnection): Promise<void> {
  const eventWithUid = { ...event, involvedObject: await addUid(event.involvedObject, cluster) };
  await cluster.apply("v1/events", eventWithUid, { fieldManager: "gatewright-events" });
}

function createEvent(request: AdmissionRequest, { plugin, message }: PluginDenial): DenialEvent {
  const { operation, resource, userInfo, object, oldObject } = request;
  const name = request.name || (object ?? oldObject)?.metadata?.generateName || "";
  const involved = findInvolvedObject(request);
  const { namespace } = involved;
  const { username = "" } = userInfo;
  // Denials count as equal if these values are. The Event's name is their hash, so equal denials update one Event.
  const identity = JSON.stringify([involved, plugin, username, operation, resource.resource]);
  // Drop the milliseconds, because the timestamps of an Event have whole seconds.
  const time = new Date().toISOString().replace(/\.\d+Z$/, "Z");
  const action = `${operation} of ${resource.resource} ${JSON.stringify(name)} by ${JSON.stringify(username)}`;
  return {
    apiVersion: "v1",
    kind: "Event",
    metadata: {
      name: `gatewright.${createHash("sha256").update(identity).digest("hex").slice(0, 16)}`,
      // Events about cluster-scoped objects belong to this namespace.
      namespace: namespace ?? "default",
    },
    involvedObject: involved,
    type: "Warning",
    reason: "Denied",
    count: 1,
    firstTimestamp: time,
    lastTimestamp: time,
    message: `${plugin} denied ${action}: ${message}`.slice(0, MAX_MESSAGE_LENGTH),
    source: { component: "gatewright" },
  };
}

/** The kind of a subresource's parent, by resource. The request only has the subresource's kind, such as Eviction. */
const PARENT_KINDS = new Map([
  ["pods", "Pod"],
  ["deployments", "Deployment"],
  ["replicasets", "ReplicaSet"],
  ["statefulsets", "StatefulSet"],
]);

function findInvolvedObject(request: AdmissionRequest): InvolvedObject {
  const { operation, resource, subResource, object, oldObject } = request;
  // A Namespace is cluster-scoped, although its request has its own name in `namespace`.
  const namespace = resource.resource === "namespaces" ? undefined : request.namespace || undefined;
  const namespaceOption = namespace === undefined ? {} : { namespace };
  // An object whose creation is denied never exists, so its workload gets the Event.
  const workload = operation === "CREATE" ? findWorkload(request) : undefined;
  if (workload !== undefined) return { ...workload, ...namespaceOption };
  const { metadata } = oldObject ?? object ?? {};
  // Truncate the name, which the API server may not have validated yet.
  const name = (request.name || metadata?.name || "").slice(0, MAX_NAME_LENGTH);
  const kind = subResource === undefined ? request.kind.kind : PARENT_KINDS.get(resource.resource);
  // Fall back to the Namespace if we can't identify the object, such as one that only has a `generateName`.
  if (namespace !== undefined && (name === "" || kind === undefined)) {
    return { apiVersion: "v1", kind: "Namespace", name: namespace, namespace };
  }
  const apiVersion = [resource.group, resource.version].filter(Boolean).join("/");
  const uid = operation === "CREATE" ? undefined : metadata?.["uid"];
  return {
    apiVersion,
    kind: kind ?? request.kind.kind,
    name,
    ...namespaceOption,
    ...(typeof uid === "string" && { uid }),
  };
}

/** The kinds whose uid is looked up: the parent of a Pod's subresource, and workloads that are inferred from a name. */
const RESOURCES_BY_KIND: Readonly<Record<string, string>> = {
  "v1/Pod": "v1/pods",
  "apps/v1/Deployment": "apps/v1/deployments",
  "batch/v1/CronJob": "batch/v1/cronjobs",
};

/** Adds the uid of an existing object, because `kubectl describe` shows only Events with this uid. */
async function addUid(involved: InvolvedObject, cluster: Pick<ClusterConnection, "get">): Promise<InvolvedObject> {
  const { apiVersion, kind, name, namespace } = involved;
  const resource = RESOURCES_BY_KIND[`${apiVersion}/${kind}`];
  if (involved.uid !== undefined || resource === undefined || namespace === undefined) return involved;
  // Ignore a failed lookup, because `kubectl events --for` still shows an Event without a uid.
  const object = await cluster.get(resource, name, { namespace }).catch(() => undefined);
  const uid = object?.metadata?.uid;
  return uid === undefined ? involved : { ...involved, uid };
}
