import { interceptLogger, type Logger } from "../../diagnostics/logger.ts";
import { isRecord } from "../../json/values.ts";
import type { AdmissionRequest } from "../../k8s/admission-review.ts";
import { isFromPodTemplate } from "../../k8s/pod-template.ts";
import { formatWorkload } from "../../k8s/workload.ts";

type Fields = Readonly<Record<string, unknown>>;

const MAX_FIELD_LENGTH = 1_024;

/** Returns the log fields that identify a request, as a new object. */
export function describeRequest(request: AdmissionRequest): Record<string, unknown> {
  const { resource, subResource, name, namespace, operation, uid, userInfo, dryRun } = request;
  const group = resource.group ? `${resource.group}/` : "";
  return {
    uid,
    user: truncate(userInfo.username),
    operation,
    resource: truncate(`${group}${resource.version}/${resource.resource}${subResource ? `/${subResource}` : ""}`),
    namespace: truncate(namespace),
    name: truncate(name || request.oldObject?.metadata?.name || request.object?.metadata?.generateName),
    workload: formatWorkload(request),
    dryRun: dryRun === true ? true : undefined,
    fromPodTemplate: isFromPodTemplate(request) ? true : undefined,
  };
}

/**
 * Returns a logger that adds a request's fields to each line. Unlike `child`, it costs nothing until a line is written,
 * and a line's own `name` replaces the request's: pino would write both, and Elasticsearch rejects duplicate keys.
 */
export function withRequestFields(log: Logger, fields: Fields): Logger {
  const logger = interceptLogger(
    log,
    (level, line) => {
      if (log.isLevelEnabled?.(level) === false) return;
      const child = log.child(omitOverridden(fields, line[0]));
      Reflect.apply(child[level], child, line);
    },
    (own) => withRequestFields(log.child(own), omitOverridden(fields, own)),
  );
  // Inherit the logger's other members, for libraries that expect a pino logger.
  return Object.setPrototypeOf(logger, log) as Logger;
}

function omitOverridden(fields: Fields, own: unknown): Fields {
  const ownFields = isRecord(own) && !(own instanceof Error) ? own : {};
  return Object.fromEntries(
    Object.entries(fields).filter(([key, value]) => value !== undefined && ownFields[key] === undefined),
  );
}

/** Truncates a value from the request, so that a client can't flood the log. */
export function truncate<T>(text: T): T | string {
  return typeof text === "string" && text.length > MAX_FIELD_LENGTH ? `${text.slice(0, MAX_FIELD_LENGTH)}…` : text;
}
