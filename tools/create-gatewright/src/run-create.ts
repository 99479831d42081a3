import { createInterface, type Interface } from "node:readline/promises";
import { parseArgs } from "node:util";
import { checkFolder, createProject, getVersion, type Template, templateNames } from "./create-project.ts";
import { checkResource, parseResource } from "./resource.ts";

const DEFAULT_RESOURCE = "apps/v1/deployments";

const TEMPLATES = `validate: a plugin that denies objects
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

const HELP = `Usage: ${COMMAND} FOLDER [options]

Creates a project with an admission webhook for Kubernetes: a plugin, its test and a configuration file.
Without FOLDER, the command prompts for the folder and any missing options.

Options:
  --template <name>  ${TEMPLATES}
  --resource <name>  the resource to review, such as apps/v1/deployments (default), v1/pods or example.com/v1/widgets
  --crd <file>       a CustomResourceDefinition, instead of --resource: the project also gets its types
  --kind <name>      the kind of a custom resource, such as Widget; with --crd, selects one of several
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
  const closed = new AbortController();
  let terminal: Interface | undefined;

  /** Asks until `parse` accepts the answer. Without a terminal, uses the fallback. */
  async function choose<T>(
    argument: string | undefined,
    prompt: string,
    fallback: string,
    parse: (text: string) => T,
  ): Promise<T> {
    if (argument !== undefined || terminal === undefined) return parse(argument ?? fallback);
    const text = fallback === "" ? `${prompt}: ` : `${prompt} (${fallback}): `;
    for (;;) {
      const answer = await terminal.question(text, { signal: closed.signal });
      try {
        return parse(answer.trim() || fallback);
      } catch (error) {
        stdout.write(`${(error as Error).message}\n`);
      }
    }
  }

  async function chooseResource(values: { resource?: string | undefined; kind?: string | undefined }) {
    const resource = await choose(values.resource, "Resource", DEFAULT_RESOURCE, parseReviewedResource);
    const kind =
      resource.kind ??
      (await choose(values.kind, `Kind of ${resource.resource}, as in a manifest`, "", (text) =>
        parseKind(text, resource.resource),
      ));
    return { ...resource, kind };
  }

  try {
    checkNode();
    const { values, positionals } = parseArguments(args);
    if (values.help === true || values.version === true) {
      stdout.write(values.help === true ? HELP : `${getVersion()}\n`);
      return 0;
    }
    if (positionals.length === 0 && stdin.isTTY && stdout.isTTY) {
      terminal = createInterface({ input: stdin, output: stdout });
      // Without this signal, a question would never end after Ctrl-C or Ctrl-D.
      terminal.once("close", () => closed.abort());
    }
    const folder = await choose(positionals[0], "Folder", DEFAULT_FOLDER, parseFolder);
    const template = await choose(
      values.template,
      `Templates:          ${TEMPLATES}\nTemplate`,
      "validate",
      parseTemplate,
    );
    const hasPlugin = template !== "policies";
    if (!hasPlugin && (values.resource ?? values.crd ?? values.kind) !== undefined) {
      throw new Error("--template policies creates no plugin: remove --resource, --crd and --kind");
    }
    if (values.crd === undefined) {
      const resource = await chooseResource(hasPlugin ? values : { resource: DEFAULT_RESOURCE });
      createProject(folder, { template, resource });
    } else {
      if (values.resource !== undefined) throw new Error("--crd names the resource: remove --resource");
      // This module loads the whole command line of Gatewright.
      const { readCrd } = await import("./read-crd.ts");
      createProject(folder, { template, ...(await readCrd(values.crd, values.kind)) });
    }
    // Ctrl-C reaches npm only after the terminal has left its raw mode.
    terminal?.removeAllListeners("close").close();
    install?.(folder);
    const isPlain = /^[\w./:@%+,-]+$/.test(folder);
    const quoted = isPlain ? folder : `'${folder.replaceAll("'", String.raw`'\''`)}'`;
    const enter = folder === "." ? "" : `  cd ${quoted}\n`;
    const next = `${install ? "" : "  npm install\n"}  npm ${hasPlugin ? "test" : "run dev"}\n`;
    stdout.write(`Created ${folder}. Now run:\n\n${enter}${next}`);
    return 0;
  } catch (error) {
    const { message } = error as Error;
    stderr.write(closed.signal.aborted ? "\nNothing was written.\n" : `${message}\n`);
    return 1;
  } finally {
    terminal?.close();
  }
}

function parseFolder(text: string): string {
  checkFolder(text);
  return text;
}

function parseReviewedResource(text: string): ReturnType<typeof parseResource> {
  const resource = parseResource(text);
  checkResource(resource);
  return resource;
}

const templateList = new Intl.ListFormat("en", { type: "disjunction" }).format(templateNames);

function parseTemplate(text: string): Template {
  const template = templateNames.find((name) => name === text);
  if (template !== undefined) return template;
  throw new Error(`"${text}" is not a template: use ${templateList}`);
}

function parseKind(text: string, resource: string): string {
  if (/^[A-Z][A-Za-z0-9]*$/.test(text)) return text;
  const problem = text === "" ? `the kind of ${resource} is missing` : `"${text}" is not a kind`;
  throw new Error(`${problem}: write the kind as in a manifest (--kind Widget)`);
}

function parseArguments(args: string[]) {
  const string = { type: "string" } as const;
  const boolean = { type: "boolean" } as const;
  try {
    const parsed = parseArgs({
      args,
      allowPositionals: true,
      options: {
        template: string,
        resource: string,
        crd: string,
        kind: string,
        version: boolean,
        help: { ...boolean, short: "h" },
      },
    });
    // npm takes options before "--" for its own, and passes on only their values.
    if (parsed.positionals.length < 2) return parsed;
  } catch (error) {
    const [unknownOption] = (error as Error).message.split(". ");
    throw new Error(`${unknownOption}\nTo see all options, run: ${COMMAND} --help`, {
      cause: error,
    });
  }
  throw new Error(`too many arguments: put -- before the options, as in\n${COMMAND} ../my-webhook --template mutate`);
}

/**
 * Throws an error if the installed Node is too old for the new project. Without this check, the project would fail
 * later with an unclear error.
 */
function checkNode(): void {
  const [major = 0, minor = 0] = process.versions.node.split(".").map(Number);
  if (major > 22 || (major === 22 && minor >= 18)) return;
  throw new Error(`Node ${process.versions.node} is too old: Gatewright needs 22.18 or newer`);
}
