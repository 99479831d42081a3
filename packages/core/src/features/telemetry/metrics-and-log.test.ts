import { once } from "node:events";
import { expect } from "chai";
import { describe, it } from "mocha";
import { createRecordingLogger, type Line } from "../../../test/log-recorder.ts";
import { type Handler, plugin, podRequest } from "../../../test/reviews.ts";
import { type StoppedClock, stopClock } from "../../../test/stopped-clock.ts";
import type { AdmissionRequest } from "../../k8s/admission-review.ts";
import type { Outcome } from "../../review/outcome.ts";
import type { AroundReview } from "../../review/reviewer.ts";
import { addServerLayers } from "../../server/compose-layers.ts";
import { startPipeline } from "../../server/pipeline.ts";
import type { Phase } from "../../webhook/endpoint.ts";
import type { PluginEntry } from "../../webhook/options.ts";
import { createHandlerObserver } from "./handler-observer.ts";
import { createMetrics } from "./server-metrics.ts";

const NAME = "pods.example.com";
const UID = podRequest().uid;

interface Fixture {
  review: (fields?: Partial<AdmissionRequest>, timeoutMs?: number) => Promise<Outcome>;
  lines: Line[];
  /** Returns the lines at level `info` and above. */
  written: () => Line[];
  metrics: () => Promise<string>;
  clock: StoppedClock;
}

async function setUp(
  phase: Phase,
  handlers: Record<string, Handler>,
  { around, ...policy }: Omit<PluginEntry, "plugin"> & { around?: AroundReview } = {},
): Promise<Fixture> {
  const log = createRecordingLogger();
  const metrics = createMetrics();
  const plugins = Object.entries(handlers).map(([name, handle]) => ({
    ...policy,
    plugin: plugin(name, { [phase]: handle }),
  }));
  const observer = createHandlerObserver(metrics);
  const pipeline = await startPipeline({ webhooks: { [NAME]: { plugins } }, log }, { observer });
  const reviewer = addServerLayers(pipeline.reviewers, { metrics, log, aroundReview: around }).get(`/${phase}/${NAME}`);
  if (reviewer === undefined) throw new Error("no reviewer");
  return {
    review: (fields, timeoutMs = 60_000) => reviewer.review(podRequest(fields), { timeoutMs }),
    lines: log.lines,
    written: log.written,
    metrics: () => metrics.registry.metrics(),
    clock: stopClock(),
  };
}

const commonFields = { webhook: NAME, uid: UID, user: "alice", operation: "CREATE", resource: "v1/pods" };
const broken = (): never => {
  throw new Error("password=hunter2");
};

const addsLabel =
  (key: string): Handler =>
  ({ object }) =>
    void (object.metadata.labels[key] = "1");
const listEnforced = (text: string) =>
  [
    ...text.matchAll(/^gatewright_enforced_total\{webhook="pods.example.com",plugin="(\w+)",kind="(\w+)"\} (\d+)$/gm),
  ].map((match) => match.slice(1).join(" "));

describe("withMetricsAndLog(next, endpoint, metrics, log): ReviewHandler", () => {
  it("logs an allowed request at the level debug", async () => {
    const { review, lines, written } = await setUp("mutate", { a: () => {} });
    await review();
    expect(written()).to.deep.equal([]);
    expect(lines).to.have.length(1);
    expect(lines[0]).to.include({ ...commonFields, phase: "mutate", level: "debug", message: "allowed" });
  });

  it("logs a change by default, with plugins and paths, but without values", async () => {
    const { review, lines, written } = await setUp("mutate", {
      a: ({ object }) => void (object.metadata.labels["x"] = "secret"),
      b: () => {},
      c: ({ object }) => void (object.metadata.labels["y"] = "secret"),
    });
    await review();
    expect(written()).to.have.length(1);
    const changes = "add /metadata/labels/x; add /metadata/labels/y";
    const line = { ...commonFields, level: "info", plugin: "a,c", changes, message: "changed" };
    expect(lines[0]).to.include(line);
    expect(JSON.stringify(lines)).not.to.include("secret");
  });

  it("logs a change in a dry run at the level debug", async () => {
    const { review, lines } = await setUp("mutate", { a: addsLabel("x") });
    await review({ dryRun: true });
    expect(lines.map(({ level, message }) => [level, message])).to.deep.equal([["debug", "changed"]]);
  });

  it("counts applied changes by plugin, but not those of a dry run or a denied request", async () => {
    const { review, metrics } = await setUp("mutate", {
      a: addsLabel("x"),
      b: ({ name }, { deny }) => void (name === "bad" && deny("no")),
      c: addsLabel("y"),
    });
    for (const fields of [{}, {}, { dryRun: true }, { name: "bad" }]) await review(fields);
    expect(listEnforced(await metrics())).to.have.members([
      "a change 2",
      "a denial 0",
      "b change 0",
      "b denial 1",
      "c change 2",
      "c denial 0",
    ]);
  });

  it("counts a plugin's denials once for each review, also in a dry run", async () => {
    const deniesTwice: Handler = (_request, { deny }) => ["no", "never"].forEach((message) => void deny(message));
    const { review, metrics } = await setUp("validate", { a: deniesTwice, b: broken });
    await review();
    await review({ dryRun: true });
    expect(listEnforced(await metrics())).to.have.members(["a denial 2", "b denial 0"]);
  });

  it("logs a warning if a plugin takes half a second to allow a request", async () => {
    const { review, written, clock } = await setUp("validate", {
      fast: () => {},
      slow: async () => {
        await Promise.resolve();
        clock.advance(500);
      },
    });
    await review();
    expect(written()).to.have.length(1);
    const line = { ...commonFields, level: "warn", plugin: "slow", ms: 500, message: "slow plugin" };
    expect(written()[0]).to.include(line);
  });

  it("logs a denial in one line, with its user, object and plugins", async () => {
    const { review, written } = await setUp("validate", {
      a: (_r, { deny }) => deny("no", { field: "spec.x" }),
      b: (_r, { deny }) => {
        deny("nor that");
        deny("nor this");
      },
      c: broken,
    });
    await review({ dryRun: true, namespace: "team-a", name: "web" });
    expect(written()).to.have.length(1);
    const [line] = written();
    const fields = { namespace: "team-a", name: "web", dryRun: true, plugin: "a,b,c" };
    expect(line).to.include({ ...commonFields, ...fields, level: "info", message: "denied" });
    expect(line?.["ms"]).to.be.a("number");
    expect(line?.["denials"]).to.deep.equal([
      { plugin: "a", message: "no", field: "spec.x" },
      { plugin: "b", message: "nor that", field: undefined },
      { plugin: "b", message: "nor this", field: undefined },
    ]);
    expect(JSON.stringify(line?.["errors"])).to.match(/"plugin":"c".*hunter2/);
  });

  const causes: Record<string, [cause: unknown, shown: RegExp]> = {
    "the stack and cause of a thrown Error": [
      new Error("why", { cause: new Error("deeper") }),
      /^Error: why\n {4}at .*\ncaused by Error: deeper/s,
    ],
    "a placeholder for a thrown object, which may be part of a Secret": [
      { data: "hunter2" },
      /^a thrown value that is not an Error$/,
    ],
  };
  for (const [what, [cause, shown]] of Object.entries(causes)) {
    it(`logs a plugin's error in one line, with ${what}`, async () => {
      const { review, written } = await setUp("validate", {
        a: () => {
          throw cause;
        },
      });
      expect((await review()).kind).to.equal("error");
      expect(written()).to.have.length(1);
      const [line] = written();
      expect(line).to.include({ ...commonFields, plugin: "a", level: "error", message: "plugin error" });
      expect(line?.["errors"]).to.have.nested.property("[0].code", "GW_PLUGIN_ERROR");
      expect(line?.["errors"]).to.have.nested.property("[0].cause").that.matches(shown);
    });
  }

  it("shortens long names in the log", async () => {
    const { review, written } = await setUp("validate", {
      a: ({ name }) => {
        throw new Error(String(name));
      },
    });
    const long = "x".repeat(1_000_000);
    await review({ name: long, namespace: long, userInfo: { username: long } });
    expect(written()).to.have.length(1);
    expect(JSON.stringify(written())).to.have.length.below(50_000);
  });

  it("logs generateName or the old object's name if the request has no name", async () => {
    const { review, written } = await setUp("validate", { a: broken });
    await review({ name: "", object: { metadata: { generateName: "web-" } } });
    await review({ name: "", oldObject: { metadata: { name: "old" } } });
    await review({ name: "", object: { metadata: "not an object" as never } });
    expect(written().map(({ name }) => name)).to.deep.equal(["web-", "old", undefined]);
  });

  it("logs the denials, changes and errors of plugins without enforcement in one line, and counts them", async () => {
    const { review, written, metrics } = await setUp(
      "mutate",
      {
        a: ({ object }, { deny }) => {
          object.metadata.labels["x"] = "1";
          deny("no");
        },
        b: broken,
      },
      { enforcement: "audit" },
    );
    expect((await review()).kind).to.equal("allow");
    expect(written()).to.have.length(1);
    const [line] = written();
    expect(line).to.include({
      ...commonFields,
      plugin: "a,b",
      level: "info",
      message: "allowed, not enforced",
    });
    const unenforced = line?.["unenforced"] as { kind: string; message: string; cause?: string }[];
    expect(unenforced.map(({ kind }) => kind)).to.deep.equal(["denial", "change", "error"]);
    expect(unenforced[1]?.message).to.equal("would change: add /metadata/labels/x");
    expect(unenforced[2]?.cause).to.include("hunter2");
    const counted = await metrics();
    expect(counted).to.match(/handler_errors_total\{.*plugin="b",code="GW_PLUGIN_ERROR"\} 1/);
    expect(counted).to.match(/unenforced_total\{.*plugin="a",kind="change",enforcement="audit"\} 1/);
    expect(listEnforced(counted)).to.include.members(["a change 0", "a denial 0"]);
  });

  it("logs and counts requests that an exception allowed", async () => {
    const exceptions = [{ namespace: "legacy-*", reason: "ticket 4711", until: "9999-12-31" }];
    const { review, written, metrics } = await setUp(
      "validate",
      { a: (_request, { deny }) => deny("no") },
      { exceptions },
    );
    const ownerReferences = [{ kind: "StatefulSet", name: "db", controller: true }];
    await review({ namespace: "legacy-shop", object: { metadata: { ownerReferences } } });
    const [line] = written();
    expect(line).to.include({ workload: "StatefulSet legacy-shop/db" });
    expect(line?.["unenforced"]).to.have.nested.property("[0].exception.reason", "ticket 4711");
    expect(await metrics()).to.match(
      /gatewright_unenforced_total\{.*plugin="a",kind="denial",enforcement="exception"\} 1/,
    );
  });

  it("counts an error of aroundReview, and throws the error", async () => {
    const around = (): never => broken();
    const { review, metrics } = await setUp("validate", { a: () => {} }, { around });
    const error = await review().catch((thrown: unknown) => thrown);
    expect(error).to.have.property("message", "password=hunter2");
    expect(await metrics()).to.match(/review_duration_seconds_count\{.*result="error"\} 1/);
  });
});

describe("createHandlerObserver(metrics): HandlerObserver", () => {
  it("logs and counts calls of deny() after the review", async () => {
    let deny = (_message: string): void => {};
    const late: Handler = (_request, context) => void ({ deny } = context);
    const { review, written, metrics } = await setUp("validate", { late });
    await review();
    expect(() => deny("no")).to.throw(/after its review had finished/);
    const [line] = written();
    expect(line).to.include({ level: "error", uid: UID, method: "deny", code: "GW_CONTEXT_ENDED" });
    expect(await metrics()).to.match(
      /handler_errors_total\{webhook="pods.example.com",plugin="late",code="GW_CONTEXT_ENDED"\} 1/,
    );
  });

  it("mentions the timeout if a plugin calls warn() after it", async () => {
    const ended = Promise.withResolvers<void>();
    const slow: Handler = async (_request, { signal, warn }) => {
      await once(signal, "abort");
      setImmediate(ended.resolve);
      warn("not scanned");
    };
    const { review, written } = await setUp("validate", { slow });
    await review({}, 20);
    await ended.promise;
    const line = written().find(({ code }) => code === "GW_CONTEXT_ENDED");
    expect(line?.message).to.equal("the plugin made a call after its review had timed out");
  });
});
