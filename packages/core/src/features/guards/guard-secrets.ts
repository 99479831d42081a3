/** Keeps the values of Secrets out of a server's errors. The tester and offline reviews show full errors. */

import { interceptLogger, type Logger } from "../../diagnostics/logger.ts";
import { redactError } from "../../diagnostics/redact-error.ts";
import type { AdmissionRequest } from "../../k8s/admission-review.ts";
import { includesValue, matchesResource } from "../../k8s/rule.ts";
import type { AroundReview } from "../../review/reviewer.ts";
import type { LoadedPlugin } from "../../webhook/loaded-plugin.ts";
import type { SecretGuard } from "../../webhook/running-plugin.ts";
import { mapErrors } from "../telemetry/map-errors.ts";
import { redactUnattributedErrors } from "./uncaught-errors.ts";

const SECRETS = "v1/secrets";

/**
 * Creates the guard that redacts a plugin's errors if they could quote a Secret.
 *
 * Once a plugin has read a Secret from the cluster, that applies to all of its errors, because plugins keep such
 * credentials for later calls. A reviewed Secret affects its own review, and errors that belong to no request.
 *
 * @param isSample - returns whether the current review is made up, so that its Secret is none
 */
export function createSecretGuard(plugin: LoadedPlugin, isSample: () => boolean): SecretGuard {
  const { access, log } = plugin;
  const hasSecret = (request: AdmissionRequest): boolean => isForSecret(request) && !isSample();
  // Every write except a deletion returns the whole Secret.
  let hasRead = [...(access.writes.get(SECRETS) ?? [])].some((verb) => verb !== "delete");
  let hasReviewed = false;
  if (hasRead) redactUnattributedErrors();
  const mayRead = hasRead || access.reads.has(SECRETS);
  return {
    log: mayRead ? redactLoggedErrors(log, () => hasRead) : log,
    setupLog: mayRead || selectsSecrets(plugin) ? redactLoggedErrors(log, () => hasRead || hasReviewed) : log,
    startRead(resource) {
      if (resource !== SECRETS) return;
      hasRead = true;
      redactUnattributedErrors();
    },
    startReview(request, reviewLog) {
      if (!hasSecret(request)) return reviewLog;
      hasReviewed = true;
      redactUnattributedErrors();
      return redactLoggedErrors(reviewLog, () => true);
    },
    redact: (error, request) => (hasRead || (request ? hasSecret(request) : hasReviewed) ? redactError(error) : error),
  };
}

/** Redacts the errors that `aroundReview` throws for a Secret. */
export function guardAroundReview(aroundReview: AroundReview): AroundReview {
  return async (review, next) => {
    try {
      return await aroundReview(review, next);
    } catch (error) {
      throw isForSecret(review.request) ? redactError(error) : error;
    }
  };
}

function selectsSecrets({ mutate, validate }: LoadedPlugin): boolean {
  return [...(mutate?.rules ?? []), ...(validate?.rules ?? [])].some(
    ({ apiGroups, resources }) => includesValue(apiGroups, "") && matchesResource(resources, "secrets", ""),
  );
}

function isForSecret({ resource }: AdmissionRequest): boolean {
  return resource.group === "" && resource.resource === "secrets";
}

/** Returns a logger that redacts errors while `isActive` returns true. */
function redactLoggedErrors(log: Logger, isActive: () => boolean): Logger {
  const redact = (argument: unknown): unknown => (isActive() ? mapErrors(argument, redactError) : argument);
  return interceptLogger(
    log,
    (level, line) => Reflect.apply(log[level], log, line.map(redact)),
    (fields) => redactLoggedErrors(log.child(redact(fields) as object), isActive),
  );
}
