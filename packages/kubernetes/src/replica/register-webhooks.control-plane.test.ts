import { mkdtemp, rm, writeFile } from "node:fs/promises";
import { tmpdir } from "node:os";
import { join } from "node:path";
import { createServer, definePlugin, type Server, type ServerOptions } from "@gatewright/core";
import { silentLogger } from "@gatewright/core/diagnostics";
import { startTcpProxy, type TcpProxy } from "@gatewright/test-helpers";
import { useControlPlane } from "@gatewright/test-helpers/shared-control-plane";
import { type ControlPlane, waitUntil } from "@gatewright/testing/control-plane";
import { expect } from "chai";
import { after, afterEach, before, describe, it } from "mocha";
import { createAuthority } from "../../../core/test/test-authority.ts";
import { connectCluster } from "../client/connect-cluster.ts";
import type { RegisterWebhooksOptions } from "../registration/registration-settings.ts";
import { registerWebhooks } from "./register-webhooks.ts";

const CONFIGURATION = "/apis/admissionregistration.k8s.io/v1/validatingwebhookconfigurations/gatewright";

const noForbidden = definePlugin({
  name: "no-forbidden",
  validate: {
    on: { "v1/configmaps": ["CREATE"] },
    handle({ object }, { deny }) {
      if (object.metadata.name === "forbidden") deny("it is forbidden");
    },
  },
});

const readsWidgets = definePlugin({
  name: "reads-widgets",
  reads: { "example.com/v1/widgets": () => ({}) },
  validate: {
    on: { "v1/secrets": ["CREATE"] },
    handle: async (_, { cluster }) => void (await cluster.list("example.com/v1/widgets")),
  },
});

describe("createServer({ registration: registerWebhooks(...) }), on a real API server", () => {
  let plane: ControlPlane;
  let folder: string;
  let proxy: TcpProxy;
  let server: Server | undefined;
  before(async () => {
    plane = await useControlPlane(import.meta.filename, { controllerManager: false });
    // The webhooks are not called in the server's own namespace, which is `default` here.
    await plane.request("/api/v1/namespaces", { body: { metadata: { name: "shop" } } });
    folder = await mkdtemp(join(tmpdir(), "gatewright-registration-"));
    proxy = await startTcpProxy();
    const authority = await createAuthority();
    const leaf = await authority.issue({ hosts: ["127.0.0.1"] });
    await writeFile(join(folder, "ca.crt"), authority.cert);
    await writeFile(join(folder, "tls.crt"), leaf.cert);
    await writeFile(join(folder, "tls.key"), leaf.key);
  });
  afterEach(async () => {
    await server?.close();
    server = undefined;
  });
  after(async () => {
    await proxy.close();
    await rm(folder, { recursive: true });
  });

  const start = async (
    webhook: string,
    others: ServerOptions["webhooks"] = {},
    options: RegisterWebhooksOptions = {},
  ) => {
    const started = await createServer({
      port: 0,
      log: silentLogger,
      webhooks: { [webhook]: { plugins: [noForbidden()] }, ...others },
      tls: {
        files: {
          cert: join(folder, "tls.crt"),
          key: join(folder, "tls.key"),
          ca: join(folder, "ca.crt"),
        },
      },
      registration: registerWebhooks({ url: `https://127.0.0.1:${proxy.port}`, ...options }),
      cluster: () => connectCluster({ kubeconfig: plane.kubeconfig }),
      shutdown: { gracePeriodSeconds: 3 },
    });
    proxy.target = started.port;
    return started;
  };
  const create = async (name: string) => {
    const path = "/api/v1/namespaces/shop/configmaps?dryRun=All";
    return plane.request(path, { body: { metadata: { name } } });
  };
  const untilForbidden = (by: string) =>
    waitUntil(
      async () => {
        const { status, body } = await create("forbidden");
        return status === 403 && body.message.includes(`"${by}"`);
      },
      { what: `${by} to be called` },
    );

  it("registers the webhooks after startup and unregisters them before shutdown, without failing any request", async () => {
    server = await start("one.example.com");
    await untilForbidden("one.example.com");
    expect((await create("allowed")).status).to.equal(201);
    const statuses = new Set<number>();
    let closed = false;
    const closing = server.close().then(() => {
      closed = true;
    });
    while (!closed) statuses.add((await create("allowed")).status);
    await closing;
    for (let call = 0; call < 20; call++) statuses.add((await create("allowed")).status);
    expect([...statuses]).to.deep.equal([201]);
    expect((await create("forbidden")).status).to.equal(201);
    expect((await plane.request(CONFIGURATION)).status).to.equal(404);
  });

  it("replaces the webhooks of a crashed server, and no request fails", async () => {
    server = await start("one.example.com");
    await untilForbidden("one.example.com");
    const { body } = await plane.request(CONFIGURATION);
    await server.close();
    // As after a crash of the server.
    const { name, labels, annotations } = body.metadata;
    const leftover = { ...body, metadata: { name, labels, annotations } };
    const path = CONFIGURATION.slice(0, CONFIGURATION.lastIndexOf("/"));
    expect((await plane.request(path, { body: leftover })).status).to.equal(201);
    await waitUntil(async () => (await create("allowed")).status === 500, {
      what: "the leftover webhooks to fail requests",
    });
    server = await start("two.example.com");
    // The new server allows requests for the old path until the API server no longer calls it.
    const statuses = new Set<number>();
    const asking = untilForbidden("two.example.com");
    let isForbidden = false;
    void asking.finally(() => (isForbidden = true)).catch(() => {});
    while (!isForbidden) statuses.add((await create("allowed")).status);
    await asking;
    expect([...statuses]).to.deep.equal([201]);
  });

  describe("if a plugin reads a custom resource that isn't served", () => {
    async function expectOnlyReadsToFail(webhook: string, options: RegisterWebhooksOptions): Promise<void> {
      server = await start(webhook, { "widgets.example.com": { plugins: [readsWidgets()] } }, options);
      await waitUntil(async () => (await plane.request(CONFIGURATION)).status === 200, {
        what: "the registration",
        timeoutMs: 60_000,
      });
      await untilForbidden(webhook);
      expect((await create("allowed")).status).to.equal(201);
      const secret = await plane.request("/api/v1/namespaces/shop/secrets", { body: { metadata: { name: "a" } } });
      expect(secret.body.message).to.include('failed calling webhook "widgets.example.com"');
    }

    it("registers all webhooks without a Deployment", () => expectOnlyReadsToFail("three.example.com", {}));

    it("registers all webhooks after the Deployment is scaled up from 0", async () => {
      const path = "/apis/apps/v1/namespaces/default/deployments/gatewright";
      await plane.kubectl(["create", "deployment", "gatewright", "--image=a"]);
      const status = { observedGeneration: 1, replicas: 1, updatedReplicas: 1, readyReplicas: 1, availableReplicas: 1 };
      await plane.request(`${path}/status`, { method: "PATCH", body: { status } });
      try {
        await expectOnlyReadsToFail("four.example.com", { deployment: { name: "gatewright" }, settleSeconds: 0 });
      } finally {
        await plane.request(path, { method: "DELETE" });
      }
    });
  });
});
