import { createThrottledErrorLog, type Logger } from "../../diagnostics/logger.ts";
import type { ReviewHandler } from "../../review/reviewer.ts";

type Members = Record<string, unknown>;

interface BuiltInMethod {
  readonly owner: Members;
  readonly key: string;
  readonly method: object;
  /** The name for the log, such as `Object.keys`. */
  readonly path: string;
}

// Limit what is logged, because the polluted keys come from a request.
const MAX_LOGGED_PATHS = 10;
const MAX_LOGGED_PATH_LENGTH = 100;

// Keep our own references, because pollution can overwrite these functions too.
const { keys, getOwnPropertyNames } = Object;

function listMethods(path: string, object: object): BuiltInMethod[] {
  const owner = object as Members;
  // Reading `__proto__` throws with `node --disable-proto=throw`.
  const names = getOwnPropertyNames(owner).filter((key) => key !== "__proto__" && typeof owner[key] === "function");
  return names.map((key) => ({ owner, key, method: owner[key] as object, path: `${path}.${key}` }));
}

const inheritedMethods = listMethods("Object.prototype", Object.prototype);

const originalMethods = [
  ...listMethods("Object", Object),
  ...listMethods("Array.prototype", Array.prototype),
  ...inheritedMethods,
];

/** The built-ins that a key such as `toString` can reach from JSON data, with the properties they had at startup. */
const pollutionTargets = [
  { target: Object.prototype, path: "Object.prototype" },
  { target: Array.prototype, path: "Array.prototype" },
  ...inheritedMethods.map(({ method, path }) => ({ target: method, path })),
].map(({ target, path }) => ({ owner: target as Members, path, originalKeys: new Set(keys(target)) }));

/**
 * Undoes what `object[a][b] = value` does with keys such as `constructor`, `__proto__` and `toString`: it changes
 * built-in objects for the whole process. Functions stay, because they come from polyfills and not from a request.
 *
 * @returns the restored properties, such as `Object.keys`
 */
export function restoreBuiltIns(): string[] {
  const restored: string[] = [];
  for (const { owner, key, method, path } of originalMethods) {
    if (typeof owner[key] === "function") continue;
    owner[key] = method;
    restored.push(path);
  }
  for (const { owner, path, originalKeys } of pollutionTargets) {
    for (const key of keys(owner)) {
      if (originalKeys.has(key) || typeof owner[key] === "function") continue;
      if (Reflect.deleteProperty(owner, key)) restored.push(`${path}.${key}`);
    }
  }
  return restored;
}

/** Restores the built-in objects, and logs an error with `fields` if they were modified. Returns whether they were. */
export function revertPollution(logError: (fields: object, message: string) => void, fields?: object): boolean {
  const restored = restoreBuiltIns();
  if (restored.length === 0) return false;
  logError(
    { ...fields, restored: restored.slice(0, MAX_LOGGED_PATHS).map((path) => path.slice(0, MAX_LOGGED_PATH_LENGTH)) },
    "reverted prototype pollution; don't assign to keys that come from a request, such as constructor or __proto__",
  );
  return true;
}

/** Creates the layer that protects a review from a plugin that has polluted a prototype in a timer or a callback. */
export function revertPollutionFirst(log: Logger): (next: ReviewHandler) => ReviewHandler {
  const logError = createThrottledErrorLog(log);
  return (next) => (request, options) => {
    revertPollution(logError);
    return next(request, options);
  };
}
