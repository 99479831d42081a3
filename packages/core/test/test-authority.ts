// Helpers for tests that need TLS: a certificate authority, folders for its files, and a way to inspect errors.
import { mkdtemp, rm } from "node:fs/promises";
import { tmpdir } from "node:os";
import { join } from "node:path";
import { afterEach } from "mocha";
import type { CertificatePem } from "../src/tls/certificate.ts";
import { generateKey, issueCa, issueLeaf, type LeafRequest } from "../src/tls/issue-certificate.ts";

const DAY_MS = 24 * 60 * 60 * 1000;

export function daysFromNow(days: number): Date {
  return new Date(Date.now() + days * DAY_MS);
}

export interface Authority {
  /** The CA's certificate in PEM. */
  readonly cert: string;
  /** Issues a certificate: by default, a server certificate for localhost that is valid for 90 more days. */
  issue(request?: Partial<LeafRequest>): Promise<CertificatePem>;
}

export async function createAuthority(name = "Test CA"): Promise<Authority> {
  const key = await generateKey();
  const validity = { notBefore: daysFromNow(-400), notAfter: daysFromNow(400) };
  const cert = await issueCa(key, name, validity);
  return {
    cert,
    async issue(request = {}) {
      const leafKey = await generateKey();
      const leaf = await issueLeaf(
        leafKey,
        { cert, key },
        {
          commonName: "test",
          hosts: ["localhost", "127.0.0.1"],
          usage: "serverAuth",
          notBefore: daysFromNow(-1),
          notAfter: daysFromNow(90),
          ...request,
        },
      );
      return { cert: leaf, key: leafKey.export({ type: "pkcs8", format: "pem" }) };
    },
  };
}

/**
 * Returns a function that creates temporary folders for a test. The folders are removed after the test. Call
 * `temporaryFolders` in a `describe`.
 */
export function temporaryFolders(): () => Promise<string> {
  const created: string[] = [];
  afterEach(async () => {
    for (const folder of created.splice(0)) await rm(folder, { recursive: true, force: true });
  });
  return async () => {
    const folder = await mkdtemp(join(tmpdir(), "gatewright-tls-"));
    created.push(folder);
    return folder;
  };
}

/** Returns the error that `call` throws or rejects with. Fails if there is none. */
export async function catchError(call: () => unknown): Promise<Error & { code?: string }> {
  try {
    await call();
  } catch (error) {
    return error as Error;
  }
  throw new Error("nothing was thrown");
}
