import { waitUntil } from "@gatewright/testing/control-plane";
import { expect } from "chai";
import { describe, it } from "mocha";
import {
  AS_TEST,
  createInstalledCluster,
  isRegistered,
  NAMESPACE,
  service,
  untilCurrent,
  useServers,
} from "../../test/installation.ts";
import { issueCertificate, readRegistered, untilRegistered } from "../../test/registering.ts";
import { CONFIGURATIONS } from "../configurations/webhook-configurations.ts";

const ERROR = "error: cannot register the webhooks";
const scope = { namespace: NAMESPACE };

describe("startRegistration(options, context): the Service", () => {
  const servers = useServers();

  for (const [what, spec, message] of [
    ["selects other Pods", { selector: { app: "shop" } }, "selects Pods with app=shop"],
    ["has another port", { ports: [{ port: 8443 }] }, "has no port 443"],
    ["has another target port", { ports: [{ port: 443 }] }, "forwards to port 443"],
    [
      "has a target port that the Pod does not declare",
      { ports: [{ port: 443, targetPort: "web" }] },
      "forwards to port web",
    ],
  ] as const) {
    it(`logs an error and registers nothing while the Service ${what}`, async () => {
      const connection = createInstalledCluster();
      await connection.update("v1/services", service(spec), AS_TEST);
      const server = await servers.start(connection);
      await server.untilLogged(ERROR);
      expect(server.lines.find((line) => line.startsWith(ERROR))).to.include(message);
      expect(isRegistered(await readRegistered(connection))).to.equal(false);
      await connection.update("v1/services", service(), AS_TEST);
      await untilRegistered(connection, "the webhooks", isRegistered);
      await server.untilLogged("info: the registration has recovered");
    });
  }

  it("keeps logging a missing Service instead of a certificate name mismatch", async () => {
    const connection = createInstalledCluster();
    await connection.delete("v1/services", "gatewright", scope);
    const certificate = await issueCertificate(`hook.${NAMESPACE}.svc`);
    const server = await servers.start(connection, { certificate, repeatMs: 0 });
    const getErrors = () => server.lines.filter((line) => line.startsWith(ERROR));
    await waitUntil(() => getErrors().length > 1, { what: "two errors" });
    expect(getErrors()[1]).to.include("Service gatewright-system/gatewright does not exist");
    expect(server.lines.join()).to.not.include("add this name");
    expect(isRegistered(await readRegistered(connection))).to.equal(false);
  });

  it("registers the webhooks if the Service has no selector", async () => {
    const connection = createInstalledCluster();
    await connection.update("v1/services", service({ selector: {} }), AS_TEST);
    await servers.start(connection);
    await untilRegistered(connection, "the webhooks", isRegistered);
  });

  it("waits for settleSeconds before it registers the webhooks for a recreated Service", async () => {
    const connection = createInstalledCluster();
    const server = await servers.start(connection, { settleSeconds: 0.5 });
    await untilCurrent(server);
    await connection.delete("v1/services", "gatewright", scope);
    await server.untilLogged(ERROR);
    await connection.delete(CONFIGURATIONS.validate, "gatewright");
    const createdAt = performance.now();
    await connection.create("v1/services", service(), AS_TEST);
    await untilRegistered(connection, "the webhooks", isRegistered);
    expect(performance.now() - createdAt).to.be.at.least(500);
  });
});
