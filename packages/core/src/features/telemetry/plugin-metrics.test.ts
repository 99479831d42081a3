import { Registry } from "@prometheus-io/client";
import { expect } from "chai";
import { describe, it } from "mocha";
import { measureKeptMegabytes } from "../../../test/kept-memory.ts";
import { createRecordingLogger } from "../../../test/log-recorder.ts";
import { parseExposition } from "../../../test/prometheus.ts";
import { createPluginMetrics } from "./plugin-metrics.ts";

const help = "What it is";

describe("createPluginMetrics(registry, plugin)", () => {
  const open = () => {
    const registry = new Registry();
    const log = createRecordingLogger();
    const metricsOf = (name: string, webhook = "a.example.com") =>
      createPluginMetrics(registry, { name, webhook, log });
    const lines = async () => {
      const text = await registry.metrics();
      return text.split("\n").filter((line) => line !== "" && !line.startsWith("#"));
    };
    return { metricsOf, log, lines, registry };
  };

  it("creates counters, gauges and histograms with a webhook label", async () => {
    const { metricsOf, lines } = open();
    const metrics = metricsOf("no-latest");
    metrics.counter({ name: "starts_total", help });
    const calls = metrics.counter({ name: "calls_total", help, labelNames: ["code"] });
    calls.inc({ code: 200 });
    calls.inc({ code: "200" }, 2.5);
    const members = metrics.gauge({ name: "members", help });
    members.set(5);
    members.inc(2);
    members.dec();
    const gone = metrics.gauge({ name: "gone", help, labelNames: ["member"] });
    gone.set({ member: "a" }, 1);
    gone.remove({ member: "a" });
    const seconds = metrics.histogram({ name: "seconds", help, buckets: [1, 2] });
    seconds.observe(1.5);
    const prefix = "gatewright_plugin_no_latest_";
    expect(await lines()).to.deep.equal([
      `${prefix}starts_total{webhook="a.example.com"} 0`,
      `${prefix}calls_total{webhook="a.example.com",code="200"} 3.5`,
      `${prefix}members{webhook="a.example.com"} 6`,
      `${prefix}seconds_bucket{le="1",webhook="a.example.com"} 0`,
      `${prefix}seconds_bucket{le="2",webhook="a.example.com"} 1`,
      `${prefix}seconds_bucket{le="+Inf",webhook="a.example.com"} 1`,
      `${prefix}seconds_sum{webhook="a.example.com"} 1.5`,
      `${prefix}seconds_count{webhook="a.example.com"} 1`,
    ]);
  });

  it("prints valid metrics for any JSON as a label's value", async () => {
    const { metricsOf, lines, registry } = open();
    const metrics = metricsOf("one");
    const counter = metrics.counter({ name: "calls_total", help, labelNames: ["team"] });
    const gauge = metrics.gauge({ name: "members", help, labelNames: ["team"] });
    const histogram = metrics.histogram({ name: "seconds", help, labelNames: ["team"] });
    const deepList: unknown = JSON.parse(`${"[".repeat(9_900)}${"]".repeat(9_900)}`);
    const lists = [['a"\n\\'], [], [{ toString: 1 }], deepList];
    const values = [...lists, {}, { toString: 1 }, null, "null", undefined, "", true, "true", "\ud800", "\ud801"];
    for (const team of values as string[]) {
      counter.inc({ team });
      gauge.set({ team }, 1);
      histogram.observe({ team }, 1);
    }
    const samples = parseExposition(Buffer.from(await registry.metrics()).toString());
    expect(samples.get('gatewright_plugin_one_calls_total{webhook="a.example.com",team="null"}')).to.equal(2);
    for (const team of values as string[]) gauge.remove({ team });
    expect((await lines()).join()).not.to.include("members");
  });

  it("ignores an increment that is empty or NaN", async () => {
    const { metricsOf, lines } = open();
    const counter = metricsOf("one").counter({ name: "calls_total", help });
    for (const value of [1, "", Number.NaN, false, "text", 1]) counter.inc(value as number);
    expect(await lines()).to.deep.equal(['gatewright_plugin_one_calls_total{webhook="a.example.com"} 2']);
  });

  it("shares a metric between the webhooks of a plugin", async () => {
    const { metricsOf, lines } = open();
    for (const webhook of ["a.example.com", "b.example.com"]) {
      metricsOf("one", webhook).counter({ name: "calls_total", help }).inc();
    }
    expect(await lines()).to.have.length(2);
  });

  it("throws GW_BAD_METRIC for invalid declarations", () => {
    const metrics = open().metricsOf("one");
    const rejects = (declare: () => unknown, message: RegExp) =>
      expect(declare).to.throw(message).with.property("code", "GW_BAD_METRIC");
    rejects(() => metrics.counter({ name: "a-b", help }), /metric "a-b" of plugin "one": Invalid/);
    rejects(() => metrics.counter({ name: "a", help, labelNames: ["b-c"] }), /label name is invalid/);
    metrics.counter({ name: "twice", help });
    rejects(() => metrics.gauge({ name: "twice", help }), /already been registered/);
  });

  it("throws if a counter is decreased, or gets an undeclared label", () => {
    const metrics = open().metricsOf("one");
    const calls = metrics.counter({ name: "calls", help, labelNames: ["code"] });
    expect(() => calls.inc({ code: 1 }, -1)).to.throw("It is not possible to decrease a counter");
    expect(() => calls.inc({ cod: 1 } as never)).to.throw(/"cod" is not included/);
  });

  it("keeps at most 1,000 series of a metric, and logs one warning", async () => {
    const { metricsOf, lines, log } = open();
    const pods = metricsOf("one").counter({ name: "pods", help, labelNames: ["name"] });
    for (let index = 0; index < 1_010; index++) pods.inc({ name: `pod-${index}` });
    pods.inc({ name: "pod-0" });
    expect(await lines()).to.have.length(1_000);
    expect(log.written()).to.have.length(1);
  });

  it("accepts new series after the plugin has removed others", async () => {
    const { metricsOf, lines, log } = open();
    const labelNames = ["name"] as const;
    const pods = metricsOf("one").gauge({ name: "pods", help, labelNames });
    for (let index = 0; index < 1_010; index++) {
      pods.set({ name: `pod-${index}` }, 1);
      pods.inc({ name: `pod-${index}` });
      if (index < 1_009) pods.remove({ name: `pod-${index}` });
    }
    expect(await lines()).to.deep.equal(['gatewright_plugin_one_pods{webhook="a.example.com",name="pod-1009"} 2']);
    expect(log.written()).to.deep.equal([]);
  });

  it("drops a series whose labels have more than 1,024 characters", async () => {
    const { metricsOf, lines, log } = open();
    const pods = metricsOf("one").counter({ name: "pods", help, labelNames: ["name"] });
    pods.inc({ name: "a".repeat(1_025) });
    expect(await lines()).to.deep.equal([]);
    expect(log.written()).to.have.length(1);
  });

  it("doesn't retain the string that a label value was sliced from", () => {
    const pods = open()
      .metricsOf("one")
      .counter({ name: "pods", help, labelNames: ["name"] });
    const megabytes = measureKeptMegabytes((text) => pods.inc({ name: text.slice(0, 50) }));
    expect(megabytes).to.be.below(5);
  });
});
