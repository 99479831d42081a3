import { execFile } from "node:child_process";
import { once } from "node:events";
import { readFile } from "node:fs/promises";
import { type AddressInfo, createServer } from "node:net";
import { promisify } from "node:util";
import { expect } from "chai";
import { afterEach, beforeEach, describe, it } from "mocha";
import { type Folder, openFolder } from "../test/server-process.ts";

const run = promisify(execFile);

describe("the example server", () => {
  let folder: Folder;
  beforeEach(async () => {
    folder = await openFolder();
  });
  afterEach(() => folder.close());

  it("prints the labels and responses that its README shows, with --no-cluster", async () => {
    const { greeting } = await folder.start(["--no-cluster"]);
    const readme = await readFile(new URL("../README.md", import.meta.url), "utf8");
    const [, shown] = /--no-cluster\n```\n\n```text\n(.*?)```/s.exec(readme) ?? [];
    expect(greeting.replaceAll(/\$ curl .*/g, "$ curl …")).to.include(shown);
  });

  it("prints curl commands that work in the user's shell and folder", async function () {
    const { greeting } = await folder.start(["--no-cluster"]);
    const commands = greeting.match(/(?<=\$ )curl .*/g) ?? [];
    expect(commands).to.have.length(3);
    const curl = await run("curl", ["--version"]).catch(() => undefined);
    if (curl === undefined) this.skip();
    const verdicts: boolean[] = [];
    for (const command of commands) {
      const { stdout } = await run("sh", ["-c", command], { cwd: folder.path });
      verdicts.push(JSON.parse(stdout).response.allowed);
    }
    expect(verdicts).to.deep.equal([true, true, false]);
  });

  it("runs run-as-nonroot alone and says why, if the Kubernetes binaries are unavailable", async () => {
    const env = { PORT: "0", PATH: "", XDG_CACHE_HOME: folder.path, GATEWRIGHT_SKIP_DOWNLOAD: "1" };
    const { greeting } = await folder.start([], {
      ...env,
      KUBEBUILDER_ASSETS: "",
      CONDA_EXE: "",
      MAMBA_EXE: "",
    });
    expect(greeting).to.match(/^Only run-as-nonroot runs\. .+\n.*to PATH.*\n\nGatewright listens/m);
    expect(greeting).to.include('"runAsUser":1234').and.not.include("tenancy");
  });

  it("serves the inspector at the same URL after a restart, or at another if that port is in use", async () => {
    // This port is below the range from which the system picks free ones for other tests.
    const port = 19_480;
    const startAndStop = async () => {
      const { greeting, end } = await folder.start(["--no-cluster"], { PORT: `${port}` });
      const [, url = ""] = /each review: (\S+)/.exec(greeting) ?? [];
      expect(await (await fetch(url)).text()).to.include("Gatewright inspector");
      await end("SIGINT");
      return url;
    };
    const url = `http://127.0.0.1:${port + 1}`;
    expect([await startAndStop(), await startAndStop()]).to.deep.equal([url, url]);
    await using portHolder = createServer().listen(port + 1, "127.0.0.1");
    await once(portHolder, "listening");
    expect(await startAndStop()).not.to.equal(url);
  });

  it("reports in one line that its port is in use, and how to choose another port", async () => {
    const portHolder = createServer().listen(0, "127.0.0.1");
    await once(portHolder, "listening");
    const { port } = portHolder.address() as AddressInfo;
    const ended = await folder.run(["--no-cluster"], { PORT: `${port}` });
    portHolder.close();
    expect(ended).to.include({ code: 1, stdout: "" });
    expect(ended.stderr).to.match(/^cannot listen: .*another port: PORT=9443 npm start.*\n$/);
  });

  it("prints the usage for an unknown option", async () => {
    const unknown = await folder.run(["--port", "9543"]);
    expect(unknown).to.include({ code: 1, stdout: "" });
    expect(unknown.stderr).to.match(/^Unknown option '--port'\n\nUsage: \[PORT=8443\] npm start/);
  });

  it("reports a wrong PORT in one line", async () => {
    const { stderr } = await folder.run([], { PORT: "http" });
    expect(stderr).to.equal('PORT must be a number from 0 to 65535, not "http"\n');
  });
});
