export type { SelfManagedCertificateOptions } from "./certificates/open-certificate.ts";
export { selfManagedCertificate } from "./certificates/self-managed-certificate.ts";
export { connectCluster } from "./client/connect-cluster.ts";
export type { LoadedKubeconfig } from "./client/kubeconfig.ts";
export type { ConnectClusterOptions } from "./client/open-connection.ts";
export {
  type ConfiguredWebhook,
  type OwnerReference,
  type WebhookClient,
  type WebhookConfiguration,
  type WebhookConfigurationsOptions,
  webhookConfigurations,
} from "./configurations/webhook-configurations.ts";
export type { CertificateAccess, RegistrationAccess } from "./names.ts";
export {
  certificateClusterPolicyRules,
  certificatePolicyRules,
  EVENT_RULES,
  registrationPolicyRules,
  splitLeaseRules,
} from "./rbac.ts";
export {
  type RegisterWebhooksOptions,
  type RegistrationSettings,
  resolveRegistrationSettings,
} from "./registration/registration-settings.ts";
export { registerWebhooks } from "./replica/register-webhooks.ts";
