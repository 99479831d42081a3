import { normalize } from "node:path";
import { parseArgs } from "node:util";
import { assertSupportedNode, shellQuote } from "@gatewright/core/diagnostics";
import {
  assertEmptyFolder,
  createProject,
  getVersion,
  type ProjectOptions,
  startsInWarnMode,
  type Template,
  templateNames,
} from "./create-project.ts";
import { Prompter } from "./prompter.ts";
import { assertReviewable, parseResource, type Resource } from "./resource.ts";

const DEFAULT_RESOURCE = "apps/v1/deployments";

/** The continuation lines are indented to align with the descriptions in `HELP`. */
const TEMPLATES_HELP = `validate: a plugin that denies objects
                     mutate: a plugin that changes objects
                     package: an npm package of reusable plugins
                     policies: built-in policies, without TypeScript`;

// until-release
const COMMAND = "npm run create --";
const DEFAULT_FOLDER = "../my-policies";
/* after-release
const COMMAND = "npm create gatewright@latest --";
const DEFAULT_FOLDER = "my-policies";
*/

const CONVERSION_NOTE = `\
The versions in crd.yaml have different schemas. Unless an operator already converts between them,
add a conversion webhook, or objects can lose fields: see docs/conversion.md in Gatewright's repository.

`;

const WARN_MODE_NOTE = `\
This project starts in warn mode, so it denies nothing. Its README explains when and how to enforce its rules.

`;

const HELP = `Usage: ${COMMAND} FOLDER [options]

Creates a project with an admission webhook for Kubernetes: a plugin, its test and a configuration file.
Without FOLDER, the command prompts for the folder and any missing options.

Options:
  --template <name>  ${TEMPLATES_HELP}
  --resource <name>  the resource to review, such as apps/v1/deployments (default), v1/pods or example.com/v1/widgets
  --crd <file>       a CustomResourceDefinition, instead of --resource: the project also gets its types
  --kind <name>      the kind of a custom resource, such as Widget; with --crd, selects one of several
  --playground       write only the tooling: the playground's Export command adds the other files
  --version          print the version
  -h, --help         print this help
`;

/**
 * Runs the `create-gatewright` command, and returns its exit code. If an argument is invalid, the exit code is 1 and no
 * file is written.
 *
 * @param args - arguments after the name of the command
 * @param install - installs the dependencies of the new project. Without it, the user is told to run `npm install`.
 * @internal
 */
export async function runCreate(
  args: string[],
  { stdin, stdout, stderr }: Pick<NodeJS.Process, "stdin" | "stdout" | "stderr">,
  install?: (folder: string) => void,
): Promise<number> {
  const prompter = new Prompter(stdin, stdout);
  try {
    assertSupportedNode();
    const { values, positionals } = parseArguments(args);
    if (values.help === true || values.version === true) {
      stdout.write(values.help === true ? HELP : `${getVersion()}\n`);
      return 0;
    }
    if (positionals.length === 0 && stdin.isTTY && stdout.isTTY) prompter.open();
    const folder = await prompter.ask({
      argument: positionals[0],
      prompt: "Folder",
      fallback: DEFAULT_FOLDER,
      parse: parseFolder,
    });
    const project = await chooseProject(prompter, values);
    createProject(folder, { ...project, forPlayground: values.playground });
    // Leave raw mode before installing, so that Ctrl-C reaches npm.
    prompter.close();
    install?.(folder);
    if (values.playground) return 0;
    if (project.crd?.hasDifferentVersions) stdout.write(CONVERSION_NOTE);
    if (startsInWarnMode(project)) stdout.write(WARN_MODE_NOTE);
    stdout.write(formatNextSteps(folder, project.template, { isInstalled: install !== undefined }));
    return 0;
  } catch (error) {
    const { message } = error as Error;
    stderr.write(prompter.isCancelled ? "\nNothing was written.\n" : `${message}\n`);
    return 1;
  } finally {
    prompter.close();
  }
}

type Flags = ReturnType<typeof parseArguments>["values"];

async function chooseProject(prompter: Prompter, flags: Flags): Promise<ProjectOptions> {
  const template = await prompter.ask({
    argument: flags.template,
    prompt: `Templates:          ${TEMPLATES_HELP}\nTemplate`,
    fallback: "validate",
    parse: parseTemplate,
  });
  const hasPlugin = template !== "policies";
  if (!hasPlugin && (flags.resource ?? flags.crd ?? flags.kind) !== undefined) {
    throw new Error("--template policies creates no plugin: remove --resource, --crd and --kind");
  }
  if (flags.crd === undefined) {
    // Without a plugin there is nothing to choose, so pass the default as if it were a flag, which skips the prompt.
    return { template, resource: await chooseResource(prompter, hasPlugin ? flags : { resource: DEFAULT_RESOURCE }) };
  }
  if (flags.resource !== undefined) throw new Error("--crd names the resource: remove --resource");
  // Imported lazily, because it loads the whole Gatewright CLI.
  const { readCrd } = await import("./read-crd.ts");
  return { template, ...(await readCrd(flags.crd, flags.kind)) };
}

async function chooseResource(prompter: Prompter, flags: Flags): Promise<Resource> {
  const resource = await prompter.ask({
    argument: flags.resource,
    prompt: "Resource",
    fallback: DEFAULT_RESOURCE,
    parse: parseReviewedResource,
  });
  const kind =
    resource.kind ??
    (await prompter.ask({
      argument: flags.kind,
      prompt: `Kind of ${resource.resource}, as in a manifest`,
      fallback: "",
      parse: (text) => parseKind(text, resource.resource),
    }));
  return { ...resource, kind };
}

function formatNextSteps(folder: string, template: Template, { isInstalled }: { isInstalled: boolean }): string {
  const commands: string[] = [];
  // cd takes `-a` for an option, and zsh takes `+1` for an entry of its directory stack.
  if (folder !== ".") commands.push(`cd ${shellQuote(/^[+-]/.test(folder) ? `./${folder}` : folder)}`);
  if (!isInstalled) commands.push("npm install");
  commands.push(template === "policies" ? "npm run dev" : "npm test");
  return `Created ${folder}. Now run:\n\n  ${commands.join("\n  ")}\n`;
}

function parseFolder(text: string): string {
  assertEmptyFolder(text);
  return normalize(text);
}

function parseReviewedResource(text: string): ReturnType<typeof parseResource> {
  const resource = parseResource(text);
  assertReviewable(resource);
  return resource;
}

function parseTemplate(text: string): Template {
  const template = templateNames.find((name) => name === text);
  if (template !== undefined) return template;
  const templateList = new Intl.ListFormat("en", { type: "disjunction" }).format(templateNames);
  throw new Error(`"${text}" is not a template: use ${templateList}`);
}

function parseKind(text: string, resource: string): string {
  if (/^[A-Z][A-Za-z0-9]*$/.test(text)) return text;
  const problem = text === "" ? `the kind of ${resource} is missing` : `"${text}" is not a kind`;
  throw new Error(`${problem}: write the kind as in a manifest (--kind Widget)`);
}

function parseArguments(args: string[]) {
  const parsed = parseOptions(args);
  // Extra positionals suggest a missing "--": npm then consumes the options, and passes on only their values.
  if (parsed.positionals.length > 1) {
    throw new Error(`too many arguments: put -- before the options, as in\n${COMMAND} ../my-webhook --template mutate`);
  }
  return parsed;
}

function parseOptions(args: string[]) {
  const string = { type: "string" } as const;
  const boolean = { type: "boolean" } as const;
  try {
    return parseArgs({
      args,
      allowPositionals: true,
      options: {
        template: string,
        resource: string,
        crd: string,
        kind: string,
        playground: boolean,
        version: boolean,
        help: { ...boolean, short: "h" },
      },
    });
  } catch (error) {
    // Keep only the first sentence of Node's message, such as "Unknown option '--x'".
    const [reason] = (error as Error).message.split(". ");
    throw new Error(`${reason}\nTo see all options, run: ${COMMAND} --help`, { cause: error });
  }
}
