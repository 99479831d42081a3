import { execFile } from "node:child_process";
import * as fs from "node:fs";
import { tmpdir } from "node:os";
import { delimiter, dirname, join, resolve } from "node:path";
import { promisify } from "node:util";
import { expect } from "chai";
import { after, before, describe, it } from "mocha";
import { buildImage } from "./build-image.ts";

describe("a project with vendored packages", () => {
  let root: string;

  before(() => {
    root = fs.realpathSync(fs.mkdtempSync(join(tmpdir(), "gatewright-clone-")));
  });
  after(() => fs.rmSync(root, { recursive: true }));

  const read = (file: string) => fs.readFileSync(join(root, file), "utf8");

  /** Runs a script of the clone as npm does, but without the build, because other tests use the built files. */
  function runScript(name: string, ...args: string[]) {
    const env = { ...process.env, INIT_CWD: root };
    return promisify(execFile)(process.execPath, [`scripts/${name}.ts`, ...args], { env });
  }

  /** Runs a command without the clone's tools. A request for a package in our scope fails. */
  async function sh(folder: string, command: string): Promise<string> {
    // npm sets INIT_CWD to the folder of the whole test run.
    const { NODE_PATH: _, INIT_CWD: __, PATH = "", ...inherited } = process.env;
    const path = PATH.split(delimiter).filter((entry) => !entry.startsWith(resolve(".")));
    const env = {
      ...inherited,
      PATH: path.join(delimiter),
      "npm_config_@gatewright:registry": "http://127.0.0.1:9",
      npm_config_audit: "false",
      npm_config_prefer_offline: "true",
    };
    const cwd = join(root, folder);
    return (await promisify(execFile)("bash", ["-ec", command], { cwd, env })).stdout;
  }

  function expectOnlyTarballs(folder: string): void {
    const { packages } = JSON.parse(read(`${folder}/package-lock.json`)) as {
      packages: Record<string, { resolved?: string }>;
    };
    const ours = Object.entries(packages).filter(([path]) => path.includes("gatewright"));
    expect(ours).not.to.have.length(0);
    for (const [path, { resolved }] of ours) expect(resolved, path).to.match(/^file:vendor\//);
    expect(read(`${folder}/vendor/COMMIT`)).to.match(/^[\da-f]{40}(?:-dirty)?\n$/);
  }

  it("still works after being moved, with an extra package and a plugin made with --template package", async () => {
    await runScript("create", "labels", "--template", "package");
    expect(await sh("labels", "npm test && npm pack")).to.match(/^[ℹ#] pass [4-9]$/m);
    await runScript("create", "first");
    expect(read("first/README.md")).not.to.include("<!--");
    fs.renameSync(join(root, "first"), join(root, "moved"));
    await sh(
      "moved",
      `mv ../labels/labels-0.0.1.tgz vendor
      npm install ./vendor/labels-0.0.1.tgz ./vendor/gatewright-plugin-run-as-nonroot.tgz
      echo 'webhooks: { a.example.com: { plugins: [{ plugin: labels/require-team }, { plugin: "@gatewright/plugin-run-as-nonroot" }] } }' > both.yaml
      npm ci`,
    );
    expectOnlyTarballs("moved");
    const review = "npx --no-install gatewright review samples/without-team.yaml -c both.yaml || true";
    expect(await sh("moved", review)).to.include("the label is required");
  });

  // Uses the project `moved` from the previous test.
  it("builds an image that includes every imported file and no secrets", async () => {
    const imported = ["widgets.ts", "api/shop.example.com/v1.mts", "lib/read-kubeconfig.js", "data/teams.json"];
    const data = ["plugins/sidecar.yaml", "plugins/limits.json", "src/ca.crt", "lib/package.json"];
    const secrets = [
      ".env",
      ".npmrc",
      ".git/config",
      ".docker/config.json",
      "admin.conf",
      "id_rsa",
      "deploy/secret.yaml",
      "gha-creds-1.json",
      "deploy/service account.json",
    ];
    const unwanted = [
      ...secrets,
      "plugins/tls.key",
      "src/ca-key.pem",
      "plugins/.env",
      "src/kubeconfig",
      "lib/node_modules/a/index.js",
    ];
    for (const file of [...imported, ...data, ...unwanted]) {
      fs.mkdirSync(dirname(join(root, "moved", file)), { recursive: true });
      fs.writeFileSync(join(root, "moved", file), file.endsWith(".json") ? "{}" : "");
    }
    const imports = imported.map(
      (file) => `import "./${file}"${file.endsWith(".json") ? ' with { type: "json" }' : ""};`,
    );
    fs.appendFileSync(join(root, "moved/gatewright.config.ts"), imports.join("\n"));
    const main = await buildImage(join(root, "moved"), join(root, "image"), (command) => sh("image", command));
    const isInImage = (file: string) => fs.existsSync(join(root, "image", file));
    expect([...unwanted, "node_modules/gatewright"].filter(isInImage)).to.deep.equal([]);
    expect(data.filter(isInImage)).to.deep.equal(data);
    // The server has loaded the project's configuration and plugins, and then finds that it is not in a Pod.
    const start = `env -u KUBERNETES_SERVICE_HOST '${process.execPath}' ${main} 2>&1 || true`;
    expect(await sh("image", start)).to.include("[GW_CLUSTER_CONFIG]");
  });

  it("gets new packages and updates from npm run vendor", async () => {
    fs.mkdirSync(join(root, "existing"));
    fs.writeFileSync(join(root, "existing/package.json"), '{ "type": "module" }');
    await runScript("vendor", "existing", "@gatewright/core");
    // An older clone has packed other files with the same version.
    const lock = read("existing/package-lock.json").replace(
      /(gatewright-core\.tgz",\s+"integrity": "sha512-)..../,
      "$1AAAA",
    );
    expect(lock).to.include("sha512-AAAA");
    fs.writeFileSync(join(root, "existing/package-lock.json"), lock);
    fs.writeFileSync(join(root, "existing/node_modules/@gatewright/core/dist/index.js"), "");
    await runScript("vendor", "existing", "@gatewright/kubernetes");
    expectOnlyTarballs("existing");
    fs.writeFileSync(
      join(root, "existing/main.ts"),
      `import { serve } from "@gatewright/core";
      import { connectCluster } from "@gatewright/kubernetes";
      const types: string[] = [typeof serve, typeof connectCluster];
      console.log(...types);`,
    );
    expect(await sh("existing", `'${process.execPath}' main.ts`)).to.equal("function function\n");
  });
});
