import type { Installation } from "../installation.ts";
import { namespacedMetadata } from "./metadata.ts";

/** Returns the object from which cert-manager creates the server's certificate. */
export function createCertificate(installation: Installation, issuerRef: NonNullable<Installation["issuerRef"]>) {
  return {
    apiVersion: "cert-manager.io/v1",
    kind: "Certificate",
    metadata: namespacedMetadata(installation),
    spec: {
      secretName: getCertificateSecretName(installation.name),
      dnsNames: getCertificateDnsNames(installation),
      duration: "2160h",
      // Renew every 15 days. Only a renewal picks up a new CA, and by default the old one has just 30 days left.
      renewBefore: "1800h",
      privateKey: { algorithm: "ECDSA", size: 256, rotationPolicy: "Always" },
      usages: ["digital signature", "server auth"],
      issuerRef,
    },
  };
}

/** Returns the names in the certificate. The API server uses the first. The others are for manual checks and probes. */
export function getCertificateDnsNames({ name, namespace }: Pick<Installation, "name" | "namespace">): string[] {
  return [`${name}.${namespace}.svc`, `${name}.${namespace}`, `${name}.${namespace}.svc.cluster.local`];
}

/** Returns the name of the Secret in which cert-manager stores a Certificate. */
export function getCertificateSecretName(certificate: string): string {
  // Avoid `-tls`: during a switch from `tls.secret`, the old replicas would keep overwriting cert-manager's Secret.
  return `${certificate}-issued`;
}
