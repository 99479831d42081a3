import { createAdmissionRoute } from "../../http/admission-route.ts";
import type { Route } from "../../http/route-runner.ts";
import { ALLOWED } from "../../review/outcome.ts";
import { REACHED } from "./reachability.ts";

export const reachabilityRoute: Route = {
  ...createAdmissionRoute(async () => ({ ...ALLOWED, warnings: [REACHED] })),
  // Make each check open a new connection, because an existing one keeps working even if the Service is broken.
  closesConnection: true,
};
