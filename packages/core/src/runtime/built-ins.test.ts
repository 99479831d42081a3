import { setImmediate as nextTurn } from "node:timers/promises";
import { expect } from "chai";
import { afterEach, describe, it } from "mocha";
import { createRecordingLogger } from "../../test/log-recorder.ts";
import { type Handler, plugin, podRequest, reviewWith } from "../../test/reviews.ts";
import { createPipeline } from "../pipeline/pipeline.ts";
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
