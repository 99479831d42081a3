import { setImmediate } from "node:timers/promises";
import { GatewrightError, type Logger } from "@gatewright/core";
import { createPipeline } from "@gatewright/core/review";
import { createRequestReview, indexClusterObjects, parseInterceptors, type RequestReview } from "@gatewright/simulator";
import { createGivenCluster } from "@gatewright/simulator/cluster";
import { getNamespaceSelectors, type InspectedConfigFile } from "@gatewright/server/config";
import { filterPlugins, getEntry } from "../scan/select-webhooks.ts";
import { getServerIdentity } from "../arguments/cluster.ts";
import { registeredConfigurations } from "../manifests/webhook-configurations.ts";
import { CommandError, exitCodes } from "../terminal/errors.ts";
import type { Print } from "../terminal/progress.ts";
import {
  createSubjects,
  type ObjectReview,
  reviewSubject,
  sortSubjects,
  type Subject,
  type SubjectOptions,
  toDiff,
  toMessages,
  toPointer,
} from "@gatewright/simulator/manifests";
import { toPodMessages } from "./pod-messages.ts";
import { createReceiverCheck } from "./receiver-check.ts";

export interface ReviewOptions extends SubjectOptions {
  readonly config: InspectedConfigFile;
  readonly diff?: boolean | undefined;
  /** Whether the cluster has only the objects in `given`. Otherwise, other objects are not known. */
  readonly newCluster?: boolean | undefined;
  readonly showProgress: Print;
  /** For the log lines of plugins. @default none */
  readonly log?: Logger;
}

/**
 * Runs the plugins of a configuration file for each object, as if the object were applied. The result has the order of
 * `objects`, with deleted objects at the end.
 *
 * @throws CommandError if a plugin cannot be set up
 */
export async function reviewObjects(options: ReviewOptions): Promise<ObjectReview[]> {
  const { config, given, newCluster = false, showProgress } = options;
  const { unchanged = [], deleted = [] } = options.changes ?? {};
  const { namespace, username } = getServerIdentity(config.file);
  const cluster = createGivenCluster(username, namespace, newCluster);
  const configurations = await registeredConfigurations(config);
  const interceptors = parseInterceptors(configurations.map((object) => ({ object })));
  const subjects = createSubjects(options, cluster, interceptors);
  const isReceiver = createReceiverCheck(subjects.map(({ request }) => request));
  const reads = new Map<string, readonly string[]>();
  const withServices = new Set<string>();
  const webhooks = await filterPlugins(config.options.webhooks, ({ plugin }, description) => {
    reads.set(plugin.name, description.reads);
    if (description.connections.length > 0) withServices.add(plugin.name);
    return isReceiver(description);
  });
  const entries = Object.values(webhooks).flatMap(({ plugins, enforcement = "enforce" }) =>
    plugins.map((entry) => ({ enforcement, ...getEntry(entry) })),
  );
  // Two webhooks can list the same plugin.
  const getEnforcement = (name: string) => {
    const own = entries.filter(({ plugin }) => plugin.name === name);
    const levels = own.map(({ enforcement }) => enforcement);
    return (["enforce", "warn", "audit"] as const).find((level) => levels.includes(level)) ?? "enforce";
  };
  const hasWebhooks = Object.keys(webhooks).length > 0;
  const { log } = options;
  // Plugins also depend on the selectors of webhooks that receive none of the objects.
  const otherNamespaceSelectors = getNamespaceSelectors(config.file);
  const setup = {
    webhooks,
    otherNamespaceSelectors,
    cluster: cluster.connection,
    reconcile: false,
    watchdog: true,
    ...(log && { log }),
  };
  const pipeline = hasWebhooks ? await createPipeline(setup).catch(toCommandError) : undefined;
  const existing = subjects
    .filter(({ resource }) => resource !== undefined)
    .map(({ request }) => ({ object: request.object }));
  try {
    const review = createRequestReview({
      reviewers: [...(pipeline?.reviewers.values() ?? [])],
      interceptors,
      conversions: config.options.conversions,
      objects: indexClusterObjects({
        objects: [...unchanged, ...deleted, ...given, ...existing],
        complete: newCluster,
      }),
    });
    const results = new Map<Subject, ObjectReview>();
    const ordered = sortSubjects(subjects);
    for (const [index, subject] of ordered.entries()) {
      if (index % 1000 === 999) showProgress(`reviewed ${index + 1} of ${ordered.length} objects`);
      // Timers do not run between promises, so the progress would not be shown.
      if (index % 100 === 99) await setImmediate();
      const { request, placeOf, validationError } = subject;
      if (validationError !== undefined) {
        const unchanged = { object: request.object, patch: [] };
        results.set(subject, toObjectReview(subject, unchanged, [validationError], options));
        continue;
      }
      const { pods, ...result } = await reviewSubject(subject, review, cluster);
      // A plugin stops at its first missing object. The user gets all missing resources at once.
      const missing = new Map(
        [...result.missing].map(([plugin, found]) => {
          const others = (reads.get(plugin) ?? []).filter((resource) => !cluster.isComplete(resource));
          return [plugin, new Set([...found, ...others])];
        }),
      );
      const messages = toMessages(result.calls, placeOf, missing, getEnforcement);
      if (pods !== undefined) {
        // Most plugins that miss objects here miss them in the review of the workload, too.
        const known = new Set(messages.map(({ plugin }) => plugin));
        const placeInPod = (field: string) => placeOf(toPointer(`${pods.path}.${field}`));
        messages.push(
          ...toPodMessages(pods.calls, placeInPod, pods.missing).filter(
            ({ kind, plugin }) => kind === "change" || !known.has(plugin),
          ),
        );
      }
      const advised = messages.map((message) =>
        message.message.startsWith("failed: ") && withServices.has(message.plugin)
          ? {
              ...message,
              message: `${message.message}; to review without its service: --skip ${message.plugin}`,
            }
          : message,
      );
      const skippedWebhooks = listSkippedWebhooks(pods === undefined ? [result] : [result, pods]);
      results.set(subject, {
        ...toObjectReview(subject, result, advised, options),
        ...(skippedWebhooks.length > 0 && { skippedWebhooks }),
      });
    }
    return subjects.flatMap((subject) => results.get(subject) ?? []);
  } finally {
    await pipeline?.close();
  }
}

function listSkippedWebhooks(reviews: readonly RequestReview[]): NonNullable<ObjectReview["skippedWebhooks"]> {
  // A webhook is registered once for each phase, and can get both a workload and its Pods.
  const called = new Set(reviews.flatMap(({ calls }) => calls.map(({ endpoint }) => endpoint.name)));
  const reasons = new Map<string, string>();
  for (const { interceptor, field, reason } of reviews.flatMap(({ skipped }) => skipped)) {
    if (field !== "rules" && !called.has(interceptor.name)) reasons.set(interceptor.name, reason);
  }
  return [...reasons].map(([webhook, reason]) => ({ webhook, reason }));
}

function toObjectReview(
  { request, placeOf }: Pick<Subject, "request" | "placeOf">,
  { object: after, patch }: Pick<RequestReview, "object" | "patch">,
  messages: ObjectReview["messages"],
  { diff = false }: ReviewOptions,
): ObjectReview {
  const { operation, kind, resource, object, oldObject } = request;
  const { metadata = {} } = object ?? oldObject ?? {};
  const has = (wanted: string) =>
    messages.some((message) => message.kind === wanted && message.enforcement === "enforce");
  const isNamespace = resource.group === "" && resource.resource === "namespaces";
  return {
    operation,
    kind: kind.kind,
    namespace: isNamespace ? "" : (request.namespace ?? ""),
    name: request.name || metadata.name || metadata.generateName || "",
    place: placeOf(""),
    result: has("denial") ? "denied" : has("unknown") ? "unknown" : patch.length > 0 ? "changed" : "allowed",
    messages,
    patch,
    ...(diff && { diff: object === null || after === null ? [] : toDiff(object, after) }),
  };
}

/** Throws a CommandError if the setup of a plugin failed, and otherwise throws `error` itself. */
export function toCommandError(error: unknown): never {
  if (!(error instanceof GatewrightError) || error.code !== "GW_PLUGIN_SETUP") throw error;
  // The original exit code would mean that an object is denied.
  throw new CommandError(error.message, exitCodes.wrongUsage, { cause: error });
}
