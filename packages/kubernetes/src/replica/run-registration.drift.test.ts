import { setTimeout as delay } from "node:timers/promises";
import type { LabelSelector } from "@gatewright/core";
import { expect } from "chai";
import { describe, it } from "mocha";
import { endpoint } from "../../test/endpoints.ts";
import {
  createInstalledCluster,
  editConfiguration,
  getTimeout,
  isRegistered,
  untilCurrent,
  useServers,
} from "../../test/installation.ts";
import { readRegistered, untilRegistered } from "../../test/registering.ts";
import { CONFIGURATIONS, type LiveConfiguration } from "../configurations/webhook-configurations.ts";

describe("startRegistration(options, context): changes by other clients", () => {
  const servers = useServers();

  it("reverts changes and deletions immediately, and increases drift_total", async () => {
    const connection = createInstalledCluster();
    const server = await servers.start(connection);
    await untilRegistered(connection, "the webhooks", isRegistered);
    await editConfiguration(connection, ({ webhooks: [webhook] = [] }) => {
      if (webhook !== undefined) webhook.timeoutSeconds = 1;
    });
    await untilRegistered(connection, "the drift to be reverted", (live) => getTimeout(live) === 10);
    await server.untilLogged("reverted another client's changes to the webhook configurations");
    expect(await server.metric("drift_total")).to.equal(1);
    await server.registration.close();

    const next = await servers.start(connection);
    await untilCurrent(next);
    await connection.delete(CONFIGURATIONS.validate, "gatewright");
    await untilRegistered(connection, "the webhooks again", isRegistered);
    expect(await next.metric("drift_total")).to.equal(1);
  });

  it("waits between two reverts", async () => {
    const connection = createInstalledCluster();
    const server = await servers.start(connection, { revertIntervalMs: 600_000 });
    await untilRegistered(connection, "the webhooks", isRegistered);
    const causeDrift = () =>
      editConfiguration(connection, ({ webhooks: [webhook] = [] }) => {
        if (webhook !== undefined) webhook.timeoutSeconds = 1;
      });
    await causeDrift();
    await untilRegistered(connection, "the drift to be reverted", (live) => getTimeout(live) === 10);
    await causeDrift();
    await delay(200);
    expect(getTimeout(await readRegistered(connection))).to.equal(1);
    expect(await server.metric("drift_total")).to.equal(1);
  });

  it("keeps the exclusions that a cloud adds to the namespaceSelector", async () => {
    const connection = createInstalledCluster();
    const addCloudExclusion = ({ webhooks = [] }: LiveConfiguration): void => {
      for (const { namespaceSelector = {} } of webhooks) {
        namespaceSelector.matchExpressions = [
          { key: "control-plane", operator: "DoesNotExist" },
          ...(namespaceSelector.matchExpressions ?? []),
        ];
      }
    };
    const old = await servers.start(connection);
    await untilRegistered(connection, "the webhooks", isRegistered);
    await editConfiguration(connection, addCloudExclusion);
    await editConfiguration(connection, (object) => {
      object.metadata = { ...object.metadata, labels: { ...object.metadata?.labels, cloud: "a" } };
    });
    await untilCurrent(old);
    expect(await old.metric("drift_total")).to.equal(0);
    const keys = async () =>
      (await readRegistered(connection)).validate?.webhooks?.map(({ namespaceSelector }) =>
        namespaceSelector?.matchExpressions?.map(({ key }) => key),
      );
    expect(await keys()).to.deep.equal([["control-plane", "kubernetes.io/metadata.name"], ["control-plane"]]);
  });

  it("removes the exclusions that a new version of the configuration no longer has", async () => {
    const connection = createInstalledCluster();
    const legacy = { key: "kubernetes.io/metadata.name", operator: "NotIn", values: ["legacy"] };
    const namespaceSelector = { matchExpressions: [legacy] } as LabelSelector;
    const old = await servers.start(connection, {
      endpoints: [endpoint("a.example.com", "validate", { namespaceSelector })],
    });
    await untilCurrent(old);
    expect(JSON.stringify(await readRegistered(connection))).to.include("legacy");
    await old.registration.close();

    const endpoints = [endpoint("a.example.com", "validate", { timeoutSeconds: 3 })];
    await servers.start(connection, { endpoints });
    await untilRegistered(connection, "the new webhooks", (live) => getTimeout(live) === 3);
    expect(JSON.stringify(await readRegistered(connection))).not.to.include("legacy");
  });

  it("removes exclusions by labels from webhooks that must receive all requests", async () => {
    const connection = createInstalledCluster();
    const endpoints = [endpoint("a.example.com", "validate", { mustReceive: { resources: ["namespaces"] } })];
    await servers.start(connection, { endpoints });
    await untilRegistered(connection, "the webhooks", isRegistered);
    const getKeys = ({ validate }: Awaited<ReturnType<typeof readRegistered>>) =>
      validate?.webhooks?.[0]?.namespaceSelector?.matchExpressions?.map(({ key }) => key).join();
    const before = getKeys(await readRegistered(connection));
    await editConfiguration(connection, ({ webhooks: [webhook] = [] }) => {
      // Users could set this label on their namespaces.
      const exclusion = { key: "control-plane", operator: "DoesNotExist" } as const;
      if (webhook !== undefined) webhook.namespaceSelector = { matchExpressions: [exclusion] };
    });
    await untilRegistered(connection, "the old selector", (live) => getKeys(live) === before);
  });
});
