import type { ClusterConnection, KubernetesObject } from "@gatewright/core";
import { findTrustError } from "@gatewright/core/tls";
import type { WebhookConfiguration } from "@gatewright/kubernetes";
import { getCalledHost } from "@gatewright/kubernetes/certificates";
import {
  findMissingConversion,
  CONFIGURATIONS,
  createRolloutCheck,
  DEPLOYMENTS,
  getReachabilityError,
  isOurs,
  isUnregistered,
  listConvertedCrds,
  type LiveCrd,
  REACHABILITY_ADVICE,
} from "@gatewright/kubernetes/registration";
import type { V1Deployment, V1Pod } from "@kubernetes/client-node";
import { CommandError, exitCodes } from "../terminal/errors.ts";
import { checkConversion } from "./check-conversion.ts";
import { findServerContainer, getContainer, isStarted, type PodClient } from "./pod-client.ts";

/** A line of `gatewright status`. */
export interface StatusRow {
  readonly subject: string;
  readonly status: "ok" | "warning" | "error" | "unknown";
  readonly details: string;
}

type Deployment = KubernetesObject & Pick<V1Deployment, "spec" | "status">;

interface Sample {
  readonly metric: string;
  readonly labels: Readonly<Record<string, string>>;
  readonly value: number;
}

/** The alert `GatewrightCertificateExpires` has the same limit. */
const CERTIFICATE_DAYS = 7;
const EXCEPTION_DAYS = 14;

/**
 * Reads the state of a server from its Deployment, webhook configurations, metrics and logs. If a part cannot be read,
 * its row has the status `unknown` and the reason.
 *
 * @throws CommandError if the Deployment does not exist
 */
export async function readStatus(
  connection: ClusterConnection,
  podClient: PodClient,
  { name, namespace }: { readonly name: string; readonly namespace: string },
): Promise<StatusRow[]> {
  const { deployment, labelSelector } = await readDeployment(connection, { name, namespace });
  // Terminating Pods refuse connections, which is expected during a rollout.
  const pods = podClient
    .list(namespace, labelSelector)
    .then((all) => all.filter(({ metadata }) => !metadata?.deletionTimestamp));
  const running = pods.then((all) => all.filter(({ status }) => status?.phase === "Running"));
  const logs = new Map<V1Pod, Promise<string>>();
  const readLog = (pod: V1Pod): Promise<string> => {
    const log = logs.get(pod) ?? podClient.readLog(pod);
    logs.set(pod, log);
    return log;
  };
  const crds = listConvertedCrds(connection, undefined, `${namespace}/${name}`);
  const parts = await Promise.all([
    attempt("pods", async () => {
      const found = await Promise.all((await pods).map((pod) => getPodProblem(pod, podClient)));
      return found.flat();
    }),
    attempt("registration", async () => {
      const row = await getRegistration(connection, deployment, `${namespace}/${name}`);
      // The other rows say why Pods or logs cannot be read.
      const states = (await running.catch(() => [])).map(async (pod) =>
        getLoggedState(pod, await readLog(pod).catch(() => "")),
      );
      return getRegistrationRows(row, (await Promise.all(states)).flat());
    }),
    attempt("caBundle", async () => {
      const found = await listConfigurations(connection, `${namespace}/${name}`);
      return checkCaBundles(found, await crds.catch(() => []), (await pods).filter(isStarted), podClient);
    }),
    attempt("conversion", async () => {
      const rows = (await crds).map(async (crd) => {
        const checked = await attempt("conversion", async () => [
          { subject: "conversion", ...(await checkConversion(connection, crd)) },
        ]);
        const missing = findMissingConversion(crd);
        if (missing !== undefined) checked.push({ subject: "conversion", status: "warning", details: missing });
        return checked.map((row) => ({ ...row, details: `${crd.metadata?.name}: ${row.details}` }));
      });
      return (await Promise.all(rows)).flat();
    }),
    attempt("metrics", async () => {
      const read = (pod: V1Pod) => podClient.get(pod, "metrics", "metrics");
      const { texts, unknown } = await readAll("metrics", (await pods).filter(isStarted), read);
      if (texts.length === 0) return unknown;
      const samples = texts.flatMap(parseMetrics);
      const logged = await Promise.all((await running).map((pod) => readLog(pod).catch(() => "")));
      return [...getConversionProblems(samples, logged.join("\n")), ...getHealth(samples), ...unknown];
    }),
    attempt("last hour", async () => {
      const { texts, unknown } = await readAll("log", await running, readLog);
      const rows = texts.length > 0 ? countOutcomes(texts) : [];
      const limit = getLogLimit(await running);
      return [...rows.map((row) => ({ ...row, details: `${row.details}${limit}` })), ...unknown];
    }),
  ]);
  return [getReplicas(deployment, { name, namespace }), ...parts.flat()];
}

/**
 * Returns the Deployment of a server, and the selector of its Pods.
 *
 * @throws CommandError if the Deployment does not exist
 */
export async function readDeployment(
  connection: ClusterConnection,
  { name, namespace }: { readonly name: string; readonly namespace: string },
): Promise<{ deployment: Deployment; labelSelector: string }> {
  const deployment = (await connection.get(DEPLOYMENTS, name, { namespace })) as Deployment | undefined;
  if (deployment === undefined) {
    const message = `Deployment ${namespace}/${name} does not exist: use -c FILE, or --namespace and --name`;
    throw new CommandError(message, exitCodes.rejected);
  }
  const { matchLabels = {} } = deployment.spec?.selector ?? {};
  const labels = Object.entries(matchLabels).map(([key, value]) => `${key}=${value}`);
  return { deployment, labelSelector: labels.join(",") };
}

/** Returns the rows of `work`, or a row with the status `unknown` and the error. */
export async function attempt(subject: string, work: () => Promise<StatusRow[]>): Promise<StatusRow[]> {
  try {
    return await work();
  } catch (error) {
    return [{ subject, status: "unknown", details: (error as Error).message }];
  }
}

/** Reads a text from each Pod. Texts that cannot be read are rows with the status `unknown`. */
async function readAll(
  what: string,
  pods: readonly V1Pod[],
  read: (pod: V1Pod) => Promise<string>,
): Promise<{ texts: string[]; unknown: StatusRow[] }> {
  const texts: string[] = [];
  const rows = pods.map((pod) =>
    attempt(`${what} of ${pod.metadata?.name}`, async () => {
      texts.push(await read(pod));
      return [];
    }),
  );
  return { unknown: (await Promise.all(rows)).flat(), texts };
}

function getReplicas(
  deployment: Deployment,
  { name, namespace }: { readonly name: string; readonly namespace: string },
): StatusRow {
  const settings = { deployment: name, namespace, isDeploymentOptional: false, settleMs: 0 };
  const rollout = createRolloutCheck(settings)(deployment);
  const { availableReplicas = 0 } = deployment.status ?? {};
  const isComplete = rollout.state === "complete";
  const details = isComplete ? `${availableReplicas} replicas are available` : rollout.reason;
  const status = isComplete ? "ok" : availableReplicas > 0 ? "warning" : "error";
  return { subject: "replicas", status, details };
}

/** Returns a row for a Pod that is not ready or was restarted. */
async function getPodProblem(pod: V1Pod, podClient: PodClient): Promise<StatusRow[]> {
  const subject = `pod ${pod.metadata?.name}`;
  const { conditions = [] } = pod.status ?? {};
  const isReady = conditions.some((condition) => condition.type === "Ready" && condition.status === "True");
  const { restartCount = 0, state } = getContainer(pod);
  const restarts = restartCount === 0 ? [] : [`${restartCount} restarts${getLastEnd(pod)}`];
  if (isReady) return restarts.map((details) => ({ subject, status: "warning", details }));
  const waiting = state?.waiting ?? conditions.find((condition) => condition.status === "False");
  const reason = isStarted(pod)
    ? await podClient.get(pod, "https", "readyz").catch((error: Error) => error.message)
    : [waiting?.reason, waiting?.message].filter(Boolean).join(": ");
  // If /readyz returns "ok", the kubelet's next probe makes the Pod ready.
  const isStarting = /^(?:ok$|ContainerCreating|PodInitializing|ContainersNotReady)/.test(reason);
  const details = [isStarting ? "starting" : reason || "waiting for a node", ...restarts].join("; ");
  return [{ subject, status: isStarting && restartCount === 0 ? "warning" : "error", details }];
}

/** Returns how and why the container before the last restart has ended. */
function getLastEnd(pod: V1Pod): string {
  const ended = getContainer(pod).lastState?.terminated;
  if (ended === undefined) return "";
  const { reason, exitCode, message = "" } = ended;
  const limit = findServerContainer(pod)?.resources?.limits?.["memory"] ?? "its node";
  const why =
    reason === "OOMKilled"
      ? `the container reached the memory limit of ${limit}; raise deployment.resources`
      : message.split("\n").map(getLoggedError).findLast(Boolean);
  return `, the last one after ${reason} (exit code ${exitCode})${why ? `: ${why}` : ""}`;
}

/** Returns the error in a log line. Undefined for stack traces, and for JSON without an error. */
function getLoggedError(line: string): string | undefined {
  // The first and the last line can be incomplete.
  if (!/^\{"|\}$/.test(line)) return /^(?:\s|-|\d+: 0x)/.test(line) ? undefined : line;
  if (!/^\{.*"level":[56]0.*"\}$/.test(line)) return undefined;
  const { msg, cause = "" } = JSON.parse(line) as Record<string, string>;
  return [msg, cause.split("\n")[0]].filter(Boolean).join(": ");
}

/** Returns the webhook configurations of a server, whose installation is the Deployment's namespace and name. */
export async function listConfigurations(
  connection: ClusterConnection,
  installation: string,
): Promise<(KubernetesObject & WebhookConfiguration)[]> {
  const labelSelector = "app.kubernetes.io/managed-by=gatewright";
  const lists = await Promise.all(
    Object.values(CONFIGURATIONS).map((resource) => connection.list(resource, { labelSelector })),
  );
  return lists
    .flatMap(({ items }) => items as (KubernetesObject & WebhookConfiguration)[])
    .filter((configuration) => isOurs(configuration, installation));
}

/** Returns the state of the webhook configurations. Undefined if there are none, although the server should register. */
async function getRegistration(
  connection: ClusterConnection,
  deployment: KubernetesObject,
  installation: string,
): Promise<StatusRow | undefined> {
  const subject = "registration";
  const found = await listConfigurations(connection, installation);
  const [first] = found;
  if (first === undefined) {
    if (!isUnregistered(deployment)) return undefined;
    const details = "gatewright unregister was run: to register the webhooks, run gatewright register";
    return { subject, status: "error", details };
  }
  const webhooks = found.flatMap((configuration) => configuration.webhooks);
  const namespace = deployment.metadata?.namespace ?? "";
  const registered = { name: first.metadata.name, namespace };
  const reason = await getReachabilityError(connection, registered, webhooks);
  if (reason === undefined) {
    return { subject, status: "ok", details: "the API server can call the registered webhooks" };
  }
  const details = `${reason}. ${REACHABILITY_ADVICE}. To allow requests without review in the meantime, run gatewright unregister`;
  return { subject, status: "error", details };
}

/** Checks the certificate that each Pod sends against the `caBundle` of each webhook, by the rules of API servers. */
async function checkCaBundles(
  configurations: readonly WebhookConfiguration[],
  crds: readonly LiveCrd[],
  pods: readonly V1Pod[],
  podClient: PodClient,
): Promise<StatusRow[]> {
  const all = [
    ...configurations
      .flatMap(({ webhooks }) => webhooks)
      .map(({ name, clientConfig }) => ({ where: `webhook ${name}`, clientConfig })),
    ...crds.map(({ metadata, spec }) => ({
      where: `CustomResourceDefinition ${metadata?.name}`,
      clientConfig: spec?.conversion?.webhook?.clientConfig ?? {},
    })),
  ];
  if (all[0] === undefined) return [];
  const host = getCalledHost(all[0].clientConfig);
  // Other clients can add webhooks of other servers.
  const webhooks = all.filter(({ clientConfig }) => getCalledHost(clientConfig) === host);
  const check = (pod: V1Pod) => {
    const subject = `certificate of ${pod.metadata?.name}`;
    return attempt(subject, async () => {
      const chain = await podClient.readChain(pod, host);
      for (const { where, clientConfig } of webhooks) {
        const rejection = findTrustError(chain, { caBundle: atob(clientConfig.caBundle ?? ""), host });
        if (rejection === undefined) continue;
        return [{ subject, status: "error", details: `${where}: ${rejection.message}` }];
      }
      return [];
    });
  };
  const problems = (await Promise.all(pods.map(check))).flat();
  if (problems.length > 0 || pods.length === 0) return problems;
  const details = "all webhooks trust the certificates of all replicas";
  return [{ subject: "caBundle", status: "ok", details }];
}

interface LoggedState {
  readonly time: string;
  readonly msg: string;
  readonly reason?: string;
  readonly advice?: string;
}

/** Returns the newest state of the registration that a Pod's running container has logged, if there is one. */
function getLoggedState(pod: V1Pod, log: string): LoggedState[] {
  const lines = log.match(
    /^\{.*"part":"registration".*"msg":"(?:(?:cannot register|waiting to register|registered) the webhooks|the registration has recovered).*\}$/gm,
  );
  const startedAt = Number(getContainer(pod).state?.running?.startedAt ?? 0);
  return (lines ?? [])
    .slice(-1)
    .map((line) => JSON.parse(line) as LoggedState)
    .filter(({ time }) => Date.parse(time) >= startedAt);
}

/**
 * Adds the logged errors to the state of the webhook configurations. Registered webhooks can be those of an older
 * version.
 *
 * @param row - undefined if no webhooks are registered
 */
function getRegistrationRows(row: StatusRow | undefined, states: readonly LoggedState[]): StatusRow[] {
  const describe = ({ msg, reason, advice }: LoggedState) => [msg, reason, advice].filter(Boolean).join(": ");
  const toRow = (details: string): StatusRow => ({
    subject: "registration",
    status: "error",
    details,
  });
  const errors = states.filter(({ msg }) => msg.startsWith("cannot register")).map(describe);
  const rows = [...(row === undefined ? [] : [row]), ...[...new Set(errors)].map(toRow)];
  if (rows.length > 0) return rows;
  const [waiting] = states
    .filter(({ reason }) => reason !== undefined)
    .toSorted((a, b) => b.time.localeCompare(a.time));
  const unknown = "the webhooks are not registered yet: the server registers them when all replicas are ready";
  return [toRow(waiting === undefined ? unknown : describe(waiting))];
}

/**
 * Returns a row for each conversion that the leader has not registered as configured. The leader's metric says which,
 * because no log line marks the end of a problem.
 */
function getConversionProblems(samples: readonly Sample[], log: string): StatusRow[] {
  const states = (log.match(/^\{.*"part":"registration".*"crd":.*"reason":.*\}$/gm) ?? [])
    .map((line) => JSON.parse(line) as LoggedState & { crd: string })
    .toSorted((a, b) => a.time.localeCompare(b.time));
  return samples
    .filter(({ metric, value }) => metric === "gatewright_registration_conversion_current" && value === 0)
    .map(({ labels: { crd } }) => {
      const { msg = "the conversion webhook is not registered as configured", reason = "see the leader's log" } =
        states.findLast((state) => state.crd === crd) ?? {};
      const status = msg.startsWith("waiting") ? "warning" : "error";
      return { subject: "conversion", status, details: `${crd}: ${msg}: ${reason}` };
    });
}

function parseMetrics(text: string): Sample[] {
  return [...text.matchAll(/^(\w+)(?:\{(.*)\})? (\S+)$/gm)].map(([, metric = "", list = "", value]) => {
    const labels = [...list.matchAll(/(\w+)="((?:[^"\\]|\\.)*)"/g)].map(([, key, text]) => [key, text]);
    return { metric, labels: Object.fromEntries(labels), value: Number(value) };
  });
}

/** Returns rows for the certificates, the caches, and the exceptions that end soon. */
function getHealth(samples: readonly Sample[]): StatusRow[] {
  const lowest = (name: string, subject: (labels: Sample["labels"]) => string) => {
    const found = samples.filter(({ metric }) => metric === name);
    return [...Map.groupBy(found, ({ labels }) => subject(labels))].map(
      ([subject, same]) => [subject, Math.min(...same.map(({ value }) => value))] as const,
    );
  };
  const certificates = lowest("gatewright_certificate_days_left", (labels) => `${labels["certificate"]}`);
  const days = certificates.map(([which, left]) => `${which}: ${Math.floor(left)} days left`);
  const stale = samples.filter((sample) => sample.metric === "gatewright_cluster_cache_stale" && sample.value > 0);
  const resources = [...new Set(stale.map(({ labels }) => labels["resource"]))];
  const exceptions = lowest(
    "gatewright_exception_days_left",
    (labels) => `${labels["plugin"]}: ${labels["exception"]}`,
  );
  return [
    {
      subject: "certificates",
      status: certificates.some(([, left]) => left < CERTIFICATE_DAYS) ? "error" : "ok",
      details: days.join(", "),
    },
    {
      subject: "caches",
      status: stale.length > 0 ? "error" : "ok",
      details: stale.length > 0 ? `not receiving watch events for ${resources.join(", ")}` : "all are up to date",
    },
    ...exceptions
      .filter(([, left]) => left < EXCEPTION_DAYS)
      .map(([which, left]): StatusRow => {
        return {
          subject: "exception",
          status: "warning",
          details: `${which} expires in ${Math.floor(left)} days`,
        };
      }),
  ];
}

/** Returns a note if a Pod has no log of the whole last hour, because it is new or was restarted often. */
function getLogLimit(pods: readonly V1Pod[]): string {
  const starts = pods.map(getContainer).map(({ state, lastState }) => {
    return Number(lastState?.terminated?.startedAt ?? state?.running?.startedAt ?? 0);
  });
  const since = Math.max(...starts);
  if (Date.now() - since > 3_600_000) return "";
  return `; the logs are complete only since ${new Date(since).toISOString().slice(11, 16)} UTC`;
}

/** Counts the denials and errors in the log lines of the server, by plugin. */
function countOutcomes(logs: readonly string[]): StatusRow[] {
  const counts = new Map<string, { denials: number; errors: number }>();
  for (const [line] of logs.join("\n").matchAll(/^.*"msg":"(?:denied|plugin error)"\}$/gm)) {
    const { denials = [], errors = [] } = JSON.parse(line) as Record<
      "denials" | "errors",
      { plugin: string }[] | undefined
    >;
    for (const [kind, list] of Object.entries({ denials, errors })) {
      for (const plugin of new Set(list.map((entry) => entry.plugin))) {
        const count = counts.get(plugin) ?? { denials: 0, errors: 0 };
        count[kind as keyof typeof count]++;
        counts.set(plugin, count);
      }
    }
  }
  if (counts.size === 0) {
    return [{ subject: "last hour", status: "ok", details: "no denials and no errors" }];
  }
  return [...counts].map(([plugin, { denials, errors }]) => ({
    subject: "last hour",
    status: errors > 0 ? "error" : "ok",
    details: `${plugin}: ${denials} denials, ${errors} errors`,
  }));
}
