import type { PatchOperation } from "../json/json-patch.ts";
import type { Phase } from "../webhook/endpoint.ts";
import { isApplied } from "./enforcement.ts";
import type { Denial } from "./handler/findings.ts";
import type { PluginError } from "./handler/plugin-error.ts";
import type { PluginResult } from "./handler/plugin-result.ts";
import { reportUnenforced, type UnenforcedResult } from "./unenforced.ts";

/**
 * Combined result of all plugins for one admission request. If one plugin denies the request and another plugin fails,
 * the request is denied.
 */
export interface Outcome {
  /** `error`: a plugin failed, and no plugin denied the request. */
  readonly kind: "allow" | "deny" | "error";
  /** Denials from enforced plugins, in plugin order. */
  readonly denials: readonly PluginDenial[];
  /** Errors from enforced plugins. A denied request can also have errors. */
  readonly errors: readonly PluginError[];
  /** JSON Patch for the received object. It is empty unless `kind` is `allow` in the mutating phase. */
  readonly patch: readonly PatchOperation[];
  /** Names of the plugins that changed the object. @internal */
  readonly changedBy?: readonly string[];
  /** Each plugin's changes, even if the request was denied or the plugin isn't enforced. @internal */
  readonly changes?: readonly PluginChange[];
  /** Warnings, in plugin order. */
  readonly warnings: readonly string[];
  /** The `warnings` that came from `warn()`, each with its plugin's name. @internal */
  readonly warnedBy?: readonly PluginWarning[];
  readonly auditAnnotations: ReadonlyMap<string, string>;
  readonly unenforced: readonly UnenforcedResult[];
}

/** The changes made by one mutator. */
export interface PluginChange {
  readonly plugin: string;
  /** JSON Patch for the object that the plugin received. */
  readonly patch: readonly PatchOperation[];
}

/** A warning and the name of the plugin that issued it. */
export interface PluginWarning {
  readonly plugin: string;
  readonly message: string;
}

/** A denial and the name of the plugin that issued it. */
export interface PluginDenial extends Denial {
  plugin: string;
}

/** Result of a review in which all plugins allow the request, without changes, warnings or errors. @internal */
export const ALLOWED: Outcome = Object.freeze({
  kind: "allow",
  denials: [],
  errors: [],
  patch: [],
  warnings: [],
  unenforced: [],
  auditAnnotations: new Map<string, string>(),
});

/** Combines the results of all plugins. Each plugin's enforcement mode decides how its findings affect the request. */
export function combineResults(results: readonly PluginResult[], phase: Phase, isSecret = false): Outcome {
  const denials: PluginDenial[] = [];
  const errors: PluginError[] = [];
  const changes: PluginChange[] = [];
  const changedBy: string[] = [];
  const warnings: string[] = [];
  const warnedBy: PluginWarning[] = [];
  const unenforced: UnenforcedResult[] = [];
  const auditAnnotations = new Map<string, string>();
  let patch: readonly PatchOperation[] = [];
  for (const result of results) {
    const { plugin, error } = result;
    const { name, enforcement } = plugin;
    for (const [key, value] of result.annotations) addAnnotation(auditAnnotations, name, key, value);
    const hasChanges = result.changes.length > 0;
    if (hasChanges) changes.push({ plugin: name, patch: result.changes });
    if (hasChanges && isApplied(plugin, "mutate")) {
      changedBy.push(name);
      patch = [...patch, ...result.changes];
    }
    for (const message of result.warnings) {
      if (enforcement !== "audit") warnedBy.push({ plugin: name, message });
      // In warn mode, `reportUnenforced` passes the warnings on below.
      if (enforcement === "enforce") warnings.push(message);
    }
    if (enforcement === "enforce") {
      for (const denial of result.denials) denials.push({ ...denial, plugin: name });
      // Skip duplicates: in the review of a Pod template, one mutator's error is reported for every validator.
      if (error !== undefined && !errors.includes(error)) errors.push(error);
    } else {
      // Don't report "would change" for an `alwaysApply` hook, whose changes do take effect.
      const report = reportUnenforced(isApplied(plugin, "mutate") ? { ...result, changes: [] } : result, isSecret);
      warnings.push(...report.warnings);
      unenforced.push(...report.unenforced);
    }
  }
  if (unenforced.length > 0) {
    for (const [plugin, findings] of Map.groupBy(unenforced, (finding) => finding.plugin)) {
      const summary = findings.map(({ message }) => message).join("; ");
      // The plugin's name is also the annotation's key.
      addAnnotation(auditAnnotations, plugin, plugin, summary);
      // The API server keeps only the first value of a webhook's key, and the plugin's mutator may have set it.
      if (phase === "validate" && results.some((result) => result.plugin.name === plugin && result.plugin.mutate)) {
        const key = plugin.slice(0, MAX_KEY_LENGTH - VALIDATE_SUFFIX.length) + VALIDATE_SUFFIX;
        addAnnotation(auditAnnotations, plugin, key, summary);
      }
    }
  }
  const kind = getOutcomeKind(denials, errors);
  return {
    kind,
    denials,
    errors,
    warnings,
    warnedBy,
    auditAnnotations,
    unenforced,
    changes,
    patch: kind === "allow" ? patch : [],
    changedBy: kind === "allow" ? changedBy : [],
  };
}

function getOutcomeKind(denials: readonly PluginDenial[], errors: readonly PluginError[]): Outcome["kind"] {
  if (denials.length > 0) return "deny";
  return errors.length > 0 ? "error" : "allow";
}

/** Limit for an audit annotation's key, without the API server's prefix (apimachinery/pkg/util/validation). */
const MAX_KEY_LENGTH = 63;
const VALIDATE_SUFFIX = ".validate";

/**
 * Adds an audit annotation. If the key already has another value, the plugin's name is added to the new key, because
 * kube-apiserver would drop one of two equal keys.
 */
function addAnnotation(annotations: Map<string, string>, plugin: string, key: string, value: string): void {
  let uniqueKey = key;
  for (let attempt = 1; annotations.has(uniqueKey) && annotations.get(uniqueKey) !== value; attempt++) {
    const suffix = attempt === 1 ? "" : `.${attempt}`;
    const prefixed = `${plugin}.${key}`.slice(0, MAX_KEY_LENGTH - suffix.length);
    // Truncation can leave punctuation at the end, but a key must end with a letter or digit.
    uniqueKey = `${prefixed.replace(/[^A-Za-z0-9]+$/, "")}${suffix}`;
  }
  annotations.set(uniqueKey, value);
}
