import { hash } from "node:crypto";
import { existsSync } from "node:fs";
import { readFile } from "node:fs/promises";
import type { OutgoingHttpHeaders } from "node:http";
import { isIPv6 } from "node:net";
import { join } from "node:path";
import { type ConnectionOptions, createSecureContext } from "node:tls";
import type { Logger } from "@gatewright/core";
import { createRepeatFilter } from "@gatewright/core/diagnostics";
import { readToken } from "../kubeconfig/authenticator.ts";
import { LOGIN_TIMEOUT_MS } from "../kubeconfig/exec-plugin.ts";
import { createClusterConfigError, getErrorMessage } from "./errors.ts";
import { type Login, TEST_ADVICE } from "./kubeconfig.ts";
import { withTimeout } from "./timeouts.ts";

/** Token and certificate files are read again once the credentials are this old. */
const REFRESH_INTERVAL_MS = 1_000;

/** The HTTP headers and TLS options that authenticate requests to the API server. */
export interface Credentials {
  headers: OutgoingHttpHeaders;
  tls: Pick<ConnectionOptions, "ca" | "cert" | "key" | "servername" | "rejectUnauthorized">;
  proxyUrl?: string | undefined;
  /** SHA-256 of the other fields. When it changes, new requests use new connections. */
  digest: string;
}

export interface CredentialProvider {
  /** Returns the credentials, and refreshes them first if they're older than `REFRESH_INTERVAL_MS`. */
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
    // Don't suggest KUBECONFIG, which `inCluster: true` ignores.
    throw createClusterConfigError(
      `the service account's token ${tokenFile} does not exist. In a Pod, set automountServiceAccountToken: true ` +
        "in the Pod or the ServiceAccount. Outside of a Pod, pass --kubeconfig FILE to the CLI, or use " +
        `{ kubeconfig: FILE } as the configuration's cluster or as the options of connectCluster(). ${TEST_ADVICE}`,
    );
  }
  return {
    description: "the Pod's service account",
    // Fall back to `default`, because other tools that mount a token may omit this file.
    namespace: await readFile(join(folder, "namespace"), "utf8").catch(() => "default"),
    server: `https://${isIPv6(host) ? `[${host}]` : host}:${port}`,
    authenticate: async () => ({
      headers: { authorization: `Bearer ${await readToken(tokenFile)}` },
      ca: await readFile(join(folder, "ca.crt")),
    }),
  };
}

async function getCredentials(login: Login, ignoreCache = false): Promise<Credentials> {
  const { proxyUrl } = login;
  const authenticate = () => login.authenticate(ignoreCache);
  // Add a timeout, because reading a file can hang, as on a network drive.
  const options = await (login.hasExecPlugin
    ? authenticate()
    : withTimeout("the login", { timeoutMs: LOGIN_TIMEOUT_MS }, authenticate));
  // Without a default, the environment variable NODE_TLS_REJECT_UNAUTHORIZED could turn the check off.
  const { auth, ca, cert, key, servername, rejectUnauthorized = true } = options;
  const headers = { ...(options.headers as OutgoingHttpHeaders) };
  if (auth) headers["authorization"] = `Basic ${Buffer.from(auth).toString("base64")}`;
  const tls = { ca, cert, key, servername, rejectUnauthorized };
  // Throws if the certificate does not match its key, for example while the two files are being replaced.
  createSecureContext(tls);
  const fields = { headers, tls, proxyUrl };
  return { ...fields, digest: hash("sha256", JSON.stringify(fields)) };
}

/**
 * Gets the credentials of a login, and renews them. If a renewal fails, logs the error and continues with the previous
 * credentials.
 *
 * @param reopen - reads the kubeconfig again
 * @throws GatewrightError `GW_CLUSTER_CONFIG`
 */
export async function createCredentialProvider(
  login: Login,
  reopen: () => Promise<Login>,
  log: Logger,
): Promise<CredentialProvider> {
  const credentials = await getCredentials(login).catch((error: unknown) => {
    throw createClusterConfigError(`${login.description}: ${getErrorMessage(error)}`, error);
  });
  return new RenewingCredentials(credentials, login, reopen, log);
}

class RenewingCredentials implements CredentialProvider {
  readonly #reopen: () => Promise<Login>;
  readonly #log: Logger;
  readonly #warningFilter = createRepeatFilter();
  #credentials: Credentials;
  #login: Login;
  #readAt = performance.now();
  #queue = Promise.resolve();

  constructor(credentials: Credentials, login: Login, reopen: () => Promise<Login>, log: Logger) {
    this.#credentials = credentials;
    this.#login = login;
    this.#reopen = reopen;
    this.#log = log;
  }

  current(): Promise<Credentials> {
    return this.#enqueue(async () => {
      if (performance.now() - this.#readAt >= REFRESH_INTERVAL_MS) await this.#refresh({ wasRejected: false });
    });
  }

  renew(rejected: Credentials): Promise<Credentials> {
    return this.#enqueue(async () => {
      // Skip this if another call has refreshed the credentials, or tried to, since the rejected request got them.
      if (rejected === this.#credentials) await this.#refresh({ wasRejected: true });
    });
  }

  /** Runs tasks one at a time, so that concurrent calls share one refresh. Returns the resulting credentials. */
  async #enqueue(task: () => Promise<void>): Promise<Credentials> {
    this.#queue = this.#queue.then(task);
    await this.#queue;
    return this.#credentials;
  }

  /** Never rejects: after a failure, the previous credentials stay in use, and a repeated warning is logged once. */
  async #refresh({ wasRejected }: { wasRejected: boolean }): Promise<void> {
    try {
      const login = wasRejected ? await this.#reopen() : this.#login;
      this.#credentials = await getCredentials(login, wasRejected);
      this.#login = login;
      this.#warningFilter.reset();
    } catch (err) {
      const warning =
        `cannot refresh the credentials of ${this.#login.description}; ` +
        `continuing with the previous ones: ${getErrorMessage(err)}`;
      if (this.#warningFilter.shouldLog(warning)) this.#log.warn({ err }, warning);
      // `renew` compares by identity, so a copy stops other rejected calls from running the exec plugin again.
      this.#credentials = { ...this.#credentials };
    }
    this.#readAt = performance.now();
  }
}
