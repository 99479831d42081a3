import type { AdmissionRequest, Logger, Outcome, Plugin, ServerOptions } from "@gatewright/core";
import { type AroundHandler, type AroundReview, wrapReads } from "@gatewright/core/review";
import type { RecordedFinding, RecordedLine, RecordedPlugin, RecordedRead, RecordedReview } from "./recorded-review.ts";
import { describeError } from "@gatewright/core/diagnostics";
import { createRedactor, redactPatch, removeKept, withoutPublicFields } from "./redact.ts";

/**
 * Parts of the server's idle and busy time that the recorder can use. A busy server leaves out most reviews. With a low
 * CPU limit, much of the busy time is waiting for the CPU.
 */
const SHARE = { idle: 0.01, busy: 0.002 };

/** CPU time that the recorder can use at once after a pause, in milliseconds. */
const BURST_MS = 250;

/** Maximum size of a recorded review as JSON, in characters. Larger ones are recorded without their objects. */
const MAX_REVIEW = 1_000_000;

interface RunningPlugin {
  readonly name: string;
  readonly config: unknown;
  readonly isPodTemplate: boolean;
  milliseconds: number;
  readonly log: RecordedLine[];
  readonly reads: RecordedRead[];
}

/**
 * Returns the options of a server that records its reviews. Secrets are removed before a review is recorded.
 *
 * @param record - called after each recorded review
 * @example
 * const server = await createServer(recordReviews(options, (review) => console.log(review.result)));
 * @internal
 */
export function recordReviews<Options extends Pick<ServerOptions, "webhooks" | "aroundReview" | "aroundHandler">>(
  options: Options,
  record: (review: RecordedReview) => void,
): Options {
  /** Reviews whose plugins are running, by the request's `uid`. */
  const running = new Map<string, { kind: string; webhook: string; plugins: RunningPlugin[] }>();
  const mayRecord = createBudget();
  const { aroundReview: around = (_review, next) => next() } = options;
  const aroundReview: AroundReview = async (review, next) => {
    const { endpoint, request } = review;
    const spend = mayRecord();
    const plugins: RunningPlugin[] = [];
    const time = new Date().toISOString();
    const startedAt = performance.now();
    if (spend !== undefined) {
      running.set(request.uid, { kind: request.kind.kind, webhook: endpoint.configuredName ?? endpoint.name, plugins });
    }
    try {
      const outcome = await around(review, next);
      const times = { time, milliseconds: performance.now() - startedAt, timeoutMs: endpoint.timeoutSeconds * 1_000 };
      try {
        if (spend !== undefined) {
          spend(() => record(toRecordedReview(endpoint.path, request, outcome, plugins, times)));
        } else if (outcome.kind !== "allow") {
          // Nobody can hide a denial by a flood of large reviews.
          record(toShortReview(endpoint.path, request, outcome, plugins, times));
        }
      } catch {
        // A request must not fail because its review cannot be recorded.
      }
      return outcome;
    } finally {
      running.delete(request.uid);
    }
  };
  const { aroundHandler: aroundInner = (call, next) => next(call.context) } = options;
  const aroundHandler: AroundHandler = (call, next) => {
    const { plugin: name, request, context } = call;
    const review = running.get(request.uid);
    if (review === undefined) return aroundInner(call, next);
    const plugin = findPlugin(options.webhooks, review.webhook, name);
    // A test case needs the input of a Standard Schema. Its output can have other keys, and values that are no JSON.
    const { config } = plugin && "~standard" in Object(plugin.definition.config) ? plugin : context;
    const isPodTemplate = request.kind.kind !== review.kind;
    const pluginCall = {
      name,
      config,
      isPodTemplate,
      milliseconds: 0,
      log: [],
      reads: [] as RecordedRead[],
    };
    review.plugins.push(pluginCall);
    const startedAt = performance.now();
    const logging = { ...context, log: recordLog(context.log, pluginCall.log) };
    const recorded = wrapReads(logging, async (method, args, read) => {
      const result = await read();
      pluginCall.reads.push({ method, args, result });
      return result;
    });
    const end = (): void => {
      pluginCall.milliseconds = performance.now() - startedAt;
    };
    let returned: unknown;
    try {
      returned = aroundInner({ ...call, context: recorded }, next);
    } finally {
      if (!(returned instanceof Promise)) end();
    }
    return returned instanceof Promise ? returned.finally(end) : returned;
  };
  return { ...options, aroundReview, aroundHandler };
}

/**
 * Returns a function that limits the time of the recorder. It returns undefined if the recorder must leave out a review,
 * and otherwise a function that runs and measures the recorder's work.
 */
function createBudget(): () => ((work: () => void) => void) | undefined {
  let left = BURST_MS;
  let counted = performance.eventLoopUtilization();
  return () => {
    const now = performance.eventLoopUtilization();
    const idle = (now.idle - counted.idle) * SHARE.idle;
    const busy = (now.active - counted.active) * SHARE.busy;
    left = Math.min(BURST_MS, left + idle + busy);
    counted = now;
    if (left <= 0) return undefined;
    return (work) => {
      // Not the time of a clock, which also runs while other processes use the CPU.
      const started = process.cpuUsage();
      try {
        work();
      } finally {
        const { user, system } = process.cpuUsage(started);
        // After a slow review, the next ones are recorded soon.
        left = Math.max(left - (user + system) / 1_000, -BURST_MS);
      }
    };
  };
}

function recordLog(log: Logger, lines: RecordedLine[], outer: object = {}): Logger {
  const method =
    (level: RecordedLine["level"]): Logger["info"] =>
    (first: object | string, message?: string) => {
      const fields = typeof first === "string" ? outer : { ...outer, ...first };
      const text = typeof first === "string" ? first : `${message}`;
      lines.push({ level, message: text, fields: copy(fields) });
      (log[level] as (...line: unknown[]) => void)(...(message === undefined ? [first] : [first, message]));
    };
  return {
    debug: method("debug"),
    info: method("info"),
    warn: method("warn"),
    error: method("error"),
    child: (fields) => recordLog(log.child(fields), lines, { ...outer, ...fields }),
    isLevelEnabled: () => true,
  };
}

/** Copies the fields of a log line, because the object of a mutator cannot be read after its handler. */
function copy(fields: object): object {
  try {
    const toText = (_: string, value: unknown) => (value instanceof Error ? String(value) : value);
    return JSON.parse(JSON.stringify(fields, toText)) as object;
  } catch {
    return fields;
  }
}

function toRecordedReview(
  path: string,
  request: AdmissionRequest,
  outcome: Outcome,
  plugins: readonly RunningPlugin[],
  times: Pick<RecordedReview, "time" | "milliseconds" | "timeoutMs">,
): RecordedReview {
  const { object, oldObject, ...facts } = request;
  const isSecret = request.kind.kind === "Secret";
  const isSecretRead = ({ args }: RecordedRead) => args[0] === "v1/secrets";
  const { collect, redact } = createRedactor();
  const changes = new Map(outcome.changes?.map(({ plugin, patch }) => [plugin, patch]));
  try {
    collect(facts);
    for (const candidate of [object, oldObject]) collect(candidate, isSecret);
    for (const { config } of plugins) collect(config);
    for (const read of plugins.flatMap(({ reads }) => reads)) {
      // A plugin can keep any part of a Secret under any name, so all values count as the Secret's data.
      collect({ data: isSecretRead(read) ? withoutPublicFields(read.result) : read.result }, isSecretRead(read));
    }
    const review: RecordedReview = {
      id: `${path}/${request.uid}`,
      path,
      result: getResult(outcome),
      ...times,
      request: {
        object: redact(object, isSecret),
        oldObject: redact(oldObject, isSecret),
        ...(redact(facts) as Omit<AdmissionRequest, "object" | "oldObject">),
      },
      findings: redact(listFindings(outcome)),
      patch: redactPatch(outcome.patch, isSecret, redact),
      plugins: plugins.map(({ name, config, isPodTemplate, milliseconds, log, reads }): RecordedPlugin => {
        const redactRead = (read: RecordedRead): RecordedRead => {
          const { method, result } = read;
          if (!isSecretRead(read)) return { ...read, result: redact(result) };
          return {
            ...read,
            result: method === "list" ? (result as unknown[]).map(removeKept) : removeKept(result),
          };
        };
        const patch = changes.get(name);
        return {
          name,
          milliseconds,
          log: redact(log),
          reads: reads.map(redactRead),
          ...(config !== undefined && { config: redact(config) }),
          ...(isPodTemplate && { isPodTemplate }),
          ...(patch && { patch: redactPatch(patch, isSecret, redact) }),
        };
      }),
    };
    if (JSON.stringify(review).length <= MAX_REVIEW) return review;
    return toShortReview(path, request, outcome, plugins, times, review.findings);
  } catch {
    // The review is too complex.
  }
  return toShortReview(path, request, outcome, plugins, times);
}

function findPlugin(webhooks: ServerOptions["webhooks"], webhook: string, name: string): Plugin | undefined {
  const plugins = webhooks[webhook]?.plugins.map((entry) => ("plugin" in entry ? entry.plugin : entry));
  return plugins?.find((plugin) => plugin.name === name);
}

function getResult({ kind, patch }: Outcome): RecordedReview["result"] {
  if (kind === "allow") return patch.length > 0 ? "changed" : "allowed";
  return kind === "deny" ? "denied" : "error";
}

/**
 * Returns a review without its objects.
 *
 * @param findings - the findings without secrets; by default, their messages are left out
 */
function toShortReview(
  path: string,
  request: AdmissionRequest,
  outcome: Outcome,
  plugins: readonly RunningPlugin[],
  times: Pick<RecordedReview, "time" | "milliseconds" | "timeoutMs">,
  findings: readonly RecordedFinding[] = listFindings(outcome).map(({ plugin, kind: finding }) => {
    return { plugin, kind: finding, message: "(not recorded)" };
  }),
): RecordedReview {
  const cut = (full: AdmissionRequest["object"]) =>
    full && {
      apiVersion: full.apiVersion ?? "",
      kind: full.kind ?? "",
      metadata: { name: full.metadata?.name ?? "" },
    };
  const { uid, kind, resource, subResource, name, namespace, operation, userInfo } = request;
  return {
    id: `${path}/${uid}`,
    path,
    result: getResult(outcome),
    ...times,
    isShortened: true,
    request: {
      uid,
      kind,
      resource,
      operation,
      userInfo: { username: userInfo.username ?? "" },
      object: cut(request.object),
      oldObject: cut(request.oldObject),
      ...(subResource !== undefined && { subResource }),
      ...(name !== undefined && { name }),
      ...(namespace !== undefined && { namespace }),
    },
    findings: findings.slice(0, 20).map((finding) => ({ ...finding, message: finding.message.slice(0, 1_000) })),
    patch: [],
    plugins: plugins.map((plugin) => ({
      name: plugin.name,
      milliseconds: plugin.milliseconds,
      log: [],
      reads: [],
    })),
  };
}

function listFindings({ denials, errors, warnedBy = [], unenforced }: Outcome): RecordedFinding[] {
  return [
    ...denials.map(
      ({ plugin, message, field }): RecordedFinding => ({
        plugin,
        kind: "denial",
        message,
        ...(field !== undefined && { field }),
      }),
    ),
    ...errors.map((error): RecordedFinding => {
      return { plugin: error.plugin, kind: "error", message: getReason(error) };
    }),
    ...warnedBy.map((warning): RecordedFinding => ({ kind: "warning", ...warning })),
    ...unenforced.map(
      ({ plugin, kind, message, field, enforcement, error }): RecordedFinding => ({
        plugin,
        kind,
        enforcement,
        message: error ? getReason(error) : message,
        ...(field !== undefined && { field }),
      }),
    ),
  ];
}

const getReason = ({ code, cause }: Outcome["errors"][number]): string => `${code}: ${describeError(cause)}`;
