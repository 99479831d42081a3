/** Handles requests from the page. All input is parsed here, so that the page can end work that takes too long. */
import { type SandboxResponse, NEEDS_LIBRARIES, type SandboxRequest } from "../messages.ts";
import { loadLibraries, needsLibraries } from "./late-libraries.ts";
import { captureConsole, takeLogs } from "./logs.ts";
import { toIssues } from "./issues.ts";
import { reviewState } from "./review-state.ts";

// Browsers have this function only for secure origins, and the sandbox has no origin.
crypto.randomUUID ??= () =>
  "xxxxxxxx-xxxx-4xxx-8xxx-xxxxxxxxxxxx".replaceAll("x", () => Math.floor(Math.random() * 16).toString(16)) as never;

captureConsole();

// The Content-Security-Policy blocks each request, and the browser's error does not say why.
const { fetch: blockedFetch } = globalThis;
globalThis.fetch = (...args) => {
  // Only an error from before the request has the plugin's line in its stack.
  const error = new TypeError("fetch failed: the playground has no network");
  return blockedFetch(...args).catch(() => Promise.reject(error));
};

addEventListener("message", ({ data, ports: [port] }: MessageEvent<SandboxRequest>) => {
  if (data.libraries !== undefined) loadLibraries(data.libraries);
  void reviewState(data.state)
    .catch((error): SandboxResponse => ({ issues: toIssues("review", error), objects: [], notes: [] }))
    .then((response) => {
      const text = JSON.stringify({ ...response, logs: takeLogs() });
      port?.postMessage(needsLibraries() ? NEEDS_LIBRARIES : text, []);
    });
});
