import { join } from "node:path";
import { type ControlPlane, startControlPlane, startTestServer } from "@gatewright/testing/control-plane";
import { expect } from "chai";
import config from "../gatewright.config.ts";

const path = (version: string) => `/apis/backup.example.com/${version}/namespaces/default/backupplans`;

describe("the operator's webhooks on a real API server", () => {
  let plane: ControlPlane;
  before(async () => {
    plane = await startControlPlane({ controllerManager: false });
    await plane.kubectl(["apply", "-f", join(import.meta.dirname, "../crd.yaml")]);
    await startTestServer(plane, config);
  });
  after(() => plane?.stop());

  const create = (version: string, name: string, spec: object | undefined) => {
    const body = { apiVersion: `backup.example.com/${version}`, kind: "BackupPlan", metadata: { name }, spec };
    return plane.request(path(version), { body });
  };
  const patch = (target: string, body: object | string) =>
    plane.request(target, { method: "PATCH", contentType: "application/merge-patch+json", body });
  async function apply(manager: string, version: string, name: string, spec: object) {
    const { status, text, body } = await plane.request(`${path(version)}/${name}?fieldManager=${manager}`, {
      method: "PATCH",
      contentType: "application/apply-patch+yaml",
      body: { apiVersion: `backup.example.com/${version}`, kind: "BackupPlan", metadata: { name }, spec },
    });
    expect(status, text).to.be.oneOf([200, 201]);
    return body;
  }

  it("sets the default in v1, and lists the plan in v2", async () => {
    const { body } = await create("v1", "old", { claimName: "a", everyHours: 12 });
    expect(body.spec).to.deep.equal({ claimName: "a", everyHours: 12, keep: 14 });
    const { items } = (await plane.request(`${path("v2")}?fieldSelector=metadata.name=old`)).body;
    expect(items[0].spec).to.deep.equal({ claimName: "a", schedule: { everyHours: 12 }, keep: 14 });
  });

  it("keeps the time zone when a client of v1 changes the plan", async () => {
    await create("v2", "zoned", { claimName: "a", schedule: { everyHours: 24, timeZone: "Asia/Tokyo" } });
    await patch(`${path("v1")}/zoned`, { spec: { everyHours: 6 } });
    const { body } = await plane.request(`${path("v2")}/zoned`);
    expect(body.spec.schedule).to.deep.equal({ everyHours: 6, timeZone: "Asia/Tokyo" });
    expect(body.metadata).not.to.have.property("annotations");
  });

  it("preserves the precision of 64-bit integers in the status", async () => {
    await create("v2", "large", { claimName: "a", schedule: { everyHours: 1 } });
    await patch(`${path("v2")}/large/status`, '{"status":{"copiedBytes":9007199254740993}}');
    expect((await plane.request(`${path("v2")}/large`)).text).to.contain('"copiedBytes":9007199254740993');
  });

  it("denies an unknown time zone, and a change of claimName in v1", async () => {
    const unknown = await create("v2", "mars", { claimName: "a", schedule: { everyHours: 1, timeZone: "Mars" } });
    expect(unknown.body).to.include({ reason: "Invalid" });
    expect(unknown.body.message).to.contain("must be a time zone");
    await create("v1", "fixed", { claimName: "a", everyHours: 1 });
    const changed = await patch(`${path("v1")}/fixed`, { spec: { claimName: "b" } });
    expect(changed.body.message).to.contain("cannot be changed");
  });

  it("server-side applies a plan in v1 and v2, and drops the time zone when its manager returns to v1", async () => {
    // The manager owns all of the spec, so the API server converts the plan without a spec.
    await apply("ci", "v1", "moved", { claimName: "a", everyHours: 12, keep: 3 });
    const spec = { claimName: "a", keep: 3, schedule: { everyHours: 12, timeZone: "Asia/Tokyo" } };
    expect((await apply("ci", "v2", "moved", spec)).spec).to.deep.equal(spec);
    await apply("ci", "v1", "moved", { claimName: "a", everyHours: 12, keep: 3 });
    const { body } = await plane.request(`${path("v2")}/moved`);
    expect(body.spec.schedule).to.deep.equal({ everyHours: 12 });
  });

  it("keeps the fields of each manager if they apply in different versions", async () => {
    await apply("old", "v1", "shared", { claimName: "a", everyHours: 12, keep: 3 });
    await apply("new", "v2", "shared", { schedule: { timeZone: "Asia/Tokyo" } });
    await apply("old", "v1", "shared", { claimName: "a", everyHours: 6, keep: 3 });
    const { body } = await plane.request(`${path("v2")}/shared`);
    expect(body.spec).to.deep.equal({ claimName: "a", keep: 3, schedule: { everyHours: 6, timeZone: "Asia/Tokyo" } });
  });

  it("does not take a time zone from the annotation without validation", async () => {
    await create("v2", "annotated", { claimName: "a", schedule: { everyHours: 1 } });
    const annotation = { metadata: { annotations: { "backup.example.com/time-zone": "Mars" } } };
    expect((await patch(`${path("v2")}/annotated`, annotation)).status).to.equal(200);
    await patch(`${path("v1")}/annotated/status`, annotation);
    const { body } = await plane.request(`${path("v2")}/annotated`);
    expect(body.spec.schedule).to.deep.equal({ everyHours: 1 });
    expect((await patch(`${path("v1")}/annotated`, annotation)).body.message).to.contain("must be a time zone");
  });

  const invalidSpecs: [version: string, spec: object | undefined, field: string][] = [
    ["v1", undefined, "spec"],
    ["v1", { claimName: "a" }, "spec.everyHours"],
    ["v1", { everyHours: 1 }, "spec.claimName"],
    ["v1", { claimName: "a", everyHours: 0 }, "spec.everyHours"],
    ["v1", { claimName: "a", everyHours: "daily" }, "spec.everyHours"],
    ["v2", undefined, "spec"],
    ["v2", { claimName: "a" }, "spec.schedule"],
    ["v2", { claimName: "a", schedule: "daily" }, "spec.schedule"],
    ["v2", { claimName: "a", schedule: { everyHours: 0 } }, "spec.schedule.everyHours"],
  ];
  for (const [version, spec, field] of invalidSpecs) {
    it(`shows the schema's error for the spec ${JSON.stringify(spec)} in ${version}`, async () => {
      const { status, text, body } = await create(version, "invalid", spec);
      expect(status, text).to.equal(422);
      expect(body.details.causes[0]).to.include({ field });
    });
  }
});
