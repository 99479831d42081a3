import type { ClusterConnection, WebhookEndpoint } from "@gatewright/core";
import { expect } from "chai";
import { after, before, beforeEach, describe, it } from "mocha";
import { endpoint } from "../../test/endpoints.ts";
import { NAMESPACE, type RealInstallation, startRealInstallation } from "../../test/real-installation.ts";
import { untilRegistered } from "../../test/registering.ts";
import {
  CONFIGURATIONS,
  type LiveConfiguration,
  PHASES,
  webhookConfigurations,
} from "../configurations/webhook-configurations.ts";
import { readConfigurations, removeConfigurations, writeConfigurations } from "./write-configurations.ts";

const options = { name: "gatewright", namespace: NAMESPACE, clientConfig: { url: "https://127.0.0.1:9" } };

const toEndpoints = (names: string[], overrides: Partial<WebhookEndpoint> = {}) =>
  PHASES.flatMap((phase) => names.map((name) => endpoint(`${name}.example.com`, phase, overrides)));

const getNames = (live: LiveConfiguration | undefined) =>
  live?.webhooks
    ?.map(({ name = "" }) => name.replace(/\..*/, ""))
    .sort()
    .join();

describe("webhook configurations whose caBundles another client applies", () => {
  let installation: RealInstallation;
  let connection: ClusterConnection;
  let injections = 0;
  before(async () => {
    installation = await startRealInstallation();
    await installation.install();
    connection = installation.connection();
  });
  after(() => installation.stop());
  beforeEach(async () => {
    await removeConfigurations(connection, "gatewright", undefined);
    await write(toEndpoints(["kept", "old"]));
    await inject();
  });

  const read = () => readConfigurations(connection, "gatewright");
  const write = async (endpoints: WebhookEndpoint[], client = connection) =>
    writeConfigurations(client, webhookConfigurations(endpoints, options), await read());

  /** Applies a new `caBundle` to each webhook, as the cainjector of cert-manager 1.21 does. */
  async function inject(): Promise<void> {
    const clientConfig = { caBundle: btoa(installation.ca + "\n".repeat(++injections)) };
    for (const phase of PHASES) {
      const { apiVersion, kind, webhooks = [] } = (await read())[phase] as LiveConfiguration;
      const injected = webhooks.map(({ name }) => ({ name, clientConfig }));
      const patch = { apiVersion, kind, metadata: { name: "gatewright" }, webhooks: injected };
      await connection.apply(CONFIGURATIONS[phase], patch, { fieldManager: "cert-manager-cainjector" });
    }
  }

  it("renames a webhook without a gap, and can remove the new one's fields later", async () => {
    const { resourceVersion } = await connection.list(CONFIGURATIONS.validate);
    await write(toEndpoints(["kept", "new"], { matchConditions: [{ name: "temporary", expression: "true" }] }));
    const watchOptions = {
      name: "gatewright",
      resourceVersion,
      timeoutSeconds: 60,
      signal: AbortSignal.timeout(60_000),
    };
    const history = [];
    for await (const { type, object } of await connection.watch(CONFIGURATIONS.validate, watchOptions)) {
      if (type === "MODIFIED" && history.push(getNames(object)) === 2) break;
    }
    expect(history).to.deep.equal(["kept,new,old", "kept,new"]);
    await write(toEndpoints(["kept", "new"]));
    expect(JSON.stringify(await read())).not.to.match(/temporary|old\.example/);
    expect(await write(toEndpoints(["kept", "new"]))).to.equal(false);
  });

  it("removes a webhook, but not another client's", async () => {
    for (const theirs of webhookConfigurations([endpoint("theirs.example.com", "validate")], options)) {
      const patch = { ...theirs, metadata: { name: "gatewright" } };
      await connection.apply(CONFIGURATIONS.validate, patch, { fieldManager: "other" });
    }
    await inject();
    await write(toEndpoints(["kept"]));
    const { mutate, validate } = await read();
    expect([getNames(mutate), getNames(validate)]).to.deep.equal(["kept", "kept,theirs"]);
  });

  it("gives up after five conflicts, and completes the removal in the next write", async () => {
    let attempts = 0;
    const contended: ClusterConnection = {
      ...connection,
      async update(...args) {
        if (++attempts < 10) await inject();
        return connection.update(...args);
      },
    };
    expect(await write(toEndpoints(["kept"]), contended).catch((error: unknown) => error)).to.include({ status: 409 });
    expect(attempts).to.equal(5);
    await write(toEndpoints(["kept"]), contended);
    expect(getNames((await read()).mutate)).to.equal("kept");
  });

  it("lets automatic registration rename a webhook", async () => {
    const { registration } = await installation.start(toEndpoints(["kept", "new"]));
    try {
      await untilRegistered(connection, "the rename", ({ validate }) => getNames(validate) === "gatewright,kept,new");
    } finally {
      await registration.close();
    }
  });
});
