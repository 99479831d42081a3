import { mkdir, mkdtemp, rm, symlink, writeFile } from "node:fs/promises";
import { tmpdir } from "node:os";
import { dirname, join } from "node:path";
import { AWKWARD_NAMES, pasteCommand } from "@gatewright/test-helpers/paste-command";
import { expect } from "chai";
import { afterEach, beforeEach, describe, it } from "mocha";
import { createTestTerminal } from "../../test/test-terminal.ts";
import { readManifests } from "./read-manifests.ts";

describe("readManifests(terminal, paths, options)", () => {
  let cwd: string;
  beforeEach(async () => {
    cwd = await mkdtemp(join(tmpdir(), "gatewright-files-"));
  });
  afterEach(() => rm(cwd, { recursive: true }));

  const write = async (files: Readonly<Record<string, string | Buffer>>) => {
    for (const [file, text] of Object.entries(files)) {
      await mkdir(dirname(join(cwd, file)), { recursive: true });
      await writeFile(join(cwd, file), text);
    }
  };
  /** Returns the kinds of the objects with their files, the notes, and the errors with their positions. */
  const read = async (paths: readonly string[], exclude: readonly string[] = [], stdin: string | Buffer = "") => {
    const terminal = createTestTerminal({ cwd, stdin, env: { PATH: cwd } });
    const found = await readManifests(terminal, paths, { exclude });
    return {
      objects: found.objects.map(({ file, object }) => `${file} ${(object as { kind: string }).kind}`),
      charts: found.charts,
      notes: found.notes,
      errors: found.errors.map(({ message, place }) => `${place.file}:${place.line} ${message}`),
    };
  };
  const getError = (paths: readonly string[], stdin = "") =>
    read(paths, [], stdin).then(
      () => "no error",
      (error: Error) => error.message,
    );

  it("reads files, folders with their subfolders, and standard input", async () => {
    await write({ "all/b.yaml": "kind: B", "all/deep/a.json": '{"kind":"A"}', one: "kind: C" });
    await write({ "all/README.md": "kind: text", "all/node_modules/a/package.json": "{}" });
    // PowerShell writes UTF-16 with a byte order mark.
    await write({ "wide.yaml": Buffer.from("\uFEFFkind: W", "utf16le") });
    expect((await read(["all", "one", "wide.yaml", "-"], [], "kind: D")).objects).to.deep.equal([
      "all/b.yaml B",
      "all/deep/a.json A",
      "one C",
      "wide.yaml W",
      "- D",
    ]);
  });

  it("decodes standard input like a file", async () => {
    const littleEndian = Buffer.from("\uFEFFkind: É", "utf16le");
    for (const bytes of [littleEndian, Buffer.from(littleEndian).swap16(), Buffer.from("\uFEFFkind: É")]) {
      await write({ "a.yaml": bytes });
      expect((await read(["a.yaml", "-"], [], bytes)).objects).to.deep.equal(["a.yaml É", "- É"]);
    }
  });

  it("skips a file that is named like an assertion only among tests", async () => {
    const manifests = [
      "k8s/10-assert-proxy.yaml",
      "k8s/20-error-pages.yaml",
      "k8s/assert-service.yaml",
      "k8s/kuttl-test.yaml",
      "k8s/saml-assert-proxy.yaml",
      "k8s/saml-assert.yaml",
      "k8s/test/20-error-pages.yaml",
      "k8s/test/saml-assert-proxy.yaml",
    ];
    const assertions = [
      "a/00-assert.yaml",
      "a/01-errors-pod.yaml",
      "b/00-errors.yaml",
      "c/01-error-pod.yaml",
      "c/step-01-assert-pod.yaml",
      "e2e/d/00-errors-pod.yaml",
      "e2e/e/pod-assert.yaml",
      "test/f/01-assert-pod.yaml",
    ];
    const all = [...manifests, ...[...assertions, "c/chainsaw-test.yaml"].map((file) => `k8s/${file}`)];
    await write(Object.fromEntries(all.map((file) => [file, "kind: A"])));
    const { objects } = await read(["k8s"], ["chainsaw-test.yaml"]);
    expect(objects).to.have.members(manifests.map((file) => `${file} A`));
  });

  it("reports output without any object, unless it's empty", async () => {
    expect((await read(["-"], [], "Error: chart not found")).errors).to.have.length(1);
    for (const text of ["[]", "{}\n---\nnull", "Pulled: example.com/a:1\nDigest: sha256:0\n---\n# Source: a.yaml"]) {
      expect((await read(["-"], [], text)).errors, text).to.deep.equal([]);
    }
  });

  it("reports a manifest that is not YAML, and reads the other files", async () => {
    await write({ "k8s/a.yaml": "apiVersion: v1\nkind: [", "k8s/b.yaml": "kind: B" });
    const { objects, errors } = await read(["k8s"]);
    expect(objects).to.deep.equal(["k8s/b.yaml B"]);
    expect(errors).to.have.length(1);
    expect(errors[0]).to.match(/^k8s\/a\.yaml:2 invalid YAML/);
  });

  it("reads devices and pipes only if they are named, because /dev/zero would fill the memory", async () => {
    await write({ "k8s/a.yaml": "kind: A", "k8s/base/b.yaml": "kind: B" });
    await symlink("/dev/null", join(cwd, "k8s/device.yaml"));
    await symlink("/dev/null", join(cwd, "k8s/base/kustomization.yaml"));
    expect(await read(["k8s"])).to.deep.include({
      objects: ["k8s/a.yaml A"],
      errors: ["k8s/device.yaml:1 not a regular file", "k8s/base/kustomization.yaml:1 not a regular file"],
    });
    expect((await read(["/dev/null"])).errors).to.be.empty;
  });

  it("skips the files and folders of --exclude", async () => {
    const files = ["a.yaml", "a-test.yaml", "old/b.yaml", "new/old/c.yaml", "older/d.yaml"];
    await write(Object.fromEntries(files.map((file) => [`k8s/${file}`, "kind: A"])));
    const readWithout = async (...exclude: string[]) =>
      (await read(["k8s"], exclude)).objects.map((text) => text.slice("k8s/".length, -" A".length));
    expect(await readWithout("old", "*-test.yaml")).to.deep.equal(["a.yaml", "older/d.yaml"]);
    expect(await readWithout("./k8s/old/", "a*")).to.deep.equal(["new/old/c.yaml", "older/d.yaml"]);
  });

  it("skips hidden folders, Helm charts, other JSON and test assertions with a note, unless named", async () => {
    await write({ "k8s/a.yaml": "kind: A", "k8s/.old/x/b.yaml": "kind: B" });
    await write({ "k8s/chart/Chart.yaml": "name: a", "k8s/chart/charts/b/Chart.yaml": "name: b" });
    await write({ "k8s/chart/templates/a.yaml": "apiVersion: {{ .Values.a }}-b" });
    await write({ "k8s/tsconfig.json": "{ [ // a comment" });
    await write({ "k8s/00-assert.yaml": "kind: A", "k8s/00-errors.yaml": "kind: A" });
    const { objects, charts, notes, errors } = await read(["k8s"]);
    expect([objects, charts, errors]).to.deep.equal([["k8s/a.yaml A"], ["k8s/chart"], []]);
    expect(notes).to.have.members([
      "k8s/.old is a hidden folder",
      "k8s/tsconfig.json is not a Kubernetes object",
      "k8s/00-assert.yaml is the expected result of a test (and 1 more)",
    ]);
    // A named hidden folder is read, and a named chart is an error.
    expect((await read(["k8s/.old"])).objects).to.deep.equal(["k8s/.old/x/b.yaml B"]);
    expect(await getError(["k8s/chart"])).to.match(/ is a Helm chart: use helm template /);
  });

  it("prints a command that passes a chart's folder as one argument, and not as an option", async () => {
    for (const name of ["--post-renderer=x", ...AWKWARD_NAMES.filter((other) => !other.endsWith("\n"))]) {
      await write({ [`${name}/Chart.yaml`]: "name: chart" });
      const [command = ""] = /helm template .*(?= \| gatewright)/.exec(await getError([name])) ?? [];
      expect(pasteCommand(command, "helm").args).to.deep.equal(["template", name.replace(/^-/, "./-")]);
    }
  });

  it("follows links to files, but not to folders", async () => {
    await write({ "all/b.yaml": "kind: B", "a.yaml": "kind: A" });
    await symlink(cwd, join(cwd, "all/loop"));
    await symlink("../a.yaml", join(cwd, "all/a.yaml"));
    expect((await read(["all"])).objects).to.deep.equal(["all/a.yaml A", "all/b.yaml B"]);
  });

  it("rejects paths without manifests, empty input and a configuration file", async () => {
    await mkdir(join(cwd, "empty"));
    const text = "webhooks: { pods.example.com: { plugins: [{ plugin: ./a.ts }] } }";
    await write({ "all/gatewright.yaml": text });
    expect(await getError(["gone.yaml"])).to.match(/^gone\.yaml cannot be read: /);
    expect(await getError(["empty"])).to.match(/^empty has no \.yaml/);
    expect(await getError(["-"], "\n")).to.match(/^standard input is empty: /);
    expect(await getError(["all/gatewright.yaml"])).to.equal(
      "all/gatewright.yaml is a Gatewright configuration file: use -c all/gatewright.yaml",
    );
    // A folder can contain manifests and a configuration file.
    expect(await getError(["all"])).to.equal("no error");
  });

  describe("in a folder with a kustomization", () => {
    const base = {
      "k8s/base/kustomization.yaml": "resources: [a.yaml]",
      "k8s/base/a.yaml": "kind: A",
    };

    it("names the missing binary, and reads only files that no kustomization uses", async () => {
      await write({ ...base, "k8s/b.yaml": "kind: B", "k8s/base/patch.yaml": "kind: A" });
      expect(await read(["k8s"])).to.deep.equal({
        objects: ["k8s/b.yaml B"],
        charts: [],
        notes: ["k8s/base/patch.yaml is not used by any kustomization"],
        errors: ["k8s/base/kustomization.yaml:1 needs kustomize or kubectl, and neither is installed"],
      });
    });

    it("downloads nothing from the URLs in a kustomization or its base", async () => {
      for (const remote of [
        "resources: [https://example.com/a.yaml]",
        "components: [github.com/example/a//b%3Fref=main]",
        "configMapGenerator: [{ name: a, files: [a=http://127.0.0.1/a] }]",
        "patches: [{ path: https://example.com/a.yaml }]",
      ]) {
        await write({ "k8s/base/kustomization.yaml": `\n${remote}` });
        await write({ "k8s/prod/kustomization.yaml": "resources: [../base]" });
        const { errors } = await read(["k8s/prod"]);
        expect(errors[0], remote).to.match(/^k8s\/base\/kustomization\.yaml:2 .* not downloaded$/);
      }
    });
  });
});
