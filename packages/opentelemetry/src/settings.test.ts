import { expect } from "chai";
import { describe, it } from "mocha";
import { readSettings } from "./settings.ts";

describe("readSettings", () => {
  it("treats empty variables as not set, and prefers the variables for traces", () => {
    expect(readSettings({ OTEL_EXPORTER_OTLP_PROTOCOL: " ", OTEL_SDK_DISABLED: "" })?.protocol).to.equal(
      "http/protobuf",
    );
    const env = { OTEL_EXPORTER_OTLP_PROTOCOL: "http/json", OTEL_EXPORTER_OTLP_TRACES_PROTOCOL: "grpc" };
    expect(readSettings({ ...env, OTEL_EXPORTER_OTLP_ENDPOINT: "collector:4317" })?.protocol).to.equal("grpc");
  });

  for (const [name, sampler] of Object.entries({
    "": "ParentBased{root=AlwaysOnSampler",
    always_on: "AlwaysOnSampler",
    always_off: "AlwaysOffSampler",
    traceidratio: "TraceIdRatioBased{0.25}",
    parentbased_always_off: "ParentBased{root=AlwaysOffSampler",
    parentbased_traceidratio: "ParentBased{root=TraceIdRatioBased{0.25}",
  })) {
    it(`creates the sampler "${name}"`, () => {
      const settings = readSettings({ OTEL_TRACES_SAMPLER: name, OTEL_TRACES_SAMPLER_ARG: "0.25" });
      expect(settings?.sampler.toString().split(",")[0]).to.equal(sampler);
    });
  }

  for (const [name, value] of Object.entries({
    OTEL_SDK_DISABLED: "1",
    OTEL_TRACES_EXPORTER: "zipkin",
    OTEL_EXPORTER_OTLP_PROTOCOL: "http/json",
    OTEL_EXPORTER_OTLP_ENDPOINT: "collector:4318",
    OTEL_TRACES_SAMPLER: "jaeger_remote",
    OTEL_TRACES_SAMPLER_ARG: "10%",
    OTEL_PROPAGATORS: "b3",
    OTEL_CONFIG_FILE: "otel.yaml",
    OTEL_RESOURCE_ATTRIBUTES: "team:shop",
    OTEL_BSP_MAX_QUEUE_SIZE: "many",
  })) {
    it(`rejects ${name}=${value}`, () => {
      expect(() => readSettings({ OTEL_TRACES_SAMPLER: "traceidratio", [name]: value }))
        .to.throw(`${name} `)
        .with.property("code", "GW_CONFIG_INVALID");
    });
  }
});
