import { readFileSync } from "node:fs";
import { useControlPlane } from "@gatewright/test-helpers/shared-control-plane";
import type { ControlPlane } from "@gatewright/testing/control-plane";
import { expect } from "chai";
import { before, describe, it } from "mocha";
import { parse } from "yaml";
import { findSnippets } from "../../../../scripts/snippets.ts";

const DATABASES = "/apis/shop.example.com/v1/namespaces/default/databases";

/** Returns the CRD from step 1, with the CEL rules from the table in step 2. */
function readCrdWithRules(): object {
  const page = readFileSync("docs/tutorial.md", "utf8");
  const snippet = findSnippets("docs/tutorial.md", page).find(({ code }) => code.startsWith("# crd.yaml\n"));
  const crd = parse(snippet?.code ?? expect.fail("the tutorial has no crd.yaml"));
  const { properties } = crd.spec.versions[0].schema.openAPIV3Schema.properties.spec;
  for (const [, field = "", rule] of page.matchAll(/^\| The (\w+) .* CEL rule `(.+)` \|$/gm)) {
    properties[field]["x-kubernetes-validations"] = [{ rule }];
  }
  return crd;
}

describe("the CEL rules in docs/tutorial.md", () => {
  let plane: ControlPlane;

  async function create(path: string, body: object): Promise<void> {
    const { status, text } = await plane.request(path, { body });
    expect(status, text).to.equal(201);
  }

  const update = (spec: object) =>
    plane.request(`${DATABASES}/orders?dryRun=All`, {
      method: "PATCH",
      contentType: "application/merge-patch+json",
      body: { spec },
    });

  before(async () => {
    plane = await useControlPlane(import.meta.filename, { controllerManager: false });
    await create("/apis/apiextensions.k8s.io/v1/customresourcedefinitions", readCrdWithRules());
    await plane.kubectl(["wait", "--for=condition=Established", "crd/databases.shop.example.com"]);
    await create(DATABASES, {
      apiVersion: "shop.example.com/v1",
      kind: "Database",
      metadata: { name: "orders" },
      spec: { engine: "postgres", size: "10Gi", secretName: "orders" },
    });
  });

  for (const spec of [{ engine: "mysql" }, { size: "9Gi" }, { size: "10239Mi" }]) {
    it(`reject updating a 10Gi postgres Database to ${JSON.stringify(spec)}`, async () => {
      const { status, text } = await update(spec);
      expect(status, text).to.equal(422);
      expect(text).to.include("failed rule");
    });
  }

  for (const spec of [{ size: "1Ti" }, { size: "10240Mi" }, { port: 5433 }]) {
    it(`allow updating a 10Gi postgres Database to ${JSON.stringify(spec)}`, async () => {
      const { status, text } = await update(spec);
      expect(status, text).to.equal(200);
    });
  }
});
