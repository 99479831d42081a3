import { definePlugin, isFromPodTemplate } from "@gatewright/core";
import { connectCluster } from "@gatewright/kubernetes";
import runAsNonRoot from "@gatewright/plugin-run-as-nonroot";
import { waitUntil } from "@gatewright/testing/control-plane";
import { expect } from "chai";
import { describe, it } from "mocha";
import { onPodCreate, pod } from "./pods.ts";
import { useTestBed } from "./test-fixture.ts";

const denyAll = definePlugin({
  name: "never",
  validate: { on: onPodCreate, handle: (_request, { deny }) => deny("no") },
});
const pullSecrets = definePlugin({
  name: "pull-secrets",
  mutate: {
    on: onPodCreate,
    handle: ({ object: { spec } }) => void (spec.imagePullSecrets = [{ name: "registry" }]),
  },
});

describe("Pods that Kubernetes creates", () => {
  const bed = useTestBed();

  it("are admitted unchanged if they are a kubelet's mirror Pods", async () => {
    await bed.serve([runAsNonRoot({ strict: true }), pullSecrets(), denyAll()]);
    const { metadata, spec } = pod("etcd-n1");
    const { body: node } = await bed.plane.request("/api/v1/nodes", {
      body: { metadata: { name: "n1" } },
    });
    const owner = { apiVersion: "v1", kind: "Node", name: "n1", uid: node.metadata.uid };
    const path = `/api/v1/namespaces/${bed.namespace}/pods`;
    const body = {
      metadata: {
        ...metadata,
        annotations: { "kubernetes.io/config.mirror": "a", "kubernetes.io/config.source": "file" },
        ownerReferences: [{ ...owner, controller: true }],
      },
      spec: { ...spec, nodeName: "n1" },
    };
    const kubelet = { "Impersonate-User": "system:node:n1", "Impersonate-Group": "system:nodes" };
    const { status, text, body: created } = await bed.plane.request(path, { body, headers: kubelet });
    expect(status, text).to.equal(201);
    expect(created.spec.securityContext).to.deep.equal({});
    expect(created.spec).not.to.have.property("imagePullSecrets");
  });

  /** The suffix that the API server appends to a `generateName`. */
  const randomSuffix = "[bcdfghjklmnpqrstvwxz2456789]{5}";
  for (const [kind, name, pattern, fields] of [
    ["StatefulSet", "db", "db-2", { ordinals: { start: 2 } }],
    ["Deployment", "web", `web-[4-9bcdf]{1,10}-${randomSuffix}`, {}],
    ["ReplicaSet", "set", `set-${randomSuffix}`, {}],
    ["Job", "once", `once-${randomSuffix}`, {}],
    ["Job", "indexed", `indexed-0-${randomSuffix}`, { completionMode: "Indexed", completions: 1 }],
    ["CronJob", "often", `often-\\d{8}-${randomSuffix}`, { schedule: "* * * * *" }],
  ] as const) {
    it(`follow the same naming pattern as the Pod that podTemplates reviews for the ${kind} ${name}`, async () => {
      const byName = definePlugin({
        name: "by-name",
        validate: {
          on: onPodCreate,
          handle(request, { deny }) {
            if (!new RegExp(`^${pattern}$`).test(request.name ?? "")) deny(`unexpected name ${request.name}`);
          },
        },
      });
      await bed.serve([{ plugin: byName(), podTemplates: "deny" }]);
      const isBatch = kind.endsWith("Job");
      const labels = { named: name };
      const template = {
        metadata: { labels },
        spec: { ...pod(name).spec, ...(isBatch && { restartPolicy: "Never" }) },
      };
      const common = isBatch ? { template } : { template, selector: { matchLabels: labels } };
      const spec = { ...fields, ...(kind === "CronJob" ? { jobTemplate: { spec: common } } : common) };
      const workload = { apiVersion: isBatch ? "batch/v1" : "apps/v1", kind, metadata: { name }, spec };
      const { exitCode, stderr } = await bed.kubectl(["create", "-f", "-"], workload);
      expect(exitCode, stderr).to.equal(0);
      if (kind === "CronJob") {
        // The controller starts a missed run immediately.
        const status = { lastScheduleTime: new Date(Date.now() - 120_000).toISOString() };
        await bed.kubectl([
          "patch",
          kind,
          name,
          "--subresource=status",
          "--type=merge",
          "-p",
          JSON.stringify({ status }),
        ]);
      }
      const path = `/api/v1/namespaces/${bed.namespace}/pods?labelSelector=named=${name}`;
      await waitUntil(async () => (await bed.plane.request(path)).body.items.length > 0, { what: "the real Pod" });
      await bed.kubectl(["delete", kind, name, "--wait=false"]);
    });
  }

  it("have the same volume claims as the Pod that podTemplates reviews for a StatefulSet", async () => {
    const claims = new Map<boolean, object[] | undefined>();
    const recorder = definePlugin({
      name: "recorder",
      validate: {
        on: onPodCreate,
        handle(request) {
          const volumes = request.object.spec.volumes?.filter(({ projected }) => projected === undefined);
          if (request.name === "claims-0") claims.set(isFromPodTemplate(request), volumes);
        },
      },
    });
    await bed.serve([{ plugin: recorder(), podTemplates: "deny" }]);
    const labels = { app: "claims" };
    const volumes = ["tmp", "wal"].map((name) => ({ name, emptyDir: {} }));
    const claim = { accessModes: ["ReadWriteOnce"], resources: { requests: { storage: "1Gi" } } };
    const spec = {
      selector: { matchLabels: labels },
      template: { metadata: { labels }, spec: { ...pod("claims").spec, volumes } },
      volumeClaimTemplates: ["data", "wal"].map((name) => ({ metadata: { name }, spec: claim })),
    };
    const workload = { apiVersion: "apps/v1", kind: "StatefulSet", metadata: { name: "claims" }, spec };
    await bed.kubectl(["create", "-f", "-"], workload);
    await waitUntil(() => claims.size === 2, { what: "the real Pod" });
    expect(claims.get(true)).to.have.deep.members(claims.get(false) ?? []);
  });

  it("are exempt if an exception names the Pod of a StatefulSet", async () => {
    const exceptions = [{ namespace: bed.namespace, name: "legacy-0", reason: "old", until: "2099-01-01" }];
    await bed.serve([{ plugin: denyAll(), exceptions, podTemplates: "deny" }]);
    const labels = { app: "legacy" };
    const spec = { selector: { matchLabels: labels }, template: { metadata: { labels }, spec: pod("legacy").spec } };
    const workload = { apiVersion: "apps/v1", kind: "StatefulSet", metadata: { name: "legacy" }, spec };
    const { exitCode, stderr } = await bed.kubectl(["create", "-f", "-"], workload);
    expect(exitCode, stderr).to.equal(0);
    const path = `/api/v1/namespaces/${bed.namespace}/pods/legacy-0`;
    await waitUntil(async () => (await bed.plane.request(path)).status === 200, { what: "the real Pod" });
  });

  it("are exempt if a user creates their Job from a CronJob with an exception", async () => {
    const { namespace } = bed;
    const exceptions = [{ namespace, name: "report", reason: "old", until: "2099-01-01" }];
    const cluster = () => connectCluster({ kubeconfig: bed.plane.kubeconfig });
    await bed.serve([{ plugin: denyAll(), exceptions, podTemplates: "deny" }], {
      server: { cluster },
    });
    const run = async (...args: string[]) => {
      const { exitCode, stderr } = await bed.kubectl(args);
      expect(exitCode, stderr).to.equal(0);
    };
    await run("create", "cronjob", "report", "--image=example.com/app:1", "--schedule=0 0 1 1 *");
    await run("create", "job", "now", "--from=cronjob/report");
    await waitUntil(
      async () => {
        const path = `/api/v1/namespaces/${namespace}/pods?labelSelector=job-name=now`;
        return (await bed.plane.request(path)).body.items.length === 1;
      },
      { what: "the Pod of the Job" },
    );
  });
});
