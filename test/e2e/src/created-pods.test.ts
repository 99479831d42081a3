import { definePlugin } from "@gatewright/core";
import { connectCluster } from "@gatewright/kubernetes";
import runAsNonRoot from "@gatewright/plugin-run-as-nonroot";
import { waitUntil } from "@gatewright/testing/control-plane";
import { expect } from "chai";
import { describe, it } from "mocha";
import { createdPods, pod } from "./pods.ts";
import { useTestBed } from "./test-fixture.ts";

const never = definePlugin({
  name: "never",
  validate: { on: createdPods, handle: (_request, { deny }) => deny("no") },
});
const pullSecrets = definePlugin({
  name: "pull-secrets",
  mutate: {
    on: createdPods,
    handle: ({ object: { spec } }) => void (spec.imagePullSecrets = [{ name: "registry" }]),
  },
});

describe("Pods that Kubernetes creates", () => {
  const bed = useTestBed();

  it("appear unchanged if a kubelet creates them for its static Pods", async () => {
    await bed.serve([runAsNonRoot({ strict: true }), pullSecrets(), never()]);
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

  it("are exempt if a user creates their Job from a CronJob with an exception", async () => {
    const { namespace } = bed;
    const exceptions = [{ namespace, name: "report", reason: "old", until: "2099-01-01" }];
    const cluster = () => connectCluster({ kubeconfig: bed.plane.kubeconfig });
    await bed.serve([{ plugin: never(), exceptions, podTemplates: "deny" }], {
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
