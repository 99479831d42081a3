import { setTimeout as delay } from "node:timers/promises";
import type { ClusterConnection, Rule, WebhookEndpoint } from "@gatewright/core";
import { expect } from "chai";
import { beforeEach, describe, it } from "mocha";
import { endpoint, everything, pods } from "../../test/endpoints.ts";
import {
  AS_TEST,
  createInstalledCluster,
  DEPLOYMENTS,
  isRegistered,
  NAMESPACE,
  scale,
  untilCurrent,
  useServers,
} from "../../test/installation.ts";
import {
  edit,
  readRegistered,
  type TestRegistration,
  type TestRegistrationOptions,
  untilRegistered,
} from "../../test/registering.ts";

const SERVICES = "v1/services";
const ACCOUNTS = "v1/serviceaccounts";
const scope = { namespace: NAMESPACE };
/** A `settleSeconds` that is longer than a test may take. */
const LONG_WAIT = { settleSeconds: 3_600 };

const inOwnNamespace = (rule: Rule, overrides: Partial<WebhookEndpoint> = {}): WebhookEndpoint[] => [
  endpoint("a.example.com", "validate", { rules: [rule], disableDefaultExclusions: ["own-namespace"], ...overrides }),
];

describe("startRegistration(options, context): deleted objects of the installation", () => {
  const servers = useServers();
  let connection: ClusterConnection;
  beforeEach(() => {
    connection = createInstalledCluster();
  });

  async function register(options: Partial<TestRegistrationOptions> = {}): Promise<TestRegistration> {
    const server = await servers.start(connection, options);
    await untilCurrent(server);
    return server;
  }
  /** Registers the webhooks, and returns a replica with these options that is the only one left. */
  async function takeOver(options: Partial<TestRegistrationOptions>): Promise<TestRegistration> {
    await (await register()).registration.close();
    return servers.start(connection, options);
  }
  /** Deletes an object, and returns a function that creates it again. */
  async function remove(resource: string): Promise<() => Promise<unknown>> {
    const object = (await connection.get(resource, "gatewright", scope))!;
    await connection.delete(resource, "gatewright", scope);
    return () => connection.create(resource, { ...object, metadata: { name: "gatewright", ...scope } }, AS_TEST);
  }
  const readUid = async () => (await readRegistered(connection)).validate?.metadata?.uid;
  const untilUnregistered = () => untilRegistered(connection, "no webhooks", (live) => !isRegistered(live));

  it("keeps the webhooks while the Service is replaced, even if a replica shuts down meanwhile", async () => {
    const server = await register();
    const other = await servers.start(connection);
    const uid = await readUid();
    const restore = await remove(SERVICES);
    await server.untilLogged("warn: the Service was deleted");
    await server.untilLogged("Service gatewright-system/gatewright does not exist");
    await other.registration.close();
    await restore();
    await server.untilLogged("the registration has recovered");
    expect(await readUid()).to.equal(uid);
  });

  for (const order of [
    [SERVICES, DEPLOYMENTS],
    [DEPLOYMENTS, SERVICES],
  ]) {
    it(`unregisters before the shutdown if ${order.join(" and then ")} are deleted`, async () => {
      await register();
      for (const resource of order) await remove(resource);
      await untilUnregistered();
    });
  }

  it("unregisters if the Service is gone, and the Deployment is scaled to 0", async () => {
    await register();
    await remove(SERVICES);
    await scale(connection, 0);
    await untilUnregistered();
  });

  it("unregisters with the Deployment if the Service was deleted before the replica started", async () => {
    await (await register()).registration.close();
    await remove(SERVICES);
    await (await servers.start(connection)).untilLogged("does not exist");
    expect(await readUid()).to.be.a("string");
    await remove(DEPLOYMENTS);
    await untilUnregistered();
  });

  it("unregisters for as long as the ServiceAccount is deleted", async () => {
    const server = await register();
    const restore = await remove(ACCOUNTS);
    await server.untilLogged("ServiceAccount gatewright-system/gatewright was deleted: apply the manifests again");
    await untilUnregistered();
    await restore();
    await untilRegistered(connection, "the webhooks", isRegistered);
  });

  describe("if a webhook reviews the server's own namespace", () => {
    const deploymentDeletions: Rule = {
      ...pods,
      apiGroups: ["apps"],
      resources: ["deployments"],
      operations: ["DELETE"],
    };
    for (const [what, rule] of Object.entries({
      "the Service's creation": { ...pods, resources: ["services"] },
      "the Deployment's deletion": deploymentDeletions,
    })) {
      it(`unregisters with the Service alone if it would block ${what}`, async () => {
        await register({ endpoints: inOwnNamespace(rule) });
        await remove(SERVICES);
        await untilUnregistered();
      });
    }

    for (const [what, endpoints] of Object.entries({
      "matches only Pods": inOwnNamespace(pods),
      "fails open": inOwnNamespace(everything, { failurePolicy: "Ignore" }),
    })) {
      it(`keeps the webhooks without the Service if it ${what}`, async () => {
        const server = await register({ endpoints });
        await remove(SERVICES);
        await server.untilLogged("warn: the Service was deleted");
        await server.registration.close();
        expect(await readUid()).to.be.a("string");
      });
    }

    it("doesn't wait for a new Deployment whose Pods it could block", async () => {
      const server = await takeOver({ ...LONG_WAIT, endpoints: inOwnNamespace(pods) });
      await remove(DEPLOYMENTS);
      await server.registration.close();
      expect(await readUid()).to.equal(undefined);
    });
  });

  describe("a replica that shuts down after the Deployment's deletion", () => {
    it("keeps the webhooks if the Deployment is replaced within settleSeconds", async () => {
      const server = await takeOver(LONG_WAIT);
      const restore = await remove(DEPLOYMENTS);
      const closing = server.registration.close();
      await delay(50);
      await restore();
      await closing;
      expect(await readUid()).to.be.a("string");
    });

    it("unregisters after settleSeconds otherwise", async () => {
      const server = await takeOver({ settleSeconds: 0.1 });
      await remove(DEPLOYMENTS);
      await server.registration.close();
      expect(await readUid()).to.equal(undefined);
    });

    for (const resource of [SERVICES, ACCOUNTS]) {
      it(`stops waiting when the object in ${resource} is deleted too`, async () => {
        const server = await takeOver(LONG_WAIT);
        await remove(DEPLOYMENTS);
        const closing = server.registration.close();
        await delay(50);
        await remove(resource);
        await closing;
        expect(await readUid()).to.equal(undefined);
      });
    }

    it("doesn't wait if the Deployment waits for its Pods, as Argo CD has it do", async () => {
      const server = await takeOver(LONG_WAIT);
      await edit(
        connection,
        DEPLOYMENTS,
        "gatewright",
        ({ metadata }) => Object.assign(metadata ?? {}, { finalizers: ["example.com/foreground"] }),
        NAMESPACE,
      );
      await remove(DEPLOYMENTS);
      await server.registration.close();
      expect(await readUid()).to.equal(undefined);
    });
  });
});
