/** Answers "Why not called?" for every backend. */
import type { AdmissionRequest } from "@gatewright/core";
import { explainRequest, indexClusterObjects, type WebhookMatch } from "@gatewright/simulator";
import type { Explanation, ManifestRequest } from "../../protocol/api.ts";
import { getDefinition } from "./discovery.ts";
import { createManifestRequests } from "./manifest-requests.ts";
import type { RegisteredWebhooks } from "./registration.ts";
import { formatResource } from "./select-resource.ts";

/** Says for each webhook whether the API server calls it for a recorded request, and otherwise why not. */
export async function explainRecorded(
  request: AdmissionRequest,
  registration: RegisteredWebhooks,
): Promise<WebhookMatch[]> {
  const { namespace } = await readNamespace(request, registration);
  const definition = await getDefinition(registration.connection, request.resource);
  return explainRequest(registration.configurations, request, { objects: toIndex(namespace, definition) });
}

/**
 * Like `explainRecorded`, but for the request that a manifest results in.
 *
 * @throws InputError if the API server rejects the manifest
 */
export async function explainManifest(input: ManifestRequest, registration: RegisteredWebhooks): Promise<Explanation> {
  const { requests, definition, isResourceGuessed, assumptions } = await createManifestRequests(input, registration);
  const [request, clusterRequest] = requests;
  const { namespace, isMissing } = await readNamespace(request, registration);
  const options = { objects: toIndex(namespace, definition), isFromManifest: true, isResourceGuessed };
  const matches = explainRequest(registration.configurations, request, options);
  const ifClusterScoped = clusterRequest && explainRequest(registration.configurations, clusterRequest, options);

  const resource = formatResource({ ...request.resource, subresource: request.subResource });
  const scope = hasNamespace(request) ? ` in the namespace ${request.namespace}` : "";
  return {
    summary: `${request.operation} ${resource}${scope}${clusterRequest ? ", or without one" : ""}`,
    assumptions,
    missingNamespace: isMissing && !clusterRequest ? request.namespace : undefined,
    matches: matches.map((match, index) => joinScopes(match, ifClusterScoped?.[index] ?? match)),
  };
}

const toIndex = (...objects: unknown[]) =>
  indexClusterObjects({ objects: objects.map((object) => ({ object })), complete: false });

/** A request for a Namespace repeats its name as the namespace. */
function hasNamespace({ namespace, resource }: AdmissionRequest): boolean {
  return Boolean(namespace) && !(resource.group === "" && resource.resource === "namespaces");
}

/** Reads the Namespace of a request. If the read fails, the Namespace is unknown, but not missing. */
async function readNamespace(
  request: AdmissionRequest,
  { connection }: RegisteredWebhooks,
): Promise<{ namespace?: object | undefined; isMissing: boolean }> {
  if (connection === undefined || !hasNamespace(request)) return { isMissing: false };
  return connection.get("v1/namespaces", request.namespace ?? "").then(
    (namespace) => ({ namespace, isMissing: namespace === undefined }),
    () => ({ isMissing: false }),
  );
}

/** Keeps an answer only if it's the same in both scopes. */
function joinScopes(namespaced: WebhookMatch, clusterScoped: WebhookMatch): WebhookMatch {
  if (namespaced.answer === clusterScoped.answer) return namespaced;
  const describe = ({ reason = "the webhook is called" }: WebhookMatch) => reason;
  const reason = `if the resource is namespaced, ${describe(namespaced)}; otherwise, ${describe(clusterScoped)}`;
  return { ...namespaced, answer: "unchecked", reason };
}
