import { type AroundHandler, type Logger, type ReviewContext, type Service, ServiceError } from "@gatewright/core";

/** After this many handlers in a row have waited for a service in vain, it isn't called again. */
const MAX_UNANSWERED = 5;

/** An outage that takes this long, such as a gateway's timeout, is as costly as no answer. */
const SLOW_OUTAGE_MS = 1_000;

/** What all handlers of one plugin have seen of a service. */
interface History {
  unanswered: number;
  /** Set once the service isn't called any more. */
  finalError?: ServiceError;
}

/**
 * Returns the `aroundHandler` of `gatewright review`. A handler fails with its first failed call, even if it catches
 * the error, because its fallback says nothing about the object.
 *
 * It also gives up on a service that doesn't answer, or each of thousands of objects would wait for a timeout. A server
 * must not do that, because one user could then fail the requests of others.
 */
export function requireAnswers(): AroundHandler {
  const histories = new Map<string, History>();
  return ({ plugin, context }, next) => {
    const { services } = context as { services?: Readonly<Record<string, Service>> };
    if (services === undefined) return next(context);
    const failure = Promise.withResolvers<never>();
    let hasFailed = false;

    function watch<T>(name: string, send: () => Promise<T>): Promise<T> {
      const history = histories.getOrInsert(`${plugin} ${name}`, { unanswered: 0 });
      const startedAt = performance.now();
      const call = history.finalError === undefined ? send() : Promise.reject(history.finalError);
      call.then(
        () => (history.unanswered = 0),
        (error: unknown) => {
          if (!(error instanceof ServiceError) || hasFailed) return;
          hasFailed = true;
          failure.reject(error);
          recordFailure(history, error, performance.now() - startedAt, context.log);
        },
      );
      return call;
    }

    const watchService = (name: string, { url, json, fetch }: Service): Service => ({
      url,
      json: (...args) => watch(name, () => json(...args)),
      fetch: (...args) => watch(name, () => fetch(...args)),
    });
    const watched: ReviewContext & { services: typeof services } = {
      ...context,
      services: Object.fromEntries(
        Object.entries(services).map(([name, client]) => [name, watchService(name, client)]),
      ),
      deny: (...args) => (hasFailed ? undefined : context.deny(...args)),
      warn: (...args) => (hasFailed ? undefined : context.warn(...args)),
      audit: (...args) => (hasFailed ? undefined : context.audit(...args)),
    };
    return Promise.race([failure.promise, Promise.try(next, watched)]);
  };
}

function recordFailure(history: History, error: ServiceError, elapsedMs: number, log: Logger): void {
  if (history.finalError !== undefined) return;
  const isUnanswered = error.isOutage && (error.status === 0 || elapsedMs >= SLOW_OUTAGE_MS);
  history.unanswered = isUnanswered ? history.unanswered + 1 : 0;
  if (history.unanswered < MAX_UNANSWERED) return;
  history.finalError = error;
  log.warn(`service "${error.service}" failed ${MAX_UNANSWERED} times in a row, so it isn't called again`);
}
