import { hash } from "node:crypto";
import { existsSync } from "node:fs";
import { readFile } from "node:fs/promises";
import type { OutgoingHttpHeaders } from "node:http";
import { isIPv6 } from "node:net";
import { join } from "node:path";
import { type ConnectionOptions, createSecureContext } from "node:tls";
import type { Logger } from "@gatewright/core";
import { getErrorMessage } from "./errors.ts";
import { invalid, type Login, readToken } from "./kubeconfig.ts";
import { withTimeout } from "./timeouts.ts";

/** The HTTP headers and TLS options that authenticate requests to the API server. */
export interface Credentials {
  headers: OutgoingHttpHeaders;
  tls: Pick<ConnectionOptions, "ca" | "cert" | "key" | "servername" | "rejectUnauthorized">;
  proxyUrl?: string | undefined;
  /** SHA-256 of the other fields. Requests with another key use new connections. */
  key: string;
}

export interface CredentialProvider {
  current(): Promise<Credentials>;
  /** Tries to renew credentials that the API server rejected with 401. */
  renew(rejected: Credentials): Promise<Credentials>;
}

/**
 * Opens the login of the Pod's service account.
 *
 * @throws GatewrightError `GW_CLUSTER_CONFIG` if the Pod has no token
 */
export async function openServiceAccount(folder = "/var/run/secrets/kubernetes.io/serviceaccount"): Promise<Login> {
  const { KUBERNETES_SERVICE_HOST: host = "", KUBERNETES_SERVICE_PORT: port } = process.env;
  const tokenFile = join(folder, "token");
  if (!existsSync(tokenFile)) {
    throw invalid(
      `the service account's token ${tokenFile} does not exist. In a Pod, set automountServiceAccountToken: true ` +
        "in the Pod or the ServiceAccount. Outside of a Pod, set a kubeconfig",
    );
  }
  return {
    description: "the Pod's service account",
    // Other tools that mount a token can omit this file.
    namespace: await readFile(join(folder, "namespace"), "utf8").catch(() => "default"),
    server: `https://${isIPv6(host) ? `[${host}]` : host}:${port}`,
    authenticate: async () => ({
      headers: { authorization: `Bearer ${await readToken(tokenFile)}` },
      ca: await readFile(join(folder, "ca.crt")),
    }),
  };
}

async function getCredentials({ authenticate, proxyUrl }: Login): Promise<Credentials> {
  // `KubeConfig` waits for an exec plugin or an identity provider without a limit.
  const options = await withTimeout("the login", { timeoutMs: 30_000 }, authenticate);
  // Without a default, the environment variable NODE_TLS_REJECT_UNAUTHORIZED could turn the check off.
  const { auth, ca, cert, key, servername, rejectUnauthorized = true } = options;
  const headers = { ...(options.headers as OutgoingHttpHeaders) };
  if (auth) headers["authorization"] = `Basic ${Buffer.from(auth).toString("base64")}`;
  const tls = { ca, cert, key, servername, rejectUnauthorized };
  // Throws if the certificate does not match its key, for example while the two files are being replaced.
  createSecureContext(tls);
  const all = { headers, tls, proxyUrl };
  return { ...all, key: hash("sha256", JSON.stringify(all)) };
}

/** Interval in milliseconds at which files with tokens and certificates are read again. */
const READ_EVERY_MS = 1_000;

/**
 * Gets the credentials of a login, and renews them. If a renewal fails, logs the error and continues with the previous
 * credentials.
 *
 * @param reopen - reads the kubeconfig again. The new login has no cached token
 * @throws GatewrightError `GW_CLUSTER_CONFIG`
 */
export async function createCredentialProvider(
  login: Login,
  reopen: () => Promise<Login>,
  log: Logger,
): Promise<CredentialProvider> {
  let credentials = await getCredentials(login).catch((error: unknown) => {
    throw invalid(`${login.description}: ${getErrorMessage(error)}`, error);
  });
  let readAt = performance.now();
  let lastWarning = "";
  let queue = Promise.resolve();

  /** Waits for the previous renewal, and starts another one if it is still due. */
  const renew = async (isDue: () => boolean, open: () => Promise<Login>): Promise<Credentials> => {
    queue = queue.then(async () => {
      if (!isDue()) return;
      try {
        const opened = await open();
        credentials = await getCredentials(opened);
        login = opened;
        lastWarning = "";
      } catch (err) {
        const warning = `cannot refresh the credentials of ${login.description}; continuing with the previous ones: ${getErrorMessage(err)}`;
        if (warning !== lastWarning) log.warn({ err }, warning);
        lastWarning = warning;
        // A copy, so that other rejected calls do not run the exec plugin again.
        credentials = { ...credentials };
      }
      readAt = performance.now();
    });
    await queue;
    return credentials;
  };
  const isOld = () => performance.now() - readAt >= READ_EVERY_MS;
  return {
    current: () => renew(isOld, async () => login),
    renew: (rejected) => renew(() => rejected === credentials, reopen),
  };
}
