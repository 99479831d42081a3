import type {
  AnyCluster,
  DeclaredRead,
  ClusterDeleteOptions,
  NamespaceOption,
  ObjectName,
  ObjectSelection,
  WriteVerb,
  ClusterAccess,
  HandlerScope,
  ScopedClusterFactory,
} from "./cluster.ts";
import { getSelections, isLimitedByName } from "./cluster.ts";
import type { ClusterConnection, WriteOptions } from "./connection.ts";
import { ClusterError, GatewrightError } from "../errors.ts";
import type { KubernetesObject } from "../k8s/object.ts";
import type { Cache } from "./cache.ts";
import { parseLabelSelector } from "../k8s/label-selector.ts";
import { getWholeResource } from "../k8s/resource.ts";
import { correctResourceKey } from "../k8s/resource-issues.ts";
import { clone } from "../json/clone.ts";
import { createTransform, getKept } from "./keep.ts";
import { ignoreNotInstalled } from "./not-installed.ts";
import { freezeShared } from "./store.ts";

/** The caches of a server, and its connection to the API server. All plugins of the server share them. @internal */
export interface ClusterBackend {
  readonly connection: ClusterConnection;
  getCaches(read: DeclaredRead): readonly Omit<Cache, "close">[];
  /** Returns the name of the server's user. */
  username(): Promise<string>;
}

/**
 * Maximum duration of a plugin's call to the API server, in milliseconds. The call ends sooner if the plugin's handler
 * has less time left.
 */
export const CALL_MS = 5_000;
/** Maximum number of missing objects that are remembered for a plugin. Users can choose their namespaces. */
const MAX_MISSING = 10_000;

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
  const running: RunningLists = new Map();
  const missing = new Set<string>();
  return (scope) => new ScopedCluster(plugin, access, backend, scope, running, missing) as unknown as AnyCluster;
}

/** The lists that a plugin currently reads from the API server. */
type RunningLists = Map<string, Promise<readonly KubernetesObject[]>>;

/**
 * Implements `context.cluster`. The methods are arrow functions, so that plugins can write `const { get } = cluster`.
 */
class ScopedCluster {
  readonly #plugin: string;
  readonly #access: ClusterAccess;
  readonly #backend: ClusterBackend | undefined;
  readonly #scope: HandlerScope;
  readonly #running: RunningLists;
  /** Objects in `names` that the API server did not have. When they are created, the watch adds them to the cache. */
  readonly #missing: Set<string>;

  constructor(
    plugin: string,
    access: ClusterAccess,
    backend: ClusterBackend | undefined,
    scope: HandlerScope,
    running: RunningLists,
    missing: Set<string>,
  ) {
    this.#plugin = plugin;
    this.#access = access;
    this.#backend = backend;
    this.#scope = scope;
    this.#running = running;
    this.#missing = missing;
  }

  readonly get = (resource: string, name: string | undefined, { namespace }: NamespaceOption = {}) => {
    const { connection, read, caches } = this.#openForReading("get", resource);
    // The name can come from a user. No object has an invalid name, and a URL must not contain an invalid name.
    if (!isName(name) || (namespace && !isNamespace(namespace))) return Promise.resolve(undefined);
    this.#expectNamespace("get", resource, namespace);
    const selections = getSelections(read, connection.namespace);
    const inside = selections.filter((selection) => isWithin(selection, namespace));
    if (inside.length === 0) this.#rejectOutside("get", resource, "namespace", namespace);
    const selection = inside.find((selection) => (selection.name ?? name) === name);
    if (selection === undefined) this.#rejectOutside("get", resource, "name", name);
    const cache = caches[selections.indexOf(selection)];
    const key = `${resource}/${namespace ?? ""}/${name}`;
    if (cache?.isCurrent()) {
      const known = cache.get(name, namespace || undefined);
      if (known !== undefined) return Promise.resolve(known).then(getKept);
      if (!cache.isInstalled() || this.#missing.has(key)) return Promise.resolve(undefined);
    }
    // A call could wait for seconds, and use connections that other plugins need.
    const outage = cache?.getOutage();
    if (outage !== undefined) return Promise.reject(outage);
    // The watch is some milliseconds behind, and a request often refers to an object that was just created. An object
    // with a fixed name is different: it can be missing for ever. But a plugin must see its own writes.
    const remembersMiss = cache !== undefined && selection.name !== undefined && !this.#access.writes.has(resource);
    const options = { ...this.#limits(), plugin: this.#plugin };
    const isSelected = parseLabelSelector(selection.labelSelector ?? "");
    const getDirectly = () =>
      connection
        .get(resource, name, { namespace: namespace || undefined, ...options })
        .catch(ignoreNotInstalled(read, connection, options));
    return detach(this.#scope, getDirectly).then((object) => {
      if (object !== undefined && isSelected(object.metadata?.labels)) return getKept(createTransform(read)(object));
      if (this.#missing.size >= MAX_MISSING) this.#missing.clear();
      if (remembersMiss) this.#missing.add(key);
      return undefined;
    });
  };

  readonly list = (resource: string, { namespace, ...others }: NamespaceOption = {}) => {
    const { connection, read, caches } = this.#openForReading("list", resource);
    if (read.cache === false) {
      this.#reject("GW_UNDECLARED_ACCESS", `may not list ${resource}: use get, or remove cache: false from reads`);
    }
    if (namespace && !isNamespace(namespace)) return Promise.resolve(Object.freeze([]));
    if (namespace) this.#expectNamespace("list", resource, namespace);
    const selected = caches.filter(({ selection }) => !namespace || isWithin(selection, namespace));
    if (namespace && selected.length === 0) this.#rejectOutside("list", resource, "namespace", namespace);
    const [unknown] = Object.keys(others);
    // The plugin would get more objects than it expects.
    if (unknown !== undefined) {
      this.#reject(
        "GW_UNDECLARED_ACCESS",
        `may not list ${resource} with the option ${unknown}: select objects in reads, or filter the list`,
      );
    }
    const lists = selected.map(async (cache) =>
      cache.isCurrent()
        ? cache.list(namespace || undefined)
        : detach(this.#scope, () => this.#listDirectly(connection, cache, namespace)),
    );
    return Promise.all(lists).then((all) =>
      Object.freeze(
        all
          .flat()
          .map(getKept)
          .filter((kept) => kept !== undefined),
      ),
    );
  };

  readonly create = (resource: string, object: KubernetesObject) => {
    return this.#put("create", ["create"], resource, object);
  };

  readonly update = (resource: string, object: KubernetesObject) => {
    return this.#put("update", ["update"], resource, object);
  };

  readonly apply = (resource: string, object: KubernetesObject) => {
    // If there is no such object yet, the API server also requires "create" (handlers/patch.go).
    return this.#put("apply", ["create", "patch"], resource, object);
  };

  readonly delete = (resource: string, name: string, options: ClusterDeleteOptions = {}) => {
    const { connection } = this.#openForWriting("delete", resource, ["delete"]);
    const { namespace } = options;
    if (!isName(name) || (namespace && !isName(namespace))) {
      return rejected(404, "NotFound", `delete ${resource}: ${JSON.stringify(name)} does not exist`);
    }
    this.#expectSelected("delete", resource, { name, namespace });
    const { logWrite } = this.#scope;
    if (logWrite) return Promise.resolve(logWrite("delete", resource, { name, namespace }));
    const callOptions = { ...options, namespace: namespace || undefined };
    return detach(this.#scope, () => connection.delete(resource, name, { ...callOptions, ...this.#limits() }));
  };

  get namespace() {
    return this.#openDeclared("namespace").connection.namespace;
  }

  readonly username = () => {
    const backend = this.#openDeclared("username");
    return detach(this.#scope, () => backend.username());
  };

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
    const key = JSON.stringify([resource, callOptions]);
    const known = this.#running.get(key);
    if (known !== undefined) return untilAborted(known, this.#scope.signal);
    const options = { timeoutMs: CALL_MS, plugin: this.#plugin };
    const listed = connection
      .list(resource, { ...callOptions, transform, ...options })
      .catch(ignoreNotInstalled({ resource, optional }, connection, options))
      .then((list) => list?.items.map(transform) ?? [])
      .finally(() => this.#running.delete(key));
    this.#running.set(key, listed);
    return untilAborted(listed, this.#scope.signal);
  }

  #put(verb: "create" | "update" | "apply", needed: readonly WriteVerb[], resource: string, object: KubernetesObject) {
    const { connection } = this.#openForWriting(verb, resource, needed);
    const nameIssue = unusableName(object, verb === "create");
    if (nameIssue !== undefined) return rejected(422, "Invalid", `${verb} ${resource}: ${nameIssue}`);
    this.#expectSelected(verb, resource, object.metadata ?? {});
    const { logWrite } = this.#scope;
    if (logWrite) {
      logWrite(verb, resource, object.metadata ?? {});
      return Promise.resolve(freezeShared(clone(object)));
    }
    const writeOptions: WriteOptions = { fieldManager: `gatewright-${this.#plugin}`, ...this.#limits() };
    // The call starts later, and the plugin may change its object in the meantime.
    const copy = clone(object);
    return detach(this.#scope, () => connection[verb](resource, copy, writeOptions).then(freezeShared));
  }

  #limits(): { signal: AbortSignal; timeoutMs: number } {
    return { signal: this.#scope.signal, timeoutMs: CALL_MS };
  }

  #open(verb: string): ClusterBackend {
    this.#scope.assertActive(`cluster.${verb}`);
    return this.#backend as ClusterBackend;
  }

  #openDeclared(member: "namespace" | "username"): ClusterBackend {
    const backend = this.#open(member);
    if (this.#access.reads.size === 0 && this.#access.writes.size === 0) {
      this.#reject("GW_UNDECLARED_ACCESS", `may not use cluster.${member}: the plugin must declare reads or writes`);
    }
    return backend;
  }

  #openForReading(verb: "get" | "list", resource: string) {
    const backend = this.#open(verb);
    const read = this.#access.reads.get(resource);
    if (read === undefined) {
      this.#expectResource(verb, resource, correctResourceKey(getWholeResource(resource)));
      this.#reject(
        "GW_UNDECLARED_ACCESS",
        `may not ${verb} ${resource}: add ${formatReadExample(resource, verb)} to the plugin`,
      );
    }
    return { connection: backend.connection, read, caches: backend.getCaches(read) };
  }

  /** Rejects access to other namespaces than the server's, if `reads` has `ownNamespace` for the resource. */
  #expectNamespace(verb: string, resource: string, namespace = ""): void {
    if (!this.#access.reads.get(getWholeResource(resource))?.ownNamespace || namespace === this.namespace) return;
    this.#reject(
      "GW_UNDECLARED_ACCESS",
      `may not ${verb} ${resource} with the namespace "${namespace}": use cluster.namespace, or remove ownNamespace from reads`,
    );
  }

  /** Rejects writes outside of the namespaces and names in `reads`, as the generated RBAC rules do. */
  #expectSelected(verb: string, resource: string, { name, namespace }: ObjectName): void {
    this.#expectNamespace(verb, resource, namespace);
    const { selections = [{}] } = this.#access.reads.get(getWholeResource(resource)) ?? {};
    const inside = selections.filter((selection) => isWithin(selection, namespace));
    if (inside.length === 0) this.#rejectOutside(verb, resource, "namespace", namespace);
    if (!isLimitedByName(verb, resource) || inside.some((selection) => (selection.name ?? name) === name)) return;
    this.#rejectOutside(verb, resource, "name", name);
  }

  /** Rejects access to objects that the plugin's `reads` do not select. */
  #rejectOutside(verb: string, resource: string, key: "namespace" | "name", value = ""): never {
    this.#reject(
      "GW_UNDECLARED_ACCESS",
      `may not ${verb} ${resource} with the ${key} "${value}": add it to ${key}s in reads`,
    );
  }

  #openForWriting(verb: string, resource: string, needed: readonly WriteVerb[]): ClusterBackend {
    const backend = this.#open(verb);
    const declared = this.#access.writes.get(resource);
    if (needed.some((access) => declared?.has(access) !== true)) {
      this.#expectResource(verb, resource, correctResourceKey(resource));
      const all = [...new Set([...(declared ?? []), ...needed])].map((access) => `"${access}"`);
      this.#reject(
        "GW_UNDECLARED_ACCESS",
        `may not ${verb} ${resource}: add writes: { "${resource}": [${all.join(", ")}] } to the plugin`,
      );
    }
    if (this.#scope.sideEffects === "None") {
      this.#reject(
        "GW_UNDECLARED_ACCESS",
        `may not ${verb} ${resource}: add sideEffects: "NoneOnDryRun" to the hook, and do not write if request.dryRun is true`,
      );
    }
    if (this.#scope.dryRun) {
      this.#reject(
        "GW_DRY_RUN_WRITE",
        `may not ${verb} ${resource} in a dry run: do not write if request.dryRun is true`,
      );
    }
    return backend;
  }

  /** Rejects a resource with a wrong name, which the plugin could not declare either. */
  #expectResource(verb: string, resource: string, correct: string | undefined): void {
    if (correct === resource) return;
    const advice = correct === undefined ? 'write its apiVersion and plural, as in "v1/pods"' : `use "${correct}"`;
    this.#reject("GW_UNDECLARED_ACCESS", `may not ${verb} "${resource}": ${advice}`);
  }

  /** Throws an error at once instead of rejecting, so that a missing `await` does not hide the error. */
  #reject(code: "GW_UNDECLARED_ACCESS" | "GW_DRY_RUN_WRITE", text: string): never {
    const error = new GatewrightError(code, `plugin "${this.#plugin}" ${text}`);
    throw this.#scope.recordMisuse(error);
  }
}

/** Makes a call to the API server for a plugin, where a termination of plugin code can't interrupt it. */
export async function detach<T>({ watchdog }: Pick<HandlerScope, "watchdog">, call: () => Promise<T>): Promise<T> {
  // Awaiting here rejects in the plugin's async context, so a call that it doesn't await counts as its own error.
  return await (watchdog?.isolate(call) ?? call());
}

/** Returns the declaration that lets a plugin read a resource, for error messages. */
export function formatReadExample(resource: string, verb: "get" | "list" = "list"): string {
  const keep = "({ metadata }) => ({ name: metadata.name })";
  if (resource !== "v1/secrets") return `reads: { "${resource}": ${keep} }`;
  // A cache of all Secrets is large, and needs permission to list them in all namespaces.
  const read = verb === "get" ? "cache: false" : `keep: ${keep}, namespaces: ["NAMESPACE"]`;
  return `reads: { "${resource}": { ${read} } }`;
}

/** Returns whether a cache can have objects of this namespace. */
function isWithin(selection: ObjectSelection, namespace: string | undefined): boolean {
  return selection.namespace === undefined || selection.namespace === namespace;
}

/** Returns whether a Kubernetes object can have this name. For example, no name contains a `/`. */
function isName(name: unknown): name is string {
  // As `IsValidPathSegmentName` in apimachinery.
  return typeof name === "string" && name !== "" && name !== "." && name !== ".." && !/[/%]/.test(name);
}

/** Returns whether a namespace can have this name. Longer names would fill the memory for missing objects. */
function isNamespace(name: string): boolean {
  return isName(name) && name.length <= 63;
}

function unusableName({ metadata }: KubernetesObject, mayBeGenerated: boolean): string | undefined {
  const { name, namespace, generateName } = metadata ?? {};
  const isGenerated = mayBeGenerated && !name && typeof generateName === "string";
  if (!isGenerated && !isName(name)) {
    return `metadata.name ${JSON.stringify(name) ?? "undefined"} is not valid`;
  }
  if (namespace && !isName(namespace)) {
    return `metadata.namespace ${JSON.stringify(namespace)} is not valid`;
  }
  return undefined;
}

function rejected(status: number, reason: string, message: string): Promise<never> {
  return Promise.reject(new ClusterError(message, { status, reason }));
}

/** Rejects as soon as the signal aborts, even if the promise is still pending. */
function untilAborted<T>(promise: Promise<T>, signal: AbortSignal): Promise<T> {
  return new Promise((resolve, reject) => {
    const stop = () => reject(signal.reason);
    if (signal.aborted) stop();
    signal.addEventListener("abort", stop, { once: true });
    void promise.then(resolve, reject).finally(() => signal.removeEventListener("abort", stop));
  });
}
