import { execFileSync } from "node:child_process";
import { delimiter, dirname } from "node:path";
import { type AdmissionObject, builtinResources } from "@gatewright/core";
import { isEqualData } from "@gatewright/core/k8s";
import { findOrBuildControlPlane } from "@gatewright/test-helpers";
import { expect } from "chai";
import { after, before, describe, it } from "mocha";
import { container, SAMPLES } from "../../test/sample-objects.ts";
import { inferResource } from "../admission/resources.ts";
import { waitUntil } from "../binaries/wait-until.ts";
import { REJECTED_FIELDS } from "../bypasses/containers.ts";
import type { ControlPlane } from "../control-plane/control-plane.ts";
import { startControlPlane } from "../control-plane/start-control-plane.ts";
import { applyChanges, type Change, formatPath, getAt, setAt } from "./changes.ts";
import { toCollectionPath, toUpdateCommand } from "./commands.ts";
import { FIELDS, type Writer } from "./fields.ts";
import { listOmissions } from "./omissions.ts";

const WRITERS: readonly Writer[] = ["update", "scale", "resize", "ephemeralcontainers", "status", "finalize"];

const toPath = (fieldPath: string) => fieldPath.split(".").map((key) => (key === "*" ? 0 : key));

function toChanges(fieldPath: string, value: unknown): Change[] {
  const values: [string, unknown][] = value instanceof Map ? [...value] : [[fieldPath, value]];
  return values.map(([path, member]) => ({ path: toPath(path), value: member }));
}

function locate({ apiVersion = "", kind = "" }: AdmissionObject) {
  const { namespaced, ...resource } = inferResource(apiVersion, kind);
  const collection = toCollectionPath(resource, namespaced === false ? undefined : "default");
  return { resource, collection, url: `${collection}/sample` };
}

describe("PluginTester's model of Kubernetes, compared with a real API server", () => {
  let plane: ControlPlane;
  let bin: string;
  const read = async (url: string) => JSON.parse((await plane.request(url)).text) as AdmissionObject;
  const tryCreate = (object: AdmissionObject) =>
    plane.request(`${locate(object).collection}?dryRun=All`, { body: setAt(object, ["metadata", "name"], "other") });

  before(async () => {
    const binaries = await findOrBuildControlPlane();
    bin = dirname(binaries.kubectl);
    plane = await startControlPlane({ binaries, controllerManager: false });
    const schema = { openAPIV3Schema: { type: "object", "x-kubernetes-preserve-unknown-fields": true } };
    const versions = [{ name: "v1", served: true, storage: true, schema, subresources: { status: {} } }];
    const spec = { group: "example.com", scope: "Namespaced", names: { kind: "Widget", plural: "widgets" }, versions };
    const body = { metadata: { name: "widgets.example.com" }, spec };
    await plane.request("/apis/apiextensions.k8s.io/v1/customresourcedefinitions", { body });
    await plane.kubectl(["wait", "--for=condition=Established", "crd/widgets.example.com"]);
    for (const { object } of Object.values(SAMPLES)) {
      const { status, text } = await plane.request(locate(object).collection, { body: object });
      expect(status, text).to.equal(201);
    }
  });
  after(() => plane?.stop());

  /** Returns whether a dry run through a writer changes the first of the fields. */
  async function canChange(object: AdmissionObject, changes: Change[], writer: Writer): Promise<boolean> {
    const url = locate(object).url + (writer === "update" ? "" : `/${writer}`);
    const stored = await read(writer === "scale" ? url : locate(object).url);
    const { status, text } = await plane.request(`${url}?dryRun=All`, {
      method: "PUT",
      body: applyChanges(stored, changes),
    });
    const path = changes[0]?.path ?? [];
    // The response for a Scale is made from the workload.
    return status === 200 && !isEqualData(getAt(JSON.parse(text), path) ?? null, getAt(stored, path) ?? null);
  }

  for (const [key, writersByPath] of Object.entries(FIELDS)) {
    it(`knows which requests can change each field of ${key}`, async () => {
      const { object, changes } = SAMPLES[key] ?? expect.fail("add a sample");
      const { group, resource } = locate(object).resource;
      const known = builtinResources.find((builtin) => builtin.group === group && builtin.resource === resource);
      const candidates = WRITERS.filter((writer) =>
        ["update", ...(known?.subresources ?? ["status"])].includes(writer),
      );
      const hasResize = Number(plane.version.split(".")[1]) >= 33;
      const actual: Record<string, Writer[]> = {};
      const expected: typeof actual = {};
      for (const [fieldPath, writers] of Object.entries({ ...FIELDS["*"], ...writersByPath })) {
        // `sometimes` makes no claim that a request could check.
        if (writers === "sometimes") continue;
        expect(changes, "add a change to the sample").to.have.property(fieldPath);
        const changed = toChanges(fieldPath, changes[fieldPath]);
        if (writers.length === 0 && !fieldPath.includes("clusterIP")) {
          const { status, text } = await tryCreate(applyChanges(object, changed));
          expect(status, `the new value must be valid: ${text}`).to.equal(201);
        }
        const possible: Writer[] = [];
        for (const writer of candidates) if (await canChange(object, changed, writer)) possible.push(writer);
        actual[fieldPath] = possible;
        expected[fieldPath] = writers.filter((writer) => hasResize || writer !== "resize");
      }
      expect(actual).to.deep.equal(expected);
    });
  }

  it("knows the fields that each list of containers rejects", async () => {
    const pod = await read("/api/v1/namespaces/default/pods/sample");
    const { name: _, ...fields } = container;
    for (const [list, rejected] of Object.entries(REJECTED_FIELDS)) {
      const actual = [];
      for (const [field, value] of Object.entries({ ...fields, ports: [{ containerPort: 81 }] })) {
        const added = [{ name: "added", image: "a:1", [field]: value }];
        const { status } =
          list === "ephemeralContainers"
            ? await plane.request("/api/v1/namespaces/default/pods/sample/ephemeralcontainers?dryRun=All", {
                method: "PUT",
                body: setAt(pod, ["spec", list], added),
              })
            : await tryCreate(setAt(SAMPLES["/pods"]?.object ?? {}, ["spec", list], added));
        if (status >= 400) actual.push(field);
      }
      // Whether these two are rejected depends on the version.
      const isStable = (field: string) => field !== "restartPolicy" && field !== "resizePolicy";
      expect(actual.filter(isStable), list).to.have.members(rejected.filter(isStable));
    }
  });

  it("can grow a bound claim whose StorageClass allows that, but not shrink it", async () => {
    const storageClass = { metadata: { name: "expandable" }, provisioner: "example.com/a", allowVolumeExpansion: true };
    await plane.request("/apis/storage.k8s.io/v1/storageclasses", { body: storageClass });
    const collection = "/api/v1/namespaces/default/persistentvolumeclaims";
    const toResources = (storage: string) => ({ requests: { storage } });
    const spec = { storageClassName: "expandable", accessModes: ["ReadWriteOnce"], resources: toResources("5Gi") };
    await plane.request(collection, { body: { metadata: { name: "data" }, spec } });
    const patch = async (body: object, ...flags: string[]) =>
      (await plane.kubectl(["patch", "pvc/data", "--type=merge", "-p", JSON.stringify(body), ...flags])).exitCode === 0;
    const resize = (size: string) => patch({ spec: { resources: toResources(size) } }, "--dry-run=server");
    expect(await resize("50Gi"), "unbound").to.equal(false);
    await patch({ status: { phase: "Bound", capacity: { storage: "5Gi" } } }, "--subresource=status");
    // The API server finds the StorageClass in a cache.
    await waitUntil(() => resize("50Gi"), { what: "the growth" });
    expect(await resize("1Gi"), "shrinking").to.equal(false);
  });

  it("marks an object without a field as valid only if the API server accepts it", async () => {
    const omissions = Object.values(SAMPLES).flatMap(({ object }) =>
      listOmissions(object).filter(({ isValid }) => isValid),
    );
    expect(omissions).to.have.length.above(150);
    const rejected = [];
    for (const { path, object } of omissions) {
      const { status, text } = await tryCreate(object);
      if (status !== 201) rejected.push(`${object.kind} without ${formatPath(path)}: ${text}`);
    }
    expect(rejected).to.deep.equal([]);
  });

  it("generates kubectl commands that make the intended changes", async () => {
    const env = {
      ...process.env,
      PATH: bin + delimiter + process.env["PATH"],
      KUBECONFIG: plane.kubeconfig,
      HOME: plane.dir,
    };
    for (const [key, fieldPath, value, subResource] of [
      ["*", "metadata.labels", { app: "web" }],
      ["/namespaces", "metadata.labels.tier", undefined, "finalize"],
      ["/namespaces", "metadata.annotations.a", "it's", "status"],
      ["/services", "spec.externalIPs", ["192.0.2.1"]],
      ["apps/deployments", "spec.template.spec.containers.*.args", ["a"]],
      ["apps/deployments", "spec.template.spec.containers.*.securityContext.privileged", true],
      ["batch/cronjobs", "spec.jobTemplate.spec.template.spec.containers.*.image", "a:3"],
      ["apps/statefulsets", "spec.replicas", 0, "scale"],
    ] as const) {
      const { resource, url } = locate(SAMPLES[key]?.object ?? {});
      const stored = await read(url);
      const command = toUpdateCommand(resource, stored, setAt(stored, toPath(fieldPath), value), subResource);
      execFileSync("bash", ["-c", command], { env });
      expect(getAt(await read(url), toPath(fieldPath)), fieldPath).to.deep.equal(value);
    }
  });
});
