/** Keeps the values of Secrets out of a server's errors. The tester and offline reviews show full errors. */

import type { Logger } from "../../diagnostics/logger.ts";
import { mapErrors } from "../../diagnostics/map-errors.ts";
import { redactError } from "../../diagnostics/redact-error.ts";
import type { AdmissionRequest } from "../../k8s/admission-review.ts";
import { includesValue, matchesResource } from "../../k8s/rule.ts";
import type { AroundReview } from "../../server/compose-layers.ts";
import type { LoadedPlugin, SecretGuard } from "../../webhook/loaded-plugin.ts";
import { selfTestLogKeys } from "../rollout/self-test/limit-log.ts";
import { redactUnattributedErrors } from "./uncaught-errors.ts";

const SECRETS = "v1/secrets";

/**
 * Returns a copy of a plugin whose errors are redacted if they could quote a Secret.
 *
 * Once a plugin has read a Secret from the cluster, that applies to all of its errors, because plugins keep such
 * credentials for later calls. A reviewed Secret affects its own review, and errors that belong to no request.
 */
export function guardSecrets(plugin: LoadedPlugin): LoadedPlugin {
  const { access, log } = plugin;
  // Every write except a deletion returns the whole Secret.
  let hasRead = [...(access.writes.get(SECRETS) ?? [])].some((verb) => verb !== "delete");
  let hasReviewed = false;
  if (hasRead) redactUnattributedErrors();
  const mayGetSecrets = hasRead || access.reads.has(SECRETS) || selectsSecrets(plugin);
  const secretGuard: SecretGuard = {
    setupLog: mayGetSecrets ? redactLoggedErrors(log, () => hasRead || hasReviewed) : log,
    startReview(request, reviewLog) {
      if (!hasSecret(request)) return reviewLog;
      hasReviewed = true;
      redactUnattributedErrors();
      return redactLoggedErrors(reviewLog, () => true);
    },
    redact: (error, request) => (hasRead || (request ? hasSecret(request) : hasReviewed) ? redactError(error) : error),
  };
  const read = access.reads.get(SECRETS);
  if (read === undefined && !hasRead) return { ...plugin, secretGuard };
  const reads = new Map(access.reads);
  if (read !== undefined) {
    // Every Secret passes through this function, whether it's cached or not.
    const keep: typeof read.keep = (secret) => {
      hasRead = true;
      redactUnattributedErrors();
      return read.keep(secret);
    };
    reads.set(SECRETS, { ...read, keep });
  }
  return { ...plugin, secretGuard, access: { ...access, reads }, log: redactLoggedErrors(log, () => hasRead) };
}

/** Redacts the errors that `aroundReview` throws for a Secret. */
export function guardAroundReview(aroundReview: AroundReview): AroundReview {
  return async (review, next) => {
    try {
      return await aroundReview(review, next);
    } catch (error) {
      throw hasSecret(review.request) ? redactError(error) : error;
    }
  };
}

function selectsSecrets({ mutate, validate }: LoadedPlugin): boolean {
  return [...(mutate?.rules ?? []), ...(validate?.rules ?? [])].some(
    ({ apiGroups, resources }) => includesValue(apiGroups, "") && matchesResource(resources, "secrets", ""),
  );
}

function hasSecret({ resource }: AdmissionRequest): boolean {
  // The Secrets of the self-test are samples.
  return resource.group === "" && resource.resource === "secrets" && selfTestLogKeys.getStore() === undefined;
}

/** Returns a logger that redacts errors while `isActive` returns true. */
function redactLoggedErrors(log: Logger, isActive: () => boolean): Logger {
  const redact = (argument: unknown): unknown => (isActive() ? mapErrors(argument, redactError) : argument);
  const createLogMethod =
    (level: "debug" | "info" | "warn" | "error"): Logger["info"] =>
    (...line: unknown[]) =>
      void Reflect.apply(log[level], log, line.map(redact));
  const redacting: Logger = {
    debug: createLogMethod("debug"),
    info: createLogMethod("info"),
    warn: createLogMethod("warn"),
    error: createLogMethod("error"),
    child: (fields) => redactLoggedErrors(log.child(redact(fields) as object), isActive),
    isLevelEnabled: (level) => log.isLevelEnabled?.(level) ?? true,
  };
  // Inherit the logger's other members, for libraries that expect a pino logger.
  return Object.setPrototypeOf(redacting, log) as Logger;
}
