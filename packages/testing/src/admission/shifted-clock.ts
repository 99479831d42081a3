import { AsyncLocalStorage } from "node:async_hooks";

/** The time that the code in `withClock` sees. */
export interface ShiftedClock {
  /** The time that the first read returns, in milliseconds since the epoch. @default the current time */
  readonly startsAt?: number;
  /** The difference from the normal clock. The first read sets it. */
  offsetMs?: number;
  /** The time that the latest read has returned. */
  lastRead?: number;
}

interface Instant {
  readonly epochMilliseconds: number;
  add(duration: { milliseconds: number }): Instant;
  toZonedDateTimeISO(timeZone: unknown): { toPlainDateTime(): unknown; toPlainTime(): unknown };
}

interface TemporalNow {
  instant(): Instant;
  timeZoneId(): string;
}

/** The methods of `Temporal.Now` that return a time of day, each with its result for an instant. */
const TEMPORAL_CLOCKS: Record<string, (instant: Instant, timeZone: unknown) => unknown> = {
  instant: (instant) => instant,
  zonedDateTimeISO: (instant, timeZone) => instant.toZonedDateTimeISO(timeZone),
  plainDateTimeISO: (instant, timeZone) => instant.toZonedDateTimeISO(timeZone).toPlainDateTime(),
  plainTimeISO: (instant, timeZone) => instant.toZonedDateTimeISO(timeZone).toPlainTime(),
};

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
  intercept(Date, "now", { apply: (now) => readClock(now.call(OriginalDate) as number) });
  const getArguments = (args: unknown[]) => (args.length === 0 && hasClock() ? [OriginalDate.now()] : args);
  intercept(globalThis, "Date", {
    construct: (target, args, newTarget) => Reflect.construct(target, getArguments(args), newTarget) as Date,
    apply: () => String(Reflect.construct(OriginalDate, getArguments([]))),
  });
  // Some libraries recognize a date by its constructor.
  if (Date.prototype.constructor === OriginalDate) replace(Date.prototype, "constructor", Date);
  const { Temporal } = globalThis as { Temporal?: { Now: TemporalNow } };
  if (Temporal === undefined) return;
  const getInstant = Temporal.Now.instant.bind(Temporal.Now);
  for (const [key, convert] of Object.entries(TEMPORAL_CLOCKS)) {
    intercept(Temporal.Now, key, {
      apply(now, self, args) {
        if (!hasClock()) return now.apply(self, args);
        const instant = getInstant();
        const milliseconds = readClock(instant.epochMilliseconds) - instant.epochMilliseconds;
        return convert(instant.add({ milliseconds }), args[0] ?? Temporal.Now.timeZoneId());
      },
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

function hasClock(): boolean {
  return currentClock.getStore() !== undefined;
}

/** Returns the time that the calling code sees. */
function readClock(normalTime: number): number {
  const clock = currentClock.getStore();
  if (clock === undefined) return normalTime;
  clock.offsetMs ??= (clock.startsAt ?? normalTime) - normalTime;
  clock.lastRead = normalTime + clock.offsetMs;
  return clock.lastRead;
}
