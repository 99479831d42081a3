import { type ClusterConnection, ClusterError, type KubernetesObject } from "@gatewright/core";
import { getPlural } from "@gatewright/core/k8s";
import { type ManifestObject, toLabelSelector } from "./objects/metadata.ts";
import { CONTENT, ORIGINAL_NAME } from "./objects/admission-policies.ts";

type Named = Pick<KubernetesObject, "kind" | "metadata">;

interface Installed extends Named {
  /** Only for a binding. */
  readonly policyName: string | undefined;
}

const KINDS = ["Validating", "Mutating"].flatMap((phase) => [
  `${phase}AdmissionPolicy`,
  `${phase}AdmissionPolicyBinding`,
]);

/** Returns the name of an object for kubectl, such as `validatingadmissionpolicy/a`. */
const getId = ({ kind, metadata }: Named) => `${kind.toLowerCase()}/${metadata?.name}`;

export const toDeleteCommand = (objects: readonly Named[]): string => `kubectl delete ${objects.map(getId).join(" ")}`;

/** Lists the admission policies and bindings in the cluster that are from the manifests of an installation. */
export async function listInstalled(connection: ClusterConnection, name: string): Promise<Installed[]> {
  const labelSelector = toLabelSelector({ name });
  const lists = KINDS.map(async (kind) => {
    const resource = `admissionregistration.k8s.io/v1/${getPlural(kind)}`;
    try {
      const { items } = await connection.list(resource, { labelSelector });
      return items.map(({ metadata, spec }) => {
        const { policyName } = spec as { policyName?: string };
        return { kind, metadata, policyName };
      });
    } catch (error) {
      // Kubernetes before 1.36 has no MutatingAdmissionPolicy.
      if (error instanceof ClusterError && error.status === 404) return [];
      throw error;
    }
  });
  return (await Promise.all(lists)).flat();
}

/**
 * Returns the differences between the admission policies of a configuration file and those of the cluster. Each one
 * says what to do.
 *
 * @param config - the name of the file
 */
export function comparePolicies(
  wanted: readonly ManifestObject[],
  installed: readonly Installed[],
  config: string,
): string[] {
  // A policy and its binding have one name, and one entry here.
  const problems = new Map<string, string>();
  const needed = new Set<Installed>();
  const ids = new Set(installed.map(getId));
  const hasPolicy = ({ kind, policyName: name }: Installed) =>
    name === undefined || ids.has(getId({ kind: kind.replace(/Binding$/, ""), metadata: { name } }));
  for (const { kind, metadata } of wanted) {
    const { name, annotations } = metadata;
    const versions = installed.filter((object) => object.kind === kind && getOriginalName(object) === name);
    const current = versions.filter((object) => object.metadata?.annotations?.[CONTENT] === annotations?.[CONTENT]);
    // After a change of `namePrefix`, an outdated version stays beside the current one.
    for (const object of current.length > 0 ? current : versions) needed.add(object);
    if (current.some(hasPolicy) || problems.has(name)) continue;
    const problem =
      versions.length === 0
        ? "is missing"
        : current.length === 0
          ? "is outdated"
          : `is not enforced, because its binding refers to the missing policy ${current[0]?.policyName}`;
    const needs = kind.startsWith("Mutating") ? " to Kubernetes 1.36 or newer" : "";
    problems.set(name, `${name} ${problem}: regenerate and apply the manifests${needs}`);
  }
  const removed = installed.filter((object) => !needed.has(object));
  if (removed.length === 0) return [...problems.values()];
  return [
    ...problems.values(),
    `policies that are not in ${config} are still installed: run ${toDeleteCommand(removed)}`,
  ];
}

function getOriginalName({ metadata }: Named): string | undefined {
  return metadata?.annotations?.[ORIGINAL_NAME] ?? metadata?.name;
}
