/** What Flux, Argo CD and similar tools do with the manifests that they deploy. */
import { dirname, join, resolve, sep } from "node:path";
import { type AdmissionObject, builtinResources } from "@gatewright/core";
import { getPlural } from "@gatewright/core/k8s";
import { getNamespace } from "@gatewright/simulator";
import type { NotReviewed } from "@gatewright/simulator/manifests";
import { asArray, asObject, asString, getPath } from "@gatewright/simulator/unstructured";
import type { Manifest } from "../files/read-manifests.ts";

const CHART = "its chart isn't rendered: review the output of helm template";
const GENERATED = "the objects that it generates aren't in the input: render and review them";

/** The kinds whose objects are never in the input, by group and kind. */
const EXPANDED_KINDS: Readonly<Record<string, string>> = {
  "argoproj.io ApplicationSet": GENERATED,
  "fleet.cattle.io GitRepo": GENERATED,
  "fluxcd.controlplane.io ResourceSet": GENERATED,
  "helm.cattle.io HelmChart": CHART,
  "helm.crossplane.io Release": CHART,
  "helm.toolkit.fluxcd.io HelmRelease": CHART,
  "kappctrl.k14s.io App": GENERATED,
  "packaging.carvel.dev PackageInstall": GENERATED,
  "template.openshift.io Template": GENERATED,
};

/** The fields with which a Flux Kustomization or a source of Argo CD changes the manifests of its folder. */
const FLUX_CHANGES = ["patches", "images", "components", "commonMetadata", "namePrefix", "nameSuffix"];
const ARGO_CHANGES = ["kustomize", "helm", "plugin"];

const CLUSTER_SCOPED = new Set(builtinResources.flatMap(({ resource, namespaced }) => (namespaced ? [] : resource)));

/** A folder that a Flux Kustomization or an Argo CD Application applies. */
interface Deployment {
  /** Undefined if the folder isn't in the input. */
  readonly folder: string | undefined;
  readonly isRecursive: boolean;
  readonly namespace: string | undefined;
  /** Whether `namespace` also replaces an object's own. */
  readonly overrides: boolean;
  /** Why some of the applied objects aren't reviewed. */
  readonly gap: string | undefined;
}

export interface Deployed {
  /** The manifests with their namespaces. One that is deployed to several namespaces has a copy for each. */
  readonly objects: readonly Manifest[];
  /** Returns what another tool creates from these manifests, apart from `objects`. */
  listUnchecked(manifests: readonly Manifest[], defaultNamespace: string): NotReviewed[];
}

export function resolveDeployments(cwd: string, manifests: readonly Manifest[]): Deployed {
  const getFolder = ({ kustomization, file = "" }: Manifest) => resolve(cwd, kustomization ?? dirname(file));
  const reviewedFolders = new Set([...new Set(manifests.map(getFolder))].flatMap(listAncestors));
  const listDeployments = (manifest: Manifest): Deployment[] => {
    // The path starts at the root of a repository, which is most likely the working directory.
    const isInside = (folder: string) => join(folder, sep).startsWith(join(cwd, sep));
    const findFolder = (path: string) => {
      const { inside = [], outside = [] } = Object.groupBy(listAncestors(getFolder(manifest)), (folder) =>
        isInside(folder) ? "inside" : "outside",
      );
      return [...inside.toReversed(), ...outside]
        .map((root) => resolve(root, `./${path}`))
        .find((folder) => reviewedFolders.has(folder));
    };
    const spec = asObject(getPath(manifest.object, "spec"));
    const type = getType(manifest);
    if (type === "kustomize.toolkit.fluxcd.io Kustomization") return [toFluxDeployment(spec, findFolder)];
    if (type !== "argoproj.io Application") return [];
    // A source with only a `ref` provides values for another one.
    const sources = asArray(spec["sources"] ?? [spec["source"]]).map(asObject);
    return sources.filter(({ ref, path }) => !ref || path).map((source) => toArgoDeployment(spec, source, findFolder));
  };

  const byFolder = Map.groupBy(manifests.flatMap(listDeployments), ({ folder }) => folder);
  const deploy = (manifest: Manifest): Manifest[] => {
    const [own = "", ...parents] = listAncestors(getFolder(manifest));
    // A folder with a deployment of its own isn't part of its parent's.
    const deployments =
      byFolder.get(own) ??
      parents
        .map((parent) => byFolder.get(parent)?.filter(({ isRecursive }) => isRecursive))
        .find((found) => found?.length) ??
      [];
    const copies = deployments.map((deployment) => withNamespace(manifest, deployment));
    return copies.length === 0 ? [manifest] : [...new Map(copies.map((copy) => [copy.namespace, copy])).values()];
  };
  return {
    objects: byFolder.size === 0 ? manifests : manifests.flatMap(deploy),
    listUnchecked: (reviewed, defaultNamespace) =>
      reviewed.flatMap((manifest): NotReviewed[] => {
        const message = EXPANDED_KINDS[getType(manifest)] ?? listDeployments(manifest).find(({ gap }) => gap)?.gap;
        if (message === undefined) return [];
        const { object, file = "", locate } = manifest;
        const { kind, metadata } = object as AdmissionObject;
        const name = `${kind} ${getNamespace(manifest, defaultNamespace)}/${metadata?.name ?? metadata?.generateName}`;
        return [{ name, message, place: { file, line: 1, column: 1, ...locate?.("") }, level: "warning" }];
      }),
  };
}

type FindFolder = (path: string) => string | undefined;

function toFluxDeployment(spec: Readonly<Record<string, unknown>>, findFolder: FindFolder): Deployment {
  const path = asString(spec["path"]) ?? ".";
  // Every repository has a root, so only the source of `flux bootstrap` is known to be this one.
  const isOwn = !isRoot(path) || getPath(spec, "sourceRef", "name") === "flux-system";
  const folder = isOwn ? findFolder(path) : undefined;
  const gap = findGap(
    path,
    folder,
    FLUX_CHANGES.filter((field) => spec[field]),
  );
  return { folder, isRecursive: true, namespace: asString(spec["targetNamespace"]), overrides: true, gap };
}

function toArgoDeployment(
  spec: Readonly<Record<string, unknown>>,
  source: Readonly<Record<string, unknown>>,
  findFolder: FindFolder,
): Deployment {
  const path = asString(source["path"]) ?? ".";
  const folder = isRoot(path) ? undefined : findFolder(path);
  const gap = source["chart"]
    ? CHART
    : findGap(
        path,
        folder,
        ARGO_CHANGES.filter((field) => source[field]),
      );
  const namespace = asString(getPath(spec, "destination", "namespace"));
  return { folder, isRecursive: getPath(source, "directory", "recurse") === true, namespace, overrides: false, gap };
}

function findGap(path: string, folder: string | undefined, changes: readonly string[]): string | undefined {
  if (folder === undefined) return `the manifests in its path ${path} aren't in the input: review them too`;
  return changes.length === 0
    ? undefined
    : `${path} is reviewed without its ${changes.join(" and ")}: review the rendered objects`;
}

function withNamespace(manifest: Manifest, { namespace, overrides }: Deployment): Manifest {
  const object = asObject(manifest.object);
  const metadata = asObject(object["metadata"]);
  if (!namespace || object["kind"] === "AdmissionReview" || (metadata["namespace"] && !overrides)) return manifest;
  // kustomize renames a Namespace to the target.
  if (getType(manifest) === "v1 Namespace" && overrides) {
    return { ...manifest, namespace, object: { ...object, metadata: { ...metadata, name: namespace } } };
  }
  return CLUSTER_SCOPED.has(getPlural(String(object["kind"]))) ? manifest : { ...manifest, namespace };
}

/** Returns the group and the kind, such as `argoproj.io Application`, or `v1 Pod` for the core group. */
function getType({ object }: Manifest): string {
  const { apiVersion, kind } = asObject(object);
  return `${String(apiVersion).split("/")[0]} ${String(kind)}`;
}

const isRoot = (path: string): boolean => /^\.?\/?$/.test(path);

/** Returns a folder, and then its parents. */
function listAncestors(folder: string): string[] {
  return dirname(folder) === folder ? [folder] : [folder, ...listAncestors(dirname(folder))];
}
