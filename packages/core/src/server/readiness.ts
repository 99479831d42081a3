import type { Registration } from "../features/rollout/registration.ts";
import { findVerificationError } from "../tls/certificate-health.ts";
import type { ServedCertificate } from "../tls/served-certificate.ts";

interface ReadinessOptions {
  readonly certificate: ServedCertificate;
  /** Whether the server registers its own webhooks. */
  readonly registersWebhooks: boolean;
  /** Returns undefined unless the registration has started, which includes reading the registered webhooks. */
  getRegistration(): Registration | undefined;
  /** Returns whether the server is shutting down because of an uncaught error. */
  hasCrashed(): boolean;
  listUnreadyPlugins(options: { ignoreUnserved: boolean }): Promise<string[]>;
  /** Returns the enforced plugins that lack a Role in another namespace. */
  listMissingRoles(): string[];
  /** Returns the reasons why the self-test hasn't passed. */
  runSelfTest(): Promise<string[]>;
}

/** Creates the function that returns why a server is not ready; empty if it is ready. */
export function createReadinessCheck(options: ReadinessOptions): () => Promise<string[]> {
  const { certificate } = options;
  let wasReady = false;
  return async () => {
    // Unlike after SIGTERM, the Pod isn't terminating, so only this probe removes it from the Service.
    if (options.hasCrashed()) return ["shutting down after an uncaught error"];
    // Only the registration can tell a replacement from a release that reads the wrong resource.
    const reasons = await options.listUnreadyPlugins({ ignoreUnserved: options.registersWebhooks });
    const certificateError = findVerificationError(certificate.source);
    if (certificateError !== undefined) reasons.push(certificateError);
    for (const issue of listRegistrationIssues(options)) reasons.push(`registration (${issue})`);
    // The remaining checks only delay the first readiness. They never take a serving replica out of the Service.
    if (wasReady) return reasons;

    // Wait for the newest certificate, which is the one that the registration checks. If another replica has already
    // replaced the certificate that we started with, API servers may never have trusted it.
    if (!certificate.isUpToDate()) reasons.push("the newest certificate is not in use yet");
    // Only run these checks during a rollout, when any old replicas keep serving if one fails.
    if (reasons.length === 0 && options.registersWebhooks && (await options.getRegistration()?.isRollingOut())) {
      reasons.push(...(await options.listUnreadyPlugins({ ignoreUnserved: false })));
      if (reasons.length === 0) reasons.push(...options.listMissingRoles().map((plugin) => `plugin ${plugin}`));
      if (reasons.length === 0) reasons.push(...(await options.runSelfTest()));
      if (reasons.length === 0) reasons.push(...((await options.getRegistration()?.checkValidity()) ?? []));
    }
    // Probes can overlap, and a slow one must not undo the result of a later one.
    wasReady ||= reasons.length === 0;
    return reasons;
  };
}

function listRegistrationIssues({ registersWebhooks, getRegistration }: ReadinessOptions): string[] {
  if (!registersWebhooks) return [];
  const registration = getRegistration();
  // Stay unready until we know which paths are registered, because we have to handle those of the previous version.
  if (registration === undefined) return ["the webhook configurations have not been read yet"];
  return registration.unready();
}
