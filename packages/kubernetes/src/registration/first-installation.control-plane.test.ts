import { once } from "node:events";
import { mkdtemp, rm, writeFile } from "node:fs/promises";
import type { AddressInfo } from "node:net";
import { tmpdir } from "node:os";
import { join } from "node:path";
import { createServer as createTlsServer } from "node:tls";
import { type ClusterConnection, createServer, definePlugin } from "@gatewright/core";
import { silentLogger } from "@gatewright/core/diagnostics";
import { startTcpProxy, type TcpProxy } from "@gatewright/test-helpers";
import { useControlPlane } from "@gatewright/test-helpers/shared-control-plane";
import { type ControlPlane, waitUntil } from "@gatewright/testing/control-plane";
import { expect } from "chai";
import { after, afterEach, before, beforeEach, describe, it } from "mocha";
import { createAuthority } from "../../../core/test/test-authority.ts";
import { readRegistered, startTestRegistration, type TestRegistration } from "../../test/registering.ts";
import { connectCluster } from "../client/connect-cluster.ts";
import { CONFIGURATIONS } from "../configurations/webhook-configurations.ts";

const REACHABILITY_WEBHOOK = "gatewright.reachable.gatewright.dev";
const ALL_WEBHOOKS = ["a.example.com", "a.example.com", REACHABILITY_WEBHOOK];

const on = { "v1/configmaps": ["CREATE"] } as const;
const noForbidden = definePlugin({
  name: "no-forbidden",
  mutate: { on, handle() {} },
  validate: {
    on,
    handle({ object }, { deny }) {
      if (object.metadata.name === "forbidden") deny("it is forbidden");
    },
  },
});

describe("a first installation, on a real API server", () => {
  const cleanups: (() => unknown)[] = [];
  let plane: ControlPlane;
  let connection: ClusterConnection;
  /** Has the role of the Pod's address. */
  let proxy: TcpProxy;
  let ports: { server: number; sidecar: number };
  let start: () => Promise<TestRegistration>;
  let replica: TestRegistration;

  before(async () => {
    plane = await useControlPlane(import.meta.filename, { controllerManager: false });
    connection = await connectCluster({ kubeconfig: plane.kubeconfig });
    // The webhooks are not called in the server's own namespace, which is `default` here.
    await plane.request("/api/v1/namespaces", { body: { metadata: { name: "shop" } } });
    const folder = await mkdtemp(join(tmpdir(), "gatewright-first-installation-"));
    const authority = await createAuthority();
    const leaf = await authority.issue({ hosts: ["127.0.0.1"] });
    const files = { cert: join(folder, "tls.crt"), key: join(folder, "tls.key") };
    await writeFile(files.cert, leaf.cert);
    await writeFile(files.key, leaf.key);
    const server = await createServer({
      port: 0,
      log: silentLogger,
      shutdown: { gracePeriodSeconds: 0 },
      tls: { files },
      webhooks: { "a.example.com": { plugins: [noForbidden()] } },
    });
    // Like a mesh's sidecar, this one presents a certificate from its own CA.
    const sidecar = createTlsServer(await (await createAuthority()).issue({ hosts: ["127.0.0.1"] }));
    await once(sidecar.listen(0, "127.0.0.1"), "listening");
    ports = { server: server.port, sidecar: (sidecar.address() as AddressInfo).port };
    cleanups.push(
      () => sidecar.close(),
      () => server.close(),
      () => connection.close(),
      () => rm(folder, { recursive: true }),
    );
    start = () =>
      startTestRegistration({
        connection,
        certificate: { ca: authority.cert, cert: leaf.cert },
        endpoints: server.endpoints,
        url: `https://127.0.0.1:${proxy.port}`,
        isReachable: "ask the API server",
        checkMs: 200,
        loadMs: 3_000,
      });
  });
  beforeEach(async () => {
    proxy = await startTcpProxy();
  });
  afterEach(async () => {
    await replica?.registration.close();
    // Otherwise, the API server would reach the server over a connection from an earlier test.
    await proxy.close();
    await waitUntil(async () => (await create("allowed")) === 201, { what: "the removal of the webhooks" });
  });
  after(async () => {
    for (const cleanup of cleanups) await cleanup();
  });

  const create = async (name: string) =>
    (await plane.request("/api/v1/namespaces/shop/configmaps?dryRun=All", { body: { metadata: { name } } })).status;
  const listWebhooks = async () =>
    Object.values(await readRegistered(connection)).flatMap((live) => live?.webhooks?.map(({ name }) => name) ?? []);
  const untilEnforced = () => waitUntil(async () => (await create("forbidden")) === 403, { what: "enforcement" });
  const untilNotEnforcedYet = async () => {
    await waitUntil(() => replica.lines.some((line) => line.includes("x509")), { what: "the API server's error" });
    return replica.lines.find((line) => line.includes("x509"));
  };

  it("fails no request behind a sidecar, says why nothing is enforced, and enforces once the sidecar is gone", async () => {
    proxy.target = ports.sidecar;
    const statuses = new Set<number>();
    let isWriting = true;
    const writing = (async () => {
      while (isWriting) statuses.add(await create("allowed"));
    })();
    try {
      replica = await start();
      expect(await untilNotEnforcedYet())
        .to.match(/^error: nothing is enforced yet/)
        .and.include("service mesh");
      expect(await listWebhooks()).to.deep.equal([REACHABILITY_WEBHOOK]);
      expect([await replica.metric("current"), await replica.metric("reachable")]).to.deep.equal([0, 0]);
      proxy.target = ports.server;
      await untilEnforced();
    } finally {
      isWriting = false;
      await writing;
    }
    expect([...statuses]).to.deep.equal([201]);
    await waitUntil(async () => (await replica.metric("reachable")) === 1, { what: "the metric" });
  });

  it("keeps and restores the registered webhooks while the API server cannot call them", async () => {
    proxy.target = ports.server;
    replica = await start();
    await untilEnforced();
    const registered = await readRegistered(connection);
    proxy.target = ports.sidecar;
    await replica.untilLogged("the API server cannot call the webhooks, so requests fail");
    expect(await readRegistered(connection)).to.deep.equal(registered);

    await Promise.all(Object.values(CONFIGURATIONS).map((resource) => connection.delete(resource, "gatewright")));
    await waitUntil(async () => (await listWebhooks()).length === ALL_WEBHOOKS.length, { what: "drift correction" });
    expect(replica.lines.join("\n")).not.to.include("nothing is enforced yet");
  });

  it("keeps waiting if somebody deletes the reachability webhook during the check", async () => {
    proxy.target = ports.sidecar;
    replica = await start();
    await untilNotEnforcedYet();
    for (let round = 0; round < 2; round++) {
      await connection.delete(CONFIGURATIONS.validate, "gatewright");
      await waitUntil(async () => (await listWebhooks()).length > 0, { what: "a webhook" });
      expect(await listWebhooks()).to.deep.equal([REACHABILITY_WEBHOOK]);
    }
  });

  it("registers with a warning if another webhook rejects the check", async () => {
    const other = {
      apiVersion: "admissionregistration.k8s.io/v1",
      kind: "MutatingWebhookConfiguration",
      metadata: { name: "other" },
      webhooks: [
        {
          name: "other.example.com",
          clientConfig: { url: "https://127.0.0.1:9" },
          rules: [{ apiGroups: ["*"], apiVersions: ["*"], resources: ["leases"], operations: ["CREATE"] }],
          matchConditions: [{ name: "dry-run", expression: "request.dryRun" }],
          sideEffects: "None",
          admissionReviewVersions: ["v1"],
        },
      ],
    };
    const leases = "/apis/coordination.k8s.io/v1/namespaces/default/leases?dryRun=All";
    const untilLeasesGet = (status: number) =>
      waitUntil(async () => (await plane.request(leases, { body: { metadata: { name: "a" } } })).status === status, {
        what: `a ${status} for Leases`,
      });
    await connection.create(CONFIGURATIONS.mutate, other, { fieldManager: "test" });
    try {
      await untilLeasesGet(500);
      proxy.target = ports.server;
      replica = await start();
      await untilEnforced();
      expect(replica.lines.join("\n")).to.match(/^warn: cannot check whether .*other\.example\.com/m);
    } finally {
      await connection.delete(CONFIGURATIONS.mutate, "other");
      await untilLeasesGet(201);
    }
  });

  it("registers with a warning if a cloud excludes the server's namespace from the reachability webhook", async () => {
    proxy.target = ports.sidecar;
    replica = await start();
    await untilNotEnforcedYet();
    const exclusion = { key: "kubernetes.io/metadata.name", operator: "NotIn", values: ["default"] };
    const patch = [{ op: "add", path: "/webhooks/0/namespaceSelector", value: { matchExpressions: [exclusion] } }];
    await plane.kubectl([
      "patch",
      "validatingwebhookconfiguration/gatewright",
      "--type=json",
      "-p",
      JSON.stringify(patch),
    ]);
    await waitUntil(async () => (await listWebhooks()).length === ALL_WEBHOOKS.length, { what: "all webhooks" });
    expect(replica.lines.join("\n")).to.match(/^warn: cannot check whether .*does not call/m);
  });
});
