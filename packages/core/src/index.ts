export type { Outcome } from "./admission/outcome.ts";
export type { Cluster, ResourceKey } from "./cluster/cluster.ts";
export type { ResourceAttributes } from "./cluster/access-review.ts";
export type { ClusterConnection } from "./cluster/connection.ts";
export { ClusterError, ConfigurationError, type ErrorCode, GatewrightError } from "./errors.ts";
export type { AroundHandler } from "./admission/run-handler.ts";
export type { AroundReview } from "./http/metrics-and-log.ts";
export type { AdmissionRequest, Operation, UserInfo } from "./k8s/admission-review.ts";
export {
  type LabelSelector,
  matchesLabelSelector,
  parseLabelSelector,
} from "./k8s/label-selector.ts";
export type { DeepReadonly, KubernetesObject } from "./k8s/object.ts";
export { checkQuantities, parseQuantity } from "./k8s/quantity.ts";
export type { PolicyRule } from "./k8s/resource.ts";
export { SYSTEM_CONTROLLERS } from "./k8s/system-controllers.ts";
export type { Logger } from "./logger.ts";
export type {
  PluginCounter,
  PluginGauge,
  PluginHistogram,
  PluginMetrics,
} from "./metrics/types.ts";
export type { ConfigInput, ConfigOf, ConfigSchema } from "./plugin/config-types.ts";
export {
  definePlugin,
  type DenialDetails,
  type KeptOf,
  type Plugin,
  type PluginFactory,
  type ReviewContext,
  type SetupContext,
} from "./plugin/define-plugin.ts";
export type {
  ReconcileContext,
  ReconcileRequest,
  ReconcileResult,
} from "./plugin/reconcile-types.ts";
export type { MutateRequest, ReviewedResources, ValidateRequest } from "./plugin/request-types.ts";
export { createServer, type Server } from "./server/create-server.ts";
export { createWebhooks, type Webhooks, type WebhooksOptions } from "./server/create-webhooks.ts";
export type { ServerOptions } from "./server/options.ts";
export { serve } from "./server/serve.ts";
export type { WebhookEndpoint } from "./webhook/endpoint.ts";
export { matchesGlob } from "./webhook/exceptions.ts";
export type { PluginEntry, WebhookOptions } from "./webhook/options.ts";
export type { Kinds } from "@gatewright/kubernetes-types";
