/** The order of the folders of core. Other packages need no list: see `import-rules.ts`. */

/**
 * The folders of `packages/core/src`, from the outermost to the innermost. A file may import from its own folder and
 * from the folders after it.
 */
export const coreFolders = [
  "entries",
  "server",
  "self-test",
  "rollout",
  "http",
  "limits",
  "tls",
  "pipeline",
  "layers",
  "watchdog",
  "runtime",
  "reconcile",
  "admission",
  "conversion",
  "webhook",
  "plugin",
  "cluster",
  "metrics",
  "k8s",
  "json",
] as const;

/** The folders of core that contain the admission logic and the plugin API. Their code also runs in browsers. */
export const reviewFolders = ["admission", "conversion", "webhook", "plugin", "k8s", "json"] as const;
