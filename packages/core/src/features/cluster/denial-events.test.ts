import { expect } from "chai";
import { describe, it } from "mocha";
import { settled } from "../../../test/fake-clock.ts";
import { createRecordedCluster } from "../../../test/recorded-cluster.ts";
import { podRequest } from "../../../test/reviews.ts";
import { silentLogger } from "../../diagnostics/logger.ts";
import type { AdmissionRequest } from "../../k8s/admission-review.ts";
import { ALLOWED, type Outcome } from "../../review/outcome.ts";
import { recordDenials } from "./denial-events.ts";

describe("recordDenials(connect, log)", () => {
  it("writes one Event about equal denials, for the workload that created the object", async () => {
    const events: object[] = [];
    const apply = async (_resource: string, event: object) => void events.push(event);
    const cluster = { ...createRecordedCluster(), apply } as never;
    const record = recordDenials(async () => cluster, silentLogger);
    const owner = { apiVersion: "apps/v1", kind: "StatefulSet", name: "db", uid: "u1" };
    const ownerReferences = [{ ...owner, controller: true }];
    const request = podRequest({ namespace: "shop", object: { metadata: { ownerReferences } } });
    const denials = [{ plugin: "tags", message: "no tag" }];
    const outcome: Outcome = { ...ALLOWED, kind: "deny", denials };
    for (const overrides of [{ dryRun: true }, {}, {}]) {
      expect(await record(async () => outcome)({ ...request, ...overrides })).to.equal(outcome);
    }
    await settled();
    expect(events).to.have.length(1);
    expect(events[0]).to.deep.include({
      involvedObject: { ...owner, namespace: "shop" },
      message: 'tags denied CREATE of pods "web" by "alice": no tag',
    });
  });

  // These are the objects by which `kubectl describe` and `kubectl events --for` select Events.
  describe("the involvedObject of the Event", () => {
    /** Denies a request. The cluster has every object except the one named "new", with the uid `RESOURCE/NAME`. */
    async function getInvolved(overrides: Partial<AdmissionRequest>): Promise<object> {
      const events: { involvedObject: object }[] = [];
      const cluster = {
        ...createRecordedCluster(),
        get: async (resource: string, name: string) =>
          name === "new" ? undefined : { metadata: { uid: `${resource}/${name}` } },
        apply: async (_: string, event: never) => void events.push(event),
      } as never;
      const record = recordDenials(async () => cluster, silentLogger);
      const denials = [{ plugin: "tags", message: "no tag" }];
      const request = { ...podRequest({ namespace: "shop" }), ...overrides };
      await record(async () => ({ ...ALLOWED, kind: "deny", denials }))(request);
      await settled();
      return events[0]?.involvedObject ?? {};
    }

    const namespace = "shop";
    const deployments = {
      resource: { group: "apps", version: "v1", resource: "deployments" },
      kind: { group: "apps", version: "v1", kind: "Deployment" },
    };
    const webDeployment = { apiVersion: "apps/v1", kind: "Deployment", name: "web", namespace };
    const stored = { metadata: { name: "web", uid: "u1" } };
    const ownerReferences = [
      { apiVersion: "apps/v1", kind: "ReplicaSet", name: "web-5d4", uid: "u2", controller: true },
    ];

    it("has no uid for an object that doesn't exist yet", async () => {
      const created = { ...deployments, name: "new", object: { metadata: { name: "new" } } };
      expect(await getInvolved(created)).to.deep.equal({ ...webDeployment, name: "new" });
    });

    it("has the uid of the stored object for an update", async () => {
      const updated = { ...deployments, operation: "UPDATE", name: "web", oldObject: stored } as const;
      expect(await getInvolved(updated)).to.deep.equal({ ...webDeployment, uid: "u1" });
    });

    it("is the Deployment for a new Pod of its ReplicaSet", async () => {
      const labels = { "pod-template-hash": "5d4" };
      expect(await getInvolved({ object: { metadata: { labels, ownerReferences } } })).to.deep.equal({
        ...webDeployment,
        uid: "apps/v1/deployments/web",
      });
    });

    it("is the Pod itself for a deletion, even if it has an owner", async () => {
      const oldObject = { metadata: { name: "web", uid: "u3", ownerReferences } };
      expect(await getInvolved({ operation: "DELETE", object: null, oldObject })).to.deep.equal({
        apiVersion: "v1",
        kind: "Pod",
        name: "web",
        namespace,
        uid: "u3",
      });
    });

    it("is the Pod for an Eviction", async () => {
      const eviction = {
        subResource: "eviction",
        name: "web-1",
        object: { metadata: { name: "web-1" } },
        kind: { group: "policy", version: "v1", kind: "Eviction" },
      };
      expect(await getInvolved(eviction)).to.deep.equal({
        apiVersion: "v1",
        kind: "Pod",
        name: "web-1",
        namespace,
        uid: "v1/pods/web-1",
      });
    });

    it("is the Namespace for an object that has no name yet", async () => {
      const generated = { name: "", object: { metadata: { generateName: "web-" } } };
      expect(await getInvolved(generated)).to.deep.equal({
        apiVersion: "v1",
        kind: "Namespace",
        name: "shop",
        namespace,
      });
    });

    it("has no namespace for a cluster-scoped object", async () => {
      const node = {
        operation: "UPDATE" as const,
        name: "node-1",
        namespace: "",
        oldObject: stored,
        resource: { group: "", version: "v1", resource: "nodes" },
        kind: { group: "", version: "v1", kind: "Node" },
      };
      expect(await getInvolved(node)).to.deep.equal({
        apiVersion: "v1",
        kind: "Node",
        name: "node-1",
        uid: "u1",
      });
    });
  });

  it("writes no Event for a forged review with a very long kind, version or uid", async () => {
    const events: object[] = [];
    const apply = async (_resource: string, event: object) => void events.push(event);
    const record = recordDenials(async () => ({ ...createRecordedCluster(), apply }) as never, silentLogger);
    const long = "x".repeat(250_000);
    const { kind, resource } = podRequest();
    for (const overrides of [
      { kind: { ...kind, kind: long } },
      { resource: { ...resource, version: long } },
      { operation: "UPDATE", oldObject: { metadata: { uid: long } } } as const,
    ]) {
      const denials = [{ plugin: "tags", message: "no" }];
      await record(async () => ({ ...ALLOWED, kind: "deny", denials }))({ ...podRequest(), ...overrides });
    }
    await settled();
    expect(events).to.have.length(0);
  });
});
