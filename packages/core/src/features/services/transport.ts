import http, { type ClientRequest, type IncomingMessage } from "node:http";
import https from "node:https";
import type { SecureContext } from "node:tls";
import { urlToHttpOptions } from "node:url";
import { ServiceError } from "../../diagnostics/errors.ts";
import type { ServiceMock, ServiceSettings } from "../../plugin/service-types.ts";
import type { Call } from "./call.ts";
import { type Credentials, createCredentialReader } from "./credentials.ts";

export interface Answer {
  readonly status: number;
  /** Alternating names and values. */
  readonly rawHeaders: readonly string[];
  readonly body: Buffer<ArrayBuffer>;
  /** The header `Content-Encoding`. */
  readonly encoding?: string | undefined;
}

/** Work that a caller can give up on. That's much cheaper than an `AbortSignal` for each call. */
export interface Pending<T> {
  readonly result: Promise<T>;
  cancel(): void;
}

export interface Transport {
  /** Sends one request, and reads the whole answer. */
  send(call: Call): Pending<Answer>;
  close(): void;
}

/** Some APIs reject a request without a user agent. Without `accept-encoding`, a service may compress its answer. */
const DEFAULT_HEADERS = { "user-agent": "gatewright", "accept-encoding": "identity" };

const MAX_ANSWER_MIB = 16;

/** Below the 5 s after which many servers close an idle connection. */
const IDLE_MS = 4_000;

/** A proxy can't reach a Service or a port-forward. */
const LOCAL_HOST = /\.svc(?:\.cluster\.local)?\.?$|^(?:localhost|127\.[\d.]+|\[::1\])$/;

/** Node's own advice for these codes is a flag that `caFile` overrides. */
const UNKNOWN_CA = /^UNABLE_TO_(?:VERIFY_LEAF|GET_ISSUER)|SELF_SIGNED/;

/** Creates a transport that always connects to the host in `settings`, whatever the URL of a call says. */
export function createHttpTransport(name: string, settings: ServiceSettings): Transport {
  const base = new URL(settings.url);
  const { hostname, port } = urlToHttpOptions(base);
  const protocol = base.protocol === "https:" ? https : http;
  // A proxy could read the token in plain HTTP.
  const proxyEnv = protocol === https && !LOCAL_HOST.test(base.hostname) ? process.env : {};
  const readCredentials = createCredentialReader(settings);
  let pool: { agent: http.Agent; secureContext: SecureContext } | undefined;

  function connect(): Credentials & { agent: http.Agent } {
    try {
      const { headers, secureContext } = readCredentials();
      // A replaced agent finishes its calls, and its connections then time out.
      if (pool?.secureContext !== secureContext) {
        const agent = new protocol.Agent({ keepAlive: true, timeout: IDLE_MS, proxyEnv, secureContext });
        pool = { agent, secureContext };
      }
      return { headers, secureContext, agent: pool.agent };
    } catch (cause) {
      throw new ServiceError(name, "has a missing or malformed token or certificate", { cause });
    }
  }

  return {
    send(call) {
      const { method, url, body } = call;
      const { agent, headers: token } = connect();
      const headers: http.OutgoingHttpHeaders = { ...DEFAULT_HEADERS, ...call.headers, ...token };
      // Node.js sets no length for the body of a DELETE, which the service would then read as another request.
      if (body !== undefined) headers["content-length"] = Buffer.byteLength(body);
      const request = protocol.request({ hostname, port, method, path: url.pathname + url.search, headers, agent });
      return { result: readAnswer(name, request.end(body)), cancel: () => request.destroy() };
    },
    close: () => pool?.agent.destroy(),
  };
}

function readAnswer(name: string, request: ClientRequest): Promise<Answer> {
  const { promise, resolve, reject } = Promise.withResolvers<Answer>();
  const onError = ({ code = "no answer", message }: NodeJS.ErrnoException): void => {
    // Keep only the message, without a proxy's password. The error's fields can have the bytes that the service sent.
    const reason = message.replaceAll(/\/\/[^\s/]*@/g, "//") || code;
    const cause = new Error(UNKNOWN_CA.test(code) ? "the certificate's CA isn't trusted: put it in caFile" : reason);
    reject(new ServiceError(name, `cannot be reached (${code})`, { cause, isOutage: true }));
  };
  request.on("error", onError).on("response", (response: IncomingMessage) => {
    const { statusCode: status = 0, rawHeaders } = response;
    const encoding = response.headers["content-encoding"];
    const chunks: Buffer[] = [];
    let size = 0;
    response
      .on("error", onError)
      .on("end", () => resolve({ status, rawHeaders, encoding, body: Buffer.concat(chunks, size) }));
    response.on("data", (chunk: Buffer) => {
      chunks.push(chunk);
      size += chunk.length;
      if (size <= MAX_ANSWER_MIB * 2 ** 20) return;
      reject(new ServiceError(name, `sent over ${MAX_ANSWER_MIB} MiB`, { status }));
      request.destroy();
    });
  });
  return promise;
}

/** Lets a function answer. What it throws reaches the plugin unchanged, so that a failed assertion isn't an outage. */
export function createMockTransport(name: string, mock: ServiceMock): Transport {
  async function ask({ method, url, headers, body }: Call, signal: AbortSignal): Promise<Answer> {
    const result = await mock(new Request(url, { method, headers, body: body ?? null, signal }));
    const response = result instanceof Response ? result : Response.json(result ?? null);
    if (response.type === "error") throw new ServiceError(name, "cannot be reached", { isOutage: true });
    // Read a copy, because a mock may return one `Response` for many calls.
    const bytes = await response.clone().arrayBuffer();
    return { status: response.status, rawHeaders: [...response.headers].flat(), body: Buffer.from(bytes) };
  }
  return {
    send(call) {
      const controller = new AbortController();
      return { result: ask(call, controller.signal), cancel: () => controller.abort() };
    },
    close() {},
  };
}
