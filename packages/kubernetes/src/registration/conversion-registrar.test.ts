import type { ClusterConnection } from "@gatewright/core";
import { waitUntil } from "@gatewright/testing/control-plane";
import { expect } from "chai";
import { describe, it } from "mocha";
import {
  AS_TEST,
  createInstalledCluster,
  NAMESPACE,
  setRolloutStatus,
  untilCurrent,
  useServers,
} from "../../test/installation.ts";
import { edit, issueCertificate, untilRegistered } from "../../test/registering.ts";
import { CRDS, type LiveCrd } from "./conversion-webhooks.ts";
import { setUnregistered } from "./deployment.ts";

const HOST = `gatewright.${NAMESPACE}.svc`;
const crd = "widgets.example.com";
const conversions = [{ crd, kind: "Widget", path: `/convert/${crd}`, versions: ["v2", "v1"] }];

async function withCrd(connection: ClusterConnection, annotations: Record<string, string> = {}) {
  const versions = [
    { name: "v1", served: true, storage: true },
    { name: "v2", served: true, storage: false },
  ];
  const spec = { group: "example.com", scope: "Namespaced", names: { kind: "Widget", plural: "widgets" }, versions };
  const type = { apiVersion: "apiextensions.k8s.io/v1", kind: "CustomResourceDefinition" };
  await connection.create(CRDS, { ...type, metadata: { name: crd, annotations }, spec }, AS_TEST);
  return connection;
}

async function getClientConfig(connection: ClusterConnection) {
  return ((await connection.get(CRDS, crd)) as LiveCrd).spec?.conversion?.webhook?.clientConfig;
}

function untilCas(connection: ClusterConnection, ...cas: string[]) {
  const hasAll = async () => {
    const bundle = Buffer.from((await getClientConfig(connection))?.caBundle ?? "", "base64").toString();
    return bundle.split("-----BEGIN").length - 1 === cas.length && cas.every((ca) => bundle.includes(ca.trim()));
  };
  return waitUntil(hasAll, { what: `${cas.length} CAs in the CustomResourceDefinition` });
}

describe("startRegistration(options, context): conversions", () => {
  const servers = useServers();

  it("registers the Service during a rollout, because the strategy None loses fields", async () => {
    const connection = await withCrd(createInstalledCluster({ replicas: 3, updatedReplicas: 1 }));
    await servers.start(connection, { conversions });
    await untilCas(connection, servers.certificate().ca);
    const service = { name: "gatewright", namespace: NAMESPACE, port: 443, path: `/convert/${crd}` };
    expect((await getClientConfig(connection))?.service).to.deep.equal(service);
  });

  it("keeps a replica unready if only a conversion calls the Service, and its certificate lacks that name", async () => {
    const connection = await withCrd(createInstalledCluster({ replicas: 3, updatedReplicas: 1 }));
    await servers.start(connection, { conversions });
    await untilCas(connection, servers.certificate().ca);
    const certificate = await issueCertificate(`${HOST}.cluster.local`);
    const { registration } = await servers.start(connection, { conversions, certificate });
    expect(registration.unready().join()).to.include(`but not for ${HOST}`);
  });

  it("registers while a first installation waits until the API server can call the server", async () => {
    const connection = await withCrd(createInstalledCluster());
    const server = await servers.start(connection, { conversions, isReachable: false, loadMs: 0 });
    await server.untilLogged("nothing is enforced yet");
    await untilCas(connection, servers.certificate().ca);
  });

  for (const conversion of [undefined, { strategy: "None" }]) {
    it(`reverts spec.conversion: ${JSON.stringify(conversion)} without a backoff, but backs off for other drift`, async () => {
      const connection = await withCrd(createInstalledCluster());
      const server = await servers.start(connection, { conversions, revertIntervalMs: 600_000 });
      await untilCas(connection, servers.certificate().ca);
      for (let count = 0; count < 3; count++) {
        await edit<LiveCrd>(connection, CRDS, crd, ({ spec = {} }) => void Object.assign(spec, { conversion }));
        await untilCas(connection, servers.certificate().ca);
      }
      const redirect = ({ spec }: LiveCrd) =>
        void Object.assign(spec?.conversion?.webhook?.clientConfig?.service ?? {}, { name: "other" });
      await edit(connection, CRDS, crd, redirect);
      await server.untilLogged("another client has changed the conversion again");
    });
  }

  it("adds the CA of a new replica, and removes the old CA after the rollout", async () => {
    const connection = await withCrd(createInstalledCluster());
    const old = await servers.start(connection, { conversions });
    const [a, b] = [servers.certificate(), await issueCertificate(HOST)];
    await untilCas(connection, a.ca);
    await setRolloutStatus(connection, { replicas: 3, updatedReplicas: 1 });
    await servers.start(connection, { conversions, certificate: b, overlapMs: 100, checkMs: 100 });
    await untilCas(connection, a.ca, b.ca);
    await old.registration.close();
    await setRolloutStatus(connection, {});
    await untilCas(connection, b.ca);
  });

  it("keeps a replica unready while it cannot add its CA", async () => {
    const connection = await withCrd(createInstalledCluster());
    await servers.start(connection, { conversions });
    await untilCas(connection, servers.certificate().ca);
    const rejecting = { ...connection, apply: () => Promise.reject(new Error("forbidden")) };
    const certificate = await issueCertificate(HOST);
    const next = await servers.start(rejecting, { conversions, certificate });
    await next.untilLogged("cannot register the conversion webhook");
    await untilRegistered(connection, "the CA in the admission webhooks", ({ validate }) =>
      atob(validate?.webhooks?.[0]?.clientConfig?.caBundle ?? "").includes(certificate.ca.trim()),
    );
    expect(next.registration.unready()).to.deep.equal(["the registered webhooks do not trust this server's CA yet"]);
  });

  it("updates the caBundle after gatewright unregister", async () => {
    const connection = await withCrd(createInstalledCluster());
    const server = await servers.start(connection, { conversions, checkMs: 100 });
    const [a, b] = [servers.certificate(), await issueCertificate(HOST)];
    await untilCurrent(server);
    await setUnregistered(connection, { namespace: NAMESPACE, deployment: "gatewright" }, true);
    await server.untilLogged("the conversion webhooks stay registered");
    server.trust(`${a.ca.trim()}\n${b.ca}`);
    await untilCas(connection, a.ca, b.ca);
  });

  for (const [annotation, reason] of [
    ["gatewright.dev/installation", "the installation other/name converts"],
    ["cert-manager.io/inject-ca-from", "cert-manager writes the CA of other/name"],
  ] as const) {
    it(`registers only the admission webhooks if ${annotation} names another owner`, async () => {
      const connection = await withCrd(createInstalledCluster(), { [annotation]: "other/name" });
      const server = await servers.start(connection, { conversions });
      await server.untilLogged(reason);
      await untilCurrent(server);
      expect(await getClientConfig(connection)).to.equal(undefined);
      expect(await server.metric("conversion_current")).to.equal(0);
    });
  }

  it("leaves the caBundle to cert-manager if the annotation names the server's Certificate", async () => {
    const annotations = { "cert-manager.io/inject-ca-from": `${NAMESPACE}/gatewright` };
    const connection = await withCrd(createInstalledCluster(), annotations);
    const server = await servers.start(connection, { conversions, certManagerCertificate: "gatewright" });
    await server.untilLogged("registered the conversion webhook");
    expect(await getClientConfig(connection)).to.have.keys("service");
  });
});
