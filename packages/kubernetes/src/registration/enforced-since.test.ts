import type { ClusterConnection } from "@gatewright/core";
import { expect } from "chai";
import { describe, it } from "mocha";
import { endpoint } from "../../test/endpoints.ts";
import { change, installation, roll, untilCurrent, useServers } from "../../test/installation.ts";
import { registered, untilRegistered } from "../../test/registering.ts";
import { ENFORCED_SINCE_ANNOTATION, getEnforcedSince } from "./enforced-since.ts";
import { webhookConfigurations } from "./webhook-configurations.ts";

const key = "a.example.com/a-plugin";
const old = "2026-01-01T00:00:00Z";

describe("getEnforcedSince(desired, live, enforced, isRolledOut)", () => {
  const configure = (more = {}) => {
    const clientConfig = { url: "https://192.0.2.10" };
    const [made] = webhookConfigurations([endpoint("a.example.com", "validate", more)], {
      ...{ name: "gatewright", namespace: "gatewright-system", clientConfig },
    });
    if (made === undefined) throw new Error("no configuration");
    made.metadata.annotations = {
      ...made.metadata.annotations,
      [ENFORCED_SINCE_ANNOTATION]: JSON.stringify({ [key]: old, "b.example.com/removed": old }),
    };
    return made;
  };
  const getTime = (live: ReturnType<typeof configure> | undefined, isRolledOut = true) =>
    JSON.parse(getEnforcedSince(configure(), live, [key], isRolledOut));

  it("keeps the time of a plugin, and omits plugins that are not enforced", () => {
    expect(getTime(configure())).to.deep.equal({ [key]: old });
    expect(getTime(configure(), false)).to.deep.equal({ [key]: old });
    // An upgrade can change the webhook.
    const { metadata, webhooks } = configure({ matchPolicy: "Exact" });
    expect(getTime({ ...configure(), metadata, webhooks })).to.deep.equal({ [key]: old });
  });

  const webhook = configure().webhooks[0] as NonNullable<
    ReturnType<typeof configure>["webhooks"][0]
  >;
  for (const [what, webhooks] of [
    ["the webhook was removed", []],
    ["the webhook had failurePolicy: Ignore", [{ ...webhook, failurePolicy: "Ignore" }]],
    ["the webhook had other rules", [{ ...webhook, rules: [] }]],
    ["the webhook had a selector", [{ ...webhook, objectSelector: { matchLabels: { a: "b" } } }]],
  ] as const) {
    it(`starts a new time after the rollout if ${what}`, () => {
      const live = { ...configure(), webhooks: [...webhooks] } as ReturnType<typeof configure>;
      expect(getTime(live, false)).to.deep.equal({});
      expect(Date.parse(getTime(live)[key])).to.be.within(Date.now() - 60_000, Date.now());
    });
  }

  it("starts a new time if a new version removes a namespace from the exclusions", () => {
    const excluded = { key: "kubernetes.io/metadata.name", operator: "NotIn", values: ["calico"] };
    const live = configure({ namespaceSelector: { matchExpressions: [excluded] } });
    expect(Date.parse(getTime(live)[key])).to.be.within(Date.now() - 60_000, Date.now());
  });

  it("omits plugins while another client has added match conditions", () => {
    const matchConditions = [{ name: "theirs", expression: "false" }];
    const live = { ...configure(), webhooks: [{ ...webhook, matchConditions }] };
    expect(getTime(live)).to.deep.equal({});
  });
});

describe("startRegistration(options, context): plugins that a rollout removes", () => {
  const servers = useServers();
  const getTimes = async (connection: ClusterConnection) => {
    const { validate } = await registered(connection);
    return JSON.parse(validate?.metadata?.annotations?.[ENFORCED_SINCE_ANNOTATION] ?? "null");
  };
  const endpoints = [endpoint("a.example.com", "validate", { notEnforced: ["a-plugin"] })];

  it("lose their time before the first new replica is ready, and get a new one after a rollback", async () => {
    const connection = installation();
    const leader = await servers.start(connection);
    await untilCurrent(leader);
    expect(Object.keys(await getTimes(connection))).to.deep.equal([key]);
    await change(connection, ({ metadata }) => {
      const annotations = { [ENFORCED_SINCE_ANNOTATION]: JSON.stringify({ [key]: old }) };
      Object.assign(metadata?.annotations ?? {}, annotations);
    });
    await roll(connection, { replicas: 3, updatedReplicas: 1 });
    const replica = await servers.start(connection, { endpoints });
    const isReady = () => replica.registration.unready?.().length === 0;
    await untilRegistered(connection, "the new replica to be ready", isReady);
    expect(await getTimes(connection)).to.deep.equal({});
    await replica.registration.close();
    await roll(connection, {});
    await untilRegistered(connection, "a new time", async () => (await getTimes(connection))[key]);
    expect((await getTimes(connection))[key]).not.to.equal(old);
  });
});
