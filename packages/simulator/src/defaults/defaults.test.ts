import { createPod } from "@gatewright/core/k8s";
import { expect } from "chai";
import jsonPatch from "fast-json-patch";
import { describe, it } from "mocha";
import { applyDefaults, applyFieldDefaults } from "./defaults.ts";

const applyToSpec = (apiVersion: string, kind: string, spec: unknown) =>
  applyDefaults({ apiVersion, kind, metadata: { name: "a" }, spec });

// tools/cli/src/review/agreement.control-plane.test.ts compares the defaults with those of a real API server.
describe("applyDefaults(object)", () => {
  it("does not modify its argument, and is idempotent", () => {
    // The spec, its list of containers and the container are frozen, so adding a default to them in place would throw.
    const container = Object.freeze({ name: "a", image: "a", resources: { limits: { cpu: 1 } } });
    const spec = Object.freeze({ containers: Object.freeze([container]) });
    const pod = applyToSpec("v1", "Pod", spec);
    expect(applyDefaults(pod)).to.deep.equal(pod);
  });

  it("leaves a custom resource unchanged, even if it has the kind of a built-in one", () => {
    const custom = { replicas: null, limits: { cpu: 1 } };
    expect(applyToSpec("example.com/v1", "Pod", custom).spec).to.deep.equal(custom);
  });

  it("treats a Pod with a priority but no uid like any other new Pod", () => {
    const containers = [{ name: "a", image: "a" }];
    expect(applyToSpec("v1", "Pod", { containers, priority: 0 })).to.deep.equal(
      applyToSpec("v1", "Pod", { containers }),
    );
  });

  it("doesn't run admission plugins on a Pod from a cluster, which has a uid and a priority", () => {
    const spec = { containers: [{ name: "a", image: "a" }], priority: 0 };
    const pod = applyDefaults({ apiVersion: "v1", kind: "Pod", metadata: { name: "a", uid: "1" }, spec });
    expect(pod.spec).not.to.have.any.keys("volumes", "tolerations");
  });

  it("rounds resource quantities up to thousandths", () => {
    const { spec } = applyToSpec("v1", "ResourceQuota", { hard: { cpu: 0.0001, memory: "1.1Gi" } });
    // 1.1Gi is 1,181,116,006.4 bytes, which has to be written in thousandths.
    expect(spec).to.deep.equal({ hard: { cpu: "1m", memory: "1181116006400m" } });
  });

  it("adds only the changes of admission plugins to the Pod that core creates from a template", () => {
    const container = { name: "a", image: "a", ports: [{ containerPort: 80 }], resources: { limits: { cpu: 1 } } };
    const spec = { hostNetwork: true, resources: { limits: { cpu: 2 } }, containers: [container] };
    const deployment = {
      ...applyToSpec("apps/v1", "Deployment", { template: { spec } }),
      metadata: { name: "a", uid: "1" },
    };
    const pod = createPod(deployment);
    const added = jsonPatch.compare(pod, applyDefaults(pod));
    expect(added.map(({ op, path }) => `${op} ${path}`)).to.have.members([
      "add /spec/containers/0/volumeMounts",
      "add /spec/volumes",
      "add /spec/tolerations",
      "add /spec/priority",
      "add /spec/preemptionPolicy",
    ]);
  });

  it("does not throw for malformed objects", () => {
    const kinds = ["v1 Pod", "apps/v1 Deployment", "batch/v1 CronJob", "v1 Service", "v1 Secret"];
    const containers = [null, 5, { image: 5, env: "a", ports: [1], resources: "b" }];
    const specs = [undefined, [], { containers }, { template: 1, ports: 2 }];
    for (const type of kinds) {
      const [apiVersion = "", kind = ""] = type.split(" ");
      for (const spec of [...specs, { template: { spec: { containers, volumes: [null] } } }]) {
        expect(() => applyToSpec(apiVersion, kind, spec)).not.to.throw();
      }
    }
  });
});

describe("applyFieldDefaults(object)", () => {
  it("does not restore the default tolerations after a patch has removed them", () => {
    const pod = applyToSpec("v1", "Pod", { containers: [{ name: "a", image: "a" }] });
    const { tolerations: _, ...spec } = pod.spec as Record<string, unknown>;
    expect(applyFieldDefaults({ ...pod, spec }).spec).to.deep.equal(spec);
  });
});
