import { clone } from "./clone.ts";
import { type Container, isContainer, isPlain } from "./values.ts";

/**
 * Freezes JSON data in place. Skips class instances, which may need to change, as a `RegExp` does when it matches.
 * Avoids recursion, because `oldObject` can have a nesting depth of 10,000.
 *
 * @throws RangeError for a circular reference
 */
export function deepFreeze<T>(value: T): T {
  // In this stack, null follows the members of the last ancestor.
  const pending: (Container | null)[] = isContainer(value) ? [value] : [];
  const ancestors: Container[] = [];
  for (let container = pending.pop(); container !== undefined; container = pending.pop()) {
    if (container === null) {
      ancestors.pop();
    } else if (Array.isArray(container) || isPlain(container)) {
      // In a cycle, the ancestors repeat, so it's enough to compare with the middle one (Floyd's algorithm).
      if (container === ancestors[ancestors.length >> 1]) throw new RangeError("cannot freeze a circular reference");
      ancestors.push(container);
      pending.push(null);
      pushMembers(container, pending);
      Object.freeze(container);
    }
  }
  return value;
}

/** Works like `deepFreeze` for parsed JSON, which has no cycles or instances. Their checks take a third of the time. */
export function freezeJson(json: object): void {
  const pending = [json as Container];
  for (let container = pending.pop(); container !== undefined; container = pending.pop()) {
    pushMembers(container, pending);
    Object.freeze(container);
  }
}

function pushMembers(container: Container, pending: (Container | null)[]): void {
  if (Array.isArray(container)) {
    for (const item of container) if (isContainer(item)) pending.push(item);
    return;
  }
  // This runs for every value of every request, and V8 optimizes this loop better than `Object.values` or `hasOwn`.
  for (const key in container) {
    const member = container[key];
    if (isContainer(member) && Object.prototype.hasOwnProperty.call(container, key)) pending.push(member);
  }
}

/** Returns a frozen copy of JSON data that belongs to someone else, and so can't be frozen in place. @internal */
export function toFrozenData<T>(value: T): T {
  return deepFreeze(clone(value) as T);
}
