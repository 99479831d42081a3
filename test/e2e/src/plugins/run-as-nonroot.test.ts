import { definePlugin } from "@gatewright/core";
import runAsNonRoot from "@gatewright/plugin-run-as-nonroot";
import { expect } from "chai";
import { before, describe, it } from "mocha";
import { useTestBed } from "../test-fixture.ts";

const main = { name: "main", image: "example.com/app:1" };
const asRoot = { securityContext: { runAsUser: 0 } };
const containerAsRoot = { spec: { containers: [{ ...main, ...asRoot }] } };
const debugAsRoot = { spec: { ephemeralContainers: [{ ...main, name: "debug", ...asRoot }] } };
const podAsRoot = { apiVersion: "v1", kind: "Pod", ...containerAsRoot };
const strategicMergePatch = "application/strategic-merge-patch+json";
const applyPatch = "application/apply-patch+yaml";

/** Changes of a Pod that runs as 1234. The API server ignores some fields, so the response can be 200. */
const changes: [name: string, path: string, contentType: string, body: object, status: number][] = [
  ["an ephemeral container", "/ephemeralcontainers", strategicMergePatch, debugAsRoot, 403],
  ["its container", "", strategicMergePatch, containerAsRoot, 422],
  ["pods/status", "/status", strategicMergePatch, containerAsRoot, 200],
  ["pods/resize", "/resize", strategicMergePatch, containerAsRoot, 200],
  ["its container, by server-side apply", "?fieldManager=a&force=true", applyPatch, podAsRoot, 422],
];

describe("run-as-nonroot, for a Pod that exists", () => {
  const bed = useTestBed();
  before("start the server", () => bed.serve([runAsNonRoot()], { failurePolicy: "Fail" }));

  for (const [name, path, contentType, body, expected] of changes) {
    it(`does not let the Pod become root by a change of ${name}`, async () => {
      const pods = `/api/v1/namespaces/${bed.namespace}/pods`;
      const metadata = { generateName: "attack-" };
      const created = await bed.plane.request(pods, {
        body: { metadata, spec: { containers: [main] } },
      });
      expect(created.status, created.text).to.equal(201);
      const pod = `${pods}/${created.body.metadata.name}`;
      const request = { method: "PATCH", contentType, body };
      const { status, text } = await bed.plane.request(`${pod}${path}`, request);
      expect(status, text).to.equal(expected);
      const { spec } = (await bed.plane.request(pod)).body;
      expect(spec.securityContext).to.include({ runAsNonRoot: true, runAsUser: 1234 });
      expect(JSON.stringify(spec)).not.to.include('"runAsUser":0');
    });
  }
});

describe("run-as-nonroot, for a container with only uid 0 beside a plain one", () => {
  const bed = useTestBed();
  const rootContainer = { ...main, name: "root", ...asRoot };
  const injector = definePlugin({
    name: "injector",
    mutate: {
      on: { "v1/pods": ["CREATE"] },
      handle({ object: { metadata, spec } }) {
        if (spec && metadata.labels?.["inject"]) spec.initContainers ??= [structuredClone(rootContainer)];
      },
    },
  });
  before("start the plugin, and an injector that runs after it", async () => {
    await bed.serve([runAsNonRoot()], { webhook: "a.example.com", registration: { name: "a-defaults" } });
    await bed.serve([injector()], { webhook: "z.example.com", registration: { name: "z-injector" } });
  });

  const cases: [name: string, labels: object, spec: object][] = [
    ["an init container", {}, { initContainers: [rootContainer] }],
    ["a sidecar", {}, { initContainers: [{ ...rootContainer, restartPolicy: "Always" }] }],
    ["a regular container", {}, { containers: [main, rootContainer] }],
    ["an injected container", { inject: "true" }, {}],
  ];
  for (const [name, labels, spec] of cases) {
    it(`admits ${name}, unless the Pod's creator has set runAsNonRoot: true`, async () => {
      const create = (securityContext: object) =>
        bed.plane.request(`/api/v1/namespaces/${bed.namespace}/pods`, {
          body: { metadata: { generateName: "a-", labels }, spec: { containers: [main], securityContext, ...spec } },
        });
      const defaults = { runAsNonRoot: true, runAsUser: 1234 };
      const { status, text, body } = await create({});
      expect(status, text).to.equal(201);
      expect(body.spec.securityContext).to.deep.equal(defaults);
      const [plain, root] = [...body.spec.containers, ...(body.spec.initContainers ?? [])];
      expect(plain).not.to.have.property("securityContext");
      expect(root.securityContext).to.deep.equal({ runAsNonRoot: false, runAsUser: 0 });
      expect((await create(defaults)).text).to.include("uid 0 is root, but the Pod has runAsNonRoot: true");
    });
  }
});

describe("run-as-nonroot with strict, for an exempt Windows Pod that waits for its scheduling", () => {
  const bed = useTestBed();
  before("start the server", () => bed.serve([runAsNonRoot({ strict: true })], { failurePolicy: "Fail" }));

  const requireOs = (...systems: string[]) => {
    const nodeSelectorTerms = systems.map((os) => ({
      matchExpressions: [{ key: "kubernetes.io/os", operator: "In", values: [os] }],
    }));
    return { affinity: { nodeAffinity: { requiredDuringSchedulingIgnoredDuringExecution: { nodeSelectorTerms } } } };
  };
  const selectOs = (os: string | null) => ({ nodeSelector: { "kubernetes.io/os": os } });
  const moves: [name: string, windows: object, change: object][] = [
    ["a change of os", { os: { name: "windows" } }, { os: { name: "linux" } }],
    ["a change of the nodeSelector", selectOs("windows"), selectOs("linux")],
    ["the removal of the nodeSelector", selectOs("windows"), selectOs(null)],
    ["another term in the affinity", requireOs("windows"), requireOs("windows", "linux")],
    ["the removal of the affinity", requireOs("windows"), { affinity: null }],
  ];
  for (const [name, windows, change] of moves) {
    it(`does not let the Pod move to Linux by ${name}`, async () => {
      const pods = `/api/v1/namespaces/${bed.namespace}/pods`;
      const spec = { containers: [main], schedulingGates: [{ name: "example.com/wait" }], ...windows };
      const created = await bed.plane.request(pods, { body: { metadata: { generateName: "windows-" }, spec } });
      expect(created.status, created.text).to.equal(201);
      expect(created.body.spec.securityContext).to.deep.equal({});
      const request = { method: "PATCH", body: { spec: change } };
      const { status, text } = await bed.plane.request(`${pods}/${created.body.metadata.name}`, request);
      // The API server's own validation rejects these changes, so the status is 422 instead of 403.
      expect(status, text).to.equal(422);
    });
  }
});
