export type { ClusterSource } from "./pipeline/open-cluster.ts";
export type { Outcome } from "./admission/outcome.ts";
export type {
  Cluster,
  DeletionOptions,
  ListOptions,
  NamespaceOption,
  ObjectOf,
  ObjectToWrite,
  ResourceKey,
  WriteVerb,
} from "./cluster/cluster.ts";
export type { ClusterConnection } from "./cluster/connection.ts";
export {
  ClusterError,
  type ClusterErrorDetails,
  ConfigurationError,
  type ConfigurationIssue,
  type ErrorCode,
  GatewrightError,
} from "./errors.ts";
export type { HttpHandler } from "./http/http-handler.ts";
export type { AroundHandler } from "./admission/run-handler.ts";
export type { AroundReview } from "./http/metrics-and-log.ts";
export type {
  AdmissionObject,
  AdmissionRequest,
  GroupVersionKind,
  GroupVersionResource,
  Operation,
  UserInfo,
} from "./k8s/admission-review.ts";
export {
  type LabelRequirement,
  type Labels,
  type LabelSelector,
  matchesLabelSelector,
} from "./k8s/label-selector.ts";
export type { DeepReadonly, KubernetesObject } from "./k8s/object.ts";
export { checkQuantities, parseQuantity } from "./k8s/quantity.ts";
export type { PolicyRule } from "./k8s/resource.ts";
export type { Rule, SideEffects } from "./k8s/rule.ts";
export { SYSTEM_CONTROLLERS } from "./k8s/system-controllers.ts";
export type { Logger, LogLevel } from "./logger.ts";
export type {
  MetricDeclaration,
  PluginCounter,
  PluginGauge,
  PluginHistogram,
  PluginMetrics,
} from "./metrics/types.ts";
export type { ConfigInput, ConfigOf, ConfigSchema } from "./plugin/config-types.ts";
export {
  definePlugin,
  type DenialDetails,
  type MutateHook,
  type NeverExcluded,
  type Plugin,
  type PluginDefinition,
  type PluginFactory,
  type ReadAccess,
  type ReadSelection,
  type ReviewContext,
  type SetupContext,
  type ValidateHook,
  type WriteAccess,
} from "./plugin/define-plugin.ts";
export type {
  MapFunc,
  ObjectKey,
  ReconcileContext,
  ReconcileHook,
  ReconcileRequest,
  ReconcileResult,
} from "./plugin/reconcile-types.ts";
export type {
  ConnectRequest,
  CreateRequest,
  DeleteRequest,
  MutateRequest,
  ReviewedResources,
  UpdateRequest,
  ValidateRequest,
} from "./plugin/request-types.ts";
export type { LeaderElectionOptions } from "./reconcile/leader-election.ts";
export { createServer, type Server } from "./server/create-server.ts";
export { createWebhooks, type Webhooks, type WebhooksOptions } from "./server/create-webhooks.ts";
export type { ServerOptions, StartedPlugins } from "./server/options.ts";
export type { RegistrationProvider } from "./server/registration.ts";
export { serve } from "./server/serve.ts";
export type { CertificateFiles } from "./tls/certificate-files.ts";
export type { CertificateProvider } from "./tls/certificate-source.ts";
export type { ClientCertificateOptions } from "./tls/client-auth.ts";
export type { DevelopmentTlsOptions, TlsOptions } from "./tls/open-certificate.ts";
export type { Phase, WebhookEndpoint } from "./webhook/endpoint.ts";
export { matchesGlob } from "./webhook/exceptions.ts";
export type {
  DefaultExclusion,
  Enforcement,
  MatchCondition,
  PluginEntry,
  PluginException,
  PodTemplates,
  RegistrationOptions,
  WebhookOptions,
} from "./webhook/options.ts";
export type { Kinds } from "@gatewright/kubernetes-types";
