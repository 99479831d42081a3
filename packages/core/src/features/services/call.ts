/** Turns the arguments of a plugin into a call. No error quotes them, because they can have users' text or a key. */
import { GatewrightError } from "../../diagnostics/errors.ts";
import { describeUnknownKey } from "../../plugin/config/validate-schema.ts";
import type { JsonOptions } from "../../plugin/service-types.ts";

/** A request to a service, without the credentials. */
export interface Call {
  readonly method: string;
  readonly url: URL;
  /** The names are in lower case. */
  readonly headers: Readonly<Record<string, string>>;
  readonly body: string | Uint8Array | undefined;
  readonly readOnly: boolean;
}

const JSON_OPTIONS = ["method", "headers", "query", "body", "schema", "acceptStatuses", "cacheSeconds", "readOnly"];

/** A plugin can't set these. For example, Node.js would verify the service's certificate against `host`. */
const TRANSPORT_HEADERS = new Set(["host", "connection", "content-length", "transfer-encoding", "accept-encoding"]);

export function toJsonCall(base: string, path: string, options: JsonOptions<unknown>): Call {
  // A misspelled `schema` would accept any answer.
  for (const key in options) {
    if (JSON_OPTIONS.includes(key)) continue;
    throw invalid(`the options of json() have the ${describeUnknownKey(key, JSON_OPTIONS)}`);
  }
  const { body, query = {}, cacheSeconds = 0 } = options;
  const method = options.method?.toUpperCase() ?? (body === undefined ? "GET" : "POST");
  const { readOnly = isSafe(method) } = options;
  if (body !== undefined && isSafe(method)) throw invalid(`${method} can't have a body: use POST with readOnly: true`);
  if (Symbol.iterator in Object(query)) throw invalid("query must be a plain object");
  if (!(cacheSeconds >= 0)) throw invalid("cacheSeconds must be a number of 0 or more");
  if (cacheSeconds > 0 && !readOnly) throw invalid("cacheSeconds needs readOnly: true");
  // A whole URL, such as that of the next page, keeps its query.
  if (/^\/.*[?#]/s.test(path)) throw invalid("the path has ? or #: use query, and encodeURIComponent() for segments");
  const url = resolveUrl(base, path, formatQuery(query));
  const headers: Record<string, string> = { accept: "application/json" };
  if (body !== undefined) headers["content-type"] = "application/json";
  if (options.headers !== undefined) Object.assign(headers, toHeaders(options.headers));
  return { method, url, headers, body: JSON.stringify(body), readOnly };
}

/** Returns the call of `fetch` without its body, and the request from which to read that. */
export function toFetchCall(
  base: string,
  input: string | URL | Request,
  init: RequestInit & { readOnly?: boolean },
): { call: Omit<Call, "body">; request: Request } {
  const isRequest = input instanceof Request;
  const url = resolveUrl(base, isRequest ? input.url : String(input));
  const headers = init.headers && toHeaders(init.headers);
  const request = new Request(isRequest ? input : url, { ...init, ...(headers && { headers }) });
  const method = request.method.toUpperCase();
  const { readOnly = isSafe(method) } = init;
  return { call: { method, url, headers: toHeaders(request.headers), readOnly }, request };
}

/** `url.searchParams` would be slower, and would rewrite the query of a whole URL, which can be signed. */
function formatQuery(query: NonNullable<JsonOptions["query"]>): string {
  let text = "";
  for (const [key, values = []] of Object.entries(query)) {
    for (const value of Array.isArray(values) ? values : [values])
      text += `${text && "&"}${encode(key)}=${encode(value)}`;
  }
  return text;
}

function encode(value: unknown): string {
  return encodeURIComponent(String(value).toWellFormed());
}

function isSafe(method: string): boolean {
  return method === "GET" || method === "HEAD";
}

function toHeaders(init: NonNullable<RequestInit["headers"]>): Record<string, string> {
  try {
    return Object.fromEntries([...new Headers(init)].filter(([name]) => !TRANSPORT_HEADERS.has(name)));
  } catch {
    // The error of `Headers` quotes the value.
    throw invalid("a header has an invalid name or value, such as one with a line break");
  }
}

/** Appends a path to the base URL, or accepts a URL below it. */
function resolveUrl(base: string, input: string, query = ""): URL {
  const [target = "", rawPath = ""] = /^([^?#]*)(?:\?[^#]*)?/.exec(input) ?? [];
  // Many servers decode a path before they remove its dots, and some ignore what follows a semicolon.
  const path = rawPath.trim().replaceAll(/%(?:2e|2f|3b|5c)/gi, decodeURIComponent);
  if (/[/\\]\.\.?(?:[/\\;]|$)|^\/[/\\]|\p{Cc}/u.test(path)) {
    throw invalid("the path has the segment . or .., has a control character, or starts with //: deny such text first");
  }
  const withQuery = query === "" ? target : `${target}${target === rawPath ? "?" : "&"}${query}`;
  const url = URL.parse(input.startsWith("/") ? base + withQuery : withQuery);
  // `href` has any user name before the host, so such a URL doesn't match.
  if (url?.href.startsWith(base) && /^(?:[/?]|$)/.test(url.href.slice(base.length))) return url;
  throw invalid("the path must start with /, or with the url of the service");
}

function invalid(message: string): Error {
  return new GatewrightError("GW_INVALID_ARGUMENT", message);
}
