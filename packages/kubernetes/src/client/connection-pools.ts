import "../load-undici.ts";
import { isIP } from "node:net";
import { type ConnectionOptions, checkServerIdentity, getCACertificates } from "node:tls";
import { buildConnector, type Dispatcher, Pool, ProxyAgent } from "undici";
import type { Credentials } from "./credentials.ts";

/**
 * Kinds of requests to the API server. Each kind has its own connections, so slow requests of one kind do not delay the
 * others. `calls` is for everything that isn't in another class, such as getting or writing a single object.
 */
export type RequestClass = "calls" | "leases" | "lists" | "watches";

/**
 * Maximum number of connections to the API server for each kind of request. If all connections are in use, further
 * requests wait.
 */
const MAX_CONNECTIONS: Readonly<Record<RequestClass, number | undefined>> = {
  calls: 8,
  // Leases have their own connections, so that requests of users cannot prevent the leader from renewing its Lease.
  leases: 2,
  // A list of all objects can take seconds, and reviews must not wait for it.
  lists: 4,
  // Unlimited, because each watch holds a connection for minutes.
  watches: undefined,
};

const CONNECT_TIMEOUT_MS = 5_000;
/** Stays below the 90 s after which kube-apiserver closes idle connections (IdleTimeout in its secure_serving.go). */
const IDLE_TIMEOUT_MS = 60_000;
const TCP_KEEP_ALIVE_DELAY_MS = 30_000;

/** The open connections to the API server, in a separate pool for each kind of request. */
export interface ConnectionPools {
  get(credentials: Credentials, requestClass: RequestClass): Dispatcher;
  /** Closes all connections immediately, including those in use. */
  destroy(): Promise<void>;
}

/**
 * Creates the pools of HTTP/1.1 connections to the API server. If the credentials change, new requests use new
 * connections. The old connections close after their last request.
 */
export function createConnectionPools(url: string): ConnectionPools {
  let credentialsDigest: string | undefined;
  const pools = new Map<RequestClass, Dispatcher>();
  // Pools with outdated credentials that are still finishing their requests.
  const retiring = new Set<Dispatcher>();
  const destroyed = new AbortController();

  const retireAll = () => {
    for (const pool of pools.values()) {
      retiring.add(pool);
      const forget = () => retiring.delete(pool);
      pool.close().then(forget, forget);
    }
    pools.clear();
  };
  return {
    get(credentials, requestClass) {
      if (credentialsDigest !== credentials.digest) retireAll();
      credentialsDigest = credentials.digest;
      const existing = pools.get(requestClass);
      if (existing !== undefined) return existing;
      const pool = createPool(url, credentials, destroyed.signal, MAX_CONNECTIONS[requestClass]);
      pools.set(requestClass, pool);
      return pool;
    },
    async destroy() {
      const destroying = [...retiring, ...pools.values()].map((pool) => pool.destroy());
      destroyed.abort();
      await Promise.all(destroying);
    },
  };
}

/** Returns the options with which Node verifies the server at `url` as kubectl does. */
export function toTlsOptions(url: string, tls: Credentials["tls"]): Omit<ConnectionOptions, "port" | "timeout"> {
  // `hostname` keeps the brackets around an IPv6 address.
  const name = tls.servername || new URL(url).hostname.replace(/^\[|\]$/g, "");
  return {
    ...tls,
    // Go trusts every certificate in a CA file. Without this option, OpenSSL trusts only self-signed ones, and the CA
    // of a cluster is often an intermediate.
    allowPartialTrustChain: true,
    // Without a CA, Go uses those of the operating system, where companies install their own.
    ...(!tls.ca && tls.rejectUnauthorized && { ca: [...getCACertificates("default"), ...getCACertificates("system")] }),
    // Node 26 rejects an IP address as SNI.
    servername: isIP(name) > 0 ? "" : name,
    // Without SNI, Node would verify the name of a SOCKS proxy instead.
    checkServerIdentity: (_, certificate) => checkServerIdentity(name, certificate),
  };
}

function createPool(
  url: string,
  { tls, proxyUrl }: Credentials,
  destroyed: AbortSignal,
  connections: number | undefined,
): Dispatcher {
  const connectOptions = {
    ...toTlsOptions(url, tls),
    keepAlive: true,
    keepAliveInitialDelay: TCP_KEEP_ALIVE_DELAY_MS,
    timeout: CONNECT_TIMEOUT_MS,
  };
  // Abort pending connection attempts, or `destroy` would wait for their timeout. Each socket gets its own signal,
  // because Node never removes a socket's listener, so a shared signal would keep all sockets in memory.
  const openSocket: buildConnector.connector = (target, callback) => {
    const opening = new AbortController();
    const abort = () => opening.abort();
    destroyed.addEventListener("abort", abort);
    buildConnector({ ...connectOptions, allowH2: false, signal: opening.signal })(target, (...result) => {
      destroyed.removeEventListener("abort", abort);
      callback(...result);
    });
  };
  const poolOptions = {
    // HTTP/2 would put calls and watches on one connection. A lost packet or a blocked stream would delay all of them.
    allowH2: false,
    keepAliveTimeout: IDLE_TIMEOUT_MS,
    // Disabled, because each call has its own timeout.
    headersTimeout: 0,
    bodyTimeout: 0,
    ...(connections !== undefined && { connections }),
  };
  if (proxyUrl === undefined) return new Pool(new URL(url).origin, { ...poolOptions, connect: openSocket });
  // With a SOCKS proxy, undici replaces an empty SNI with the IP address. Verification doesn't use the placeholder.
  const needsPlaceholder = proxyUrl.startsWith("socks5:") && connectOptions.servername === "";
  return new ProxyAgent({
    ...poolOptions,
    uri: proxyUrl,
    requestTls: { ...connectOptions, ...(needsPlaceholder && { servername: "kubernetes.invalid" }) },
    // kubectl verifies an HTTPS proxy with the cluster's CA. For a SOCKS proxy, this option would turn on TLS.
    ...(proxyUrl.startsWith("https:") && { proxyTls: toTlsOptions(proxyUrl, { ...tls, servername: undefined }) }),
    clientFactory: createProxyPool,
  });
}

/** Creates the connections to a proxy. undici would send the proxy's IP address as SNI, which Node 26 rejects. */
function createProxyPool(origin: URL, options: object): Dispatcher {
  const { connect } = options as { connect: buildConnector.connector };
  // Without `servername`, the connector derives the SNI from the host, and omits it for an IP address.
  return new Pool(origin, { connect: (target, callback) => connect({ ...target, servername: "" }, callback) });
}
