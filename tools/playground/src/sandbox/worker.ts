/** Handles requests from the page. All input is parsed here, so that the page can end work that takes too long. */
import { NEEDS_LIBRARIES, type SandboxRequest, type SandboxResponse } from "../messages.ts";
import { toIssues } from "./issues.ts";
import { loadLibraries, needsLibraries } from "./late-libraries.ts";
import { captureConsole, takeLogs } from "./logs.ts";
import { reviewState } from "./review-state.ts";

// Polyfill randomUUID, which browsers provide only in secure contexts. The sandbox has an opaque origin.
crypto.randomUUID ??= () =>
  "xxxxxxxx-xxxx-4xxx-8xxx-xxxxxxxxxxxx".replaceAll("x", () => Math.floor(Math.random() * 16).toString(16)) as never;

captureConsole();

// The Content-Security-Policy blocks every request. Replace the browser's error, which doesn't say why.
const { fetch: blockedFetch } = globalThis;
globalThis.fetch = (...args) => {
  // Create the error synchronously, so that its stack includes the plugin's line.
  const error = new TypeError("fetch failed: the playground has no network");
  return blockedFetch(...args).catch(() => Promise.reject(error));
};

addEventListener("message", ({ data, ports: [port] }: MessageEvent<SandboxRequest>) => {
  if (data.libraries !== undefined) loadLibraries(data.libraries);
  void reviewState(data.state, data.serverName)
    .catch((error): SandboxResponse => ({ issues: toIssues("review", error), objects: [], notes: [] }))
    .then((response) => {
      const text = JSON.stringify({ ...response, logs: takeLogs() });
      port?.postMessage(needsLibraries() ? NEEDS_LIBRARIES : text, []);
    });
});
