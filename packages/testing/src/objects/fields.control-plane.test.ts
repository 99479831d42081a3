import { execFileSync } from "node:child_process";
import { delimiter, dirname } from "node:path";
import { type AdmissionObject, builtinResources } from "@gatewright/core";
import { getPath, isEqualData } from "@gatewright/core/k8s";
import { findOrBuildControlPlane } from "@gatewright/test-helpers";
import { expect } from "chai";
import { after, before, describe, it } from "mocha";
import { FIXED_JOB_CHANGES, JOB_STATES, job, SUSPENDED_JOB_CHANGES } from "../../test/jobs.ts";
import { container, SAMPLES } from "../../test/sample-objects.ts";
import { inferResource } from "../admission/resources.ts";
import { waitUntil } from "../binaries/wait-until.ts";
import { REJECTED_FIELDS } from "../bypasses/containers.ts";
import type { ControlPlane } from "../control-plane/control-plane.ts";
import { startControlPlane } from "../control-plane/start-control-plane.ts";
import { applyChanges, type Change, formatPath, setAt } from "./changes.ts";
import { toCollectionPath, toUpdateCommand } from "./commands.ts";
import { FIELDS, type Writer } from "./fields.ts";
import { listOmissions } from "./omissions.ts";
import { isValidUpdate } from "./validation.ts";

const WRITERS: readonly Writer[] = ["update", "scale", "resize", "ephemeralcontainers", "status", "finalize"];

/** The minor version of Kubernetes since which `resize` can change each field. */
const RESIZABLE_SINCE: Readonly<Record<string, number>> = {
  "spec.containers.*.resources": 33,
  "spec.initContainers.*.resources": 36,
  "spec.resources": 36,
  "spec.volumes.*.emptyDir.sizeLimit": 38,
};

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
  const getMinorVersion = () => Number(plane.version.split(".")[1]);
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

  function runCommand(command: string): void {
    const env = {
      ...process.env,
      PATH: bin + delimiter + process.env["PATH"],
      KUBECONFIG: plane.kubeconfig,
      HOME: plane.dir,
    };
    execFileSync("bash", ["-c", command], { env });
  }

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
    return status === 200 && !isEqualData(getPath(JSON.parse(text), ...path) ?? null, getPath(stored, ...path) ?? null);
  }

  for (const [key, writersByPath] of Object.entries(FIELDS)) {
    it(`knows which requests can change each field of ${key}`, async () => {
      const { object, changes } = SAMPLES[key] ?? expect.fail("add a sample");
      const { group, resource } = locate(object).resource;
      const known = builtinResources.find((builtin) => builtin.group === group && builtin.resource === resource);
      const candidates = WRITERS.filter((writer) =>
        ["update", ...(known?.subresources ?? ["status"])].includes(writer),
      );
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
        const hasResize = getMinorVersion() >= (RESIZABLE_SINCE[fieldPath] ?? 0);
        expected[fieldPath] = writers.filter((writer) => hasResize || writer !== "resize");
      }
      expect(actual).to.deep.equal(expected);
    });
  }

  // `suspended-jobs.test.ts` expects the same of the tester.
  for (const [index, { name, suspend, status, isMutable }] of JOB_STATES.entries()) {
    it(`knows which fields of the template can change in a Job that ${name}`, async function () {
      if (getMinorVersion() < 36) this.skip();
      const { collection } = locate(job());
      const url = `${collection}/job-${index}`;
      await plane.request(collection, { body: setAt(job({ suspend }), ["metadata", "name"], `job-${index}`) });
      const written = await plane.request(`${url}/status`, { method: "PUT", body: { ...(await read(url)), status } });
      expect(written.status, written.text).to.equal(200);
      const accepted = [];
      for (const [field, change] of Object.entries({ ...SUSPENDED_JOB_CHANGES, ...FIXED_JOB_CHANGES })) {
        const body = await read(url);
        change(getPath(body, "spec", "template"));
        const response = await plane.request(`${url}?dryRun=All`, { method: "PUT", body });
        if (response.status === 200) accepted.push(field);
        else expect(response.text, field).to.include("field is immutable");
      }
      expect(accepted).to.deep.equal(isMutable ? Object.keys(SUSPENDED_JOB_CHANGES) : []);
    });
  }

  it("knows which resizes of init containers and Pod-level resources are valid", async function () {
    if (getMinorVersion() < 36) this.skip();
    const guaranteed = (cpu: string) => ({ requests: { cpu, memory: "1Gi" }, limits: { cpu, memory: "1Gi" } });
    const hugePages = (size: string) => ({ requests: { cpu: "1" }, limits: { "hugepages-2Mi": size } });
    const resizes: Record<string, [from: object | undefined, to: object, isValid: boolean]> = {
      raise: [guaranteed("1"), guaranteed("2"), true],
      lower: [{ requests: { cpu: "2" } }, { requests: { cpu: "1" } }, true],
      "add-to-best-effort": [undefined, { requests: { cpu: "1" } }, false],
      remove: [{ requests: { cpu: "1", memory: "1Gi" } }, { requests: { cpu: "1" } }, false],
      "huge-pages": [hugePages("2Mi"), hugePages("4Mi"), false],
    };
    const spec = { containers: [{ name: "app", image: "a:1" }], initContainers: [{ name: "init", image: "a:1" }] };
    const places = { init: "spec.initContainers.*.resources", pod: "spec.resources" };
    for (const [place, fieldPath] of Object.entries(places)) {
      for (const [resize, [from, to, isValid]] of Object.entries(resizes)) {
        const name = `${place}-${resize}`;
        const pod = setAt({ apiVersion: "v1", kind: "Pod", metadata: { name }, spec }, toPath(fieldPath), from);
        const { resource, collection } = locate(pod);
        const created = await plane.request(collection, { body: pod });
        expect(created.status, created.text).to.equal(201);
        const stored = await read(`${collection}/${name}`);
        const body = setAt(stored, toPath(fieldPath), to);
        const { status, text } = await plane.request(`${collection}/${name}/resize?dryRun=All`, {
          method: "PUT",
          body,
        });
        expect([status === 200, isValidUpdate(stored, body)], `${name}: ${text}`).to.deep.equal([isValid, isValid]);
        if (!isValid) continue;
        runCommand(toUpdateCommand(resource, stored, body, "resize"));
        expect(getPath(await read(`${collection}/${name}`), ...toPath(fieldPath)), name).to.deep.equal(to);
      }
    }
  });

  it("knows that a container can exceed the Pod-level limit only if the same resize raises it", async function () {
    if (getMinorVersion() < 36) this.skip();
    const toResources = (cpu: string) => ({ requests: { cpu: "1" }, limits: { cpu } });
    const spec = {
      resources: toResources("2"),
      containers: [{ name: "app", image: "a:1", resources: toResources("2") }],
    };
    const pod = { apiVersion: "v1", kind: "Pod", metadata: { name: "limited" }, spec };
    const { resource, collection } = locate(pod);
    const url = `${collection}/limited`;
    await plane.request(collection, { body: pod });
    const stored = await read(url);
    const alone = setAt(stored, toPath("spec.containers.*.resources"), toResources("4"));
    const together = setAt(alone, toPath("spec.resources"), toResources("4"));
    expect([alone, together].map((resized) => isValidUpdate(stored, resized))).to.deep.equal([false, true]);
    expect(await plane.request(`${url}/resize`, { method: "PUT", body: alone })).to.include({ status: 422 });
    runCommand(toUpdateCommand(resource, stored, together, "resize"));
    expect(getPath(await read(url), "spec")).to.deep.equal(getPath(together, "spec"));
  });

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
      runCommand(command);
      expect(getPath(await read(url), ...toPath(fieldPath)), fieldPath).to.deep.equal(value);
    }
  });
});
