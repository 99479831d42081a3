import { ServiceError } from "../../diagnostics/errors.ts";
import type { AnswerSchema, JsonOptions, Service, ServiceScope } from "../../plugin/service-types.ts";
import { detach } from "../../plugin/watchdog-types.ts";
import { type AnswerCache, toCacheKey } from "./answer-cache.ts";
import type { Backend } from "./backend.ts";
import { type Call, toFetchCall, toJsonCall } from "./call.ts";
import type { CallObserver } from "./observe-calls.ts";
import { parseAnswer, toTextAnswer } from "./parse-answer.ts";
import { LONGEST_CALL_MS, startTimeLimit, type TimeLimit } from "./time-limit.ts";
import type { Answer } from "./transport.ts";

/** Calls end this long before the handler's deadline, so that it can still warn. */
const RESERVE_MS = 250;

/** What all handlers of a plugin share for one service. */
export interface OpenService {
  readonly backend: Backend;
  readonly cache: AnswerCache;
  readonly observe: CallObserver;
}

interface PreparedCall<T> {
  readonly call: Omit<Call, "body">;
  readonly signal: AbortSignal | undefined;
  readonly send: (limit: TimeLimit) => Promise<[T, "ok" | "cached"]>;
}

/** Creates the `Service` of one handler. */
export function createClient({ backend, cache, observe }: OpenService, scope: ServiceScope): Service {
  const { name, url } = backend;
  const { timeoutAt = Number.POSITIVE_INFINITY } = scope;
  // A plugin with a short timeout still gets most of it.
  const endsAt = timeoutAt - Math.min(RESERVE_MS, (timeoutAt - performance.now()) / 4);

  /**
   * Runs and records one call. Even an invalid one rejects instead of throwing: a request's text can cause that, and
   * `Promise.all(images.map(…))` would then abandon the earlier calls.
   */
  function run<T>(prepare: () => PreparedCall<T>): Promise<T> {
    const attempt = async (): Promise<T> => {
      const { call, signal, send } = prepare();
      scope.assertActive(`services.${name}`);
      if (!call.readOnly) scope.assertMayWrite(`${call.method} to the service "${name}"`);
      const limit = startTimeLimit(Math.min(endsAt - performance.now(), LONGEST_CALL_MS), signal);
      try {
        const [value, outcome] = await send(limit);
        observe(outcome, limit.startedAt, call);
        return value;
      } catch (error) {
        if (!(error instanceof ServiceError)) throw error;
        observe(error, limit.startedAt, call);
        // It's recorded, and an outage must not crash a program whose plugin is still awaiting another call.
        result.catch(() => {});
        throw error;
      }
    };
    const result = attempt();
    return result;
  }

  // Only the schema runs in the plugin's context, so that terminating the plugin can't interrupt a shared call.
  async function getJson(
    call: Call,
    options: JsonOptions<AnswerSchema>,
    limit: TimeLimit,
  ): Promise<[unknown, "ok" | "cached"]> {
    if (!options.cacheSeconds) {
      const answer = await detach(scope, () => backend.send(call, limit));
      return [await parseAnswer(name, toTextAnswer(answer), options), "ok"];
    }
    const key = toCacheKey(call);
    const cached = cache.get(key, options.cacheSeconds);
    try {
      if (cached !== undefined) return [await parseAnswer(name, cached, options), "cached"];
    } catch {
      // Each caller checks a hit with its own schema, and a wrong answer is a miss.
    }
    return [await parseAnswer(name, await detach(scope, () => cache.load(key, call, limit)), options), "ok"];
  }

  async function getResponse(call: Omit<Call, "body">, request: Request, limit: TimeLimit): Promise<[Response, "ok"]> {
    const body = request.body === null ? undefined : await request.bytes();
    return [toResponse(await detach(scope, () => backend.send({ ...call, body }, limit)), call.url), "ok"];
  }

  const json = (path: string, options: JsonOptions<AnswerSchema> = {}): Promise<unknown> =>
    run(() => {
      const call = toJsonCall(url, path, options);
      return { call, signal: scope.signal, send: (limit) => getJson(call, options, limit) };
    });
  const fetch: Service["fetch"] = (input, init = {}) =>
    run(() => {
      const { call, request } = toFetchCall(url, input, init);
      const signal = scope.signal ? AbortSignal.any([scope.signal, request.signal]) : request.signal;
      return { call, signal, send: (limit) => getResponse(call, request, limit) };
    });
  return { url, json: json as Service["json"], fetch };
}

function toResponse({ status, rawHeaders, body }: Answer, url: URL): Response {
  // A small body is a view of Node's shared pool, but `Response` copies it.
  const response = new Response(body.length === 0 || status === 205 ? null : body, { status });
  for (let index = 0; index < rawHeaders.length; index += 2) {
    response.headers.append(rawHeaders[index] as string, rawHeaders[index + 1] as string);
  }
  // SDKs resolve the links to further pages against it.
  return Object.defineProperty(response, "url", { value: url.href });
}
