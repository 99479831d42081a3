import { Gauge, type Registry } from "@prometheus-io/client";
import { readCertificates } from "./certificate.ts";
import type { CertificateSource } from "./certificate-source.ts";
import { findTrustError } from "./verify-chain.ts";

/**
 * Returns the reason why no API server can verify the server's TLS certificate. Returns undefined if an API server can
 * verify it.
 */
export function findVerificationError(source: CertificateSource): string | undefined {
  return findTrustError(source.current().cert, { caBundle: source.caBundle?.() })?.message;
}

/** Adds a gauge with the expiry of the server's certificate, and of the first of its CAs to expire. */
export function addCertificateMetrics(registry: Registry, source: CertificateSource): void {
  new Gauge({
    name: "gatewright_certificate_expiry_timestamp_seconds",
    help: "Expiry of the serving certificate (leaf) and of the first of its CAs to expire (ca), in Unix time",
    labelNames: ["certificate"],
    registers: [registry],
    collect() {
      this.reset();
      this.set({ certificate: "leaf" }, source.current().notAfter.getTime() / 1000);
      const caExpiry = findCaExpiry(source);
      if (caExpiry !== undefined) this.set({ certificate: "ca" }, caExpiry.getTime() / 1000);
    },
  });
}

/** Returns the earliest expiry among the bundle's CAs that verify the certificate, and the intermediates it needs. */
function findCaExpiry(source: CertificateSource): Date | undefined {
  const { cert } = source.current();
  const caBundle = source.caBundle?.() ?? "";
  // Ignore the dates in the checks, so that an expired CA is still reported.
  const cas = readCertificates(caBundle).certificates.filter(
    (ca) => !findTrustError(cert, { caBundle: ca.toString(), at: null }),
  );
  if (cas.length === 0) return undefined;
  const [leaf, ...intermediates] = readCertificates(cert).certificates;
  // An intermediate's expiry matters only if the certificates that outlast it don't form a chain.
  const needed = intermediates.filter(({ validToDate }) => {
    const outlasting = intermediates.filter((other) => other.validToDate > validToDate);
    return findTrustError([leaf, ...outlasting].join(""), { caBundle, at: null }) !== undefined;
  });
  return new Date(Math.min(...[...cas, ...needed].map(({ validToDate }) => validToDate.getTime())));
}
