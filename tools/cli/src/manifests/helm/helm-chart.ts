import { formatYaml } from "@gatewright/simulator/yaml";
import type { Files } from "../../files/write-files.ts";
import { assignFileNames } from "../files.ts";
import type { Installation } from "../installation.ts";
import { createManifests } from "../manifests.ts";
import { createHelpersTemplate, createModuleHelpersTemplate } from "./helpers-template.ts";
import { createNotesTemplate } from "./notes-template.ts";
import { createObjectsTemplate, createPlaceholders } from "./objects-template.ts";
import { createValuesFile, createValuesSchema } from "./values.ts";
import { createValuesTemplate } from "./values-template.ts";

const CONFIG_FILE = "gatewright.yaml";

/**
 * Returns the files of a Helm chart that installs a server, by path. The Kubernetes objects are plain files in
 * `objects`. One template reads them, and inserts the chart's values.
 *
 * @param heading - the text of `overview.txt`
 * @param policies - plugins that need no RBAC rules, so that users of the chart can add them
 */
export function createHelmChart(heading: string, installation: Installation, policies: readonly string[] = []): Files {
  const { name, namespace, fixedNamespace, configText } = installation;
  const hasConfig = configText !== undefined;
  const placeholders = createPlaceholders(installation);
  const objects = createManifests({
    ...installation,
    ...placeholders,
    // A configuration module is baked into the image, so its webhook names are fixed and need no placeholder.
    ...(!hasConfig && { webhookNames: installation.webhookNames }),
    // The template fills the ConfigMap from the chart's values.
    ...(hasConfig && { configText: "" }),
    namespacedRules: installation.namespacedRules.map((rules) =>
      rules.namespace === namespace ? { ...rules, namespace: placeholders.namespace } : rules,
    ),
  });
  const objectsByFile = assignFileNames(objects);
  const paths = [...objectsByFile.keys()].map((file) => `objects/${file}`).toSorted();
  return new Map([
    ["Chart.yaml", formatYaml(createChartMetadata(installation))],
    ["overview.txt", `${heading}\n`],
    ["values.yaml", createValuesFile(installation)],
    ["values.schema.json", `${JSON.stringify(createValuesSchema(installation), null, 2)}\n`],
    ...(hasConfig ? [[CONFIG_FILE, configText] as const] : []),
    ...[...objectsByFile].map(([file, object]) => [`objects/${file}`, formatYaml(object)] as const),
    [
      "templates/_helpers.tpl",
      hasConfig
        ? createHelpersTemplate(name, CONFIG_FILE, policies, fixedNamespace)
        : createModuleHelpersTemplate(name, fixedNamespace),
    ],
    ["templates/_values.tpl", createValuesTemplate(name)],
    ["templates/objects.yaml", createObjectsTemplate(installation, placeholders, paths)],
    ["templates/NOTES.txt", createNotesTemplate(installation)],
  ]);
}

/** Returns the initial `Chart.yaml`. It's never regenerated, so it omits `appVersion`, which would go stale. */
function createChartMetadata({ name }: Installation) {
  return {
    apiVersion: "v2",
    name,
    description: "Admission webhooks by Gatewright, from one configuration file",
    type: "application",
    version: "0.1.0",
    // Required for `matchConditions`, which exclude the requests that a cluster needs to recover.
    kubeVersion: ">=1.30.0-0",
  };
}
