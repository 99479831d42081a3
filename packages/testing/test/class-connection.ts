import type { ClusterConnection } from "@gatewright/core";

type Args<Method extends Exclude<keyof ClusterConnection, "url" | "namespace" | "usesKubeconfig">> = Parameters<
  ClusterConnection[Method]
>;

/** A connection implemented as a class, to catch code that spreads a connection or calls its methods unbound. */
export class ClassConnection implements ClusterConnection {
  readonly #inner: ClusterConnection;

  constructor(inner: ClusterConnection) {
    this.#inner = inner;
  }

  get url() {
    return this.#inner.url;
  }
  get namespace() {
    return this.#inner.namespace;
  }
  username(...args: Args<"username">) {
    return this.#inner.username(...args);
  }
  listResources(...args: Args<"listResources">) {
    return this.#inner.listResources(...args);
  }
  listVersions(...args: Args<"listVersions">) {
    return this.#inner.listVersions(...args);
  }
  get(...args: Args<"get">) {
    return this.#inner.get(...args);
  }
  list(...args: Args<"list">) {
    return this.#inner.list(...args);
  }
  watch(...args: Args<"watch">) {
    return this.#inner.watch(...args);
  }
  create(...args: Args<"create">) {
    return this.#inner.create(...args);
  }
  update(...args: Args<"update">) {
    return this.#inner.update(...args);
  }
  apply(...args: Args<"apply">) {
    return this.#inner.apply(...args);
  }
  delete(...args: Args<"delete">) {
    return this.#inner.delete(...args);
  }
  close(...args: Args<"close">) {
    return this.#inner.close(...args);
  }
}
