export {
  type AdmissionHook,
  getDisplayName,
  getServer,
  type HookRule,
  isLoopback,
  isNotEnforced,
  isValidating,
  isWebhook,
  type MatchCondition,
  parseHooks,
  type Webhook,
} from "./match/admission-hooks.ts";
export { evaluateMatchConditions, missingField, type TriState } from "./match/match-conditions.ts";
export { matchesHookRule, matchesRequest } from "./match/matches-request.ts";
export { type Request, requestFor, requestText } from "./match/request.ts";
export {
  type ClusterObjects,
  findBackend,
  findEndpointSlices,
  getReadyAddresses,
  indexClusterObjects,
  NAME_LABEL,
  type NamedObject,
  type Workload,
} from "./objects/cluster-objects.ts";
export { asArray, asNumber, asObject, asString, asStrings, getPath, uniqueBy } from "./objects/fields.ts";
export { type Labels, type Selector, selectorText, toSelector } from "./objects/label-selector.ts";
export type { Snapshot, SourceObject } from "./objects/snapshot.ts";
export { applyDefaults } from "./review/defaults.ts";
export { createGivenCluster } from "./review/given-cluster.ts";
export {
  createRequest,
  createRequestReview,
  type RequestReview,
  type RequestReviewOptions,
  type WebhookCall,
  withoutServerFields,
} from "./review/review-request.ts";
