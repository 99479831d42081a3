import { expect } from "chai";
import { describe, it } from "mocha";
import { useConfigurationFolder } from "../../../test/configuration-folder.ts";
import { createTestTerminal } from "../../../test/test-terminal.ts";
import { runGatewright } from "../../run-gatewright.ts";

describe("gatewright uninstall", () => {
  const folder = useConfigurationFolder();
  const run = async (...args: string[]) => {
    const terminal = createTestTerminal({ cwd: folder.path() });
    const code = await runGatewright(["uninstall", "--yes", "--kubeconfig", "missing", ...args], terminal);
    return `${code}: ${terminal.err()}`;
  };

  it("never assumes the default name without a file", async () => {
    expect(await run()).to.match(/^2: .*gatewright\.yaml.*use -c FILE, or --name NAME/s);
    expect(await run("--namespace", "gatewright-system")).to.match(/^2: .*use -c FILE, or --name NAME/s);
  });

  it("rejects a file that describes no server", async () => {
    for (const text of ["", "replicas: 2"]) {
      expect(await run("-c", await folder.write("values.yaml", text))).to.match(/^2: .*doesn't describe a server/);
    }
  });

  it("rejects an empty name or namespace", async () => {
    expect(await run("--name", "")).to.match(/^2: .*must not be empty/);
    expect(await run("--name", "hook", "--namespace", "")).to.match(/^2: .*must not be empty/);
  });
});
