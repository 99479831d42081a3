import { type ControlPlane, waitUntil } from "@gatewright/testing/control-plane";

const NAME = "deny-probes";
const apiVersion = "admissionregistration.k8s.io/v1";

/**
 * Installs a policy that denies the reachability check, so that `gatewright register` works without a server.
 * @returns a function that removes the policy
 */
export async function denyProbes(plane: ControlPlane): Promise<() => Promise<void>> {
  const label = "gatewright.dev/reachability-check";
  const matchConstraints = {
    resourceRules: [{ apiGroups: ["*"], apiVersions: ["*"], resources: ["leases"], operations: ["CREATE"] }],
    objectSelector: { matchExpressions: [{ key: label, operator: "Exists" }] },
  };
  const items = [
    { kind: "ValidatingAdmissionPolicy", spec: { matchConstraints, validations: [{ expression: "false" }] } },
    { kind: "ValidatingAdmissionPolicyBinding", spec: { policyName: NAME, validationActions: ["Deny"] } },
  ].map((item) => ({ apiVersion, metadata: { name: NAME }, ...item }));
  const run = async (verb: "create" | "delete", status: number) => {
    await plane.kubectl([verb, "-f", "-"], { input: { apiVersion: "v1", kind: "List", items } });
    const path = "/apis/coordination.k8s.io/v1/namespaces/default/leases?dryRun=All";
    const body = { metadata: { name: "a", labels: { [label]: "none" } } };
    await waitUntil(async () => (await plane.request(path, { body })).status === status, { what: `a ${status}` });
  };
  await run("create", 422);
  return () => run("delete", 201);
}
