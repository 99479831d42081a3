/** Reads the built-in policies and the recipes with their examples, for the build and for the tests. */
import { partialDeepStrictEqual } from "node:assert";
import { existsSync, globSync, readFileSync } from "node:fs";
import { basename, join } from "node:path";
import { fileURLToPath } from "node:url";
import type { KubernetesObject, Plugin } from "@gatewright/core";
import { toJsonSchema } from "@gatewright/core/config";
import { getPath } from "@gatewright/core/k8s";
import runAsNonRoot from "@gatewright/plugin-run-as-nonroot";
import { toYaml } from "@gatewright/ui/yaml";
import { parse } from "yaml";
import type { Entry, Example } from "./src/catalog.ts";
import { toConfigTexts } from "./src/config-texts.ts";

/** The namespace of the examples, as in the tests of the policies. */
export const NAMESPACE = "example";

const readText = (file: string) => readFileSync(file, "utf8");

/** The fields of a file `NAME.example.yaml` that the playground shows. */
interface ExampleFile {
  config?: object;
  webhook?: object;
  entry?: { podTemplates?: "off" };
  namespaceLabels?: Record<string, string>;
  existing?: KubernetesObject[];
  allowed?: KubernetesObject[];
  denied?: { apply?: KubernetesObject; delete?: KubernetesObject; message: string }[];
  changed?: { apply: KubernetesObject; to: object }[];
}

interface BuiltinPolicy {
  name: string;
  plugin(config?: object): Plugin;
  example: ExampleFile;
}

async function readPoliciesPackage(): Promise<BuiltinPolicy[]> {
  const folder = fileURLToPath(new URL(".", import.meta.resolve("@gatewright/policies/package.json")));
  return Promise.all(
    globSync("src/*/*.example.yaml", { cwd: folder }).map(async (file) => {
      const name = basename(file, ".example.yaml");
      const { default: plugin } = (await import(`@gatewright/policies/${name}`)) as {
        default: BuiltinPolicy["plugin"];
      };
      return { name, plugin, example: parse(readText(join(folder, file))) as ExampleFile };
    }),
  );
}

/** Returns the policies of `@gatewright/policies`, and run-as-nonroot. */
export async function readBuiltinPolicies(): Promise<BuiltinPolicy[]> {
  const example = parse(readText(join(import.meta.dirname, "src/run-as-nonroot.example.yaml")));
  return [
    ...(await readPoliciesPackage()),
    { name: "run-as-nonroot", plugin: runAsNonRoot, example: example as ExampleFile },
  ].toSorted((a, b) => a.name.localeCompare(b.name));
}

export async function readCatalog(): Promise<Entry[]> {
  return (await readBuiltinPolicies()).map(({ name, plugin, example }) => {
    // The default is for run-as-nonroot, whose definition has no description.
    const { description = "Pods default to a non-root user", config } = plugin().definition;
    const policies = { [name]: toConfigTexts(example.config) };
    return {
      name,
      description,
      examples: listExamples(example),
      ...(config && { schema: toJsonSchema(config) }),
      state: { ...toSharedState(example), policies, runsCode: false },
    };
  });
}

/** Returns the settings that a policy's page has on its entry in `plugins`, by the name of the policy. */
export async function readEntrySettings(): Promise<Record<string, object | undefined>> {
  return Object.fromEntries((await readBuiltinPolicies()).map(({ name, example }) => [name, example.entry]));
}

export function readRecipes(): Entry[] {
  const files = globSync(join(import.meta.dirname, "../../examples/recipes/src/*.example.yaml"));
  // The playground can't call a service, so it couldn't show the results of a recipe that needs a mock.
  const runnable = files.filter((file) => !existsSync(file.replace(/\.example\.yaml$/, ".mock.ts")));
  return runnable.toSorted().map((file) => {
    const example = parse(readText(file)) as ExampleFile;
    const readSibling = (extension: string) => readText(file.replace(/\.example\.yaml$/, extension));
    const pluginState = { code: readSibling(".ts"), config: toConfigTexts(example.config) };
    return {
      name: basename(file, ".example.yaml"),
      // The title of the recipe's page.
      description: /^# (.*)/.exec(readSibling(".md"))?.[1] ?? "",
      state: { ...toSharedState(example), ...pluginState, policies: {}, runsCode: true },
      examples: listExamples(example),
    };
  });
}

/** Returns the objects that exist before the policy is installed, plus the example's namespace if it has labels. */
export function listExisting({ existing = [], namespaceLabels: labels }: ExampleFile): KubernetesObject[] {
  const namespace = { apiVersion: "v1", kind: "Namespace", metadata: { name: NAMESPACE, labels } };
  return [...(labels ? [namespace] : []), ...existing] as KubernetesObject[];
}

function toSharedState(example: ExampleFile) {
  return {
    namespace: NAMESPACE,
    user: "",
    groups: "",
    can: false,
    existing: listExisting(example).map(toYaml).join("---\n"),
    webhook: toYaml(example.webhook ?? { podTemplates: "deny" }),
  };
}

function listExamples({ denied = [], changed = [], allowed = [], entry }: ExampleFile): Example[] {
  const usedLabels: string[] = [];
  const toExample = (result: string, object?: KubernetesObject, command: Example["command"] = "apply") => {
    const action = command === "delete" ? "delete " : "";
    const label = `${result}: ${action}${object?.kind} ${object?.metadata?.name}`;
    usedLabels.push(label);
    const count = usedLabels.filter((other) => other === label).length;
    return { label: count > 1 ? `${label} (${count})` : label, command, manifest: toYaml(object) };
  };
  // With `podTemplates: off`, a policy for Pods never receives a workload, so the page has no verdict to show.
  const isChecked = (object: object) => entry?.podTemplates !== "off" || !getPath(object, "spec", "template");
  return [
    ...denied.map((testCase) => toExample("denied", testCase.apply ?? testCase.delete, testCase.delete && "delete")),
    ...changed.map(({ apply, to }) => toExample(hasFields(apply, to) ? "allowed" : "changed", apply)),
    ...allowed.filter(isChecked).map((object) => toExample("allowed", object)),
  ];
}

/** Returns whether an object has these fields. Some examples in `changed` show that a field stays. */
function hasFields(object: object, fields: object): boolean {
  try {
    partialDeepStrictEqual(object, fields);
    return true;
  } catch {
    return false;
  }
}
