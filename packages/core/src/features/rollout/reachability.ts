/** URL path of the webhook with which the registration checks whether API servers can call this server. @internal */
export const REACHABILITY_PATH = "/validate/reachable.gatewright.dev";

/**
 * The warning that the server sends in its response to the check. If the check is allowed without this warning, the API
 * server has not reached the server.
 * @internal
 */
export const REACHED = "the API server can call the webhooks";
