/** Registration functions for the `gatewright` command and `@gatewright/testing`. */
export { toApplyPatch } from "./client/apply-patch.ts";
export { checkCustomResources } from "./registration/check-custom-resources.ts";
export {
  createRolloutCheck,
  DEPLOYMENTS,
  isUnregistered,
  REPLACEMENT_SECONDS,
  setUnregistered,
} from "./registration/deployment.ts";
export { excludedByName, forbiddenExclusions } from "./registration/exclusions.ts";
export { findOwner, findRegistrationOwner } from "./registration/find-owner.ts";
export { getServiceError, getTemplate } from "./registration/service.ts";
export {
  type RegistrationSettings,
  registrationSettings,
} from "./registration/registration-settings.ts";
export {
  findReachabilityError,
  getReachabilityError,
  REACHABILITY_ADVICE,
  reachabilityEndpoint,
} from "./registration/reachability.ts";
export { getReportsName, getRolloutRoleName, REPORT_APIS, rolloutRolePolicyRules } from "./rbac.ts";
export { RULES_ANNOTATION } from "./registration/rollout-roles.ts";
export {
  CONFIGURATIONS,
  INSTALLATION_ANNOTATION,
  isOurs,
  webhookConfigurations,
} from "./registration/webhook-configurations.ts";
export {
  findOtherOwner,
  readConfigurations,
  type RemovedConfiguration,
  removeConfigurations,
  writeConfigurations,
} from "./registration/write-configurations.ts";
export { toRegisteredWebhook } from "./registration/webhook-configurations.ts";
