import type { ClusterConnection, ClusterError, ConversionEndpoint } from "@gatewright/core";
import { type Cache, startCache } from "@gatewright/core/cluster";
import { createRepeatFilter, silentLogger } from "@gatewright/core/diagnostics";
import {
  CRDS,
  findCrdMismatch,
  getMissingConversionWarning,
  type LiveCrd,
  writeConversion,
} from "@gatewright/kubernetes/registration";
import type { DevCluster } from "./open-cluster.ts";

export interface ConversionRegistration {
  /** Replaces the earlier conversions. `caBundle` is in PEM. */
  update(conversions: readonly ConversionEndpoint[], url: string, caBundle: string): Promise<void>;
  /** Stops watching the CustomResourceDefinitions. Their conversion webhooks stay registered. */
  close(): Promise<void>;
}

/**
 * Makes `gatewright dev` the conversion webhook of CustomResourceDefinitions, including those applied later.
 * Changes nothing in an existing cluster, because a conversion cannot be limited to one namespace.
 */
export function createConversionRegistration(
  { connection, name, isLocal }: Pick<DevCluster, "connection" | "name" | "isLocal">,
  print: (line: string) => void,
): ConversionRegistration {
  let caches: Cache[] = [];
  const close = async (): Promise<void> => {
    await Promise.all(caches.splice(0).map((cache) => cache.close()));
  };
  return {
    close,
    async update(conversions, url, caBundle) {
      await close();
      if (!isLocal) {
        for (const { crd } of conversions) print(`${crd} is not converted here: that would affect all namespaces`);
        return;
      }
      const options = { name, installation: `${name}/${name}`, clientConfig: { url }, caBundle };
      caches = conversions.map((endpoint) => watchCrd(connection, endpoint, options, print));
    },
  };
}

/** Watches a CustomResourceDefinition, and registers the conversion webhook whenever it changes. */
function watchCrd(
  connection: ClusterConnection,
  endpoint: ConversionEndpoint,
  options: Parameters<typeof writeConversion>[3],
  print: (line: string) => void,
): Cache {
  const cache = startCache({ connection, resource: CRDS, selection: { name: endpoint.crd }, log: silentLogger });
  const problemFilter = createRepeatFilter();
  // Report a missing CRD, because a misspelt `resource` would otherwise show up only in kubectl's errors.
  void cache.synced.then(() => {
    if (cache.get(endpoint.crd, undefined) !== undefined) return;
    print(`the conversion starts when the CustomResourceDefinition ${endpoint.crd} is applied`);
  });
  cache.subscribe((_, crd) => {
    if (crd === undefined) return;
    const live = crd as LiveCrd;
    const problem = findCrdMismatch(live, endpoint) ?? getMissingConversionWarning(live);
    if (problem === undefined) problemFilter.reset();
    else if (problemFilter.shouldLog(problem)) print(problem);
    // This doesn't loop, because a write that changes nothing emits no watch event.
    writeConversion(connection, live, endpoint, options).catch(({ status, message }: ClusterError) => {
      // Ignore conflicts: the other client's write emits an event, which triggers a retry.
      if (status !== 409) print(`cannot register the conversion of ${endpoint.crd}: ${message}`);
    });
  });
  return cache;
}
