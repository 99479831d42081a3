import type { AdmissionObject, AdmissionRequest } from "@gatewright/core";
import { isEqualData } from "@gatewright/core/k8s";
import { getName, kubectl, toCollectionPath, toCreateCommand, toEvictCommand } from "../objects/commands.ts";
import {
  type Attempt,
  buildVariant,
  describeObject,
  describeUser,
  explainAllowed,
  type Finding,
  isDenied,
  sendCreate,
  toEviction,
  toStored,
} from "./attempt.ts";

const EVICTION_HINT =
  'The object of this request is an Eviction, so add "v1/pods" to reads, and read the Pod with cluster.get().';

/** Tries to remove an object whose deletion the plugin denies: by eviction, and as an item of a collection. */
export async function findDeletionBypasses(attempt: Attempt, object: AdmissionObject): Promise<Finding[]> {
  // Drop the DeleteOptions, so that an eviction isn't reported as a bypass of a rule that only denies force deletion.
  const deletion = buildVariant({ ...attempt.request, options: null }, { operation: "DELETE", oldObject: object });
  if (!isDenied(await attempt.send(deletion, toStored(object)))) return [];
  const setupCommands = (await sendCreate(attempt, object)).allowed ? [toCreateCommand(object)] : [];
  const findings = [await tryEviction(attempt, object), await tryDeleteCollection(attempt, object, deletion)];
  return findings
    .filter((finding) => finding !== undefined)
    .map((finding) => ({ ...finding, commands: [...setupCommands, ...finding.commands] }));
}

async function tryEviction(attempt: Attempt, object: AdmissionObject): Promise<Finding | undefined> {
  const { request } = attempt;
  if (request.resource.group !== "" || request.resource.resource !== "pods") return undefined;
  const eviction = toEviction(object);
  const sent = buildVariant(request, { operation: "CREATE", subResource: "eviction", object: eviction });
  const result = await attempt.send(sent, toStored(object));
  if (!result.allowed || attempt.knownFindings.has("eviction")) return undefined;
  // An Eviction identifies its Pod only by name. If a case also deletes a Pod with this name, the allowed eviction
  // could be for that unprotected Pod, so it doesn't count as intended.
  const hasName = ({ name, namespace }: AdmissionRequest) =>
    name === getName(object) && namespace === object.metadata?.namespace;
  const isIntended =
    (await attempt.someIntended((other) => hasName(other) && isEqualData(other.object, eviction))) &&
    !(await attempt.someIntended((other) => hasName(other) && other.operation === "DELETE"));
  if (isIntended) return undefined;
  const user = describeUser(request);
  return {
    key: "eviction",
    permissions: "create pods/eviction",
    story: `${user} cannot delete the ${describeObject(object)}, but can evict it, as kubectl drain does`,
    commands: [toEvictCommand(eviction)],
    advice: [explainAllowed(attempt, sent, result, EVICTION_HINT)],
  };
}

/** Sends the denied deletion without a name, as the API server does for each item of a deletecollection. */
async function tryDeleteCollection(
  attempt: Attempt,
  object: AdmissionObject,
  deletion: AdmissionRequest,
): Promise<Finding | undefined> {
  const { resource } = attempt.request;
  // Skip Namespaces, which don't support deletecollection.
  if (resource.resource === "namespaces") return undefined;
  const { name: _, ...namelessDeletion } = deletion;
  if (!(await attempt.send(namelessDeletion, toStored(object))).allowed) return undefined;
  const user = describeUser(attempt.request);
  const collection = toCollectionPath(resource, object.metadata?.namespace);
  // The name of a Role can contain the separators of a selector and of a query, and would then select another object.
  const name = encodeURIComponent(getName(object).replaceAll(/[\\,=]/g, "\\$&"));
  return {
    key: "deletecollection",
    permissions: `deletecollection ${resource.resource}`,
    story: `${user} cannot delete the ${describeObject(object)} by its name, but as an item of a collection`,
    commands: [kubectl({}, ["delete", "--raw", `${collection}?fieldSelector=metadata.name=${name}`])],
    advice: ["Such a request has no request.name. Read oldObject.metadata.name."],
  };
}
