import { X509Certificate } from "node:crypto";
import { once } from "node:events";
import { type AddressInfo, createServer as createTcpServer } from "node:net";
import { type ClusterConnection, createServer, definePlugin, type Server } from "@gatewright/core";
import { createCa, createCertificate } from "@gatewright/core/tls";
import { type ControlPlane, startControlPlane, waitUntil } from "@gatewright/testing/control-plane";
import { expect } from "chai";
import { afterEach, beforeEach, describe, it } from "mocha";
import { createCertificateFixture } from "../../test/certificate-servers.ts";
import { connectCluster } from "../client/connect-cluster.ts";
import { getServiceHosts } from "../names.ts";
import { selfManagedCertificate } from "./self-managed-certificate.ts";

const CONFIGURATIONS = "/apis/admissionregistration.k8s.io/v1/validatingwebhookconfigurations";
const noop = definePlugin({ name: "noop", validate: { on: { "v1/pods": ["CREATE"] }, handle() {} } });

describe("a server whose certificate has 20 days left, beside another vendor's webhook for Secrets", () => {
  let plane: ControlPlane;
  let connection: ClusterConnection;
  let server: Server | undefined;
  beforeEach(async () => {
    plane = await startControlPlane({ controllerManager: false });
    connection = await connectCluster({ kubeconfig: plane.kubeconfig });
    const data = await createCertificate(await createCa(), getServiceHosts("hook", "default"), 20);
    await createCertificateFixture(connection).write(data);
  });
  afterEach(async () => {
    await server?.close();
    await connection?.close();
    await plane?.stop();
  });

  async function startBesideWebhook(port: number, failurePolicy: string): Promise<void> {
    const webhook = {
      name: "secrets.example.com",
      clientConfig: { url: `https://127.0.0.1:${port}` },
      rules: [{ apiGroups: [""], apiVersions: ["v1"], resources: ["secrets"], operations: ["*"] }],
      failurePolicy,
      sideEffects: "None",
      admissionReviewVersions: ["v1"],
    };
    await plane.request(CONFIGURATIONS, { body: { metadata: { name: "vendor" }, webhooks: [webhook] } });
    const probe = ["create", "secret", "generic", "probe", "--dry-run=server", "--request-timeout=3s"];
    await waitUntil(async () => (await plane.kubectl(probe)).exitCode !== 0, { what: "the webhook to be called" });
    server = await createServer({
      port: 0,
      metrics: { port: 0, host: "127.0.0.1" },
      log: "silent",
      shutdown: { gracePeriodSeconds: 0 },
      cluster: () => connectCluster({ kubeconfig: plane.kubeconfig }),
      tls: selfManagedCertificate({ service: { name: "hook", namespace: "default" } }),
      webhooks: { "pods.example.com": { plugins: [noop()] } },
    });
  }

  const toDays = (time: number) => Math.round((time - Date.now()) / 86_400_000);
  async function readDaysLeft(): Promise<number> {
    const metrics = await (await fetch(`http://127.0.0.1:${server?.metricsPort}/metrics`)).text();
    return toDays(Number(/expiry_timestamp_seconds\{certificate="leaf"\} (\S+)/.exec(metrics)?.[1]) * 1000);
  }
  async function expectRenewal(): Promise<void> {
    await waitUntil(async () => (await readDaysLeft()) === 90, { what: "the renewal", timeoutMs: 90_000 });
    const { "tls.crt": cert = "" } = await createCertificateFixture(connection).data();
    expect(toDays(new X509Certificate(cert).validToDate.getTime())).to.equal(90);
  }

  it("starts while the webhook is down, reports the old expiry, and renews once it can", async () => {
    await startBesideWebhook(1, "Fail");
    expect(await readDaysLeft()).to.equal(20);
    await plane.request(`${CONFIGURATIONS}/vendor`, { method: "DELETE" });
    await expectRenewal();
  });

  it("starts and renews while the webhook hangs for 10 s and fails open", async () => {
    await using hanging = createTcpServer((socket) => socket.on("error", () => {}).resume());
    await once(hanging.listen(0, "127.0.0.1"), "listening");
    await startBesideWebhook((hanging.address() as AddressInfo).port, "Ignore");
    await expectRenewal();
  });
});
