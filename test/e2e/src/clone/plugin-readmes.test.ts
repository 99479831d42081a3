// Follows the reference plugins' READMEs up to their checks, in a new project and without a cluster.
import { readFileSync } from "node:fs";
import { join } from "node:path";
import { waitUntil } from "@gatewright/testing/control-plane";
import { expect } from "chai";
import { afterEach, beforeEach, describe, it } from "mocha";
import { toUnreleased } from "../../../../scripts/release-texts.ts";
import { findSnippets } from "../../../../scripts/snippets.ts";
import { UsersMachine, writeFiles } from "./users-machine.ts";

describe("the first steps in a reference plugin's README", () => {
  let machine: UsersMachine;
  beforeEach(() => {
    machine = new UsersMachine();
    machine.env["KUBECONFIG"] = join(machine.home, "no-cluster");
  });
  afterEach(() => machine.remove());

  /** Generates the manifests from the project's gatewright.config.ts, and then from the YAML that replaces it. */
  async function expectManifests(file: string, page: string, namespace: string): Promise<void> {
    const generate = () => machine.sh("npx --no-install gatewright manifests --image registry.example.com/a:1");
    expect(await generate()).to.include(`namespace: ${namespace}\n`);
    // The image's `npm ci --omit=dev` must install the server.
    expect(JSON.parse(machine.read("package.json")).dependencies).to.have.property("@gatewright/server");
    const yaml = findSnippets(file, page).find(({ code }) => code.startsWith("webhooks:"));
    await machine.sh("rm gatewright.config.ts");
    writeFiles(machine.repository, { "gatewright.yaml": yaml?.code ?? expect.fail("no YAML configuration") });
    expect(await generate()).to.include(`namespace: ${namespace}\n`);
  }

  for (const plugin of ["run-as-nonroot", "namespace-tenancy", "namespace-quota"]) {
    it(`${plugin}: pass the check with gatewright dev`, async () => {
      const file = `packages/plugin-${plugin}/README.md`;
      const page = toUnreleased(readFileSync(file, "utf8"));
      const [install = "", config = "", start = "", check = ""] = findSnippets(file, page)
        .filter(({ language }) => ["sh", "ts", "console"].includes(language))
        .map(({ code }) => code.trim());
      expect(start).to.include("gatewright dev");
      await machine.sh(/(?<=`)npm init[^`]+/.exec(page)?.[0] ?? expect.fail("no npm init"));
      await machine.expectVendor(`. ${install.match(/(?<= )@?gatewright\S*/g)?.join(" ")}`);
      writeFiles(machine.repository, { "gatewright.config.ts": config });
      const dev = machine.start(`${start} --port 0`);
      try {
        const [exportCommand] = await dev.waitFor(/export KUBECONFIG=.*\n/);
        const [command = "", expected = ""] = check.slice("$ ".length).split("\n");
        await waitUntil(async () =>
          expect(await machine.sh(exportCommand + command)).to.include(expected.replace("…", "")),
        );
      } finally {
        await dev.stop();
      }
      const [skip] = /--skip GWD[^`]+/.exec(page) ?? [];
      if (skip !== undefined) await machine.sh(`npx --no-install gatewright doctor -c gatewright.config.ts ${skip}`);
      await expectManifests(file, page, `${plugin}-system`);
    });
  }

  it("etcd-leader-guard: generate the manifests for the namespace of the copied Secret", async () => {
    const file = "packages/plugin-etcd-leader-guard/README.md";
    const page = toUnreleased(readFileSync(file, "utf8"));
    const findBlock = (type: string) => findSnippets(file, page).find(({ language }) => language === type)?.code ?? "";
    await machine.sh(/(?<=`)npm init[^`]+/.exec(page)?.[0] ?? expect.fail("no npm init"));
    const packages = findBlock("sh").match(/(?<= )@?gatewright\S*/g);
    await machine.expectVendor(`. ${packages?.join(" ")}`);
    writeFiles(machine.repository, { "gatewright.config.ts": findBlock("ts") });
    await expectManifests(file, page, /kubectl create namespace (\S+)/.exec(page)?.[1] ?? expect.fail("no namespace"));
  });
});
