import { type ClusterConnection, ConfigurationError, type KubernetesObject } from "@gatewright/core";
import { type ControlPlane, startControlPlane, waitUntil } from "@gatewright/testing/control-plane";
import { expect } from "chai";
import { after, afterEach, before, beforeEach, describe, it } from "mocha";
import { issueCertificate, startTestRegistration, type TestRegistration } from "../../test/registering.ts";
import { connectCluster } from "../client/connect-cluster.ts";
import { RBAC_GROUP, registrationPolicyRules } from "../rbac.ts";
import { DEPLOYMENTS, waitForOtherReplica } from "../registration/deployment.ts";
import { type RegisterWebhooksOptions, resolveRegistrationSettings } from "../registration/registration-settings.ts";

const USER = "server";

// No test creates the Service, so the API server never calls a cluster IP.
describe("the server's workload, with real controllers and the generated RBAC rules", () => {
  let plane: ControlPlane;
  let connection: ClusterConnection;
  let namespace: string;
  let testCount = 0;
  const running: TestRegistration[] = [];
  before(async () => {
    plane = await startControlPlane({ users: { [USER]: [] } });
    connection = await connectCluster({ kubeconfig: plane.kubeconfigFor(USER) });
  });
  beforeEach(async () => {
    namespace = `test-${++testCount}`;
    await kubectl(["create", "namespace", namespace]);
  });
  afterEach(async () => {
    for (const { registration } of running.splice(0)) await registration.close();
  });
  after(async () => {
    await connection.close();
    await plane.stop();
  });

  async function kubectl(args: string[], input?: object): Promise<void> {
    const { exitCode, stderr } = await plane.kubectl(["--namespace", namespace, ...args], input && { input });
    expect(exitCode, stderr).to.equal(0);
  }

  async function grant(options: RegisterWebhooksOptions = {}): Promise<void> {
    const granted = registrationPolicyRules(options);
    const common = { apiVersion: `${RBAC_GROUP}/v1`, metadata: { name: namespace } };
    const subjects = [{ kind: "User", name: USER }];
    const items = Object.entries({ ClusterRole: granted.cluster, Role: granted.namespace }).flatMap(([kind, rules]) => [
      { ...common, kind, rules },
      { ...common, kind: `${kind}Binding`, roleRef: { apiGroup: RBAC_GROUP, kind, name: namespace }, subjects },
    ]);
    await kubectl(["create", "-f", "-"], { apiVersion: "v1", kind: "List", items });
    await waitUntil(() => connection.get("v1/namespaces", namespace), { what: "the Role to take effect" });
  }

  function createWorkload(kind: string, name: string, spec = {}, labels: object = { app: "a" }): Promise<void> {
    // The finalizer keeps a deleted Pod terminating, as a kubelet would.
    const metadata = { labels, finalizers: ["example.com/test"] };
    const template = { metadata, spec: { containers: [{ name: "a", image: "a" }] } };
    return kubectl(["create", "-f", "-"], {
      apiVersion: "apps/v1",
      kind,
      metadata: { name },
      spec: { selector: { matchLabels: labels }, template, ...spec },
    });
  }

  async function waitForPod(except?: string): Promise<string> {
    const findPod = async () => {
      const pods: KubernetesObject[] = (await plane.request(`/api/v1/namespaces/${namespace}/pods`)).body.items;
      return pods.map(({ metadata }) => metadata?.name).find((name) => name !== except);
    };
    return (await waitUntil(findPod, { what: "a Pod" }))!;
  }

  const readStatus = async (name: string) =>
    (await plane.request(`/apis/apps/v1/namespaces/${namespace}/deployments/${name}`)).body.status;

  async function start(pod: string, options: RegisterWebhooksOptions = {}) {
    const certificate = await issueCertificate("example.com");
    const service = { name: options.deployment?.name ?? "gatewright", namespace };
    const server = await startTestRegistration({ connection, certificate, pod, service, ...options });
    running.push(server);
    return server.registration;
  }

  async function expectRejection(options: RegisterWebhooksOptions, reason: string): Promise<void> {
    await grant(options);
    const error = await start(await waitForPod(), options).then(
      () => "started",
      (thrown: unknown) => thrown,
    );
    expect(error).to.be.instanceOf(ConfigurationError);
    expect(String(error)).to.include(reason);
  }

  for (const [how, options] of Object.entries({ with: { deployment: { name: "gatewright" } }, without: {} })) {
    describe(`${how} the deployment option`, () => {
      for (const [kind, name] of [
        ["StatefulSet", "gatewright"],
        ["Deployment", "gatewright-other"],
      ] as const) {
        it(`rejects the ${kind} ${name}`, async () => {
          await createWorkload(kind, name);
          await expectRejection(options, `Deployment ${namespace}/gatewright does not exist`);
        });
      }

      it("rejects an Argo Rollout whose workloadRef is the Deployment", async () => {
        await createWorkload("Deployment", "gatewright", { replicas: 0 });
        await createWorkload("ReplicaSet", "gatewright-5d4", {}, { "rollouts-pod-template-hash": "5d4" });
        await expectRejection(options, "Argo Rollout");
      });

      it("becomes ready after the Deployment is deleted with --cascade=orphan", async () => {
        await grant(options);
        await createWorkload("Deployment", "gatewright");
        const pod = await waitForPod();
        await kubectl(["delete", "deployment", "gatewright", "--cascade=orphan"]);
        expect((await start(pod, options)).unready()).to.deep.equal([]);
      });
    });
  }

  it("rejects Flagger's primary Deployment, unless deployment.name names it", async () => {
    await createWorkload("Deployment", "gatewright", { replicas: 0 });
    await createWorkload("Deployment", "gatewright-primary", {}, { app: "a-primary" });
    const pod = await waitForPod();
    await kubectl(["annotate", "pod", pod, "flagger-id=5d4"]);
    await expectRejection({}, "Flagger");
    await start(pod, { deployment: { name: "gatewright-primary" } });
  });

  it("starts in its own Deployment, even with Argo's label", async () => {
    await grant();
    await createWorkload("Deployment", "gatewright", {}, { "rollouts-pod-template-hash": "5d4" });
    await start(await waitForPod());
  });

  it("starts in a second Deployment, such as a canary", async () => {
    await grant();
    await createWorkload("Deployment", "gatewright", { replicas: 0 });
    await createWorkload("Deployment", "canary", {}, { app: "canary" });
    await start(await waitForPod());
  });

  it("starts in a StatefulSet with a URL, or if it can't read the Deployment or find its Pod", async () => {
    await grant();
    await createWorkload("StatefulSet", "gatewright");
    const pod = await waitForPod();
    await start(pod, { url: "https://127.0.0.1:1" });
    await start(pod, { name: "gatewright", deployment: { name: "forbidden" } });
    await start("laptop");
  });

  it("starts in a Pod without a controller", async () => {
    await grant();
    await waitUntil(() => kubectl(["run", "bare", "--image=a"]).then(() => true));
    await start("bare");
  });

  for (const length of [50, 63]) {
    it(`tells a new replica from an old one if the Deployment's name has ${length} characters`, async () => {
      const name = "a".repeat(length);
      const options = { deployment: { name } };
      await grant(options);
      await createWorkload("Deployment", name);
      const oldPod = await waitForPod();
      await kubectl(["set", "image", `deployment/${name}`, "a=b"]);
      const newPod = await waitForPod(oldPod);
      await waitUntil(async () => (await readStatus(name)).replicas === 2);
      expect(await (await start(newPod, options)).isRollingOut()).to.equal(true);
      expect(await (await start(oldPod, options)).isRollingOut()).to.equal(false);
    });
  }

  describe("a terminating replica", () => {
    /** Returns whether the replica keeps polling the Deployment. If it does, the Deployment's deletion is simulated. */
    async function keepsWaiting(pod: string): Promise<boolean> {
      await grant();
      let remainingPolls = 4;
      const get: ClusterConnection["get"] = async (resource, name, options) =>
        resource === DEPLOYMENTS && --remainingPolls === 0 ? undefined : connection.get(resource, name, options);
      await waitForOtherReplica({ get }, resolveRegistrationSettings({ settleSeconds: 0 }, { namespace }), pod);
      return remainingPolls === 0;
    }
    const untilReplicas = (count: number) =>
      waitUntil(async () => ((await readStatus("gatewright")).replicas ?? 0) === count, { what: `${count} replicas` });
    async function deploy(type: string): Promise<string> {
      await createWorkload("Deployment", "gatewright", { strategy: { type } });
      await untilReplicas(1);
      return waitForPod();
    }

    it("doesn't wait in a rollout with the Recreate strategy", async () => {
      const pod = await deploy("Recreate");
      await kubectl(["set", "image", "deployment/gatewright", "a=b"]);
      await untilReplicas(0);
      expect(await keepsWaiting(pod)).to.equal(false);
    });

    it("waits with the Recreate strategy if only its Pod is deleted", async () => {
      const pod = await deploy("Recreate");
      await kubectl(["delete", "pod", pod, "--wait=false"]);
      await waitForPod(pod);
      await untilReplicas(1);
      expect(await keepsWaiting(pod)).to.equal(true);
    });

    it("waits with the RollingUpdate strategy while its replacement is rejected", async () => {
      const pod = await deploy("RollingUpdate");
      await kubectl(["label", "namespace", namespace, "pod-security.kubernetes.io/enforce=restricted"]);
      await kubectl(["delete", "pod", pod, "--wait=false"]);
      await untilReplicas(0);
      expect(await keepsWaiting(pod)).to.equal(true);
    });
  });
});
