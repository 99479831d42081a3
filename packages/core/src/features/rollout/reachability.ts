import { createAdmissionRoute } from "../../http/admission-route.ts";
import type { Route } from "../../http/route-runner.ts";
import { ALLOWED } from "../../review/outcome.ts";

/** URL path of the webhook with which the registration checks whether API servers can call this server. @internal */
export const REACHABILITY_PATH = "/validate/reachable.gatewright.dev";

/**
 * The warning that the server sends in its response to the check. If the check is allowed without this warning, the API
 * server has not reached the server.
 * @internal
 */
export const REACHED = "the API server can call the webhooks";

export const reachabilityRoute: Route = {
  ...createAdmissionRoute(async () => ({ ...ALLOWED, warnings: [REACHED] })),
  // Make each check open a new connection, because an existing one keeps working even if the Service is broken.
  closesConnection: true,
};
