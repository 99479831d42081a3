import { mkdir, rename, writeFile } from "node:fs/promises";
import { join } from "node:path";
import {
  altNames,
  type BuiltCertificate,
  basicConstraints,
  build,
  extendedKeyUsage,
  keyUsage,
  sequence,
  commonName as toSubject,
} from "../../../../packages/core/test/build-certificate.ts";

/** The bit of the key usage extension that allows a CA to sign certificates. */
const KEY_CERT_SIGN = 0x04;

// The OIDs of extended key usages.
const SERVER_AUTH = "1.3.6.1.5.5.7.3.1";
const CLIENT_AUTH = "1.3.6.1.5.5.7.3.2";

/** The paths of a certificate and its key, both in PEM. */
export interface CertificateFiles {
  certFile: string;
  keyFile: string;
}

/** The certificates for TLS between clients and members. All files are in the cluster's folder. */
export interface EtcdTls {
  /** The CA of the members' and the clients' certificates, in PEM. */
  ca: string;
  /** The path of the file with `ca`. */
  caFile: string;
  /** The certificate of all members. A member reads the files for each new connection. */
  server: CertificateFiles;
  /** The certificate of a client with the common name `root`, which has all permissions. */
  client: CertificateFiles;
  /** The certificate of a client with the common name `guest`, which has no permissions if `auth` is on. */
  guest: CertificateFiles;
  /** The certificate of a client with the common name `root`. The members do not trust its CA. */
  stranger: CertificateFiles;
  /** The path of a CA that did not sign the members' certificate. */
  strangerCaFile: string;
  /** The client certificate for the calls of this test library itself. Tests can change all other certificates. */
  operator: CertificateFiles;
  /** Writes a client certificate. By default, the CA that the members trust signs it. */
  issueClient(files: CertificateFiles, options?: IssueClientOptions): Promise<void>;
}

/** Options of `EtcdTls.issueClient`. */
export interface IssueClientOptions {
  /** The user of etcd, if `auth` is on. @default "root" */
  commonName?: string;
  /** Whether the certificate expired an hour ago. @default false */
  expired?: boolean;
  /** Whether the certificate is signed by a CA that the members do not trust. @default false */
  stranger?: boolean;
}

/** Creates all certificates of a cluster. */
export async function createEtcdTls(dir: string): Promise<EtcdTls> {
  await mkdir(dir);
  const trustedCa = createCertificateAuthority("etcd of a test");
  const untrustedCa = createCertificateAuthority("another etcd of a test");
  const getFiles = (name: string): CertificateFiles => ({
    certFile: join(dir, `${name}.crt`),
    keyFile: join(dir, `${name}.key`),
  });
  const tls: EtcdTls = {
    ca: trustedCa.pem,
    caFile: join(dir, "ca.crt"),
    server: getFiles("server"),
    client: getFiles("client"),
    guest: getFiles("guest"),
    stranger: getFiles("stranger"),
    strangerCaFile: join(dir, "stranger-ca.crt"),
    operator: getFiles("operator"),
    issueClient: (files, { commonName = "root", expired = false, stranger = false } = {}) =>
      issueCertificate(stranger ? untrustedCa : trustedCa, files, { commonName, expired }),
  };
  await writeFile(tls.caFile, trustedCa.pem);
  await writeFile(tls.strangerCaFile, untrustedCa.pem);
  await issueCertificate(trustedCa, tls.server, { commonName: "etcd", isServer: true });
  await tls.issueClient(tls.client);
  await tls.issueClient(tls.guest, { commonName: "guest" });
  await tls.issueClient(tls.stranger, { stranger: true });
  // This certificate is used for etcd's gateway, so it has no common name.
  await issueCertificate(trustedCa, tls.operator, {});
  return tls;
}

function createCertificateAuthority(name: string): BuiltCertificate {
  return build({ subject: toSubject(name), extensions: [basicConstraints(true), keyUsage(KEY_CERT_SIGN)] });
}

interface LeafOptions {
  /** @default none, because etcd's gateway rejects clients with a common name if authentication is on */
  commonName?: string;
  /** Whether the certificate is for the members, and not for a client. @default false */
  isServer?: boolean;
  /** Whether the certificate expired an hour ago. @default false */
  expired?: boolean;
}

/** Writes a new certificate and its key. Each file is replaced atomically. */
async function issueCertificate(
  ca: BuiltCertificate,
  files: CertificateFiles,
  { commonName: name, isServer = false, expired = false }: LeafOptions,
): Promise<void> {
  const { pem, key } = build(
    {
      subject: name === undefined ? sequence() : toSubject(name),
      days: [-1, expired ? -1 / 24 : 1],
      // The gateway of etcd 3.4 uses the member's certificate as its client certificate.
      extensions: isServer
        ? [extendedKeyUsage(SERVER_AUTH, CLIENT_AUTH), altNames("localhost", "127.0.0.1")]
        : [extendedKeyUsage(CLIENT_AUTH)],
    },
    ca,
  );
  await writeAtomically(files.keyFile, key.export({ type: "pkcs8", format: "pem" }));
  await writeAtomically(files.certFile, pem);
}

async function writeAtomically(file: string, content: string): Promise<void> {
  await writeFile(`${file}.new`, content, { mode: 0o600 });
  await rename(`${file}.new`, file);
}
