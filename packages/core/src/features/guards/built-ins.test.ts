import { execFileSync } from "node:child_process";
import { setImmediate as nextTurn } from "node:timers/promises";
import { expect } from "chai";
import { afterEach, describe, it } from "mocha";
import { createRecordingLogger } from "../../../test/log-recorder.ts";
import { createReview, type Handler, plugin, podRequest, reviewWith } from "../../../test/reviews.ts";
import { certificateFolder } from "../../../test/servers.ts";
import { createPipeline } from "../../server/pipeline.ts";
import { restoreBuiltIns } from "./built-ins.ts";

/** Assigns to a dotted path without checking its keys, as a careless plugin would. */
function setPath(object: object, path: string): void {
  const keys = path.split(".");
  const parent = keys.slice(0, -1).reduce((value, key) => Reflect.get(value, key), object);
  Reflect.set(parent, keys.at(-1) ?? "", { polluted: true });
}

describe("prototype pollution without the watchdog", () => {
  afterEach(() => void restoreBuiltIns());

  const requireTeam = plugin("require-team", {
    validate: ({ object }, { deny }) => (object.metadata.labels["team"] ? undefined : deny("no team")),
  });

  for (const path of [
    "__proto__.team",
    "constructor.prototype.team",
    "constructor.keys",
    "hasOwnProperty.call",
    "spec.containers.__proto__.map",
    "spec.containers.__proto__.0",
  ]) {
    it(`is reverted and logged with the plugin's name: ${path}`, async () => {
      const log = createRecordingLogger();
      const careless = plugin("careless", { validate: ({ object }) => setPath(object, path) });
      const { reviewers } = await createPipeline({
        webhooks: { "a.example.com": { plugins: [careless, requireTeam] } },
        log,
      });
      const outcome = await reviewers.get("/validate/a.example.com")?.review(podRequest());
      expect(outcome).to.deep.include({ kind: "deny", errors: [] });
      expect(JSON.stringify(log.lines)).to.include("careless").and.include("reverted prototype pollution");
    });
  }

  it("doesn't reach the next mutator after an await", async () => {
    const careless: Handler = ({ object }) => nextTurn().then(() => setPath(object, "__proto__.team"));
    const addTeam: Handler = ({ object }) => (object.metadata.labels["team"] ??= "web");
    const { patch } = await reviewWith("mutate", [plugin("a", { mutate: careless }), plugin("b", { mutate: addTeam })]);
    expect(patch).to.deep.equal([{ op: "add", path: "/metadata/labels/team", value: "web" }]);
  });

  it("doesn't reach the next request from a background job", async () => {
    const { reviewers } = await createPipeline({ webhooks: { "a.example.com": { plugins: [requireTeam] } } });
    setPath({}, "__proto__.team");
    expect(await reviewers.get("/validate/a.example.com")?.review(podRequest())).to.include({ kind: "deny" });
  });
});

describe("a server in node --disable-proto=throw", () => {
  it("serves reviews", async () => {
    const script = `
      import { definePlugin, serve } from ${JSON.stringify(import.meta.resolve("../../index.ts"))};
      const handle = ({ object }) => void (object.metadata.annotations = { team: "a" });
      const label = definePlugin({ name: "label", mutate: { on: { "v1/pods": ["CREATE"] }, handle } });
      const [folder, body] = process.argv.slice(1);
      const webhooks = { "a.example.com": { plugins: [label()] } };
      const { url } = await serve({ webhooks, port: 0, log: "silent", tls: { development: { folder } } });
      const init = { method: "POST", headers: { "Content-Type": "application/json" }, body };
      console.log(await (await fetch(url + "/mutate/a.example.com", init)).text());
      process.exit();`;
    const flags = ["--disable-proto=throw", "--no-warnings", "--input-type=module"];
    const args = [...flags, "--eval", script, await certificateFolder(), createReview()];
    const output = execFileSync(process.execPath, args, {
      encoding: "utf8",
      env: { NODE_TLS_REJECT_UNAUTHORIZED: "0" },
    });
    expect(JSON.parse(output).response).to.include({ allowed: true, patchType: "JSONPatch" });
  });
});
