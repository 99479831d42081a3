import { mkdtemp, readFile } from "node:fs/promises";
import { join } from "node:path";
import { connectCluster } from "@gatewright/kubernetes";
import guard from "@gatewright/plugin-etcd-leader-guard";
import { type EtcdCluster, startEtcd, startTcpProxy, type TcpProxy } from "@gatewright/test-helpers";
import { type ApiRequest, waitUntil } from "@gatewright/testing/control-plane";
import { expect } from "chai";
import { after, afterEach, before, beforeEach, describe, it } from "mocha";
import { writeKubeconfig } from "../../../../packages/kubernetes/test/kubeconfig.ts";
import { type AuditEvent, getSharedCluster } from "../shared-control-plane.ts";
import { useTestBed } from "../test-fixture.ts";

const webhook = "etcd.e2e.gatewright.dev";
const labels = { app: "etcd" };
const names = ["etcd-0", "etcd-1", "etcd-2"];

// Three local processes run etcd. The Pods have no nodes, so the API server deletes them immediately.
describe("etcd-leader-guard, for the Pods of a StatefulSet", () => {
  const bed = useTestBed();
  let etcd: EtcdCluster;
  /** Carries the calls of the guard to the API server. */
  let proxy: TcpProxy;
  const pods = () => `/api/v1/namespaces/${bed.namespace}/pods`;
  const patch = (path: string, body: object) => bed.plane.request(`${pods()}/${path}`, { method: "PATCH", body });
  /** Returns the UIDs of the Pods that exist now. */
  const listPodUids = async (): Promise<string[]> => {
    const { body } = await bed.plane.request(pods());
    return body.items.map(({ metadata }: { metadata: { uid: string } }) => metadata.uid);
  };
  const scale = (replicas: number) => bed.kubectl(["scale", "statefulset/etcd", `--replicas=${replicas}`]);

  before("guard three members", async () => {
    etcd = await startEtcd({ members: 3 });
    await etcd.moveLeader("etcd-0");
    const members = Object.fromEntries(etcd.members.map(({ name, endpoint }) => [name, endpoint]));
    const clusters = [{ name: "main", namespace: bed.namespace, members }];
    const namespaceSelector = { matchLabels: { "kubernetes.io/metadata.name": bed.namespace } };
    proxy = await startTcpProxy(Number(new URL(bed.plane.url).port));
    await bed.kubectl(["create", "serviceaccount", "guard"]);
    await bed.kubectl(["create", "role", "guard", "--verb=get", "--resource=pods"]);
    await bed.kubectl(["create", "rolebinding", "guard", "--role=guard", `--serviceaccount=${bed.namespace}:guard`]);
    const kubeconfig = await writeKubeconfig(await mkdtemp(join(bed.cluster.folder, "guard-")), {
      cluster: { server: `https://127.0.0.1:${proxy.port}`, "certificate-authority": bed.plane.caFile },
      user: { token: (await bed.kubectl(["create", "token", "guard"])).stdout.trim() },
    });
    await bed.serve([guard({ clusters })], {
      webhook,
      failurePolicy: "Fail",
      namespaceSelector,
      server: { cluster: () => connectCluster({ kubeconfig }) },
    });
    const template = {
      metadata: { labels },
      spec: { containers: [{ name: "etcd", image: "etcd" }] },
    };
    const { exitCode, stderr } = await bed.kubectl(["create", "-f", "-"], {
      apiVersion: "apps/v1",
      kind: "StatefulSet",
      metadata: { name: "etcd" },
      spec: {
        serviceName: "etcd",
        replicas: 3,
        podManagementPolicy: "Parallel",
        selector: { matchLabels: labels },
        template,
      },
    });
    expect(exitCode, stderr).to.equal(0);
  });
  afterEach(() => proxy?.forward());
  after(() => Promise.all([etcd?.stop(), proxy?.close()]));
  beforeEach("report all Pods as ready, and allow the next deletion", async () => {
    const conditions = [{ type: "Ready", status: "True" }];
    for (const name of names) {
      await waitUntil(
        async () => (await patch(`${name}/status`, { status: { phase: "Running", conditions } })).status === 200,
        { what: name },
      );
    }
    const dryRun = ["delete", "pod", "etcd-1", "--dry-run=server"];
    await waitUntil(async () => (await bed.kubectl(dryRun)).exitCode === 0, { what: "the guard" });
  });

  const eviction = { apiVersion: "policy/v1", kind: "Eviction", metadata: { name: "etcd-0" } };
  const deletions: [name: string, path: string, request: ApiRequest, status: number][] = [
    ["a deletion", "etcd-0", { method: "DELETE" }, 403],
    ["a forced deletion", "etcd-0?gracePeriodSeconds=0", { method: "DELETE" }, 403],
    ["an eviction", "etcd-0/eviction", { body: eviction }, 429],
  ];
  for (const [name, path, request, expected] of deletions) {
    it(`denies ${name} of the leader's Pod`, async () => {
      const { status, text } = await bed.plane.request(`${pods()}/${path}`, request);
      expect(status, text).to.equal(expected);
      expect(text).to.include("pod etcd-0 is the leader; 3 of 3 voters are healthy.");
    });
  }

  const changes: [name: string, path: string, change: object, undo: object][] = [
    ["its status says Failed", "etcd-0/status", { status: { phase: "Failed" } }, {}],
    ["its label was removed", "etcd-0", { metadata: { labels: { app: null } } }, { metadata: { labels } }],
  ];
  for (const [name, path, change, undo] of changes) {
    it(`denies the deletion of the leader's Pod if ${name}`, async () => {
      expect((await patch(path, change)).status).to.equal(200);
      const { status, text } = await bed.plane.request(`${pods()}/etcd-0`, { method: "DELETE" });
      expect(status, text).to.equal(403);
      await patch(path, undo);
    });
  }

  it("denies the garbage collector's deletion of the leader's Pod after a dangling owner reference", async () => {
    const { uid, ownerReferences } = (await bed.plane.request(`${pods()}/etcd-0`)).body.metadata;
    const dangling = { apiVersion: "v1", kind: "ConfigMap", name: "missing", uid: "missing", controller: true };
    expect((await patch("etcd-0", { metadata: { ownerReferences: [dangling] } })).status).to.equal(200);
    const isDenial = ({ user, objectRef, responseStatus }: AuditEvent) =>
      user.username.endsWith(":generic-garbage-collector") &&
      objectRef?.namespace === bed.namespace &&
      responseStatus?.code === 403;
    await waitUntil(async () => (await (await getSharedCluster()).readAuditEvents()).some(isDenial), {
      what: "the denial",
    });
    expect(await listPodUids()).to.include(uid);
    await patch("etcd-0", { metadata: { ownerReferences } });
  });

  it("lets kubectl delete --selector delete only one of the three Pods", async () => {
    const uidsBefore = await listPodUids();
    const { stdout, stderr } = await bed.kubectl(["delete", "pods", "--selector=app=etcd"]);
    expect(stdout).to.match(/^pod "etcd-1" deleted from \S+ namespace\n$/);
    expect(stderr.match(/denied the request/g), stderr).to.have.length(2);
    await waitUntil(async () => (await listPodUids()).length === 3, { what: "the new Pod" });
    expect((await listPodUids()).filter((uid) => !uidsBefore.includes(uid))).to.have.length(1);
  });

  it("denies a request that deletes the collection of all Pods", async () => {
    const uidsBefore = await listPodUids();
    const { status, text } = await bed.plane.request(pods(), { method: "DELETE" });
    expect(status, text).to.equal(403);
    expect(await listPodUids()).to.deep.equal(uidsBefore);
  });

  it("lets a StatefulSet be scaled down by one Pod, but not below the quorum", async () => {
    await scale(1);
    await waitUntil(async () => (await listPodUids()).length === 2, { what: "the end of one Pod" });
    const { stderr } = await bed.kubectl(["delete", "pod", "etcd-0"]);
    expect(stderr).to.include("pod etcd-0 is the leader");
    await waitUntil(
      async () => {
        const { stdout } = await bed.kubectl(["get", "events", "--field-selector=type=Warning"]);
        return stdout.includes("denied the request");
      },
      { what: "the denial of the second Pod" },
    );
    expect(await listPodUids()).to.have.length(2);
    await scale(3);
  });

  it("allows the deletion of the leader's Pod with a reason for break-glass, and audits it", async () => {
    const annotation = "etcd-leader-guard.gatewright.dev/break-glass=its disk is broken";
    await bed.kubectl(["annotate", "pod", "etcd-0", annotation]);
    const { exitCode, stderr } = await bed.kubectl(["delete", "pod", "etcd-0"]);
    expect(stderr).to.equal('Warning: etcd-leader-guard did not check etcd cluster "main": its disk is broken\n');
    expect(exitCode).to.equal(0);
    const audited = (await (await getSharedCluster()).readAuditEvents())
      .filter(({ objectRef }) => objectRef?.namespace === bed.namespace)
      .flatMap(({ annotations = {} }) => annotations[`${webhook}/break-glass`] ?? []);
    expect(audited).to.deep.equal(["its disk is broken"]);
  });

  it("denies a second deletion while its connection to the API server stalls, but allows break-glass", async () => {
    const remove = (name: string) => bed.plane.request(`${pods()}/${name}`, { method: "DELETE" });
    const evict = (name: string) =>
      bed.plane.request(`${pods()}/${name}/eviction`, { body: { ...eviction, metadata: { name } } });
    // The finalizer keeps the Pod terminating while its member still responds, like a member that is slow to stop.
    await patch("etcd-1", { metadata: { finalizers: ["example.com/hold"] } });
    proxy.blackHole();
    try {
      // This deletion leaves no key in etcd, like one that was allowed more than 30 s ago.
      await patch("etcd-1", { metadata: { annotations: { "etcd-leader-guard.gatewright.dev/break-glass": "stall" } } });
      expect((await remove("etcd-1")).status).to.equal(200);
      const responses = await Promise.all([remove("etcd-2"), evict("etcd-2")]);
      expect(responses.map(({ status }) => status)).to.deep.equal([403, 429]);
      for (const { text } of responses) expect(text).to.include("can't read etcd's Pods");
      proxy.forward();
      expect((await remove("etcd-2")).text).to.include("Pod etcd-1 is being deleted.");
    } finally {
      await patch("etcd-1", { metadata: { finalizers: null } });
    }
  });

  it("keeps two Pods of a StatefulSet that is scaled to zero, until the documented procedure is followed", async () => {
    await scale(0);
    await waitUntil(async () => (await listPodUids()).length === 2, { what: "the end of one Pod" });
    const page = await readFile("packages/plugin-etcd-leader-guard/docs/overriding.md", "utf8");
    const [, script = ""] = /## Scaling etcd to zero[^]*?```sh\n([^]*?)\n```/.exec(page) ?? [];
    for (const command of script.split("\n")) {
      // The test bed supplies `kubectl` and its own namespace.
      const { exitCode, stderr } = await bed.kubectl(command.replace(" --namespace etcd", "").split(" ").slice(1));
      expect(exitCode, stderr).to.equal(0);
    }
    await waitUntil(async () => (await listPodUids()).length === 0, { what: "the end of all Pods" });
    await scale(3);
    await waitUntil(async () => (await listPodUids()).length === 3, { what: "the new Pods" });
    expect((await bed.kubectl(["delete", "pod", "etcd-0"])).stderr).to.include("denied the request");
  });
});
