import type {
  AdmissionObject,
  AdmissionRequest,
  KubernetesObject,
  Operation,
  Outcome,
  PatchOperation,
  UserInfo,
  WebhookEndpoint,
} from "@gatewright/core";
import { parseResourceKey, toSelectedVersion, toValidatingRequest } from "@gatewright/core/k8s";
import { callMutatingWebhooks, type Reviewer } from "@gatewright/core/review";
import { matchesRequest } from "../match/matches-request.ts";
import type { AdmissionHook } from "../match/admission-hooks.ts";
import { type ClusterObjects, NAME_LABEL } from "../objects/cluster-objects.ts";
import { getPath } from "../objects/fields.ts";
import type { Request } from "../match/request.ts";
import { applyDefaults } from "./defaults.ts";

/** The result of a webhook for one admission request. */
export interface WebhookCall {
  readonly endpoint: WebhookEndpoint;
  readonly outcome: Outcome;
  /** Why the API server possibly does not call the webhook. Undefined if it certainly calls the webhook. */
  readonly uncertainty: string | undefined;
}

export interface RequestReview {
  /** Empty if no webhook receives the request. */
  readonly calls: readonly WebhookCall[];
  /** The object after all changes. */
  readonly object: AdmissionObject | null;
  readonly patch: readonly PatchOperation[];
}

export interface RequestReviewOptions {
  readonly reviewers: readonly Reviewer[];
  /** Entries of the webhook configurations. Their rules, selectors and conditions select the requests. */
  readonly hooks: readonly AdmissionHook[];
  readonly objects: ClusterObjects;
}

/**
 * Returns a function that sends a request to the matching webhooks in the order of the API server: first mutating
 * webhooks, then validating webhooks. A denial or an error of a mutating webhook ends the review.
 *
 * The function's `toValidating` returns the request for validating webhooks. By default, it adds the fields
 * that the API server sets in new objects.
 */
export function createRequestReview({
  reviewers,
  hooks,
  objects,
}: RequestReviewOptions): (
  request: AdmissionRequest,
  toValidating?: (mutated: AdmissionRequest, patch: readonly PatchOperation[]) => AdmissionRequest,
) => Promise<RequestReview> {
  const webhooks = reviewers.flatMap((reviewer) => {
    const { name, phase } = reviewer.endpoint;
    const kind = phase === "mutate" ? "MutatingWebhookConfiguration" : "ValidatingWebhookConfiguration";
    const hook = hooks.find((candidate) => candidate.kind === kind && candidate.name === name);
    return hook === undefined ? [] : [{ ...reviewer, hook }];
  });
  const validating = webhooks.filter(({ endpoint }) => endpoint.phase === "validate");

  return async (request, toValidating = toValidatingRequest) => {
    const calls: WebhookCall[] = [];
    const patch: PatchOperation[] = [];
    const call = async ({ endpoint, review, hook }: (typeof webhooks)[number], current: AdmissionRequest) => {
      const match = matchHook(hook, current, objects);
      if (match === undefined) return "skipped";
      const converted = convertVersion(hook, current, objects);
      const uncertainty = match.uncertainty ?? converted.uncertainty;
      const outcome = await review(converted.request);
      calls.push({ endpoint, outcome, uncertainty });
      if (uncertainty !== undefined) return "skipped";
      patch.push(...outcome.patch);
      return outcome.kind === "allow" ? outcome.patch : "rejected";
    };
    const { mutated, isRejected } = await callMutatingWebhooks(webhooks, request, call, applyDefaults);
    if (!isRejected) {
      const validated = toValidating(mutated, patch);
      for (const webhook of validating) await call(webhook, validated);
    }
    return { calls, object: mutated.object, patch };
  };
}

/** Returns undefined if the API server would not call the webhook for this request. */
function matchHook(
  hook: AdmissionHook,
  request: AdmissionRequest,
  objects: ClusterObjects,
): Pick<WebhookCall, "uncertainty"> | undefined {
  const { group, resource } = request.resource;
  const namespace = group === "" && resource === "namespaces" ? "" : (request.namespace ?? "");
  const hasUnknownLabels =
    namespace !== "" &&
    !objects.complete &&
    objects.get("Namespace", "", namespace) === undefined &&
    hook.namespaceSelector.some(({ key }) => key !== NAME_LABEL);
  const known = hasUnknownLabels
    ? { ...hook, namespaceSelector: hook.namespaceSelector.filter(({ key }) => key === NAME_LABEL) }
    : hook;
  // An objectSelector matches if it matches the new or the stored object (predicates/object/matcher.go).
  const answers = [request.object, request.oldObject]
    .filter((object) => object !== null)
    .map(({ metadata }) => {
      const labels = metadata === undefined ? undefined : (metadata.labels ?? {});
      return matchesRequest(known, { ...toMatchRequest(request), namespace, labels }, objects);
    });
  const isCalled = answers.includes("yes");
  if (!isCalled && !answers.includes("maybe")) return undefined;
  if (hasUnknownLabels) {
    const uncertainty = `the namespaceSelector of ${hook.name} needs the labels of namespace ${namespace}: --objects FILE`;
    return { uncertainty };
  }
  return {
    uncertainty: isCalled ? undefined : `the match conditions of ${hook.name} need data that only the cluster has`,
  };
}

/**
 * Converts a request to the version that the webhook selects, as the API server does with `matchPolicy: Equivalent`.
 * Only changes `apiVersion`. If the versions can have other differences, the result of the review is uncertain.
 */
function convertVersion(
  { rules }: AdmissionHook,
  request: AdmissionRequest,
  objects: ClusterObjects,
): { request: AdmissionRequest; uncertainty?: string } {
  const converted = toSelectedVersion(rules, request);
  if (converted === request) return { request };
  const { group, version, resource } = converted.resource;
  const apiVersion = [group, version].filter(Boolean).join("/");
  const definition = objects.get("CustomResourceDefinition", "", `${resource}.${group}`)?.object;
  const hasConverter = getPath(definition, "spec", "conversion", "strategy") === "Webhook";
  if (definition !== undefined && !hasConverter) return { request: converted };
  const uncertainty = `the API server converts the object to ${apiVersion}: use this version in the file`;
  return { request: converted, uncertainty };
}

function toMatchRequest(request: AdmissionRequest): Omit<Request, "namespace" | "labels"> {
  const { operation, resource, subResource = "", name = "", userInfo, object, oldObject } = request;
  return {
    operation,
    ...resource,
    subresource: subResource,
    name,
    kind: request.kind.kind,
    object: object ?? oldObject,
    oldObject,
    username: userInfo.username ?? "",
    groups: userInfo.groups ?? [],
    // Match conditions ask for rare permissions, such as deleting webhook configurations.
    isAuthorized: false,
  };
}

/** Input of `createRequest`: the fields of an admission request that differ between requests. */
export interface RequestContent {
  readonly operation: Exclude<Operation, "CONNECT">;
  /** `apps/v1/deployments` */
  readonly resource: string;
  /** Null on DELETE. */
  readonly object: KubernetesObject | null;
  /** Null on CREATE. */
  readonly oldObject: KubernetesObject | null;
  readonly userInfo: UserInfo;
}

const OPTIONS = { CREATE: "CreateOptions", UPDATE: "UpdateOptions", DELETE: "DeleteOptions" };

/**
 * Creates an admission request as the API server would send it. The request is a dry run, so that plugins write
 * nothing.
 */
export function createRequest(content: RequestContent): AdmissionRequest {
  const { operation, object, oldObject, userInfo } = content;
  const { group, version, resource } = parseResourceKey(content.resource) ?? {
    group: "",
    version: "",
    resource: content.resource,
  };
  const { kind = "", metadata } = object ?? oldObject ?? {};
  const { name = "", namespace = "" } = metadata ?? {};
  const ofNamespace = group === "" && resource === "namespaces" ? name : namespace;
  const [ofKind, ofResource] = [
    { group, version, kind },
    { group, version, resource },
  ];
  return {
    uid: crypto.randomUUID(),
    kind: ofKind,
    resource: ofResource,
    requestKind: ofKind,
    requestResource: ofResource,
    // As from the API server, mutators get no name for an object with `generateName`.
    ...(name !== "" && { name }),
    ...(ofNamespace !== "" && { namespace: ofNamespace }),
    operation,
    userInfo,
    object: object as AdmissionObject | null,
    oldObject: oldObject as AdmissionObject | null,
    dryRun: true,
    options: { kind: OPTIONS[operation], apiVersion: "meta.k8s.io/v1", dryRun: ["All"] },
  };
}

const WRITTEN_BY_SERVER = ["uid", "resourceVersion", "generation", "creationTimestamp", "managedFields"];

/** Returns an object without the fields that nobody can set in a new one, or that the scheduler writes. */
export function withoutServerFields(existing: KubernetesObject): KubernetesObject {
  const { status: _, ...object } = existing;
  const metadata = without(existing.metadata, WRITTEN_BY_SERVER);
  if (object.kind !== "Pod") return { ...object, metadata };
  return { ...object, metadata, spec: without(object.spec, ["nodeName", "ephemeralContainers"]) };
}

function without(value: unknown, fields: readonly string[]): Record<string, unknown> {
  return Object.fromEntries(Object.entries(value ?? {}).filter(([key]) => !fields.includes(key)));
}
