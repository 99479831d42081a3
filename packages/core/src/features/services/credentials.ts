import { X509Certificate } from "node:crypto";
import { readFileSync } from "node:fs";
import { createSecureContext, type SecureContext } from "node:tls";
import { describeError } from "../../diagnostics/format-cause.ts";
import type { ServiceSettings } from "../../plugin/service-types.ts";

/** What the files of a service's settings contain. */
export interface Credentials {
  /** The header with the token, if there is one. */
  readonly headers: Readonly<Record<string, string>>;
  /** The same object for as long as the certificates don't change. */
  readonly secureContext: SecureContext;
}

const REREAD_MS = 1_000;

/**
 * Returns a function that gets the current credentials. Its errors name a file, and never quote one. It reads
 * synchronously, because DNS lookups can occupy the thread pool in an outage.
 */
export function createCredentialReader(settings: ServiceSettings): () => Credentials {
  const { caFile, certFile, keyFile } = settings;
  let current: (Credentials & { readAt: number; pems: string }) | undefined;
  return () => {
    const readAt = performance.now();
    if (current !== undefined && readAt - current.readAt < REREAD_MS) return current;
    const tls = { ca: read(caFile), cert: read(certFile), key: read(keyFile) };
    const pems = JSON.stringify(tls);
    const secureContext = current?.pems === pems ? current.secureContext : createContext(tls, settings);
    return (current = { headers: readToken(settings), secureContext, readAt, pems });
  };
}

function readToken({ tokenFile, tokenHeader }: ServiceSettings): Record<string, string> {
  const token = read(tokenFile);
  if (token === undefined) return {};
  if (/[^ -~]/.test(token)) throw new Error(`${tokenFile} must have one line of ASCII text, and be saved as UTF-8`);
  return tokenHeader === undefined ? { authorization: `Bearer ${token}` } : { [tokenHeader.toLowerCase()]: token };
}

function createContext(
  tls: Record<"ca" | "cert" | "key", string | undefined>,
  { caFile, certFile, keyFile }: ServiceSettings,
): SecureContext {
  // OpenSSL silently ignores a CA that it can't parse.
  if (tls.ca !== undefined) explain(`${caFile} has no PEM certificate`, () => new X509Certificate(tls.ca as string));
  return explain(`${certFile} and ${keyFile} must be a PEM certificate and its unencrypted key`, () =>
    createSecureContext({ ...tls, allowPartialTrustChain: tls.ca !== undefined }),
  );
}

function explain<T>(problem: string, parse: () => T): T {
  try {
    return parse();
  } catch (cause) {
    throw new Error(`${problem} (${describeError(cause)})`, { cause });
  }
}

function read(path: string | undefined): string | undefined {
  // Trimming also removes a byte order mark.
  const text = path && readFileSync(path, "utf8").trim();
  if (text === "") throw new Error(`${path} is empty`);
  return text;
}
