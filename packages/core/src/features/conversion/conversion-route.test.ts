import { expect } from "chai";
import { describe, it } from "mocha";
import { useServers } from "../../../test/servers.ts";
import { stopClock } from "../../../test/stopped-clock.ts";
import { CRD_NAME, GROUP, widget, widgets } from "../../../test/widgets.ts";
import { ConfigurationError } from "../../diagnostics/errors.ts";
import { definePlugin } from "../../plugin/define-plugin.ts";
import type { ServerOptions } from "../../server/options.ts";
import type { Conversion, VersionConverter } from "./define-conversion.ts";

const plugin = definePlugin({ name: "any", validate: { on: { "v1/pods": ["CREATE"] }, handle() {} } });

const toReview = (version: string, objects: unknown, apiVersion = "apiextensions.k8s.io/v1") =>
  JSON.stringify({
    apiVersion,
    kind: "ConversionReview",
    request: { uid: "u", desiredAPIVersion: `${GROUP}/${version}`, objects },
  });

type Converter = (object: { spec: { size: number } }) => unknown;

/** Returns the conversion of Widgets with one function for both directions of v1. */
const withConverter = (converter: Converter): Conversion => ({
  ...widgets,
  versions: { v1: { toHub: converter, fromHub: converter } as unknown as VersionConverter },
});

describe("a server with conversions", () => {
  const startServer = useServers();
  const start = async (conversion: Conversion = widgets, options: Partial<ServerOptions> = {}) => {
    const started = await startServer([plugin()], { conversions: [conversion], ...options });
    const headers = { "Content-Type": "application/json" };
    const post = (body: string, query = "?timeout=60s") =>
      started.call(`/convert/${CRD_NAME}${query}`, { method: "POST", headers, body });
    const convert = async (version: string, objects: unknown, query = "?timeout=60s") =>
      JSON.parse((await post(toReview(version, objects), query)).body).response;
    return { ...started, post, convert };
  };
  const v1 = widget("v1", { size: 3 });

  it("converts objects of different versions through the hub, in their order", async () => {
    const { convert } = await start();
    const objects = [widget("v1alpha1", { count: "1" }), widget("v2", { scale: { replicas: 2 } }), v1];
    expect(await convert("v1", objects)).to.deep.equal({
      uid: "u",
      result: { status: "Success" },
      convertedObjects: [1, 2, 3].map((size) => widget("v1", { size })),
    });
  });

  it("closes the connection only after a large response, when Node.js could reset the next request", async () => {
    const { call } = await start();
    const headers = { "Content-Type": "application/json", Connection: "keep-alive" };
    const send = (bytes: number) => {
      const body = toReview("v2", [{ ...v1, padding: "a".repeat(bytes) }]);
      return call(`/convert/${CRD_NAME}`, { method: "POST", headers, body });
    };
    expect((await send(30_000)).headers).to.include({ connection: "keep-alive" });
    expect((await send(65_536)).headers).to.include({ connection: "close" });
  });

  it("responds to v1beta1 in v1beta1", async () => {
    const { post } = await start();
    const { body } = await post(toReview("v2", [v1], "apiextensions.k8s.io/v1beta1"));
    expect(JSON.parse(body)).to.include({ apiVersion: "apiextensions.k8s.io/v1beta1", kind: "ConversionReview" });
  });

  it("takes only the returned labels or annotations from the function's metadata", async () => {
    const { convert } = await start(
      withConverter(() => ({ kind: "X", metadata: { name: "x", annotations: { b: "2" } } })),
    );
    const metadata = { name: "a", uid: "1", labels: { a: "1" }, annotations: { a: "1" } };
    const { convertedObjects } = await convert("v2", [{ ...v1, metadata }]);
    expect(convertedObjects).to.deep.equal([
      { apiVersion: `${GROUP}/v2`, kind: "Widget", metadata: { ...metadata, annotations: { b: "2" } } },
    ]);
  });

  for (const [returned, expected] of [
    [undefined, "keeps"],
    [null, "keeps"],
    [{}, "removes"],
    [false, "removes"],
  ] as const) {
    it(`${expected} labels and annotations if a function returns ${JSON.stringify(returned)} for them`, async () => {
      const { convert } = await start(withConverter(() => ({ metadata: { labels: returned, annotations: returned } })));
      const metadata = { name: "a", labels: { a: "1" }, annotations: { a: "1" } };
      const { convertedObjects } = await convert("v2", [{ ...v1, metadata }]);
      expect(convertedObjects[0].metadata).to.deep.equal(expected === "keeps" ? metadata : { name: "a" });
    });
  }

  it("adds empty metadata to an object that has none", async () => {
    const { convert } = await start(withConverter((object) => ({ spec: Reflect.get(object, "metadata") })));
    const { convertedObjects } = await convert("v2", [{ apiVersion: v1.apiVersion, kind: "Widget" }]);
    expect(convertedObjects).to.deep.equal([{ apiVersion: `${GROUP}/v2`, kind: "Widget", metadata: {}, spec: {} }]);
  });

  it("treats null labels and annotations in the input as empty strings", async () => {
    const { convert } = await start();
    const metadata = { name: "a", labels: { team: null }, annotations: { note: null } };
    const { convertedObjects } = await convert("v2", [{ ...v1, metadata }]);
    expect(convertedObjects[0].metadata).to.deep.include({ labels: { team: "" }, annotations: { note: "" } });
  });

  it("removes null fields from metadata before it calls a converter", async () => {
    const { convert } = await start(withConverter((object) => ({ spec: Reflect.get(object, "metadata") })));
    const { convertedObjects } = await convert("v2", [{ ...v1, metadata: { name: "a", annotations: null } }]);
    expect(convertedObjects[0].spec).to.deep.equal({ name: "a" });
  });

  it("keeps the digits of large integers that a function moves", async () => {
    const { post } = await start();
    const integers = ["9007199254740993", "9007199254740992", "-9223372036854775807"];
    const objects = integers.map((size) => widget("v1", { size }));
    const { body } = await post(toReview("v2", objects).replaceAll(/"(-?\d{16,})"/g, "$1"));
    expect([...body.matchAll(/"replicas":(-?\d+)/g)].map(([, digits]) => digits)).to.deep.equal(integers);
  });

  it("keeps the digits of large integers in the metadata", async () => {
    const { post } = await start();
    const metadata = { generation: "9007199254740993", managedFields: [{ fieldsV1: { a: "9007199254740995" } }] };
    const { body } = await post(toReview("v1alpha1", [{ ...v1, metadata }]).replaceAll(/"(\d{16,})"/g, "$1"));
    expect(body.match(/\d{16,}/g)).to.deep.equal(["9007199254740993", "9007199254740995"]);
  });

  it("lets other requests run between the two steps of a slow object", async () => {
    const clock = stopClock();
    const events: string[] = [];
    const { convert } = await start({
      ...widgets,
      versions: {
        ...withConverter((object) => {
          setImmediate(() => events.push("other work"));
          clock.block(20);
          return object;
        }).versions,
        v1alpha1: { toHub: (object) => object, fromHub: (object) => (events.push("fromHub"), object) },
      },
    });
    expect((await convert("v1alpha1", [v1])).result.status).to.equal("Success");
    expect(events).to.deep.equal(["other work", "fromHub"]);
  });

  it("converts a list of 10,000 objects with more values than an AdmissionReview may have", async () => {
    const { convert } = await start();
    const spec = { size: 1, padding: Array.from({ length: 30 }, () => 0) };
    const objects = Array.from({ length: 10_000 }, (_, index) => widget("v1", spec, `w${index}`));
    const { convertedObjects } = await convert("v2", objects);
    expect(convertedObjects).to.have.length(10_000);
    expect(convertedObjects[9_999]).to.deep.equal(widget("v2", { scale: { replicas: 1 } }, "w9999"));
  });

  const failures: [string, Converter, string][] = [
    ["throws", () => fail("no size"), "no size"],
    ["changes its argument", (object) => (object.spec.size = 1), "Cannot assign to read only property"],
    ["returns nothing", () => {}, "it returned no object"],
    ["returns a rejected promise", () => Promise.reject(new Error("late")), "it returned a promise"],
    ["returns NaN", () => ({ spec: { size: Number.NaN } }), 'the value of "size" is not JSON: NaN'],
    ["returns a Map", () => ({ spec: new Map() }), 'the value of "spec" is not JSON'],
    ["returns a number as a label", () => ({ metadata: { labels: { a: 1 } } }), 'metadata.labels["a"] is not a string'],
  ];
  for (const [title, toHub, reason] of failures) {
    it(`returns a Failure that names the object and the function if the function ${title}`, async () => {
      const { convert } = await start(withConverter(toHub));
      const response = await convert("v2", [v1]);
      expect(response).to.have.keys("uid", "result");
      expect(response.result.status).to.equal("Failure");
      expect(response.result.message).to.contain(`cannot convert Widget default/a to v2: v1.toHub failed: ${reason}`);
    });
  }

  it("returns Failure for unknown versions", async () => {
    const { convert } = await start();
    for (const [to, from] of [
      ["v3", "v1"],
      ["v1", "v3"],
      ["constructor", "v1"],
    ] as const) {
      expect((await convert(to, [widget(from, {})])).result.message).to.contain("it knows v2, v1alpha1, v1");
    }
  });

  it("returns Failure for an object with too many levels, values or characters", async () => {
    const { post, convert } = await start();
    const deep = toReview("v2", [v1]).replace(":3}", `:${"[".repeat(50_000)}${"]".repeat(50_000)}}`);
    expect((await post(deep)).body).to.contain("default/a to v2: it has more than 1000 levels");
    const wide = widget("v1", { size: Array.from({ length: 1_600_000 }, () => 0) });
    expect((await convert("v2", [wide])).result.message).to.contain("it has more than 1572864 values");
    const long = widget("v1", { size: "a".repeat(3 * 2 ** 20 + 1) });
    expect((await convert("v2", [long])).result.message).to.contain("more than 3145728 characters in one string");
  });

  it("returns Failure for labels that aren't a map", async () => {
    const { convert } = await start();
    const { result } = await convert("v2", [{ ...v1, metadata: { labels: "text" } }]);
    expect(result.message).to.contain("metadata.labels is not an object");
  });

  it("stops converting once the response can't fit into the buffers", async () => {
    let calls = 0;
    const grows = withConverter(() => ({ spec: { text: "a".repeat(1_500), calls: ++calls } }));
    const { convert } = await start(grows, { maxRequestBytes: 1_000 });
    expect((await convert("v2", [v1, v1, v1, v1])).result.message).to.contain("the response is larger than 4000 bytes");
    expect(calls).to.equal(3);
  });

  it("stops at the timeout of the request, and handles other requests meanwhile", async () => {
    const clock = stopClock();
    const begun = Promise.withResolvers<void>();
    const { convert, call } = await start(
      withConverter((object) => {
        begun.resolve();
        // Each object fills a turn of the event loop, and 164 of them use up the 1.8 s that the request gets.
        clock.advance(11);
        return object;
      }),
    );
    await call("/healthz");
    const converting = convert(
      "v2",
      Array.from({ length: 500 }, () => v1),
      "?timeout=2s",
    );
    await begun.promise;
    expect(await Promise.race([converting, call("/healthz")])).to.include({ body: "ok" });
    expect((await converting).result.message).to.equal("timed out after 164 of 500 objects");
  });

  it("rejects bodies that aren't a valid ConversionReview or are too large", async () => {
    const { post } = await start(widgets, { maxRequestBytes: 1_000 });
    const lists = [null, [null], [{}], [{ ...v1, metadata: 1 }]];
    for (const body of ["{", "null", '{"kind":"AdmissionReview"}', ...lists.map((list) => toReview("v2", list))]) {
      expect((await post(body)).status, body).to.equal(400);
    }
    expect((await post(" ".repeat(1_001))).status).to.equal(413);
  });

  it("requires a client certificate only for reviews, because API servers send none for conversions", async () => {
    const ca = (await start()).ca.toString();
    const { post, call } = await start(widgets, { clientCertificates: { ca } });
    const body = toReview("v2", [v1]);
    expect((await post(body)).status).to.equal(200);
    expect((await call("/validate/pods.example.com", { method: "POST", body })).status).to.equal(403);
  });

  it("counts reviews and objects, without labels that a client chooses", async () => {
    const { convert, server } = await start();
    await convert("v2", [v1, v1]);
    await convert("v2", [v1]);
    await convert("chosen", [v1]);
    await convert("chosen", []);
    const text = await (await fetch(`http://127.0.0.1:${server.metricsPort}/metrics`)).text();
    expect(text).to.contain(`gatewright_converted_objects_total{crd="${CRD_NAME}",version="v2"} 3`);
    expect(text).to.contain(`gatewright_conversion_duration_seconds_count{crd="${CRD_NAME}",result="failure"} 1`);
    expect(text).not.to.contain("chosen");
  });

  const issues: [string, unknown[], string][] = [
    ["a version in the resource", [{ ...widgets, resource: `${GROUP}/v1/widgets` }], "/conversions/0/resource"],
    ["a built-in resource", [{ ...widgets, resource: "networking.k8s.io/ingresses" }], "/conversions/0/resource"],
    ["functions for the hub", [{ ...widgets, hub: "v1" }], "/conversions/0/versions/v1"],
    ["a missing function", [{ ...widgets, versions: { v1: { toHub() {} } } }], "/conversions/0/versions/v1"],
    ["two conversions of one resource", [widgets, widgets], "/conversions/1/resource"],
  ];
  for (const [title, conversions, pointer] of issues) {
    it(`does not start with ${title}`, async () => {
      const error = await start(widgets, { conversions: conversions as Conversion[] }).catch((thrown) => thrown);
      expect(error).to.be.instanceOf(ConfigurationError);
      expect((error as ConfigurationError).issues.map((issue) => issue.pointer)).to.deep.equal([pointer]);
    });
  }
});

function fail(message: string): never {
  throw new Error(message);
}
