import type { ClusterConnection, KubernetesObject } from "@gatewright/core";
import {
  findReachabilityError,
  isUnregistered,
  NOT_ENFORCED_YET,
  PENDING_ANNOTATION,
  REACHABILITY_ADVICE,
} from "@gatewright/kubernetes/registration";
import { listConfigurations } from "./read-installation.ts";
import { isFailure, type RegistrationState } from "./server-log.ts";
import type { StatusRow } from "./status-row.ts";

const SUBJECT = "registration";

/** Checks that the API server can call the webhooks. Returns undefined if the server has yet to register them. */
export async function checkRegistration(
  connection: ClusterConnection,
  deployment: KubernetesObject,
  installation: string,
): Promise<StatusRow | undefined> {
  const configurations = await listConfigurations(connection, installation);
  const [first] = configurations;
  if (first === undefined) {
    if (!isUnregistered(deployment)) return undefined;
    return toErrorRow("gatewright unregister was run: to register the webhooks, run gatewright register");
  }
  const webhooks = configurations.flatMap((configuration) => configuration.webhooks);
  const namespace = deployment.metadata?.namespace ?? "";
  const registered = { name: first.metadata.name, namespace };
  const checking = findReachabilityError(connection, registered, webhooks);
  if (configurations.every(({ metadata }) => metadata.annotations?.[PENDING_ANNOTATION] !== undefined)) {
    // Even if this user may not run the check, the annotation shows that nothing is enforced.
    const cause = await checking.catch(() => undefined);
    return toErrorRow(
      cause === undefined
        ? "nothing is enforced yet, because only the reachability webhook is registered: run gatewright register"
        : `${NOT_ENFORCED_YET}: ${cause}. ${REACHABILITY_ADVICE}`,
    );
  }
  const reason = await checking;
  if (reason === undefined) {
    return { subject: SUBJECT, status: "ok", details: "the API server can call the registered webhooks" };
  }
  const details = `${reason}. ${REACHABILITY_ADVICE}. To allow requests without review in the meantime, run gatewright unregister`;
  return toErrorRow(details);
}

/**
 * Adds the errors that the replicas logged to the result of `checkRegistration`. They matter even if the webhooks are
 * reachable, because an older version may have registered them. Without a result or an error, explains why the webhooks
 * aren't registered yet.
 */
export function addLoggedErrors(row: StatusRow | undefined, states: readonly RegistrationState[]): StatusRow[] {
  // Omit a failed first installation if `checkRegistration` has a more recent result for it.
  const isSuperseded = ({ msg }: RegistrationState) =>
    msg === NOT_ENFORCED_YET && (row?.status === "ok" || row?.details.startsWith(msg) === true);
  const errors = new Set(states.filter((state) => isFailure(state) && !isSuperseded(state)).map(formatState));
  const errorRows = [...errors].map(toErrorRow);
  if (row !== undefined) return [row, ...errorRows];
  if (errorRows.length > 0) return errorRows;
  const [latest] = states.filter(({ reason }) => reason !== undefined).toSorted((a, b) => b.time.localeCompare(a.time));
  if (latest !== undefined) return [toErrorRow(formatState(latest))];
  return [toErrorRow("the webhooks are not registered yet: the server registers them when all replicas are ready")];
}

function formatState({ msg, reason, advice }: RegistrationState): string {
  return [msg, reason, advice].filter(Boolean).join(": ");
}

function toErrorRow(details: string): StatusRow {
  return { subject: SUBJECT, status: "error", details };
}
