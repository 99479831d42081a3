import type { RegistrationProvider } from "@gatewright/core";
import type { RegisterWebhooksOptions } from "../registration/registration-settings.ts";

/**
 * Registers the server's webhooks once all replicas are ready, reverts drift, and unregisters them on uninstall. Only
 * the leader, which holds the Lease `<name>-registration`, does the registration. A first installation waits until
 * the API server has called the server.
 *
 * The server needs the RBAC rules of `registrationPolicyRules`.
 *
 * @internal
 */
export function registerWebhooks(options: RegisterWebhooksOptions = {}): RegistrationProvider {
  return async (context) => {
    // Import lazily, so that servers that only use `connectCluster` don't load this code.
    const { startRegistration } = await import("./run-registration.ts");
    return startRegistration(options, context);
  };
}
