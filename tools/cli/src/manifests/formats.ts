import type { Files } from "../files/write-files.ts";
import { readPolicies } from "../policies.ts";
import { CommandError, exitCodes } from "../terminal/errors.ts";
import { createKustomizeBase, formatYamlStream } from "./files.ts";
import { createManifests } from "./manifests.ts";
import { getConfigMapPrefix } from "./objects/config-map.ts";
import type { Plan } from "./plan-installation.ts";

export type Format = "yaml" | "kustomize" | "helm";

/**
 * Returns the files that install a server in a cluster, as plain YAML, a kustomize base or a Helm chart. Plain YAML is
 * one file, `manifests.yaml`.
 *
 * @throws CommandError for a Helm chart with plugin files
 */
export async function render(format: Format, { installation, heading }: Omit<Plan, "warnings">): Promise<Files> {
  switch (format) {
    case "yaml":
      return new Map([["manifests.yaml", formatYamlStream(heading, createManifests(installation))]]);
    case "kustomize": {
      // kustomize adds its own hash to the name, which also covers the configuration of an overlay.
      const configMapName = getConfigMapPrefix(installation.name);
      return createKustomizeBase(heading, createManifests({ ...installation, configMapName }));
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
