/** The step of `journey.ts` that follows the README of a generated TypeScript project. */
import { readFileSync, writeFileSync } from "node:fs";
import { join } from "node:path";
import { expect } from "chai";
import { findSnippets } from "../../../../scripts/snippets.ts";
import { sh } from "./cluster.ts";
import { folder } from "./installation.ts";

/**
 * Installs, upgrades, rolls back and uninstalls a new project, and returns its `deployment.name`.
 *
 * @param adapt - changes a block of the README for this cluster
 */
export async function followGeneratedProject(adapt: (block: string) => string): Promise<string> {
  const project = join(folder, "generated");
  await sh(`npm run create -- ${project}`);
  const read = (file: string) => readFileSync(join(project, file), "utf8");
  const blocks = findSnippets("README.md", read("README.md")).map(({ code }) => code);
  const findBlock = (text: string) =>
    adapt(blocks.find((code) => code.includes(text)) ?? expect.fail(`no block contains ${text}`));
  const name = /deployment: \{ name: "(.*?)"/.exec(read("gatewright.config.ts"))?.[1] ?? expect.fail("no name");
  const createSample = "kubectl create --dry-run=server -f samples/without-team.yaml";
  /** The block's last command gets a denial, and so fails. */
  const deploy = () => sh(`exec 2>&1\n${findBlock("gatewright deploy").trim()} || true`, project);

  expect(await deploy()).to.include("the label is required");
  const firstImage = await sh(
    `kubectl get deployment ${name} --namespace ${name}-system --output jsonpath={.spec.template.spec.containers[0].image}`,
  );

  const pluginFile = "plugins/require-team.ts";
  const firstPlugin = read(pluginFile);
  writeFileSync(join(project, pluginFile), firstPlugin.replace("the label is required", "name your team"));
  expect(await deploy()).to.include("name your team");

  const rollBack = `npx --no-install gatewright deploy --image ${firstImage}`;
  expect(await sh(rollBack, project).catch(String), "an image that is older than the files").to.include(pluginFile);
  writeFileSync(join(project, pluginFile), firstPlugin);
  await sh(rollBack, project);
  expect(await sh(createSample, project).catch(String)).to.include("the label is required");

  await sh(findBlock("gatewright uninstall"), project);
  await sh(createSample, project);
  return name;
}
