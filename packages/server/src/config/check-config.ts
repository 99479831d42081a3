import { createIssue, type LocatedIssue, webhooksSchema } from "@gatewright/core/config";
import { isRecord } from "@gatewright/core/k8s";
import type { ConfigFile } from "./schema.ts";

/**
 * Completes a configuration with `deployment` and without `tls`, so that it installs a server that enforces its
 * webhooks. Returns other values as they are.
 */
export function withDefaults(value: unknown): unknown {
  if (!isRecord(value) || value["deployment"] === undefined || value["tls"] !== undefined) return value;
  // With a kubeconfig, a start on a laptop would write to the cluster that happens to be selected.
  return { cluster: { inCluster: true }, registration: {}, ...value, tls: { secret: {} } };
}

/** Finds settings that do not fit together. */
export function* findContradictions(file: ConfigFile, conversions: readonly unknown[] = []): Generator<LocatedIssue> {
  const { cluster, registration, tls } = file;
  if (conversions.length === 0 && Object.keys(file.webhooks).length === 0) {
    yield createIssue("/webhooks", webhooksSchema.errorMessage);
  }
  if (cluster === undefined) {
    const message = "needs a cluster: add cluster: {} to the file";
    if (tls?.secret !== undefined) yield createIssue("/tls/secret", message);
    if (registration !== undefined) yield createIssue("/registration", message);
  } else if (cluster.inCluster === true && (cluster.kubeconfig ?? cluster.context) !== undefined) {
    yield createIssue("/cluster/inCluster", "cannot be true if kubeconfig or context is set");
  }
  if (registration?.url !== undefined && registration.service !== undefined) {
    yield createIssue("/registration/service", "cannot be set together with url");
  }
}
