import type { AdmissionRequest } from "@gatewright/core";
import { includesValue, isExempt, matchesResource, toResourceKey } from "@gatewright/core/k8s";
import { getPhase, type Interceptor, parseWebhooks } from "../match/interceptors.ts";
import { matchRequest } from "../match/match-request.ts";
import type { ClusterObjects } from "../objects/cluster-objects.ts";
import { prepareRequest } from "./prepare-object.ts";

/** Says whether the API server calls a webhook for a request. @internal */
export interface WebhookMatch {
  readonly phase: "mutate" | "validate";
  readonly webhook: string;
  /** `rejected`: a match condition fails, so the API server rejects the request without a call. */
  readonly answer: "called" | "skipped" | "rejected" | "unchecked";
  /** The rule, selector or condition that decides. Undefined for a webhook that is called. */
  readonly reason?: string;
}

/** What is known about a request and its cluster. @internal */
export interface ExplainOptions {
  /** Without the request's Namespace among them, a selector for its labels can't be checked. */
  readonly objects: ClusterObjects;
  /** Whether the request lacks what the API server adds before validation, such as a generated name. @default false */
  readonly isFromManifest?: boolean;
  /** Whether the name of the resource is only the usual plural of the kind. @default false */
  readonly isResourceGuessed?: boolean;
}

/**
 * Matches a request against each webhook as the admission chain does, but calls none of them.
 * @internal
 */
export function explainRequest(
  configurations: readonly object[],
  request: AdmissionRequest,
  { objects, isFromManifest = false, isResourceGuessed = false }: ExplainOptions,
): WebhookMatch[] {
  const webhooks = parseWebhooks(configurations);
  const requests = { mutate: request, validate: isFromManifest ? prepareRequest(request, objects) : request };
  const { group, resource } = request.resource;
  const listGroupRules = ({ rules }: Interceptor) => rules.filter(({ apiGroups }) => includesValue(apiGroups, group));
  // A rule that names the guessed resource confirms it.
  const mayBeOtherResource =
    isResourceGuessed && !webhooks.flatMap(listGroupRules).some(({ resources }) => resources.includes(resource));

  return webhooks.map((interceptor): WebhookMatch => {
    const names = { phase: getPhase(interceptor), webhook: interceptor.name };
    const match = matchRequest(interceptor, requests[names.phase], objects, ["rbac", "missing-fields"]);
    if (match.answer === "yes") return { ...names, answer: "called" };
    const { answer, field, reason } = match;
    if (answer === "maybe") return { ...names, answer: "unchecked", reason };
    if (answer === "error" && interceptor.failurePolicy === "Fail") return { ...names, answer: "rejected", reason };
    if (field !== "rules") return { ...names, answer: "skipped", reason };
    if (mayBeOtherResource && listGroupRules(interceptor).length > 0) {
      const guess = `no rule matches ${resource}, but a ${request.kind.kind} may have another resource`;
      return { ...names, answer: "unchecked", reason: guess };
    }
    return { ...names, answer: "skipped", reason: describeMissingRule(interceptor, request) };
  });
}

function describeMissingRule({ rules }: Interceptor, { resource, subResource = "", operation }: AdmissionRequest) {
  if (isExempt(resource)) return `the API server never sends ${resource.resource} to webhooks`;
  // The short name would be misleading if a rule has it, for another API group or version.
  const hasNamesake = rules.some(
    (rule) =>
      includesValue(rule.operations, operation) && matchesResource(rule.resources, resource.resource, subResource),
  );
  const name = hasNamesake ? toResourceKey(resource, resource.version) : resource.resource;
  return `no plugin has ${[name, subResource].filter(Boolean).join("/")} with ${operation} in "on"`;
}
