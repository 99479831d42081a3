import { setTimeout as delay } from "node:timers/promises";
import { expect } from "chai";
import { describe, it } from "mocha";
import { endpoint } from "../../test/endpoints.ts";
import {
  createInstalledCluster,
  getTimeout,
  NAMESPACE,
  setRolloutStatus,
  untilCurrent,
  useServers,
} from "../../test/installation.ts";
import { issueCertificate, type readRegistered, untilRegistered } from "../../test/registering.ts";

const HOST = `gatewright.${NAMESPACE}.svc`;
type Registered = Awaited<ReturnType<typeof readRegistered>>;

describe("startRegistration(options, context): replicas with different CAs", () => {
  const servers = useServers();
  const hasExactlyCas =
    (...cas: readonly string[]) =>
    ({ validate }: Registered): boolean => {
      const { caBundle = "" } = validate?.webhooks?.[0]?.clientConfig ?? {};
      const bundle = Buffer.from(caBundle, "base64").toString();
      const markers = bundle.match(/-----BEGIN/g) ?? [];
      return markers.length === cas.length && cas.every((ca) => bundle.includes(ca.trim()));
    };

  it("registers the CAs of old and new replicas during the whole rollout", async () => {
    const connection = createInstalledCluster();
    const old = await servers.start(connection);
    await untilCurrent(old);
    const [a, b] = [servers.certificate(), await issueCertificate(HOST)];
    await setRolloutStatus(connection, { replicas: 3, availableReplicas: 2, updatedReplicas: 1 });
    const next = await servers.start(connection, {
      certificate: b,
      endpoints: [endpoint("a.example.com", "validate", { timeoutSeconds: 3 })],
      overlapMs: 300,
      checkMs: 200,
    });
    // `start` has resolved, and only after that can the new replica become ready.
    await untilRegistered(connection, "both CAs", hasExactlyCas(a.ca, b.ca));
    // The leader has seen the added CA and does not remove it.
    await untilCurrent(old);
    expect(await old.metric("drift_total")).to.equal(0);
    await untilRegistered(connection, "both CAs", hasExactlyCas(a.ca, b.ca));

    await old.registration.close();
    await untilRegistered(connection, "the next to lead", async () => (await next.metric("leader")) === 1);
    await next.untilLogged("2 old replicas of Deployment");
    await untilRegistered(connection, "both CAs", hasExactlyCas(b.ca, a.ca));
    await setRolloutStatus(connection, {});
    await untilRegistered(connection, "the new webhooks", (live) => getTimeout(live) === 3);
    await untilRegistered(connection, "the new CA alone", hasExactlyCas(b.ca));
    expect(await next.metric("drift_total")).to.equal(0);
  });

  it("reports a new CA as trusted when each caBundle contains this CA", async () => {
    const connection = createInstalledCluster();
    const old = await servers.start(connection);
    await untilCurrent(old);
    const [a, b] = [servers.certificate(), await issueCertificate(HOST)];
    // This server cannot add its CA, because it is not a pod of the Deployment.
    const laptop = await servers.start(connection, { certificate: b, pod: "laptop", trustMs: 1 });
    const trusted = laptop.registration.trusted();
    expect(await Promise.race([trusted, delay(300)])).to.equal(undefined);
    const replica = await servers.start(connection, { certificate: b, trustMs: 1 });
    expect(await replica.registration.trusted()).to.equal(true);
    await untilRegistered(connection, "both CAs", hasExactlyCas(a.ca, b.ca));
    expect(await trusted).to.equal(true);
    await laptop.registration.close();
    expect(await laptop.registration.trusted()).to.equal(false);
  });
});

describe("startRegistration(options, context): a certificate without the Service's name", () => {
  const servers = useServers();
  const issueMisnamed = () => issueCertificate(`${HOST}.cluster.local`);

  it("keeps a new replica unready until it has the name, but never makes a trusted one unready", async () => {
    const connection = createInstalledCluster();
    await untilCurrent(await servers.start(connection));
    const { cert: misnamed } = await issueMisnamed();
    const certificate = { ...servers.certificate(), cert: misnamed };
    const { registration, lines } = await servers.start(connection, { certificate });
    expect(registration.unready().join()).to.include(`but not for ${HOST}: add this name`);
    expect(lines.join()).to.include(`but not for ${HOST}`);
    for (const cert of [servers.certificate().cert, misnamed]) {
      certificate.cert = cert;
      expect(registration.unready()).to.deep.equal([]);
    }
  });

  it("doesn't matter while no webhook calls the Service", async () => {
    const { registration } = await servers.start(createInstalledCluster(), { certificate: await issueMisnamed() });
    expect(registration.unready()).to.deep.equal([]);
  });

  it("doesn't matter behind a URL", async () => {
    const [connection, url] = [createInstalledCluster(), `https://${HOST}`];
    await untilCurrent(await servers.start(connection, { url }));
    const { registration } = await servers.start(connection, { url, certificate: await issueMisnamed() });
    expect(registration.unready()).to.deep.equal([]);
  });

  it("isn't assumed if only the CA is unknown", async () => {
    const connection = createInstalledCluster();
    await untilCurrent(await servers.start(connection));
    const certificate = { ...servers.certificate(), ca: undefined as never };
    expect((await servers.start(connection, { certificate })).registration.unready()).to.deep.equal([]);
  });
});
