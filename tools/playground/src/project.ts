import { getModuleName } from "./catalog.ts";
import type { SandboxResponse } from "./messages.ts";
import type { State } from "./state.ts";

/** Matches all control characters except the newline. */
const CONTROL_CHARACTERS = /[^\P{Cc}\n]/gu;
/** Matches a namespace that is safe to put into a shell command without quotes. */
const SAFE_NAMESPACE = /^[a-z0-9][a-z0-9-]*$/;

interface ProjectFile {
  path: string;
  text: string;
}

/** Strips control characters, such as Ctrl-C, because text from an untrusted link gets pasted into a terminal. */
function toPrintable(text: string): string {
  return `${text.replaceAll("\t", "  ").replaceAll(CONTROL_CHARACTERS, "").trimEnd()}\n`;
}

// until-release
export const REQUIREMENTS = "Run it in a clone of Gatewright, with bash or zsh.";
const toInstallSpec = (name: string) => `./vendor/${name.replace("@", "").replace("/", "-")}.tgz`;
/* after-release
export const REQUIREMENTS = "It needs bash or zsh, and Node 26.15 or newer.";
const toInstallSpec = (name: string) => name;
*/

/** Returns the files of a project with the policies of the page, and a shell command that creates this project. */
export function describeProject(
  state: State,
  { configFile = "", plugin }: SandboxResponse,
): { files: ProjectFile[]; command: string } {
  const files = [{ path: "gatewright.yaml", text: toPrintable(configFile) }];
  if (plugin !== undefined) {
    const path = `plugins/${plugin.name.replaceAll(/[^a-z0-9-]/g, "")}.ts`;
    files.push({ path, text: toPrintable(state.code) });
  }
  const filesToWrite = [...files, { path: "samples/playground.yaml", text: toPrintable(state.manifest) }];
  const options = ["--new-cluster"];
  if (state.existing.trim() !== "") {
    filesToWrite.push({ path: "existing.yaml", text: toPrintable(state.existing) });
    options.push("--objects existing.yaml");
  }
  if (SAFE_NAMESPACE.test(state.namespace)) options.push(`-n ${state.namespace}`);
  const delimiter = pickHeredocDelimiter(filesToWrite);
  const template = plugin ? "validate --resource apps/v1/deployments" : "policies";
  // Reduce a module such as `@gatewright/policies/no-latest-tag` to its package.
  const packages = Object.keys(state.policies).map((name) => getModuleName(name).split("/", 2).join("/"));
  const command = [
    // until-release
    `npm run create -- ../my-policies --template ${template} &&`,
    "cd ../my-policies && {",
    /* after-release
    `npm create gatewright@latest my-policies -- --template ${template} &&`,
    "cd my-policies && {",
    */
    // Remove the template's configuration file, because gatewright.yaml replaces it.
    ...(plugin ? ["rm gatewright.config.ts"] : []),
    ...filesToWrite.map(({ path, text }) => `cat > ${path} <<'${delimiter}'\n${text}${delimiter}`),
    `} && ${["npm install", ...new Set(packages.map(toInstallSpec))].join(" ")} &&`,
    `npx --no-install gatewright review samples/playground.yaml ${options.join(" ")}\n`,
  ].join("\n");
  return { files, command };
}

/** Returns a delimiter that none of the files contains. */
function pickHeredocDelimiter(files: readonly ProjectFile[]): string {
  let delimiter = "END";
  while (files.some(({ text }) => text.includes(delimiter))) delimiter += Math.floor(Math.random() * 10);
  return delimiter;
}
