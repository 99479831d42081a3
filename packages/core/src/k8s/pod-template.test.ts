import { expect } from "chai";
import { describe, it } from "mocha";
import { createWorkloadRequest } from "../../test/reviews.ts";
import { createPod, findNewPodTemplate, isFromPodTemplate } from "./pod-template.ts";

describe("createPod(workload): AdmissionObject", () => {
  it("returns the template's Pod with the API server's defaults and an owner", () => {
    const container = { name: "web", image: "nginx", ports: [{ containerPort: 80 }] };
    const resources = { limits: { cpu: "1", memory: "1Gi" }, requests: { cpu: "500m" } };
    const deployment = {
      apiVersion: "apps/v1",
      kind: "Deployment",
      metadata: { name: "web", namespace: "shop", uid: "1", labels: { of: "the Deployment" } },
      spec: {
        template: {
          metadata: { name: "ignored", labels: { app: "web" }, annotations: { a: "b" } },
          spec: { hostNetwork: true, containers: [{ ...container, resources }] },
        },
      },
    };
    const before = structuredClone(deployment);
    const owner = { apiVersion: "apps/v1", kind: "Deployment", name: "web", uid: "1" };
    expect(createPod(deployment)).to.deep.equal({
      apiVersion: "v1",
      kind: "Pod",
      metadata: {
        name: "web-5d4f8c7b96-xxxxx",
        generateName: "web-5d4f8c7b96-",
        namespace: "shop",
        labels: { app: "web" },
        annotations: { a: "b" },
        ownerReferences: [{ ...owner, controller: true, blockOwnerDeletion: true }],
      },
      spec: {
        hostNetwork: true,
        enableServiceLinks: true,
        serviceAccountName: "default",
        serviceAccount: "default",
        containers: [
          {
            ...container,
            ports: [{ containerPort: 80, hostPort: 80 }],
            resources: { ...resources, requests: { cpu: "500m", memory: "1Gi" } },
          },
        ],
      },
      status: {},
    });
    expect(deployment).to.deep.equal(before);
  });

  const long = "a".repeat(60);
  const indexed = { completionMode: "Indexed" };
  for (const [kind, metadata, spec, name] of [
    ["StatefulSet", { name: "db" }, {}, "db-0"],
    ["StatefulSet", { name: "db" }, { ordinals: { start: 3 } }, "db-3"],
    ["DaemonSet", { name: "agent" }, {}, "agent-xxxxx"],
    ["Job", { generateName: "once-" }, {}, "once-xxxxx-xxxxx"],
    ["Job", { name: long }, {}, `${long.slice(0, 58)}xxxxx`],
    ["Job", { name: long }, indexed, `${long.slice(0, 55)}-0-xxxxx`],
    ["CronJob", { name: "report" }, { jobTemplate: { spec: indexed } }, "report-29000000-0-xxxxx"],
  ] as const) {
    it(`names the Pod of a ${kind} ${name}, and isFromPodTemplate recognizes it in a dry run`, () => {
      const object = createPod({ kind, metadata, spec });
      expect(object.metadata?.name).to.equal(name);
      expect([true, false].map((dryRun) => isFromPodTemplate({ dryRun, object }))).to.deep.equal([true, false]);
    });
  }

  it("doesn't mistake a dry run of a real StatefulSet Pod for a template", () => {
    const labels = { "controller-revision-hash": "db-6c9b7f5d48" };
    const object = { metadata: { name: "db-0", generateName: "db-", labels } };
    expect(isFromPodTemplate({ dryRun: true, object })).to.equal(false);
  });

  it("adds the requests that the API server derives from limits, including Pod-level requests", () => {
    const requestsOf = (spec: object) => {
      const template = { spec: { containers: [{}], ...spec } };
      const pod = createPod({ kind: "Deployment", metadata: { name: "web" }, spec: { template } });
      return (pod["spec"] as { resources: { requests?: object } }).resources.requests;
    };
    const limits = { cpu: "1", memory: "1Gi" };
    const container = (cpu: string, memory: string) => ({
      resources: { requests: { cpu, memory } },
    });
    const sidecar = { ...container("100m", "64Mi"), restartPolicy: "Always" };
    expect(requestsOf({ resources: { limits } })).to.deep.equal(limits);
    expect(requestsOf({ resources: { requests: { cpu: "1" } } })).to.deep.equal({ cpu: "1" });
    expect(
      requestsOf({
        resources: { limits: { memory: "1Gi" } },
        initContainers: [sidecar, container("500m", "32Mi")],
        containers: [container("200m", "64Mi"), { resources: { limits: { memory: "64Mi" } } }],
      }),
    ).to.deep.equal({ cpu: "600m", memory: "192Mi" });
  });
});

describe("findNewPodTemplate(request): PodTemplate | undefined", () => {
  it("returns the request that the controller would send", () => {
    const found = findNewPodTemplate(createWorkloadRequest("CronJob"));
    expect(found?.path).to.equal("spec.jobTemplate.spec.template");
    const { object, ...request } = found?.request ?? { object: null };
    expect(object?.metadata?.generateName).to.equal("web-29000000-");
    expect(request).to.deep.include({
      operation: "CREATE",
      namespace: "default",
      name: "web-29000000-xxxxx",
      dryRun: true,
      resource: { group: "", version: "v1", resource: "pods" },
      oldObject: null,
      userInfo: {
        username: "system:serviceaccount:kube-system:job-controller",
        groups: ["system:serviceaccounts", "system:serviceaccounts:kube-system", "system:authenticated"],
      },
    });
  });

  // No API server sends such objects, but any client that reaches the server can send them.
  it("does not throw for a malformed workload", () => {
    const contents: unknown[] = [null, 7, "x", [], {}, [null], { spec: 7 }, { containers: [null] }];
    for (const content of contents) {
      for (const spec of [content, { template: content }, { template: { spec: content } }]) {
        const metadata = { labels: content, ownerReferences: [content] } as never;
        const object = { kind: "Deployment", metadata, spec };
        const request = createWorkloadRequest("Deployment", { object });
        expect(() => findNewPodTemplate(request)).to.not.throw();
      }
    }
  });
});

describe("createPod(statefulSet)", () => {
  function getVolumes(claims: readonly string[], volumes?: object[], name = "db") {
    const volumeClaimTemplates = claims.map((claim) => ({ metadata: { name: claim } }));
    const spec = { ordinals: { start: 2 }, volumeClaimTemplates, template: { spec: { volumes } } };
    const pod = createPod({ apiVersion: "apps/v1", kind: "StatefulSet", metadata: { name }, spec });
    return (pod["spec"] as { volumes?: object[] }).volumes;
  }
  const claim = (name: string) => ({ name, persistentVolumeClaim: { claimName: `${name}-db-2` } });
  const emptyDir = (name: string) => ({ name, emptyDir: {} });

  it("appends the volumes of volumeClaimTemplates, and replaces one of the same name in place", () => {
    const volumes = [emptyDir("wal"), emptyDir("tmp")];
    expect(getVolumes(["data", "wal"], volumes)).to.deep.equal([claim("wal"), emptyDir("tmp"), claim("data")]);
    expect(volumes).to.deep.equal([emptyDir("wal"), emptyDir("tmp")]);
    expect(getVolumes(["data"])).to.deep.equal([claim("data")]);
    expect(getVolumes([])).to.equal(undefined);
  });

  it("doesn't copy the huge name of a forged StatefulSet into each volume", () => {
    expect(JSON.stringify(getVolumes(["data"], [], "x".repeat(10_000)))).to.have.length.below(200);
  });
});

describe("createPod(workload) for a forged template", () => {
  it("drops labels and annotations that aren't maps", () => {
    const template = { metadata: { labels: "text", annotations: ["item"] } };
    const { metadata } = createPod({ kind: "Deployment", metadata: { name: "web" }, spec: { template } });
    expect(metadata).not.to.have.any.keys("labels", "annotations");
  });
});

describe("isFromPodTemplate(request) for a forged generateName", () => {
  it("doesn't convert a list to text", () => {
    const metadata = { name: "web-xxxxx", generateName: [["web-"]] as never };
    expect(isFromPodTemplate({ dryRun: true, object: { metadata } })).to.equal(false);
  });
});
