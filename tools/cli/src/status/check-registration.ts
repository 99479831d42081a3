import type { ClusterConnection, KubernetesObject } from "@gatewright/core";
import {
  findReachabilityError,
  getReachabilityAdvice,
  isUnregistered,
  NOT_ENFORCED_YET,
  PENDING_ANNOTATION,
} from "@gatewright/kubernetes/registration";
import { listConfigurations } from "./read-installation.ts";
import { isFailure, type RegistrationState } from "./server-log.ts";
import type { StatusRow } from "./status-row.ts";

const SUBJECT = "registration";

/** What the cluster says about the registration. None of it depends on a running replica. */
type LiveRegistration =
  /** The server has yet to register the webhooks. */
  | { readonly state: "missing" }
  | { readonly state: "unregistered" }
  /** A first installation has only the reachability webhook, but no call is known to fail. */
  | { readonly state: "pending" }
  /** The API server can't call a first installation. */
  | { readonly state: "unreachable"; readonly reason: string }
  | { readonly state: "registered" }
  /** The webhooks are registered, but the API server can't call them. */
  | { readonly state: "failing"; readonly reason: string };

/** Reads the webhook configurations, and checks that the API server can call them. */
export async function checkRegistration(
  connection: ClusterConnection,
  deployment: KubernetesObject,
  installation: string,
): Promise<LiveRegistration> {
  const configurations = await listConfigurations(connection, installation);
  const [first] = configurations;
  if (first === undefined) return { state: isUnregistered(deployment) ? "unregistered" : "missing" };
  const webhooks = configurations.flatMap((configuration) => configuration.webhooks);
  const namespace = deployment.metadata?.namespace ?? "";
  const registered = { name: first.metadata.name, namespace };
  const checking = findReachabilityError(connection, registered, webhooks);
  if (configurations.every(({ metadata }) => metadata.annotations?.[PENDING_ANNOTATION] !== undefined)) {
    // Even if this user may not run the check, the annotation shows that nothing is enforced.
    const reason = await checking.catch(() => undefined);
    return reason === undefined ? { state: "pending" } : { state: "unreachable", reason };
  }
  const reason = await checking;
  return reason === undefined ? { state: "registered" } : { state: "failing", reason };
}

/**
 * Describes the registration, and adds the errors that the replicas have logged. They matter even if the webhooks are
 * reachable, because an older version may have registered them.
 */
export function toRegistrationRows(live: LiveRegistration, logged: readonly RegistrationState[]): StatusRow[] {
  // Omit a logged failure of a first installation if our own check has a more recent result for it.
  const isRechecked = live.state === "registered" || live.state === "unreachable";
  const failures = logged.filter((line) => isFailure(line) && !(isRechecked && line.code === "unreachable"));
  const errorRows = [...new Set(failures.map(formatState))].map(toErrorRow);
  if (live.state === "missing" && errorRows.length > 0) return errorRows;
  const status = live.state === "registered" ? "ok" : "error";
  return [{ subject: SUBJECT, status, details: describeRegistration(live, logged) }, ...errorRows];
}

function describeRegistration(live: LiveRegistration, logged: readonly RegistrationState[]): string {
  switch (live.state) {
    case "missing": {
      const withReason = logged.filter(({ reason }) => reason !== undefined);
      const [latest] = withReason.toSorted((a, b) => b.time.localeCompare(a.time));
      if (latest !== undefined) return formatState(latest);
      return "the webhooks are not registered yet: the server registers them when all replicas are ready. With registration: false, run gatewright register";
    }
    case "unregistered":
      return "gatewright unregister was run: to register the webhooks, run gatewright register";
    case "pending":
      return "nothing is enforced yet, because only the reachability webhook is registered: run gatewright register";
    case "unreachable":
      return `${NOT_ENFORCED_YET}: ${live.reason}. ${getReachabilityAdvice(live.reason)}`;
    case "registered":
      return "the API server can call the registered webhooks";
    case "failing":
      return `${live.reason}. ${getReachabilityAdvice(live.reason)}. To allow requests without review in the meantime, run gatewright unregister`;
  }
}

function formatState({ msg, reason, advice }: RegistrationState): string {
  return [msg, reason, advice].filter(Boolean).join(": ");
}

function toErrorRow(details: string): StatusRow {
  return { subject: SUBJECT, status: "error", details };
}
