import { getDefaultNamespace } from "../arguments/cluster.ts";
import type { Files } from "../files/write-files.ts";
import { readPolicies } from "../policies.ts";
import { CommandError, exitCodes } from "../terminal/errors.ts";
import { createKustomizeBase, formatYamlStream } from "./files.ts";
import type { Installation } from "./installation.ts";
import { createManifests } from "./manifests.ts";
import { getConfigMapPrefix } from "./objects/config-map.ts";
import { getPodSecurityLevel } from "./objects/namespace.ts";
import type { Plan } from "./plan-installation.ts";

export type Format = "yaml" | "kustomize" | "helm";

/** The file of each format that starts with the plan's heading. */
export const HEADING_FILES = { yaml: "manifests.yaml", kustomize: "kustomization.yaml", helm: "overview.txt" };

/** For an administrator who only gets the file. A test keeps the commands equal to those of docs/gitops.md. */
const KUBECTL_NOTE = `gatewright deploy installs or upgrades this server, and gatewright uninstall removes it but keeps the namespace.
To use kubectl instead, save this as webhook.yaml. Before a first installation, check that no object is somebody else's:
  kubectl get -f webhook.yaml --ignore-not-found
Then install or upgrade, which takes over existing objects:
  kubectl apply --server-side --force-conflicts -f webhook.yaml`;

/**
 * Returns instructions for creating the namespace if a format leaves it out, because it may be somebody else's. That's
 * the case for any name but the default, and for a kustomize base, whose overlay can rename it.
 */
export function describeOmittedNamespace(format: Format, installation: Installation): string | undefined {
  const { name, namespace, hostNetwork } = installation;
  // A chart leaves the choice to its value `createNamespace`.
  if (format === "helm" || (format === "yaml" && namespace === getDefaultNamespace(name))) return undefined;
  const overlayHint = format === "kustomize" ? " (if an overlay sets another namespace, use that name)" : "";
  return [
    `These manifests don't include the Namespace. Unless it exists, create it before you install${overlayHint}:`,
    `  kubectl create namespace ${namespace}`,
    ...(hostNetwork
      ? ["With hostNetwork, the Pods need the Pod Security level privileged. To replace a level, add --overwrite."]
      : []),
    "Only if the namespace is dedicated to this server, set its Pod Security level:",
    `  kubectl label namespace ${namespace} pod-security.kubernetes.io/enforce=${getPodSecurityLevel(installation)}`,
  ].join("\n");
}

/**
 * Returns the files that install a server in a cluster, as plain YAML, a kustomize base or a Helm chart. Plain YAML is
 * one file, `manifests.yaml`.
 *
 * @throws CommandError for a Helm chart with plugin files
 */
export async function render(
  format: Format,
  { installation, heading: planHeading }: Omit<Plan, "warnings">,
): Promise<Files> {
  const namespaceNote = describeOmittedNamespace(format, installation);
  const notes = [namespaceNote, format === "yaml" ? KUBECTL_NOTE : undefined].filter((note) => note !== undefined);
  // Put the notes after the heading's first paragraph, ahead of the long overview.
  const heading = planHeading.replace("\n\n", () => ["", ...notes, ""].join("\n\n"));
  const createObjects = (settings: Installation) =>
    createManifests(settings).filter(({ kind }) => kind !== "Namespace" || namespaceNote === undefined);
  switch (format) {
    case "yaml":
      return new Map([[HEADING_FILES.yaml, formatYamlStream(heading, createObjects(installation))]]);
    case "kustomize": {
      // kustomize adds its own hash to the name, which also covers the configuration of an overlay.
      const configMapName = getConfigMapPrefix(installation.name);
      return createKustomizeBase(heading, createObjects({ ...installation, configMapName }));
    }
    case "helm": {
      if (Object.keys(installation.pluginFiles ?? {}).length > 0) {
        const message = "a Helm chart cannot contain plugin files: add each plugin to the image as a package";
        throw new CommandError(message, exitCodes.wrongUsage);
      }
      // Import lazily, because only the Helm chart needs this module.
      const { createHelmChart } = await import("./helm/helm-chart.ts");
      const policiesWithoutRbac = [...(await readPolicies())].filter(
        ([, { reads, writes }]) => reads === undefined && writes === undefined,
      );
      const policyNames = policiesWithoutRbac.map(([name]) => name);
      return createHelmChart(heading, installation, policyNames);
    }
  }
}
