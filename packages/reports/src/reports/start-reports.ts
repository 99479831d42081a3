import { setTimeout as delay } from "node:timers/promises";
import { type ClusterConnection, describeServer, type PolicyRule, type ServerOptions } from "@gatewright/core";
import type { StartedPlugins } from "@gatewright/core/config";
import { runWithLease } from "@gatewright/core/cluster";
import { type RegisterWebhooksOptions, webhookConfigurations } from "@gatewright/kubernetes";
import { findOwner, getReportsName, registrationSettings } from "@gatewright/kubernetes/registration";
import { Gauge } from "prom-client";
import { scanObjects } from "../scan/scan-cluster.ts";
import { createResourceCheck, describeScanned } from "./access.ts";
import { createResultCollector } from "./collect-results.ts";
import { findReportApis, writeReports } from "./write-reports.ts";

/** The key `reports` of a configuration file, and the other settings that the reports need. @internal */
export interface ReportOptions {
  /** Pause between two rounds. @default 600 */
  readonly intervalSeconds?: number;
  /** Decides which objects the webhooks get, and names the reports. */
  readonly registration: RegisterWebhooksOptions & { name: string };
  /** All plugins, including those with `runs: api-server`. */
  readonly webhooks: ServerOptions["webhooks"];
}

const CLUSTER_ROLES = "rbac.authorization.k8s.io/v1/clusterroles";
/** Pause between two checks for the CustomResourceDefinitions. */
const DISCOVERY_MS = 30_000;
/** Pause after a round that failed. */
const RETRY_MS = 120_000;
// A round works in short steps, so that reviews of the API server do not wait for it.
const WORK_MS = 2;
const PAUSE_MS = 8;

/**
 * Lets the server's leader review existing objects regularly, and write reports about them. Also calls the `onStart` of
 * the options.
 *
 * @returns a function that ends both
 * @internal
 */
export async function startReports(
  started: StartedPlugins,
  options: ServerOptions,
  reports: ReportOptions,
): Promise<() => Promise<void>> {
  const { log } = started;
  const connection = await started.connection();
  const { endpoints } = await describeServer({ webhooks: reports.webhooks });
  const isSelected = createResourceCheck(await describeScanned(reports.webhooks));
  const metrics = createMetrics(started);
  const stop = await options.onStart?.(started);
  const { deployment, namespace } = registrationSettings(reports.registration, connection);
  const lease = runWithLease({
    connection,
    log,
    name: getReportsName(deployment),
    task: "writing reports",
    namespace,
    ...options.leaderElection,
    lead() {
      const ending = new AbortController();
      const { conversions } = options;
      const running = runRounds(
        connection,
        { ...reports, conversions, endpoints, log, isSelected, metrics },
        ending.signal,
      );
      return {
        end() {
          ending.abort();
          return running;
        },
      };
    },
  });
  return async () => {
    await lease.close();
    await deleteUnusedRole(connection, deployment).then(
      (isDeleted) => isDeleted && log.info("the reports option was removed; deleted the reports"),
      (err: unknown) => log.debug({ err }, "failed to check whether the reports option was removed"),
    );
    await stop?.();
  };
}

function createMetrics({ registry }: StartedPlugins) {
  return {
    unlisted: new Gauge({
      name: "gatewright_reports_unlisted",
      help: "1 for each resource that is missing from the reports because the leader cannot list it",
      labelNames: ["resource"],
      registers: [registry],
    }),
    failing: new Gauge({
      name: "gatewright_reports_failing",
      help: "1 if the reports are stale because the leader's last scan failed",
      registers: [registry],
    }),
  };
}

interface RoundOptions extends ReportOptions, Pick<StartedPlugins, "endpoints" | "log"> {
  readonly conversions: ServerOptions["conversions"];
  readonly isSelected: (resource: string) => boolean;
  readonly metrics: ReturnType<typeof createMetrics>;
}

async function runRounds(
  connection: ClusterConnection,
  { endpoints, log, registration, webhooks, conversions, isSelected, metrics, intervalSeconds = 600 }: RoundOptions,
  signal: AbortSignal,
): Promise<void> {
  const settings = registrationSettings(registration, connection);
  const { deployment: name, namespace } = settings;
  const scanOptions = {
    webhooks,
    conversions,
    signal,
    showProgress() {},
    configurations: webhookConfigurations(endpoints, settings),
    isSelected,
  };
  let hadApi = true;
  /** Returns the longest time until the next round. */
  const runRound = async (): Promise<number> => {
    const apis = await findReportApis(connection, signal);
    if (apis.length === 0 && hadApi) {
      log.warn(
        "cannot write reports, because the cluster has no CRDs for them. Install the CRDs of openreports.io; the server waits for them",
      );
    }
    hadApi = apis.length > 0;
    if (!hadApi) return DISCOVERY_MS;
    const began = performance.now();
    const collector = createResultCollector();
    let objects = 0;
    let resumed = began;
    // The scan starts its own instances of the plugins, without the server's metrics, log and Events.
    const scan = await scanObjects(connection, scanOptions, async (object, findings) => {
      if (findings !== undefined) objects++;
      collector.add(object, findings ?? []);
      if (performance.now() - resumed < WORK_MS) return;
      await delay(PAUSE_MS);
      resumed = performance.now();
    });
    metrics.unlisted.reset();
    for (const { resource, message } of scan.unlisted) {
      log.error({ resource, cause: message }, "failed to list resource; its objects will be missing from the reports");
      metrics.unlisted.set({ resource }, 1);
      collector.addUnlisted(resource);
    }
    const owner = await findOwner(connection, { deployment: getReportsName(name), namespace });
    const results = collector.results();
    const changed = await writeReports(connection, results, { apis, name, owner, signal, log });
    const seconds = Math.round((performance.now() - began) / 1000);
    const skippedPlugins = scan.pluginsWithController;
    log.info({ objects, changed, seconds, skippedPlugins }, "reviewed existing objects for the reports");
    metrics.failing.set(0);
    return Infinity;
  };
  while (!signal.aborted) {
    const longestMs = await runRound().catch((err: unknown) => {
      if (!signal.aborted) log.error({ err }, "failed to update the reports; retrying");
      metrics.failing.set(1);
      return RETRY_MS;
    });
    await delay(Math.min(longestMs, intervalSeconds * 1000), undefined, { signal }).catch(() => {});
  }
  // Only the leader knows the state of the reports.
  metrics.unlisted.reset();
  metrics.failing.set(0);
}

/**
 * Deletes the ClusterRole that owns the reports, if the installed manifests no longer have the option `reports`.
 * `kubectl apply` does not delete it, and the new replicas have no permissions for reports. Returns whether it was deleted.
 */
async function deleteUnusedRole(connection: ClusterConnection, name: string): Promise<boolean> {
  const own = getReportsName(name);
  const role = (await connection.get(CLUSTER_ROLES, name)) as { rules?: PolicyRule[] } | undefined;
  if (role?.rules?.some(({ resourceNames }) => resourceNames?.includes(own))) return false;
  await connection.delete(CLUSTER_ROLES, own);
  return true;
}
