import type { Logger } from "@gatewright/core";
import { createFakeCluster } from "@gatewright/testing";
import { expect } from "chai";
import { describe, it } from "mocha";
import { endpoint } from "../../test/endpoints.ts";
import { checkCustomResources } from "./check-custom-resources.ts";

const OPTIONAL_RESOURCES = ["example.com/v1/gadgets"];

/** Returns the fields of the warnings about these resources, such as `example.com/v1/widget`. */
async function getWarnings(...keys: string[]): Promise<unknown[]> {
  const rules = keys.map((key) => {
    const [group = "", version = "", ...resource] = key.split("/");
    return {
      apiGroups: [group],
      apiVersions: [version],
      resources: [resource.join("/")],
      operations: ["CREATE" as const],
    };
  });
  const customResources = { "example.com/v1/widgets": { kind: "Widget" }, "example.com/v2/tools": { kind: "Tool" } };
  const warnings: unknown[] = [];
  const log = { warn: (fields: unknown) => void warnings.push(fields) } as unknown as Logger;
  const endpoints = [endpoint("a.example.com", "validate", { rules })];
  await checkCustomResources(endpoints, createFakeCluster({ customResources }), log, OPTIONAL_RESOURCES);
  return warnings;
}

describe("checkCustomResources(endpoints, connection, log)", () => {
  it("warns about a singular resource name, and lists the existing resources", async () => {
    expect(await getWarnings("example.com/v1/widget")).to.deep.equal([
      { resource: "example.com/v1/widget", existing: ["widgets"] },
    ]);
  });

  it("does not warn about a resource that a plugin reads as optional", async () => {
    expect(await getWarnings("example.com/v1/gadgets", "example.com/v1/gadgets/status")).to.be.empty;
  });

  it("does not blame the name of a resource that has another version", async () => {
    expect(await getWarnings("example.com/v1/tools", "example.com/v2/tools")).to.be.empty;
  });

  it("does not warn about existing resources, wildcards and groups that are not installed", async () => {
    const keys = ["example.com/v1/widgets", "example.com/v1/widgets/status", "example.com/v1/*"];
    expect(await getWarnings(...keys, "other.example.com/v1/things", "apps/v1/deployments")).to.be.empty;
  });
});
