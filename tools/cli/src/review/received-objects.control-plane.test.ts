import { type AdmissionRequest, builtinResources, type KubernetesObject } from "@gatewright/core";
import { createRequest, getPlural, isExempt, KUBERNETES_VERSION } from "@gatewright/core/k8s";
import { ALLOWED, type Reviewer } from "@gatewright/core/review";
import { applyDefaults, asKubernetesObject, createAdmissionChain, indexClusterObjects } from "@gatewright/simulator";
import { createGivenCluster } from "@gatewright/simulator/cluster";
import { createSubjects, type Subject } from "@gatewright/simulator/manifests";
import { findOrBuildControlPlane } from "@gatewright/test-helpers";
import { type ControlPlane, startControlPlane, waitUntil } from "@gatewright/testing/control-plane";
import { expect } from "chai";
import jsonPatch from "fast-json-patch";
import { after, before, describe, it } from "mocha";
import { readServedApi, type Schema } from "../../scripts/kubernetes-types/openapi.ts";
import { appliedObjects } from "../../test/review/applied-objects.ts";
import { type RequestRecorder, recordRequests } from "../../test/review/record-requests.ts";
import { definition, rewrittenObjects } from "../../test/review/rewritten-objects.ts";
import { statusSamples } from "../../test/review/status-samples.ts";

const rules = [{ apiGroups: ["*"], apiVersions: ["*"], resources: ["*/*"], operations: ["*"] }];
const configurations = [
  {
    apiVersion: "admissionregistration.k8s.io/v1",
    kind: "ValidatingWebhookConfiguration",
    metadata: { name: "all" },
    webhooks: [{ name: "all", rules }],
  },
];

/** Returns the object that a validator gets from `gatewright review`. */
async function simulate(
  object: KubernetesObject,
  stored: object[] = [],
  others: object[] = [],
): Promise<KubernetesObject> {
  const given = [definition, ...stored].map((item) => ({ object: item }));
  const cluster = createGivenCluster("gatewright", "default");
  const manifests = [object, ...others].map((item) => ({ object: item }));
  const [subject] = createSubjects({ objects: manifests, given, namespace: "default" }, cluster, configurations);
  return receive((subject as Subject).request, given);
}

async function receive(request: AdmissionRequest, given: { object: object }[] = []): Promise<KubernetesObject> {
  const validator = {
    endpoint: { phase: "validate", name: "all" },
    review: async () => ALLOWED,
  } as unknown as Reviewer;
  const objects = indexClusterObjects({ objects: given, complete: false });
  const { calls } = await createAdmissionChain(configurations, [validator])(request, { objects });
  return calls[0]?.request.object as unknown as KubernetesObject;
}

/** Replaces random values and times. */
function toComparable(object: KubernetesObject): object {
  const json = JSON.stringify(object, (key, value) => (key === "managedFields" ? undefined : value));
  return JSON.parse(
    json
      .replaceAll(/[\da-f]{8}-[\da-f-]{27}/g, "uid")
      .replaceAll(/20[2-9]\d-[\d-]+T[\d:]+Z/g, "now")
      .replaceAll(/kube-api-access-\w+/g, "token"),
  );
}

function listDifferences(simulated: KubernetesObject, real: KubernetesObject): string {
  const differences = jsonPatch.compare(toComparable(simulated), toComparable(real));
  return differences.map((difference) => JSON.stringify(difference)).join("\n");
}

describe("the objects that webhooks get from the simulator, compared with a real API server", () => {
  let plane: ControlPlane;
  before(async () => {
    plane = await startControlPlane({ binaries: await findOrBuildControlPlane() });
    await plane.request("/api/v1/namespaces/default/serviceaccounts", { body: { metadata: { name: "default" } } });
    await plane.request("/apis/apiextensions.k8s.io/v1/customresourcedefinitions", { body: definition });
    const path = "/apis/example.com/v1";
    await waitUntil(async () => (await plane.request(path)).status === 200, { what: path });
  });
  after(() => plane?.stop());

  describe("a validator", () => {
    let recorder: RequestRecorder;
    before(async () => {
      recorder = await recordRequests(plane, "validate");
    });
    after(() => recorder?.close());

    for (const [title, object] of Object.entries(rewrittenObjects)) {
      it(`gets the same object for ${title}`, async () => {
        expect(listDifferences(await simulate(object), await recorder.receive(object))).to.equal("");
      });
    }

    it("gets the stored status and the next generation if a manifest updates an object", async () => {
      const path = "/apis/example.com/v1/namespaces/default/widgets";
      const widget = { apiVersion: "example.com/v1", kind: "Widget", metadata: { name: "stored" } };
      const { body: created } = await plane.request(path, { body: widget });
      const put = async (name: string, body: object) =>
        (await plane.request(`${path}/${name}`, { method: "PUT", body })).body;
      const stored = await put("stored/status", { ...created, status: { phase: "Old" } });
      for (const spec of [undefined, { size: "large" }]) {
        const changed = { ...stored, ...(spec && { spec }), status: { phase: "New" } };
        const real = await put("stored?dryRun=All", changed);
        expect(listDifferences(await simulate(changed, [stored]), real)).to.equal("");
      }
    });
  });

  describe("an update of an object that another client has changed", () => {
    for (const [title, { created, patch, applied, command = "apply" }] of Object.entries(appliedObjects)) {
      it(`is the same as with kubectl apply for ${title}`, async () => {
        const kubectl = async (input: object, ...args: string[]) => {
          const { exitCode, stdout, stderr } = await plane.kubectl([...args, "-f", "-", "-o", "json"], { input });
          expect(exitCode, stderr).to.equal(0);
          return JSON.parse(stdout);
        };
        await kubectl(created, command);
        const stored = await kubectl(created, "patch", "--type=json", "-p", JSON.stringify(patch));
        const real = await kubectl(applied, "apply", "--dry-run=server");
        const options = { objects: [{ object: applied }], given: [{ object: stored }], namespace: "default" };
        const [subject] = createSubjects(options, createGivenCluster("gatewright", "default"), configurations);
        const { spec, metadata } = (subject as Subject).request.object as typeof real;
        expect([spec, metadata.finalizers]).to.deep.equal([real.spec, real.metadata.finalizers]);
      });
    }
  });

  describe("an update of a subresource", () => {
    const resources = builtinResources.filter(
      (served) => served.subresources.includes("status") && served.versions.includes("v1") && !isExempt(served),
    );

    it("has a sample for each stable resource with a status", () => {
      expect(statusSamples.map(({ kind }) => getPlural(kind))).to.include.members(
        resources.map(({ resource }) => resource),
      );
    });

    for (const sample of statusSamples) {
      const { apiVersion, kind } = sample;
      const {
        resource = "",
        namespaced,
        subresources = [],
      } = builtinResources.find((served) => served.resource === getPlural(kind)) ?? {};

      it(`keeps the same metadata of a ${kind}`, async () => {
        const collection = `${apiVersion === "v1" ? "/api" : "/apis"}/${apiVersion}/${namespaced ? "namespaces/default/" : ""}${resource}`;
        const created = await plane.request(collection, { body: sample });
        expect(created.status, created.text).to.equal(201);
        const ownerReferences = [{ apiVersion: "v1", kind: "Node", name: "a", uid: "1" }];
        const metadata = {
          labels: { new: "1" },
          annotations: { new: "1" },
          finalizers: ["example.com/new"],
          ownerReferences,
        };
        const listKept = (object: KubernetesObject) =>
          Object.keys(metadata).filter((field) =>
            /new|Node/.test(JSON.stringify(Reflect.get(object.metadata, field)) ?? ""),
          );
        for (const subResource of subresources.filter((name) =>
          /status|approval|finalize|resize|ephemeral/.test(name),
        )) {
          const path = `${collection}/${sample.metadata.name}`;
          const { body: oldObject } = await plane.request(path);
          const object = { ...oldObject, metadata: { ...oldObject.metadata, ...metadata, resourceVersion: undefined } };
          const real = await plane.request(`${path}/${subResource}?dryRun=All`, {
            method: subResource === "finalize" ? "PUT" : "PATCH",
            ...(subResource !== "finalize" && { contentType: "application/merge-patch+json" }),
            body: subResource === "finalize" ? object : { metadata },
          });
          expect(real.status, real.text).to.equal(200);
          const request = createRequest({
            operation: "UPDATE",
            resource: `${apiVersion}/${resource}/${subResource}`,
            object,
            oldObject,
            userInfo: {},
          });
          expect(listKept(await receive(request)), subResource).to.deep.equal(listKept(real.body));
        }
      });
    }
  });

  describe("a mutator", () => {
    let recorder: RequestRecorder;
    let schemas: ReadonlyMap<string, Schema>;
    before(async function () {
      // Other versions have other fields.
      if (!plane.version.startsWith(`v${KUBERNETES_VERSION}.`)) this.skip();
      ({ schemas } = await readServedApi(async (path) => JSON.parse((await plane.request(path)).text)));
      recorder = await recordRequests(plane);
    });
    after(() => recorder?.close());

    /** Returns a value that has all structs and lists of a schema. With `hasZeros`, all other fields are `""`, 0 or false. */
    function fill(schema: Schema, hasZeros: boolean): unknown {
      const target = (schema.$ref ?? schema.allOf?.[0]?.$ref)?.split("/").at(-1);
      if (target?.endsWith(".ObjectMeta")) return {};
      if (target !== undefined) return fill(schemas.get(target) ?? {}, hasZeros);
      if (schema.properties !== undefined) {
        const fields = Object.entries(schema.properties).map(([name, field]) => [name, fill(field, hasZeros)]);
        return { ...Object.fromEntries(fields), unknownField: 1 };
      }
      const element = schema.items && fill(schema.items, hasZeros);
      if (element !== undefined) return [element];
      if (!hasZeros || ("format" in schema && schema.format === "date-time")) return undefined;
      return { string: "", integer: 0, boolean: false, object: {} }[String(schema.type)];
    }

    const TYPES = [
      "core.v1.PodTemplate",
      "core.v1.Service",
      "core.v1.PersistentVolumeClaim",
      "core.v1.PersistentVolume",
      "core.v1.Secret",
      "core.v1.ServiceAccount",
      "apps.v1.Deployment",
      "apps.v1.StatefulSet",
      "apps.v1.DaemonSet",
      "batch.v1.Job",
      "batch.v1.CronJob",
      "networking.v1.Ingress",
      "networking.v1.NetworkPolicy",
      "policy.v1.PodDisruptionBudget",
      "discovery.v1.EndpointSlice",
      "autoscaling.v2.HorizontalPodAutoscaler",
      "rbac.v1.ClusterRole",
      "rbac.v1.RoleBinding",
      "storage.v1.StorageClass",
      "storage.v1.CSIDriver",
    ];
    for (const type of TYPES) {
      it(`gets the same ${type} if all fields are empty or missing`, async () => {
        const schema = schemas.get(`io.k8s.api.${type}`) ?? {};
        const [served] = schema["x-kubernetes-group-version-kind"] ?? [];
        if (served === undefined) throw new Error(`${type} is not a kind`);
        const { group, version, kind } = served;
        const apiVersion = [group, version].filter(Boolean).join("/");
        for (const hasZeros of [true, false]) {
          const object = { ...(fill(schema, hasZeros) as object), apiVersion, kind, metadata: { name: "a" } };
          const real = await recorder.receive(object);
          const { namespace } = real.metadata ?? {};
          const simulated = applyDefaults({ ...object, metadata: { name: "a", ...(namespace && { namespace }) } });
          expect(listDifferences(asKubernetesObject(simulated), real)).to.equal("");
        }
      });
    }
  });

  // Keep this last, because its default classes stay in the cluster.
  describe("a validator, with related objects in the input", () => {
    let recorder: RequestRecorder;
    const create = (apiVersion: string, kind: string, name: string, fields: object, annotations?: object) =>
      ({ apiVersion, kind, metadata: { name, annotations }, ...fields }) as KubernetesObject;
    const priorityClass = (name: string, fields: object) =>
      create("scheduling.k8s.io/v1", "PriorityClass", name, fields);
    const storageClass = (name: string, annotations: object) =>
      create("storage.k8s.io/v1", "StorageClass", name, { provisioner: "example.com/a" }, annotations);
    const ingressClass = (name: string, isDefault: string) => {
      const annotations = { "ingressclass.kubernetes.io/is-default-class": isDefault };
      return create("networking.k8s.io/v1", "IngressClass", name, { spec: { controller: "a.io/a" } }, annotations);
    };
    const account = { automountServiceAccountToken: false, imagePullSecrets: [{ name: "registry" }] };
    const related = [
      create("v1", "ServiceAccount", "quiet", account),
      create("v1", "ServiceAccount", "shared", {}),
      { apiVersion: "v1", kind: "ServiceAccount", metadata: { name: "shared", namespace: "kube-public" }, ...account },
      priorityClass("usual", { value: 10, globalDefault: true }),
      priorityClass("patient", { value: 20, preemptionPolicy: "Never" }),
      storageClass("usual", { "storageclass.kubernetes.io/is-default-class": "true" }),
      storageClass("other", { "storageclass.kubernetes.io/is-default-class": "false" }),
      ingressClass("usual", "true"),
      ingressClass("other", "false"),
    ];
    const podSpec = { containers: [{ name: "a", image: "a:1" }] };
    const pod = (spec: object) => create("v1", "Pod", "a", { spec: { ...podSpec, ...spec } });
    const claim = (fields: object, annotations?: object) => {
      const spec = { accessModes: ["ReadWriteOnce"], resources: { requests: { storage: "1Gi" } }, ...fields };
      return create("v1", "PersistentVolumeClaim", "a", { spec }, annotations);
    };
    const ingress = (fields: object, annotations?: object) => {
      const spec = { defaultBackend: { service: { name: "a", port: { number: 80 } } }, ...fields };
      return create("networking.k8s.io/v1", "Ingress", "a", { spec }, annotations);
    };
    const objects = {
      "a Pod whose ServiceAccount disables the token": pod({ serviceAccountName: "quiet" }),
      "a Pod that overrides its ServiceAccount": pod({
        serviceAccount: "quiet",
        automountServiceAccountToken: true,
        imagePullSecrets: [{ name: "own" }],
      }),
      "a Pod whose ServiceAccount has a namesake in another namespace": pod({ serviceAccountName: "shared" }),
      "a Pod with a PriorityClass": pod({ priorityClassName: "patient" }),
      "a Pod with a built-in PriorityClass": pod({ priorityClassName: "system-node-critical" }),
      "a claim without a class": claim({}),
      "a claim with an empty class": claim({ storageClassName: "" }),
      "a claim with a class in an annotation": claim({}, { "volume.beta.kubernetes.io/storage-class": "other" }),
      "an Ingress without a class": ingress({}),
      "an Ingress with a class": ingress({ ingressClassName: "other" }),
      "an Ingress with a class in an annotation": ingress({}, { "kubernetes.io/ingress.class": "other" }),
    };
    const input = { apiVersion: "v1", kind: "List", items: related };

    before(async () => {
      recorder = await recordRequests(plane, "validate");
      const { exitCode, stderr } = await plane.kubectl(["create", "-f", "-"], { input });
      expect(exitCode, stderr).to.equal(0);
      // The admission plugins read the classes from caches.
      for (const object of [pod({}), claim({}), ingress({})]) {
        const hasClass = async () => JSON.stringify(await recorder.receive(object)).includes('"usual"');
        await waitUntil(hasClass, { what: `the default class of a ${object.kind}` });
      }
    });
    after(() => recorder?.close());

    for (const [title, object] of Object.entries(objects)) {
      it(`gets the same object for ${title}`, async () => {
        const real = await recorder.receive(object);
        expect(listDifferences(await simulate(object, related), real), "--objects").to.equal("");
        expect(listDifferences(await simulate(object, [], related), real), "the same input").to.equal("");
      });
    }
  });
});
