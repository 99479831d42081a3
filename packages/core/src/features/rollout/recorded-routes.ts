import { BadRequestError } from "../../diagnostics/errors.ts";
import { createThrottledErrorLog, type Logger } from "../../diagnostics/logger.ts";
import { createAdmissionRoute } from "../../http/admission-route.ts";
import type { Route } from "../../http/route-runner.ts";
import type { Reviewer, ReviewHandler } from "../../review/reviewer.ts";
import type { RunningWebhook } from "../../webhook/running-plugin.ts";
import type { Metrics } from "../telemetry/server-metrics.ts";
import type { RegistrationRecord } from "./record.ts";
import type { Registration } from "./registration.ts";
import { createRemovedWebhookHandlers } from "./removed-webhooks.ts";
import { createCallHandlers } from "./review-call.ts";

const UNKNOWN_RECORD =
  "this server doesn't know which plugins the webhook was registered for: " +
  "finish the rollout, and check with gatewright status that the webhooks are registered";

/** What a rollout needs from the running server. */
export interface RunningVersion {
  readonly log: Logger;
  readonly metrics: Metrics;
  readonly reviewers: ReadonlyMap<string, Reviewer>;
  readonly routes: ReadonlyMap<string, Route>;
  readonly pipeline: {
    readonly webhooks: readonly RunningWebhook[];
    /** Without the layers of a server. */
    readonly reviewers: ReadonlyMap<string, Reviewer>;
    listMissingRoles(): string[];
  };
  unready(options: { ignoreUnserved: boolean }): Promise<string[]>;
}

/**
 * Creates a function that returns the route for a path with the ID of a record.
 *
 * @param getRegistration - returns undefined while the server is starting
 * @param getSecret - as for `createRecord`
 */
export function createRecordedRoutes(
  { log, metrics, pipeline, reviewers, routes }: RunningVersion,
  getRegistration: () => Registration | undefined,
  getSecret: () => string,
): (plainPath: string, id: string) => Route {
  const getRemovedHandler = createRemovedWebhookHandlers(metrics, log);
  const logError = createThrottledErrorLog(log);
  const handlersByRecord = new WeakMap<RegistrationRecord, ReadonlyMap<string, ReviewHandler>>();

  function findOtherRoute(record: RegistrationRecord, path: string): Route | undefined {
    const handlers =
      handlersByRecord.get(record) ??
      createCallHandlers(record, { webhooks: pipeline.webhooks, reviewers, secret: getSecret(), getRemovedHandler });
    handlersByRecord.set(record, handlers);
    const handler = handlers.get(path);
    return handler && createAdmissionRoute(handler);
  }

  return (path, id) => ({
    kind: "admission",
    async handle(request) {
      const record = await getRegistration()?.findRecord(id);
      const route = record === "current" ? routes.get(path) : record && findOtherRoute(record, path);
      if (route !== undefined) return route.handle(request);
      // Guessing could skip a plugin that has moved, so let the webhook's `failurePolicy` decide.
      logError({ record: id }, UNKNOWN_RECORD);
      throw new BadRequestError(404, UNKNOWN_RECORD);
    },
  });
}
