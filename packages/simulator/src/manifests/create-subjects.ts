import type { AdmissionRequest, KubernetesObject, UserInfo } from "@gatewright/core";
import { createRequest, isRecord } from "@gatewright/core/k8s";
import { decodeReview } from "@gatewright/core/review";
import type { Interceptor } from "../match/interceptors.ts";
import { asArray, asObject, getPath } from "../objects/unstructured.ts";
import { indexClusterObjects } from "../objects/cluster-objects.ts";
import type { SourceObject } from "../objects/source-object.ts";
import type { Place } from "./parse-manifests.ts";
import { applyDefaults } from "../review/defaults.ts";
import { applySchemaDefaults, getVersionSchema } from "../review/schema-defaults.ts";
import { findManifestIssue } from "./find-manifest-issue.ts";
import { type GivenCluster, splitResourceKey } from "../cluster/given-cluster.ts";
import { createResourceLookup } from "./resource-lookup.ts";
import type { Changes, ReviewMessage } from "./report.ts";
import { toPointer } from "./to-messages.ts";

/** The manifests for `createSubjects`, and who applies them. @internal */
export interface SubjectOptions {
  /** Kubernetes objects and recorded AdmissionReviews. */
  readonly objects: readonly SourceObject[];
  /** Objects of `--objects`, which exist in the cluster. */
  readonly given: readonly SourceObject[];
  /**
   * The changes since an old version. `objects` then contains only new and changed objects.
   * @default every object is new, unless it is in `given`
   */
  readonly changes?: Changes | undefined;
  /** @default an administrator, or the user of a recorded AdmissionReview */
  readonly userInfo?: UserInfo | undefined;
  readonly namespace: string;
}

/** Default user for `gatewright review`: the administrator of a new cluster. */
const ADMINISTRATOR: UserInfo = {
  username: "kubernetes-admin",
  groups: ["system:masters", "system:authenticated"],
};

/** An object under review, with the admission request that plugins receive. @internal */
export interface Subject {
  readonly request: AdmissionRequest;
  /** Undefined for a recorded AdmissionReview, whose object is not added to the cluster. */
  readonly resource: string | undefined;
  /** Why the object is not reviewed. */
  readonly validationError?: ReviewMessage | undefined;
  /** The field that causes the rejection. */
  readonly invalidField?: string | undefined;
  placeOf(pointer: string): Place;
}

/**
 * Creates an admission request for each object under review. Also adds these objects, and the objects from the option
 * `--objects`, to the simulated cluster.
 * @internal
 */
export function createSubjects(
  options: SubjectOptions,
  cluster: GivenCluster,
  interceptors: readonly Interceptor[],
): Subject[] {
  const { objects, given, userInfo } = options;
  const { old, deleted = [], unchanged = [] } = options.changes ?? {};
  const known = [...deleted, ...unchanged, ...given, ...objects];
  const index = indexClusterObjects({ objects: known, complete: false });
  const addDefaults = (object: KubernetesObject, resource: string): KubernetesObject => {
    const { group, version, resource: plural } = splitResourceKey(resource);
    const definition = index.get("CustomResourceDefinition", "", `${plural}.${group}`)?.object;
    return applySchemaDefaults(applyDefaults(object), getVersionSchema(definition, version));
  };
  const findResource = createResourceLookup(
    index,
    new Set(interceptors.flatMap(({ rules }) => rules.flatMap(({ resources }) => resources))),
  );
  /** Adds the default namespace to an object if necessary, and finds the API resource of the object. */
  const place = (source: unknown): { object: KubernetesObject; resource: string } => {
    const object = source as KubernetesObject;
    const { resource, isNamespaced } = findResource(object);
    const { namespace: _, ...metadata } = object.metadata ?? {};
    // Helm charts often write `namespace: ""`.
    const namespace = object.metadata?.namespace || options.namespace;
    const namespaced = { ...object, metadata: isNamespaced ? { ...metadata, namespace } : metadata };
    return { object: namespaced, resource };
  };
  /**
   * Adds the default namespace and the default values to an object, as the API server does before it stores the object.
   */
  const complete = (source: unknown): { object: KubernetesObject; resource: string } => {
    const { object, resource } = place(source);
    return { object: addDefaults(object, resource), resource };
  };
  for (const { object } of given) {
    const { apiVersion, kind, metadata } = object as KubernetesObject;
    if (apiVersion === "v1" && kind === "APIResourceList") {
      const { groupVersion, resources } = asObject(object);
      const names = asArray(resources).map((resource) => String(asObject(resource)["name"]));
      cluster.setServed(String(groupVersion), names);
      continue;
    }
    if (metadata?.name === undefined && kind.endsWith("List")) {
      cluster.setComplete(findResource({ apiVersion, kind: kind.slice(0, -"List".length), metadata: {} }).resource);
      continue;
    }
    const { object: stored, resource } = complete(object);
    cluster.put(resource, stored);
    cluster.setComplete(resource);
  }
  for (const { object } of [...unchanged, ...deleted]) {
    const { object: stored, resource } = complete(object);
    if (cluster.find(resource, stored) === undefined) cluster.put(resource, stored);
  }
  const subjects = objects.map((source): Subject => {
    if (asObject(source.object)["kind"] === "AdmissionReview") {
      return fromRecordedReview(source, userInfo);
    }
    const { object: placed, resource } = place(source.object);
    const applied = withoutSystemFields(placed);
    const stored = cluster.find(resource, applied);
    const before = old?.get(source);
    const oldObject = stored ?? (before === undefined ? null : complete(before.object).object);
    // A stored value has priority over a default.
    const merged = stored === undefined ? applied : (merge(stored, applied, before?.object) as KubernetesObject);
    const object = addDefaults(merged, resource);
    const request = createRequest({
      operation: oldObject === null ? "CREATE" : "UPDATE",
      resource: splitResourceKey(resource),
      object,
      oldObject,
      userInfo: userInfo ?? ADMINISTRATOR,
    });
    const placeOf = (pointer: string) => getPlace(source, pointer);
    const found = findManifestIssue(merged);
    const validationError = found && reject(found.message, placeOf(toPointer(found.field)));
    return { request, resource, validationError, invalidField: found?.field, placeOf };
  });
  const deletions = deleted.map((source): Subject => {
    const { object, resource } = complete(source.object);
    const oldObject = cluster.find(resource, object) ?? object;
    const request = createRequest({
      operation: "DELETE",
      resource: splitResourceKey(resource),
      object: null,
      oldObject,
      userInfo: userInfo ?? ADMINISTRATOR,
    });
    return { request, resource, placeOf: (pointer) => getPlace(source, pointer) };
  });
  for (const { request, resource } of subjects) {
    if (resource === undefined || request.object === null) continue;
    cluster.put(resource, request.object as unknown as KubernetesObject);
    // A new namespace contains only the objects under review.
    if (resource === "v1/namespaces" && request.operation === "CREATE") {
      cluster.setComplete(undefined, request.name);
    }
  }
  return [...subjects, ...deletions];
}

/** Returns a manifest without the metadata that only the API server writes. Exported objects have such fields. */
function withoutSystemFields(object: KubernetesObject): KubernetesObject {
  const fields = ["uid", "creationTimestamp", "deletionTimestamp", "deletionGracePeriodSeconds", "selfLink"];
  const metadata = Object.entries(object.metadata ?? {}).filter(([field]) => !fields.includes(field));
  return { ...object, metadata: Object.fromEntries(metadata) };
}

function getPlace({ file = "", placeOf }: SourceObject, pointer: string): Place {
  return { file, ...(placeOf?.(pointer) ?? { line: 1, column: 1 }) };
}

/** Returns the message for an object that the API server rejects without a webhook. */
function reject(message: string, place: Place): ReviewMessage {
  return { kind: "denial", plugin: "kube-apiserver", enforcement: "enforce", message, place };
}

/** Returns the admission request of a recorded AdmissionReview as a dry run, so that plugins write nothing. */
function fromRecordedReview(source: SourceObject, userInfo: UserInfo | undefined): Subject {
  let recorded: AdmissionRequest;
  try {
    const { request, tooComplex } = decodeReview([Buffer.from(JSON.stringify(source.object))]);
    if (tooComplex !== undefined) throw new Error(`the object is too complex: ${tooComplex.reason}`);
    recorded = request;
  } catch (error) {
    const why = error instanceof Error ? error.message : String(error);
    const message = `cannot read this AdmissionReview: ${why}`;
    const object = source.object as KubernetesObject;
    return {
      request: createRequest({
        operation: "CREATE",
        resource: { group: "", version: "", resource: "" },
        object,
        oldObject: null,
        userInfo: ADMINISTRATOR,
      }),
      resource: undefined,
      validationError: { ...reject(message, getPlace(source, "")), kind: "unknown" },
      placeOf: (pointer) => getPlace(source, pointer),
    };
  }
  const prefix = recorded.object === null ? "/request/oldObject" : "/request/object";
  return {
    request: { ...recorded, userInfo: userInfo ?? recorded.userInfo, dryRun: true },
    resource: undefined,
    placeOf: (pointer) => getPlace(source, `${prefix}${pointer}`),
  };
}

/**
 * Merges an applied object into its stored version. Fields that are missing in the applied object keep their stored
 * values, unless the older manifest `before` has these fields.
 */
function merge(stored: unknown, applied: unknown, before: unknown): unknown {
  // Lists are replaced, but elements with the same name, such as containers, are merged.
  if (Array.isArray(stored) && Array.isArray(applied)) {
    return applied.map((item) => {
      const name = getPath(item, "name");
      const find = (list: unknown) => asArray(list).find((candidate) => getPath(candidate, "name") === name);
      return name === undefined ? item : merge(find(stored), item, find(before));
    });
  }
  if (!isRecord(stored) || !isRecord(applied)) return applied;
  const old = asObject(before);
  const kept = Object.entries(stored).filter(([key]) => !Object.hasOwn(old, key));
  const changed = Object.entries(applied).map(([key, value]) => [
    key,
    merge(getPath(stored, key), value, getPath(old, key)),
  ]);
  return Object.fromEntries([...kept, ...changed]);
}
