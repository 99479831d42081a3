import { readFileSync } from "node:fs";
import { basename, dirname, join } from "node:path/posix";
import { stringify } from "yaml";
import { type Policy, readPolicies } from "../../extras/policies/test/policies.ts";

const PACKAGE = "extras/policies";
const PACKAGE_ROOT = join(import.meta.dirname, "../..", PACKAGE);

const AREAS: Readonly<Record<string, string>> = {
  "pod-security": "Pod Security Standards",
  images: "Images",
  resources: "Resources",
  reliability: "Reliability",
  network: "Network",
  objects: "Objects",
};

/** When to enforce a policy that denies Pods. */
const ONCE_PODS_COMPLY =
  "your workloads comply. After that, a workload that violates the policy\n" +
  "[can't replace its Pods](../../../docs/configuration.md#switching-to-enforcement).";

const toYamlBlock = (value: unknown) => toCodeBlock("yaml", stringify(value, { lineWidth: 0 }));
const toCodeBlock = (language: string, text: string) => `\`\`\`${language}\n${text.trimEnd()}\n\`\`\``;

/** The JSON Schema of one option of a policy. */
interface OptionSchema {
  description?: string;
  default?: unknown;
}

/** Returns the page of each policy, and the README with the list of the policies. */
export async function generatePolicyDocs(): Promise<Record<string, string>> {
  const policies = await readPolicies();
  const pages = policies.map((policy) => [`${PACKAGE}/docs/${policy.name}.md`, toPage(policy)] as const);
  return { ...Object.fromEntries(pages), [`${PACKAGE}/README.md`]: toReadme(policies) };
}

/** Replaces the tables of policies. The rest of the README is written by hand. */
function toReadme(policies: readonly Policy[]): string {
  const unlisted = policies.find(({ area }) => !Object.hasOwn(AREAS, area));
  if (unlisted !== undefined) throw new Error(`Add the folder ${unlisted.area} to AREAS in scripts/docs/policies.ts`);
  const lists = Object.entries(AREAS).map(([area, title]) => {
    const rows = policies
      .filter((policy) => policy.area === area)
      .map(({ name, plugin }) => `| [${name}](docs/${name}.md) | ${plugin.definition.description} |`);
    return [`### ${title}`, "", "| Policy | Description |", "|---|---|", ...rows].join("\n");
  });
  const readme = readFileSync(join(PACKAGE_ROOT, "README.md"), "utf8");
  const start = readme.indexOf("\n### ");
  const end = readme.indexOf("\n## Use a policy");
  if (start === -1 || end < start) throw new Error(`${PACKAGE}/README.md needs a heading ### before "## Use a policy"`);
  return `${readme.slice(0, start)}\n${lists.join("\n\n")}\n${readme.slice(end)}`;
}

/** Returns the page of a policy: its configuration, an example, and any alternative in Kubernetes. */
function toPage(policy: Policy): string {
  const { name, source, plugin, example } = policy;
  const file = source.slice("src/".length);
  const blocks = [`# ${name}`, `${plugin.definition.description}.`, toConfigBlock(policy)];
  blocks.push("For a configuration in TypeScript, see [Use a policy](../README.md#use-a-policy).");
  const optionsTable = toOptionsTable(policy);
  if (optionsTable !== undefined) blocks.push(optionsTable);
  if (example.note !== undefined) blocks.push(example.note.trim());
  blocks.push("## Example", ...toExampleBlocks(policy));
  if (example.alternative !== undefined) blocks.push("## Without a webhook", example.alternative.trim());
  blocks.push(
    "## Source",
    `You can use [${file}](../${source}) as a starting point for a ` +
      `[custom plugin](../../../docs/guides/validate.md).${describeImports(source)}`,
  );
  return `${blocks.join("\n\n")}\n`;
}

function toOptionsTable({ plugin }: Policy): string | undefined {
  const { properties = {}, required = [] } = (plugin.definition.config ?? {}) as {
    properties?: Record<string, OptionSchema>;
    required?: string[];
  };
  const toDefault = (key: string, option: OptionSchema) => {
    if (required.includes(key)) return "Required";
    return option.default === undefined ? "" : `\`${JSON.stringify(option.default)}\``;
  };
  const rows = Object.entries(properties).map(
    ([key, option]) => `| \`${key}\` | ${toDefault(key, option)} | ${option.description} |`,
  );
  if (rows.length === 0) return undefined;
  return ["| Option | Default | Description |", "|---|---|---|", ...rows].join("\n");
}

function toConfigBlock({ name, plugin, example }: Policy): string {
  const { config = {} } = example;
  const hasConfig = Object.keys(config).length > 0;
  const reviewsPods = example.denied?.some(({ apply }) => apply?.kind === "Pod");
  const enforceOnce =
    example.enforceOnce ?? (reviewsPods && example.webhook === undefined ? ONCE_PODS_COMPLY : undefined);
  const entry = {
    plugin: `@gatewright/policies/${name}`,
    ...(enforceOnce !== undefined && { enforcement: "warn" }),
    ...example.entry,
    ...(hasConfig && { config }),
  };
  // Recommend `podTemplates` for Pod policies, so that a Deployment whose Pods would be denied is denied, too.
  const settings = example.webhook ?? (reviewsPods ? { podTemplates: "deny" } : {});
  const webhook = { ...settings, plugins: [entry] };
  const block = toYamlBlock({
    ...(plugin.definition.reads !== undefined && { cluster: {} }),
    // A selector applies to all of a webhook's plugins, so such a policy gets a webhook of its own.
    webhooks: { [`${example.webhook === undefined ? "policies" : name}.example.com`]: webhook },
  });
  return enforceOnce === undefined ? block : `${block}\n\nRemove \`enforcement: warn\` once ${enforceOnce.trim()}`;
}

function toExampleBlocks({ example }: Policy): string[] {
  const [denied] = example.denied ?? [];
  const [changed] = example.changed ?? [];
  const blocks: string[] = [];
  if (example.namespaceLabels !== undefined) {
    blocks.push("In this example, the namespace has these labels:", toYamlBlock(example.namespaceLabels));
  }
  if (denied !== undefined) {
    const subject = denied.apply === undefined ? "a request to delete this object" : "this object";
    blocks.push(
      `The policy denies ${subject}:`,
      toYamlBlock(denied.apply ?? denied.delete),
      toCodeBlock("text", denied.message),
    );
  }
  if (changed !== undefined) {
    blocks.push(
      "Given this object:",
      toYamlBlock(changed.apply),
      "The mutated object contains:",
      toYamlBlock(changed.to),
    );
  }
  return blocks;
}

/** Links the files that users need in addition if they copy a policy. */
function describeImports(source: string): string {
  const code = readFileSync(join(PACKAGE_ROOT, source), "utf8");
  const files = [...code.matchAll(/from "(\.[^"]+)"/g)].map(([, file = ""]) => {
    const path = join(dirname(source), file);
    return `[${basename(path)}](../${path})`;
  });
  return files.length === 0 ? "" : ` It imports ${files.join(", ")}.`;
}
