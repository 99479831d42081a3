import { findProxy, importUndici, normalizeProxyUrl } from "@gatewright/kubernetes/proxy";

/** How long a host can take to respond, and then to send each megabyte. */
const TIMEOUT_SECONDS = 15;
const MAX_RETRIES = 2;
const MAX_REDIRECTS = 20;

/** The codes with which Node.js and undici report a connection that was established, and then lost. */
const DROPPED_CONNECTION_CODES = [
  "ECONNRESET",
  "ECONNABORTED",
  "EPIPE",
  "ERR_HTTP2_STREAM_ERROR",
  "UND_ERR_SOCKET",
  "UND_ERR_RES_CONTENT_LENGTH_MISMATCH",
];

export interface DownloadOptions {
  readonly log: (line: string) => void;
  /** Read for `HTTPS_PROXY`, `HTTP_PROXY` and `NO_PROXY`. */
  readonly env: NodeJS.ProcessEnv;
}

/** Reads a response's body. It's aborted unless it calls `onProgress` every 15 s. */
type BodyReader<T> = (response: Response, onProgress: () => void) => Promise<T>;

/**
 * Requests a URL, and returns the result of `read`. Starts over twice after a dropped connection, but after no other
 * failure, so that a machine without internet access quickly moves on to another source.
 */
export async function fetchFile<T>(url: string, { log, env }: DownloadOptions, read: BodyReader<T>): Promise<T> {
  for (let retries = 0; ; retries++) {
    try {
      return await fetchOnce(new URL(url), env, read);
    } catch (error) {
      const isDropped = listCauses(error).some(({ code = "" }) => DROPPED_CONNECTION_CODES.includes(code));
      if (!isDropped || retries === MAX_RETRIES) throw error;
      log(`  ${(error as Error).message}; retrying`);
    }
  }
}

async function fetchOnce<T>(url: URL, env: NodeJS.ProcessEnv, read: BodyReader<T>, redirects = 0): Promise<T> {
  const configuredProxy = findProxy(url, env);
  const proxy = configuredProxy === undefined ? undefined : normalizeProxyUrl(configuredProxy);
  const controller = new AbortController();
  let problem = "no response";
  const abort = () => controller.abort(new Error(`${problem} in ${TIMEOUT_SECONDS} s`));
  const timer = setTimeout(abort, TIMEOUT_SECONDS * 1_000);
  // Follow redirects here, because `NO_PROXY` can apply to only one of the hosts.
  const init = { signal: controller.signal, redirect: "manual" } as const;
  let agent: { destroy(): Promise<void> } | undefined;
  let location: string | null;
  try {
    let response: Response;
    if (proxy === undefined) {
      response = await fetch(url, init);
    } else {
      const undici = await importUndici();
      const dispatcher = new undici.ProxyAgent(proxy);
      agent = dispatcher;
      response = await undici.fetch(url, { ...init, dispatcher });
    }
    if (response.ok) {
      problem = "less than 1 MB";
      timer.refresh();
      return await read(response, () => timer.refresh());
    }
    await response.body?.cancel();
    location = response.status < 400 && redirects < MAX_REDIRECTS ? response.headers.get("location") : null;
    if (location === null) throw new Error(`${response.status} ${response.statusText}`);
  } catch (cause) {
    // `fetch` throws only "fetch failed", and has the actual network error as its cause.
    const reason = listCauses(controller.signal.reason ?? cause).findLast(({ message, code }) => message || code);
    // Leave out the password. `URL` would take it for the port if it has digits before an unescaped slash.
    const route = proxy === undefined ? "" : `, through the proxy ${proxy.replace(/^.*(?:@|:\/\/)/s, "")}`;
    throw new Error(`${url.origin}${url.pathname}${route}: ${reason?.message || reason?.code}`, { cause });
  } finally {
    clearTimeout(timer);
    await agent?.destroy();
  }
  return fetchOnce(new URL(location, url), env, read, redirects + 1);
}

function listCauses(error: unknown): NodeJS.ErrnoException[] {
  // Not `instanceof`, because Jest runs this code in another realm than `fetch`.
  return typeof error === "object" && error !== null ? [error as Error, ...listCauses((error as Error).cause)] : [];
}
