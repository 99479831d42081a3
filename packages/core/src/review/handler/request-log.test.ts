import { expect } from "chai";
import { describe, it } from "mocha";
import pino from "pino";
import { createRecordingLogger } from "../../../test/log-recorder.ts";
import { createWorkloadRequest, type Handler, plugin, podRequest } from "../../../test/reviews.ts";
import { isFromPodTemplate } from "../../k8s/pod-template.ts";
import { createPipeline } from "../../server/pipeline.ts";
import { withRequestFields } from "./request-log.ts";

describe("withRequestFields(log, fields)", () => {
  function setUp() {
    const lines: string[] = [];
    const log = pino({ base: null, timestamp: false }, { write: (line) => void lines.push(line.trim()) });
    return { lines, log: withRequestFields(log, { uid: "u1", name: "web", workload: undefined }) };
  }

  it("writes each key once if a line or a child logger has one of the request's", () => {
    const { lines, log } = setUp();
    log.info({ name: "db" }, "a");
    log.child({ name: "cache" }).info("b");
    log.info({ name: undefined }, "c");
    expect(lines).to.deep.equal([
      '{"level":30,"uid":"u1","name":"db","msg":"a"}',
      '{"level":30,"name":"cache","uid":"u1","msg":"b"}',
      '{"level":30,"uid":"u1","name":"web","msg":"c"}',
    ]);
  });

  it("passes on an error, and the values of a format string", () => {
    const { lines, log } = setUp();
    Reflect.apply(log.warn, log, ["%d tries", 3]);
    log.error(new TypeError("down"), "failed");
    const [formatted, failed] = lines.map((line) => JSON.parse(line));
    expect(formatted).to.include({ name: "web", msg: "3 tries" });
    expect(failed).to.nested.include({ name: "web", "err.message": "down" });
  });
});

describe("context.log for a Pod", () => {
  for (const kind of ["Deployment", "StatefulSet", "CronJob"] as const) {
    it(`says that the Pod was simulated from a ${kind}, and says nothing for a real dry run`, async () => {
      const log = createRecordingLogger();
      const logs: Handler = (request, context) => context.log.info({ told: isFromPodTemplate(request) }, "seen");
      const webhook = { podTemplates: "deny" as const, plugins: [plugin("a", { mutate: logs, validate: logs })] };
      const pipeline = await createPipeline({ webhooks: { "pods.example.com": webhook }, log });
      const reviewer = pipeline.reviewers.get("/validate/pods.example.com");
      const workload = createWorkloadRequest(kind);
      await reviewer?.review(workload);
      await reviewer?.review(podRequest({ dryRun: true, object: { metadata: { generateName: "web-" } } }));
      await pipeline.close();
      const [mutated, validated, real, ...others] = log.lines.filter(({ message }) => message === "seen");
      for (const line of [mutated, validated]) {
        expect(line).to.include({
          uid: workload.uid,
          plugin: "a",
          resource: "v1/pods",
          fromPodTemplate: true,
          told: true,
        });
        expect(line?.["workload"]).to.match(new RegExp(`^${kind} `));
      }
      expect(real).to.include({ dryRun: true, told: false }).but.not.have.property("fromPodTemplate");
      expect(others).to.deep.equal([]);
    });
  }
});
