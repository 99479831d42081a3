import { type KeyObject, X509Certificate } from "node:crypto";
import { toCanonicalHost } from "./canonical-hosts.ts";
import {
  type Certificate,
  createCertificateError,
  parseKey,
  readCertificates,
  verifyCertificate,
} from "./certificate.ts";
import { generateKey, issueCa, issueLeaf, type SigningCa, type ValidityPeriod } from "./issue-certificate.ts";
import { findTrustError } from "./verify-chain.ts";

/**
 * A certificate and its CA, by file name. `tls.crt` and `tls.key` are the server's certificate and its key. `ca.crt`
 * has all CAs that API servers must trust, and `ca.key` is the key of the CA that signs new certificates.
 * @internal
 */
export type CertificateData = Readonly<Record<string, string>>;

/** Certificates are backdated by this much, to allow for clock skew. @internal */
export const CLOCK_SKEW_MS = 3_600_000;
const DAY_MS = 86_400_000;
const RENEW_BEFORE_MS = 30 * DAY_MS;

/** Returns the server's certificate, or undefined if a client that trusts `ca.crt` would reject it. @internal */
export function readTrustedCertificate(data: CertificateData): Certificate | undefined {
  const { "tls.crt": cert = "", "tls.key": key = "", "ca.crt": caBundle = "" } = data;
  try {
    return findTrustError(cert, { caBundle }) ? undefined : verifyCertificate({ cert, key });
  } catch {
    return undefined;
  }
}

/** Returns whether a certificate lists all hosts, which must be in the form that `toCanonicalHosts` returns. @internal */
export function hasHosts({ subjectAltNames }: Certificate, hosts: readonly string[]): boolean {
  const names = subjectAltNames.map(toCanonicalHost);
  return hosts.every((host) => names.includes(host));
}

/** Returns the CA of `ca.key`, or undefined if this CA cannot sign certificates. @internal */
export function readSigningCa(data: CertificateData): SigningCa | undefined {
  try {
    const key = parseKey(data["ca.key"] ?? "", "ca.key");
    const ca = readCertificates(data["ca.crt"] ?? "").certificates.find(
      (certificate) => certificate.validToDate > new Date() && certificate.checkPrivateKey(key),
    );
    // `issueLeaf` signs only with keys of this type.
    const canSign = key.asymmetricKeyDetails?.namedCurve === "prime256v1";
    return ca && canSign ? { cert: ca.toString(), key } : undefined;
  } catch {
    return undefined;
  }
}

/** Creates a CA, which is valid for ten years by default, like those of kubeadm. @internal */
export async function createCa(days = 3650): Promise<SigningCa> {
  const key = await generateKey();
  return { cert: await issueCa(key, "Gatewright CA", getValidityPeriod(days)), key };
}

/** Creates a server certificate that doesn't outlive its CA, and returns the files of both. @internal */
export async function createCertificate(ca: SigningCa, hosts: readonly string[], days = 90): Promise<CertificateData> {
  const { notBefore, notAfter } = getValidityPeriod(days);
  const key = await generateKey();
  const cert = await issueLeaf(key, ca, {
    notBefore,
    notAfter: new Date(Math.min(notAfter.getTime(), getExpiryMs(ca.cert))),
    // Use a fixed name, because API servers ignore it and a Service's DNS name can exceed its 64 characters.
    commonName: "gatewright",
    hosts: [...new Set(hosts)],
    usage: "serverAuth",
  });
  const toPem = (keyObject: KeyObject) => keyObject.export({ type: "pkcs8", format: "pem" });
  return { "tls.crt": cert, "tls.key": toPem(key), "ca.crt": ca.cert, "ca.key": toPem(ca.key) };
}

function getValidityPeriod(days: number): ValidityPeriod {
  const now = Date.now();
  return { notBefore: new Date(now - CLOCK_SKEW_MS), notAfter: new Date(now + days * DAY_MS) };
}

/** Returns the end of a certificate's validity, in milliseconds since 1970. */
function getExpiryMs(cert: string): number {
  return new X509Certificate(cert).validToDate.getTime();
}

/** Joins CA bundles, without duplicates and expired CAs. @internal */
export function joinCas(...bundles: readonly (string | undefined)[]): string {
  const cas = bundles.flatMap((pem) => readCertificates(pem ?? "").certificates);
  const valid = cas.filter(({ validToDate }) => validToDate > new Date());
  return [...new Set(valid.map(String))].join("");
}

/**
 * Returns the data with a new certificate if the current one is unusable, expires within 30 days, or lacks a host.
 * Otherwise returns the same object. Creates a new CA only if the current one cannot sign certificates.
 *
 * @param hosts - in the form that `toCanonicalHosts` returns
 * @param resetAdvice - how a user gets a new CA, for the error message
 * @throws GatewrightError `GW_CERTIFICATE` if the CA isn't valid yet
 * @internal
 */
export async function renewCertificate(
  data: CertificateData,
  hosts: readonly string[],
  resetAdvice: string,
): Promise<CertificateData> {
  const certificate = readTrustedCertificate(data);
  const ca = readSigningCa(data);
  if (certificate !== undefined && hasHosts(certificate, hosts)) {
    const expiryMs = certificate.notAfter.getTime();
    // Don't renew a certificate that expires with its CA, because a new one wouldn't last any longer.
    const expiresWithCa = ca !== undefined && getExpiryMs(ca.cert) <= expiryMs;
    if (expiresWithCa || expiryMs - Date.now() > RENEW_BEFORE_MS) return data;
  }
  if (ca !== undefined) assertAlreadyValid(ca, resetAdvice);
  // The new certificate keeps all hosts. Otherwise, old and new replicas would replace each other's certificate.
  const currentHosts = (certificate?.subjectAltNames ?? []).map(toCanonicalHost);
  const issued = await createCertificate(ca ?? (await createCa()), [...hosts, ...currentHosts]);
  return { ...data, ...issued, "ca.crt": joinCas(issued["ca.crt"], data["ca.crt"]) };
}

/** Rejects a CA from the future, instead of replacing it, because this machine's clock may be the wrong one. */
function assertAlreadyValid(ca: SigningCa, resetAdvice: string): void {
  const { validFromDate } = new X509Certificate(ca.cert);
  const now = new Date();
  if (validFromDate <= now) return;
  throw createCertificateError(
    `cannot issue a certificate, because the CA is not valid before ${validFromDate.toISOString()}, ` +
      `and the time here is ${now.toISOString()}: check the clocks. Only if the CA's date is wrong, ${resetAdvice}`,
  );
}
