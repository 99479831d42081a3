import { spawnSync } from "node:child_process";
import { existsSync, mkdtempSync, readFileSync, rmSync, symlinkSync, writeFileSync } from "node:fs";
import { tmpdir } from "node:os";
import { join, resolve } from "node:path";
import { expect } from "chai";
import { after, before, describe, it } from "mocha";
import { createProject } from "./create-project.ts";
import { builtinResources } from "./resource.ts";

describe("createProject(folder, options)", () => {
  let folder: string;
  before(() => {
    folder = mkdtempSync(join(tmpdir(), "gatewright-templates-"));
    symlinkSync(resolve(import.meta.dirname, "../../../test/e2e/node_modules"), join(folder, "node_modules"));
  });
  after(() => rmSync(folder, { recursive: true }));

  const excluded = ["nodes", "csinodes", "leases", "certificatesigningrequests"];
  const resources = [...builtinResources.values()];

  it("creates validators whose tests pass, for each built-in resource that webhooks get", () => {
    const imports = resources
      .filter(({ resource }) => !excluded.includes(resource))
      .map((resource) => {
        const name = `${resource.resource}.${resource.version}.${resource.group}x`;
        createProject(join(folder, name), { template: "validate", resource });
        return `import "./${name}/plugins/require-team.test.ts";\n`;
      });
    writeFileSync(join(folder, "all.mjs"), imports.join(""));
    const args = ["--test-reporter=tap", "all.mjs"];
    const { status, stdout, stderr } = spawnSync(process.execPath, args, { cwd: folder, encoding: "utf8" });
    expect(stdout.match(/^ *not ok.*(?:\n.*){9}/gm) ?? []).to.deep.equal([]);
    expect(status, stderr).to.equal(0);
    expect(stdout.match(/^ok \d+ - require-team$/gm)).to.have.lengthOf(imports.length);
  });

  it("derives a valid installation name from any folder name", () => {
    const resource = resources.find((known) => known.resource === "pods") ?? expect.fail();
    for (const [name, prefix] of Object.entries({
      "2024 Shop_Rules": "shop-rules",
      "42": "policies",
      "admission-webhooks-of-the-platform-team": "admission-webhooks-of",
    })) {
      createProject(join(folder, name), { template: "policies", resource });
      const config = readFileSync(join(folder, name, "gatewright.yaml"), "utf8");
      expect(config).to.match(new RegExp(`^  name: ${prefix}-[0-9a-f]{6}$`, "m"));
    }
  });

  it("keeps the private key from certs create-client out of Git and images", () => {
    const resource = resources.find((known) => known.resource === "pods") ?? expect.fail();
    const readLines = (...path: string[]) => readFileSync(join(folder, ...path), "utf8").split("\n");
    for (const template of ["validate", "mutate", "package", "policies"] as const) {
      createProject(join(folder, template), { template, resource });
      expect(readLines(template, ".gitignore"), template).to.include("kubeconfig.yaml");
    }
    expect(readLines("validate", ".dockerignore")).to.include("**/kubeconfig.yaml");
  });

  it("rejects the resources that are excluded by default, and writes nothing", () => {
    const project = join(folder, "rejected");
    for (const name of excluded) {
      const resource = resources.find((known) => known.resource === name) ?? expect.fail(name);
      expect(() => createProject(project, { template: "validate", resource })).to.throw(
        `don't receive ${name} by default`,
      );
    }
    expect(existsSync(project)).to.equal(false);
  });
});
