import { readFileSync } from "node:fs";
import type { AdmissionRequest, ClusterSource, KubernetesObject } from "@gatewright/core";
import { copyJson, getPath, isCustomGroup } from "@gatewright/core/k8s";
import { parseManifests } from "@gatewright/simulator/manifests";
import { findDefinition } from "../admission/defaults.ts";
import { findBuiltin } from "../admission/resources.ts";
import { listAt } from "../objects/changes.ts";

interface DefinitionLookup {
  request: AdmissionRequest;
  cluster?: ClusterSource;
  crdFile?: string | URL;
}

/**
 * Returns the CustomResourceDefinition of a case's resource, from `crdFile` or else from `cluster`.
 *
 * @throws Error if `crdFile` cannot be read, or contains no CustomResourceDefinition at all
 */
export async function loadDefinition({
  request,
  cluster,
  crdFile,
}: DefinitionLookup): Promise<KubernetesObject | undefined> {
  const { group, resource } = request.resource;
  if (crdFile === undefined || !isCustomGroup(group)) return findDefinition(request, cluster);
  const definition = readDefinitions(crdFile).find(({ metadata }) => metadata?.name === `${resource}.${group}`);
  return definition ?? findDefinition(request, cluster);
}

/** Applies the plural and the scope in `crdFile` to a request. Builders such as `creates()` can only guess them. */
export function resolveResource(request: AdmissionRequest, crdFile: string | URL): AdmissionRequest {
  const { resource, kind } = request;
  const definition = readDefinitions(crdFile).find(({ spec }) => {
    if (getPath(spec, "group") !== resource.group) return false;
    // Match by plural if the object belongs to another group, as the Scale of a subresource does.
    if (kind.group !== resource.group) return getPath(spec, "names", "plural") === resource.resource;
    return getPath(spec, "names", "kind") === kind.kind;
  });
  const plural = getPath(definition, "spec", "names", "plural");
  if (typeof plural !== "string") return request;
  const resolved = copyJson(request);
  resolved.resource.resource = plural;
  if (resolved.requestResource) resolved.requestResource.resource = plural;
  if (getPath(definition, "spec", "scope") === "Cluster") {
    delete resolved.namespace;
    delete resolved.object?.metadata?.namespace;
    delete resolved.oldObject?.metadata?.namespace;
  }
  return resolved;
}

/** Returns the subresources of a request's resource. Returns undefined for a custom resource that isn't in `crdFile`. */
export function listSubresources(
  { resource }: AdmissionRequest,
  crdFile: string | URL | undefined,
): readonly string[] | undefined {
  if (crdFile === undefined || !isCustomGroup(resource.group)) return findBuiltin(resource)?.subresources;
  const name = `${resource.resource}.${resource.group}`;
  const definition = readDefinitions(crdFile).find(({ metadata }) => metadata?.name === name);
  const version = listAt(definition, ["spec", "versions"]).find((other) => other["name"] === resource.version);
  return version && Object.keys(version["subresources"] ?? {});
}

/** Caches the last file, because every case reads it several times, and a CRD bundle can have megabytes of YAML. */
let lastParsed: { text: string; definitions: KubernetesObject[] } | undefined;

export function readDefinitions(crdFile: string | URL): KubernetesObject[] {
  const text = readFileSync(crdFile, "utf8");
  if (lastParsed?.text === text) return lastParsed.definitions;
  const definitions = parseManifests(String(crdFile), text)
    .map(({ object }) => object as KubernetesObject)
    .filter((object) => object?.kind === "CustomResourceDefinition");
  if (definitions.length === 0) throw new Error(`crdFile has no CustomResourceDefinition: ${String(crdFile)}`);
  lastParsed = { text, definitions };
  return definitions;
}
