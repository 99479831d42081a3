import { verificationError } from "../tls/certificate-health.ts";
import type { CertificateSource } from "../tls/certificate-source.ts";
import type { Registration } from "./registration.ts";

export interface ServerParts {
  /** Returns whether the server is shutting down because of an uncaught error. */
  hasCrashed(): boolean;
  /** Returns the plugins that are not ready. */
  plugins(): Promise<string[]>;
  /** Returns the certificates, and the fingerprint of the one that new connections get. */
  certificate(): { readonly source: CertificateSource; readonly served: string };
  /** Returns undefined until the server has read the registered webhooks. */
  registration(): Registration | "none" | undefined;
  /** Reviews sample objects. Returns why the server cannot review. */
  selfTest(): Promise<string[]>;
}

/** Creates the function that returns why a server is not ready; empty if it is ready. */
export function createReadinessCheck(parts: ServerParts): () => Promise<string[]> {
  let wasReady = false;
  return async () => {
    // Unlike after SIGTERM, the Pod isn't terminating, so only this probe removes it from the Service.
    if (parts.hasCrashed()) return ["shutting down after an uncaught error"];
    const plugins = await parts.plugins();
    const { source, served } = parts.certificate();
    const registration = parts.registration();
    const certificate = verificationError(source);
    // Before the server has read the registered webhooks, it cannot allow requests for webhooks that were removed from
    // its configuration.
    const unregistered =
      registration === undefined
        ? ["the webhook configurations have not been read yet"]
        : registration === "none"
          ? []
          : (registration.unready?.() ?? []);
    const reasons = [
      ...plugins,
      ...(certificate === undefined ? [] : [certificate]),
      ...unregistered.map((reason) => `registration (${reason})`),
    ];
    if (wasReady) return reasons;
    // The registration checks the newest certificate. If another replica has replaced the first certificate of a new
    // replica, API servers possibly never trusted it.
    if (served !== source.current().fingerprint256) {
      reasons.push("the newest certificate is not in use yet");
    }
    // In a rollout, no old replica would continue in place of this one.
    const isTested = reasons.length === 0 && registration !== "none";
    if (isTested && (await registration?.isRollingOut?.())) {
      reasons.push(...(await parts.selfTest()));
    }
    wasReady = reasons.length === 0;
    return reasons;
  };
}
