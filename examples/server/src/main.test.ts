import { execFile } from "node:child_process";
import { once } from "node:events";
import { writeFile } from "node:fs/promises";
import { type AddressInfo, createServer } from "node:net";
import { join } from "node:path";
import { promisify } from "node:util";
import { expect } from "chai";
import { afterEach, beforeEach, describe, it } from "mocha";
import { type Folder, openFolder } from "./test-process.test.ts";

const run = promisify(execFile);

describe("the example server", () => {
  let folder: Folder;
  beforeEach(async () => {
    folder = await openFolder();
  });
  afterEach(() => folder.close());

  it("prints curl commands that work in the user's shell and folder", async function () {
    const { greeting } = await folder.start();
    const commands = greeting.split("\n").filter((line) => line.trim().startsWith("curl "));
    expect(commands).to.have.length(3);
    const there = await run("curl", ["--version"]).catch(() => undefined);
    if (there === undefined) this.skip();
    const answers: boolean[] = [];
    for (const command of commands) {
      const { stdout } = await run("sh", ["-c", command], { cwd: folder.path });
      answers.push(JSON.parse(stdout).response.allowed);
    }
    expect(answers).to.deep.equal([true, true, false]);
  });

  it("reports in one line that its port is in use, and how to choose another port", async () => {
    const other = createServer().listen(0, "127.0.0.1");
    await once(other, "listening");
    const { port } = other.address() as AddressInfo;
    const ended = await folder.run([], { PORT: `${port}` });
    other.close();
    expect(ended).to.include({ code: 1, stdout: "" });
    expect(ended.stderr).to.match(/^cannot listen: .*another port: PORT=9443 npm start.*\n$/);
  });

  it("reports a mistake in the configuration in one line, with its place", async () => {
    const file = join(folder.path, "wrong.yaml");
    await writeFile(
      file,
      `webhooks:
  pods.gatewright.dev:
    plugins:
      - plugin: "@gatewright/plugin-run-as-nonroot"
        config: { runAsUsr: 1000 }
`,
    );
    const { code, stderr } = await folder.run(["--config", "wrong.yaml"]);
    expect(code).to.equal(1);
    expect(stderr)
      .to.include(`${file}:5:`)
      .and.to.match(/^[^\n]*unknown key "runAsUsr"[^\n]*\n$/);
  });

  it("reports an unknown option and a wrong PORT in one line", async () => {
    const unknown = await folder.run(["--prot"]);
    expect(unknown).to.deep.equal({ code: 1, stdout: "", stderr: "Unknown option '--prot'\n" });
    const { stderr } = await folder.run([], { PORT: "http" });
    expect(stderr).to.equal('PORT must be a number from 0 to 65535, not "http"\n');
  });
});
