import { type CertificateFiles, watchCertificateFiles } from "./certificate-files.ts";
import type { CertificateContext, CertificateProvider, CertificateSource } from "./certificate-source.ts";

export interface OpenedCertificates {
  readonly source: CertificateSource;
  /** CA file of a development certificate. */
  readonly caFile?: string;
}

/**
 * Opens the server's TLS certificate from files, from a function, or from the folder of the development certificate.
 * Creates or renews the development certificate if necessary.
 *
 * @throws GatewrightError `GW_CERTIFICATE`. The message names the file.
 */
export async function openCertificates(
  tls: TlsOptions | CertificateProvider,
  context: CertificateContext,
): Promise<OpenedCertificates> {
  if (typeof tls === "function") return { source: await tls(context) };
  if (tls.files !== undefined) return { source: await watchCertificateFiles(tls.files, context) };
  const { developmentCertificate } = await import("./development-certificate.ts");
  const { certFile, keyFile, caFile } = await developmentCertificate({
    folder: tls.development?.folder ?? ".gatewright",
    hosts: tls.development?.hosts,
  });
  const files = { cert: certFile, key: keyFile, ca: caFile };
  return { source: await watchCertificateFiles(files, context), caFile };
}

/** The source of the server's TLS certificate: either `files` or `development`. */
export interface TlsOptions {
  /** Paths of PEM files. The server watches the files, and uses a new certificate without closing connections. */
  files?: CertificateFiles;
  /**
   * A certificate for a server on a developer's machine. The server creates the certificate and its CA itself.
   * @default the folder ".gatewright", and the hosts "localhost", "127.0.0.1" and "::1"
   */
  development?: DevelopmentTlsOptions;
}

/** Where a development certificate is stored, and for which hosts it is valid. */
export interface DevelopmentTlsOptions {
  /**
   * Folder for the CA, the certificate and the keys. The next start uses them again. Do not commit this folder.
   * @default ".gatewright"
   */
  folder?: string;
  /**
   * DNS names and IP addresses in the certificate.
   * @default ["localhost", "127.0.0.1", "::1"]
   */
  hosts?: readonly string[];
}
