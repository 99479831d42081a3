import type { RegistrationProvider } from "@gatewright/core";
import type { RegisterWebhooksOptions } from "./registration-settings.ts";

/**
 * Registers the server's webhooks when all replicas are ready, reverts changes by other clients, and unregisters the
 * webhooks on uninstall. Only the leader, which holds the Lease `<name>-registration`, registers the webhooks.
 *
 * The server needs the RBAC rules of `registrationPolicyRules`.
 *
 * @example
 * createServer({
 *   webhooks: { "pods.example.com": { plugins: [noHostNetwork()] } },
 *   tls: selfManagedCertificate(),
 *   registration: registerWebhooks({ deployment: { name: "gatewright" } }),
 *   cluster: () => connectCluster(),
 * });
 */
export function registerWebhooks(options: RegisterWebhooksOptions = {}): RegistrationProvider {
  return async (context) => {
    // Servers that only use `connectCluster` do not load this code.
    const { startRegistration } = await import("./run-registration.ts");
    return startRegistration(options, context);
  };
}
