import type { AdmissionObject, AdmissionRequest } from "@gatewright/core";
import {
  createRequest,
  listOperations,
  type ResourceParts,
  splitResourceKey,
  toApiVersion,
} from "@gatewright/core/k8s";
import { getNamespace, indexClusterObjects } from "@gatewright/simulator";
import type { ManifestRequest } from "../../protocol/api.ts";
import { createSubject, DEFAULT_NAMESPACE } from "./create-subject.ts";
import { findDefinition, getDefinition, listServed } from "./discovery.ts";
import { InputError } from "./input-error.ts";
import { createFieldError, type ParsedObject, parseObject } from "./parse-object.ts";
import type { RegisteredWebhooks } from "./registration.ts";
import { formatResource, selectResource } from "./select-resource.ts";

export interface ManifestRequests {
  /** The request. If the scope of its resource is unknown, a second one is for the cluster scope. */
  readonly requests: readonly [AdmissionRequest, AdmissionRequest?];
  /** The CRD of the resource. */
  readonly definition: object | undefined;
  readonly isResourceGuessed: boolean;
  /** What the requests assume, as sentences. */
  readonly assumptions: readonly string[];
}

/**
 * Returns the request that mutating webhooks get for a manifest.
 *
 * @throws InputError if the API server rejects the manifest
 */
export async function createManifestRequests(
  input: ManifestRequest,
  { configurations, connection }: RegisteredWebhooks,
): Promise<ManifestRequests> {
  const source = parseObject(input.text);
  const { kind } = source.object;
  const ownDefinition = await findDefinition(connection, source.object);
  const subject = resolveManifest(source, ownDefinition, configurations);
  const isKnown = findServed(splitResourceKey(subject.resource), ownDefinition) !== undefined;
  const entered = input.resource.trim();
  const { parts, alternatives } = selectResource(source.object, { key: subject.resource, isKnown }, entered);
  const names = await listServed(connection, toApiVersion(parts.group, parts.version));
  if (names !== undefined) assertServed(parts, names);
  const definition = ownDefinition ?? (await getDefinition(connection, parts));
  const served = findServed(parts, definition);

  const operations = listOperations(parts, [served ?? { ...parts, versions: [], namespaced: true, subresources: [] }]);
  const operation = (operations.length === 1 ? operations[0] : input.operation) as AdmissionRequest["operation"];
  const { name, generateName, namespace: enteredNamespace } = source.object.metadata ?? {};
  const needsName = served !== undefined && operations.length > 1;
  if (needsName && !name && !(generateName && operation === "CREATE")) {
    throw createFieldError(source, "metadata.name", "metadata.name is missing");
  }
  const toRequest = (namespace: string | undefined) =>
    createScopedRequest(subject.object, { parts, operation, namespace, userInfo: input.userInfo });
  const namespace = getNamespace(source, DEFAULT_NAMESPACE);
  const isNamespaced = served?.namespaced ?? true;

  const isResourceGuessed = served === undefined && names === undefined && entered === "";
  const key = formatResource(parts);
  const assumptions = [
    alternatives.length > 0 && `A ${kind} can also be sent to ${alternatives.join(", ")}. Enter that under Resource.`,
    isResourceGuessed && `Without a cluster, ${key} is only a guess. If it's wrong, enter the plural under Resource.`,
    served === undefined && `The CRD of ${parts.resource} isn't available, so their scope and defaults are unknown.`,
    operation !== input.operation && `The only operation for ${key} is ${operation}.`,
    isNamespaced && !enteredNamespace && `The manifest has no namespace, so this assumes ${DEFAULT_NAMESPACE}.`,
    !isNamespaced && enteredNamespace && `The API server ignores the namespace, because ${parts.resource} have none.`,
    (operation === "UPDATE" || operation === "DELETE") && "This assumes that the stored object equals the manifest.",
  ].filter((text) => typeof text === "string" && text !== "") as string[];
  const request = toRequest(isNamespaced ? namespace : undefined);
  return { requests: served ? [request] : [request, toRequest(undefined)], definition, isResourceGuessed, assumptions };
}

/** Returns the manifest with its defaults, and the resource of its kind. */
function resolveManifest(
  source: ParsedObject,
  definition: object | undefined,
  configurations: readonly object[],
): { object: AdmissionObject; resource: string } {
  const { request, resource, validationError, variable } = createSubject(source, definition, configurations);
  if (resource === undefined || request.object === null) {
    throw createFieldError(source, "kind", "enter the object of the request, not its AdmissionReview");
  }
  if (validationError !== undefined) throw new InputError(validationError.message, validationError.place);
  // A variable matters only in the metadata, which selectors read.
  if (variable?.field.startsWith("metadata.")) throw createFieldError(source, variable.field, variable.message);
  return { object: request.object, resource };
}

function findServed({ group, resource }: { group: string; resource: string }, definition: object | undefined) {
  return indexClusterObjects({ objects: [{ object: definition }], complete: false }).getResource(group, resource);
}

/** @param names - the cluster's resources in the API version of `parts` */
function assertServed(parts: ResourceParts, names: readonly string[]): void {
  if (names.includes([parts.resource, parts.subresource].filter(Boolean).join("/"))) return;
  const resources = names.filter((name) => !name.includes("/"));
  const hint = resources.length > 0 ? ` Its resources in that API version are ${resources.join(", ")}.` : "";
  throw new InputError(`The cluster doesn't serve ${formatResource(parts)}, so it calls no webhook for that.${hint}`);
}

interface Attributes extends Pick<AdmissionRequest, "operation" | "userInfo"> {
  readonly parts: ResourceParts;
  /** Undefined for a cluster-scoped resource. */
  readonly namespace: string | undefined;
}

function createScopedRequest(manifest: AdmissionObject, { parts, operation, namespace, userInfo }: Attributes) {
  const { metadata: { namespace: _, ...metadata } = {}, ...content } = manifest;
  // The options of a connection have no metadata.
  const object =
    operation === "CONNECT" ? content : { ...content, metadata: { ...metadata, ...(namespace && { namespace }) } };
  return createRequest({
    operation,
    resource: parts,
    subResource: parts.subresource,
    name: metadata.name,
    namespace,
    object: operation === "DELETE" ? null : object,
    oldObject: operation === "UPDATE" || operation === "DELETE" ? object : null,
    userInfo,
    dryRun: false,
  });
}
