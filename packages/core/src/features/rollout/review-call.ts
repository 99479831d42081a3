/** Reviews the calls of another version's registration with this version's plugins. */
import { hash } from "node:crypto";
import { matchesRule } from "../../k8s/rule.ts";
import { createPodTemplateReviewer } from "../../review/review-pod-template.ts";
import type { PluginSelection, Reviewer, ReviewHandler } from "../../review/reviewer.ts";
import { findVersionMismatches, toFailingPlugin } from "../../review/version-mismatch.ts";
import type { Phase } from "../../webhook/endpoint.ts";
import type { RunningPlugin, RunningWebhook } from "../../webhook/running-plugin.ts";
import type { OwnListing } from "./listings.ts";
import { getKeyId, listOwnCalls, type RecordedCall, type RegistrationRecord } from "./record.ts";
import { getRequestFacts, type RequestFacts } from "./request-facts.ts";
import { type ComparedCall, type Selected, selectPlugins } from "./select-plugins.ts";
import { listSelectedNames } from "./selectors.ts";

const UNCLEAR =
  "both the plugin's options or rules and its selectors have changed, so it may not be meant for this request: " +
  "finish the rollout, and check with gatewright status that the new webhooks are registered";

/** For each call. Forged requests can name any number of resources. */
const MAX_SELECTIONS = 500;

/** The running version. */
export interface OwnVersion {
  readonly webhooks: readonly RunningWebhook[];
  /** The reviewers by their paths. Their metrics, Events and watchdog apply to another version's calls too. */
  readonly reviewers: ReadonlyMap<string, Reviewer>;
  /** As for `createRecord`. */
  readonly secret: string;
  /** Returns the handler for a request that no plugin is left for. */
  getRemovedHandler(path: string): ReviewHandler;
}

/** Creates the handler for each call of a record. The key is the call's path. */
export function createCallHandlers(record: RegistrationRecord, version: OwnVersion): Map<string, ReviewHandler> {
  const calls = compareCalls(record, version);
  const selectors = [...record.calls, ...(calls[0]?.own ?? []).map(({ call }) => call)];
  const selectedNames = new Set(selectors.flatMap(listSelectedNames));
  return new Map(calls.map((compared) => [compared.call.path, createCallHandler(compared, selectedNames, version)]));
}

function createCallHandler(compared: ComparedCall, selectedNames: Set<string>, version: OwnVersion): ReviewHandler {
  const { phase, call, home } = compared;
  // Selecting takes much longer than a review, because it compares all plugins of both versions.
  const selections = new Map<string, Selected & { readonly runnable: PluginSelection }>();
  return (request, options) => {
    const facts = getRequestFacts(request, selectedNames);
    if (selections.size > MAX_SELECTIONS) selections.clear();
    const { listings, unclear, mismatched, runnable } = selections.getOrInsertComputed(
      hash("sha256", JSON.stringify(facts)),
      () => {
        const selected = selectPlugins(compared, facts);
        return { ...selected, runnable: toSelection(selected.listings, facts, phase, version.webhooks) };
      },
    );
    const failures = [
      ...unclear.map((mine) => ({ ...mine, plugin: toFailingPlugin(mine.plugin, phase, UNCLEAR) })),
      ...mismatched.flatMap((mine) =>
        findVersionMismatches([mine.plugin], phase, request).map((plugin) => ({ ...mine, plugin })),
      ),
    ];
    const { path } = home ?? (listings[0] ?? failures[0])?.call ?? {};
    if (path === undefined) return version.getRemovedHandler(call.path)(request, options);
    // A failure comes first, so that no mutator has an effect in a call that fails.
    const match = () => [...failures.map(({ plugin }) => plugin), ...runnable.match(request)];
    return (version.reviewers.get(path) as Reviewer).review(request, { ...options, selection: { ...runnable, match } });
  };
}

function compareCalls({ phase, keyId, calls }: RegistrationRecord, { webhooks, secret }: OwnVersion): ComparedCall[] {
  const canCompareOptions = keyId === getKeyId(secret);
  const list = (call: RecordedCall) => call.plugins.map((plugin) => ({ ...plugin, call }));
  const ownCalls = listOwnCalls(webhooks, phase, secret);
  const own = ownCalls.flatMap(({ webhook, call }) =>
    list(call).map((listing, index) => ({ ...listing, webhook, plugin: webhook.plugins[index] as RunningPlugin })),
  );
  const registered = calls.flatMap(list);
  return calls.map((call) => {
    const findBy = (field: "name" | "path") => ownCalls.find((mine) => mine.call[field] === call[field])?.call;
    return { phase, call, home: findBy("name") ?? findBy("path"), registered, own, canCompareOptions };
  });
}

function toSelection(
  listings: readonly OwnListing[],
  { sent }: RequestFacts,
  phase: Phase,
  all: readonly RunningWebhook[],
): PluginSelection {
  const plugins = listings.map(({ plugin }) => plugin);
  const matched = plugins.filter((plugin) => plugin[phase]?.rules.some((rule) => matchesRule(rule, sent)));
  const byWebhook = Map.groupBy(phase === "validate" ? listings : [], ({ webhook }) => webhook);
  const templateReviewers = [...byWebhook].flatMap(
    ([webhook, group]) =>
      createPodTemplateReviewer({ ...webhook, plugins: group.map(({ plugin }) => plugin) }, all) ?? [],
  );
  return {
    plugins,
    match: () => matched,
    reviewTemplate:
      templateReviewers.length === 0
        ? undefined
        : async (request, scope) => (await Promise.all(templateReviewers.map((run) => run(request, scope)))).flat(),
  };
}
