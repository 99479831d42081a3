import { builtinResources } from "@gatewright/core";
import {
  asArray,
  asObject,
  asString,
  asStringMap,
  getPath,
  getPlural,
  isCustomGroup,
  NAME_LABEL,
  type ServedResource,
} from "@gatewright/core/k8s";
import type { LabelMap } from "./label-selector.ts";
import type { SourceObject } from "./source-object.ts";

const BUILTIN_PLURALS = new Set(builtinResources.map(({ resource }) => resource));
const BUILTIN_RESOURCES = indexResources(builtinResources);

/** An object of the cluster, identified by its name. @internal */
export interface NamedObject {
  readonly kind: string;
  readonly namespace: string;
  readonly name: string;
  readonly sourceObject: SourceObject;
  readonly object: Readonly<Record<string, unknown>>;
}

/**
 * An index of the objects that affect webhook matching, such as Namespaces, and of all known API resources.
 * @internal
 */
export interface ClusterObjects {
  /** Whether these are all objects. Otherwise, the labels of a missing Namespace are unknown. */
  readonly complete: boolean;
  get(kind: string, namespace: string, name: string): NamedObject | undefined;
  list(kind: string): readonly NamedObject[];
  /** Returns the labels of a namespace. A namespace that is not known has only the label with its name. */
  getNamespaceLabels(name: string): LabelMap;
  /** All known resources: built-in resources and custom resources. */
  readonly resources: readonly ServedResource[];
  /** Returns a resource. Undefined if the resource does not exist, or is an unknown custom resource. */
  getResource(group: string, resource: string): ServedResource | undefined;
  /** Returns the CustomResourceDefinition of a resource. */
  getDefinition(resource: { readonly group: string; readonly resource: string }): NamedObject["object"] | undefined;
}

/**
 * Indexes objects by kind, namespace and name. Objects without a kind or a name are left out. So are custom resources
 * with the kind of a built-in resource, such as the Service of Knative.
 * @internal
 */
export function indexClusterObjects({
  objects,
  complete,
  resources: discovered,
}: {
  readonly objects: readonly SourceObject[];
  readonly complete: boolean;
  /** @default the built-in resources, and those of the CRDs in `objects` */
  readonly resources?: readonly ServedResource[];
}): ClusterObjects {
  const named = objects.flatMap((sourceObject): NamedObject[] => {
    const object = asObject(sourceObject.object);
    const kind = asString(object["kind"]);
    const name = asString(getPath(object, "metadata", "name"));
    if (kind === undefined || name === undefined || shadowsBuiltinKind(object, kind)) return [];
    const namespace = asString(getPath(object, "metadata", "namespace")) ?? "";
    return [{ kind, namespace, name, sourceObject, object }];
  });
  const byKind = Map.groupBy(named, ({ kind }) => kind);
  const byName = new Map(named.map((item) => [toObjectKey(item.kind, item.namespace, item.name), item]));
  const list = (kind: string) => byKind.get(kind) ?? [];
  const get = (kind: string, namespace: string, name: string) => byName.get(toObjectKey(kind, namespace, name));
  const custom = toServedResources(list("CustomResourceDefinition"));
  const resources = discovered ?? [...custom, ...builtinResources];
  const [served, builtin] = discovered ? [indexResources(discovered)] : [indexResources(custom), BUILTIN_RESOURCES];
  return {
    complete,
    get,
    list,
    resources,
    getNamespaceLabels(name) {
      const namespace = get("Namespace", "", name)?.object;
      return { ...asStringMap(getPath(namespace, "metadata", "labels")), [NAME_LABEL]: name };
    },
    getResource: (group, resource) => builtin?.get(`${group}/${resource}`) ?? served.get(`${group}/${resource}`),
    getDefinition: ({ group, resource }) => get("CustomResourceDefinition", "", `${resource}.${group}`)?.object,
  };
}

/**
 * Returns the versions that a webhook can get a resource in. They include those that its CRD no longer serves.
 * @internal
 */
export function listEquivalentVersions(
  objects: ClusterObjects,
  attributes: { readonly group: string; readonly resource: string },
): readonly string[] | undefined {
  const definition = objects.getDefinition(attributes);
  if (definition === undefined) return objects.getResource(attributes.group, attributes.resource)?.versions;
  return asArray(getPath(definition, "spec", "versions")).flatMap(
    (version) => asString(getPath(version, "name")) ?? [],
  );
}

function indexResources(resources: readonly ServedResource[]): ReadonlyMap<string, ServedResource> {
  return new Map(resources.map((resource) => [`${resource.group}/${resource.resource}`, resource]));
}

function toObjectKey(kind: string, namespace: string, name: string): string {
  return `${kind} ${namespace}/${name}`;
}

/** Returns whether an object is a custom resource that could be taken for a built-in one. */
function shadowsBuiltinKind(object: NamedObject["object"], kind: string): boolean {
  const [group = ""] = asString(object["apiVersion"])?.split("/") ?? [];
  return isCustomGroup(group) && BUILTIN_PLURALS.has(getPlural(kind));
}

function toServedResources(definitions: readonly NamedObject[]): ServedResource[] {
  return definitions.map(({ object }) => {
    const spec = asObject(object["spec"]);
    const versions = asArray(spec["versions"]).filter((version) => getPath(version, "served") === true);
    const subresources = versions.flatMap((version) => Object.keys(asObject(getPath(version, "subresources"))));
    return {
      group: asString(spec["group"]) ?? "",
      resource: asString(getPath(spec, "names", "plural")) ?? "",
      versions: versions.flatMap((version) => asString(getPath(version, "name")) ?? []),
      namespaced: spec["scope"] !== "Cluster",
      subresources: [...new Set(subresources)],
    };
  });
}
