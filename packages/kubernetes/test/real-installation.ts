import { once } from "node:events";
import { type AddressInfo, createServer } from "node:net";
import type { ClusterConnection, WebhookEndpoint } from "@gatewright/core";
import { type ControlPlane, startControlPlane, waitUntil } from "@gatewright/testing/control-plane";
import { connectCluster } from "../src/client/connect-cluster.ts";
import { registrationPolicyRules } from "../src/rbac.ts";
import { endpoint, everything } from "./endpoints.ts";
import { issueCertificate, startTestRegistration, type TestCertificate, type TestRegistration } from "./registering.ts";

export const NAMESPACE = "gatewright-system";
const ACCOUNT = `system:serviceaccount:${NAMESPACE}:gatewright`;
const GROUPS = ["system:serviceaccounts", `system:serviceaccounts:${NAMESPACE}`];
const RBAC = "rbac.authorization.k8s.io";

/** A URL on which no server listens, so every call of a webhook fails immediately. */
const UNREACHABLE_URL = "https://127.0.0.1:9";

/** Test webhooks for an outage: they match all requests, and no server handles them. */
const catchAllEndpoints: readonly WebhookEndpoint[] = [
  endpoint("all.example.com", "mutate", { rules: [everything] }),
  endpoint("all.example.com", "validate", { rules: [everything] }),
];

const REPLICAS = 2;
const labels = { app: "gatewright" };
const deployment = {
  apiVersion: "apps/v1",
  kind: "Deployment",
  metadata: { name: "gatewright", namespace: NAMESPACE },
  spec: {
    replicas: REPLICAS,
    selector: { matchLabels: labels },
    template: { metadata: { labels }, spec: { containers: [{ name: "a", image: "a" }] } },
  },
};

/** A real control plane in which tests install Gatewright and simulate an outage. */
export interface RealInstallation {
  readonly plane: ControlPlane;
  /** Returns a connection with the ServiceAccount's permissions, which are only those of `registrationPolicyRules`. */
  connection(): ClusterConnection;
  /** PEM of the CA of the servers. */
  readonly ca: string;
  /** Creates everything except the webhook configurations. Resolves when the Deployment's replicas are ready. */
  install(): Promise<void>;
  /** Registers webhooks that no server handles. By default, they match all requests. */
  start(endpoints?: readonly WebhookEndpoint[], certificate?: TestCertificate): Promise<TestRegistration>;
  /** Creates the server's Service, and starts a replica whose webhooks match all requests and call that Service. */
  startBehindService(): Promise<TestRegistration>;
  /** Checks by a dry run whether the webhooks allow writes of other objects. */
  allowsWrites(): Promise<boolean>;
  stop(): Promise<void>;
}

export async function startRealInstallation(): Promise<RealInstallation> {
  const plane = await startControlPlane({ users: { [ACCOUNT]: GROUPS } });
  const certificate: TestCertificate = await issueCertificate("127.0.0.1");
  const connection = await connectCluster({ kubeconfig: plane.kubeconfigFor(ACCOUNT) });
  const deploymentsPath = `/apis/apps/v1/namespaces/${NAMESPACE}/deployments`;
  const listener = createServer((socket) => socket.destroy()).listen(0, "127.0.0.1");
  await once(listener, "listening");
  return {
    plane,
    ca: certificate.ca,
    connection: () => connection,
    async install() {
      const namespace = { apiVersion: "v1", kind: "Namespace", metadata: { name: NAMESPACE } };
      const input = { apiVersion: "v1", kind: "List", items: [namespace, ...createRbacObjects(), deployment] };
      const { exitCode, stderr } = await plane.kubectl(["apply", "-f", "-"], { input });
      if (exitCode !== 0) throw new Error(stderr);
      await markPodsReady(plane);
      await waitUntil(
        async () => (await plane.request(`${deploymentsPath}/gatewright`)).body.status.availableReplicas === REPLICAS,
        { what: "the Deployment to be available" },
      );
    },
    start: (endpoints = catchAllEndpoints, serverCertificate = certificate) =>
      startTestRegistration({
        connection,
        certificate: serverCertificate,
        endpoints,
        url: UNREACHABLE_URL,
        deployment: { name: "gatewright", namespace: NAMESPACE },
      }),
    async startBehindService() {
      // An alias for a listener of our own, because the API server would dial a cluster IP.
      const { port } = listener.address() as AddressInfo;
      const metadata = { name: "gatewright", namespace: NAMESPACE };
      const spec = { type: "ExternalName", externalName: "127.0.0.1", ports: [{ port }] };
      await plane.request(`/api/v1/namespaces/${NAMESPACE}/services`, { body: { metadata, spec } });
      const { items } = (await plane.request(`/api/v1/namespaces/${NAMESPACE}/pods`)).body;
      return startTestRegistration({
        connection,
        certificate: await issueCertificate(`gatewright.${NAMESPACE}.svc`),
        endpoints: catchAllEndpoints,
        service: { ...metadata, port },
        deployment: metadata,
        pod: items[0].metadata.name,
      });
    },
    async allowsWrites() {
      const body = { metadata: { name: "probe" } };
      const path = "/api/v1/namespaces/default/configmaps?dryRun=All";
      return (await plane.request(path, { body })).status === 201;
    },
    async stop() {
      listener.close();
      await connection.close();
      await plane.stop();
    },
  };
}

function createRbacObjects(): object[] {
  const { cluster, namespace } = registrationPolicyRules();
  const subjects = [{ kind: "ServiceAccount", name: "gatewright", namespace: NAMESPACE }];
  const apiVersion = `${RBAC}/v1`;
  const name = "gatewright";
  const roleWithBinding = (kind: "ClusterRole" | "Role", metadata: object, rules: object[]): object[] => [
    { apiVersion, kind, metadata, rules },
    { apiVersion, kind: `${kind}Binding`, metadata, roleRef: { apiGroup: RBAC, kind, name }, subjects },
  ];
  return [
    ...roleWithBinding("ClusterRole", { name }, cluster),
    ...roleWithBinding("Role", { name, namespace: NAMESPACE }, namespace),
  ];
}

/** Sets the status of the Deployment's pods to ready, because the test cluster has no kubelet. */
async function markPodsReady(plane: ControlPlane): Promise<void> {
  const path = `/api/v1/namespaces/${NAMESPACE}/pods`;
  const pods = await waitUntil(
    async () => {
      const { items } = (await plane.request(`${path}?labelSelector=app=gatewright`)).body;
      return items.length === REPLICAS ? (items as { metadata: { name: string } }[]) : undefined;
    },
    { what: "the Deployment's pods" },
  );
  const lastTransitionTime = new Date().toISOString();
  const conditions = [{ type: "Ready", status: "True", lastTransitionTime }];
  for (const { metadata } of pods ?? []) {
    const body = { status: { phase: "Running", conditions } };
    await plane.request(`${path}/${metadata.name}/status`, { method: "PATCH", body });
  }
}
