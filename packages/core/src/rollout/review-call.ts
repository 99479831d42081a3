/** Reviews the calls of another version's registration with this version's plugins. */
import { createPodTemplateReviewer } from "../admission/review-pod-template.ts";
import type { PluginSelection, Reviewer, ReviewHandler } from "../admission/reviewer.ts";
import { matchesAnyRule } from "../k8s/rule.ts";
import type { Phase } from "../webhook/endpoint.ts";
import type { LoadedPlugin, LoadedWebhook } from "../webhook/loaded-plugin.ts";
import { getKeyId, listOwnCalls, type RecordedCall, type RegistrationRecord } from "./record.ts";
import { type ComparedCall, type Selected, selectPlugins } from "./select-plugins.ts";

/** The running version. */
export interface OwnVersion {
  readonly webhooks: readonly LoadedWebhook[];
  /** The reviewers by their paths. Their metrics, Events and watchdog apply to another version's calls too. */
  readonly reviewers: ReadonlyMap<string, Reviewer>;
  /** As for `createRecord`. */
  readonly secret: string;
  /** Returns the handler for a request that no plugin is left for. */
  getRemovedHandler(path: string): ReviewHandler;
}

/** Creates the handler for each call of a record. The key is the call's path. */
export function createCallHandlers(record: RegistrationRecord, version: OwnVersion): Map<string, ReviewHandler> {
  const handlers = compareCalls(record, version).map((compared): [string, ReviewHandler] => {
    const { phase, call, home } = compared;
    const review: ReviewHandler = (request, options) => {
      const selected = selectPlugins(compared, request);
      const { path } = home ?? (selected.listings[0] ?? selected.failures[0])?.call ?? {};
      if (path === undefined) return version.getRemovedHandler(call.path)(request, options);
      const selection = toSelection(selected, phase, version.webhooks);
      return (version.reviewers.get(path) as Reviewer).review(request, { ...options, selection });
    };
    return [call.path, review];
  });
  return new Map(handlers);
}

function compareCalls({ phase, keyId, calls }: RegistrationRecord, { webhooks, secret }: OwnVersion): ComparedCall[] {
  const canCompareOptions = keyId === getKeyId(secret);
  const list = (call: RecordedCall) => call.plugins.map((plugin) => ({ ...plugin, call }));
  const ownCalls = listOwnCalls(webhooks, phase, secret);
  const own = ownCalls.flatMap(({ webhook, call }) =>
    list(call).map((listing, index) => ({ ...listing, webhook, plugin: webhook.plugins[index] as LoadedPlugin })),
  );
  const registered = calls.flatMap(list);
  return calls.map((call) => {
    const findBy = (field: "name" | "path") => ownCalls.find((mine) => mine.call[field] === call[field])?.call;
    return { phase, call, home: findBy("name") ?? findBy("path"), registered, own, canCompareOptions };
  });
}

function toSelection({ listings, failures }: Selected, phase: Phase, all: readonly LoadedWebhook[]): PluginSelection {
  const plugins = listings.map(({ plugin }) => plugin);
  const byWebhook = Map.groupBy(phase === "validate" ? listings : [], ({ webhook }) => webhook);
  const templateReviewers = [...byWebhook].flatMap(
    ([webhook, group]) =>
      createPodTemplateReviewer({ ...webhook, plugins: group.map(({ plugin }) => plugin) }, all) ?? [],
  );
  return {
    plugins,
    // A failure comes first, so that no mutator has an effect in a call that fails.
    match: (request) => [
      ...failures.map(({ plugin }) => plugin),
      ...plugins.filter((plugin) => matchesAnyRule(plugin[phase]?.rules ?? [], request)),
    ],
    reviewTemplate:
      templateReviewers.length === 0
        ? undefined
        : async (request, scope) => (await Promise.all(templateReviewers.map((run) => run(request, scope)))).flat(),
  };
}
