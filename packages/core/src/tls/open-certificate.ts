import { type CertificateFiles, watchCertificateFiles } from "./certificate-files.ts";
import type { CertificateContext, CertificateProvider, CertificateSource } from "./certificate-source.ts";

/** The source of the server's TLS certificate: either `files` or `development`. */
export interface TlsOptions {
  /** Paths to PEM files. The server hot reloads them without dropping connections. */
  files?: CertificateFiles;
  /**
   * A certificate for local development. The server generates both the certificate and its CA.
   * @default the folder ".gatewright", and the hosts "localhost", "127.0.0.1" and "::1"
   */
  development?: DevelopmentTlsOptions;
}

/** Where a development certificate is stored, and for which hosts it is valid. */
export interface DevelopmentTlsOptions {
  /**
   * The directory for the CA, certificate and keys, which are reused across restarts. Don't commit it.
   * @default ".gatewright"
   */
  folder?: string;
  /**
   * DNS names and IP addresses in the certificate. Your list replaces the default.
   * @default ["localhost", "127.0.0.1", "::1"]
   */
  hosts?: readonly string[];
}

export interface OpenedCertificate {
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
export async function openCertificate(
  tls: TlsOptions | CertificateProvider,
  context: CertificateContext,
): Promise<OpenedCertificate> {
  if (typeof tls === "function") return { source: await tls(context) };
  if (tls.files !== undefined) return { source: await watchCertificateFiles(tls.files, context) };
  // Import lazily, so that servers with a real certificate don't load this code.
  const { ensureDevelopmentCertificate } = await import("./development-certificate.ts");
  const { certFile, keyFile, caFile } = await ensureDevelopmentCertificate({
    folder: tls.development?.folder ?? ".gatewright",
    hosts: tls.development?.hosts,
  });
  const files = { cert: certFile, key: keyFile, ca: caFile };
  return { source: await watchCertificateFiles(files, context), caFile };
}
