import { useConfigFolders } from "@gatewright/test-helpers/config-folder";
import { expect } from "chai";
import { describe, it } from "mocha";
import {
  createPod,
  createServiceProject,
  type ProjectOptions,
  SCAN,
  useServices,
} from "../../test/review/service-project.ts";
import { createTestTerminal } from "../../test/test-terminal.ts";
import { runGatewright } from "../run-gatewright.ts";

const FILES = {
  "package.json": '{ "type": "module" }',
  "pods.yaml": [createPod("new"), createPod("old", "app:old")].map((pod) => JSON.stringify(pod)).join("\n---\n"),
  token: "secret-token",
  "mock.ts": 'export default ({ url }: Request) => ({ critical: url.endsWith("old") ? 2 : 0 });',
  "data.mjs": "export default { critical: 0 };",
  "broken.mjs": 'throw new Error("no fixtures");',
  "throwing.mjs": 'export default () => { throw new Error("unexpected call"); };',
};

describe("gatewright review --service", () => {
  const createFolder = useConfigFolders();
  const startService = useServices();

  async function review(args: string[], project?: ProjectOptions, env = {}) {
    const terminal = createTestTerminal({
      env,
      cwd: await createFolder({ ...FILES, ...createServiceProject(project) }),
    });
    const code = await runGatewright(["review", "pods.yaml", ...args], terminal);
    return { code, out: terminal.out(), err: terminal.err() };
  }

  it("uses a TypeScript mock, and the last of several flags", async () => {
    const { code, out, err } = await review([
      "--service",
      "scanner=http://127.0.0.1:1",
      "--service",
      "scanner=mock.ts",
    ]);
    expect({ code, err }).to.deep.equal({ code: 1, err: "" });
    expect(out).to.include("app:old failed the scan").and.include("2 objects: 1 denied\n");
  });

  it("sends the token to the configured URL, even from a variable, but not to the URL of the flag", async () => {
    const { url, requests } = await startService((response) => response.end("{}"));
    // biome-ignore lint/suspicious/noTemplateCurlyInString: a variable of the configuration file
    const entry = { services: { scanner: { url: "${SCANNER_URL:-http://127.0.0.1:1}", tokenFile: "token" } } };
    const takeCalls = () =>
      new Set(requests.splice(0).map(({ url: path, headers }) => `${path?.split("?")[0]} ${headers.authorization}`));
    expect((await review([], { entry }, { SCANNER_URL: url })).code).to.equal(0);
    expect([...takeCalls()]).to.deep.equal(["/scan Bearer secret-token"]);
    expect((await review(["--service", `scanner=${url}/v2/`], { entry })).code).to.equal(0);
    expect([...takeCalls()]).to.deep.equal(["/v2/scan undefined"]);
  });

  it("doesn't let a plugin hide that a mock has thrown", async () => {
    const { code, out } = await review(["--service", "scanner=throwing.mjs"], { body: `try { ${SCAN}; } catch {}` });
    expect(out).to.include("has a mock that threw: unexpected call").and.include("2 objects: 2 unknown");
    expect(code).to.equal(1);
  });

  it("accepts the service of a skipped plugin, without loading its mock", async () => {
    const { code, out } = await review(["--skip", "scan", "--service", "scanner=broken.mjs"]);
    expect(out).to.include("scan was skipped");
    expect(code).to.equal(0);
  });

  for (const [flag, message] of Object.entries({
    scanner: "must be NAME=URL or NAME=FILE",
    "scanner=": "must be NAME=URL or NAME=FILE",
    "=mock.ts": "must be NAME=URL or NAME=FILE",
    "http://127.0.0.1:1/?a=b": "must be NAME=URL or NAME=FILE",
    "scaner=mock.ts": "--service scaner: no plugin declares this service: use one of scanner",
    "constructor=mock.ts": "no plugin declares this service",
    "scanner=missing.ts": "--service scanner: the file missing.ts does not exist",
    "scanner=localhost:1": "a URL must start with http:// or https://",
    "scanner=data.mjs": "data.mjs must export a function",
    "scanner=broken.mjs": "broken.mjs cannot be imported: no fixtures",
    "scanner=pods.yaml": "pods.yaml cannot be imported",
    "scanner=ftp://127.0.0.1:1": "the URL must be like",
    "scanner=http://127.0.0.1:99999": "the URL must be like",
    "scanner=http://user:hunter2@127.0.0.1:1": "without a password",
  })) {
    it(`rejects ${flag} as a usage error`, async () => {
      const { code, out, err } = await review(["--service", flag]);
      expect(err).to.include(message).and.not.include("hunter2");
      expect({ code, out }).to.deep.equal({ code: 2, out: "" });
    });
  }
});
