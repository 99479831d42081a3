import type { AdmissionObject, AdmissionRequest, ClusterSource, KubernetesObject } from "@gatewright/core";
import { isCustomGroup } from "@gatewright/core/k8s";
import { applyDefaults, applySchemaDefaults, getVersionSchema, withPodLevelResources } from "@gatewright/simulator";

/** Returns a request as webhooks get it: with default values, and with the changes of built-in admission plugins. */
export function withDefaults(request: AdmissionRequest, definition: KubernetesObject | undefined): AdmissionRequest {
  const defaulted = withSchemaDefaults(mapObjects(request, applyDefaults), definition);
  return request.oldObject === null ? defaulted : mapObjects(defaulted, withPodLevelResources);
}

/** Returns a request with the default values of its CustomResourceDefinition. */
export function withSchemaDefaults(
  request: AdmissionRequest,
  definition: KubernetesObject | undefined,
): AdmissionRequest {
  // The object of the `scale` subresource is a Scale, which the schema doesn't describe.
  if (definition === undefined || request.subResource === "scale") return request;
  const schema = getVersionSchema(definition, request.resource.version);
  return mapObjects(request, (object) => applySchemaDefaults(object, schema));
}

function mapObjects(request: AdmissionRequest, map: (object: AdmissionObject) => AdmissionObject): AdmissionRequest {
  const { object, oldObject } = request;
  return { ...request, object: object && map(object), oldObject: oldObject && map(oldObject) };
}

/** Returns the CustomResourceDefinition of a request's resource, if the cluster has it. */
export async function findDefinition(
  { resource: { group, resource } }: AdmissionRequest,
  cluster: ClusterSource | undefined,
): Promise<KubernetesObject | undefined> {
  if (cluster === undefined || !isCustomGroup(group)) return undefined;
  const connection = typeof cluster === "function" ? await cluster() : cluster;
  try {
    return await connection.get("apiextensions.k8s.io/v1/customresourcedefinitions", `${resource}.${group}`);
  } catch {
    // On a real cluster, the user may lack permission to read CRDs, so continue without the schema.
    return undefined;
  } finally {
    if (connection !== cluster) await connection.close();
  }
}
