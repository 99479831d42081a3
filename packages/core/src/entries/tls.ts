/** Reads, verifies, issues and renews the certificates of a webhook server. */
export { toCanonicalHosts } from "../tls/canonical-hosts.ts";
export { type Certificate, parseSubjectAltNames, readCertificates, verifyCertificate } from "../tls/certificate.ts";
export type { CertificateFiles } from "../tls/certificate-files.ts";
export type { CertificateContext, CertificateSource } from "../tls/certificate-source.ts";
export { createTlsOptions } from "../tls/client-auth.ts";
export { ensureDevelopmentCertificate } from "../tls/development-certificate.ts";
export { generateKey, issueCa, issueLeaf } from "../tls/issue-certificate.ts";
export {
  type CertificateData,
  CLOCK_SKEW_MS,
  createCa,
  createCertificate,
  hasHosts,
  joinCas,
  readSigningCa,
  readTrustedCertificate,
  renewCertificate,
} from "../tls/renew-certificate.ts";
export { ensureSecretFolder } from "../tls/secret-folder.ts";
export { canIssue, findTrustError, type TrustError } from "../tls/verify-chain.ts";
