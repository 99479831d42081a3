import { ClusterError, GatewrightError } from "../../diagnostics/errors.ts";
import { clone } from "../../json/clone.ts";
import type { IntegerDigits } from "../../json/exact-integers.ts";
import { deepFreeze } from "../../json/freeze.ts";
import { copyWithDigits, getDigits, IntegerHistory } from "../../json/stored-integers.ts";
import { parseLabelSelector } from "../../k8s/label-selector.ts";
import type { KubernetesObject } from "../../k8s/object.ts";
import { stripSubresource } from "../../k8s/resource.ts";
import { correctResourceKey } from "../../k8s/resource-issues.ts";
import type {
  AnyCluster,
  ClusterAccess,
  ClusterDeleteOptions,
  DeclaredRead,
  HandlerScope,
  NamespaceOption,
  ObjectName,
  ObjectSelection,
  ScopedClusterFactory,
  WriteVerb,
} from "../../plugin/cluster.ts";
import { formatReadExample, getSelections, isLimitedByName } from "../../plugin/cluster.ts";
import type { CallOptions, ClusterConnection, WriteOptions } from "../../plugin/connection.ts";
import { detach } from "../../plugin/watchdog-types.ts";
import { abortable } from "./abortable.ts";
import type { Cache } from "./cache/cache.ts";
import { createTransform, getKept } from "./cache/keep.ts";
import { createUnservedError, ignoreNotInstalled, isUnknownPath, listServedKeys } from "./cache/not-installed.ts";
import { toFrozenObject } from "./cache/store.ts";

/** The caches of a server, and its connection to the API server. All plugins of the server share them. @internal */
export interface ClusterBackend {
  readonly connection: ClusterConnection;
  getCaches(read: DeclaredRead): readonly Omit<Cache, "close">[];
  /** Returns the name of the server's user. */
  username(): Promise<string>;
}

/** Limits the negative cache of each plugin, because its keys contain namespaces that users can choose. */
const MAX_MISSING_KEYS = 10_000;
const MAX_NAMESPACE_LENGTH = 63;

/** The state that all handler calls of one plugin share. */
interface SharedState {
  readonly plugin: string;
  readonly access: ClusterAccess;
  readonly backend: ClusterBackend | undefined;
  /** In-flight list requests to the API server. */
  readonly pendingLists: Map<string, Promise<readonly KubernetesObject[]>>;
  /** A negative cache for objects in `names`. It needs no invalidation, because the watch cache is checked first. */
  readonly missingKeys: Set<string>;
  readonly integers: IntegerHistory;
}

/** A plugin's entry in `reads`, and the means to read its objects. */
interface AuthorizedRead {
  readonly connection: ClusterConnection;
  readonly read: DeclaredRead;
  /** One cache for each selection of `read`, in the same order, or none with `cache: false`. */
  readonly caches: readonly Omit<Cache, "close">[];
}

/** The object that a `get` asks for, with the selection in `reads` that covers it and that selection's cache. */
interface Lookup {
  readonly resource: string;
  readonly name: string;
  readonly namespace: string | undefined;
  readonly selection: ObjectSelection;
  readonly cache: Omit<Cache, "close"> | undefined;
  /** The object's key in `missingKeys`. */
  readonly missingKey: string;
}

/**
 * Returns a function that creates `context.cluster` for the handlers of one plugin.
 *
 * @param backend - the shared connection and caches; undefined only for a plugin that declares no resources
 * @internal
 */
export function createScopedCluster(
  plugin: string,
  access: ClusterAccess,
  backend: ClusterBackend | undefined,
): ScopedClusterFactory {
  const shared: SharedState = {
    plugin,
    access,
    backend,
    pendingLists: new Map(),
    missingKeys: new Set(),
    integers: new IntegerHistory(),
  };
  return (scope) => new ScopedCluster(shared, scope) as unknown as AnyCluster;
}

/**
 * Implements `context.cluster`. The methods are arrow functions, so that plugins can write `const { get } = cluster`.
 */
class ScopedCluster {
  readonly #shared: SharedState;
  readonly #scope: HandlerScope;
  #readDigits: Set<IntegerDigits> | undefined;

  constructor(shared: SharedState, scope: HandlerScope) {
    this.#shared = shared;
    this.#scope = scope;
    this.#readDigits = scope.readDigits;
    if (shared.access.writes.size > 0) scope.readDigits?.forEach((digits) => shared.integers.record(digits));
  }

  readonly get = (resource: string, name: string | undefined, { namespace }: NamespaceOption = {}) => {
    const { connection, read, caches } = this.#authorizeRead("get", resource);
    // Names can come from users. Report an invalid one as not found, instead of putting it in a URL.
    if (!isValidName(name) || (namespace && !isValidNamespace(namespace))) return Promise.resolve(undefined);
    this.#assertOwnNamespace("get", resource, namespace);
    const selections = getSelections(read, connection.namespace);
    const selection = this.#requireSelection("get", resource, selections, { name, namespace });

    const cache = caches[selections.indexOf(selection)];
    const missingKey = `${resource}/${namespace ?? ""}/${name}`;
    const lookup: Lookup = { resource, name, namespace, selection, cache, missingKey };
    return this.#getFromCache(lookup) ?? this.#getAfterCacheMiss(connection, read, lookup);
  };

  readonly list = (resource: string, { namespace, ...unknownOptions }: NamespaceOption = {}) => {
    const { connection, read, caches } = this.#authorizeRead("list", resource);
    if (read.cache === false) {
      this.#throwMisuse("GW_UNDECLARED_ACCESS", `may not list ${resource}: use get, or remove cache: false from reads`);
    }
    if (namespace && !isValidNamespace(namespace)) return Promise.resolve(Object.freeze([]));
    if (namespace) this.#assertOwnNamespace("list", resource, namespace);
    const selectedCaches = caches.filter(({ selection }) => !namespace || selectsNamespace(selection, namespace));
    if (namespace && selectedCaches.length === 0) this.#throwNotSelected("list", resource, "namespace", namespace);
    const [unknownOption] = Object.keys(unknownOptions);
    // Ignoring an option such as `labelSelector` would return more objects than the plugin expects.
    if (unknownOption !== undefined) {
      this.#throwMisuse(
        "GW_UNDECLARED_ACCESS",
        `may not list ${resource} with the option ${unknownOption}: select objects in reads, or filter the list`,
      );
    }
    const lists = selectedCaches.map(async (cache) => {
      if (!cache.isCurrent()) return detach(this.#scope, () => this.#listDirectly(connection, cache, namespace));
      return cache.isInstalled() ? cache.list(namespace || undefined) : this.#assertAbsent(cache).then(() => []);
    });
    return Promise.all(lists).then((results) => {
      const values = results.flat().map((cached) => this.#getKept(cached));
      return Object.freeze(values.filter((value) => value !== undefined));
    });
  };

  readonly create = (resource: string, object: KubernetesObject) => {
    return this.#write("create", ["create"], resource, object);
  };

  readonly update = (resource: string, object: KubernetesObject) => {
    return this.#write("update", ["update"], resource, object);
  };

  readonly apply = (resource: string, object: KubernetesObject) => {
    // If there is no such object yet, the API server also requires "create" (handlers/patch.go).
    return this.#write("apply", ["create", "patch"], resource, object);
  };

  readonly delete = (resource: string, name: string, options: ClusterDeleteOptions = {}) => {
    const { connection } = this.#authorizeWrite("delete", resource, ["delete"]);
    const { namespace } = options;
    if (!isValidName(name) || (namespace && !isValidName(namespace))) {
      return rejectWithStatus(404, "NotFound", `delete ${resource}: ${JSON.stringify(name)} does not exist`);
    }
    this.#assertSelected("delete", resource, { name, namespace });
    const { logWrite } = this.#scope;
    if (logWrite) return Promise.resolve(logWrite("delete", resource, { name, namespace }));
    const { signal } = this.#scope;
    const send = () => connection.delete(resource, name, { ...options, namespace: namespace || undefined, signal });
    return detach(this.#scope, () => this.#send(resource, send, { signal }));
  };

  get namespace() {
    return this.#authorizeMember("namespace").connection.namespace;
  }

  readonly username = () => {
    const backend = this.#authorizeMember("username");
    return detach(this.#scope, () => backend.username());
  };

  #getKept(cached: KubernetesObject): unknown {
    return getKept(cached, (digits) => this.#recordDigits(digits));
  }

  #recordDigits(digits: IntegerDigits): void {
    (this.#readDigits ??= new Set()).add(digits);
    this.#shared.integers.record(digits);
  }

  /** Returns the result of a `get`, or undefined instead of a promise if the cache can't answer it. */
  #getFromCache({ name, namespace, cache, missingKey }: Lookup): Promise<unknown> | undefined {
    if (!cache?.isCurrent()) return undefined;
    const cached = cache.get(name, namespace || undefined);
    // Call `getKept` in a promise, so that its error is a rejection, as it is for an uncached object.
    if (cached !== undefined) return Promise.resolve().then(() => this.#getKept(cached));
    if (this.#scope.confirmsDeletion) return undefined;
    if (!cache.isInstalled()) return this.#assertAbsent(cache);
    return this.#shared.missingKeys.has(missingKey) ? Promise.resolve(undefined) : undefined;
  }

  /** Rejects in a reconciler if the cache of an optional resource is empty only because its version isn't served. */
  async #assertAbsent({ resource, getServedKeys }: Omit<Cache, "close">): Promise<void> {
    if (this.#scope.rejectsUnserved) this.#assertNoOtherVersion(resource, await getServedKeys());
  }

  /** Sends a call. In a reconciler, a 404 for a version that is no longer served becomes another error. */
  async #send<T>(resource: string, send: () => Promise<T>, options: CallOptions): Promise<T> {
    try {
      return await send();
    } catch (error) {
      if (!this.#scope.rejectsUnserved || !isUnknownPath(error)) throw error;
      const { connection } = this.#shared.backend as ClusterBackend;
      if (!(await this.#isListable(resource, options))) {
        this.#assertNoOtherVersion(resource, await listServedKeys(resource, connection, options), error);
      }
      // A rollback may have brought the version back since the first attempt.
      return send();
    }
  }

  /** A call that wrongly includes or omits a namespace also gets a 404. Discovery lags, so a list tells them apart. */
  async #isListable(resource: string, options: CallOptions): Promise<boolean> {
    const backend = this.#shared.backend as ClusterBackend;
    const read = this.#shared.access.reads.get(resource);
    const [cache] = read === undefined ? [] : backend.getCaches(read);
    if (cache === undefined) return false;
    return backend.connection.list(resource, { ...cache.selection, ...options, limit: 1 }).then(
      () => true,
      () => false,
    );
  }

  #assertNoOtherVersion(resource: string, servedKeys: readonly string[], cause?: unknown): void {
    const otherKeys = servedKeys.filter((key) => key !== stripSubresource(resource));
    const { reads, writes } = this.#shared.access;
    // A plugin that also declares a served version supports both, and has to be told that this one is missing.
    const hasFallback = !this.#scope.confirmsDeletion && otherKeys.some((key) => reads.has(key) || writes.has(key));
    if (otherKeys.length > 0 && !hasFallback) throw createUnservedError(resource, otherKeys, cause);
  }

  /** Asks the API server, because the watch lags and requests often refer to objects that were just created. */
  #getAfterCacheMiss(connection: ClusterConnection, read: DeclaredRead, lookup: Lookup): Promise<unknown> {
    // Fail fast during an outage. A call could hang for seconds, and tie up connections that other plugins need.
    const outage = lookup.cache?.getOutage();
    if (outage !== undefined) return Promise.reject(outage);
    const isSelected = parseLabelSelector(lookup.selection.labelSelector ?? "");
    return this.#getDirectly(connection, read, lookup.name, lookup.namespace).then((object) => {
      if (object !== undefined && isSelected(object.metadata?.labels)) {
        return this.#getKept(createTransform(read)(object));
      }
      this.#recordMiss(lookup);
      return undefined;
    });
  }

  /** Remembers the miss of an object in `names`, which may never exist, unless the plugin has to see its own writes. */
  #recordMiss({ resource, selection, cache, missingKey }: Lookup): void {
    const { missingKeys, access } = this.#shared;
    if (missingKeys.size >= MAX_MISSING_KEYS) missingKeys.clear();
    const shouldRemember = cache !== undefined && selection.name !== undefined && !access.writes.has(resource);
    if (shouldRemember && !this.#scope.confirmsDeletion) missingKeys.add(missingKey);
  }

  /** Gets an object without the cache. */
  #getDirectly(
    connection: ClusterConnection,
    read: DeclaredRead,
    name: string,
    namespace: string | undefined,
  ): Promise<KubernetesObject | undefined> {
    const options = { signal: this.#scope.signal, plugin: this.#shared.plugin };
    const send = () => connection.get(read.resource, name, { namespace: namespace || undefined, ...options });
    return detach(this.#scope, () =>
      this.#send(read.resource, send, options).catch(ignoreNotInstalled(read, connection, options)),
    );
  }

  /**
   * Lists objects without the cache. Simultaneous calls share one request and its result, because many reviews with
   * their own long lists would need too much memory.
   */
  #listDirectly(
    connection: ClusterConnection,
    { resource, selection, optional, transform, getOutage }: Omit<Cache, "close">,
    namespace: string | undefined,
  ): Promise<readonly KubernetesObject[]> {
    const outage = getOutage();
    if (outage !== undefined) return Promise.reject(outage);
    const callOptions = { ...selection, namespace: selection.namespace ?? (namespace || undefined) };
    const key = JSON.stringify([resource, callOptions, this.#scope.rejectsUnserved]);
    const pending = this.#shared.pendingLists.get(key);
    if (pending !== undefined) return abortable(pending, this.#scope.signal);
    // Don't pass this handler's signal, which would abort the request for all handlers that share it.
    const options = { plugin: this.#shared.plugin };
    const send = () => connection.list(resource, { ...callOptions, transform, ...options });
    const request = this.#send(resource, send, options)
      .catch(ignoreNotInstalled({ resource, optional }, connection, options))
      // A connection may ignore the `transform` option, so apply it here too. It leaves transformed objects as is.
      .then((list) => list?.items.map(transform) ?? [])
      .finally(() => this.#shared.pendingLists.delete(key));
    this.#shared.pendingLists.set(key, request);
    return abortable(request, this.#scope.signal);
  }

  #write(
    verb: "create" | "update" | "apply",
    requiredVerbs: readonly WriteVerb[],
    resource: string,
    object: KubernetesObject,
  ): Promise<KubernetesObject> {
    const { connection } = this.#authorizeWrite(verb, resource, requiredVerbs);
    const nameIssue = findNameIssue(object, verb);
    if (nameIssue !== undefined) return rejectWithStatus(422, "Invalid", `${verb} ${resource}: ${nameIssue}`);
    this.#assertSelected(verb, resource, object.metadata ?? {});
    const { logWrite } = this.#scope;
    if (logWrite) {
      logWrite(verb, resource, object.metadata ?? {});
      return Promise.resolve(toFrozenObject(clone(object)));
    }
    const { signal } = this.#scope;
    const writeOptions: WriteOptions = { fieldManager: `gatewright-${this.#shared.plugin}`, signal };
    let copy: KubernetesObject;
    try {
      // Copy the object now, because the plugin could change it before the detached call starts.
      copy = copyWithDigits(object, (rounded) => this.#shared.integers.find(rounded, this.#readDigits ?? []));
    } catch (error) {
      return rejectWithStatus(422, "Invalid", `${verb} ${resource}: ${(error as Error).message}`);
    }
    const send = () => connection[verb](resource, copy, writeOptions).then((stored) => this.#toResult(stored));
    return detach(this.#scope, () => this.#send(resource, send, { signal }));
  }

  #toResult(stored: KubernetesObject): KubernetesObject {
    const digits = getDigits(stored);
    if (digits === undefined) return toFrozenObject(stored);
    this.#recordDigits(digits);
    // Freeze it in place, because a copy would lose the digits.
    delete stored.metadata?.managedFields;
    return deepFreeze(stored);
  }

  #getActiveBackend(verb: string): ClusterBackend {
    this.#scope.assertActive(`cluster.${verb}`);
    // Only a plugin that declares no resources lacks a backend, and all callers throw for such a plugin.
    return this.#shared.backend as ClusterBackend;
  }

  #authorizeMember(member: "namespace" | "username"): ClusterBackend {
    const backend = this.#getActiveBackend(member);
    if (this.#shared.access.reads.size === 0 && this.#shared.access.writes.size === 0) {
      this.#throwMisuse(
        "GW_UNDECLARED_ACCESS",
        `may not use cluster.${member}: the plugin must declare reads or writes`,
      );
    }
    return backend;
  }

  #authorizeRead(verb: "get" | "list", resource: string): AuthorizedRead {
    const backend = this.#getActiveBackend(verb);
    const read = this.#shared.access.reads.get(resource);
    if (read === undefined) {
      this.#assertResourceName(verb, resource, correctResourceKey(stripSubresource(resource)));
      this.#throwMisuse(
        "GW_UNDECLARED_ACCESS",
        `may not ${verb} ${resource}: add ${formatReadExample(resource, verb)} to the plugin`,
      );
    }
    return { connection: backend.connection, read, caches: backend.getCaches(read) };
  }

  /** Throws for a namespace other than the server's, if `reads` has `ownNamespace` for the resource. */
  #assertOwnNamespace(verb: string, resource: string, namespace = ""): void {
    const read = this.#shared.access.reads.get(stripSubresource(resource));
    if (!read?.ownNamespace || namespace === this.namespace) return;
    this.#throwMisuse(
      "GW_UNDECLARED_ACCESS",
      `may not ${verb} ${resource} with the namespace "${namespace}": use cluster.namespace, or remove ownNamespace from reads`,
    );
  }

  /** Throws for a write outside of the namespaces and names in `reads`, as the generated RBAC rules do. */
  #assertSelected(verb: string, resource: string, { name, namespace }: ObjectName): void {
    this.#assertOwnNamespace(verb, resource, namespace);
    // A resource that isn't in `reads` has no restrictions, which is what the empty selection means.
    const { selections = [{}] } = this.#shared.access.reads.get(stripSubresource(resource)) ?? {};
    this.#requireSelection(verb, resource, selections, { name, namespace });
  }

  /** Returns the selection in `reads` that covers an object, or throws if there is none. */
  #requireSelection(
    verb: string,
    resource: string,
    selections: readonly ObjectSelection[],
    { name, namespace }: ObjectName,
  ): ObjectSelection {
    const inNamespace = selections.filter((selection) => selectsNamespace(selection, namespace));
    if (inNamespace.length === 0) this.#throwNotSelected(verb, resource, "namespace", namespace);
    const covering = isLimitedByName(verb, resource)
      ? inNamespace.find((selection) => selection.name === undefined || selection.name === name)
      : inNamespace[0];
    if (covering === undefined) this.#throwNotSelected(verb, resource, "name", name);
    return covering;
  }

  /** Throws the error for access to objects that the plugin's `reads` do not select. */
  #throwNotSelected(verb: string, resource: string, key: "namespace" | "name", value = ""): never {
    this.#throwMisuse(
      "GW_UNDECLARED_ACCESS",
      `may not ${verb} ${resource} with the ${key} "${value}": add it to ${key}s in reads`,
    );
  }

  #authorizeWrite(verb: string, resource: string, requiredVerbs: readonly WriteVerb[]): ClusterBackend {
    const backend = this.#getActiveBackend(verb);
    const declared = this.#shared.access.writes.get(resource);
    if (requiredVerbs.some((required) => declared?.has(required) !== true)) {
      this.#assertResourceName(verb, resource, correctResourceKey(resource));
      const quotedVerbs = [...new Set([...(declared ?? []), ...requiredVerbs])].map((name) => `"${name}"`);
      this.#throwMisuse(
        "GW_UNDECLARED_ACCESS",
        `may not ${verb} ${resource}: add writes: { "${resource}": [${quotedVerbs.join(", ")}] } to the plugin`,
      );
    }
    if (this.#scope.sideEffects === "None") {
      this.#throwMisuse(
        "GW_UNDECLARED_ACCESS",
        `may not ${verb} ${resource}: add sideEffects: "NoneOnDryRun" to the hook, and do not write if request.dryRun is true`,
      );
    }
    if (this.#scope.dryRun) {
      this.#throwMisuse(
        "GW_DRY_RUN_WRITE",
        `may not ${verb} ${resource} in a dry run: do not write if request.dryRun is true`,
      );
    }
    return backend;
  }

  /** Reports a misspelled resource as such, instead of advising the author to declare it. */
  #assertResourceName(verb: string, resource: string, corrected: string | undefined): void {
    if (corrected === resource) return;
    const advice = corrected === undefined ? 'write its apiVersion and plural, as in "v1/pods"' : `use "${corrected}"`;
    this.#throwMisuse("GW_UNDECLARED_ACCESS", `may not ${verb} "${resource}": ${advice}`);
  }

  /** Throws an error at once instead of rejecting, so that a missing `await` does not hide the error. */
  #throwMisuse(code: "GW_UNDECLARED_ACCESS" | "GW_DRY_RUN_WRITE", text: string): never {
    const error = new GatewrightError(code, `plugin "${this.#shared.plugin}" ${text}`);
    throw this.#scope.recordMisuse(error);
  }
}

function selectsNamespace(selection: ObjectSelection, namespace: string | undefined): boolean {
  return selection.namespace === undefined || selection.namespace === namespace;
}

/** Returns whether a Kubernetes object can have this name. For example, no name contains a `/`. */
function isValidName(name: unknown): name is string {
  // As `IsValidPathSegmentName` in apimachinery.
  return typeof name === "string" && name !== "" && name !== "." && name !== ".." && !/[/%]/.test(name);
}

/** Also checks the length, so that oversized namespaces can't bloat the negative cache. */
function isValidNamespace(name: string): boolean {
  return isValidName(name) && name.length <= MAX_NAMESPACE_LENGTH;
}

function findNameIssue({ metadata }: KubernetesObject, verb: string): string | undefined {
  const { name, namespace, generateName } = metadata ?? {};
  const isGenerated = verb === "create" && !name && typeof generateName === "string";
  if (!isGenerated && !isValidName(name)) {
    return `metadata.name ${JSON.stringify(name) ?? "undefined"} is not valid`;
  }
  if (namespace && !isValidName(namespace)) {
    return `metadata.namespace ${JSON.stringify(namespace)} is not valid`;
  }
  return undefined;
}

function rejectWithStatus(status: number, reason: string, message: string): Promise<never> {
  return Promise.reject(new ClusterError(message, { status, reason }));
}
