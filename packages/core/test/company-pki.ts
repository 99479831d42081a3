// A PKI as many companies have it: an offline root CA, and intermediate CAs that issue the certificates.
import {
  altNames,
  type BuiltCertificate,
  basicConstraints,
  build,
  type CertificateSpec,
  commonName,
  extendedKeyUsage,
  keyUsage,
} from "./build-certificate.ts";

export const SERVER_AUTH = "1.3.6.1.5.5.7.3.1";
export const CLIENT_AUTH = "1.3.6.1.5.5.7.3.2";
const KEY_CERT_SIGN = 0x04;

/** Creates a CA. Without `issuer`, it's a root CA. */
export function createCa(name: string, issuer?: BuiltCertificate, spec: CertificateSpec = {}): BuiltCertificate {
  const extensions = [basicConstraints(true), keyUsage(KEY_CERT_SIGN), ...(spec.extensions ?? [])];
  return build({ subject: commonName(name), ...spec, extensions }, issuer);
}

/** Issues a certificate for clients, and for servers at `localhost`, `127.0.0.1` and `hosts`. Returns PEM. */
export function issuePair(ca: BuiltCertificate, name: string, hosts: string[] = []): { cert: string; key: string } {
  const extensions = [extendedKeyUsage(SERVER_AUTH, CLIENT_AUTH), altNames("localhost", "127.0.0.1", ...hosts)];
  const { pem, key } = build({ subject: commonName(name), extensions }, ca);
  return { cert: pem, key: key.export({ type: "pkcs8", format: "pem" }) };
}
