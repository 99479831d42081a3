import type { ClusterConnection, KubernetesObject } from "@gatewright/core";
import { createFakeCluster } from "@gatewright/testing";
import { expect } from "chai";
import { describe, it } from "mocha";
import {
  AS_TEST,
  createInstalledCluster,
  isRegistered,
  NAMESPACE,
  scale,
  untilCurrent,
  useServers,
} from "../../test/installation.ts";
import { edit, issueCertificate, readRegistered, untilRegistered } from "../../test/registering.ts";
import { CONFIGURATIONS } from "../configurations/webhook-configurations.ts";
import { DEPLOYMENTS, setUnregistered } from "../registration/deployment.ts";

describe("startRegistration(options, context): unregistration", () => {
  const servers = useServers();

  for (const { what, prepare, keepsWebhooks } of [
    { what: "the server's pod is replaced during a rollout", prepare: async () => {}, keepsWebhooks: true },
    {
      what: "the server's Namespace is being deleted",
      prepare: async (connection: ClusterConnection) => {
        await edit(connection, "v1/namespaces", NAMESPACE, ({ metadata }) => {
          if (metadata !== undefined) metadata.finalizers = ["example.com/test"];
        });
        await connection.delete("v1/namespaces", NAMESPACE);
      },
      keepsWebhooks: false,
    },
    {
      what: "the server's Deployment is scaled to 0",
      prepare: (connection: ClusterConnection) => scale(connection, 0),
      keepsWebhooks: false,
    },
  ]) {
    it(`${keepsWebhooks ? "keeps" : "deletes"} the webhooks on shutdown if ${what}`, async () => {
      const connection = createInstalledCluster();
      const server = await servers.start(connection);
      await untilRegistered(connection, "the webhooks", isRegistered);
      await prepare(connection);
      await server.registration.close();
      expect(isRegistered(await readRegistered(connection))).to.equal(keepsWebhooks);
    });
  }

  it("deletes the webhooks only on the leader's shutdown if there is no Deployment", async () => {
    const connection = createFakeCluster();
    const url = "https://10.0.0.1:8443";
    const withoutDeployment = { url, certificate: await issueCertificate("10.0.0.1") };
    const server = await servers.start(connection, withoutDeployment);
    await untilRegistered(connection, "the webhooks", isRegistered);
    const standby = await servers.start(connection, withoutDeployment);
    await standby.registration.close();
    expect(isRegistered(await readRegistered(connection))).to.equal(true);
    await server.registration.close();
    expect(isRegistered(await readRegistered(connection))).to.equal(false);
  });

  it("registers no webhooks between gatewright unregister and gatewright register", async () => {
    const connection = createInstalledCluster();
    const server = await servers.start(connection);
    await untilRegistered(connection, "the webhooks", isRegistered);
    const installed = { namespace: NAMESPACE, deployment: "gatewright" };
    await setUnregistered(connection, installed, true);
    await connection.delete(CONFIGURATIONS.validate, "gatewright");
    await server.untilLogged("gatewright unregister was run");
    expect(isRegistered(await readRegistered(connection))).to.equal(false);
    await setUnregistered(connection, installed, false);
    await untilRegistered(connection, "the webhooks again", isRegistered);
  });

  it("deletes webhooks that were registered at the same time as gatewright unregister ran", async () => {
    const real = createInstalledCluster();
    const installed = { namespace: NAMESPACE, deployment: "gatewright" };
    let writes = 0;
    const connection: ClusterConnection = {
      ...real,
      async apply(resource, object, as) {
        // The server has already checked that it may register its webhooks.
        if (resource === CONFIGURATIONS.validate && writes++ === 0) {
          await setUnregistered(real, installed, true);
        }
        return real.apply(resource, object, as);
      },
    };
    const server = await servers.start(connection);
    await server.untilLogged("unregistered the webhooks");
    await server.untilLogged("waiting to register the webhooks");
    expect(isRegistered(await readRegistered(real))).to.equal(false);
    expect(writes).to.equal(1);
    expect(await server.metric("drift_total")).to.equal(0);
    await setUnregistered(real, installed, false);
    await untilRegistered(real, "the webhooks again", isRegistered);
  });

  it("keeps webhooks that gatewright register writes right after the server has read the annotation", async () => {
    const real = createInstalledCluster();
    const installed = { namespace: NAMESPACE, deployment: "gatewright" };
    let onRead: (() => Promise<void>) | undefined;
    const connection: ClusterConnection = {
      ...real,
      async get(resource, name, options) {
        const found = await real.get(resource, name, options);
        if (resource === DEPLOYMENTS) await onRead?.();
        return found;
      },
    };
    const server = await servers.start(connection);
    await untilCurrent(server);
    const { validate } = await readRegistered(real);
    const { labels, annotations } = validate?.metadata ?? {};
    const configuration = { ...validate, metadata: { name: "gatewright", labels, annotations } } as KubernetesObject;
    await setUnregistered(real, installed, true);
    await real.delete(CONFIGURATIONS.validate, "gatewright");
    await server.untilLogged("gatewright unregister was run");
    onRead = async () => {
      onRead = undefined;
      await setUnregistered(real, installed, false);
      await real.apply(CONFIGURATIONS.validate, configuration, AS_TEST);
    };
    await untilCurrent(server);
    expect(server.lines.filter((line) => line.startsWith("warn:"))).to.deep.equal([]);
  });

  it("registers no webhooks while the server's pod is being deleted", async () => {
    const connection = createInstalledCluster();
    const finalizers = ["example.com/test"];
    const metadata = { name: "old", namespace: NAMESPACE, finalizers };
    await connection.create("v1/pods", { apiVersion: "v1", kind: "Pod", metadata }, AS_TEST);
    await connection.delete("v1/pods", "old", { namespace: NAMESPACE });
    const server = await servers.start(connection, { pod: "old" });
    await server.untilLogged("this server's pod is being deleted");
    expect(isRegistered(await readRegistered(connection))).to.equal(false);
  });

  it("releases the Lease if the server's pod does not belong to the Deployment", async () => {
    const connection = createInstalledCluster();
    const metadata = { name: "orphan", namespace: NAMESPACE };
    await connection.create("v1/pods", { apiVersion: "v1", kind: "Pod", metadata }, AS_TEST);
    const orphan = await servers.start(connection, { pod: "orphan" });
    await orphan.untilLogged("is not a pod of Deployment");
    const server = await servers.start(connection);
    await untilRegistered(connection, "the webhooks", isRegistered);
    await server.untilLogged("info: registered the webhooks");
    expect(await orphan.metric("leader")).to.equal(0);
  });
});
