import type { PatchOperation } from "../patch/json-patch.ts";
import type { Denial } from "./handler-context.ts";
import { isApplied } from "./mutate.ts";
import type { PluginError, PluginResult } from "./run-handler.ts";
import { reportUnenforced, type UnenforcedResult } from "./unenforced.ts";

/**
 * Combined result of all plugins for one admission request. If one plugin denies the request and another plugin fails,
 * the request is denied.
 */
export interface Outcome {
  /** `error`: a plugin failed, and no plugin denied the request. */
  readonly kind: "allow" | "deny" | "error";
  /** Denials of enforced plugins, in the order of the plugins. */
  readonly denials: readonly PluginDenial[];
  /** Errors of enforced plugins. A denied request can have errors, too. */
  readonly errors: readonly PluginError[];
  /** JSON Patch for the received object. It is empty unless `kind` is `allow` in the mutating phase. */
  readonly patch: readonly PatchOperation[];
  /** Names of the plugins that changed the object. */
  readonly changedBy?: readonly string[];
  /** For the inspector: the changes of each plugin, also if another plugin denied the request, or if the plugin is not enforced. */
  readonly changes?: readonly PluginChange[];
  /** Warnings in the order of the plugins. */
  readonly warnings: readonly string[];
  /** For reports: the items of `warnings` that plugins wrote with `warn()`, with the names of these plugins. */
  readonly warnedBy?: readonly PluginWarning[];
  readonly auditAnnotations: ReadonlyMap<string, string>;
  readonly unenforced: readonly UnenforcedResult[];
}

export interface PluginChange {
  readonly plugin: string;
  /** JSON Patch for the object that the plugin received. */
  readonly patch: readonly PatchOperation[];
}

export interface PluginWarning {
  readonly plugin: string;
  readonly message: string;
}

/** Denial of a request, with the name of the plugin that denied it. */
export interface PluginDenial extends Denial {
  plugin: string;
}

/** Result of a review in which all plugins allow the request, without changes, warnings or errors. */
export const ALLOWED: Outcome = Object.freeze({
  kind: "allow",
  denials: [],
  errors: [],
  patch: [],
  warnings: [],
  unenforced: [],
  auditAnnotations: new Map<string, string>(),
});

/** Combines the results of all plugins into one `Outcome` for the request. */
export function combineResults(results: readonly PluginResult[]): Outcome {
  const denials: PluginDenial[] = [];
  const errors = new Set<PluginError>();
  const warnings: string[] = [];
  const warnedBy: PluginWarning[] = [];
  const unenforced: UnenforcedResult[] = [];
  const auditAnnotations = new Map<string, string>();
  for (const result of results) {
    const { plugin, error } = result;
    for (const [key, value] of result.annotations) {
      annotate(auditAnnotations, plugin.name, key, value);
    }
    if (plugin.enforcement !== "audit") {
      warnedBy.push(...result.warnings.map((message) => ({ plugin: plugin.name, message })));
    }
    if (plugin.enforcement === "enforce") {
      warnings.push(...result.warnings);
      denials.push(...result.denials.map((denial) => ({ ...denial, plugin: plugin.name })));
      // In the review of a Pod template, several validators can have the same error, which comes from one mutator.
      if (error !== undefined) errors.add(error);
    } else {
      // Users are not told of changes that take effect, such as a namespace's owner.
      const report = reportUnenforced(isApplied(plugin) ? { ...result, changes: [] } : result);
      warnings.push(...report.warnings);
      unenforced.push(...report.unenforced);
    }
  }
  for (const [plugin, own = []] of Object.entries(
    Object.groupBy(unenforced, (one) => one.plugin),
  )) {
    annotate(auditAnnotations, plugin, plugin, own.map(({ message }) => message).join("; "));
  }
  const kind = denials.length > 0 ? "deny" : errors.size > 0 ? "error" : "allow";
  const applied = results.filter(
    ({ plugin, changes }) => kind === "allow" && changes.length > 0 && isApplied(plugin),
  );
  return {
    kind,
    denials,
    errors: [...errors],
    warnings,
    warnedBy,
    auditAnnotations,
    unenforced,
    patch: applied.flatMap(({ changes }) => changes),
    changedBy: applied.map(({ plugin }) => plugin.name),
    changes: results
      .filter(({ changes }) => changes.length > 0)
      .map(({ plugin, changes }) => ({ plugin: plugin.name, patch: changes })),
  };
}

// The prefix that Kubernetes adds does not count (apimachinery/pkg/util/validation/validation.go).
/** Maximum length of an audit annotation's key, in characters. */
const MAX_KEY = 63;

/**
 * Adds an audit annotation. If the key already has another value, the plugin's name is added to the new key, because
 * kube-apiserver would drop one of two equal keys.
 */
function annotate(
  annotations: Map<string, string>,
  plugin: string,
  key: string,
  value: string,
): void {
  let free = key;
  for (let n = 1; (annotations.get(free) ?? value) !== value; n++) {
    const suffix = n === 1 ? "" : `.${n}`;
    const named = `${plugin}.${key}`.slice(0, MAX_KEY - suffix.length);
    free = `${named.replace(/[^A-Za-z0-9]+$/, "")}${suffix}`;
  }
  annotations.set(free, value);
}
