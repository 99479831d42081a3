/** Generates core's list of built-in resources from a real kube-apiserver: `npm run generate resources`. */
import { readFileSync, writeFileSync } from "node:fs";
import { join } from "node:path";
import { fetchServedApi } from "./kubernetes-types/fetch-served-api.ts";
import { KEPT_MARK } from "./kubernetes-types/keep-compatible.ts";
import { type ApiResourceList, isStableVersion } from "./kubernetes-types/openapi.ts";
import { TYPES_FOLDER } from "./kubernetes-types/write-files.ts";

const FILE = "packages/core/src/k8s/discovered-resources.ts";

/** The same as `ServedResource` of core. */
interface ServedResource {
  group: string;
  resource: string;
  versions: string[];
  namespaced: boolean;
  subresources: string[];
}

/** Returns the resources that only earlier releases serve. The types keep them, so generate those first. */
function listKeptResources(): ApiResourceList[] {
  const lines = readFileSync(join(TYPES_FOLDER, "kinds.ts"), "utf8").split("\n");
  return lines.flatMap((line) => {
    const [, groupVersion = "", name = "", scope] = /"([^/]+\/[^/]+)\/(.+)": "(Cluster|Namespaced)";/.exec(line) ?? [];
    if (scope === undefined || !KEPT_MARK.test(line)) return [];
    return { groupVersion, resources: [{ name, kind: "", verbs: [], namespaced: scope === "Namespaced" }] };
  });
}

/**
 * Joins the versions and the subresources of each resource, including those of earlier releases. The result is sorted
 * by group and name. Beta and read-only resources come last in their group, because the first resource that matches a
 * wildcard serves as its example.
 */
export function toServedResources(lists: readonly ApiResourceList[]): ServedResource[] {
  const entries = [...lists, ...listKeptResources()].flatMap(({ groupVersion, resources }) => {
    // Reverse the parts, because the core group has only a version: `v1`.
    const [version = "", group = ""] = groupVersion.split("/").toReversed();
    return resources.map(({ name, namespaced = false, verbs }) => {
      const [resource = "", subresource] = name.split("/");
      return { group, version, resource, subresource, namespaced, verbs };
    });
  });
  const byResource = Map.groupBy(entries, ({ group, resource }) => `${group}/${resource}`);
  const ranked = [...byResource].map(([key, related]) => {
    const mainEntries = related.filter(({ subresource }) => subresource === undefined);
    if (mainEntries[0] === undefined) throw new Error(`The discovery has only subresources of ${key}`);
    const { group, resource, namespaced } = mainEntries[0];
    const versions = mainEntries.map(({ version }) => version).toSorted();
    const subresources = [...new Set(related.flatMap(({ subresource }) => subresource ?? []))].toSorted();
    const isStableAndWritable = mainEntries.some(
      ({ version, verbs }) => isStableVersion(version) && verbs.includes("create"),
    );
    const sortKey = `${group} ${isStableAndWritable ? 0 : 1} ${resource}`;
    return { sortKey, served: { group, resource, versions, namespaced, subresources } };
  });
  return ranked.toSorted((a, b) => (a.sortKey < b.sortKey ? -1 : 1)).map(({ served }) => served);
}

/** Returns the text of the generated file, before formatting. */
function toSource(gitVersion: string, resources: readonly ServedResource[]): string {
  // Turns `v1.36.3` into `1.36`.
  const release = gitVersion.slice(1).split(".", 2).join(".");
  return `// Generated from the discovery of kube-apiserver ${gitVersion} by \`npm run generate resources\`. Do not edit.

/** The Kubernetes release that the built-in resources come from. @internal */
export const KUBERNETES_VERSION = "${release}";

export const discoveredResources = ${JSON.stringify(resources)};
`;
}

if (import.meta.main) {
  const { gitVersion, resourceLists } = await fetchServedApi();
  const resources = toServedResources(resourceLists);
  writeFileSync(join(import.meta.dirname, "../../..", FILE), toSource(gitVersion, resources));
  console.log(`${resources.length} resources written to ${FILE}`);
}
