import type { KubernetesObject } from "@gatewright/core";
import { waitUntil } from "@gatewright/testing/control-plane";
import { expect } from "chai";
import { describe, it } from "mocha";
import { endpoint, pods } from "../../test/endpoints.ts";
import {
  AS_TEST,
  createInstalledCluster,
  getTimeout,
  isRegistered,
  NAMESPACE,
  setRolloutStatus,
  untilCurrent,
  useServers,
} from "../../test/installation.ts";
import { edit, issueCertificate, readRegistered, untilRegistered } from "../../test/registering.ts";
import { CONFIGURATIONS } from "../configurations/webhook-configurations.ts";

describe("startRegistration(options, context)", () => {
  const servers = useServers();

  it("registers the webhooks after the rollout of the Deployment, when the server is ready", async () => {
    const connection = createInstalledCluster({ availableReplicas: 1 });
    const server = await servers.start(connection, { unready: ["plugin quota"] });
    await server.untilLogged("1 of 2 replicas of Deployment gatewright-system/gatewright are available");
    await setRolloutStatus(connection, { availableReplicas: 2 });
    await server.untilLogged("this server is not ready: plugin quota");
    expect(isRegistered(await readRegistered(connection))).to.equal(false);
    expect(await server.metric("current")).to.equal(0);
    server.unready.length = 0;
    await untilRegistered(connection, "the webhooks", isRegistered);
    await server.untilLogged("info: registered the webhooks");
    expect(await server.metric("leader")).to.equal(1);
    expect((await readRegistered(connection)).mutate).to.equal(undefined);
  });

  it("warns once each time that a webhook's API version is removed, even if discovery fails in between", async () => {
    const cluster = createInstalledCluster();
    let served: string[] | "down" = ["v1"];
    let checkCount = 0;
    const connection = {
      ...cluster,
      listVersions: async () => (served === "down" ? [] : served),
      async listResources(apiVersion: string) {
        if (apiVersion === "example.com/v1") checkCount++;
        if (served === "down") throw new Error("service unavailable");
        return served.some((version) => apiVersion === `example.com/${version}`) ? ["widgets"] : [];
      },
    };
    const rules = [{ ...pods, apiGroups: ["example.com"], resources: ["widgets"] }];
    const endpoints = [endpoint("a.example.com", "validate", { rules })];
    const server = await servers.start(connection, { endpoints, checkMs: 5 });
    const warningCounts: number[] = [];
    for (const next of [["v1", "v2"], ["v2"], "down" as const, ["v2"], ["v1", "v2"], ["v2"]]) {
      served = next;
      const goal = checkCount + 3;
      await waitUntil(() => checkCount >= goal, { what: "three checks" });
      warningCounts.push(server.lines.filter((line) => /^warn: .* serves only v2/.test(line)).length);
    }
    expect(warningCounts).to.deep.equal([0, 1, 1, 1, 1, 2]);
  });

  it("makes the ClusterRole the owner of the webhooks, and the namespace the owner of the ClusterRole", async () => {
    const connection = createInstalledCluster();
    await servers.start(connection);
    await untilRegistered(connection, "the webhooks", isRegistered);
    const role = await connection.get("rbac.authorization.k8s.io/v1/clusterroles", "gatewright");
    const home = await connection.get("v1/namespaces", NAMESPACE);
    const { validate } = await readRegistered(connection);
    expect(validate?.metadata?.ownerReferences?.map(({ uid }) => uid)).to.deep.equal([role?.metadata?.uid]);
    expect(role?.metadata?.ownerReferences?.map(({ uid }) => uid)).to.deep.equal([home?.metadata?.uid]);
  });

  it("adds the CA of a renewed certificate immediately, also to the webhooks of an earlier version", async () => {
    const connection = createInstalledCluster();
    const old = await servers.start(connection);
    await untilRegistered(connection, "the webhooks", isRegistered);
    await old.registration.close();
    await setRolloutStatus(connection, { replicas: 3 });
    const certificate = { ...servers.certificate() };
    const server = await servers.start(connection, {
      certificate,
      endpoints: [endpoint("a.example.com", "validate", { timeoutSeconds: 3 })],
    });
    await server.untilLogged("1 old replicas of Deployment gatewright-system/gatewright are still running");
    const renewed = await issueCertificate(`gatewright.${NAMESPACE}.svc`);
    certificate.cert = renewed.cert;
    server.trust(renewed.ca);
    const hasBoth = ({ validate }: Awaited<ReturnType<typeof readRegistered>>) => {
      const { caBundle = "" } = validate?.webhooks?.[0]?.clientConfig ?? {};
      const pem = Buffer.from(caBundle, "base64").toString();
      return [certificate.ca, renewed.ca].every((ca) => pem.includes(ca.trim()));
    };
    await untilRegistered(connection, "both CAs", hasBoth);
    expect(getTimeout(await readRegistered(connection))).to.equal(10);
    await setRolloutStatus(connection, { replicas: 2 });
    await untilRegistered(connection, "the new webhooks", (live) => getTimeout(live) === 3);
    expect(hasBoth(await readRegistered(connection))).to.equal(true);
    expect(await server.metric("drift_total")).to.equal(0);
  });

  it("fails over when the leader shuts down, and keeps the webhooks registered", async () => {
    const connection = createInstalledCluster();
    const server = await servers.start(connection);
    await untilRegistered(connection, "the webhooks", isRegistered);
    const standby = await servers.start(connection);
    expect(await server.metric("leader")).to.equal(1);
    expect(await standby.metric("leader")).to.equal(0);
    await server.registration.close();
    await untilRegistered(connection, "the second server to lead", async () => (await standby.metric("leader")) === 1);
    await untilCurrent(standby);
    expect(isRegistered(await readRegistered(connection))).to.equal(true);
    expect(standby.lines.join("\n")).to.not.include("registered the webhooks");
  });

  it("resets the leader and current metrics after losing the Lease", async () => {
    const connection = createInstalledCluster();
    const server = await servers.start(connection);
    await untilCurrent(server);
    const take = (lease: KubernetesObject & { spec?: object }): void => {
      lease.spec = { ...lease.spec, holderIdentity: "another-server" };
    };
    const leases = "coordination.k8s.io/v1/leases";
    await edit(connection, leases, "gatewright-registration", take, NAMESPACE);
    await server.untilLogged("this server lost the Lease");
    expect([await server.metric("leader"), await server.metric("current")]).to.deep.equal([0, 0]);
  });

  it("keeps a webhook configuration of another client with the same name", async () => {
    const connection = createInstalledCluster();
    const metadata = { name: "gatewright", labels: { whose: "theirs" } };
    const kind = "ValidatingWebhookConfiguration";
    const apiVersion = "admissionregistration.k8s.io/v1";
    await connection.create(CONFIGURATIONS.validate, { apiVersion, kind, metadata }, AS_TEST);
    const server = await servers.start(connection);
    await server.untilLogged("belong to another client");
    await server.registration.close();
    expect((await readRegistered(connection)).validate?.metadata?.labels).to.deep.equal({
      whose: "theirs",
    });
  });

  for (const { what, issue, message } of [
    {
      what: "has another host name",
      issue: () => issueCertificate("other.svc"),
      message: `the certificate is valid for DNS:other.svc, but not for gatewright.${NAMESPACE}.svc`,
    },
    {
      what: "is signed by another CA",
      issue: async () => ({ ...(await issueCertificate(`gatewright.${NAMESPACE}.svc`)), ca: servers.certificate().ca }),
      message: "the caBundle does not have this CA",
    },
  ]) {
    it(`registers nothing if the certificate ${what}`, async () => {
      const connection = createInstalledCluster();
      const server = await servers.start(connection, { certificate: await issue() });
      await server.untilLogged(message);
      expect(isRegistered(await readRegistered(connection))).to.equal(false);
    });
  }

  it("logs an error if the API server is too old for match conditions", async () => {
    const connection = createInstalledCluster();
    const { apply } = connection;
    // Kubernetes 1.27 removes this field without an error.
    connection.apply = (resource, object, options) => {
      const text = JSON.stringify(object, (key, value: unknown) => (key === "matchConditions" ? undefined : value));
      return apply(resource, JSON.parse(text) as typeof object, options);
    };
    const matchConditions = [{ name: "not-mine", expression: "request.name != 'mine'" }];
    const endpoints = [endpoint("a.example.com", "validate", { matchConditions })];
    const server = await servers.start(connection, { endpoints });
    await server.untilLogged("Upgrade Kubernetes to 1.30 or newer");
    expect(await server.metric("current")).to.equal(0);
  });

  it("logs a warning if rules name Leases beside other resources", async () => {
    const leases = { ...pods, apiGroups: ["coordination.k8s.io"], resources: ["leases"] };
    const server = await servers.start(createInstalledCluster(), {
      endpoints: [endpoint("a.example.com", "validate", { rules: [leases, pods] })],
    });
    expect(server.lines.join("\n")).to.include('"excluded":["leases"]');
  });

  it("logs a warning if an outage would block the requests of a plugin that is not enforced", async () => {
    const blockedByNotEnforced = [{ plugin: "trial", resources: ["deployments"] }];
    const server = await servers.start(createInstalledCluster(), {
      endpoints: [endpoint("a.example.com", "validate", { blockedByNotEnforced })],
    });
    expect(server.lines.join("\n")).to.include("blocks requests for deployments while the server is down");
  });

  it("logs a warning if the server's namespace is default", async () => {
    const warning = 'does not call the webhooks for the namespace "default"';
    const url = "https://192.0.2.10:8443";
    for (const namespace of ["default", NAMESPACE]) {
      const server = await servers.start({ ...createInstalledCluster(), namespace }, { url });
      expect(server.lines.join("\n").includes(warning)).to.equal(namespace === "default");
    }
  });
});
