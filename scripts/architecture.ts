/**
 * The imports that the packages may have. `scripts/check-imports.ts` checks every source file against this file.
 * `docs/architecture.md` describes the parts.
 */

/**
 * The folders of `packages/core/src`, from the outermost to the innermost. A file may import from its own folder and
 * from the folders after it. Circular imports are not allowed.
 */
export const coreFolders = [
  "entries",
  "server",
  "http",
  "tls",
  "pipeline",
  "reconcile",
  "admission",
  "webhook",
  "plugin",
  "cluster",
  "patch",
  "metrics",
  "k8s",
] as const;

/** The folders of core with the review and the plugin interface. They also run in browsers. */
export const reviewFolders = ["admission", "webhook", "plugin", "patch", "k8s"] as const;

/**
 * The packages of this workspace that the source of a package may import, by name and never by path.
 * Tests may import any package. The check fails for a package that is not listed.
 */
export const packageImports: Readonly<Record<string, readonly string[]>> = {
  "kubernetes-types": [],
  core: ["kubernetes-types"],
  kubernetes: ["core"],
  testing: ["core", "kubernetes", "kubernetes-types", "simulator"],
  doctor: ["core", "kubernetes"],
  inspector: ["core"],
  cli: ["core", "doctor", "inspector", "kubernetes", "policies", "testing"],
  playground: ["cli", "core", "doctor", "inspector", "kubernetes"],
  "create-gatewright": [],
  policies: ["core"],
  "plugin-run-as-nonroot": ["core"],
  "plugin-namespace-tenancy": ["core"],
  "plugin-etcd-leader-guard": ["core"],
  "plugin-namespace-quota": ["core"],
  "plugin-image-signatures": ["core"],
};
