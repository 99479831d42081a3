import type { Conversion, VersionConverter } from "@gatewright/core";
import { expect } from "chai";
import { describe, it } from "mocha";
import { widget, widgets } from "../../core/test/widgets.ts";
import { assertRoundTrip } from "./assert-round-trip.ts";

const samples = [
  widget("v1alpha1", { count: "1" }),
  widget("v1", { size: 1 }),
  widget("v2", { scale: { replicas: 1 } }),
];

describe("assertRoundTrip(conversion, samples)", () => {
  it("accepts a conversion that loses nothing", () => assertRoundTrip(widgets, samples));

  it("names a lost field for each version that loses it", () => {
    const sample = widget("v2", { scale: { replicas: 1, max: 5 } }, "big");
    expect(() => assertRoundTrip(widgets, [...samples, sample]))
      .to.throw("Widget big, v2 → v1 → v2: spec.scale.max is lost (it was 5)")
      .with.property("message")
      .that.contains("v2 → v1alpha1 → v2: spec.scale.max is lost");
  });

  it("names a changed field", () => {
    expect(() => assertRoundTrip(widgets, [...samples, widget("v1alpha1", { count: "01" })])).to.throw(
      'v1alpha1 → v1 → v1alpha1: spec.count changes from "01" to "1"',
    );
  });

  it("names an annotation that the way back leaves behind", () => {
    const v1: VersionConverter = {
      toHub: (object) => object,
      fromHub: (object) => ({ ...object, metadata: { annotations: { "example.com/max": "5" } } }),
    };
    const conversion: Conversion = { ...widgets, versions: { v1 } };
    expect(() => assertRoundTrip(conversion, samples.slice(1))).to.throw(
      'v2 → v1 → v2: metadata.annotations is added ({"example.com/max":"5"})',
    );
  });

  it("names the function that fails", () => {
    expect(() => assertRoundTrip(widgets, [...samples, widget("v2", {})])).to.throw("v2 → v1 → v2: v1.fromHub failed");
  });

  it("fails if a version has no sample", () => {
    expect(() => assertRoundTrip(widgets, samples.slice(1))).to.throw("v1alpha1 has no sample");
  });
});
