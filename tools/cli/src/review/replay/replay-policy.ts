import { AsyncLocalStorage } from "node:async_hooks";
import type { AdmissionObject, AdmissionRequest, Logger, Outcome, PatchOperation } from "@gatewright/core";
import { type AroundHandler, createPipeline } from "@gatewright/core/review";
import { ACCESS_REVIEWS } from "@gatewright/core/cluster";
import { applyPatch, isEqualData } from "@gatewright/core/k8s";
import {
  applyFieldDefaults,
  createRequestReview,
  indexClusterObjects,
  parseInterceptors,
  type SourceObject,
  toValidatingRequest,
} from "@gatewright/simulator";
import { createGivenCluster } from "@gatewright/simulator/cluster";
import { type RecordedReview, redactPatch } from "@gatewright/inspector";
import jsonPatch from "fast-json-patch";
import { getNamespaceSelectors, type InspectedConfigFile } from "@gatewright/server/config";
import { filterPlugins } from "../../scan/select-webhooks.ts";
import { createReceiverCheck } from "../receiver-check.ts";
import { getServerIdentity } from "../../arguments/cluster.ts";
import { registeredConfigurations } from "../../manifests/webhook-configurations.ts";
import { createSubjects, type ReviewMessage, toMessages } from "@gatewright/simulator/manifests";
import { toCommandError } from "../review-objects.ts";
import { collectReads, playBack, watchRemoved } from "./play-back.ts";
import { isMutating, type RecordedRequest } from "./read-requests.ts";

export interface PolicyResult {
  readonly result: "allowed" | "denied" | "unknown";
  readonly messages: readonly PolicyMessage[];
  readonly patch: readonly PatchOperation[];
  /** Names of the plugins that changed the object. */
  readonly changedBy: readonly string[];
  /** Names of the validating plugins that read a value which the recorder has removed, such as the data of a Secret. */
  readonly unsure: ReadonlySet<string>;
}

export type PolicyMessage = Omit<ReviewMessage, "place">;

/** The running plugins of a configuration file, which review recorded requests. */
export interface ReplayedPolicy {
  review(request: RecordedRequest): Promise<PolicyResult>;
  close(): Promise<void>;
}

/**
 * Starts the plugins of a configuration file for recorded requests. What plugins read from the cluster comes from the
 * recording, and otherwise from `given`.
 *
 * @param hasOtherReads - whether the plugin can now keep something else of objects than in the recording
 * @throws CommandError if a plugin cannot be set up
 */
export async function replayPolicy(
  config: InspectedConfigFile,
  requests: readonly RecordedRequest[],
  given: readonly SourceObject[],
  log: Logger,
  hasOtherReads: (plugin: string) => boolean = () => false,
): Promise<ReplayedPolicy> {
  const { namespace, username } = getServerIdentity(config.file);
  const cluster = createGivenCluster(username, namespace);
  const configurations = await registeredConfigurations(config);
  const interceptors = parseInterceptors(configurations.map((object) => ({ object })));
  createSubjects({ given, objects: [], namespace: "default" }, cluster, interceptors);
  let reads = new Map<string, unknown>();
  let unsure = new Set<string>();
  const validator = new AsyncLocalStorage<string | undefined>();
  const removedIsRead = (): void => {
    const plugin = validator.getStore();
    if (plugin !== undefined) unsure.add(plugin);
  };
  const aroundHandler: AroundHandler = ({ plugin, phase, context }, next) => {
    const replayed = playBack(context, plugin, reads, removedIsRead);
    // The copy of the object that a mutator gets reads more values than the mutator itself.
    return validator.run(phase === "mutate" ? undefined : plugin, () => next(replayed));
  };
  const isReceiver = createReceiverCheck(requests.map(({ reviews }) => reviews[0].request));
  const webhooks = await filterPlugins(config.options.webhooks, (_entry, description) => isReceiver(description));
  const pipeline =
    Object.keys(webhooks).length === 0
      ? undefined
      : await createPipeline({
          webhooks,
          otherNamespaceSelectors: getNamespaceSelectors(config.file),
          cluster: cluster.connection,
          reconcile: false,
          watchdog: true,
          log,
          observer: { aroundHandler },
        }).catch(toCommandError);
  const review = createRequestReview({
    reviewers: [...(pipeline?.reviewers.values() ?? [])],
    interceptors,
    conversions: config.options.conversions,
    objects: indexClusterObjects({ objects: given, complete: false }),
  });
  return {
    async review(recorded) {
      const { reviews } = recorded;
      if (reviews.some(({ isShortened }) => isShortened)) {
        return toUnknown("the request was too large to record");
      }
      reads = collectReads(reviews, hasOtherReads);
      unsure = new Set();
      const { calls, patch } = await review(toDryRun(reviews[0].request), (...changed) => {
        const request = toRecordedRequest(reviews, ...changed);
        return {
          ...request,
          object: watchRemoved(request.object, removedIsRead),
          oldObject: watchRemoved(request.oldObject, removedIsRead),
        };
      });
      const missing = cluster.takeMissing();
      const messages = [
        ...toMessages(calls, () => NOWHERE)
          // Without its reads, a plugin can also come to a wrong denial.
          .filter(({ plugin }) => !missing.has(plugin)),
        ...[...missing].map(([plugin, resources]): PolicyMessage => {
          const message = resources.has(ACCESS_REVIEWS)
            ? "checks the user's permissions, which were not recorded"
            : `reads ${[...resources].join(", ")}, which was not recorded: --objects FILE`;
          return { kind: "unknown", plugin, enforcement: "enforce", message };
        }),
      ];
      const changedBy = calls.flatMap(({ outcome }) => outcome.changedBy ?? []);
      return { ...toResult(messages), patch, changedBy: [...new Set(changedBy)], unsure };
    },
    close: async () => pipeline?.close(),
  };
}

const NOWHERE = { file: "", line: 1, column: 1 };

/** Returns the result that the webhooks had when the request was recorded. */
export function getRecordedResult({ reviews }: RecordedRequest): PolicyResult {
  const calls = reviews.map((review) => ({ outcome: toOutcome(review), uncertainty: undefined }));
  const changedBy = calls.flatMap(({ outcome }) => outcome.changedBy ?? []);
  return {
    ...toResult(toMessages(calls, () => NOWHERE)),
    patch: reviews.flatMap((review) => review.patch as PatchOperation[]),
    changedBy: [...new Set(changedBy)],
    unsure: new Set(),
  };
}

function toOutcome({ result, findings, patch, plugins }: RecordedReview): Outcome {
  const enforced = findings.filter(({ enforcement }) => enforcement === undefined);
  const ofKind = (kind: string) => enforced.filter((message) => message.kind === kind);
  return {
    kind: result === "denied" ? "deny" : result === "error" ? "error" : "allow",
    denials: ofKind("denial"),
    errors: ofKind("error").map(({ plugin, message }) => {
      return { plugin, code: "GW_PLUGIN_ERROR", cause: new Error(message) };
    }),
    warnings: [],
    warnedBy: ofKind("warning"),
    patch: patch as PatchOperation[],
    changedBy: patch.length === 0 ? [] : plugins.map(({ name }) => name),
    auditAnnotations: new Map(),
    unenforced: findings.flatMap(({ enforcement, ...finding }) =>
      enforcement === undefined ? [] : [{ ...finding, enforcement }],
    ),
  };
}

function toResult(found: readonly ReviewMessage[] | readonly PolicyMessage[]) {
  // The fields of a change do not tell whether its values are the same, so changes are compared by their patches.
  const messages = found.filter(({ kind, enforcement }) => kind !== "change" || enforcement !== "enforce");
  const has = (wanted: string) =>
    messages.some(({ kind, enforcement }) => kind === wanted && (enforcement === "enforce" || wanted === "unknown"));
  const result = has("denial") ? "denied" : has("unknown") ? "unknown" : "allowed";
  return { result, messages } as const;
}

function toUnknown(message: string): PolicyResult {
  const unknown = { kind: "unknown", plugin: "gatewright", enforcement: "enforce" } as const;
  const nothing = { patch: [], changedBy: [], unsure: new Set<string>() };
  return { result: "unknown", messages: [{ ...unknown, message }], ...nothing };
}

/** Returns a request as a dry run, so that plugins write nothing. */
function toDryRun(request: AdmissionRequest): AdmissionRequest {
  return { ...request, dryRun: true };
}

/**
 * Returns the request for the validating webhooks. It is the recorded one, which also has the changes by the API server
 * and by other webhooks, such as sidecars. If the mutators now change the object in another way, these differences are
 * added.
 */
function toRecordedRequest(
  reviews: RecordedRequest["reviews"],
  mutated: AdmissionRequest,
  patch: readonly PatchOperation[],
): AdmissionRequest {
  const validating = reviews.filter((review) => !isMutating(review));
  // The API server converts an object for a plugin that selects another version. Plugins for all versions accept it, too.
  const recorded =
    validating.find(({ request: { resource, requestResource = resource } }) => {
      return requestResource.version !== resource.version;
    }) ?? validating[0];
  if (recorded === undefined) return toValidatingRequest(mutated);
  const request = toDryRun(recorded.request);
  const recordedPatch = reviews.flatMap((review) => review.patch as PatchOperation[]);
  const isSame = isEqualData(redactPatch(patch, isSecret(request)), recordedPatch);
  if (request.object === null || isSame) return request;
  // The changes have the paths of another version.
  if (request.resource.version !== mutated.resource.version) return toValidatingRequest(mutated);
  const { object } = reviews[0].request;
  try {
    const before = applyFieldDefaults(applyPatch(object, recordedPatch));
    const changes = jsonPatch.compare(before, mutated.object as object) as PatchOperation[];
    const changed = applyPatch(request.object, changes) as unknown as AdmissionObject;
    return { ...request, object: changed };
  } catch {
    // Another webhook has removed a field that a recorded or a new change needs.
    return { ...request, object: mutated.object };
  }
}

export function isSecret({ kind }: AdmissionRequest): boolean {
  return kind.kind === "Secret";
}
