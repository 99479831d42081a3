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

// oxlint-disable-next-line typescript/no-explicit-any -- the functions have the errors that our types prevent
type Any = any;
type Convert = (object: Any) => Any;

function checkWith(toHub: Convert, fromHub: Convert, v1: object, v2 = v1): () => void {
  const conversion: Conversion = { ...widgets, versions: { v1: { toHub, fromHub } } };
  return () => assertRoundTrip(conversion, [widget("v1", v1), widget("v2", v2)]);
}

describe("assertRoundTrip(conversion, samples)", () => {
  it("accepts a lossless conversion", () => assertRoundTrip(widgets, samples));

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

  it("reports an annotation that is left over after the round trip", () => {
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
    expect(() => assertRoundTrip(widgets, [...samples, widget("v1alpha1", { count: "many" })])).to.throw(
      "v1alpha1 → v1 → v1alpha1: v1alpha1.toHub failed",
    );
  });

  describe("with partial objects", () => {
    const same = (object: Any) => object;
    const check = (toHub: Convert) => checkWith(toHub, same, { size: 1, ports: [{ name: "a" }] });
    /** Returns the check of a conversion whose `toHub` calls `get`, and changes nothing. */
    const checkReading = (get: Convert) => check((object) => (void get(object), object));

    it("accepts converters that tolerate any missing field", () =>
      checkReading(({ spec }) => spec?.ports?.[0]?.name?.length)());

    const issues: [string, Convert][] = [
      ["without spec", ({ spec }) => spec.size],
      ["without spec.size", ({ spec }) => spec?.size.toFixed()],
      ["without spec.ports[0].name", ({ spec }) => spec?.ports?.[0].name.length],
      ["without metadata", ({ metadata }) => metadata.name.length],
      ["with null as spec", ({ spec = {} }) => spec.size],
      ["with null as spec.ports", ({ spec }) => spec?.ports !== undefined && spec.ports.length],
      ["with an empty spec", ({ spec }) => spec && (spec.size ?? spec.ports.length)],
    ];
    for (const [description, get] of issues) {
      it(`names a function that throws for an object ${description}`, () => {
        expect(checkReading(get)).to.throw(`the API server can send v1 ${description}, and then v1.toHub failed`);
      });
    }

    it("reports a missing field that is converted to the string 'undefined'", () => {
      const toHub: Convert = (object) => ({ ...object, spec: { size: String(object.spec?.size) } });
      const fromHub: Convert = (object) => ({ ...object, spec: { size: Number(object.spec?.size ?? 0) } });
      expect(checkWith(toHub, fromHub, { size: 1 }, { size: "1" })).to.throw(
        'v1 without spec, and then the result has the text "undefined"',
      );
    });
  });

  for (const key of ["annotations", "labels"]) {
    describe(`for a field that v1 has in its ${key}`, () => {
      const toHub: Convert = ({ metadata, spec }) => {
        const { zone, ...others } = metadata[key] ?? {};
        return { metadata: { [key]: others }, spec: { ...spec, zone } };
      };
      const fromHub =
        (merge: (existing: object, zone: string | undefined) => object): Convert =>
        (object) => {
          const { zone, ...spec } = object.spec ?? {};
          return { metadata: { [key]: merge(object.metadata[key], zone) }, spec };
        };
      const overwrites = fromHub((existing, zone) => ({ ...existing, zone }));
      const specs = [{ size: 1 }, { size: 1, zone: "UTC" }] as const;

      it("accepts a conversion that always overwrites the key", () => checkWith(toHub, overwrites, ...specs)());

      it("finds that a user of v2 can set the field through the key", () => {
        const keeps = fromHub((existing, zone) => ({ ...existing, ...(zone && { zone }) }));
        expect(checkWith(toHub, keeps, ...specs)).to.throw(
          new RegExp(`a user of v2 can set metadata.${key}.zone, and then spec.zone is added`),
        );
      });

      it("names a function that throws for an object with the key and without spec", () => {
        const needsSpec: Convert = (object) => (void (object.metadata[key]?.zone && object.spec.size), toHub(object));
        expect(checkWith(needsSpec, overwrites, ...specs)).to.throw("can send v1 without spec, and then v1.toHub");
      });
    });
  }

  describe("with a field whose type differs between the versions", () => {
    /** Returns a converter that maps `spec.value`, unless it's missing. */
    const mapValue =
      (convert: Convert): Convert =>
      ({ spec }) => ({ spec: spec && { value: spec.value === undefined ? undefined : convert(spec.value) } });
    const check = (toHub: Convert, fromHub: Convert, v1: unknown, v2: unknown) =>
      checkWith(mapValue(toHub), mapValue(fromHub), { value: v1 }, { value: v2 });
    const split: Convert = (text) => ({ minute: text?.split(" ")[0], hour: text?.split(" ")[1] });
    const join: Convert = (parts) => `${parts?.minute ?? "*"} ${parts?.hour ?? "*"}`;
    const schedules = ["0 3", { minute: "5", hour: "4" }] as const;

    it("names the ignored value and its replacement", () => {
      expect(check(split, join, ...schedules)).to.throw(
        'v2 → v1: a user can send the v1 value "0 3" as spec.value, but the conversion ignores it ' +
          'and sets spec.value to "* *"; throw an error if the value has the wrong type',
      );
    });

    const toPort: Convert = (port) => ({ port });
    const inventions: Record<string, Parameters<typeof check>> = {
      "a default that equals the sample": [split, join, "0 3", { minute: "*", hour: "*" }],
      "a default in the hub": [join, split, schedules[1], schedules[0]],
      "a default in a list": [
        (ports) => ports?.map(toPort),
        (ports) => ports?.map((item: Any) => item.port ?? 80),
        [443],
        [{ port: 8443 }],
      ],
      "false for true": [(text) => text === "true", String, "true", true],
    };
    for (const [name, args] of Object.entries(inventions)) {
      it(`finds ${name}`, () => expect(check(...args)).to.throw("but the conversion ignores it"));
    }

    it("finds a default although an annotation records the input", () => {
      const fromHub: Convert = (object) => ({
        ...mapValue(join)(object),
        metadata: { annotations: { input: JSON.stringify(object.spec) } },
      });
      expect(checkWith(mapValue(split), fromHub, { value: schedules[0] }, { value: schedules[1] })).to.throw("ignores");
    });

    const remedies: Record<string, Convert> = {
      throws() {
        throw new TypeError("must be an object");
      },
      "omits the value": () => undefined,
      "keeps the value": (text) => text,
      "coerces the value": (text) => `${split(text).minute} *`,
    };
    for (const [name, remedy] of Object.entries(remedies)) {
      const fromHub: Convert = (value) => (typeof value === "string" ? remedy : join)(value);
      it(`accepts a conversion that ${name}`, () => check(split, fromHub, ...schedules)());
    }

    it("accepts conversions between strings, numbers and booleans", () => {
      check(Number, String, "9", 9)();
      check(Boolean, Number, 1, true)();
    });

    it("accepts a constant beside the omitted value", () => {
      const toHub: Convert = (text) => ({ type: "cron", cron: typeof text === "string" ? text : undefined });
      check(toHub, (parts) => parts?.cron, "0 3", { type: "cron", cron: "5 4" })();
    });
  });

  it("fails if a version has no sample", () => {
    expect(() => assertRoundTrip(widgets, samples.slice(1))).to.throw("v1alpha1 has no sample");
  });
});
