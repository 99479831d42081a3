import { join } from "node:path";
import { createServer, definePlugin, type Server } from "@gatewright/core";
import { type ControlPlane, registerServer, startControlPlane, waitUntil } from "@gatewright/testing/control-plane";
import { expect } from "chai";
import { after, before, describe, it } from "mocha";
import replicaQuota from "./replica-quota.ts";

const maxReplicas = 5;

/** The controller corrects itself a moment later. This plugin prevents that, so the attacker always wins the race. */
const holdReplicas = definePlugin({
  name: "hold-replicas",
  validate: {
    on: { "apps/v1/replicasets": ["UPDATE"] },
    handle({ object, oldObject }, { deny }) {
      const replicas = oldObject.spec?.replicas ?? 0;
      if (replicas > maxReplicas && object.spec?.replicas !== replicas) deny("held by the test");
    },
  },
});

function createWorkload(name: string, replicas: number, labels: object, spec: object = {}) {
  const template = { metadata: { labels }, spec: { containers: [{ name, image: name }] } };
  return { metadata: { name }, spec: { replicas, selector: { matchLabels: labels }, template, ...spec } };
}

describe("replica-quota, attacked by a user with the role edit", () => {
  let plane: ControlPlane;
  let server: Server;
  before(async () => {
    plane = await startControlPlane({ controllerManager: true });
    server = await createServer({
      webhooks: { "replicas.example.com": { plugins: [replicaQuota({ maxReplicas }), holdReplicas()] } },
      port: 0,
      host: "127.0.0.1",
      log: "silent",
      shutdown: { gracePeriodSeconds: 0 },
      tls: { development: { folder: join(plane.dir, "webhooks") } },
    });
    await registerServer(plane, server);
    await plane.kubectl(["create", "clusterrolebinding", "alice", "--clusterrole=edit", "--user=alice"]);
    const canEdit = ["auth", "can-i", "create", "replicasets"];
    await waitUntil(async () => (await plane.kubectl(canEdit, { user: "alice" })).exitCode === 0, {
      what: "the permissions of alice",
    });
  });
  after(async () => {
    await plane?.stop();
    await server?.close();
  });

  const countPods = async (namespace: string, selector = "") =>
    (await plane.request(`/api/v1/namespaces/${namespace}/pods?labelSelector=${selector}`)).body.items.length;

  /** Makes the Deployment controller scale a ReplicaSet to 40, and takes it from the Deployment. Returns its path. */
  async function attack(namespace: string): Promise<string> {
    const apps = `/apis/apps/v1/namespaces/${namespace}`;
    const create = (resource: string, body: object) => plane.request(`${apps}/${resource}`, { body, user: "alice" });
    const direct = await create("replicasets", createWorkload("direct", 40, { app: "direct" }));
    expect(direct.text).to.include("must be at most 5");

    // The controller multiplies the size of each ReplicaSet by (replicas + maxSurge) / max-replicas.
    for (const [name, replicas, annotated] of [
      ["a", 5, "10"],
      ["b", 5, "10"],
      ["forged", 4, "1"],
    ] as const) {
      const annotations = { "deployment.kubernetes.io/max-replicas": annotated };
      const { spec } = createWorkload(name, replicas, { app: "web", set: name });
      const { status, text } = await create("replicasets", {
        metadata: { name, labels: { app: "web" }, annotations },
        spec,
      });
      expect(status, text).to.equal(201);
    }
    await waitUntil(async () => (await countPods(namespace)) === 14, { what: "the first Pods" });
    const paused = { paused: true, strategy: { rollingUpdate: { maxSurge: 5 } } };
    const { status, text } = await create("deployments", createWorkload("web", 5, { app: "web" }, paused));
    expect(status, text).to.equal(201);

    const path = `${apps}/replicasets/forged`;
    await waitUntil(async () => (await plane.request(path)).body.spec.replicas === 40, { what: "40 replicas" });
    const body = { metadata: { labels: null, ownerReferences: null } };
    const detached = await plane.request(path, { method: "PATCH", body, user: "alice" });
    expect(detached.status, detached.text).to.equal(200);
    return path;
  }

  it("does not limit the Pods of a ReplicaSet with a forged annotation, as its page says", async () => {
    await plane.kubectl(["create", "namespace", "open"]);
    await attack("open");
    await waitUntil(async () => (await countPods("open", "set%3Dforged")) === 40, { what: "40 Pods" });
  });

  it("keeps the Pods within a ResourceQuota with count/pods, which the user cannot delete", async () => {
    await plane.kubectl(["create", "namespace", "limited"]);
    await plane.kubectl(["create", "quota", "pods", "--namespace=limited", "--hard=count/pods=15"]);
    const quota = "/api/v1/namespaces/limited/resourcequotas/pods";
    await waitUntil(async () => (await plane.request(quota)).body.status.used, { what: "the first count" });
    const path = await attack("limited");
    await waitUntil(async () => JSON.stringify((await plane.request(path)).body.status).includes("exceeded quota"), {
      what: "a Pod that the quota rejects",
    });
    expect(await countPods("limited")).to.be.at.most(15);
    expect((await plane.request(quota, { method: "DELETE", user: "alice" })).status).to.equal(403);
  });
});
