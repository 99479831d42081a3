import { spawnSync } from "node:child_process";
import { chmod, mkdir, readFile } from "node:fs/promises";
import { join } from "node:path";
import { fileURLToPath } from "node:url";
import { describeWithGit } from "@gatewright/test-helpers/git";
import { expect } from "chai";
import { parse, type TestSuites } from "junit2json";
import { before, it } from "mocha";
import { parse as parseYaml } from "yaml";
import { useConfigurationFolder } from "../../test/configuration-folder.ts";
import { git } from "../../test/git.ts";

const PAGE = new URL("../../../../docs/ci.md", import.meta.url);
const MAIN = fileURLToPath(new URL("../../dist/main.js", import.meta.url));

const PLUGIN = `import { definePlugin } from "${import.meta.resolve("@gatewright/core")}";
export default definePlugin({
  name: "replicas",
  validate: {
    on: { "apps/v1/deployments": ["CREATE", "UPDATE"] },
    handle({ object, oldObject }, { deny }) {
      const before = oldObject?.spec.replicas ?? 1;
      const field = "spec.replicas";
      if (object.spec.replicas < before / 2) deny(\`more than half of \${before}: 50%\`, { field });
      if (object.metadata.name === "legacy") deny("is not allowed any more");
    },
  },
});
`;
const deployment = (name: string, replicas: number) => `apiVersion: apps/v1
kind: Deployment
metadata:
  name: ${name}
spec:
  replicas: ${replicas}
`;

interface Workflows {
  github: { jobs: { review: { steps: { run?: string }[] } } };
  gitlab: { review: { script: string[] } };
}

describeWithGit("the CI setup in docs/ci.md, for a pull request with one changed field", () => {
  const folder = useConfigurationFolder();
  let workflows: Workflows;

  before(async () => {
    const page = await readFile(PAGE, "utf8");
    const [github, gitlab] = [...page.matchAll(/^```yaml\n([^]*?)^```$/gm)].map(([, text = ""]) => parseYaml(text));
    workflows = { github, gitlab };

    const origin = join(folder.path(), "origin");
    const write = (file: string, text: string) => folder.write(`origin/${file}`, text);
    const commit = () => {
      git(origin, "add", "--all");
      git(origin, "commit", "--quiet", "--message", "change");
    };
    await mkdir(join(origin, "k8s"), { recursive: true });
    git(origin, "init", "--quiet", "--initial-branch", "main");
    await write("gatewright.yaml", "webhooks: { a.example.com: { plugins: [plugin: ./plugin.mjs] } }");
    await write("plugin.mjs", PLUGIN);
    await write(".gitignore", "node_modules\n");
    await write("k8s/web.yaml", `${deployment("api", 4)}---\n${deployment("web", 10)}`);
    await write("k8s/legacy.yaml", deployment("legacy", 1));
    commit();
    git(origin, "checkout", "--quiet", "-b", "change");
    await write("k8s/web.yaml", `${deployment("api", 4)}---\n${deployment("web", 2)}`);
    commit();
    git(origin, "checkout", "--quiet", "main");
    await write("k8s/later.yaml", deployment("later", 1));
    commit();
    // GitHub checks out a merge of both branches.
    git(origin, "checkout", "--quiet", "-b", "merge");
    git(origin, "merge", "--quiet", "--no-edit", "change");
    // The author can push a tag, which git prefers to the remote branch of the same name.
    git(origin, "tag", "origin/main", "change");
  });

  /** Runs a job's commands, except for `npm ci`, in a new clone of a branch. */
  async function runJob(
    branch: string,
    commands: readonly string[],
    getEnv: (clone: string) => Record<string, string>,
  ) {
    git(folder.path(), "clone", "--quiet", "--branch", branch, "origin", branch);
    const clone = join(folder.path(), branch);
    // Replace npx, which is slow to start, with a stub. `shift` drops `--no-install gatewright`.
    const npxStub = `#!/bin/sh\nshift 2\nexec '${process.execPath}' '${MAIN}' "$@"\n`;
    await chmod(await folder.write("npx", npxStub), 0o755);
    const script = commands.filter((command) => command !== "npm ci").join("\n");
    const { status, stdout, stderr } = spawnSync("bash", ["-e", "-c", script], {
      cwd: clone,
      env: { PATH: `${folder.path()}:${process.env["PATH"]}`, ...getEnv(clone) },
      encoding: "utf8",
    });
    return { clone, status, stdout, stderr };
  }

  it("adds one annotation at the line of the field, on GitHub", async () => {
    const commands = workflows.github.jobs.review.steps.flatMap(({ run }) => run ?? []);
    const { status, stdout, stderr } = await runJob("merge", commands, (clone) => ({
      GITHUB_ACTIONS: "true",
      GITHUB_BASE_REF: "main",
      GITHUB_WORKSPACE: clone,
    }));
    expect(stderr.split("\n").filter((line) => line.startsWith("::"))).to.deep.equal([
      "::error file=k8s/web.yaml,line=13,col=13,title=replicas::Deployment default/web: spec.replicas: more than half of 10: 50%25",
    ]);
    // The three unchanged Deployments are api, legacy and later.
    expect(stdout).to.match(/\nnote {2}unchanged, and therefore not reviewed: 3\n1 object: 1 denied\n$/);
    expect(status).to.equal(1);
  });

  it("reports one failed test, on GitLab", async () => {
    const { clone, status } = await runJob("change", workflows.gitlab.review.script, (cloneFolder) => ({
      CI_MERGE_REQUEST_DIFF_BASE_SHA: git(cloneFolder, "merge-base", "HEAD", "refs/remotes/origin/main"),
      CI_PROJECT_DIR: cloneFolder,
    }));
    const report = (await parse(await readFile(join(clone, "review.xml"), "utf8"))) as TestSuites;
    const failed = report.testsuite?.[0]?.testcase?.filter(({ failure }) => failure !== undefined);
    expect(failed?.map(({ name }) => name)).to.deep.equal(["Deployment default/web"]);
    expect(report.tests).to.equal(1);
    expect(status).to.equal(1);
  });
});
