import type { Rollout } from "../features/rollout/rollout.ts";
import { findVerificationError } from "../tls/certificate-health.ts";
import type { ServedCertificate } from "../tls/served-certificate.ts";

interface ReadinessOptions {
  readonly certificate: ServedCertificate;
  /** Undefined unless the server registers its own webhooks. */
  readonly rollout: Rollout | undefined;
  /** Returns the URL at which the server can call itself. */
  getUrl(): string;
  /** Returns whether the server is shutting down because of an uncaught error. */
  hasCrashed(): boolean;
  listUnreadyPlugins(options: { ignoreUnserved: boolean }): Promise<string[]>;
}

/** Creates the function that returns why a server is not ready; empty if it is ready. */
export function createReadinessCheck(options: ReadinessOptions): () => Promise<string[]> {
  const { certificate, rollout } = options;
  let wasReady = false;
  return async () => {
    // Unlike after SIGTERM, the Pod isn't terminating, so only this probe removes it from the Service.
    if (options.hasCrashed()) return ["shutting down after an uncaught error"];
    // Only the registration can tell a replacement from a release that reads the wrong resource.
    const reasons = await options.listUnreadyPlugins({ ignoreUnserved: rollout !== undefined });
    const certificateError = findVerificationError(certificate.source);
    if (certificateError !== undefined) reasons.push(certificateError);
    if (rollout) reasons.push(...rollout.unready());
    // The remaining checks only delay the first readiness. They never take a serving replica out of the Service.
    if (wasReady) return reasons;

    // Wait for the newest certificate, which is the one that the registration checks. If another replica has already
    // replaced the certificate that we started with, API servers may never have trusted it.
    if (!certificate.isUpToDate()) reasons.push("the newest certificate is not in use yet");
    if (rollout && reasons.length === 0) reasons.push(...(await rollout.checkNewVersion(options.getUrl())));
    // Probes can overlap, and a slow one must not undo the result of a later one.
    wasReady ||= reasons.length === 0;
    return reasons;
  };
}
