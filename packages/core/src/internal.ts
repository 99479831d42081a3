/**
 * Exports for the other packages of Gatewright. Any release can change them. Plugins and servers import only the main
 * entry.
 */
export {
  encodeReview,
  formatPluginErrors,
  toAdmissionResponse,
} from "./http/encode-review.ts";
export { describeError, formatCause } from "./pipeline/format-cause.ts";
export { missingCluster } from "./pipeline/open-cluster.ts";
export { callMutatingWebhooks } from "./admission/admission-order.ts";
export { formatDenial } from "./admission/handler-context.ts";
export { type PluginDenial } from "./admission/outcome.ts";
export { type UnenforcedResult } from "./admission/unenforced.ts";
export { createPipeline, type Pipeline, type PipelineOptions } from "./pipeline/pipeline.ts";
export { createReviewers, type Reviewer, type ReviewOptions } from "./admission/reviewer.ts";
export type { PluginError } from "./admission/run-handler.ts";
export { type Cache, type CacheOptions, startCache } from "./cluster/cache.ts";
export type { ObjectSelection } from "./cluster/cluster.ts";
export type {
  CallOptions,
  ObjectList,
  ObjectListOptions,
  Transform,
  WatchEvent,
  WatchOptions,
  WriteOptions,
} from "./cluster/connection.ts";
export { systemClock } from "./cluster/clock.ts";
export { createTransform } from "./cluster/keep.ts";
export { createScopedCluster } from "./cluster/scoped-cluster.ts";
export { createStore, type Store } from "./cluster/store.ts";
export { createIssue, errorCodes, toJsonPointer } from "./errors.ts";
export type { NodeHandler } from "./http/http-handler.ts";
export { DEFAULT_MAX_REQUEST_BYTES } from "./http/body.ts";
export { type DecodedReview, decodeReview } from "./http/decode-review.ts";
export { REACHABILITY_PATH, REACHED } from "./http/reachability.ts";
export type {
  AdmissionResponse,
  AdmissionReview,
  AdmissionReviewVersion,
  AdmissionStatus,
  StatusCause,
} from "./k8s/admission-review.ts";
export {
  builtinResources,
  getPlural,
  isCustomGroup,
  isExempt,
  isStored,
  resourceKey,
  type ServedResource,
} from "./k8s/builtin-resources.ts";
export {
  type LabelRequirement,
  type Labels,
  matchesLabels,
  matchesLabelSelector,
  parseLabelSelector,
} from "./k8s/label-selector.ts";
export { isEqualData, isRecord, toFrozenData, toValidatingRequest } from "./k8s/object.ts";
export {
  createPod,
  findNewPodTemplate,
  setDefaultRequests,
  workloadRules,
} from "./k8s/pod-template.ts";
export { findQuantityMistakes, toQuantity } from "./k8s/quantity.ts";
export { parseResourceKey, type ResourceParts } from "./k8s/resource.ts";
export { findResourceMistake, listOperations } from "./k8s/resource-mistakes.ts";
export {
  type AnyRule,
  includesValue,
  matchesResource,
  matchesRule,
  type RequestAttributes,
  toSelectedVersion,
} from "./k8s/rule.ts";
export { silentLogger } from "./logger.ts";
export { createLogger } from "./server/create-logger.ts";
export { applyPatch, type PatchOperation } from "./patch/json-patch.ts";
export { isPlugin } from "./plugin/define-plugin.ts";
export { currentCode } from "./http/current-plugin.ts";
export { onPluginCode, watchPluginCode } from "./plugin/watch-code.ts";
export { type ReadMethod, wrapReads } from "./plugin/wrap-reads.ts";
export { ACCESS_REVIEWS } from "./cluster/access-review.ts";
export { suggestKey } from "./suggest.ts";
export { closed, name, text, validateSchema } from "./plugin/validate-schema.ts";
export {
  type HeldLease,
  type HoldLeaseOptions,
  runWithLease,
} from "./reconcile/leader-election.ts";
export { describeServer, type ServerDescription } from "./server/describe-server.ts";
export type { Registration, RegistrationContext } from "./server/registration.ts";
export { logUncaughtErrors } from "./server/serve.ts";
export { serverSchemas } from "./server/validate-options.ts";
export type { CertificateContext, CertificateSource } from "./tls/certificate-source.ts";
export {
  type Certificate,
  type CertificatePem,
  hasPrivateKey,
  parseChain,
  parseKey,
  parseSubjectAltNames,
  readCertificates,
  verifyCertificate,
} from "./tls/certificate.ts";
export { developmentCertificate } from "./tls/development-certificate.ts";
export { canonicalHost, canonicalHosts } from "./tls/canonical-hosts.ts";
export {
  generateKey,
  issueCa,
  issueLeaf,
  type LeafRequest,
  type SigningCa,
  type ValidityPeriod,
} from "./tls/issue-certificate.ts";

export {
  type CertificateData,
  CLOCK_SKEW_MS,
  createCa,
  createCertificate,
  joinCas,
  readCertificate,
  readSigningCa,
  renewCertificate,
} from "./tls/renew-certificate.ts";
export { type Caller, canIssue, findRefusal, type Refusal } from "./tls/verify-chain.ts";
export { loadWebhooks } from "./webhook/load-webhooks.ts";
export { pluginSettings, webhookSchema, webhooksSchema } from "./webhook/options.ts";
export type { ClusterSource } from "./pipeline/open-cluster.ts";
export type { DeletionOptions, ObjectOf, ObjectToWrite } from "./cluster/cluster.ts";
export type { ConfigurationIssue } from "./errors.ts";
export type { AdmissionObject } from "./k8s/admission-review.ts";
export type { Rule } from "./k8s/rule.ts";
export type { LogLevel } from "./logger.ts";
export type { StartedPlugins } from "./server/options.ts";
export type { RegistrationProvider } from "./server/registration.ts";
export type { CertificateFiles } from "./tls/certificate-files.ts";
export type { CertificateProvider } from "./tls/certificate-source.ts";
export type { TlsOptions } from "./tls/open-certificate.ts";
export type { Phase } from "./webhook/endpoint.ts";
export type { DefaultExclusion, Enforcement, MatchCondition } from "./webhook/options.ts";
