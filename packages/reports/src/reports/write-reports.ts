import type { ClusterConnection, KubernetesObject, Logger } from "@gatewright/core";
import { isEqualData } from "@gatewright/core/k8s";
import type { OwnerReference } from "@gatewright/kubernetes";
import { REPORT_APIS } from "@gatewright/kubernetes/registration";
import { listInPages } from "../scan/list-in-pages.ts";
import type { ReportResult } from "./collect-results.ts";

type ReportApi = (typeof REPORT_APIS)[number];

export interface Report extends KubernetesObject {
  readonly summary?: Readonly<Record<string, number>>;
  readonly results?: readonly (ReportResult & {
    readonly timestamp?: { readonly seconds: number; readonly nanos: number };
  })[];
}

interface WriteReportsOptions {
  /** The APIs that the cluster has. Reports are written to the first API, and deleted from the others. */
  readonly apis: readonly ReportApi[];
  /** The name of each report. */
  readonly name: string;
  readonly owner: OwnerReference;
  readonly signal: AbortSignal;
  readonly log: Logger;
}

/** Returns the APIs for reports whose CustomResourceDefinitions are installed. */
export async function findReportApis(connection: ClusterConnection, signal: AbortSignal): Promise<ReportApi[]> {
  const found: ReportApi[] = [];
  for (const api of REPORT_APIS) {
    const served = await connection.listResources(`${api.group}/${api.version}`, { signal });
    if (served.includes(api.resource)) found.push(api);
  }
  return found;
}

/**
 * Writes one report for each namespace with results, unless the report is up to date. Deletes the reports of other
 * namespaces. Returns the number of changed reports.
 *
 * @param results - by namespace, where `""` has cluster-scoped objects
 */
export async function writeReports(
  connection: ClusterConnection,
  results: ReadonlyMap<string, readonly ReportResult[]>,
  { apis, name, owner, signal, log }: WriteReportsOptions,
): Promise<number> {
  let changed = 0;
  const failures: { namespace: string; err: unknown }[] = [];
  const update = async (api: ReportApi, namespace: string, existing?: Report): Promise<void> => {
    const resource = getResource(api, namespace === "");
    const wanted = api === apis[0] ? results.get(namespace) : undefined;
    const report = wanted && createReport(api, { name, namespace, owner }, wanted, existing);
    if (report !== undefined && isUpToDate(report, existing, owner)) return;
    try {
      await (report === undefined
        ? connection.delete(resource, name, { namespace: namespace || undefined, signal })
        : connection.apply(resource, report, { fieldManager: "gatewright-reports", signal }));
      changed++;
    } catch (err) {
      signal.throwIfAborted();
      // A quota or the deletion of one namespace must not stop the other reports.
      failures.push({ namespace, err });
    }
  };
  for (const api of apis) {
    const missing = new Set(api === apis[0] ? results.keys() : []);
    for (const resource of [getResource(api, false), getResource(api, true)]) {
      for await (const existing of listInPages(connection, resource, { name, signal })) {
        const { namespace = "" } = existing.metadata ?? {};
        missing.delete(namespace);
        await update(api, namespace, existing);
      }
    }
    for (const namespace of missing) await update(api, namespace);
  }
  if (failures.length > 0) {
    const fields = { failed: failures.length, ...failures[0] };
    log.warn(fields, "failed to write some reports; retrying after the next scan");
  }
  return changed;
}

function getResource({ group, version, resource }: ReportApi, isCluster: boolean): string {
  return `${group}/${version}/${isCluster ? "cluster" : ""}${resource}`;
}

function createReport(
  { group, version, kind }: ReportApi,
  { name, namespace, owner }: { name: string; namespace: string; owner: OwnerReference },
  results: readonly ReportResult[],
  existing: Report | undefined,
): Report {
  // A result keeps the time at which it was first found. Other clients can write results without properties.
  const times = new Map(existing?.results?.map((result) => [result.properties?.resultID, result.timestamp]));
  const now = { seconds: Math.floor(Date.now() / 1000), nanos: 0 };
  const count = (wanted: string) => results.filter(({ result }) => result === wanted).length;
  return {
    apiVersion: `${group}/${version}`,
    kind: namespace === "" ? `Cluster${kind}` : kind,
    metadata: {
      name,
      ...(namespace !== "" && { namespace }),
      labels: { "app.kubernetes.io/managed-by": "gatewright" },
      ownerReferences: [owner],
    },
    summary: { pass: 0, fail: count("fail"), warn: count("warn"), error: count("error"), skip: 0 },
    results: results.map((result) => ({
      ...result,
      timestamp: times.get(result.properties.resultID) ?? now,
    })),
  };
}

function isUpToDate(report: Report, existing: Report | undefined, owner: OwnerReference): boolean {
  return (
    existing?.metadata?.ownerReferences?.some(({ uid }) => uid === owner.uid) === true &&
    isEqualData([report.summary, report.results], [existing.summary, existing.results])
  );
}
