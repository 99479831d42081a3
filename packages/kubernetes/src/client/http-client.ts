import { isIP } from "node:net";
import { setTimeout as delay } from "node:timers/promises";
import { checkServerIdentity, type PeerCertificate } from "node:tls";
import { ClusterError } from "@gatewright/core";
import { buildConnector, type Dispatcher, Pool, ProxyAgent } from "undici";
import type { CredentialProvider, Credentials } from "./credentials.ts";
import { parseJson, toClusterError, unreachable } from "./errors.ts";
import { type ActiveTimeouts, abortable } from "./timeouts.ts";

/** An HTTP request to the API server, without credentials. */
export interface ApiRequest {
  method: "GET" | "POST" | "PUT" | "PATCH" | "DELETE";
  /** Path and query, relative to the API server's URL. */
  path: string;
  body?: string;
  /** @default application/json */
  contentType?: string;
  /** The pool whose connections the request uses. @default "leases" for Leases, else "calls" */
  traffic?: RequestClass;
  /** Called with each warning in the headers of a successful response. */
  onWarning?: ((text: string) => void) | undefined;
}

/** Sends HTTP requests to the API server with the current credentials. */
export interface HttpClient {
  /** Describes a request in messages, such as `GET https://…/api/v1/pods`. */
  describe(request: ApiRequest): string;
  /**
   * Resolves as soon as the headers of the response have arrived.
   *
   * @throws ClusterError if there is no response, or the signal's reason
   */
  send(request: ApiRequest, signal: AbortSignal): Promise<Dispatcher.ResponseData>;
}

const BROKEN_CONNECTION_CODES = new Set(["UND_ERR_SOCKET", "ECONNRESET", "EPIPE"]);

/**
 * Creates the client for HTTP requests to the API server. After a 401, the client renews its credentials and sends the
 * request again. If a connection breaks before the response, the client repeats a GET once.
 */
export function createHttpClient(url: string, credentials: CredentialProvider, pools: ConnectionPools): HttpClient {
  // The query is left out, because the token for the next page of a list is long.
  const describe = ({ method, path }: ApiRequest) => `${method} ${url}${path.split("?")[0]}`;
  const sendOnce = async (access: Credentials, request: ApiRequest, signal: AbortSignal) => {
    const { method, path, body, contentType = "application/json" } = request;
    const isLease = path.startsWith("/apis/coordination.k8s.io/");
    const { traffic = isLease ? "leases" : "calls" } = request;
    const { pathname, origin } = new URL(url);
    return await pools.of(access, traffic).request({
      origin,
      path: `${pathname === "/" ? "" : pathname}${path}`,
      method,
      signal,
      headers: {
        accept: "application/json",
        "user-agent": "gatewright",
        ...access.headers,
        ...(body !== undefined && { "content-type": contentType }),
      },
      ...(body !== undefined && { body }),
    });
  };
  const send = async (access: Credentials, request: ApiRequest, signal: AbortSignal) => {
    try {
      return await sendOnce(access, request, signal);
    } catch (error) {
      const { code } = error as NodeJS.ErrnoException;
      // For example, the API server can close an idle connection while a new request is sent.
      const canRetry = request.method === "GET" && code !== undefined && BROKEN_CONNECTION_CODES.has(code);
      if (!canRetry || signal.aborted) throw error;
      return await sendOnce(access, request, signal);
    }
  };
  return {
    describe,
    async send(request, signal) {
      try {
        const access = await abortable(credentials.current(), signal);
        const response = await send(access, request, signal);
        if (response.statusCode !== 401) return response;
        const renewed = await abortable(credentials.renew(access), signal);
        await response.body.dump();
        return await send(renewed, request, signal);
      } catch (error) {
        signal.throwIfAborted();
        throw unreachable(describe(request), error);
      }
    },
  };
}

/**
 * Kinds of requests to the API server. Each kind has its own connections, so slow requests of one kind do not delay the
 * others.
 */
export type RequestClass = "calls" | "leases" | "lists" | "watches";

/**
 * Maximum number of connections to the API server for each kind of request. If all connections are in use, further
 * requests wait.
 */
const CONNECTIONS: Readonly<Record<RequestClass, number | undefined>> = {
  calls: 8,
  // Leases have their own connections, so that requests of users cannot prevent the leader from renewing its Lease.
  leases: 2,
  // A list of all objects can take seconds, and reviews must not wait for it.
  lists: 4,
  // Each watch uses a connection for minutes.
  watches: undefined,
};

/** The open connections to the API server, in a separate pool for each kind of request. */
export interface ConnectionPools {
  of(access: Credentials, traffic: RequestClass): Dispatcher;
  /** Closes all connections immediately, including those in use. */
  destroy(): Promise<void>;
}

/**
 * Creates the pools of HTTP/1.1 connections to the API server. If the credentials change, new requests use new
 * connections. The old connections close after their last request.
 */
export function createConnectionPools(url: string): ConnectionPools {
  let key: string | undefined;
  const pools = new Map<RequestClass, Dispatcher>();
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
    of(access, traffic) {
      if (key !== access.key) retireAll();
      key = access.key;
      const known = pools.get(traffic);
      if (known !== undefined) return known;
      const pool = connect(url, access, destroyed.signal, CONNECTIONS[traffic]);
      pools.set(traffic, pool);
      return pool;
    },
    async destroy() {
      const destroying = [...retiring, ...pools.values()].map((pool) => pool.destroy());
      destroyed.abort();
      await Promise.all(destroying);
    },
  };
}

function connect(
  url: string,
  { tls, proxyUrl }: Credentials,
  destroyed: AbortSignal,
  connections: number | undefined,
): Dispatcher {
  const { servername = "" } = tls;
  const connectOptions = {
    ...tls,
    // A kubeconfig's `tls-server-name` can be an IP address, which Node 26 rejects as SNI.
    ...(isIP(servername) > 0 && {
      servername: "",
      checkServerIdentity: (_: string, certificate: PeerCertificate) => checkServerIdentity(servername, certificate),
    }),
    keepAlive: true,
    keepAliveInitialDelay: 30_000,
    timeout: 5_000,
  };
  // Without a signal, `destroy` would wait for connections that are being opened, up to their timeout. Node never removes
  // the listener of a socket from its signal, so a shared signal would keep all sockets in memory.
  const openSocket: buildConnector.connector = (target, callback) => {
    const opening = new AbortController();
    const abort = () => opening.abort();
    destroyed.addEventListener("abort", abort);
    buildConnector({ ...connectOptions, allowH2: false, signal: opening.signal })(target, (...result) => {
      destroyed.removeEventListener("abort", abort);
      callback(...result);
    });
  };
  const options = {
    // HTTP/2 would put calls and watches on one connection. A lost packet or a blocked stream would delay all of them.
    allowH2: false,
    // kube-apiserver closes idle connections after 90 s (IdleTimeout in its secure_serving.go).
    keepAliveTimeout: 60_000,
    // Each call has its own time limit.
    headersTimeout: 0,
    bodyTimeout: 0,
    ...(connections !== undefined && { connections }),
  };
  return proxyUrl === undefined
    ? new Pool(new URL(url).origin, { ...options, connect: openSocket })
    : new ProxyAgent({ ...options, uri: proxyUrl, requestTls: connectOptions, clientFactory: createProxyPool });
}

/** Creates the connections to a proxy. undici would send the proxy's IP address as SNI, which Node 26 rejects. */
function createProxyPool(origin: URL, options: object): Dispatcher {
  const { connect } = options as { connect: buildConnector.connector };
  // Without `servername`, the connector derives the SNI from the host, and omits it for an IP address.
  return new Pool(origin, { connect: (target, callback) => connect({ ...target, servername: "" }, callback) });
}

/** Reads the body of a successful response. Returns undefined if it is not JSON. */
export type BodyReader = (body: AsyncIterable<Buffer>) => Promise<unknown>;

/**
 * Sends a request to the API server and returns the JSON of the response. After HTTP 429, and for a GET also after 5xx,
 * sends the request again if the API server says when and the time limit allows it.
 *
 * @throws ClusterError, or the signal's reason
 */
export async function call(
  client: HttpClient,
  request: ApiRequest,
  { signal, endsAt }: ActiveTimeouts,
  read: BodyReader = async (body) => parseJson(await readText(body)),
): Promise<unknown> {
  const apiCall = client.describe(request);
  const tryToRead = async <T>(reading: Promise<T>): Promise<T> => {
    try {
      return await reading;
    } catch (error) {
      signal.throwIfAborted();
      throw unreachable(apiCall, error);
    }
  };
  for (;;) {
    const { statusCode, headers, body } = await client.send(request, signal);
    if (statusCode >= 200 && statusCode < 300) {
      for (const warning of [headers["warning"] ?? []].flat()) request.onWarning?.(warning);
      return toResponseBody(apiCall, statusCode, await tryToRead(read(body)));
    }
    const text = await tryToRead(readText(body));
    const error = toClusterError(apiCall, statusCode, text, headers["retry-after"]?.toString());
    // client-go also retries only if the API server says when.
    const untouched = statusCode === 429 || (statusCode >= 500 && request.method === "GET");
    const waitMs = (error.retryAfterSeconds ?? Infinity) * 1_000;
    if (!untouched || performance.now() + waitMs >= endsAt) throw error;
    await delay(waitMs, undefined, { signal });
  }
}

async function readText(body: AsyncIterable<Buffer>): Promise<string> {
  const chunks: Buffer[] = [];
  for await (const chunk of body) chunks.push(chunk);
  return Buffer.concat(chunks).toString("utf8");
}

function toResponseBody(apiCall: string, statusCode: number, response: unknown): unknown {
  if (typeof response === "object" && response !== null) return response;
  throw new ClusterError(
    `${apiCall}: ${statusCode}, but the response is not JSON: check that the URL is that of an API server`,
    { status: statusCode, reason: "InternalError" },
  );
}
