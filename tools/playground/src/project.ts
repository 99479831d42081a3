/** Describes the project that the Export tab creates. */
import { shellQuote } from "@gatewright/core/diagnostics";
import { getModuleName } from "./catalog.ts";
import type { SandboxResponse } from "./messages.ts";
import { getNamespace, getUserInfo } from "./request.ts";
import type { State } from "./state.ts";

/** Matches what a terminal interprets in pasted text, such as a tab or Ctrl-C. */
const CONTROL_CHARACTER = /[^\P{Cc}\n]/u;

const MANIFEST = "samples/playground.yaml";

const PERMISSIONS_NOTE = "Only a cluster can answer can(), so the review's result is unknown if the plugin calls it.";
const SERVICES_NOTE =
  "Replace each url under services in gatewright.yaml, which is a placeholder. Until then, calls to the service fail.";

const BEFORE_ENFORCING = `An enforcing server also denies the replacement Pods of existing workloads that violate a policy. Before you deploy one,
run \`npx --no-install gatewright review --cluster\`, and fix what it lists. With \`enforcement: warn\` on the webhook in
\`gatewright.yaml\`, users only get warnings.`;

// until-release
export const REQUIREMENTS = "Run it in a clone of Gatewright, with bash or zsh.";
const FOLDER = "../my-policies";
const CREATE = `npm run create -- ${FOLDER}`;
const NEXT_STEPS = `To deploy the server, follow \`docs/deploying.md\` in your clone of Gatewright. Gatewright's packages are in the
\`vendor\` directory, which you should commit. To update them, run \`npm run vendor -- PROJECT_FOLDER\` in the clone.`;
const toInstallSpec = (name: string) => `./vendor/${name.replace("@", "").replace("/", "-")}.tgz`;
/* after-release
export const REQUIREMENTS = "It needs bash or zsh, and Node 26.15 or newer.";
const FOLDER = "my-policies";
const CREATE = `npm create gatewright@latest ${FOLDER} --`;
const NEXT_STEPS = "To deploy the server, see [Deployment](https://gatewright.github.io/gatewright/docs/deploying.html).";
const toInstallSpec = (name: string) => name;
*/

interface ProjectFile {
  readonly path: string;
  readonly text: string;
  /** The file's line in the README. */
  readonly description: string;
  /** Whether the Export tab also shows the file on its own. */
  readonly isShown?: boolean;
}

export interface Project {
  readonly files: readonly ProjectFile[];
  /** The arguments of `gatewright` that repeat the page's request. */
  readonly reviewArguments: readonly string[];
  /** How the project's review differs from the page's. */
  readonly notes: readonly string[];
  /** The shell command that creates the project, and runs its review. */
  readonly command: string;
}

/** Returns a project with the page's policies and plugin, whose `npm run review` repeats the page's request. */
export function describeProject(state: State, response: SandboxResponse): Project {
  const { configFile = "", plugin } = response;
  const files: ProjectFile[] = [
    { path: "gatewright.yaml", text: configFile, description: "The server and webhook configuration", isShown: true },
  ];
  if (plugin !== undefined) {
    // The plugin can forge the response, so don't let its name leave the folder.
    const path = `plugins/${plugin.name.replaceAll(/[^a-z0-9-]/g, "")}.ts`;
    files.push({ path, text: state.code, description: "Your plugin", isShown: true });
  }
  const review = describeReview(state, response);
  files.push(...review.files);
  const notes: string[] = [];
  if (plugin !== undefined && /\bcan\(/.test(state.code)) notes.push(PERMISSIONS_NOTE);
  if (plugin?.hasServices) notes.push(SERVICES_NOTE);
  const readme = { path: "README.md", text: toReadme(files, notes) };

  // Reduce a module such as `@gatewright/policies/no-latest-tag` to its package.
  const packages = Object.keys(state.policies).map((name) => getModuleName(name).split("/", 2).join("/"));
  const script = ["gatewright", ...review.reviewArguments].map(shellQuote).join(" ");
  const command = [
    `${CREATE} --playground --template ${plugin ? "validate" : "policies"} &&`,
    `cd ${FOLDER} && mkdir samples${plugin ? " plugins" : ""} && {`,
    ...[...files, readme].map(toWriteCommand),
    `} && npm pkg set ${shellQuote(`scripts.review=${script}`)} &&`,
    `${["npm install", ...new Set(packages.map(toInstallSpec))].join(" ")} &&`,
    "npm run review\n",
  ].join("\n");
  return { files, reviewArguments: review.reviewArguments, notes, command };
}

/** Returns the input files and the arguments that give `gatewright review` the page's cluster, user and operation. */
function describeReview(state: State, { namespaceFile }: SandboxResponse): Pick<Project, "files" | "reviewArguments"> {
  const files: ProjectFile[] = [
    { path: MANIFEST, text: state.manifest, description: `The objects to ${state.command}` },
  ];
  const reviewArguments = ["review"];
  if (state.command === "delete") {
    files.push({
      path: "samples/empty.yaml",
      text: `# The objects of ${MANIFEST} that are missing here count as deleted.\n`,
      description: "The manifests that remain after the deletion",
    });
    reviewArguments.push("samples/empty.yaml", "--old");
  }
  reviewArguments.push(MANIFEST, "--diff", `--namespace=${getNamespace(state)}`);
  const userInfo = getUserInfo(state);
  if (userInfo !== undefined) {
    reviewArguments.push(`--as=${userInfo.username}`, ...userInfo.groups.map((group) => `--as-group=${group}`));
  }

  const clusterFiles = [
    { path: "existing.yaml", text: state.existing, description: "The objects that exist in the cluster" },
    { path: "namespace.yaml", text: namespaceFile ?? "", description: "The request's namespace, which exists too" },
  ].filter(({ text }) => text.trim() !== "");
  reviewArguments.push("--new-cluster", ...clusterFiles.map(({ path }) => `--objects=${path}`));
  return { files: [...files, ...clusterFiles], reviewArguments };
}

function toReadme(files: readonly ProjectFile[], notes: readonly string[]): string {
  return [
    "# my-policies",
    "This project was exported from the playground of [Gatewright](node_modules/gatewright/README.md).",
    "```sh\nnpm install\nnpm run review\nnpm run dev\n```",
    "`npm run review` repeats the playground's request, without a cluster. `npm run dev` starts a local API server.",
    ...notes,
    ["| Path | Description |", "|---|---|", ...files.map((file) => `| \`${file.path}\` | ${file.description} |`)].join(
      "\n",
    ),
    "## Deploying to a cluster",
    BEFORE_ENFORCING,
    NEXT_STEPS,
  ].join("\n\n");
}

/** Returns a command that writes a file exactly, with a final newline, and that is safe to paste into a terminal. */
function toWriteCommand({ path, text }: Pick<ProjectFile, "path" | "text">): string {
  const content = text.replace(/\n$/, "");
  if (CONTROL_CHARACTER.test(content)) {
    return [`printf '%s\\n' > ${path}`, ...content.split("\n").map(shellQuote)].join(" \\\n  ");
  }
  let delimiter = "END";
  while (content.includes(delimiter)) delimiter += Math.floor(Math.random() * 10);
  return `cat > ${path} <<'${delimiter}'\n${content}\n${delimiter}`;
}
