import { mkdir, mkdtemp, rm, writeFile } from "node:fs/promises";
import { tmpdir } from "node:os";
import { join } from "node:path";
import { expect } from "chai";
import { after, before, describe, it } from "mocha";
import { createTestTerminal } from "../../../test/test-terminal.ts";
import { runGatewright } from "../../run-gatewright.ts";

const CONFIG = `deployment: { image: "registry.example.com/hook:1" }
inspector: {}
tracing: true
webhooks: { a.example.com: { plugins: [{ plugin: "@gatewright/policies/no-latest-tag" }] } }`;

describe("gatewright manifests, for keys that need a package", () => {
  let folder: string;
  before(async () => {
    folder = await mkdtemp(join(tmpdir(), "gatewright-dependencies-"));
    await writeFile(join(folder, "gatewright.yaml"), CONFIG);
  });
  after(() => rm(folder, { recursive: true }));

  async function getWarnings(manifest: object, ...args: string[]): Promise<string[]> {
    await writeFile(join(folder, "package.json"), JSON.stringify(manifest));
    const terminal = createTestTerminal({ cwd: folder });
    expect(await runGatewright(["manifests", ...args], terminal), terminal.err()).to.equal(0);
    return terminal.err().match(/.*package\.json.*/g) ?? [];
  }

  it("warns of each package that is not in the dependencies of the project, with the install command", async () => {
    const warnings = await getWarnings({
      dependencies: { "@gatewright/server": "*" },
      devDependencies: { "@gatewright/inspector": "*" },
    });
    expect(warnings).to.have.length(2);
    expect(warnings[0]).to.match(/yaml:2:\d+: \/inspector: warning: .* run npm .* @gatewright\/inspector$/);
    expect(warnings[1]).to.match(/yaml:3:\d+: \/tracing: warning: .* run npm .* @gatewright\/opentelemetry$/);
  });

  it("finds package.json above the configuration's directory", async () => {
    await mkdir(join(folder, "src"));
    await writeFile(join(folder, "src/gatewright.yaml"), CONFIG);
    const warnings = await getWarnings({ dependencies: { "@gatewright/server": "*" } }, "-c", "src/gatewright.yaml");
    expect(warnings).to.have.length(2);
  });

  it("does not warn in a project without a custom server", async () => {
    expect(await getWarnings({ devDependencies: { gatewright: "*" } })).to.deep.equal([]);
  });
});
