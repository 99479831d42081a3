import { createRepeatFilter } from "@gatewright/core/diagnostics";
import { isMissingPermission } from "../client/errors.ts";
import { NOT_ENFORCED_YET } from "../registration/first-installation.ts";
import { getReachabilityAdvice } from "../registration/reachability.ts";
import type { RegistrationResult, RegistrationTask } from "../registration/registrar.ts";

type Failure = Extract<RegistrationResult, { state: "unreachable" | "failed" }>;

export function isFailure(result: RegistrationResult): result is Failure {
  return result.state === "unreachable" || result.state === "failed";
}

/**
 * Returns a function that logs the result of each attempt, unless it repeats the previous one. `gatewright status`
 * reads the fields `state` and `code` of these lines.
 */
export function createResultLog({ log, settings, signal, timings }: RegistrationTask) {
  const failureFilter = createRepeatFilter(timings.repeatMs);
  const waitingFilter = createRepeatFilter();
  let loggedFailure: Failure | undefined;

  function logFailure(failure: Failure): void {
    const { reason } = failure;
    const error = failure.state === "failed" ? failure.error : undefined;
    // Write conflicts, repeated errors and errors during shutdown only go to the debug log.
    const isConflict = (error as { status?: number } | undefined)?.status === 409;
    const level = signal.aborted || isConflict || !failureFilter.shouldLog(reason) ? "debug" : "error";
    if (level === "error") loggedFailure = failure;
    if (failure.state === "unreachable") {
      return log[level](
        { state: "failed", code: failure.state, reason, advice: getReachabilityAdvice(reason) },
        NOT_ENFORCED_YET,
      );
    }
    // Applying a second installation with the same name takes this server's permissions away.
    const advice =
      `add the ServiceAccount of namespace ${settings.namespace} to ClusterRoleBinding ${settings.deployment}, ` +
      "or rename the installation if another namespace has one with the same name";
    const fields = isMissingPermission(error) ? { reason, advice } : { reason };
    log[level]({ state: "failed", ...fields }, "cannot register the webhooks; retrying");
  }

  return (result: RegistrationResult): void => {
    if (result.state !== "waiting") waitingFilter.reset();
    if (isFailure(result)) return logFailure(result);
    if (loggedFailure !== undefined) log.info({ state: "recovered" }, "the registration has recovered");
    loggedFailure = undefined;
    failureFilter.reset();
    if (result.state === "waiting" && waitingFilter.shouldLog(result.reason)) {
      log.info(result, "waiting to register the webhooks");
    }
  };
}
