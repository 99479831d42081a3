import { GatewrightError, toJsonPointer } from "../errors.ts";
import { copyWithoutPrototype } from "../k8s/object.ts";
import { AddedValues, isPlain } from "./added-values.ts";

/**
 * Copy of an object, in which a plugin makes its changes. `finish` returns the changed object. The original never
 * changes.
 */
export interface Draft<T extends object = object> {
  readonly object: T;
  /**
   * Ends the changes. Returns the changed object as plain JSON, which shares unchanged parts with the original. If
   * nothing was changed, returns the original itself.
   *
   * @param onShared - called with each added value that another draft had, too, and its JSON Pointer
   * @throws GatewrightError `GW_PATCH_NOT_JSON` if the copy contains a value that JSON does not have; `GW_READ_ONLY` if
   *   it contains a value that was changed in another draft.
   */
  finish(onShared?: (path: string, value: object) => void): T;
  /** Ends the changes and drops them. Like `finish`, it freezes the values that were added. */
  close(): void;
}

type Members = Record<PropertyKey, unknown>;

/** Key under which a Proxy of a draft has its `Part`. Plugins do not see this key. */
const PART = Symbol("part");

interface DraftState {
  hasEnded: boolean;
  readonly added: AddedValues;
}

/** Copy of one object or array of the original, and the handler of the Proxy that the plugin gets for this copy. */
class Part implements ProxyHandler<Members> {
  readonly original: Members;
  readonly members: Members;
  readonly proxy: Members;
  /** Whether the plugin has changed this copy, or one that it has read from it. */
  isChanged = false;
  /** The copy from which the plugin has read this one. */
  readonly #parent: Part | undefined;
  readonly draft: DraftState;

  constructor(original: object, parent: Part | undefined, draft: DraftState) {
    this.original = original as Members;
    this.members = (Array.isArray(original) ? original.slice() : copyWithoutPrototype(original)) as Members;
    this.proxy = new Proxy(this.members, this);
    this.#parent = parent;
    this.draft = draft;
  }

  get(members: Members, key: PropertyKey): unknown {
    if (key === PART) return this;
    this.#expectActive();
    const value = members[key];
    if (!isObject(value)) return value;
    // Otherwise, `list[a][b] = c` with the key `__proto__` from a request would change every list.
    if (!Object.hasOwn(members, key)) return undefined;
    // Other objects are already copies, or come from the plugin.
    if (value !== this.original[key]) {
      this.draft.added.notice(value);
      return value;
    }
    return (members[key] = new Part(value, this, this.draft).proxy);
  }

  set(members: Members, key: PropertyKey, value: unknown): boolean {
    this.#change();
    this.draft.added.notice(value);
    // In a list, this key would change the prototype.
    if (key === "__proto__") return Reflect.defineProperty(members, key, { ...DATA, value });
    members[key] = value;
    return true;
  }

  has(members: Members, key: PropertyKey): boolean {
    this.#expectActive();
    return key in members;
  }

  deleteProperty(members: Members, key: PropertyKey): boolean {
    this.#change();
    return Reflect.deleteProperty(members, key);
  }

  defineProperty(members: Members, key: PropertyKey, descriptor: PropertyDescriptor): boolean {
    this.#change();
    this.draft.added.notice(descriptor.value);
    return Reflect.defineProperty(members, key, descriptor);
  }

  getOwnPropertyDescriptor(members: Members, key: PropertyKey): PropertyDescriptor | undefined {
    this.get(members, key);
    return Reflect.getOwnPropertyDescriptor(members, key);
  }

  ownKeys(members: Members): (string | symbol)[] {
    this.#expectActive();
    return Reflect.ownKeys(members);
  }

  /** Marks this copy as changed, and all copies that contain it. */
  #change(): void {
    this.#expectActive();
    if (this.isChanged) return;
    this.isChanged = true;
    if (this.#parent !== undefined) this.#parent.#change();
  }

  #expectActive(): void {
    if (!this.draft.hasEnded) return;
    throw new GatewrightError(
      "GW_READ_ONLY",
      "the mutator's object was used after the mutator had finished or timed out: await all promises, and copy values that you need later",
    );
  }
}

/**
 * Creates a copy of `original` that a plugin can change. Nested objects are copied only when the plugin reads them,
 * because copying everything would be slow.
 */
export function openDraft<T extends object>(original: T): Draft<T> {
  const state = { hasEnded: false, added: new AddedValues(isDraft) };
  const { proxy } = new Part(original, undefined, state);
  const close = (): void => {
    state.hasEnded = true;
    state.added.freeze();
  };
  return {
    object: proxy as T,
    finish(onShared) {
      try {
        return toJson(proxy, original, { path: [], values: 0, draft: state, onShared }) as T;
      } finally {
        close();
      }
    },
    close,
  };
}

function isDraft(value: object): boolean {
  return (value as Members)[PART] !== undefined;
}

const DATA = { configurable: true, enumerable: true, writable: true };

// A whole review can have 1,000 levels, and the object begins on the third level.
const MAX_LEVELS = 998;

/** Maximum number of objects and lists that a mutator can change or add. */
const MAX_OBJECTS = 2 ** 18;

/** The path of the value that is converted now, and the number of values so far. */
interface Progress {
  readonly path: (string | number)[];
  values: number;
  readonly draft: DraftState;
  readonly onShared: ((path: string, value: object) => void) | undefined;
}

/** Converts `value` to plain JSON. If `value` equals the original `before`, returns `before` itself. */
function toJson(value: unknown, before: unknown, progress: Progress): unknown {
  const { path } = progress;
  if (!isObject(value)) {
    expectJson(value, path);
    return value;
  }
  const part = value[PART] as Part | undefined;
  const use = part === undefined ? progress.draft.added.findEarlierUse(value) : undefined;
  if (use === "changed" || (part !== undefined && part.draft !== progress.draft)) {
    throw new GatewrightError(
      "GW_READ_ONLY",
      `${toJsonPointer(...path)} contains data from another review, because the mutator changed a value that its reviews share: add a copy with clone(value) from @gatewright/core. A spread such as { ...value } only makes a shallow copy`,
    );
  }
  if (use === "unchanged" && Object.keys(value).length > 0) progress.onShared?.(toJsonPointer(...path), value);
  if (part?.isChanged === false) return part.original;
  // A few lines of code can create millions of values, for example from shared objects.
  if (++progress.values > MAX_OBJECTS) {
    throw invalidValueError(path.slice(0, 1), `more than ${MAX_OBJECTS} changed objects and lists`);
  }
  if (path.length >= MAX_LEVELS) {
    throw invalidValueError(
      [...path.slice(0, 8), "…"],
      "a circular reference, or a value nested more than 1,000 levels deep",
    );
  }
  const now = part?.members ?? value;
  const old = isObject(before) && Array.isArray(before) === Array.isArray(now) ? before : undefined;
  let isSame = old !== undefined;
  const convert = (key: string | number): unknown => {
    const member = now[key];
    const oldMember = old !== undefined && Object.hasOwn(old, key) ? old[key] : undefined;
    if (member === oldMember && member !== undefined) return member;
    path.push(key);
    const converted = toJson(member, oldMember, progress);
    path.pop();
    isSame &&= converted === oldMember;
    return converted;
  };
  if (Array.isArray(now)) {
    const list: unknown[] = [];
    for (let index = 0; index < now.length; index++) list.push(convert(index));
    return isSame && list.length === old?.["length"] ? old : list;
  }
  expectPlain(now, path);
  // This is a new object, because the plugin can change its own objects later.
  const object = copyWithoutPrototype(now);
  let count = 0;
  for (const key of Object.keys(now)) {
    // As in JSON.stringify, undefined members are left out.
    if (now[key] === undefined) {
      delete object[key];
      continue;
    }
    if (!key.isWellFormed()) throw invalidValueError([...path, key], "a lone surrogate");
    object[key] = convert(key);
    count++;
  }
  return isSame && count === Object.keys(old as Members).length ? old : object;
}

function expectJson(value: unknown, path: readonly (string | number)[]): void {
  if (value === null || typeof value === "boolean") return;
  if (typeof value === "string") {
    if (!value.isWellFormed()) throw invalidValueError(path, "a string with a lone surrogate");
  } else if (typeof value !== "number") {
    throw invalidValueError(path, typeof value);
  } else if (!Number.isFinite(value)) {
    throw invalidValueError(path, String(value));
  }
}

function expectPlain(value: object, path: readonly (string | number)[]): void {
  if (isPlain(value)) return;
  throw invalidValueError(path, `an instance of ${value.constructor?.name ?? "a class"}`);
}

function invalidValueError(path: readonly (string | number)[], description: string): GatewrightError {
  return new GatewrightError(
    "GW_PATCH_NOT_JSON",
    `${toJsonPointer(...path)} was set to ${description}, which JSON does not support`,
  );
}

function isObject(value: unknown): value is Members {
  return typeof value === "object" && value !== null;
}
