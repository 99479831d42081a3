import type { X509Certificate } from "node:crypto";
import type { Socket } from "node:net";
import tls, {
  type TlsOptions as NodeTlsOptions,
  type PeerCertificate,
  type SecureContextOptions,
  TLSSocket,
} from "node:tls";
import { type Certificate, parseSubjectAltNames, readCertificates } from "./certificate.ts";

/**
 * Mutual TLS settings for webhook callers. kube-apiserver only sends a client certificate if its administrator has
 * configured one.
 */
export interface ClientCertificateOptions {
  /**
   * One or more PEM-encoded CAs. Admission requests need a client certificate signed by one of them, but probes and
   * conversions don't.
   */
  ca: string;
  /**
   * Common names or subject alternative names. A client certificate must have one of them.
   * @default any certificate signed by the CA is allowed
   */
  names?: readonly string[];
}

const CLIENT_AUTH_OID = "1.3.6.1.5.5.7.3.2";
/** What `openssl x509 -addtrust clientAuth` appends to a certificate's DER: a list of trusted uses with that OID. */
const TRUSTED_FOR_CLIENT_AUTH = Buffer.from("300c300a06082b06010505070302", "hex");

type CertificateAndKey = Pick<Certificate, "cert" | "key">;

/**
 * Returns whether a client may call the webhooks, by its TLS certificate. Do not call this function for health probes,
 * because the kubelet sends no certificate.
 */
export function isClientAuthorized(socket: Socket, clientCertificates: ClientCertificateOptions | undefined): boolean {
  if (clientCertificates === undefined) return true;
  if (!(socket instanceof TLSSocket) || !socket.authorized) return false;
  // After the client has closed the connection, Node returns an empty object or null, which its type does not show.
  const peer = socket.getPeerCertificate() as Partial<PeerCertificate> | null;
  // Some Node.js versions also set `authorized` when a client without a certificate resumes its TLS 1.3 session.
  if (peer?.raw === undefined) return false;
  if (clientCertificates.names === undefined) return true;
  const commonNames = [peer.subject?.CN ?? []].flat();
  const peerNames = [...commonNames, ...parseSubjectAltNames(peer.subjectaltname)];
  return peerNames.some((name) => clientCertificates.names?.includes(name));
}

/** Returns the TLS options for an HTTPS server that API servers call. @internal */
export function createTlsOptions(
  certificate: CertificateAndKey,
  clientCertificates: ClientCertificateOptions | undefined,
): NodeTlsOptions {
  return {
    ...createContextOptions(certificate, clientCertificates),
    // API servers call a Service only over HTTP/1.1, and HTTP/2 would complicate the shutdown.
    ALPNProtocols: ["http/1.1"],
    requestCert: clientCertificates !== undefined,
    // Let probes connect without a certificate. `isClientAuthorized` checks each webhook request instead.
    rejectUnauthorized: false,
  };
}

/**
 * Replaces the TLS certificate of a running server for new connections. Open connections continue.
 *
 * @throws Error if the certificate cannot be used. The server then continues with the old one.
 */
export function applyCertificate(
  server: { setSecureContext(options: SecureContextOptions): void },
  certificate: CertificateAndKey,
  clientCertificates: ClientCertificateOptions | undefined,
): void {
  // All options are set each time, because Node resets missing options to their defaults, including `ca`.
  server.setSecureContext(createContextOptions(certificate, clientCertificates));
}

function createContextOptions(
  { cert, key }: CertificateAndKey,
  clientCertificates: ClientCertificateOptions | undefined,
): SecureContextOptions {
  return {
    cert,
    key,
    // Without `ca`, Node loads all public CAs and accepts their certificates from clients.
    ca: toTrustAnchors(clientCertificates?.ca ?? ""),
    // Node's flags can make these settings stricter, but not weaker.
    minVersion: tls.DEFAULT_MIN_VERSION === "TLSv1.3" ? "TLSv1.3" : "TLSv1.2",
    ciphers: restrictCiphers(tls.DEFAULT_CIPHERS),
    honorCipherOrder: true,
  };
}

/**
 * Returns the CAs in a form in which OpenSSL also trusts an intermediate without its root. Clients have
 * `allowPartialTrustChain` for this, but Node's TLS server ignores that option.
 */
function toTrustAnchors(pem: string): string[] {
  const { certificates } = readCertificates(pem);
  return certificates.map((ca) => {
    const hasIssuer = certificates.some(({ subject }) => subject === ca.issuer);
    // OpenSSL checks neither the expiry of a marked CA nor its extendedKeyUsage, which Node calls `keyUsage`.
    const isUsable = ca.validToDate > new Date() && (ca.keyUsage?.includes(CLIENT_AUTH_OID) ?? true);
    return isUsable && !hasIssuer ? markAsTrusted(ca) : ca.toString();
  });
}

function markAsTrusted({ raw }: X509Certificate): string {
  const base64 = Buffer.concat([raw, TRUSTED_FOR_CLIENT_AUTH]).toString("base64");
  const lines = base64.match(/.{1,64}/g) ?? [];
  return ["-----BEGIN TRUSTED CERTIFICATE-----", ...lines, "-----END TRUSTED CERTIFICATE-----", ""].join("\n");
}

/** Restricts an OpenSSL cipher list to AEAD suites with forward secrecy. */
function restrictCiphers(ciphers: string): string {
  // All TLS 1.3 suites qualify, and OpenSSL rejects a list for TLS 1.2 that has only exclusions.
  if (ciphers.split(":").every((name) => /^!?TLS_/.test(name))) return ciphers;
  // The hash names select suites by their HMAC, which AEAD suites don't have.
  return `${ciphers}:!MD5:!SHA1:!SHA256:!SHA384:!kRSA`;
}
