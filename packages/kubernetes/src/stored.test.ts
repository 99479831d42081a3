import { X509Certificate } from "node:crypto";
import { once } from "node:events";
import { request } from "node:https";
import { text } from "node:stream/consumers";
import { mock } from "node:test";
import { connect } from "node:tls";
import { gunzipSync } from "node:zlib";
import {
  type ClusterConnection,
  createServer,
  definePlugin,
  type KubernetesObject,
  type Server,
  type ServerOptions,
} from "@gatewright/core";
import type { RegistrationContext } from "@gatewright/core/config";
import { expectStandby, listApplyManagers, readStoredObjects, useStoredCluster } from "@gatewright/test-helpers/stored";
import { createFakeCluster } from "@gatewright/testing";
import { waitUntil } from "@gatewright/testing/control-plane";
import { expect } from "chai";
import { afterEach, describe, it } from "mocha";
import { createRegistration } from "../../core/test/registration.ts";
import { createReview } from "../../core/test/reviews.ts";
import { fingerprints } from "../test/certificate-servers.ts";
import { setRolloutStatus, untilCurrent } from "../test/installation.ts";
import { readRegistered, startTestRegistration, type TestRegistration } from "../test/registering.ts";
import { identifyRecord, readRecord } from "./configurations/record.ts";
import type { LiveConfiguration } from "./configurations/webhook-configurations.ts";
import { registerWebhooks, selfManagedCertificate } from "./index.ts";
import {
  getMissingConversionWarning,
  listConvertedCrds,
  removeConfigurations,
  setUnregistered,
} from "./registration.ts";

const namespace = "gatewright-system";
const INSTALLATION = "gatewright-system/gatewright";

type Secret = KubernetesObject & { data: Record<string, string> };

const decode = (base64 = "") => Buffer.from(base64, "base64").toString();

const [secret] = readStoredObjects<Secret>("format-1/test-certificate.json") as [Secret];
const certificate = { ca: decode(secret.data["ca.crt"]), cert: decode(secret.data["tls.crt"]) };

const hook = { on: { "v1/configmaps": ["CREATE"] }, handle() {} } as const;

/** The webhooks of the server that wrote the fixtures. */
const webhooks = {
  "defaults.example.com": { plugins: [definePlugin({ name: "defaults", mutate: hook })()] },
  "checks.example.com": { plugins: [definePlugin({ name: "checks", validate: hook })()] },
  "trial.example.com": { enforcement: "warn", plugins: [definePlugin({ name: "trial", validate: hook })()] },
} as const;

/** Starts a server whose certificate is in the cluster's Secret. */
function startServer(cluster: ClusterConnection, options: Partial<ServerOptions> = {}): Promise<Server> {
  return createServer({
    webhooks,
    cluster,
    tls: selfManagedCertificate(),
    host: "127.0.0.1",
    port: 0,
    log: "silent",
    watchdog: false,
    shutdown: { gracePeriodSeconds: 0 },
    ...options,
  });
}

/** Returns what a server with these webhooks would register. */
async function describeWebhooks(current: ServerOptions["webhooks"], cluster: ClusterConnection = createFakeCluster()) {
  const context = Promise.withResolvers<RegistrationContext>();
  const server = await startServer(cluster, {
    webhooks: current,
    registration: async (given) => (context.resolve(given), createRegistration()),
  });
  await server.close();
  const { endpoints, getRecord } = await context.promise;
  return { endpoints, getRecord, url: "https://127.0.0.1:18443", deployment: { name: "gatewright", namespace } };
}

describe("a certificate's Secret in format 1", () => {
  const openCluster = useStoredCluster();
  const readSecret = async (cluster: ClusterConnection) =>
    (await cluster.get("v1/secrets", "gatewright-tls", { namespace })) as Secret;

  /** Starts a server, and returns the certificate that it presents. */
  async function getServedCertificate(cluster: ClusterConnection): Promise<X509Certificate | undefined> {
    const server = await startServer(cluster);
    // OpenSSL would check the dates against the real clock.
    const socket = connect({ host: "127.0.0.1", port: Number(new URL(server.url).port), rejectUnauthorized: false });
    try {
      await once(socket, "secureConnect");
      return socket.getPeerX509Certificate();
    } finally {
      socket.destroy();
      await server.close();
    }
  }

  it("is served as it is", async () => {
    const cluster = openCluster([secret]);
    const served = await getServedCertificate(cluster);
    expect([served?.fingerprint256]).to.deep.equal(fingerprints(certificate.cert));
    expect((await readSecret(cluster)).data).to.deep.equal(secret.data);
  });

  it("is renewed with the same CA, which API servers trust", async () => {
    const cluster = openCluster([secret]);
    mock.timers.setTime(Date.parse(new X509Certificate(certificate.cert).validTo));
    const served = await getServedCertificate(cluster);
    expect(fingerprints(certificate.cert)).not.to.include(served?.fingerprint256);
    expect(served?.verify(new X509Certificate(certificate.ca).publicKey)).to.equal(true);
    expect(decode((await readSecret(cluster)).data["ca.crt"])).to.equal(certificate.ca);
  });
});

describe("a registration in format 1", () => {
  const openCluster = useStoredCluster();
  const installation = readStoredObjects("format-1/installation.json");
  const configurations = readStoredObjects("format-1/webhook-configurations.json");

  let running: TestRegistration | undefined;
  afterEach(() => running?.registration.close());

  async function start(connection: ClusterConnection): Promise<TestRegistration> {
    return (running = await startTestRegistration({ connection, certificate, ...(await describeWebhooks(webhooks)) }));
  }

  it("gets a record, and keeps its webhooks, its owners and its field manager", async () => {
    const cluster = openCluster([...installation, ...configurations]);
    const before = await readRegistered(cluster);
    const apply = mock.method(cluster, "apply");
    await untilCurrent(await start(cluster));
    const after = await readRegistered(cluster);
    for (const phase of ["mutate", "validate"] as const) {
      const { id } = readRecord(after[phase] as KubernetesObject) ?? expect.fail("there is no record");
      const plain = JSON.parse(JSON.stringify(after[phase]?.webhooks).replaceAll(`/r-${id}`, ""));
      expect(plain).to.deep.equal(before[phase]?.webhooks);
      expect(after[phase]?.metadata?.ownerReferences).to.deep.equal(before[phase]?.metadata?.ownerReferences);
    }
    const write = apply.mock.calls.find((call) => call.arguments[1].kind === "ValidatingWebhookConfiguration");
    expect([write?.arguments[2].fieldManager]).to.deep.equal(listApplyManagers(configurations[1]));
  });

  it("keeps the CA that another replica has just added", async () => {
    const stored = readStoredObjects("format-1/webhook-configurations-second-ca.json");
    const cluster = openCluster([...installation, ...stored]);
    const listCas = async () =>
      fingerprints(decode((await readRegistered(cluster)).validate?.webhooks?.[0]?.clientConfig?.caBundle));
    const before = await listCas();
    await untilCurrent(await start(cluster));
    expect(await listCas())
      .to.have.members(before)
      .and.length(2);
  });

  it("copies the RBAC rules for the next rollout", async () => {
    const cluster = openCluster([...installation, ...configurations]);
    await untilCurrent(await start(cluster));
    const copy = await cluster.get("rbac.authorization.k8s.io/v1/clusterroles", "gatewright-rollout");
    const { rules } = installation.find(({ kind }) => kind === "ClusterRole") as { rules?: object[] };
    expect(copy).to.have.deep.property("rules", rules);
  });

  it("can be unregistered", async () => {
    const cluster = openCluster(configurations);
    await removeConfigurations(cluster, "gatewright", INSTALLATION);
    expect(await readRegistered(cluster)).to.deep.equal({ mutate: undefined, validate: undefined });
  });

  it("stays unregistered until gatewright register is run", async () => {
    const marked = readStoredObjects("format-1/unregistered.json");
    const cluster = openCluster([...installation.filter(({ kind }) => kind !== "Deployment"), ...marked]);
    const server = await start(cluster);
    await server.untilLogged("gatewright unregister was run");
    expect(await readRegistered(cluster)).to.deep.equal({ mutate: undefined, validate: undefined });

    await setUnregistered(cluster, { deployment: "gatewright", namespace }, false);
    await untilCurrent(server);
    expect((await readRegistered(cluster)).validate?.webhooks).to.have.length(3);
  });

  it("is left to the old replica that holds the Lease", async () => {
    const cluster = openCluster([...installation, ...readStoredObjects("format-1/registration-lease.json")]);
    await expectStandby(cluster, async () => (await start(cluster)).registration);
  });

  it("includes the converted CRD, with the mark that its manifest lacks the conversion", async () => {
    const cluster = openCluster(readStoredObjects("format-1/conversion.json"));
    const crds = await listConvertedCrds(cluster, "gatewright", INSTALLATION);
    expect(crds.map(({ metadata }) => metadata?.name)).to.deep.equal(["widgets.example.com"]);
    expect(crds.map(getMissingConversionWarning).join()).to.include("had no conversion webhook");
  });
});

describe("the record of a registration in format 1", () => {
  const openCluster = useStoredCluster();
  const configurations = readStoredObjects<LiveConfiguration>("format-1/webhook-configurations-record.json");
  const [labelPath = "", checksPath = ""] = configurations.map(
    ({ webhooks: stored }) => new URL(stored?.[0]?.clientConfig?.url ?? "").pathname,
  );
  const label = definePlugin({
    name: "label",
    config: { type: "object", additionalProperties: false, properties: { value: { type: "string" } } },
    mutate: { on: hook.on, handle: ({ object }) => void (object.metadata.labels = { set: "yes" }) },
  });
  const deny = definePlugin({ name: "deny", validate: { on: hook.on, handle: (_, context) => context.deny("no") } });

  /** Sends a review to a stored path of a version with other webhooks. Returns the status and the body. */
  async function send(path: string, current: ServerOptions["webhooks"]): Promise<string> {
    const cluster = openCluster([secret, ...readStoredObjects("format-1/installation.json"), ...configurations]);
    const registration = registerWebhooks({
      url: "https://127.0.0.1:18443",
      deployment: { name: "gatewright", namespace },
    });
    const server = await startServer(cluster, { webhooks: current, registration });
    try {
      const review = createReview({ resource: { group: "", version: "v1", resource: "configmaps" } });
      const headers = { "Content-Type": "application/json" };
      const options = { method: "POST", headers, agent: false, rejectUnauthorized: false };
      const [response] = await once(request(server.url + path, options).end(review), "response");
      return `${response.statusCode} ${await text(response)}`;
    } finally {
      await server.close();
    }
  }

  it("leads a call to a plugin that has moved", async () => {
    expect(await send(checksPath, { "moved.example.com": { plugins: [deny()] } })).to.match(/^200 .*"allowed":false/);
  });

  it("is written with the same fields and ID today, so that replicas of both versions open each other's", async () => {
    const [stored] = readStoredObjects("format-1/webhook-configurations-selectors.json") as [KubernetesObject];
    const connection = openCluster([...readStoredObjects("format-1/installation.json"), stored]);
    const current = await describeWebhooks({
      "selectors.example.com": {
        matchPolicy: "Exact",
        disableDefaultExclusions: ["kube-system"],
        namespaceSelector: { matchExpressions: [{ key: "stage", operator: "NotIn", values: ["test"] }] },
        objectSelector: { matchLabels: { app: "web" } },
        matchConditions: [{ name: "named", expression: "request.name != ''" }],
        plugins: [deny()],
      },
    });
    const sources = new Map([["gatewright.config.ts", ["a", "b"]]]);
    const running = await startTestRegistration({ connection, certificate, sources, ...current });
    await untilCurrent(running).finally(() => running.registration.close());
    // Decode both as the old version does. The two hashes depend on the certificate's key.
    const [before, after] = [stored, (await readRegistered(connection)).validate].map((configuration) => {
      const bytes = Buffer.from(configuration?.metadata?.annotations?.["gatewright.dev/record"] ?? "", "base64");
      return JSON.parse(gunzipSync(bytes).toString(), (key, value) => (/^(?:keyId|options)$/.test(key) ? "" : value));
    });
    expect(after).to.containSubset(before).and.have.property("sources");
  });

  it("has the same IDs and hashes today, for plugins without services", async () => {
    const checks = definePlugin({ name: "checks", validate: hook });
    const current: ServerOptions["webhooks"] = {
      "label.example.com": { plugins: [label({ value: "stored" })] },
      "checks.example.com": {
        namespaceSelector: { matchLabels: { team: "a" } },
        objectSelector: { matchExpressions: [{ key: "skip", operator: "DoesNotExist" }] },
        matchConditions: [{ name: "named", expression: "has(request.name)" }],
        disableDefaultExclusions: ["kube-system"],
        plugins: [checks(), deny()],
      },
      "trial.example.com": { enforcement: "warn", plugins: [checks()] },
    };
    const { getRecord } = await describeWebhooks(current, openCluster([secret]));
    const records = (["mutate", "validate"] as const).map((phase) => identifyRecord(getRecord(phase), "gatewright"));
    expect(JSON.parse(JSON.stringify(records))).to.deep.equal(configurations.map(readRecord));
  });

  for (const [value, expected] of Object.entries({ stored: /^200 .*"patch"/, changed: /^500 .*GW_VERSION_MISMATCH/ })) {
    it(`recognizes a mutator's ${value} options`, async () => {
      const narrowed = { plugins: [label({ value })], objectSelector: { matchLabels: { app: "web" } } };
      expect(await send(labelPath, { "label.example.com": narrowed })).to.match(expected);
    });
  }
});

describe("the record of a registration in format 3", () => {
  const openCluster = useStoredCluster();
  const [stored] = readStoredObjects("format-3/webhook-configurations-record.json") as [KubernetesObject];
  const scanner = { url: "https://127.0.0.1:1/api", tokenFile: "/etc/scanner/token", caFile: "/etc/scanner/ca.crt" };
  const scan = definePlugin({ name: "scan", services: ["scanner", "ledger"], validate: hook });
  const trial = definePlugin({ name: "trial", services: ["scanner"], validate: hook });

  /** With the stored URL, these are the webhooks of the server that wrote the fixture. */
  const withLedger = (url: string): ServerOptions["webhooks"] => ({
    "services.example.com": {
      plugins: [
        { plugin: scan(), services: { scanner, ledger: { url } } },
        { plugin: trial(), services: { scanner }, enforcement: "warn" },
      ],
    },
  });

  it("has the same ID and hashes today", async () => {
    const { getRecord } = await describeWebhooks(withLedger("http://127.0.0.1:1"), openCluster([secret]));
    expect(JSON.parse(JSON.stringify(identifyRecord(getRecord("validate"), "gatewright")))).to.deep.equal(
      readRecord(stored),
    );
  });

  it("keeps its ID if a service's settings change", async () => {
    const { getRecord } = await describeWebhooks(withLedger("http://127.0.0.1:1/v2"), openCluster([secret]));
    const { id, services } = identifyRecord(getRecord("validate"), "gatewright");
    expect(id).to.equal(readRecord(stored)?.id);
    expect(services).not.to.deep.equal(readRecord(stored)?.services);
  });

  for (const [url, excusal] of Object.entries({
    "http://127.0.0.1:1": "excuses",
    "http://127.0.0.1:1/v2": "doesn't excuse",
  })) {
    it(`${excusal} an outage of ${url} in a rollout`, async () => {
      const cluster = openCluster([secret, ...readStoredObjects("format-1/installation.json"), stored]);
      await setRolloutStatus(cluster, { replicas: 3 });
      const registration = registerWebhooks({
        url: "https://127.0.0.1:18443",
        deployment: { name: "gatewright", namespace },
      });
      const server = await startServer(cluster, { webhooks: withLedger(url), registration });
      const readFailures = async () => {
        const options = { agent: false, rejectUnauthorized: false };
        const [response] = await once(request(`${server.url}/readyz`, options).end(), "response");
        return (await text(response)).match(/service "\w+"/g);
      };
      // The scanner always fails, because its files are missing.
      const failures = await waitUntil(readFailures, { what: "the self-test" }).finally(() => server.close());
      expect(failures).to.deep.equal(['service "scanner"', ...(excusal === "excuses" ? [] : ['service "ledger"'])]);
    });
  }
});
