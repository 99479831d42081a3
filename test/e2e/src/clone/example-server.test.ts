// Copies the example server into a new project, as its README describes.
import { readFileSync } from "node:fs";
import { join } from "node:path";
import { waitUntil } from "@gatewright/testing/control-plane";
import { expect } from "chai";
import { after, before, describe, it } from "mocha";
import { toUnreleased } from "../../../../scripts/release-texts.ts";
import { findSnippets } from "../../../../scripts/snippets.ts";
import { UsersMachine, writeFiles } from "./users-machine.ts";

const PAGE = "examples/server/README.md";
const [, section = ""] = toUnreleased(readFileSync(PAGE, "utf8")).split("## Serving a copy");
const [install = "", config = "", start = "", check = "", denial = ""] = findSnippets(PAGE, section).map(({ code }) =>
  code.trim(),
);

describe("a copy of the example server", () => {
  let machine: UsersMachine;
  let dev: ReturnType<UsersMachine["start"]> | undefined;
  let exportCommand: string;
  const sh = (command: string) => machine.sh(exportCommand + command);

  before(async () => {
    machine = new UsersMachine();
    machine.env["KUBECONFIG"] = join(machine.home, "no-cluster");
    await machine.sh(/(?<=`)npm init[^`]+/.exec(section)?.[0] ?? expect.fail("no npm init"));
    await machine.expectVendor(`. ${install.match(/(?<= )@?gatewright\S*/g)?.join(" ")}`);
    writeFiles(machine.repository, {
      "webhooks.ts": readFileSync("examples/server/src/webhooks.ts", "utf8"),
      "gatewright.config.ts": config,
    });
    dev = machine.start(`${start} --port 0`);
    [exportCommand] = await dev.waitFor(/export KUBECONFIG=.*\n/);
  });
  after(async () => {
    await dev?.stop();
    machine.remove();
  });

  it("denies the README's Pod, without etcd", async () => {
    expect(await sh(`! ${check}`))
      .to.include("denied")
      .and.include(denial.replace("…", ""));
  });

  it("creates quotas only where its rules match, including existing namespaces", async () => {
    const template = "{range .items[*]}{.metadata.namespace}={.spec.hard.pods};{end}";
    const listQuotas = () => sh(`kubectl get resourcequotas --all-namespaces --output 'jsonpath=${template}'`);
    await sh("kubectl create namespace team-a");
    await waitUntil(async () => expect(await listQuotas()).to.equal("team-a=500;"));
    writeFiles(machine.repository, { "gatewright.config.ts": config.replace('"team-*"', '"team-*", "default"') });
    await waitUntil(async () => expect(await listQuotas()).to.equal("default=500;team-a=500;"), { timeoutMs: 120_000 });
  });

  it("generates manifests, with a guard only for the etcd cluster that it's given", async () => {
    await dev?.stop();
    const manifests = "npx --no-install gatewright manifests --image registry.example.com/my-webhook:1";
    expect(await sh(manifests))
      .to.include("tenancy.gatewright.dev")
      .and.not.include("etcd");
    const members = Object.fromEntries([0, 1, 2].map((index) => [`db-${index}`, `http://db-${index}.storage:2379`]));
    const etcd = JSON.stringify({ name: "db", namespace: "storage", members });
    writeFiles(machine.repository, { "gatewright.config.ts": config.replace("quotaRules", `etcd: ${etcd}, $&`) });
    expect(await sh(manifests))
      .to.include("etcd.gatewright.dev")
      .and.include("namespace: storage");
  });
});
