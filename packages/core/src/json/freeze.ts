import { clone } from "./clone.ts";
import { isContainer, isPlain } from "./values.ts";

/** Freezes JSON data in place. Skips class instances, which may need to change, as a `RegExp` does when it matches. */
export function deepFreeze<T>(value: T): T {
  if (Array.isArray(value)) {
    for (const item of value) deepFreeze(item);
  } else if (isContainer(value) && isPlain(value)) {
    // This runs for every value of every request, and V8 optimizes this loop better than `Object.values` or `hasOwn`.
    for (const key in value) {
      const member = value[key];
      if (isContainer(member) && Object.prototype.hasOwnProperty.call(value, key)) deepFreeze(member);
    }
  } else {
    return value;
  }
  return Object.freeze(value) as T;
}

/** Returns a frozen copy of JSON data that belongs to someone else, and so can't be frozen in place. @internal */
export function toFrozenData<T>(value: T): T {
  return deepFreeze(clone(value) as T);
}
