/** Follows docs/tutorial.md: writes its files, runs its commands, and compares their output. */
import { execFile } from "node:child_process";
import { appendFileSync, mkdirSync, readFileSync, writeFileSync } from "node:fs";
import { delimiter, dirname, join, resolve } from "node:path";
import { promisify } from "node:util";
import { waitUntil } from "@gatewright/testing/control-plane";
import { expect } from "chai";
import { toUnreleased } from "../../../../scripts/release-texts.ts";
import { findSnippets, type Snippet } from "../../../../scripts/snippets.ts";
import { withoutProgress } from "../../../../tools/cli/test/test-terminal.ts";

const page = toUnreleased(readFileSync("docs/tutorial.md", "utf8"));

/** The code blocks of each section. The first step has the index 1. */
const steps = page.split(/^## /m).map((section) => findSnippets("docs/tutorial.md", section));

/** Matches a first line such as `// src/plugin.ts` or `# crd.yaml, continued`, which says where to save a block. */
const FILE_NAME_COMMENT = /^(?:#|\/\/) (\S+?)(, continued)?\n/;

/** Matches a line that only assigns a shell variable, such as `IMAGE=example.com/a`. */
const VARIABLE_ASSIGNMENT = /^[A-Z]+=\S+\n/gm;

/** Replaces `$(date +%s)` with the current time, so that an image has the same tag in each shell that sets it. */
function pinTimestamp(commands: string): string {
  return commands.replaceAll("$(date +%s)", String(Math.floor(Date.now() / 1_000)));
}

export interface Reader {
  /** The folder of the project. */
  readonly project: string;
  /** The environment of the commands, without the tools of this repository. */
  readonly env: NodeJS.ProcessEnv;
  /** Runs commands in the project, and returns their output. Throws an error if a command fails. */
  readonly sh: (commands: string, cwd?: string) => Promise<string>;
  /**
   * Follows a step of the page.
   * @param runCommands - runs a block of commands instead of `sh`
   */
  follow(step: number, runCommands?: (commands: string) => Promise<unknown>): Promise<void>;
  /** Writes the files of a step, without its commands. */
  writeFiles(step: number): void;
}

/** Creates a reader of the page, who works in the empty folder `root`. */
export function createReader(root: string): Reader {
  const project = join(root, "databases");
  const { NODE_PATH: _, INIT_CWD: __, PATH = "", ...inherited } = process.env;
  const path = PATH.split(delimiter).filter((entry) => !entry.startsWith(resolve(".")));
  const env: NodeJS.ProcessEnv = { ...inherited, PATH: path.join(delimiter) };
  /** Variable assignments from earlier blocks, which are replayed because each block runs in a new shell. */
  let variables = "";

  async function sh(block: string, cwd = project): Promise<string> {
    const commands = pinTimestamp(block);
    const script = `exec 2>&1\n${variables}${commands}`;
    variables += commands.match(VARIABLE_ASSIGNMENT)?.join("") ?? "";
    const { stdout } = await promisify(execFile)("bash", ["-euo", "pipefail", "-c", script], { cwd, env }).catch(
      (error: Error & { stdout: string }) => {
        throw new Error(`${commands}\n${error.stdout}`, { cause: error });
      },
    );
    return withoutProgress(stdout);
  }

  /** Runs the script of `npm run create` without the build, because other tests use the built files. */
  function runCreateScript(commands: string): Promise<string> {
    const script = `'${process.execPath}' '${resolve("scripts/create.ts")}'`;
    const isReleased = commands.startsWith("npm create");
    const cwd = isReleased ? root : join(root, "clone");
    mkdirSync(cwd, { recursive: true });
    // Replace the npm command and its `--` with the script, and keep the arguments on both sides of the `--`.
    return sh(commands.replace(/^npm (?:run create|create \S+)((?: .*?)??) -- /, `${script}$1 `), cwd);
  }

  /** Runs each `$ command` of a console block, and compares its output with the lines below it. */
  async function expectOutput(session: string): Promise<void> {
    const collapseWhitespace = (text: string) => text.replaceAll(/\s+/g, " ").trim();
    for (const entry of session.split(/^\$ /m).slice(1)) {
      const [command = "", ...lines] = entry.split("\n");
      // Wait for the API server to pick up a new conversion webhook. A human reader is too slow to notice the delay.
      if (command.startsWith("kubectl get")) await waitUntil(() => sh(command), { what: command, timeoutMs: 60_000 });
      const output = await sh(`${command} || true`);
      expect(collapseWhitespace(output), command).to.equal(collapseWhitespace(lines.join("\n")));
    }
  }

  async function follow(step: number, runCommands?: (commands: string) => Promise<unknown>): Promise<void> {
    // The first step creates the project, so it runs in the parent folder.
    const isFirstStep = step === 1;
    runCommands ??= isFirstStep ? runCreateScript : sh;
    expect(steps[step], `the blocks of step ${step}`).to.have.length.above(0);
    for (const block of steps[step] ?? []) {
      if (block.language === "sh") await runCommands(block.code);
      else if (block.language === "console") await expectOutput(block.code);
      else saveSnippet(block, isFirstStep ? root : project);
    }
  }

  function writeFiles(step: number): void {
    for (const block of steps[step] ?? []) {
      if (!["sh", "console"].includes(block.language)) saveSnippet(block, project);
    }
  }

  return { project, env, sh, follow, writeFiles };
}

function saveSnippet({ code, line }: Snippet, folder: string): void {
  const [, name, isContinued] = FILE_NAME_COMMENT.exec(code) ?? [];
  const file = join(folder, name ?? expect.fail(`the block in line ${line} of its section names no file`));
  mkdirSync(dirname(file), { recursive: true });
  if (isContinued) appendFileSync(file, code);
  else writeFileSync(file, code);
}
