import type { AdmissionHook, Client } from "@gatewright/simulator";

/**
 * A webhook from a webhook configuration. Unlike a policy, a webhook has a server, so calls of the webhook can fail.
 */
export type Webhook = AdmissionHook & { readonly client: Client };

/**
 * Returns whether a Gatewright webhook denies no requests, because all its plugins have the enforcement `warn` or
 * `audit`.
 */
export function isNotEnforced({ annotations, name }: AdmissionHook): boolean {
  return (annotations["gatewright.dev/not-enforced"] ?? "").split(",").includes(name);
}

export function isWebhook(hook: AdmissionHook): hook is Webhook {
  return hook.client !== undefined;
}

export function isValidating(hook: AdmissionHook): boolean {
  return hook.kind !== "MutatingWebhookConfiguration";
}

/**
 * Returns an identifier for the server of a webhook: its Service, or the origin of its URL. A policy has no server, and
 * is identified by its name.
 */
export function getServer({ client, kind, configuration }: AdmissionHook): string {
  if (client?.service) return `service ${client.service.namespace}/${client.service.name}`;
  if (client !== undefined && URL.canParse(client.url)) return new URL(client.url).origin;
  return `${kind} ${configuration}`;
}

/**
 * Returns the name of a webhook or policy for messages, such as `webhook pods.example.com
 * (ValidatingWebhookConfiguration/pods)`.
 */
export function getDisplayName({ kind, configuration, name, client }: AdmissionHook): string {
  return client === undefined ? `${kind}/${configuration}` : `webhook ${name} (${kind}/${configuration})`;
}
