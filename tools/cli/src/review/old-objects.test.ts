import { execFileSync, spawn } from "node:child_process";
import { once } from "node:events";
import { existsSync } from "node:fs";
import { mkdir, rename, rm, symlink, writeFile } from "node:fs/promises";
import { dirname, join } from "node:path";
import type { ReviewReport } from "@gatewright/simulator/manifests";
import { describeWithGit } from "@gatewright/test-helpers/git";
import { pasteCommand } from "@gatewright/test-helpers/paste-command";
import { expect } from "chai";
import { before, it } from "mocha";
import { useConfigurationFolder } from "../../test/configuration-folder.ts";
import { git } from "../../test/git.ts";
import { createTestTerminal } from "../../test/test-terminal.ts";
import { runGatewright } from "../run-gatewright.ts";

const CONFIG = "webhooks: { pods.example.com: { plugins: [plugin: ./plugin.mjs] } }";
const PLUGIN = `import { definePlugin } from "${import.meta.resolve("@gatewright/core")}";
export default definePlugin({
  name: "nonroot",
  validate: {
    on: { "v1/pods": ["*"] },
    handle({ operation, object, oldObject }, { deny }) {
      if (operation === "DELETE" && oldObject.metadata.name === "gone") deny("must stay");
      if (object?.spec.securityContext.runAsUser === 0) deny("is root now");
    },
  },
});
`;
const pod = (name: string, runAsUser: number) => `
apiVersion: v1
kind: Pod
metadata: { name: ${name} }
spec:
  securityContext: { runAsNonRoot: true, runAsUser: ${runAsUser} }
  containers: [{ name: a, image: a }]
`;

describeWithGit("gatewright review --old", () => {
  const folder = useConfigurationFolder();
  const repository = () => join(folder.path(), "repository");

  async function review(cwd: string, args: readonly string[], stdin = "") {
    const terminal = createTestTerminal({ cwd, stdin });
    const code = await runGatewright(["review", ...args, "-o", "json"], terminal);
    const objects = code === 2 ? [] : (JSON.parse(terminal.out()) as ReviewReport).objects;
    const results = objects.map(({ operation, place, name, result }) => {
      return `${operation} ${place.file} ${name} ${result}`;
    });
    return { code, results: results.sort(), err: terminal.err() };
  }

  async function writeAll(files: Readonly<Record<string, string>>) {
    for (const [file, text] of Object.entries(files)) {
      await mkdir(dirname(join(folder.path(), file)), { recursive: true });
      await folder.write(file, text);
    }
  }

  before(async () => {
    await mkdir(join(repository(), "k8s"), { recursive: true });
    const write = (file: string, text: string) => folder.write(`repository/${file}`, text);
    const commit = () => {
      git(repository(), "add", "--all");
      git(repository(), "commit", "--quiet", "--message", "change");
    };
    git(repository(), "init", "--quiet", "--initial-branch", "main");
    await write("gatewright.yaml", CONFIG);
    await write("plugin.mjs", PLUGIN);
    await write("k8s/api.yaml", pod("api", 5));
    await write("k8s/legacy.yaml", `${pod("legacy", 0)}---${pod("gone", 5)}`);
    await write("k8s/moved.yaml", pod("moved", 0));
    await write("k8s/deleted.yaml", pod("deleted", 5));
    await write("k8s/repaired.yaml", "a: [");
    await write("other.yaml", pod("other", 5));
    await symlink("../other.yaml", join(repository(), "k8s/link.yaml"));
    const unnamed = pod("", 0).replace("name: ", "generateName: x-");
    await write("k8s/unnamed.yaml", `${unnamed}---${unnamed}`);
    await mkdir(join(repository(), "old"));
    await write("old/left.yaml", pod("left", 5));
    commit();
    git(folder.path(), "clone", "--quiet", "repository", "base");
    git(repository(), "checkout", "--quiet", "-b", "change");
    await write("k8s/api.yaml", pod("api", 0));
    await write("k8s/legacy.yaml", pod("legacy", 0));
    await rename(join(repository(), "k8s/moved.yaml"), join(repository(), "k8s/new-name.yaml"));
    await rm(join(repository(), "k8s/deleted.yaml"));
    await write("k8s/unnamed.yaml", `${unnamed}---${unnamed.replace("x-", "new-")}`);
    await rm(join(repository(), "old"), { recursive: true });
    await write("k8s/repaired.yaml", pod("repaired", 5));
    commit();
    git(repository(), "checkout", "--quiet", "main");
    await write("k8s/later.yaml", pod("later", 5));
    commit();
    git(repository(), "checkout", "--quiet", "change");
  });

  for (const source of ["git:main", "../base"]) {
    it(`reviews only the changes since ${source}`, async () => {
      const { code, results, err } = await review(repository(), ["k8s/", "old/", "--old", source]);
      expect(err).to.equal("");
      expect(results).to.deep.equal([
        "CREATE k8s/repaired.yaml repaired allowed",
        "CREATE k8s/unnamed.yaml new- denied",
        "DELETE k8s/deleted.yaml deleted allowed",
        "DELETE k8s/legacy.yaml gone denied",
        "DELETE old/left.yaml left allowed",
        "UPDATE k8s/api.yaml api denied",
      ]);
      expect(code).to.equal(1);
    });
  }

  it("finds the old version of a file from a subfolder of the repository", async () => {
    const args = ["api.yaml", "--old", "git:main", "-c", "../gatewright.yaml"];
    const { results } = await review(join(repository(), "k8s"), args);
    expect(results).to.deep.equal(["UPDATE api.yaml api denied"]);
  });

  it("reviews all objects as new in a folder that the old commit lacks", async () => {
    const added = join(repository(), "added");
    await mkdir(added);
    await writeFile(join(added, "a.yaml"), pod("a", 5));
    const { results } = await review(added, [".", "--old", "git:main", "-c", "../gatewright.yaml"]);
    await rm(added, { recursive: true });
    expect(results).to.deep.equal(["CREATE a.yaml a allowed"]);
  });

  it("compares standard input with a file", async () => {
    const old = await folder.write("old.yaml", `${pod("a", 0)}---${pod("b", 5)}`);
    const { results } = await review(repository(), ["-", "--old", old], pod("a", 0));
    expect(results).to.deep.equal([`DELETE ${old} b allowed`]);
  });

  it("compares one or several files with a file", async () => {
    await folder.write("old.yaml", `${pod("api", 5)}---${pod("b", 5)}`);
    const file = await review(repository(), ["k8s/api.yaml", "--old", "../old.yaml"]);
    expect(file).to.deep.equal({
      code: 1,
      err: "",
      results: ["DELETE ../old.yaml b allowed", "UPDATE k8s/api.yaml api denied"],
    });
    const args = ["k8s/api.yaml", "other.yaml", "--old", join(folder.path(), "old.yaml")];
    expect((await review(repository(), args)).results).to.have.length(3);
  });

  it("compares a file with a folder of manifests, and infers no deletions from that folder", async () => {
    await mkdir(join(folder.path(), "rendered"), { recursive: true });
    await folder.write("rendered/all.yaml", `${pod("api", 5)}---${pod("other", 5)}`);
    await folder.write("rendered/more.yaml", pod("gone", 5));
    const { results } = await review(repository(), ["k8s/api.yaml", "--old", "../rendered"]);
    expect(results).to.deep.equal(["UPDATE k8s/api.yaml api denied"]);
  });

  it("reviews a file that has left a folder as a deletion, but not an excluded one", async () => {
    const kept = { "a.yaml": pod("a", 5), "db/b.yaml": pod("b", 5) };
    const inFolder = (name: string, files: Record<string, string>) =>
      Object.fromEntries(Object.entries(files).map(([file, text]) => [`pair/${name}/${file}`, text]));
    await writeAll({
      ...inFolder("new", kept),
      ...inFolder("old", { ...kept, "gone.yaml": pod("gone", 5), "db/c.yaml": pod("c", 5) }),
      ...inFolder("renamed/old", { "z.yaml": `${pod("a", 5)}---${pod("b", 5)}---${pod("c", 5)}` }),
    });
    const config = ["-c", "../repository/gatewright.yaml"];
    const run = async (...args: string[]) =>
      (await review(join(folder.path(), "pair"), [...args, "--old", "old", ...config])).results;
    const [database, gone] = ["DELETE old/db/c.yaml c allowed", "DELETE old/gone.yaml gone denied"];
    expect(await run("new")).to.deep.equal([database, gone]);
    for (const pattern of ["new/db", "./new/db/", "db", "n*/db"]) {
      expect(await run("new", "--exclude", pattern), pattern).to.deep.equal([gone]);
    }
    expect(await run("new", "--exclude", "new/*c.yaml")).to.deep.equal([database, gone]);
    expect(await run("renamed/old")).to.deep.equal([gone]);
    expect(await run("new/db", "new/a.yaml")).to.deep.equal([database]);
    const terminal = createTestTerminal({ cwd: join(folder.path(), "pair") });
    await runGatewright(["review", "new/db", "--old", "old", ...config], terminal);
    expect(terminal.out()).to.include("whose deletion is not checked: 2;");
  });

  it("compares a subfolder with its namesake, even if the old folder has a file of the same name", async () => {
    await writeAll({
      "nested/old/main.yaml": pod("other", 5),
      "nested/old/web/main.yaml": pod("a", 5),
      "nested/old/web/gone.yaml": pod("gone", 5),
      "nested/new/web/main.yaml": pod("a", 5),
    });
    const args = ["new/web", "--old", "old", "-c", "../repository/gatewright.yaml"];
    const { results } = await review(join(folder.path(), "nested"), args);
    expect(results).to.deep.equal(["DELETE old/web/gone.yaml gone denied"]);
  });

  it("removes fields from the object in --objects that the new manifest no longer has", async () => {
    const old = await folder.write("old.yaml", pod("a", 0));
    const changed = pod("a", 0).replace(", runAsUser: 0", "");
    const args = ["-", "--old", old, "--objects", old];
    const { results } = await review(repository(), args, changed);
    expect(results).to.deep.equal(["UPDATE - a allowed"]);
  });

  it("exits with 2 instead of comparing a path with itself", async () => {
    await writeAll({ "outside/a.yaml": pod("a", 0) });
    await symlink("repository", join(folder.path(), "alias"));
    for (const args of [
      ["../outside", "--old", "../base"],
      ["k8s", "../outside", "--old", "../base"],
      ["/dev/null", "--old", "git:main"],
      ["k8s", "--old", "."],
      ["k8s", "--old", "../alias"],
      ["k8s", "--old", "k8s/"],
      ["k8s/api.yaml", "--old", "k8s"],
      ["k8s/api.yaml", "--old", "./k8s/api.yaml"],
    ]) {
      const { code, err } = await review(repository(), args);
      expect(code, args.join(" ")).to.equal(2);
      expect(err).to.include("with itself");
    }
  });

  it("compares a worktree with the checkout that contains it", async () => {
    await writeAll({ "checkout/a.yaml": pod("a", 5), "checkout/.worktree/a.yaml": pod("a", 0) });
    const args = [".", "--old", "..", "-c", join(repository(), "gatewright.yaml")];
    const { results } = await review(join(folder.path(), "checkout/.worktree"), args);
    expect(results).to.deep.equal(["UPDATE a.yaml a denied"]);
  });

  it("finds the old version of a path outside the working directory", async () => {
    const args = ["../other.yaml", join(repository(), "k8s/legacy.yaml"), "-c", "../gatewright.yaml"];
    for (const source of ["git:main", "../../base/k8s"]) {
      const { results } = await review(join(repository(), "k8s"), [...args, "--old", source]);
      expect(results).to.deep.equal(["DELETE legacy.yaml gone denied"]);
    }
  });

  it("takes an empty file or folder for a deletion, but not input that it can't read", async () => {
    await writeAll({ "empty.yaml": "", "charts/old/app/a.yaml": pod("a", 5), "charts/app/Chart.yaml": "name: app" });
    const run = (path: string, source: string) =>
      review(join(folder.path(), "charts"), [path, "--old", source, "-c", "../repository/gatewright.yaml"]);
    expect((await run("../empty.yaml", "old/app/a.yaml")).results).to.deep.equal(["DELETE old/app/a.yaml a allowed"]);
    await writeAll({ "charts/emptied/.gitkeep": "" });
    expect((await run("emptied", "old/app/a.yaml")).results).to.deep.equal(["DELETE old/app/a.yaml a allowed"]);
    for (const [path, source, message] of [
      ["-", "old/app/a.yaml", "standard input is empty"],
      ["-", "old", "standard input is empty"],
      ["typo.yaml", "old/app/a.yaml", "does not exist"],
      ["app", "old", "is a Helm chart"],
    ] as const) {
      const { code, err } = await run(path, source);
      expect(code, `${path} --old ${source}`).to.equal(2);
      expect(err).to.include(message);
    }
  });

  it("compares two pipes", async () => {
    const texts = { "new.pipe": pod("a", 0), "old.pipe": `${pod("a", 5)}---${pod("gone", 5)}` };
    const cwd = folder.path();
    execFileSync("mkfifo", Object.keys(texts), { cwd });
    const writers = Object.entries(texts).map((args) => spawn("sh", ["-c", 'echo "$1" > "$0"', ...args], { cwd }));
    const closed = Promise.all(writers.map((writer) => once(writer, "close")));
    try {
      const { results } = await review(cwd, ["new.pipe", "--old", "old.pipe", "-c", "repository/gatewright.yaml"]);
      expect(results).to.deep.equal(["DELETE old.pipe gone denied", "UPDATE new.pipe a denied"]);
    } finally {
      for (const writer of writers) writer.kill();
      await closed;
    }
  });

  it("reviews a copy of an unchanged object as a creation, however the paths are written", async () => {
    const copy = pod("a", 0);
    await writeAll({ "copy/old/k8s/staging.yaml": copy, "copy/k8s/staging.yaml": copy, "copy/k8s/prod.yaml": copy });
    const cwd = join(folder.path(), "copy");
    for (const path of ["k8s", join(cwd, "k8s")]) {
      for (const source of ["old", "old/k8s"]) {
        const { results } = await review(cwd, [path, "--old", source, "-c", "../repository/gatewright.yaml"]);
        expect(results).to.deep.equal([`CREATE ${path}/prod.yaml a denied`]);
      }
    }
  });

  it("runs no command from a bare repository that a pull request contains", async () => {
    const bare = join(folder.path(), "bare/k8s");
    await mkdir(join(folder.path(), "bare"));
    git(folder.path(), "clone", "--quiet", "--bare", repository(), bare);
    git(bare, "config", "core.bare", "false");
    git(bare, "config", "core.worktree", ".");
    git(bare, "config", "filter.a.smudge", `touch ${join(folder.path(), "run")}; cat`);
    await folder.write("bare/k8s/info/attributes", "* filter=a");
    await folder.write("bare/k8s/a.yaml", pod("a", 5));
    const config = join(repository(), "gatewright.yaml");
    const { err } = await review(bare, ["a.yaml", "--old", "git:main", "-c", config]);
    expect(existsSync(join(folder.path(), "run"))).to.equal(false);
    expect(err).to.match(/^git merge-base HEAD main: cannot use bare repository/);
  });

  it("exits with 2 and advice if there is no old version", async () => {
    const getError = async (cwd: string, source: string, path = "k8s") => {
      const config = join(repository(), "gatewright.yaml");
      const { code, err } = await review(cwd, [path, "--old", source, "-c", config], pod("a", 5));
      expect(code).to.equal(2);
      return err;
    };
    expect(await getError(repository(), "git:none")).to.equal(
      "git merge-base HEAD none: Not a valid object name none\n",
    );
    expect(await getError(repository(), "main")).to.equal(
      "--old main does not exist; for a git ref, use --old git:main\n",
    );
    const [, flag] = (await getError(repository(), "x;touch pasted;y")).split(", use ");
    expect(pasteCommand(`gatewright ${flag}`, "gatewright").args).to.deep.equal(["--old", "git:x;touch pasted;y"]);
    expect(await getError(repository(), "git:main", "-")).to.match(/--old FILE\n$/);
    git(folder.path(), "clone", "--quiet", "--depth=1", `file://${repository()}`, "shallow");
    expect(await getError(join(folder.path(), "shallow"), "git:origin/main")).to.match(
      /Not a valid object name origin\/main; .*fetch-depth: 0/,
    );
  });
});
