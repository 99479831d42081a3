import type { AdmissionObject } from "@gatewright/core";
import { isEqualData } from "@gatewright/core/k8s";
import { getName, kubectl, toCollectionPath, toCreateCommand, toEvictCommand } from "../objects/commands.ts";
import {
  create,
  describeObject,
  describeUser,
  explainAllowed,
  type Finding,
  isDenied,
  toEviction,
  toStored,
  type Attempt,
  vary,
} from "./attempt.ts";

/** Tries to remove an object whose deletion the plugin denies: by eviction, and as an item of a collection. */
export async function findDeletions(attempt: Attempt, object: AdmissionObject): Promise<Finding[]> {
  const { request } = attempt;
  const { resource } = request;
  const stored = toStored(object);
  // Without options: an eviction is no bypass of a rule against force.
  const deletion = vary({ ...request, options: null }, { operation: "DELETE", oldObject: object });
  if (!isDenied(await attempt.send(deletion, stored))) return [];
  const [name, namespace] = [getName(object), object.metadata?.namespace];
  const collection = toCollectionPath(resource, namespace);
  const setup = (await create(attempt, object)).allowed ? [toCreateCommand(object)] : [];
  const findings: Finding[] = [];

  if (resource.group === "" && resource.resource === "pods") {
    const eviction = toEviction(object);
    const sent = vary(request, { operation: "CREATE", subResource: "eviction", object: eviction });
    const result = await attempt.send(sent, stored);
    // An Eviction has only the name of its Pod. A Pod that can be deleted must not have the same name.
    const cases = attempt.intended.filter((other) => other.name === name && other.namespace === namespace);
    const isIntended =
      cases.some((other) => isEqualData(other.object, eviction)) &&
      cases.every(({ operation }) => operation !== "DELETE");
    if (result.allowed && !isIntended) {
      findings.push({
        key: "eviction",
        permissions: "create pods/eviction",
        story: `${describeUser(request)} cannot delete the ${describeObject(object)}, but can evict it, as kubectl drain does`,
        commands: [...setup, toEvictCommand(eviction)],
        advice: [
          explainAllowed(
            attempt,
            sent,
            result,
            'The object of this request is an Eviction, so add "v1/pods" to reads, and read the Pod with cluster.get().',
          ),
        ],
      });
    }
  }

  // Namespaces have no deletecollection.
  if (resource.resource !== "namespaces") {
    const { name: _, ...item } = deletion;
    if ((await attempt.send(item, stored)).allowed) {
      findings.push({
        key: "deletecollection",
        permissions: `deletecollection ${resource.resource}`,
        story: `${describeUser(request)} cannot delete the ${describeObject(object)} by its name, but as an item of a collection`,
        commands: [...setup, kubectl({}, ["delete", "--raw", `${collection}?fieldSelector=metadata.name=${name}`])],
        advice: ["Such a request has no request.name. Read oldObject.metadata.name."],
      });
    }
  }
  return findings;
}
