/** Finds common errors for which the API server rejects an object. Plugins would allow such objects, or throw. */
import { builtinResources, type KubernetesObject } from "@gatewright/core";
import { getPlural, isRecord } from "@gatewright/core/k8s";
import { asArray, getPath } from "../objects/unstructured.ts";
import { OBJECTS } from "../review/defaults-table.ts";
import { getTemplatePath } from "../review/defaults.ts";

interface ManifestIssue {
  readonly field: string;
  readonly message: string;
}

export function findManifestIssue(object: KubernetesObject): ManifestIssue | undefined {
  const { apiVersion, kind } = object;
  const removal = findRemoval(object);
  if (removal !== undefined) return { field: "apiVersion", message: removal };
  const type = `${apiVersion} ${kind}`;
  const known = Object.keys(OBJECTS).find((knownType) => knownType.toLowerCase() === type.toLowerCase());
  if (known === undefined) return undefined;
  if (known !== type) {
    return {
      field: "kind",
      message: `${apiVersion} has no kind ${kind}: use ${known.split(" ")[1]}`,
    };
  }
  const path = [...getTemplatePath(type), "spec"];
  const spec = getPath(object, ...path);
  return isRecord(spec) ? findPodSpecIssue(spec, path.join(".")) : undefined;
}

const CONTAINERS = ["containers", "initContainers", "ephemeralContainers"];
const POD_LISTS = [...CONTAINERS, "volumes", "tolerations", "imagePullSecrets"];
const CONTAINER_LISTS = ["command", "args", "env", "envFrom", "ports", "volumeMounts"];

function findPodSpecIssue(spec: Record<string, unknown>, path: string): ManifestIssue | undefined {
  const reject = (name: string, problem: string) => ({
    field: `${path}.${name}`,
    message: `${path}.${name} ${problem}`,
  });
  const findNonList = (parent: Record<string, unknown>, names: readonly string[]) =>
    names.find((name) => !Array.isArray(parent[name] ?? []));
  const ofPod = findNonList(spec, POD_LISTS);
  if (ofPod !== undefined) return reject(ofPod, "must be a list");
  if (asArray(spec["containers"]).length === 0) return reject("containers", "is required");
  for (const list of CONTAINERS) {
    for (const [index, container] of asArray(spec[list]).entries()) {
      if (!isRecord(container)) return reject(`${list}[${index}]`, "must be a map");
      const name = findNonList(container, CONTAINER_LISTS);
      if (name !== undefined) return reject(`${list}[${index}].${name}`, "must be a list");
    }
  }
  return undefined;
}

/**
 * Returns an error if Kubernetes does not serve the version of a built-in resource any more, such as
 * `extensions/v1beta1/ingresses`.
 */
function findRemoval({ apiVersion, kind }: KubernetesObject): string | undefined {
  const [version = "", group = ""] = apiVersion.split("/").toReversed();
  const isBuiltin = builtinResources.some((resource) => resource.group === group);
  if (!isBuiltin && group !== "extensions") return undefined;
  const plural = getPlural(kind);
  const served = builtinResources
    .filter(({ resource }) => resource === plural)
    .toSorted((a, b) => Number(b.group === group) - Number(a.group === group));
  if (served.some((resource) => resource.group === group && resource.versions.includes(version))) return undefined;
  const [next] = served;
  // Some distributions serve more resources, such as `v1/templates`.
  if (next === undefined && !version.includes("beta")) return undefined;
  const hint = next === undefined ? "" : `: use ${[next.group, next.versions[0]].filter(Boolean).join("/")}`;
  return `Kubernetes 1.36 has no ${kind} in ${apiVersion}${hint}`;
}
