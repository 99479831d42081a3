import { AsyncLocalStorage } from "node:async_hooks";

/** The time that the code in `withClock` sees. */
export interface ShiftedClock {
  readonly offsetMs: number;
  /** Becomes true when the code reads the current time. */
  wasRead: boolean;
}

/** The methods of `Temporal.Now` that return a time of day. */
const TEMPORAL_CLOCKS = ["instant", "zonedDateTimeISO", "plainDateTimeISO", "plainTimeISO"];

interface TemporalTime {
  add(duration: { milliseconds: number }): TemporalTime;
}

const currentClock = new AsyncLocalStorage<ShiftedClock | undefined>();
const restorers: (() => void)[] = [];
let userCount = 0;

/** Runs code with a shifted clock, or with the normal one for undefined. Only has an effect in `interceptClocks`. */
export function withClock<Result>(clock: ShiftedClock | undefined, code: () => Result): Result {
  return currentClock.run(clock, code);
}

/** Intercepts `Date` and `Temporal.Now` until `code` has finished. Code outside of `withClock` gets the same times. */
export async function interceptClocks(code: () => Promise<void>): Promise<void> {
  // Concurrent tests share the interception, because they can finish in any order.
  if (userCount++ === 0) install();
  try {
    await code();
  } finally {
    if (--userCount === 0) for (const restore of restorers.splice(0)) restore();
  }
}

/** Wraps the current functions, which may be a test's fake timers. */
function install(): void {
  const OriginalDate = Date;
  intercept(Date, "now", { apply: (now) => (now.call(OriginalDate) as number) + readOffset() });
  const getArguments = (args: unknown[]) => (args.length === 0 && readOffset() !== 0 ? [OriginalDate.now()] : args);
  intercept(globalThis, "Date", {
    construct: (target, args, newTarget) => Reflect.construct(target, getArguments(args), newTarget) as Date,
    apply: () => String(Reflect.construct(OriginalDate, getArguments([]))),
  });
  // Some libraries recognize a date by its constructor.
  if (Date.prototype.constructor === OriginalDate) replace(Date.prototype, "constructor", Date);
  const { Temporal } = globalThis as { Temporal?: { Now: object } };
  if (Temporal === undefined) return;
  for (const key of TEMPORAL_CLOCKS) {
    intercept(Temporal.Now, key, {
      apply: (now, self, args) => (now.apply(self, args) as TemporalTime).add({ milliseconds: readOffset() }),
    });
  }
}

function intercept(owner: object, key: string, handler: ProxyHandler<(...args: unknown[]) => unknown>): void {
  replace(owner, key, new Proxy(Reflect.get(owner, key) as () => unknown, handler));
}

function replace(owner: object, key: string, replacement: unknown): void {
  const original: unknown = Reflect.get(owner, key);
  Reflect.set(owner, key, replacement);
  restorers.push(() => {
    // Keep what a test has installed meanwhile.
    if (Reflect.get(owner, key) === replacement) Reflect.set(owner, key, original);
  });
}

function readOffset(): number {
  const clock = currentClock.getStore();
  if (clock === undefined) return 0;
  clock.wasRead = true;
  return clock.offsetMs;
}
