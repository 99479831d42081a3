import { mock } from "node:test";
import { expect } from "chai";
import { afterEach, beforeEach, describe, it } from "mocha";
import { createRecordedCluster } from "../../../../test/recorded-cluster.ts";
import { createRegistration } from "../../../../test/registration.ts";
import { type TestServer, until, useServers, WEBHOOK } from "../../../../test/servers.ts";
import { stopClock } from "../../../../test/stopped-clock.ts";
import { createAuthority, temporaryFolders } from "../../../../test/test-authority.ts";
import { type TestService, TOKEN, useServices } from "../../../../test/test-service.ts";
import { definePlugin, type Plugin } from "../../../plugin/define-plugin.ts";
import type { Service, ServiceSettings } from "../../../plugin/service-types.ts";
import type { ServerOptions } from "../../../server/options.ts";
import type { PluginEntry } from "../../../webhook/options.ts";
import type { RegistrationRecord } from "../record.ts";
import type { RegistrationContext } from "../registration.ts";

type Webhooks = ServerOptions["webhooks"];

/** Nothing listens on this port. */
const WRONG_URL = "https://127.0.0.1:1";

const scan = (scanner: Service) => scanner.json("/scan", { schema: { type: "object", required: ["critical"] } });

function calling(call: (scanner: Service) => Promise<unknown>, { name = "scan", sideEffects = "None" } = {}): Plugin {
  return definePlugin({
    name,
    services: ["scanner"],
    validate: {
      on: { "v1/pods": ["CREATE"] },
      sideEffects: sideEffects as "None" | "NoneOnDryRun",
      handle: async (_, { services }) => void (await call(services.scanner)),
    },
  })();
}

const stalled = (problem: string) => `not ready: plugin scan failed the self-test: service "scanner" ${problem}`;

/** Returns the body of `/readyz` once the self-test has a result. */
async function readReadiness({ call }: TestServer): Promise<string> {
  let body = "";
  await until("the self-test has a result", async () => {
    ({ body } = await call("/readyz"));
    return !body.includes("the self-test is running");
  });
  return body;
}

describe("the self-test of a plugin's services", () => {
  const start = useServers();
  const createFolder = temporaryFolders();
  const { startService, write } = useServices();
  let service: TestService;
  let settings: TestService["settings"];
  const listCalls = () => service.received.map(({ method, url }) => `${method} ${url}`);

  /** Sets the status of the probe's path, and that of the plugin's. */
  function answer(probeStatus: number, sampleStatus = probeStatus, body: object = { critical: 0 }): void {
    service.answer = (response, { url }) =>
      response.writeHead(url === "/api" ? probeStatus : sampleStatus).end(JSON.stringify(body));
  }

  beforeEach(async () => {
    stopClock();
    service = await startService();
    ({ settings } = service);
    answer(200);
  });
  afterEach(() => mock.timers.reset());

  function version(entry: Partial<PluginEntry> = {}, changes: Partial<ServiceSettings> = {}, name = WEBHOOK): Webhooks {
    const services = { scanner: { ...settings, ...changes } };
    return { [name]: { plugins: [{ plugin: calling(scan), services, ...entry }] } };
  }

  /** Returns the record that a server with these webhooks registers. */
  async function record(webhooks: Webhooks, options: Partial<ServerOptions> = {}): Promise<RegistrationRecord> {
    const context = Promise.withResolvers<RegistrationContext>();
    const registration = async (given: RegistrationContext) => (context.resolve(given), createRegistration());
    await start(webhooks, { registration, ...options });
    return (await context.promise).getRecord("validate");
  }

  function startRollout(webhooks: Webhooks, records: RegistrationRecord[] = [], options: Partial<ServerOptions> = {}) {
    const registration = async () => createRegistration({ isRollingOut: async () => true, getRecords: () => records });
    return start(webhooks, { registration, ...options });
  }

  /** Returns the body of `/readyz` of a new replica. */
  async function rollOut(next: Webhooks, registered?: Webhooks, options: Partial<ServerOptions> = {}): Promise<string> {
    return readReadiness(await startRollout(next, registered && [await record(registered, options)], options));
  }

  for (const status of [200, 302, 401, 403, 404, 405, 500]) {
    it(`passes if the service's URL answers ${status}`, async () => {
      answer(status, 200);
      expect(await rollOut(version())).to.equal("ok");
      expect(listCalls()).to.deep.equal(["GET /api", "GET /api/scan", "GET /api/scan"]);
      expect(service.received[0]?.headers.authorization).to.equal(`Bearer ${TOKEN}`);
    });
  }

  for (const status of [429, 502, 503, 504]) {
    it(`treats ${status} from the URL or for a sample as an outage`, async () => {
      for (const statuses of [[status, 200] as const, [200, status] as const]) {
        answer(statuses[0], statuses[1]);
        expect(await rollOut(version())).to.equal(stalled(`answered ${status}`));
        expect(await rollOut(version(), version())).to.equal("ok");
      }
    });
  }

  it("stalls for a wrong port, and logs that once", async () => {
    const server = await startRollout(version({}, { url: WRONG_URL }), [await record(version())]);
    for (let probe = 0; probe < 2; probe++) {
      expect(await readReadiness(server)).to.equal(stalled("cannot be reached (ECONNREFUSED)"));
    }
    const errors = server.log.lines.filter(({ level }) => level === "error");
    expect(errors).to.have.length(1);
    expect(errors[0]).to.include({ plugin: "scan", cause: 'service "scanner" cannot be reached (ECONNREFUSED)' });
    expect(errors[0]?.message).to.include("failed the server's self-test; check the service and its settings");
  });

  it("stalls for an untrusted certificate, and sends no token", async () => {
    const caFile = write("other.crt", (await createAuthority("Other CA")).cert);
    expect(await rollOut(version({}, { caFile }), version())).to.equal(
      stalled("cannot be reached (UNABLE_TO_GET_ISSUER_CERT_LOCALLY)"),
    );
    expect(listCalls()).to.deep.equal([]);
  });

  it("stalls while the token file is missing, even with the registered settings", async () => {
    const tokenFile = `${settings.tokenFile}.unmounted`;
    const webhooks = version({ plugin: calling(async () => {}) }, { tokenFile });
    const server = await startRollout(webhooks, [await record(webhooks)]);
    expect(await readReadiness(server)).to.equal(stalled("has a missing or malformed token or certificate"));
    write("token.unmounted", TOKEN);
    await until("the server is ready", async () => (await readReadiness(server)) === "ok");
  });

  it("names each service that has failed", async () => {
    const validate = { on: { "v1/pods": ["CREATE"] }, handle() {} } as const;
    const plugin = definePlugin({ name: "scan", services: ["scanner", "ledger", "wiki"], validate })();
    const services = { scanner: { url: WRONG_URL }, ledger: { url: WRONG_URL }, wiki: settings };
    const body = await rollOut(version({ plugin, services }));
    expect(body.match(/service "\w+"/g)).to.deep.equal(['service "scanner"', 'service "ledger"']);
  });

  for (const [problem, status, body] of [
    ["answered 500", 500, { critical: 0 }],
    ["rejected the token (401)", 401, { critical: 0 }],
    ["answered 404", 404, { critical: 0 }],
    ["answered 200", 200, {}],
  ] as const) {
    it(`stalls for a sample's wrong answer with status ${status}, even with the registered settings`, async () => {
      answer(503, status, body);
      expect(await rollOut(version(), version()))
        .to.include(stalled(problem))
        .and.not.include("503");
    });
  }

  it("stalls for a sample's outage if the plugin is listed again with new settings", async () => {
    answer(200, 503);
    const next = { ...version(), ...version({}, { tokenHeader: "X-Key" }, "second.example.com") };
    expect(await rollOut(next, version())).to.equal(stalled("answered 503"));
  });

  it("sends no write for a sample, and passes", async () => {
    const reserve = (scanner: Service) => scanner.json("/reservations", { body: {} });
    expect(await rollOut(version({ plugin: calling(reserve, { sideEffects: "NoneOnDryRun" }) }))).to.equal("ok");
    expect(await rollOut(version({ plugin: calling(reserve) }))).to.equal(
      "not ready: plugin scan failed the self-test",
    );
    expect(listCalls()).to.deep.equal(["GET /api", "GET /api"]);
  });

  for (const isRegistered of [false, true]) {
    it(`${isRegistered ? "passes" : "stalls"} if a ${isRegistered ? "registered" : "new"} service hangs`, async () => {
      const webhooks = version({ timeoutSeconds: 2 });
      const server = await startRollout(webhooks, isRegistered ? [await record(webhooks)] : []);
      mock.timers.enable({ apis: ["setTimeout"] });
      // Reach the time limit of the probe, or that of a call shortly before the plugin's.
      service.answer = (_, { url }) => mock.timers.tick(url === "/api" ? 5_000 : 1_900);
      const expected = isRegistered ? /^ok$/ : /plugin scan failed .*: service "scanner" did not answer within/;
      expect(await readReadiness(server)).to.match(expected);
      expect(listCalls()).to.have.length(isRegistered ? 3 : 1);
    });
  }

  describe("in an outage", () => {
    beforeEach(() => void (service.answer = (response) => response.destroy()));
    const DOWN = stalled("cannot be reached (ECONNRESET)");
    const exceptions = [{ namespace: "shop", reason: "outage", until: "2099-12-31" }];

    it("passes if the registered version enforces the plugin with the same settings", async () => {
      const { url, ...files } = settings;
      const reordered = version({ services: { scanner: { ...files, url } } }, {}, "renamed.example.com");
      expect(await rollOut(reordered, version())).to.equal("ok");
    });

    it("passes although the certificate's key has changed", async () => {
      const old = await record(version(), { tls: { development: { folder: await createFolder() } } });
      expect(old.keyId).not.to.equal((await record(version())).keyId);
      expect(await readReadiness(await startRollout(version(), [old]))).to.equal("ok");
    });

    it("lets an exception roll out", async () => {
      expect(await rollOut(version({ exceptions }), version())).to.equal("ok");
    });

    for (const enforcement of ["warn", "audit"] as const) {
      it(`lets ${enforcement} mode roll out, but doesn't let the plugin be enforced from there`, async () => {
        expect(await rollOut(version({ enforcement }))).to.equal("ok");
        expect(await rollOut(version(), version({ enforcement }))).to.equal(DOWN);
      });
    }

    it("stalls without a record, or with that of a version without services", async () => {
      const old = definePlugin({ name: "scan", validate: { on: { "v1/pods": ["CREATE"] }, handle() {} } });
      expect(await rollOut(version())).to.equal(DOWN);
      expect(await rollOut(version(), { [WEBHOOK]: { plugins: [old()] } })).to.equal(DOWN);
    });

    it("stalls if any setting has changed", async () => {
      for (const change of [{ url: `${settings.url}/v2` }, { tokenHeader: "X-Key" }, { tokenFile: "other" }]) {
        expect(await rollOut(version(), version({}, change)), JSON.stringify(change)).to.equal(DOWN);
      }
    });

    it("stalls if only another plugin has these settings", async () => {
      expect(await rollOut(version(), version({ plugin: calling(scan, { name: "other" }) }))).to.equal(DOWN);
    });

    it("stalls if the plugin is listed again with a wrong port", async () => {
      const next = { ...version(), ...version({}, { url: WRONG_URL }, "second.example.com") };
      expect(await rollOut(next, version())).to.equal(stalled("cannot be reached (ECONNREFUSED)"));
    });

    it("passes if an SDK wraps the failure, but stalls for any other error of the plugin", async () => {
      const failing = (toError: (cause: unknown) => Error) =>
        version({ plugin: calling((scanner) => scan(scanner).catch((cause) => Promise.reject(toError(cause)))) });
      const wrap = (cause: unknown) => new Error("request failed", { cause });
      expect(await rollOut(failing(wrap), version())).to.equal("ok");
      const bug = () => new TypeError("no such team");
      expect(await rollOut(failing(bug), version())).to.equal("not ready: plugin scan failed the self-test");
    });

    const unnoticing = {
      "catches errors": calling((scanner) => scan(scanner).catch(() => {})),
      "only has a periodic task": definePlugin({
        name: "scan",
        services: ["scanner"],
        reconcile: { everySeconds: 60, handle: async (_, { services }) => void (await scan(services.scanner)) },
      })(),
    };
    for (const [title, plugin] of Object.entries(unnoticing)) {
      it(`probes the service of a plugin that ${title}`, async () => {
        const webhooks = version({ plugin });
        const options = { cluster: createRecordedCluster() };
        expect(await rollOut(webhooks, undefined, options)).to.equal(DOWN);
        expect(await rollOut(webhooks, webhooks, options)).to.equal("ok");
      });
    }
  });
});
