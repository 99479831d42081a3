const KEY = Symbol.for("undici.globalDispatcher.1");

// Node.js installs its dispatcher only when a class of `fetch` is first accessed.
if (!(KEY in globalThis)) Reflect.get(globalThis, "Headers");
const dispatcher: unknown = Reflect.get(globalThis, KEY);

/** Gives the built-in `fetch` back the dispatcher that it had when this module was loaded. */
export function restoreDispatcher(): void {
  if (dispatcher !== undefined) Reflect.set(globalThis, KEY, dispatcher);
}
