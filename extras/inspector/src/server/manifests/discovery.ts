/** Asks the cluster about its resources. Each function returns undefined if there is no connection, or a call fails. */
import { getPath, getPlural, isCustomGroup, splitResourceKey } from "@gatewright/core/k8s";
import type { RegisteredWebhooks } from "./registration.ts";

type Connection = RegisteredWebhooks["connection"];

/** Matches the API versions that can exist. Any other text must not become part of a URL. */
const API_VERSION = /^(?:[a-z\d][a-z\d.-]*\/)?[a-z\d-]+$/;

/** Returns the names in the discovery of an API version, such as `deployments` and `deployments/scale`. */
export async function listServed(connection: Connection, apiVersion: string): Promise<readonly string[] | undefined> {
  return API_VERSION.test(apiVersion) ? connection?.listResources(apiVersion).catch(() => undefined) : [];
}

/** Returns the CustomResourceDefinition of a resource. */
export async function getDefinition(
  connection: Connection,
  { group, resource }: { readonly group: string; readonly resource: string },
): Promise<object | undefined> {
  if (!isCustomGroup(group)) return undefined;
  const name = `${resource}.${group}`;
  return connection?.get("apiextensions.k8s.io/v1/customresourcedefinitions", name).catch(() => undefined);
}

/** Returns the CustomResourceDefinition of a kind. */
export async function findDefinition(
  connection: Connection,
  { apiVersion, kind }: { readonly apiVersion: string; readonly kind: string },
): Promise<object | undefined> {
  const plural = getPlural(kind);
  const { group } = splitResourceKey(`${apiVersion}/${plural}`);
  if (!isCustomGroup(group)) return undefined;
  const resources = (await listServed(connection, apiVersion))?.filter((name) => !name.includes("/")) ?? [];
  // CRDs can be large, so start with the likely one.
  for (const resource of resources.toSorted((a, b) => Number(b === plural) - Number(a === plural))) {
    const definition = await getDefinition(connection, { group, resource });
    if (getPath(definition, "spec", "names", "kind") === kind) return definition;
  }
  return undefined;
}
