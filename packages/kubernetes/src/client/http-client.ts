import { text as readText } from "node:stream/consumers";
import { setTimeout as delay } from "node:timers/promises";
import { ClusterError } from "@gatewright/core";
import { abortable } from "@gatewright/core/cluster";
import type { Dispatcher } from "undici";
import type { ConnectionPools, RequestClass } from "./connection-pools.ts";
import type { CredentialProvider, Credentials } from "./credentials.ts";
import { toClusterError, toUnreachableError } from "./errors.ts";
import { parseObjects } from "./parse-objects.ts";
import type { Deadline } from "./timeouts.ts";

/** An HTTP request to the API server, without credentials. */
export interface ApiRequest {
  method: "GET" | "POST" | "PUT" | "PATCH" | "DELETE";
  /** Path and query, relative to the API server's URL. */
  path: string;
  body?: string;
  /** @default application/json */
  contentType?: string;
  /** The pool whose connections the request uses. @default "leases" for Leases, else "calls" */
  requestClass?: RequestClass;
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
export function createHttpClient(url: string, provider: CredentialProvider, pools: ConnectionPools): HttpClient {
  // The query is left out, because the token for the next page of a list is long.
  const describe = ({ method, path }: ApiRequest) => `${method} ${url}${path.split("?")[0]}`;
  const sendOnce = async (credentials: Credentials, request: ApiRequest, signal: AbortSignal) => {
    const { method, path, body, contentType = "application/json" } = request;
    const isLease = path.startsWith("/apis/coordination.k8s.io/");
    const { requestClass = isLease ? "leases" : "calls" } = request;
    // The URL can have a path prefix, for example if the API server is behind a proxy.
    const { pathname, origin } = new URL(url);
    return await pools.get(credentials, requestClass).request({
      origin,
      path: `${pathname === "/" ? "" : pathname}${path}`,
      method,
      signal,
      headers: {
        accept: "application/json",
        "user-agent": "gatewright",
        ...credentials.headers,
        ...(body !== undefined && { "content-type": contentType }),
      },
      ...(body !== undefined && { body }),
      // Otherwise, undici closes the connection after a DELETE with a body, and each deletion needs a TLS handshake.
      ...(method === "DELETE" && { reset: false }),
    });
  };
  const sendWithRetry = async (credentials: Credentials, request: ApiRequest, signal: AbortSignal) => {
    try {
      return await sendOnce(credentials, request, signal);
    } catch (error) {
      const { code } = error as NodeJS.ErrnoException;
      // Retry a GET on a broken connection: the API server may close an idle one just as a request is sent.
      const canRetry = request.method === "GET" && code !== undefined && BROKEN_CONNECTION_CODES.has(code);
      if (!canRetry || signal.aborted) throw error;
      return await sendOnce(credentials, request, signal);
    }
  };
  return {
    describe,
    async send(request, signal) {
      try {
        const credentials = await abortable(provider.current(), signal);
        const response = await sendWithRetry(credentials, request, signal);
        if (response.statusCode !== 401) return response;
        const renewed = await abortable(provider.renew(credentials), signal);
        // Discard the body of the 401, which frees its connection.
        await response.body.dump();
        return await sendWithRetry(renewed, request, signal);
      } catch (error) {
        signal.throwIfAborted();
        throw toUnreachableError(describe(request), error);
      }
    },
  };
}

/** Reads the body of a successful response. Returns undefined if it is not JSON. */
export type BodyReader = (body: AsyncIterable<Buffer>) => Promise<unknown>;

/**
 * Sends a request to the API server and returns the JSON of the response. Retries after a 429, or a 5xx for a GET, if
 * the response has a Retry-After delay that ends before the deadline.
 *
 * @throws ClusterError, or the signal's reason
 */
export async function requestJson(
  client: HttpClient,
  request: ApiRequest,
  { signal, endsAt }: Deadline,
  read: BodyReader = async (body) => parseObjects(await readText(body)),
): Promise<unknown> {
  const apiCall = client.describe(request);
  const mapReadErrors = async <T>(reading: Promise<T>): Promise<T> => {
    try {
      return await reading;
    } catch (error) {
      signal.throwIfAborted();
      throw toUnreachableError(apiCall, error);
    }
  };
  for (;;) {
    const { statusCode, headers, body } = await client.send(request, signal);
    if (statusCode >= 200 && statusCode < 300) {
      for (const warning of [headers["warning"] ?? []].flat()) request.onWarning?.(warning);
      return requireJsonObject(apiCall, statusCode, await mapReadErrors(read(body)));
    }
    const text = await mapReadErrors(readText(body));
    const error = toClusterError(apiCall, statusCode, text, headers["retry-after"]?.toString());
    const isSafeToRetry = statusCode === 429 || (statusCode >= 500 && request.method === "GET");
    // Like client-go, retry only if the API server specifies a delay.
    const waitMs = (error.retryAfterSeconds ?? Infinity) * 1_000;
    if (!isSafeToRetry || performance.now() + waitMs >= endsAt) throw error;
    await delay(waitMs, undefined, { signal });
  }
}

function requireJsonObject(apiCall: string, statusCode: number, parsed: unknown): object {
  if (typeof parsed === "object" && parsed !== null) return parsed;
  throw new ClusterError(
    `${apiCall}: ${statusCode}, but the response is not JSON: check that the URL is that of an API server`,
    { status: statusCode, reason: "InternalError" },
  );
}
