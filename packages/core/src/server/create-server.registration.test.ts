import { once } from "node:events";
import { readFile } from "node:fs/promises";
import type { IncomingMessage } from "node:http";
import { request } from "node:https";
import { setImmediate } from "node:timers/promises";
import { connect } from "node:tls";
import { expect } from "chai";
import { describe, it } from "mocha";
import { createRecordedCluster } from "../../test/recorded-cluster.ts";
import { createRegistration } from "../../test/registration.ts";
import { plugin } from "../../test/reviews.ts";
import { getPlain, useServers, WEBHOOK } from "../../test/servers.ts";
import { catchError, createAuthority, daysFromNow } from "../../test/test-authority.ts";
import type { Registration, RegistrationContext } from "../features/rollout/registration.ts";
import { type Certificate, verifyCertificate } from "../tls/certificate.ts";
import { findVerificationError } from "../tls/certificate-health.ts";
import type { CertificateSource } from "../tls/certificate-source.ts";
import { createServer } from "./create-server.ts";

const deny = plugin("deny", { validate: (_request, context) => context.deny("no") });

/** Creates a registration that records its calls. */
function createRecordingRegistration(registration: Partial<Registration> = {}) {
  const calls: string[] = [];
  let context: RegistrationContext | undefined;
  return {
    calls,
    context: () => context as RegistrationContext,
    async open(given: RegistrationContext): Promise<Registration> {
      context = given;
      calls.push("opened");
      return createRegistration({ close: async () => void calls.push("closed"), ...registration });
    },
  };
}

function sourceOf(certificate: Certificate): CertificateSource {
  return { current: () => certificate, onChange: () => () => {}, close: async () => {} };
}

describe("createServer({ registration, tls }): Promise<Server>", () => {
  const start = useServers();

  it("passes endpoints, certificate and readiness to the registration, and closes it on shutdown", async () => {
    const registration = createRecordingRegistration();
    const { server } = await start([deny], { registration: registration.open });
    const { endpoints, certificate, unready } = registration.context();
    expect(endpoints).to.deep.equal(server.endpoints);
    expect(certificate.caBundle?.()).to.equal(await readFile(server.caFile as string, "utf8"));
    expect(await unready()).to.deep.equal([]);
    await server.close();
    expect(registration.calls).to.deep.equal(["opened", "closed"]);
  });

  it("is not ready before the registration has read the registered webhooks", async () => {
    let body = "";
    const { call } = await start([deny], {
      async registration(context) {
        const ca = context.certificate.caBundle?.() ?? "";
        const asking = request({ host: "127.0.0.1", port: context.port, path: "/readyz", ca, agent: false });
        const [response] = (await once(asking.end(), "response")) as [IncomingMessage];
        for await (const chunk of response) body += chunk;
        return createRecordingRegistration().open(context);
      },
    });
    expect(body).to.equal("not ready: registration (the webhook configurations have not been read yet)");
    expect((await call("/readyz")).body).to.equal("ok");
  });

  it("uses one connection for plugins and registration, and closes it", async () => {
    const cluster = createRecordedCluster();
    let connectCalls = 0;
    const reading = plugin("reading", { reads: { "v1/namespaces": () => true }, validate() {} });
    const registration = createRecordingRegistration();
    const { server } = await start([reading], {
      cluster: () => (connectCalls++, cluster),
      registration: registration.open,
    });
    const { connection } = registration.context();
    expect(await connection()).to.equal(await connection());
    expect(connectCalls).to.equal(1);
    await server.close();
    expect(cluster.calls.at(-1)).to.equal("close");
  });

  it("does not start if the registration fails, and ends without the grace period", async () => {
    const error = await catchError(() =>
      createServer({
        webhooks: { [WEBHOOK]: { plugins: [deny] } },
        port: 0,
        host: "127.0.0.1",
        log: "silent",
        // The test would reach its timeout.
        shutdown: { gracePeriodSeconds: 3_600 },
        registration: async ({ connection }) => {
          await connection();
          throw new Error("not reached");
        },
      }),
    );
    expect(error.code).to.equal("GW_CLUSTER_CONFIG");
    expect(error.message).to.include("add cluster: {} to defineConfig() from @gatewright/server");
  });

  it("is not ready until the caBundle verifies its certificate, and reports the expiry of both", async () => {
    const [authority, other] = await Promise.all([createAuthority(), createAuthority()]);
    const certificate = verifyCertificate(await authority.issue());
    let bundle = other.cert;
    const tls = async () => ({ ...sourceOf(certificate), caBundle: () => bundle });
    const { call, server } = await start([deny], { tls }, authority.cert);
    const { status, body: why } = await call("/readyz");
    expect([status, why.slice(0, 40)]).to.deep.equal([503, "not ready: the certificate is issued by "]);
    bundle += authority.cert;
    expect((await call("/readyz")).status).to.equal(200);
    const { body } = await getPlain(`http://127.0.0.1:${server.metricsPort}/metrics`);
    const getExpiry = (which: string) =>
      Number(new RegExp(`expiry_timestamp_seconds\\{certificate="${which}"\\} (\\S+)`).exec(body)?.[1]);
    expect(getExpiry("leaf")).to.equal(certificate.notAfter.getTime() / 1000);
    expect(getExpiry("ca")).to.be.closeTo(daysFromNow(400).getTime() / 1000, 3600);
  });

  it("uses a certificate of a new CA only when the API servers trust the CA", async () => {
    const [authority, other] = await Promise.all([createAuthority(), createAuthority()]);
    const [first, renewed, next] = await Promise.all(
      [authority, authority, other].map(async (of) => verifyCertificate(await of.issue())),
    );
    let current = first as Certificate;
    let caBundle = authority.cert;
    let change: Parameters<CertificateSource["onChange"]>[0] = () => {};
    const source: CertificateSource = {
      current: () => current,
      caBundle: () => caBundle,
      onChange(listener) {
        change = listener;
        return () => {};
      },
      close: async () => {},
    };
    let trustChecks = 0;
    let trust = Promise.withResolvers<boolean>();
    const trusted = () => (trustChecks++, trust.promise);
    const { server, call } = await start(
      [deny],
      { tls: async () => source, registration: createRecordingRegistration({ trusted }).open },
      `${authority.cert}\n${other.cert}`,
    );
    const served = async () => {
      const { port } = server;
      const socket = connect({ host: "127.0.0.1", port, rejectUnauthorized: false });
      await once(socket, "secureConnect");
      const { fingerprint256 } = socket.getPeerCertificate();
      socket.destroy();
      return fingerprint256;
    };
    const replace = async (by: Certificate | undefined) => {
      change((current = by as Certificate));
      await setImmediate();
    };
    await replace(renewed);
    expect([await served(), trustChecks]).to.deep.equal([renewed?.fingerprint256, 0]);
    caBundle = other.cert;
    await replace(next);
    expect([await served(), trustChecks]).to.deep.equal([renewed?.fingerprint256, 1]);
    const isReady = async () => (await call("/readyz")).status === 200;
    expect(await isReady()).to.equal(false);
    trust.resolve(true);
    await setImmediate();
    expect([await served(), await isReady()]).to.deep.equal([next?.fingerprint256, true]);
    // API servers have trusted the certificate of a server that was ready.
    trust = Promise.withResolvers<boolean>();
    caBundle = authority.cert;
    await replace(first);
    expect([await served(), await isReady()]).to.deep.equal([next?.fingerprint256, true]);
  });
});

describe("findVerificationError(source)", () => {
  it("reports a certificate that has expired or is not valid yet", async () => {
    const authority = await createAuthority();
    const findError = async (fromDay: number, toDay: number) => {
      const dates = { notBefore: daysFromNow(fromDay), notAfter: daysFromNow(toDay) };
      return findVerificationError(sourceOf(verifyCertificate(await authority.issue(dates))));
    };
    expect(await findError(-9, -1)).to.match(/^the certificate expired on \d{4}-/);
    expect(await findError(1, 9)).to.match(/^the certificate is not valid before \d{4}-/);
    expect(await findError(-1, 9)).to.equal(undefined);
  });
});
