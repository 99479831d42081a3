import { readFileSync, writeFileSync } from "node:fs";
import { join } from "node:path";
import { pathToFileURL } from "node:url";
import { type Conversion, createServer, definePlugin, type Server, type VersionConverter } from "@gatewright/core";
import { useControlPlane } from "@gatewright/test-helpers/shared-control-plane";
import { assertRoundTrip, convertObject } from "@gatewright/testing";
import { type ControlPlane, registerServer } from "@gatewright/testing/control-plane";
import { expect } from "chai";
import { after, before, describe, it } from "mocha";
import { findSnippets } from "../../../scripts/snippets.ts";

const page = readFileSync(new URL("../../../docs/conversion.md", import.meta.url), "utf8");
const snippets = findSnippets("conversion.md", page);

const path = (version: string) => `/apis/shop.example.com/${version}/namespaces/default/widgets`;
const widget = (version: string, name: string, spec: object) => ({
  apiVersion: `shop.example.com/${version}`,
  kind: "Widget",
  metadata: { name },
  spec,
});

function toVersion(name: string, field: string) {
  const spec = { type: "object", required: [field], properties: { [field]: { type: "integer" } } };
  const status = { type: "object", properties: { ready: { type: "boolean" } } };
  const openAPIV3Schema = { type: "object", required: ["spec"], properties: { spec, status } };
  return { name, served: true, storage: name === "v1", schema: { openAPIV3Schema } };
}

const getCode = (name: string) => snippets.find(({ code }) => code.startsWith(`// ${name}.ts`))?.code ?? "";

async function importConversion({ dir }: ControlPlane, name: string, code: string): Promise<Conversion> {
  const file = join(dir, `${name}.mts`);
  writeFileSync(file, code.replace("@gatewright/core", import.meta.resolve("@gatewright/core")));
  return (await import(pathToFileURL(file).href)).default;
}

describe("the conversion in docs/conversion.md", () => {
  let plane: ControlPlane;
  let server: Server;
  let conversion: Conversion;
  /** The specs that the API server has sent in v1. */
  const receivedSpecs: unknown[] = [];

  before(async () => {
    plane = await useControlPlane(import.meta.filename, { controllerManager: false });
    conversion = await importConversion(plane, "widgets", getCode("widgets"));
    const names = { kind: "Widget", plural: "widgets" };
    const versions = [toVersion("v1", "size"), toVersion("v2", "replicas")];
    await plane.request("/apis/apiextensions.k8s.io/v1/customresourcedefinitions", {
      body: {
        metadata: { name: "widgets.shop.example.com" },
        spec: { group: "shop.example.com", scope: "Namespaced", names, versions },
      },
    });
    await plane.kubectl(["wait", "--for=condition=Established", "crd/widgets.shop.example.com"]);
    const shutdown = { gracePeriodSeconds: 0 };
    const v1 = conversion.versions["v1"] as VersionConverter;
    const toHub: VersionConverter["toHub"] = (object) => {
      receivedSpecs.push(object.spec);
      return v1.toHub(object);
    };
    const conversions = [{ ...conversion, versions: { v1: { ...v1, toHub } } }];
    server = await createServer({ port: 0, log: "silent", shutdown, webhooks: {}, conversions });
    await registerServer(plane, server);
  });
  after(() => server?.close());

  async function applyInBothVersions(name: string): Promise<void> {
    for (const body of [widget("v1", name, { size: 3 }), widget("v2", name, { replicas: 5 })]) {
      const target = `/apis/${body.apiVersion}/namespaces/default/widgets/${name}?fieldManager=ci&force=true`;
      const contentType = "application/apply-patch+yaml";
      const { status, text } = await plane.request(target, { method: "PATCH", contentType, body });
      expect(status, text).to.be.oneOf([200, 201]);
    }
    expect((await plane.request(`${path("v1")}/${name}`)).body.spec).to.deep.equal({ size: 5 });
  }

  it("supports server-side apply in v1 and then in v2, which converts an object without a spec", async () => {
    await applyInBothVersions("a");
    expect(receivedSpecs).to.include(undefined);
  });

  it("supports server-side apply to another client's object, which converts a null spec", async () => {
    await plane.request(path("v1"), { body: widget("v1", "created", { size: 1 }) });
    await applyInBothVersions("created");
    // The first client still owns the spec, but none of its fields.
    expect(receivedSpecs).to.include(null);
  });

  it("keeps the status", async () => {
    await plane.request(path("v2"), { body: { ...widget("v2", "b", { replicas: 1 }), status: { ready: true } } });
    expect((await plane.request(`${path("v2")}/b`)).body.status).to.deep.equal({ ready: true });
  });

  it("passes the round trip, and fails with the page's message for a field that it does not convert", () => {
    const v1 = widget("v1", "a", { size: 3 });
    assertRoundTrip(conversion, [v1, widget("v2", "b", { replicas: 5 })]);
    const { code = "no message" } = snippets.find((snippet) => snippet.code.startsWith("the round trip of")) ?? {};
    expect(() => assertRoundTrip(conversion, [v1, widget("v2", "b", { replicas: 5, paused: true })])).to.throw(
      code.trim(),
    );
  });
});

describe("the conversion in docs/conversion.md that changes the type of a field", () => {
  /** The group of the page's conversion, and that of a copy without its errors. */
  const [CHECKED, UNCHECKED] = ["shop.example.com", "unchecked.example.com"];
  const conversions = new Map<string, Conversion>();
  let plane: ControlPlane;
  let server: Server;

  const tasks = (group: string, version: string) => `/apis/${group}/${version}/namespaces/default/tasks`;
  const task = (group: string, version: string, schedule: unknown, name = "a") => ({
    apiVersion: `${group}/${version}`,
    kind: "Task",
    metadata: { name },
    spec: { schedule },
  });
  const create = (group: string, version: string, schedule: unknown, name?: string) =>
    plane.request(tasks(group, version), { body: task(group, version, schedule, name) });
  const getStored = async (group: string, name: string) =>
    (await plane.request(`${tasks(group, "v1")}/${name}`)).body.spec?.schedule;

  before(async () => {
    plane = await useControlPlane(import.meta.filename, { controllerManager: false });
    const part = { type: "string", pattern: "^[^ ]+$" };
    const schedules = {
      v1: { type: "string", pattern: "^[^ ]+( [^ ]+){4}$" },
      v2: { type: "object", properties: { minute: part, hour: part } },
    };
    const versions = Object.entries(schedules).map(([name, schedule]) => {
      const openAPIV3Schema = { type: "object", properties: { spec: { type: "object", properties: { schedule } } } };
      return { name, served: true, storage: name === "v1", schema: { openAPIV3Schema } };
    });
    for (const group of [CHECKED, UNCHECKED]) {
      const code = getCode("tasks").replaceAll(CHECKED, group);
      conversions.set(
        group,
        await importConversion(plane, group, group === CHECKED ? code : code.replaceAll("throw ", "")),
      );
      const spec = { group, scope: "Namespaced", names: { kind: "Task", plural: "tasks" }, versions };
      await plane.request("/apis/apiextensions.k8s.io/v1/customresourcedefinitions", {
        body: { metadata: { name: `tasks.${group}` }, spec },
      });
      await plane.kubectl(["wait", "--for=condition=Established", `crd/tasks.${group}`]);
    }
    const defaults = definePlugin({
      name: "defaults",
      mutate: {
        on: { [`${CHECKED}/v1/tasks`]: ["CREATE"], [`${UNCHECKED}/v1/tasks`]: ["CREATE"] } as never,
        handle({ object }: { object: { metadata: { labels?: object } } }) {
          object.metadata.labels ??= { tier: "standard" };
        },
      } as never,
    });
    server = await createServer({
      port: 0,
      log: "silent",
      shutdown: { gracePeriodSeconds: 0 },
      webhooks: { "tasks.example.com": { plugins: [defaults()] } },
      conversions: [...conversions.values()],
    });
    await registerServer(plane, server);
  });
  after(() => server?.close());

  it("converts a valid schedule", async () => {
    await create(CHECKED, "v2", { minute: "0", hour: "3" }, "valid");
    expect(await getStored(CHECKED, "valid")).to.equal("0 3 * * *");
  });

  it("rejects a string in v2", async () => {
    expect((await create(CHECKED, "v2", "0 3 * * *")).text).to.include("spec.schedule must be an object in v2");
    expect(await getStored(CHECKED, "a")).to.equal(undefined);
  });

  it("throws on a value that the schema rejects, instead of completing or truncating it", () => {
    const convert = (from: string, schedule: unknown, to: string) => () =>
      convertObject(conversions.get(CHECKED) as Conversion, task(CHECKED, from, schedule), to);
    for (const schedule of ["@daily", "0 3", "0 0 3 * * *"]) expect(convert("v1", schedule, "v2")).to.throw("five");
  });

  it("would store an invented schedule without the type check", async () => {
    await create(UNCHECKED, "v2", "0 3 * * *");
    expect(await getStored(UNCHECKED, "a")).to.equal("* * * * *");
  });

  it("passes the round trip only with the type check", () => {
    const check = (group: string) => () =>
      assertRoundTrip(conversions.get(group) as Conversion, [
        task(group, "v1", "0 3 * * *"),
        task(group, "v2", { minute: "0", hour: "3" }),
      ]);
    check(CHECKED)();
    expect(check(UNCHECKED)).to.throw('ignores it and sets spec.schedule to "* * * * *"');
  });
});
