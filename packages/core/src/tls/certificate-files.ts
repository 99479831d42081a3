import { readFile } from "node:fs/promises";
import { createRepeatFilter } from "../diagnostics/repeat-filter.ts";
import {
  type Certificate,
  type CertificatePem,
  createCertificateError,
  toOneLineMessage,
  verifyCertificate,
} from "./certificate.ts";
import type { CertificateSource } from "./certificate-source.ts";
import { findTrustError } from "./verify-chain.ts";

/** Paths to a TLS certificate's PEM files, such as those in a mounted `kubernetes.io/tls` Secret. */
export interface CertificateFiles {
  /** Certificate chain, leaf first: `tls.crt`. */
  cert: string;
  /** Private key of the leaf, without a passphrase: `tls.key`. */
  key: string;
  /**
   * CAs that callers must trust, as in `caBundle` of a webhook configuration: `ca.crt`. `/readyz` fails if these CAs do
   * not verify the certificate.
   * @default unknown
   */
  ca?: string;
}

export interface CertificateFilesOptions {
  /**
   * Milliseconds between two checks of the files.
   * @default 2_000
   */
  pollIntervalMs?: number;
  /** Called after a new certificate has replaced the old one. */
  onReload?: (certificate: Certificate) => void;
  /**
   * Called if the files cannot be used, and the server continues with the old certificate. Each error is reported once,
   * after two checks have found it. Also called at startup for a certificate that API servers reject.
   * @default a process warning
   */
  onError?: (error: Error) => void;
}

/**
 * Reads a TLS certificate from files, and reads it again when the files change. If the new files are not valid, the old
 * certificate stays in use. That includes a certificate that has expired, or that `files.ca` doesn't verify, unless the
 * old one fails these checks too. A reload checks neither the host that API servers call, nor name constraints.
 *
 * @throws GatewrightError `GW_CERTIFICATE` if the files cannot be used at startup. The message names the file.
 */
export async function watchCertificateFiles(
  files: CertificateFiles,
  options: CertificateFilesOptions = {},
): Promise<CertificateSource> {
  const { pollIntervalMs = 2_000, onReload, onError = process.emitWarning } = options;
  const listeners = new Set<(certificate: Certificate) => void>();
  let current = verifyCertificate(await readPem(files), files);
  let previousError: string | undefined;
  const errorFilter = createRepeatFilter();

  async function reloadIfChanged(): Promise<void> {
    try {
      const pem = await readPem(files);
      if (!isSamePem(pem, current)) {
        const next = verifyCertificate(pem, files);
        assertTrusted(next, files.cert, current);
        current = next;
        for (const listener of listeners) listener(next);
        onReload?.(next);
      }
      previousError = undefined;
      errorFilter.reset();
    } catch (error) {
      const { message } = error as Error;
      // Only report an error that persists for two polls, because another process may be halfway through the files.
      if (message === previousError && errorFilter.shouldLog(message)) onError(error as Error);
      previousError = message;
    }
  }

  try {
    assertTrusted(current, files.cert);
  } catch (error) {
    // The certificate is served anyway, so that its renewal needs no restart.
    onError(error as Error);
  }
  // Chain the polls, so that they never overlap and `close` can wait for the last one.
  let reloading = Promise.resolve();
  const pollTimer = setInterval(() => {
    reloading = reloading.then(reloadIfChanged);
  }, pollIntervalMs).unref();

  return {
    current: () => current,
    caBundle: () => current.ca,
    onChange(listener) {
      listeners.add(listener);
      return () => void listeners.delete(listener);
    },
    async close() {
      clearInterval(pollTimer);
      await reloading;
      listeners.clear();
    },
  };
}

async function readPem({ cert, key, ca }: CertificateFiles): Promise<CertificatePem> {
  return {
    cert: await readPemFile(cert),
    key: await readPemFile(key),
    ca: ca === undefined ? undefined : await readPemFile(ca),
  };
}

async function readPemFile(path: string): Promise<string> {
  try {
    return await readFile(path, "utf8");
  } catch (error) {
    throw createCertificateError(`${path} cannot be read: ${toOneLineMessage(error)}`);
  }
}

/** Throws if API servers reject the certificate `next`, unless they also reject the certificate `current`. */
function assertTrusted(next: Certificate, certFile: string, current?: Certificate): void {
  const getTrustError = ({ cert, ca }: Certificate) => findTrustError(cert, { caBundle: ca });
  const trustError = getTrustError(next);
  if (trustError === undefined) return;
  const isCurrentRejected = current !== undefined && getTrustError(current) !== undefined;
  if (isCurrentRejected) return;
  throw createCertificateError(`${certFile}: ${trustError.message}`);
}

function isSamePem(a: CertificatePem, b: CertificatePem): boolean {
  return a.cert === b.cert && a.key === b.key && a.ca === b.ca;
}
