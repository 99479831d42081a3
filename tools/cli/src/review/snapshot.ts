import type { ClusterConnection, KubernetesObject } from "@gatewright/core";
import { asArray, asObject, isCustomGroup, parseResourceKey } from "@gatewright/core/k8s";
import type { InspectedConfigFile } from "@gatewright/server/config";
import { formatYaml } from "@gatewright/simulator/yaml";
import type { ShowProgress } from "../terminal/progress.ts";
import { listReads, toSelectionRecord } from "./snapshot-selection.ts";

const CRD_RESOURCE = "apiextensions.k8s.io/v1/customresourcedefinitions";

// Time limit for each page of a list. An API server under load can need minutes.
const LIST_TIMEOUT_MS = 300_000;

/**
 * Reads the objects that plugins can read from the cluster, and returns them as YAML for the option `--objects`. Leaves out
 * the data and the annotations of Secrets.
 *
 * @throws ClusterError if the objects cannot be read
 */
export async function createSnapshot(
  connection: Pick<ClusterConnection, "get" | "list" | "listResources">,
  config: InspectedConfigFile,
  showProgress: ShowProgress,
): Promise<string> {
  const documents: object[] = [];
  for (const { resource, saved, isOptional } of await listReads(config)) {
    showProgress(`reading ${resource}`);
    const { group = "", version = "", resource: plural = "" } = parseResourceKey(resource) ?? {};
    const apiVersion = group === "" ? version : `${group}/${version}`;
    if (isOptional) {
      const served = await connection.listResources(apiVersion);
      if (!served.includes(plural)) {
        // Save the discovery result to record that the resource doesn't exist. An empty list would need its kind, which
        // is unknown without the CRD.
        const resources = served.map((name) => ({ name }));
        documents.push({ apiVersion: "v1", kind: "APIResourceList", groupVersion: apiVersion, resources });
        continue;
      }
    }
    if (isCustomGroup(group)) {
      const definition = await connection.get(CRD_RESOURCE, `${plural}.${group}`);
      if (definition !== undefined) documents.push(withoutSchema(definition));
    }
    const lists = await Promise.all(
      saved.map((selection) => connection.list(resource, { ...selection, timeoutMs: LIST_TIMEOUT_MS })),
    );
    // Selections can overlap.
    const items = new Map(
      lists.flatMap((list) => list.items).map((item) => [`${item.metadata.namespace}/${item.metadata.name}`, item]),
    );
    // Each resource has its own list, because an empty list says that the cluster has no such objects.
    documents.push({ apiVersion, kind: `${lists[0]?.kind}List`, items: [...items.values()].map(sanitizeObject) });
    documents.push(...toSelectionRecord(resource, saved));
  }
  return documents.map((document) => formatYaml(document)).join("---\n");
}

/** Removes `managedFields`. For a Secret, also removes the data, and the annotations, which can repeat the data. */
function sanitizeObject(object: KubernetesObject): object {
  // `formatYaml` leaves out undefined fields.
  const metadata = { ...object.metadata, managedFields: undefined };
  if (object.kind !== "Secret") return { ...object, metadata };
  const removed = { data: undefined, stringData: undefined };
  return { ...object, ...removed, metadata: { ...metadata, annotations: undefined } };
}

/** Shrinks a CustomResourceDefinition to its name and its `spec`, without the schemas of the versions. */
function withoutSchema({ apiVersion, kind, metadata, spec }: KubernetesObject): object {
  const versions = asArray(asObject(spec)["versions"]).map((version) => ({
    ...asObject(version),
    schema: undefined,
  }));
  const name = metadata?.name;
  return { apiVersion, kind, metadata: { name }, spec: { ...asObject(spec), versions } };
}
