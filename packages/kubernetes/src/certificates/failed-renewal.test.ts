import { once } from "node:events";
import { mock } from "node:test";
import { type ClusterConnection, ClusterError } from "@gatewright/core";
import { type CertificateData, createCa, createCertificate, joinCas } from "@gatewright/core/tls";
import { createFakeCluster } from "@gatewright/testing";
import { waitUntil } from "@gatewright/testing/control-plane";
import { expect } from "chai";
import { afterEach, beforeEach, describe, it } from "mocha";
import { createCertificateFixture, expectTrusted } from "../../test/certificate-servers.ts";

const HOSTS = ["hook.default.svc", "hook.default", "hook.default.svc.cluster.local"];

describe("selfManagedCertificate(options), if it can't renew the certificate", () => {
  let admin: ReturnType<typeof createCertificateFixture>;
  let servers: typeof admin;
  let update: ClusterConnection["update"] | undefined;
  let stored: CertificateData;
  beforeEach(async () => {
    const cluster = createFakeCluster();
    update = undefined;
    admin = createCertificateFixture(cluster);
    servers = createCertificateFixture({ ...cluster, update: (...args) => (update ?? cluster.update)(...args) });
    stored = await createCertificate(await createCa(), HOSTS, 20);
    await admin.write(stored);
  });
  afterEach(() => {
    mock.reset();
    return servers.close();
  });

  const listErrors = () => servers.lines.filter((line) => line.startsWith("error "));
  const failWrites = (status: number) => {
    update = () => Promise.reject(new ClusterError("broken", { status, reason: "InternalError" }));
  };
  const failIssuing = () => mock.method(crypto.subtle, "sign", () => Promise.reject(new Error("broken")));
  /** Triggers a sync, which would otherwise take ten seconds. */
  const touch = async () => admin.write({ ...(await admin.data()), touched: crypto.randomUUID() });

  for (const [fault, fail] of Object.entries({
    "writing fails": () => failWrites(500),
    "a webhook denies each write as a conflict": () => failWrites(409),
    "issuing fails": failIssuing,
  })) {
    it(`serves the stored one and follows ca.crt while ${fault}, and renews it afterwards`, async () => {
      const caBundle = joinCas(stored["ca.crt"], (await createCa()).cert);
      fail();
      const source = await servers.open();
      expect(listErrors()).to.deep.equal(["error broken"]);
      await admin.write({ ...stored, "ca.crt": caBundle });
      await waitUntil(() => source.caBundle?.() === caBundle, { what: "the new CA" });
      expect(source.current().cert).to.equal(stored["tls.crt"]);

      update = undefined;
      mock.reset();
      await touch();
      await waitUntil(() => source.current().cert !== stored["tls.crt"], { what: "the renewal" });
      expect(await admin.data()).to.include({ "tls.crt": source.current().cert, "ca.crt": caBundle });
      expect(listErrors()).to.have.length(1);
    });
  }

  it("restores a deleted Secret while issuing fails", async () => {
    failIssuing();
    await servers.open();
    await admin.remove();
    await waitUntil(async () => (await admin.read()) !== undefined, { what: "the Secret" });
    expect(await admin.data()).to.deep.equal(stored);
  });

  it("fails at startup if the stored one lacks a host, or has expired", async () => {
    update = () => Promise.reject(new Error("broken"));
    expect(await servers.open({ hosts: ["new.example.com"] }).catch(String)).to.equal("Error: broken");
    await admin.write(await createCertificate(await createCa(), HOSTS, -0.01));
    expect(await servers.open().catch(String)).to.equal("Error: broken");
  });

  it("gives a background write 35 s, and aborts it silently at shutdown", async () => {
    failWrites(500);
    const source = await servers.open();
    const writing = Promise.withResolvers<number | undefined>();
    update = async (_resource, _object, { timeoutMs, signal = new AbortController().signal }) => {
      writing.resolve(timeoutMs);
      await once(signal, "abort");
      throw signal.reason;
    };
    await touch();
    expect(await writing.promise).to.equal(35_000);
    await source.close();
    expect(listErrors()).to.deep.equal(["error broken"]);
  });

  it("writes nothing if the CA is from a clock that was ahead, and recovers as the error says", async () => {
    await admin.remove();
    mock.timers.enable({ apis: ["Date"], now: Date.now() + 36_000_000 });
    const running = await servers.open().finally(() => mock.timers.reset());
    const { cert } = running.current();
    await touch();
    await waitUntil(() => listErrors().length > 0, { what: "the error" });
    await touch();
    const error = await servers.open().catch((thrown: unknown) => thrown);
    expect(error).to.include({ code: "GW_CERTIFICATE" });
    expect(String(error)).to.match(/\dZ.*\dZ.*clocks.*delete the Secret default\/hook-tls/);
    expect((await admin.data())["tls.crt"]).to.equal(cert);

    await admin.remove();
    const restarted = await servers.open();
    expectTrusted(restarted.current().cert, restarted.caBundle?.());
    await waitUntil(() => running.current().cert === restarted.current().cert, { what: "one certificate" });
    expect(listErrors()).to.have.length(1);
  });
});
