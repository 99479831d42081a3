import { definePlugin } from "@gatewright/core";
import { type ApiRequest, waitUntil } from "@gatewright/testing/control-plane";
import { expect } from "chai";
import { before, describe, it } from "mocha";
import { useTestBed } from "./test-fixture.ts";

const FINALIZER = "example.com/protected";
const asEditor = { headers: { "Impersonate-User": "editor" } };

const nest = (levels: number) => `${'{"f:a":'.repeat(levels)}{}${"}".repeat(levels)}`;
const repeat = (item: string, count: number) => `{"f:a":[${Array<string>(count).fill(item).join()}]}`;

const managedFields = [
  { manager: "padding", operation: "Update", apiVersion: "v1", fieldsType: "FieldsV1", fieldsV1: "PADDING" },
];

/** Serializes an object that has `managedFields`, with this JSON text as their `fieldsV1`. */
const pad = (object: object, padding: string) => JSON.stringify(object).replace('"PADDING"', padding);

const protectFinalizer = definePlugin({
  name: "protect-finalizer",
  validate: {
    on: { "v1/configmaps": ["UPDATE", "DELETE"] },
    handle({ object, oldObject }, { deny }) {
      if (object === null || !oldObject.metadata.finalizers?.includes(FINALIZER)) return;
      if (!object.metadata.finalizers?.includes(FINALIZER)) deny("the finalizer is protected");
    },
  },
});

const protectSecrets = definePlugin({
  name: "protect-secrets",
  validate: {
    on: { "v1/secrets": ["DELETE"] },
    handle({ oldObject }, { deny }) {
      if (oldObject.type === "example.com/key") deny("keys are protected");
    },
  },
});

const allow = (resource: string, ...operations: ("UPDATE" | "DELETE")[]) =>
  definePlugin({ name: "allow", validate: { on: () => ({ [resource]: operations }), handle() {} } })();

describe("an object that a user with the role edit has padded", () => {
  const bed = useTestBed();
  const getPath = (resource: string) =>
    `${resource.startsWith("jobs") ? "/apis/batch/v1" : "/api/v1"}/namespaces/${bed.namespace}/${resource}`;

  /** Sends a request, checks its status, and returns the text of the response. */
  async function expectStatus(expected: number, resource: string, request: ApiRequest = {}): Promise<string> {
    const { status, text } = await bed.plane.request(getPath(resource), request);
    expect(status, text.slice(0, 500)).to.equal(expected);
    return text;
  }

  before(async () => {
    await bed.kubectl(["create", "rolebinding", "editor", "--clusterrole=edit", "--user=editor"]);
    await waitUntil(async () => (await bed.plane.request(getPath("secrets"), asEditor)).status === 200, {
      what: "the role edit is aggregated",
    });
  });

  it("keeps a protected finalizer", async () => {
    await bed.serve([protectFinalizer()], { failurePolicy: "Ignore" });
    await expectStatus(201, "configmaps", { body: { metadata: { name: "final", finalizers: [FINALIZER] } } });
    const body = pad({ metadata: { finalizers: null, managedFields } }, nest(1_001));
    const text = await expectStatus(403, "configmaps/final", { ...asEditor, method: "PATCH", body });
    expect(text).to.include("too complex to review");
  });

  for (const levels of [1_001, 9_900]) {
    it(`stays protected from deletion with ${levels} levels`, async () => {
      await bed.serve([protectSecrets()], { failurePolicy: "Ignore" });
      const name = `key-${levels}`;
      const body = pad({ metadata: { name, managedFields }, type: "example.com/key" }, nest(levels));
      expect(await expectStatus(201, "secrets", { ...asEditor, body })).to.include(nest(levels));
      const text = await expectStatus(403, `secrets/${name}`, { ...asEditor, method: "DELETE" });
      expect(text).to.include("keys are protected");
    });
  }

  it("can be repaired as docs/limits.md describes", async () => {
    await bed.serve([protectFinalizer()]);
    const body = pad({ metadata: { name: "deep", managedFields } }, nest(9_900));
    await expectStatus(201, "configmaps", { ...asEditor, body });
    const change = { method: "PATCH", body: { data: { a: "b" } } };
    await expectStatus(403, "configmaps/deep", change);
    await bed.kubectl(["patch", "configmap", "deep", "--type=merge", "-p", '{"metadata":{"managedFields":[{}]}}']);
    await expectStatus(200, "configmaps/deep", change);
  });

  const container = { name: "a", image: "a:1" };
  const podSpec = { restartPolicy: "Never", containers: [container] };

  it("doesn't block a drain if it's a Job's Pod at the limit for updates", async () => {
    await bed.serve([allow("v1/pods", "UPDATE")]);
    const spec = { ...podSpec, containers: [{ ...container, args: Array<string>(392_000).fill("") }] };
    const job = { metadata: { name: "full" }, spec: { backoffLimit: 0, template: { spec } } };
    await expectStatus(201, "jobs", { ...asEditor, body: job });
    const findName = async () => (await bed.plane.request(getPath("pods"))).body.items[0]?.metadata.name;
    await waitUntil(async () => (await findName()) !== undefined, { what: "the Job has a Pod" });
    const name = await findName();
    const pod = getPath(`pods/${name}`);

    // Add as many tolerations as the limit allows.
    const addition = { op: "add", path: "/spec/tolerations/-", value: { operator: "Exists" } };
    const statuses = new Set<number>();
    for (let count = 512; count >= 1; count /= 2) {
      const body = Array.from({ length: count }, () => addition);
      const patch = { ...asEditor, method: "PATCH", contentType: "application/json-patch+json", body };
      statuses.add((await bed.plane.request(pod, patch)).status);
    }
    expect([...statuses]).to.have.members([200, 403]);

    const eviction = { apiVersion: "policy/v1", kind: "Eviction", metadata: { name } };
    await expectStatus(201, `pods/${name}/eviction`, { body: eviction });
    await waitUntil(async () => (await bed.plane.request(pod)).status === 404, { what: "the Pod is gone" });
  });

  for (const [number, count, operations] of [
    ["1e+21", 135_000, ["UPDATE", "DELETE"]],
    ["1e16", 263_000, ["DELETE"]],
  ] as const) {
    it(`can be finalized and deleted with ${count} times ${number} in an immutable template`, async () => {
      await bed.serve([allow("batch/v1/jobs", ...operations)]);
      const name = `numbers-${count}`;
      const template = { metadata: { managedFields }, spec: podSpec };
      const finalizers = operations.length > 1 ? [FINALIZER] : [];
      const job = { metadata: { name, finalizers }, spec: { suspend: true, template } };
      await expectStatus(201, "jobs", { ...asEditor, body: pad(job, repeat(number, count)) });
      await expectStatus(200, `jobs/${name}?propagationPolicy=Background`, { method: "DELETE" });
      if (finalizers.length > 0) {
        await expectStatus(200, `jobs/${name}`, { method: "PATCH", body: { metadata: { finalizers: null } } });
      }
      await expectStatus(404, `jobs/${name}`);
    });
  }
});
