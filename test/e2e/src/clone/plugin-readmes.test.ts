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

  for (const plugin of ["run-as-nonroot", "namespace-tenancy", "namespace-quota"]) {
    it(`${plugin}: pass the check with gatewright dev`, async () => {
      const file = `packages/plugin-${plugin}/README.md`;
      const page = toUnreleased(readFileSync(file, "utf8"));
      const [install = "", yaml = "", start = "", check = ""] = findSnippets(
        file,
        page.slice(page.indexOf("## Installation")),
      ).map(({ code }) => code.trim());
      expect(start).to.include("gatewright dev");
      await machine.sh(/(?<=`)npm init[^`]+/.exec(page)?.[0] ?? expect.fail("no npm init"));
      await machine.expectVendor(`. ${install.match(/(?<= )@?gatewright\S*/g)?.join(" ")}`);
      writeFiles(machine.repository, { "gatewright.yaml": yaml });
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
      writeFiles(machine.repository, {
        "gatewright.yaml": `${yaml}\n${/deployment: \{ name: \S+ \}/.exec(page)?.[0]}`,
      });
      await machine.sh("npx --no-install gatewright manifests --image registry.example.com/gatewright:1");
      const [skip] = /--skip GWD[^`]+/.exec(page) ?? [];
      if (skip !== undefined) await machine.sh(`npx --no-install gatewright doctor -c gatewright.yaml ${skip}`);
    });
  }

  it("etcd-leader-guard: generate the manifests for the namespace of the copied Secret", async () => {
    const file = "packages/plugin-etcd-leader-guard/README.md";
    const page = toUnreleased(readFileSync(file, "utf8"));
    const findBlock = (type: string) => findSnippets(file, page).find(({ language }) => language === type)?.code ?? "";
    await machine.sh(/(?<=`)npm init[^`]+/.exec(page)?.[0] ?? expect.fail("no npm init"));
    const packages = findBlock("sh").match(/(?<= )@?gatewright\S*/g);
    await machine.expectVendor(`. ${packages?.join(" ")}`);
    writeFiles(machine.repository, {
      "gatewright.yaml": `${findBlock("yaml")}\n${/deployment: \{ name: \S+ \}/.exec(page)?.[0]}`,
    });
    const manifests = await machine.sh("npx --no-install gatewright manifests --image registry.example.com/a:1");
    expect(manifests).to.include(`namespace: ${/kubectl create namespace (\S+)/.exec(page)?.[1]}\n`);
  });
});
