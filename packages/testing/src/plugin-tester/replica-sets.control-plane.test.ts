import { SYSTEM_CONTROLLERS } from "@gatewright/core";
import { expect } from "chai";
import { after, before, describe, it } from "mocha";
import { pullPolicy, WORKLOADS, workload } from "../../test/pull-policy.ts";
import { type ServedPlane, startServedPlane } from "../../test/served-control-plane.ts";
import { waitUntil } from "../binaries/wait-until.ts";

const HOOKS = {
  unsafe: {},
  "without-replicasets": { on: { "apps/v1/deployments": WORKLOADS["apps/v1/deployments"] } },
  exempting: { exemptUsernames: SYSTEM_CONTROLLERS },
};
const APPS = "/apis/apps/v1/namespaces/default";

describe("a mutator of Pod templates, and a Deployment that is older than it", () => {
  let served: ServedPlane;
  before(async () => {
    const webhooks = Object.fromEntries(
      Object.entries(HOOKS).map(([app, hook]) => [
        `${app}.gatewright.dev`,
        // The Deployment lacks this label, so it stays unchanged like an older one. Its ReplicaSets have the label.
        { objectSelector: { matchLabels: { app } }, plugins: [pullPolicy(hook)()] },
      ]),
    );
    served = await startServedPlane(import.meta.filename, { webhooks, controllerManager: true });
  });
  after(() => served?.close());

  const listReplicaSets = async (app: string) =>
    (await served.plane.request(`${APPS}/replicasets?labelSelector=app=${app}`)).body.items;

  it("makes the controller replace its ReplicaSet, which the server denies", async () => {
    await served.plane.request(`${APPS}/deployments`, { body: workload("Deployment", "unsafe") });
    const isDenied = async () =>
      (await served.plane.request(`${APPS}/deployments/unsafe`)).text.includes("without end");
    await waitUntil(isDenied, { what: "the denial of a second ReplicaSet" });
    expect(await listReplicaSets("unsafe")).to.have.length(1);
    await served.plane.request(`${APPS}/deployments/unsafe`, { method: "DELETE" });
  });

  for (const app of ["without-replicasets", "exempting"]) {
    it(`leaves one ReplicaSet with the fix ${app}`, async () => {
      await served.plane.request(`${APPS}/deployments`, { body: workload("Deployment", app) });
      const { exitCode, stderr } = await served.plane.kubectl(["rollout", "status", `deployment/${app}`]);
      expect(exitCode, stderr).to.equal(0);
      const [replicaSet, ...others] = await listReplicaSets(app);
      expect(others).to.deep.equal([]);
      // The ReplicaSets that PluginTester sends have these annotations too.
      expect(replicaSet.metadata.annotations).to.have.keys(
        ["revision", "desired-replicas", "max-replicas"].map((name) => `deployment.kubernetes.io/${name}`),
      );
      expect(replicaSet.spec.template.spec.containers[0].imagePullPolicy).to.equal("IfNotPresent");
    });
  }
});
