import { writeFile } from "node:fs/promises";
import { join } from "node:path";
import { useControlPlane } from "@gatewright/test-helpers/shared-control-plane";
import { expect } from "chai";
import { describe, it } from "mocha";
import { configFolders } from "@gatewright/test-helpers/config-folder";
import { createTestTerminal } from "../../test/test-terminal.ts";
import { runGatewright } from "../run-gatewright.ts";

describe("a file without a server, with a real API server", () => {
  const createFolder = configFolders();

  it("has a status that shows missing, outdated and removed policies", async () => {
    const plane = await useControlPlane(import.meta.filename, { controllerManager: false });
    const cwd = await createFolder({});
    const write = (names: string[], enforcement = "enforce") => {
      const plugins = names.map((name) => ({
        plugin: `@gatewright/policies/${name}`,
        runs: "api-server",
      }));
      const file = { webhooks: { "a.example.com": { enforcement, plugins } } };
      return writeFile(join(cwd, "gatewright.yaml"), JSON.stringify(file));
    };
    const run = async (...args: string[]) => {
      const terminal = createTestTerminal({ cwd });
      const code = await runGatewright(args, terminal);
      return { code, text: terminal.out() + (args[0] === "manifests" ? "" : terminal.err()) };
    };
    const inCluster = (...args: string[]) => run(...args, "--kubeconfig", plane.kubeconfig);

    await write(["no-latest-tag", "zone-spread"]);
    expect((await inCluster("status")).text).to.contain("gatewright.zone-spread.a.example.com is missing");
    const pod = {
      metadata: { name: "old" },
      spec: { containers: [{ name: "a", image: "nginx" }] },
    };
    await plane.request("/api/v1/namespaces/default/pods", { body: pod });
    await writeFile(join(cwd, "manifests.yaml"), (await run("manifests")).text);
    await plane.kubectl(["apply", "--server-side", "-f", join(cwd, "manifests.yaml")]);
    expect((await inCluster("status")).code).to.equal(0);
    expect((await inCluster("review", "--cluster")).text).to.contain("nginx has no version");
    expect((await inCluster("unregister")).text).to.contain("the API server still runs the policies");

    await write(["no-latest-tag"], "warn");
    const { code, text } = await inCluster("status");
    expect(code).to.equal(1);
    expect(text).to.contain("gatewright.no-latest-tag.a.example.com is outdated");
    const [, command = ""] = /run kubectl (delete .*)/.exec(text) ?? [];
    await plane.kubectl(command.trim().split(" "));
    await write(["no-latest-tag"]);
    expect((await inCluster("status")).text).to.match(/ok +admission policies: 1\n/);
  });
});
