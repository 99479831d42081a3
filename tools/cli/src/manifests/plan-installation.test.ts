import { readFile } from "node:fs/promises";
import { fileURLToPath } from "node:url";
import { describeServer } from "@gatewright/core";
import { inspectConfigFile } from "@gatewright/server/config";
import { expect } from "chai";
import { describe, it } from "mocha";
import { createInstallation } from "./plan-installation.ts";

const MINIMAL_CONFIG = fileURLToPath(new URL("../../test/configurations/least.yaml", import.meta.url));
const SCHEMA = new URL(import.meta.resolve("@gatewright/server/gatewright.schema.json"));

type Property = { default?: unknown };

describe("createInstallation(inspected, description, image)", () => {
  it("uses the defaults of the schema for missing keys", async () => {
    const { properties } = JSON.parse(await readFile(SCHEMA, "utf8")) as {
      properties: Record<string, { default?: unknown; properties: Record<string, Property> }>;
    };
    const inspected = await inspectConfigFile(MINIMAL_CONFIG);
    const description = await describeServer(inspected.options);
    const installation = await createInstallation(inspected, description, "a/b:1");
    const deployment = properties["deployment"]?.properties;
    const shutdown = properties["shutdown"]?.properties;
    const seconds = ["gracePeriodSeconds", "drainSeconds"].map((key) => shutdown?.[key]?.default);
    expect(installation).to.deep.include({
      name: deployment?.["name"]?.default,
      imagePullPolicy: deployment?.["imagePullPolicy"]?.default,
      replicas: deployment?.["replicas"]?.default,
      port: properties["port"]?.default,
      shutdownSeconds: Number(seconds[0]) + Number(seconds[1]),
    });
    expect(installation.resources.limits).to.deep.equal({ memory: "2Gi" });
  });
});
