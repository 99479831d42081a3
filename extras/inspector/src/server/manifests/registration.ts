import type { ClusterConnection } from "@gatewright/core";

/** A server's webhooks, and the cluster whose API server calls them. @internal */
export interface RegisteredWebhooks {
  /** The MutatingWebhookConfigurations and ValidatingWebhookConfigurations. */
  readonly configurations: readonly object[];
  /** Provides Namespaces, discovery and CRDs. An answer that depends on what it can't read is reported as not checked. */
  readonly connection?: Pick<ClusterConnection, "get" | "listResources"> | undefined;
  /** Closes the connection, if it was opened for this request. */
  readonly close?: () => Promise<void>;
}
