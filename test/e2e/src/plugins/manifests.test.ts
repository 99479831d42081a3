import { describeServer, type PolicyRule } from "@gatewright/core";
import { certificatePolicyRules, registrationPolicyRules } from "@gatewright/kubernetes";
import { rolloutRolePolicyRules } from "@gatewright/kubernetes/registration";
import { loadConfigFile } from "@gatewright/server";
import { type ControlPlane, waitUntil } from "@gatewright/testing/control-plane";
import { expect } from "chai";
import { after, before, describe, it } from "mocha";
import { parseAllDocuments } from "yaml";
import { getSharedCluster } from "../shared-control-plane.ts";
import { configFile, gatewright, name, namespace } from "./gatewright-command.ts";

/** Every ServiceAccount may review its own permissions and, since Kubernetes 1.37, read ClusterTrustBundles. */
const GRANTED_TO_ALL = /^(create selfsubject|(get|list|watch) clustertrustbundles\.)/;

describe("the output of gatewright manifests, applied with kubectl", () => {
  let plane: ControlPlane;
  let manifests: string;
  before(async () => {
    ({ plane } = await getSharedCluster());
    manifests = await gatewright("manifests", "-c", configFile);
    // The etcd guard gets a Role in this namespace.
    await plane.request("/api/v1/namespaces", { body: { metadata: { name: "etcd" } } });
  });
  // Otherwise, the servers of other suites would wait for its rollout.
  after(() => plane?.kubectl(["delete", "deployment", name, "--namespace", namespace]));

  const apply = (input: string) => plane.kubectl(["apply", "--server-side", "--validate=strict", "-f", "-"], { input });
  const list = async (path: string) => (await plane.request(path)).body.items;

  it("creates all objects without a warning, and changes nothing the second time", async () => {
    const { exitCode, stdout, stderr } = await apply(manifests);
    expect({ exitCode, stderr }).to.deep.equal({ exitCode: 0, stderr: "" });
    const objects = parseAllDocuments(manifests);
    expect(stdout.match(/ serverside-applied$/gm)).to.have.length(objects.length);
    // kubectl also shows what a controller writes between its read and its dry run. A real difference stays.
    await waitUntil(
      async () => {
        const diff = await plane.kubectl(["diff", "--server-side", "-f", "-"], { input: manifests });
        expect(diff, diff.stdout + diff.stderr).to.deep.equal({ stdout: "", stderr: "", exitCode: 0 });
        return true;
      },
      { what: "an empty diff" },
    );
  });

  it("creates two Pods that pass Pod Security level restricted, with their ServiceAccount and priority", async () => {
    const { body } = await plane.request(`/api/v1/namespaces/${namespace}`);
    expect(body.metadata.labels).to.include({ "pod-security.kubernetes.io/enforce": "restricted" });
    const pods = `/api/v1/namespaces/${namespace}/pods`;
    await waitUntil(async () => (await list(pods)).length === 2, { what: "two Pods" });
    for (const { spec } of await list(pods)) {
      expect(spec.serviceAccountName).to.equal(name);
      expect(spec.priorityClassName).to.equal("system-cluster-critical");
    }
  });

  it("gives the ServiceAccount exactly the declared permissions", async () => {
    const token = `/api/v1/namespaces/${namespace}/serviceaccounts/${name}/token`;
    const { body } = await plane.request(token, { body: { spec: {} } });
    const headers = { authorization: `Bearer ${body.status.token}` };
    const permissionsIn = async (where: string) => {
      const path = "/apis/authorization.k8s.io/v1/selfsubjectrulesreviews";
      const review = await plane.request(path, { headers, body: { spec: { namespace: where } } });
      const rules: PolicyRule[] = review.body.status.resourceRules;
      return listPermissions(rules).filter((permission) => !GRANTED_TO_ALL.test(permission));
    };
    const { cluster, own } = await getDeclaredRules();
    expect(await permissionsIn("default")).to.deep.equal(listPermissions(cluster));
    expect(await permissionsIn(namespace)).to.deep.equal(listPermissions([...cluster, ...own]));
  });
});

/**
 * Returns the rules that the plugins declare, and those that the server needs for its certificate and its registration:
 * for all namespaces, and for the namespace of the server.
 */
async function getDeclaredRules(): Promise<{ cluster: PolicyRule[]; own: PolicyRule[] }> {
  const options = await loadConfigFile(configFile, { importPlugin: (from) => import(from) });
  const { policyRules, namespacedPolicyRules } = await describeServer(options);
  const registration = registrationPolicyRules({ deployment: { name } });
  const rolloutRoles = rolloutRolePolicyRules(name);
  // Leader election needs Leases only in the server's namespace.
  const isLease = ({ apiGroups: [group] }: PolicyRule) => group === "coordination.k8s.io";
  const ofPlugins = policyRules.filter((rule) => !isLease(rule));
  const leases = policyRules.filter(isLease);
  return {
    cluster: [...ofPlugins, ...registration.cluster, ...rolloutRoles.cluster],
    own: [
      ...leases,
      ...(namespacedPolicyRules.get("") ?? []),
      ...registration.namespace,
      ...rolloutRoles.namespace,
      ...certificatePolicyRules(),
    ],
  };
}

/** Returns a line for each permission, such as `get deployments.apps gatewright`. */
function listPermissions(rules: readonly PolicyRule[]): string[] {
  const permissions = rules.flatMap(({ apiGroups, resources, verbs, resourceNames = [""] }) =>
    apiGroups.flatMap((group) =>
      resources.flatMap((resource) =>
        verbs.flatMap((verb) => resourceNames.map((resourceName) => `${verb} ${resource}.${group} ${resourceName}`)),
      ),
    ),
  );
  return [...new Set(permissions)].toSorted();
}
