import { definePlugin, type KubernetesObject, type Plugin, type ServiceMock } from "@gatewright/core";
import { type ShiftedClock, withClock } from "./shifted-clock.ts";

type Hook = NonNullable<Plugin["definition"]["reconcile"]>;
type Request = Parameters<Hook["handle"]>[0];
type Context = Parameters<Hook["handle"]>[1];

interface Write {
  readonly resource: string;
  readonly object: KubernetesObject;
}

interface TimedWrite extends Write {
  /** The last time that the handler had read before the write. */
  readonly time: number;
}

/**
 * The steps are seconds, the precision of Kubernetes' timestamps. They go in both directions, because an expiry changes
 * what a handler writes only after a certain time.
 */
const OFFSETS_MS = [-2_000, -1_000, 1_000, 2_000];

const WRITE_METHODS: readonly PropertyKey[] = ["create", "update", "apply", "delete"];

/**
 * Finds a reconciler that triggers itself by writing the current time. A fake cluster is so fast that the second call
 * writes the same time as the first, which looks like convergence.
 */
export class TimestampMonitor {
  /** The instrumented plugin, to run in `interceptClocks` instead of the original. */
  readonly plugin: Plugin;
  /** The instrumented mocks, to use instead of the originals. */
  readonly services: Readonly<Record<string, ServiceMock>>;
  readonly #hook: Hook;
  /** The writes that followed a read of the clock, by the key of the reconciled object. */
  readonly #writes = new Map<string, TimedWrite[]>();
  #isProbing = false;

  constructor(plugin: Plugin, hook: Hook, mocks: Readonly<Record<string, ServiceMock>> = {}) {
    this.#hook = hook;
    this.services = Object.fromEntries(Object.entries(mocks).map(([name, mock]) => [name, this.#wrapMock(mock)]));
    const handle: Hook["handle"] = (request, context) =>
      this.#isProbing ? this.#probe(request, context) : this.#observe(request, context);
    // Leave an invalid hook to the pipeline's validation.
    const reconcile = typeof hook.handle === "function" ? { ...hook, handle } : hook;
    const factory = definePlugin({ ...plugin.definition, reconcile } as never) as unknown as (
      config: unknown,
    ) => Plugin;
    this.plugin = factory(plugin.config);
  }

  /**
   * Repeats the suspicious calls at other times, without sending their writes. Call it after the state has converged.
   *
   * @throws Error if a handler writes something different each time
   */
  async check(reconcileAll: () => Promise<void>): Promise<void> {
    this.#isProbing = true;
    if (this.#writes.size > 0) await reconcileAll();
  }

  /** Gives a repeated call the mock's last answer, so that a mock that records writes sees only the real calls. */
  #wrapMock(mock: ServiceMock): ServiceMock {
    // Leave an invalid mock to `withMocks`.
    if (typeof mock !== "function") return mock;
    const answers = new Map<string, unknown>();
    return async (request) => {
      const key = `${request.method} ${request.url}`;
      if (this.#isProbing) return answers.has(key) ? answers.get(key) : Response.error();
      const answer = await withClock(undefined, () => mock(request));
      answers.set(key, answer);
      return answer;
    };
  }

  async #observe(request: Request, context: Context) {
    const clock: ShiftedClock = {};
    const writes: TimedWrite[] = [];
    const observed = wrapWrites(context, (write, send) => {
      if (write !== undefined && clock.lastRead !== undefined) writes.push({ ...write, time: clock.lastRead });
      // A fake cluster reads the clock too.
      return withClock(undefined, send);
    });
    const result = await withClock(clock, () => this.#hook.handle(request, observed));
    const key = formatKey(request);
    if (writes.length > 0) this.#writes.set(key, [...(this.#writes.get(key) ?? []), ...writes]);
    return result;
  }

  async #probe(request: Request, context: Context): Promise<void> {
    const key = formatKey(request);
    const writes = new Map(this.#writes.get(key)?.map((write) => [formatTarget(write), write]));
    for (const write of writes.values()) {
      if (!(await this.#triggers(write, request, context))) continue;
      if (!(await this.#followsClock(write, request, context))) continue;
      throw new Error(
        `plugin "${this.plugin.name}" writes the current time to ${write.resource} ${write.object.metadata?.name} ` +
          `in each call for ${key}, so its own writes keep triggering it: ` +
          "write only if the object differs from the desired state, apart from the time",
      );
    }
  }

  /** Returns whether a change of the written object makes the server reconcile the request's object. */
  async #triggers(write: Write, request: Request, { cluster }: Context): Promise<boolean> {
    const { name = "", namespace } = write.object.metadata ?? {};
    const resource = write.resource.replace(/\/status$/, "");
    const getKeys = this.#hook.watches?.[resource];
    const isReconciled = resource === this.#hook.resource;
    const isRequested = (key: { name: string | undefined; namespace?: string | undefined } | undefined) =>
      key?.name === request.name && (request.namespace === undefined || key.namespace === request.namespace);
    if (isReconciled && isRequested({ name, namespace })) return request.object !== undefined;
    if (getKeys === undefined) return false;
    const object = await cluster.get(resource, name, { namespace });
    return object !== undefined && [getKeys({ name, namespace, object })].flat().some(isRequested);
  }

  async #followsClock(lastWrite: TimedWrite, request: Request, context: Context): Promise<boolean> {
    const target = formatTarget(lastWrite);
    // Count from the write instead of from now, or a step back could land on the stored time, which needs no write.
    const second = Math.floor(lastWrite.time / 1_000) * 1_000;
    const seen = new Set<string>();
    for (const offsetMs of OFFSETS_MS) {
      const objects: KubernetesObject[] = [];
      const withoutWrites = wrapWrites(context, async (write) => {
        if (write !== undefined && formatTarget(write) === target) objects.push(write.object);
        return write?.object;
      });
      try {
        await withClock({ startsAt: second + offsetMs }, () => this.#hook.handle(request, withoutWrites));
      } catch {
        // The handler may depend on a write that wasn't sent, so only compare what it has written until then.
      }
      const written = JSON.stringify(objects);
      if (objects.length === 0 || seen.has(written)) return false;
      seen.add(written);
    }
    return true;
  }
}

/** Passes all writes through `around`. Only an update and an apply have a `write`, because only they can repeat. */
function wrapWrites(context: Context, around: (write: Write | undefined, send: () => unknown) => unknown): Context {
  const cluster = new Proxy(context.cluster, {
    get(target, key) {
      const member: unknown = Reflect.get(target, key);
      if (typeof member !== "function" || !WRITE_METHODS.includes(key)) return member;
      return (resource: string, object: KubernetesObject, ...rest: unknown[]) =>
        around(key === "update" || key === "apply" ? { resource, object } : undefined, () =>
          member(resource, object, ...rest),
        );
    },
  });
  return { ...context, cluster };
}

function formatKey({ name, namespace }: { name?: string | undefined; namespace?: string | undefined }): string {
  return namespace ? `${namespace}/${name}` : `${name}`;
}

function formatTarget({ resource, object }: Write): string {
  return `${resource} ${formatKey(object.metadata ?? {})}`;
}
