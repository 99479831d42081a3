import type { InspectorEvent } from "../../src/protocol/api.ts";
import type { ConnectionEvent } from "./model.ts";

export type ConnectionStatus = "connecting" | "connected" | "lost" | "unauthorized";

const TOKEN_KEY = "token";

/** Reconnect after this long without data, because a port forward can hang silently. `alive` arrives every 15 s. */
const IDLE_TIMEOUT_MS = 40_000;
const RECONNECT_DELAY_MS = 1000;

/** Events are batched for this long, so that a burst of reviews causes only one render. */
const BATCH_MS = 100;

class UnauthorizedError extends Error {}

let token = "";

/** Moves the token from the fragment of the URL to the storage of this tab. */
export function saveToken(): void {
  token = new URLSearchParams(location.hash.slice(1)).get(TOKEN_KEY) ?? "";
  try {
    token ||= sessionStorage.getItem(TOKEN_KEY) ?? "";
    sessionStorage.setItem(TOKEN_KEY, token);
    history.replaceState(null, "", location.pathname);
  } catch {
    // The storage is full or blocked, so the token stays in the URL for the next reload.
  }
}

function send(path: string, init: RequestInit = {}): Promise<Response> {
  const authorization = `Bearer ${token}`;
  return fetch(path, { ...init, headers: { authorization, "content-type": "application/json" } });
}

/**
 * Sends a request to the API of the inspector.
 *
 * @throws Error with the server's message
 */
export async function post<Result>(path: string, body: object): Promise<Result> {
  const response = await send(path, { method: "POST", body: JSON.stringify(body) }).catch(() => {
    throw new Error("The server is not responding. Check that it's running and try again.");
  });
  if (response.ok) return (await response.json()) as Result;
  const message = await response.text();
  throw new Error(message.trim() || `The server responded with status ${response.status}.`);
}

/**
 * Reads the events of one connection. Returns or throws when the connection ends or can't be opened.
 *
 * @throws UnauthorizedError if the server rejects the token
 */
async function readEvents(onEvent: (event: ConnectionEvent) => void): Promise<void> {
  const idleTimeout = new AbortController();
  let timer = setTimeout(() => idleTimeout.abort(), IDLE_TIMEOUT_MS);
  try {
    const response = await send("api/events", { signal: idleTimeout.signal });
    if (response.status === 401 || response.status === 403) throw new UnauthorizedError();
    if (!response.ok || response.body === null) return;
    onEvent({ type: "connected" });
    let partialLine = "";
    for await (const text of response.body.pipeThrough(new TextDecoderStream())) {
      clearTimeout(timer);
      timer = setTimeout(() => idleTimeout.abort(), IDLE_TIMEOUT_MS);
      const lines = (partialLine + text).split("\n");
      partialLine = lines.pop() ?? "";
      for (const line of lines) if (line !== "") onEvent(JSON.parse(line) as InspectorEvent);
    }
  } finally {
    clearTimeout(timer);
  }
}

/** Reads events until the server rejects the token. Reconnects whenever the connection is lost. */
export async function followEvents(
  onEvents: (events: readonly ConnectionEvent[]) => void,
  onStatus: (status: ConnectionStatus) => void,
): Promise<void> {
  let batch: ConnectionEvent[] = [];
  const flush = () => {
    onEvents(batch);
    batch = [];
  };
  for (;;) {
    try {
      await readEvents((event) => {
        if (event.type === "connected") onStatus("connected");
        if (batch.length === 0) setTimeout(flush, BATCH_MS);
        batch.push(event);
      });
    } catch (error) {
      if (error instanceof UnauthorizedError) return onStatus("unauthorized");
      // Any other error counts as a lost connection.
    }
    onStatus("lost");
    await new Promise((resolve) => setTimeout(resolve, RECONNECT_DELAY_MS));
  }
}
