import type { Logger } from "../diagnostics/logger.ts";
import type { AdmissionObject, AdmissionRequest } from "../k8s/admission-review.ts";
import { matchesGlob } from "../k8s/glob.ts";
import { getAttributes } from "../k8s/rule.ts";
import { findWorkload, type Workload } from "../k8s/workload.ts";
import type { LoadedException, LoadedPlugin } from "./loaded-plugin.ts";
import type { PluginException } from "./options.ts";
import type { MatchedPlugin, RunningPlugin } from "./running-plugin.ts";

const DAY_MS = 24 * 60 * 60 * 1000;
const WARNING_PERIOD_MS = 14 * DAY_MS;

const JOBS = "batch/v1/jobs";
const JOB_LOOKUP_TIMEOUT_MS = 2_000;

/** Returns the end of a day such as `2027-01-31` in UTC, in milliseconds since the epoch. */
export function getEndOfDay(day: string): number {
  return Date.parse(day) + DAY_MS;
}

/**
 * Parses the dates in a plugin's `exceptions`, the list of objects that the plugin cannot deny. Logs a warning for each
 * exception that has expired.
 */
export function loadExceptions(exceptions: readonly PluginException[], log: Logger): LoadedException[] {
  for (const exception of exceptions) {
    if (getEndOfDay(exception.until) > Date.now()) continue;
    log.warn(
      { ...exception },
      "an exception has expired, so the plugin is enforced again; remove the exception from the configuration",
    );
  }
  // `applyExceptions` uses the first exception that matches, so the exception with the latest end comes first.
  return exceptions
    .map((exception) => ({ name: "*", ...exception, endsAt: getEndOfDay(exception.until) }))
    .toSorted((a, b) => b.endsAt - a.endsAt);
}

/** Returns whether a plugin has an exception for specific names, which can require looking up a Job's CronJob. */
export function readsJobs({ exceptions = [] }: Partial<Pick<LoadedPlugin, "exceptions">>): boolean {
  return exceptions.some(({ name }) => name !== "*");
}

/**
 * Looks up the CronJob behind a Pod whose Job was created with `kubectl create job --from=cronjob/report now`. This
 * needs an API call, because the Pod names only its Job. Returns undefined if no exception depends on the CronJob.
 */
export async function findCronJob(
  plugins: readonly RunningPlugin[],
  request: AdmissionRequest,
): Promise<string | undefined> {
  if (createsSubresource(request)) return undefined;
  const { namespace = "" } = request;
  const workload = listWorkloads(request).find(({ kind }) => kind === "Job");
  if (workload === undefined) return undefined;
  const plugin = plugins.find(
    (candidate) =>
      readsJobs(candidate) && candidate.exceptions.some((exception) => matchesGlob(exception.namespace, namespace)),
  );
  if (plugin === undefined) return undefined;
  try {
    const connection = await plugin.connect?.();
    const job = await connection?.get(JOBS, workload.name, { namespace, timeoutMs: JOB_LOOKUP_TIMEOUT_MS });
    const owner = job && findWorkload({ object: job as AdmissionObject, oldObject: null });
    return owner?.kind === "CronJob" ? owner.name : undefined;
  } catch (error) {
    const fields = { job: `${namespace}/${workload.name}`, cause: String(error) };
    plugin.log.warn(fields, "cannot read a Job, so the exceptions for its CronJob do not apply");
    return undefined;
  }
}

/**
 * Returns the plugins with their `enforcement` for one request. A plugin with an exception for the object is replaced
 * by a copy in `warn` or `audit` mode, so that it cannot deny the request. Other plugins are returned as they are.
 *
 * @param now - the current time, in milliseconds since the epoch
 * @param cronJob - the result of `findCronJob`
 */
export function applyExceptions<Plugin extends LoadedPlugin>(
  plugins: readonly Plugin[],
  request: AdmissionRequest,
  now: number,
  cronJob = "",
): readonly (Plugin & Pick<MatchedPlugin, "exception">)[] {
  return plugins.map((plugin) => {
    const exception = plugin.exceptions.find(
      (candidate) => now < candidate.endsAt && covers(candidate, request, cronJob),
    );
    if (exception === undefined) return plugin;
    if (overridesExceptions(plugin, request)) return plugin;
    // In the exception's last 14 days, an enforced plugin's denials become warnings. Otherwise, they are only audited.
    const endsSoon = exception.endsAt - now <= WARNING_PERIOD_MS;
    const enforcement = endsSoon && plugin.enforcement === "enforce" ? "warn" : "audit";
    return { ...plugin, enforcement, exception };
  });
}

/**
 * Returns whether a plugin must review a request even if the configuration has an exception for the object. The plugin
 * declares this with `mustReceive`.
 */
function overridesExceptions({ mutate, validate }: LoadedPlugin, { resource }: AdmissionRequest): boolean {
  const resources: readonly string[] = [mutate, validate].flatMap((hook) => hook?.mustReceive.resources ?? []);
  return resources.includes(resource.resource);
}

function covers(exception: LoadedException, request: AdmissionRequest, cronJob: string): boolean {
  const { namespace = "" } = request;
  // Exceptions do not apply to cluster-scoped objects, such as the Namespace itself.
  if (!getAttributes(request).isNamespaced) return false;
  if (!matchesGlob(exception.namespace, namespace)) return false;
  return [...getNames(request), cronJob].some((name) => matchesGlob(exception.name, name));
}

/** Returns the names that an exception can match: the object's own, and its workload's, such as a Deployment's. */
function getNames(request: AdmissionRequest): string[] {
  const { name, operation, object, oldObject } = request;
  if (createsSubresource(request)) return [name ?? ""];
  const metadata = (object ?? oldObject)?.metadata;
  // Match on `generateName` in both phases, because the full name isn't known yet in the mutating phase.
  const generateName = operation === "CREATE" ? metadata?.generateName : undefined;
  const workloads = listWorkloads(request);
  const names = [generateName || name || metadata?.name || "", ...workloads.map((workload) => workload.name)];
  // Also match the full name of a StatefulSet's Pod, which the controller sets along with `generateName`.
  return workloads.some(({ kind }) => kind === "StatefulSet") ? [...names, metadata?.name ?? ""] : names;
}

/** Returns whether the object is one like an Eviction, whose metadata comes from the sender and not from the Pod. */
function createsSubresource({ operation, subResource }: AdmissionRequest): boolean {
  return operation === "CREATE" && Boolean(subResource);
}

/** Returns the workloads of the new and the stored object, because orphaning a Pod removes its owner. */
function listWorkloads({ object, oldObject }: AdmissionRequest): Workload[] {
  return [object, oldObject].flatMap((version) => findWorkload({ object: version, oldObject: null }) ?? []);
}
