/** Imitates a user's machine, which has its own package manager, and none of the clone's tools. */
import { spawn, spawnSync } from "node:child_process";
import { once } from "node:events";
import * as fs from "node:fs";
import { tmpdir } from "node:os";
import { delimiter, dirname, join, resolve } from "node:path";
import { expect } from "chai";
import { parse, stringify } from "yaml";
import { withoutProgress } from "../../../../tools/cli/test/test-terminal.ts";

/** The supported package managers, each with its command and the package that provides it. */
export const MANAGERS = {
  npm: { command: "npm", package: "npm@10" },
  "pnpm 10": { command: "pnpm", package: "pnpm@10" },
  "pnpm 12": { command: "pnpm", package: "pnpm@12" },
  "Yarn 1": { command: "yarn", package: "yarn@1" },
  "Yarn 4": { command: "yarn", package: "@yarnpkg/cli-dist@4" },
};

export type ManagerName = keyof typeof MANAGERS;

/** The root of this clone of Gatewright, which is the working directory of the tests. */
const CLONE_ROOT = resolve(".");

/** Nothing listens here, so a request for a package in our scope fails the installation. */
const DEAD_REGISTRY = "http://127.0.0.1:9";

export function writeFiles(folder: string, files: Record<string, string | object>): void {
  for (const [file, content] of Object.entries(files)) {
    fs.mkdirSync(dirname(join(folder, file)), { recursive: true });
    const text = typeof content === "string" ? content : `${JSON.stringify(content, undefined, 2)}\n`;
    fs.writeFileSync(join(folder, file), text);
  }
}

export class UsersMachine {
  readonly home = fs.realpathSync(fs.mkdtempSync(join(tmpdir(), "gatewright-machine-")));
  /** The root of the user's repository. */
  readonly repository = join(this.home, "repository");
  readonly env: NodeJS.ProcessEnv;

  constructor() {
    writeFiles(this.repository, { ".npmrc": `@gatewright:registry=${DEAD_REGISTRY}\n` });
    fs.mkdirSync(join(this.home, "node"));
    fs.symlinkSync(process.execPath, join(this.home, "node/node"));
    // Drop what a user's shell wouldn't have. NODE_PATH and the clone's PATH entries expose the clone's packages and
    // tools, INIT_CWD and npm_* come from the npm script that runs the tests, and CI freezes lockfiles. So does
    // GITHUB_ACTIONS in Yarn 4.
    const { PATH = "", NODE_PATH: _, INIT_CWD: __, CI: ___, ...inherited } = process.env;
    const systemPath = PATH.split(delimiter).filter((entry) => !entry.startsWith(CLONE_ROOT));
    this.env = {
      ...Object.fromEntries(Object.entries(inherited).filter(([name]) => !/^(?:npm|GITHUB)_/.test(name))),
      PATH: [join(this.home, "bin"), join(this.home, "node"), ...systemPath].join(delimiter),
      // `npm install --global` then writes to `bin` in the temporary directory.
      NPM_CONFIG_PREFIX: this.home,
      NPM_CONFIG_PREFER_OFFLINE: "true",
      NPM_CONFIG_AUDIT: "false",
      // npm retries a stalled download after five minutes by default, which is half of a test's time.
      NPM_CONFIG_FETCH_TIMEOUT: "60000",
      YARN_ENABLE_TELEMETRY: "0",
    };
  }

  async installManager(name: ManagerName): Promise<void> {
    await this.sh(`npm install --global ${MANAGERS[name].package}`, this.home);
    if (name !== "Yarn 4") return;
    // Yarn 4 rejects releases that are less than a day old, so approve those that the clone has approved.
    const { minimumReleaseAgeExclude } = parse(fs.readFileSync(join(CLONE_ROOT, "pnpm-workspace.yaml"), "utf8"));
    const settings = {
      npmScopes: { gatewright: { npmRegistryServer: DEAD_REGISTRY } },
      npmPreapprovedPackages: minimumReleaseAgeExclude,
    };
    writeFiles(this.repository, { ".yarnrc.yml": stringify(settings) });
  }

  /** Starts a command in its own process group, as a terminal does. */
  start(command: string, cwd = this.repository, env: NodeJS.ProcessEnv = {}) {
    const child = spawn("bash", ["-ec", command], {
      cwd,
      env: { ...this.env, ...env },
      stdio: ["ignore", "pipe", "pipe"],
      detached: true,
    });
    let output = "";
    const streams = [child.stdout, child.stderr];
    for (const stream of streams) stream.setEncoding("utf8").on("data", (text: string) => (output += text));
    const ended = once(child, "close").then(([code]) => ({ code: code as number | null, output }));
    return {
      ended,
      /** Returns the command's processes, with their states and CPU times. */
      listProcesses: () =>
        spawnSync("ps", ["-o", "stat,etime,time,args", "-g", String(child.pid)], { encoding: "utf8" }).stdout,
      /** Rejects with the output if the command exits first. */
      waitFor: (pattern: RegExp) =>
        new Promise<RegExpExecArray>((onMatch, reject) => {
          const check = () => {
            const match = pattern.exec(output);
            if (match !== null) onMatch(match);
          };
          for (const stream of streams) stream.on("data", check);
          check();
          void ended.then(() => reject(new Error(output)));
        }),
      /** The default signal is that of Ctrl-C. */
      stop(signal = "SIGINT") {
        if (child.exitCode === null && child.signalCode === null) process.kill(-Number(child.pid), signal);
        return ended;
      },
    };
  }

  /** Runs a command that must succeed, and returns its output without progress lines. */
  async sh(command: string, cwd = this.repository, env: NodeJS.ProcessEnv = {}): Promise<string> {
    const { code, output } = await this.start(command, cwd, env).ended;
    expect(code, `${command}\n${output}`).to.equal(0);
    return withoutProgress(output);
  }

  /** Starts the script of `npm run vendor` as npm does, but without the build, because other tests use its output. */
  vendor(args: string, { clone = CLONE_ROOT, env = {} } = {}) {
    return this.start(`exec node scripts/vendor.ts ${args}`, clone, {
      PATH: [join(clone, "node_modules/.bin"), this.env["PATH"]].join(delimiter),
      INIT_CWD: this.repository,
      // Package managers refuse to update a lockfile in CI, and skip dev dependencies with the other two settings.
      CI: "true",
      NODE_ENV: "production",
      npm_config_omit: "dev",
      ...env,
    });
  }

  /** Runs `vendor` to completion, asserts that it exits with code 0, and returns its output. */
  async expectVendor(...args: Parameters<UsersMachine["vendor"]>): Promise<string> {
    const { code, output } = await this.vendor(...args).ended;
    expect(code, output).to.equal(0);
    return output;
  }

  read(file: string): string {
    return fs.readFileSync(join(this.repository, file), "utf8");
  }

  remove(): void {
    fs.rmSync(this.home, { recursive: true });
  }
}
