import { GatewrightError } from "../../../diagnostics/errors.ts";
import { withSafeMessage } from "../../../diagnostics/redact-error.ts";
import { clone } from "../../../json/clone.ts";
import type { IntegerDigits } from "../../../json/exact-integers.ts";
import { deepFreeze } from "../../../json/freeze.ts";
import { getDigits, isAmbiguous, transferDigits } from "../../../json/stored-integers.ts";
import { type Container, isPlain } from "../../../json/values.ts";
import type { KubernetesObject } from "../../../k8s/object.ts";
import type { DeclaredRead } from "../../../plugin/cluster.ts";
import type { Transform } from "../../../plugin/connection.ts";

/** From this length, V8 stores a substring as a view of the whole original string. */
const MIN_VIEW_LENGTH = 13;

/** An object in the cache of a plugin: its name and version, and the result of the plugin's function in `reads`. */
class CachedObject implements KubernetesObject {
  readonly apiVersion = "";
  readonly kind = "";
  readonly metadata: NonNullable<KubernetesObject["metadata"]>;
  readonly kept: unknown;
  /** The exact digits of the large integers in `kept`. */
  readonly digits: IntegerDigits | undefined;
  readonly error: Error | undefined;

  constructor({ resource, keep }: Pick<DeclaredRead, "resource" | "keep">, object: KubernetesObject) {
    const { name = "", namespace = "", resourceVersion = "" } = object.metadata ?? {};
    this.metadata = { name, namespace, resourceVersion };
    try {
      const { managedFields: _, ...metadata } = object.metadata ?? {};
      const input = { ...object, metadata };
      const digits = getDigits(object);
      const result = digits && isAmbiguous(digits) ? keepFrozen(keep, input) : keep(input);
      this.kept = freezeJson(clone(result));
      this.digits = digits && transferDigits(this.kept, result, digits);
    } catch (cause) {
      // Store the error for `getKept` to throw. Throwing here would make the reflector relist all objects.
      const path = [namespace, name].filter(Boolean).join("/");
      const summary = `reads["${resource}"] failed for the object ${path}`;
      const error = new GatewrightError("GW_PLUGIN_ERROR", `${summary}: ${String(cause)}`, { cause });
      this.error = withSafeMessage(error, summary);
      // Until a stack is read, its frames keep their receivers in memory, such as a padded list.
      void [error.stack, cause instanceof Error && cause.stack];
    }
  }
}

/** Calls `keep` with a frozen object, because only their positions tell apart integers that round to the same number. */
function keepFrozen(keep: DeclaredRead["keep"], object: KubernetesObject): unknown {
  try {
    return keep(deepFreeze(object));
  } catch {
    // The function may change its argument, as `sort()` does. Reading still works, but writing such an integer won't.
    return keep(clone(object));
  }
}

/**
 * Creates the function that converts an object from the API server to the object in a plugin's cache. The function is
 * idempotent, because both the connection and the store apply it to the objects of a list.
 * @internal
 */
export function createTransform(read: Pick<DeclaredRead, "resource" | "keep">): Transform {
  return (object) => (object instanceof CachedObject ? object : new CachedObject(read, object));
}

/**
 * Returns what a plugin keeps of an object in its cache.
 *
 * @param onDigits - called with the exact digits if the value has large integers
 * @throws GatewrightError if the plugin's function failed. Skipping the object could make the plugin fail open
 */
export function getKept(object: KubernetesObject | undefined, onDigits?: (digits: IntegerDigits) => void): unknown {
  const { kept, digits, error } = (object as CachedObject | undefined) ?? {};
  if (error !== undefined) throw error;
  if (digits !== undefined) onDigits?.(digits);
  return kept;
}

/** Returns whether a plugin's function in `reads` returned undefined for an object in its cache. */
export function isIgnored(object: KubernetesObject): boolean {
  const { kept, error } = object as CachedObject;
  return kept === undefined && error === undefined;
}

/** Freezes JSON data, and detaches its strings. Throws a TypeError for a value such as a Map, which would stay mutable. */
function freezeJson(root: unknown): unknown {
  // Avoid recursion, because API servers accept a nesting depth of 10,000. The loop visits each added object once.
  const objects = new Set<Container>();
  const add = (value: unknown): void => {
    // Take `Map` from `[object Map]`.
    const type = Object.prototype.toString.call(value).slice("[object ".length, -1);
    if (type === "Object" || type === "Array") objects.add(value as Container);
    else if (!["Undefined", "Null", "Boolean", "Number", "String"].includes(type)) {
      throw withSafeMessage(new TypeError(`the function must return JSON data, not a ${type}`));
    }
  };
  add(root);
  for (const object of objects) {
    // `clone` has skipped class instances, so their members can be shared, and frozen already.
    const isWritable = (Array.isArray(object) || isPlain(object)) && !Object.isFrozen(object);
    for (const key of Array.isArray(object) ? object.keys() : Object.keys(object)) {
      const member = object[key];
      if (typeof member !== "string") add(member);
      else if (isWritable) object[key] = detach(member);
    }
    Object.freeze(object);
  }
  return typeof root === "string" ? detach(root) : root;
}

/** Copies a string, so that a short part of a padded field doesn't keep the whole field in memory. */
function detach(text: string): string {
  return text.length < MIN_VIEW_LENGTH ? text : [text.slice(0, 1), text.slice(1)].join("");
}
