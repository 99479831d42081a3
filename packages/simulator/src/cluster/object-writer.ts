import type { KubernetesObject } from "@gatewright/core";
import type { ClusterDeleteOptions } from "@gatewright/core/cluster";
import { copyJson, isEqualData, NAME_LABEL } from "@gatewright/core/k8s";
import { applyDefaults } from "../defaults/defaults.ts";
import { asAdmissionObject, asKubernetesObject } from "../objects/source-object.ts";
import { getTimestamp, MAX_GENERATE_NAME_LENGTH } from "../objects/system-metadata.ts";
import {
  alreadyExists,
  conflict,
  invalid,
  namespaceNotFound,
  namespaceTerminating,
  notAllowed,
  notFound,
} from "./errors.ts";
import type { ObjectStore } from "./object-store.ts";
import type { FakeResource } from "./served-resources.ts";
import { mergeApplied } from "./server-side-apply.ts";
import type { WatchLog } from "./watch-log.ts";

/** The `id` of the resource `v1/namespaces`, whose group is empty. */
const NAMESPACES_ID = "/namespaces";
// How the API server completes a `generateName`. Source of the alphabet: apimachinery/pkg/util/rand
const SUFFIX_LENGTH = 5;
const ALPHABET = "bcdfghjklmnpqrstvwxz2456789";

/** Writes the objects of a fake cluster with the API server's semantics, and emits their watch events. */
export class ObjectWriter {
  readonly #store: ObjectStore;
  readonly #events: WatchLog;
  /** The resources that have had objects, by id. */
  readonly #usedResources = new Map<string, FakeResource>();
  /** The object from the last server-side apply, by uid, subresource and field manager. */
  readonly #lastApplied = new Map<string, KubernetesObject>();

  constructor(store: ObjectStore, events: WatchLog) {
    this.#store = store;
    this.#events = events;
  }

  create(served: FakeResource, sent: KubernetesObject, creationTimestamp = getTimestamp()): KubernetesObject {
    if (served.subresource !== undefined) throw notAllowed();
    const object = toStoredObject(sent, served);
    const { metadata } = object;
    const { generateName = "", namespace } = metadata;
    if (generateName !== "") metadata.name ??= createRandomName(generateName);
    const { name } = metadata;
    if (!name) throw invalid(served.groupResource, "", "metadata.name: Required value");
    if (served.namespaced) this.#assertNamespaceActive(served, name, namespace ?? "");
    if (this.#store.get(served.id, name, namespace) !== undefined) throw alreadyExists(served.groupResource, name);
    delete metadata.deletionTimestamp;
    object.metadata = { ...metadata, uid: crypto.randomUUID(), creationTimestamp };
    if (served.id === NAMESPACES_ID) {
      object.metadata.labels = { ...metadata.labels, [NAME_LABEL]: name };
      object.spec ??= {};
      object.status = { phase: "Active" };
    }
    return this.#put(served, "ADDED", object);
  }

  /** @throws ClusterError 404 if the object does not exist, 409 if it has changed */
  update(served: FakeResource, sent: KubernetesObject): KubernetesObject {
    const object = toStoredObject(sent, served);
    const { name = "", namespace, resourceVersion, uid } = object.metadata;
    const before = this.#store.get(served.id, name, namespace);
    if (before === undefined) throw notFound(served.groupResource, name);
    if (uid !== undefined && uid !== before.metadata.uid) {
      throw conflict(served.groupResource, name, `the UID in the precondition is ${uid}`);
    }
    if (resourceVersion !== undefined && resourceVersion !== before.metadata.resourceVersion) {
      throw conflict(served.groupResource, name, `the object has been modified since version ${resourceVersion}`);
    }
    const after = prepareForUpdate(before, object, served);
    // As in the API server, an update without changes creates no event and no new resourceVersion.
    if (isEqualData(after, before)) return before;
    const saved = this.#put(served, "MODIFIED", after);
    // Removing the last finalizer of a terminating object completes its deletion.
    if (after.metadata.deletionTimestamp !== undefined && !hasFinalizers(after)) {
      if (served.id === NAMESPACES_ID) this.#finalizeNamespace(name);
      else this.#remove(served, saved);
    }
    return saved;
  }

  /** Creates or updates an object with server-side apply. */
  apply(served: FakeResource, sent: KubernetesObject, fieldManager: string, dryRun = false): KubernetesObject {
    const desired = copyJson(sent);
    const { name = "", namespace } = desired.metadata;
    const live = this.#store.get(served.id, name, namespace);
    // An apply that creates the object ignores its resourceVersion.
    if (live === undefined) delete desired.metadata.resourceVersion;
    const getLastAppliedKey = ({ metadata }: KubernetesObject) =>
      `${metadata.uid} ${served.subresource} ${fieldManager}`;
    const merged =
      live === undefined ? desired : mergeApplied(live, this.#lastApplied.get(getLastAppliedKey(live)), desired);
    if (dryRun) return merged;
    const saved = live === undefined ? this.create(served, merged) : this.update(served, merged);
    this.#lastApplied.set(getLastAppliedKey(saved), desired);
    return saved;
  }

  delete(served: FakeResource, name: string, { namespace, uid, resourceVersion }: ClusterDeleteOptions): void {
    const object = this.#store.get(served.id, name, namespace);
    if (object === undefined) throw notFound(served.groupResource, name);
    const { metadata } = object;
    if (uid !== undefined && uid !== metadata.uid) {
      const detail = `Precondition failed: UID in precondition: ${uid}, UID in object meta: ${metadata.uid}`;
      throw conflict(served.groupResource, name, detail);
    }
    if (resourceVersion !== undefined && resourceVersion !== metadata.resourceVersion) {
      const detail = `Precondition failed: ResourceVersion in precondition: ${resourceVersion}`;
      throw conflict(served.groupResource, name, detail);
    }
    this.#startDeletion(served, object);
  }

  /** Throws if a new object's namespace doesn't exist or is terminating. */
  #assertNamespaceActive(served: FakeResource, objectName: string, namespace: string): void {
    const parent = this.#getNamespace(namespace);
    if (parent === undefined) throw namespaceNotFound(namespace);
    if (parent.metadata.deletionTimestamp !== undefined) {
      throw namespaceTerminating(served.groupResource, objectName, namespace);
    }
  }

  /** Removes an object, or marks it as terminating if finalizers or a namespace's contents have to go first. */
  #startDeletion(served: FakeResource, object: KubernetesObject): void {
    const { name = "", deletionTimestamp } = object.metadata;
    if (served.id === NAMESPACES_ID) {
      if (deletionTimestamp === undefined) this.#markTerminating(served, object);
      for (const content of this.#listContents(name)) this.#startDeletion(content.served, content.object);
      this.#finalizeNamespace(name);
    } else if (!hasFinalizers(object)) {
      this.#remove(served, object);
    } else if (deletionTimestamp === undefined) {
      this.#markTerminating(served, object);
    }
  }

  #markTerminating(served: FakeResource, object: KubernetesObject): void {
    const marked = copyJson(object);
    marked.metadata.deletionTimestamp = getTimestamp();
    if (served.id === NAMESPACES_ID) marked.status = { phase: "Terminating" };
    this.#put(served, "MODIFIED", marked);
  }

  /** Removes a terminating namespace once it is empty, as the namespace controller does. */
  #finalizeNamespace(name: string): void {
    const namespace = this.#getNamespace(name);
    const served = this.#usedResources.get(NAMESPACES_ID);
    if (namespace?.metadata.deletionTimestamp === undefined || served === undefined) return;
    if (this.#listContents(name).length > 0 || hasFinalizers(namespace)) return;
    this.#remove(served, namespace);
  }

  #put(served: FakeResource, type: "ADDED" | "MODIFIED", object: KubernetesObject): KubernetesObject {
    this.#events.append(served.id, (resourceVersion) => {
      object.metadata.resourceVersion = resourceVersion;
      return { type, object: copyJson(object) };
    });
    this.#usedResources.set(served.id, served);
    this.#store.put(served.id, object);
    return object;
  }

  #remove(served: FakeResource, object: KubernetesObject): void {
    const { namespace } = object.metadata;
    this.#store.remove(served.id, object);
    this.#events.append(served.id, (resourceVersion) => {
      const last = copyJson(object);
      last.metadata.resourceVersion = resourceVersion;
      return { type: "DELETED", object: last };
    });
    // This may have been the last object of a terminating namespace.
    if (namespace !== undefined) this.#finalizeNamespace(namespace);
  }

  #getNamespace(name: string): KubernetesObject | undefined {
    return this.#store.get(NAMESPACES_ID, name, undefined);
  }

  #listContents(namespace: string): { served: FakeResource; object: KubernetesObject }[] {
    return [...this.#usedResources.values()].flatMap((served) =>
      this.#store.list(served.id, { namespace }).map((object) => ({ served, object })),
    );
  }
}

/**
 * Returns the object that a fake cluster stores after an update.
 * Fields that users cannot change, such as `uid`, are from `before`.
 */
function prepareForUpdate(
  before: KubernetesObject,
  object: KubernetesObject,
  { subresource }: FakeResource,
): KubernetesObject {
  const { uid, creationTimestamp, deletionTimestamp, resourceVersion } = before.metadata;
  const systemFields = { uid, creationTimestamp, deletionTimestamp, resourceVersion };
  const metadata = copyJson({ ...object.metadata, ...systemFields }) as KubernetesObject["metadata"];
  if (subresource === "status") return copyJson({ ...before, status: object.status });
  // A Namespace's `finalize` subresource takes the whole object, so it's handled like a regular update.
  if (subresource !== undefined && subresource !== "finalize") throw notAllowed();
  // Keep the stored status, because nearly all resources allow writing it only through the status subresource.
  return copyJson({ ...object, metadata, status: before.status });
}

/** Returns a copy of an object in the form that the fake cluster stores, which the caller cannot change. */
function toStoredObject(sent: KubernetesObject, { apiVersion, namespaced }: FakeResource): KubernetesObject {
  // Move a Secret's `stringData` into `data`, because the API server never stores it.
  const isSecret = apiVersion === "v1" && sent.kind === "Secret";
  const object = copyJson(
    isSecret ? asKubernetesObject(applyDefaults(asAdmissionObject({ ...sent, apiVersion }))) : sent,
  );
  const metadata = { ...object.metadata };
  delete metadata.managedFields;
  if (!namespaced) delete metadata.namespace;
  return { ...object, apiVersion, metadata };
}

function hasFinalizers({ metadata }: KubernetesObject): boolean {
  return (metadata.finalizers ?? []).length > 0;
}

function createRandomName(generateName: string): string {
  const pickCharacter = () => ALPHABET[Math.floor(Math.random() * ALPHABET.length)];
  const suffix = Array.from({ length: SUFFIX_LENGTH }, pickCharacter).join("");
  return `${generateName.slice(0, MAX_GENERATE_NAME_LENGTH)}${suffix}`;
}
