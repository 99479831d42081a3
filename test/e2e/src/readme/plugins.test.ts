// Tests the table of larger plugins in README.md.
import { connectCluster } from "@gatewright/kubernetes";
import etcdLeaderGuard from "@gatewright/plugin-etcd-leader-guard";
import namespaceQuota from "@gatewright/plugin-namespace-quota";
import namespaceTenancy from "@gatewright/plugin-namespace-tenancy";
import runAsNonRoot from "@gatewright/plugin-run-as-nonroot";
import { startEtcd } from "@gatewright/test-helpers";
import { waitUntil } from "@gatewright/testing/control-plane";
import { expect } from "chai";
import { describe, it } from "mocha";
import { pod } from "../pods.ts";
import { useTestBed } from "../test-fixture.ts";

const timeoutMs = 300_000;

describe("the plugins of README.md", () => {
  const bed = useTestBed();
  const server = { cluster: () => connectCluster({ kubeconfig: bed.plane.kubeconfig }) };

  it("namespace-tenancy: the creator of a namespace owns it, and others cannot write in it", async () => {
    await bed.serve([namespaceTenancy({ allowedNames: ["*"] })], { server });
    const apiGroup = "rbac.authorization.k8s.io";
    const roleRef = { apiGroup, kind: "ClusterRole", name: "cluster-admin" };
    const subjects = [{ apiGroup, kind: "Group", name: "tenants" }];
    const body = { metadata: { name: "tenants" }, roleRef, subjects };
    await bed.plane.request(`/apis/${apiGroup}/v1/clusterrolebindings`, { body });
    const as = (user: string, ...args: string[]) => bed.plane.kubectl(["--as", user, "--as-group=tenants", ...args]);
    const create = async () => (await as("ann", "create", "namespace", "team-a")).exitCode === 0;
    await waitUntil(create, { what: "the permissions of ann", timeoutMs });
    const write = ["create", "configmap", "settings", "--namespace=team-a"];
    const { stderr } = await as("ben", ...write);
    expect(stderr).to.include('user "ben" is not a member of namespace "team-a" (owners: ann)');
    expect(await as("ann", ...write)).to.include({ exitCode: 0, stderr: "" });
  });

  it("namespace-quota: a new namespace gets a ResourceQuota and a LimitRange", async () => {
    const limits = [{ type: "Container", default: { memory: "1Gi" } }];
    const rule = { match: { names: ["new"] }, quota: { pods: 10 }, limitRange: { limits } };
    await bed.serve([namespaceQuota({ rules: [rule] })], {
      server: { ...server, leaderElection: { namespace: bed.namespace } },
    });
    await bed.plane.kubectl(["create", "namespace", "new"]);
    const get = ["get", "resourcequota,limitrange", "--namespace=new", "--output=name"];
    const expected = "resourcequota/gatewright-quota\nlimitrange/gatewright-quota\n";
    await waitUntil(async () => (await bed.plane.kubectl(get)).stdout === expected, {
      what: "the quota",
      timeoutMs,
    });
  });

  it("etcd-leader-guard: the leader's Pod cannot be deleted, but a follower's can", async () => {
    const etcd = await startEtcd({ members: 3, hasStableLeader: true });
    try {
      const members = Object.fromEntries(etcd.members.map(({ name, endpoint }) => [name, endpoint]));
      for (const name of Object.keys(members)) {
        await bed.kubectl(["create", "-f", "-"], pod(name));
        const conditions = [{ type: "Ready", status: "True" }];
        await bed.plane.request(`/api/v1/namespaces/${bed.namespace}/pods/${name}/status`, {
          method: "PATCH",
          body: { status: { phase: "Running", conditions } },
        });
      }
      const clusters = [{ name: "main", namespace: bed.namespace, members }];
      await bed.serve([etcdLeaderGuard({ clusters })], { server });
      const leader = await etcd.leader();
      const { stderr } = await bed.kubectl(["delete", "pod", leader.name]);
      expect(stderr).to.include(`pod ${leader.name} is the leader`);
      const [follower] = etcd.members.filter((member) => member !== leader);
      const deleted = await bed.kubectl(["delete", "pod", `${follower?.name}`]);
      expect(deleted).to.include({ exitCode: 0, stderr: "" });
    } finally {
      await etcd.stop();
    }
  });

  it("run-as-nonroot: Pods run as a non-root user, unless they ask for root", async () => {
    await bed.serve([runAsNonRoot()]);
    await bed.kubectl(["create", "-f", "-"], pod("ordinary"));
    const ordinary = (await bed.getStored("pod/ordinary")).spec.securityContext;
    expect(ordinary).to.deep.equal({ runAsNonRoot: true, runAsUser: 1234 });
    await bed.kubectl(["create", "-f", "-"], pod("root", { runAsNonRoot: false }));
    const root = (await bed.getStored("pod/root")).spec.securityContext;
    expect(root).to.deep.equal({ runAsNonRoot: false });
  });
});
