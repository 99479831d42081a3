import { setTimeout as delay } from "node:timers/promises";
import type { ClusterConnection } from "@gatewright/core";
import { shellQuote } from "@gatewright/core/diagnostics";
import type { RegistrationSettings } from "@gatewright/kubernetes";
import {
  compareRegistration,
  createRolloutCheck,
  DEPLOYMENTS,
  type DesiredRegistration,
  findPersistentReachabilityError,
  isProbeRejected,
  type RegistrationComparison,
  type Rollout,
} from "@gatewright/kubernetes/registration";
import { getDifferenceAdvice } from "../status/check-differences.ts";
import { CommandError, exitCodes } from "../terminal/errors.ts";
import type { ShowProgress } from "../terminal/progress.ts";

const POLL_INTERVAL_MS = 1_000;
/**
 * How long a server may need on top of `settleSeconds`: a terminating leader can keep its Lease for 30 s, and a leader
 * pauses for 10 s after it has reverted drift.
 */
const SERVER_DELAY_MS = 45_000;

type Connection = Pick<ClusterConnection, "get" | "create">;

export interface WaitOptions {
  readonly timeoutSeconds: number;
  /** When the timeout ends, on the clock of `performance.now()`. */
  readonly deadline: number;
  readonly showProgress: ShowProgress;
  /** If set, the differences of an image with another version of a source file are passed here, instead of thrown. */
  readonly onStaleImage?: ((differences: readonly string[]) => void) | undefined;
  /** Interval between two checks, in milliseconds. @default 1000 */
  readonly pollIntervalMs?: number | undefined;
  /** @default 45000 */
  readonly serverDelayMs?: number | undefined;
}

/**
 * Waits until the rollout of the server's Deployment is complete, and then for `settings.settleMs`. Returns
 * immediately if the Deployment is optional and does not exist.
 *
 * @throws CommandError if the Deployment is missing, deleted or scaled to 0, or after the timeout
 */
export async function waitForRollout(
  connection: Connection,
  settings: RegistrationSettings,
  { timeoutSeconds, deadline, showProgress, pollIntervalMs = POLL_INTERVAL_MS }: WaitOptions,
): Promise<void> {
  const { deployment, namespace } = settings;
  const checkRollout = createRolloutCheck(settings);
  for (;;) {
    const rollout = checkRollout(await connection.get(DEPLOYMENTS, deployment, { namespace }));
    if (rollout.state === "complete") return;
    if (rollout.state === "leaving") {
      const message = `${rollout.reason}, so the webhooks were not registered\ninstall the server first with gatewright manifests, or use --namespace`;
      throw new CommandError(message, exitCodes.rejected);
    }
    if (performance.now() >= deadline) {
      const message = `not registered after ${timeoutSeconds} s: ${rollout.reason}\n${getStatusAdvice(settings)}`;
      throw new CommandError(message, exitCodes.rejected);
    }
    showProgress(rollout.reason);
    await delay(pollIntervalMs);
  }
}

/**
 * Waits until a server has registered the webhooks of a file. Gives up before the timeout once the rollout has been
 * complete for longer than any server needs, because only another rollout would change what it registers.
 *
 * @returns the last comparison, or why the API server cannot call a first installation
 * @throws CommandError with the differences
 */
export async function waitForServer(
  connection: Connection,
  registration: DesiredRegistration,
  options: WaitOptions,
): Promise<RegistrationComparison | { readonly state: "unreachable" | "failed"; readonly reason: string }> {
  const { deadline, showProgress, onStaleImage } = options;
  const { pollIntervalMs = POLL_INTERVAL_MS, serverDelayMs = SERVER_DELAY_MS } = options;
  const { settings } = registration;
  const { deployment, namespace, settleMs } = settings;
  const checkRollout = createRolloutCheck({ ...settings, settleMs: 0 });
  let lastChange = performance.now();
  let callError: string | undefined;
  for (;;) {
    const rollout = checkRollout(await connection.get(DEPLOYMENTS, deployment, { namespace }));
    if (rollout.state === "waiting") lastChange = performance.now();
    const comparison = await compareRegistration(connection, registration);
    if (comparison.state === "failed") return comparison;
    const { differences, warnings, isPending } = comparison;
    if (isPending && callError !== undefined) return { state: "unreachable", reason: callError };
    // Wait for warnings to clear too, because most of them only mean that the server hasn't written yet.
    if (differences.length === 0 && warnings.length === 0) return comparison;
    if (performance.now() >= Math.min(deadline, lastChange + settleMs + serverDelayMs)) {
      if (differences.length === 0) return comparison;
      if (onStaleImage !== undefined && comparison.isImageStale && !isPending) {
        onStaleImage(differences);
        return comparison;
      }
      throw new CommandError(describeDifferences(comparison, settings, rollout), exitCodes.rejected);
    }
    showProgress("waiting until the server has registered the webhooks of the file");
    callError = isPending ? await findCallError(connection, registration) : undefined;
    await delay(pollIntervalMs);
  }
}

function describeDifferences(
  { configurations, isPending, differences }: RegistrationComparison,
  settings: RegistrationSettings,
  rollout: Rollout,
): string {
  const cause = rollout.state === "complete" ? undefined : `it registers only after its rollout, and ${rollout.reason}`;
  if (configurations.length === 0 || isPending) {
    return `the server has not registered its webhooks\n${cause ?? getStatusAdvice(settings)}`;
  }
  return [
    "the server differs from the file:",
    ...differences.map((difference) => `  ${difference}`),
    cause ?? `if the server cannot register, gatewright status shows why. Otherwise, ${getDifferenceAdvice(settings)}`,
  ].join("\n");
}

/** Returns why the API server cannot call the server. If this user can't check that, the server's own check decides. */
function findCallError(
  connection: Connection,
  { settings, endpoints }: DesiredRegistration,
): Promise<string | undefined> {
  return findPersistentReachabilityError(connection, settings, endpoints).catch((error: unknown) => {
    if (!isProbeRejected(error)) throw error;
    return undefined;
  });
}

function getStatusAdvice({ deployment, namespace }: RegistrationSettings): string {
  return `for the cause, run gatewright status --namespace ${shellQuote(namespace)} --name ${shellQuote(deployment)}`;
}
