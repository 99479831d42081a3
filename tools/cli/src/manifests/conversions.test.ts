import { mkdtemp, rm, writeFile } from "node:fs/promises";
import { tmpdir } from "node:os";
import { join } from "node:path";
import { createWebhooks } from "@gatewright/core";
import { loadConfigFile } from "@gatewright/server";
import { expect } from "chai";
import { after, before, describe, it } from "mocha";
import { planInstallation } from "./plan-installation.ts";

const CONVERSION = `import { defineConversion } from "@gatewright/core";
const same = (object) => object;
export default defineConversion({ resource: "example.com/widgets", kind: "Widget", hub: "v2", versions: { v1: { toHub: same, fromHub: same } } });`;

describe("conversions in a YAML file", () => {
  let cwd: string;
  before(async () => {
    cwd = await mkdtemp(join(tmpdir(), "gatewright-conversions-"));
    await writeFile(join(cwd, "widgets.mjs"), CONVERSION);
    await writeFile(join(cwd, "empty.mjs"), "export {};");
    await writeFile(join(cwd, "with-import.mjs"), `import "./empty.mjs";\n${CONVERSION}`);
  });
  after(() => rm(cwd, { recursive: true }));

  const plan = async (conversions: string) => {
    const text = `deployment: { image: "example.com/hook:1" }\nwebhooks: {}\nconversions: [${conversions}]\n`;
    await writeFile(join(cwd, "gatewright.yaml"), text);
    return (await planInstallation({ cwd }, "gatewright.yaml", undefined)).installation;
  };

  it("supports a server with conversions but no admission webhooks", async () => {
    await plan("./widgets.mjs");
    const { webhooks, conversions = [] } = await loadConfigFile(join(cwd, "gatewright.yaml"));
    const started = await createWebhooks({ webhooks, conversions });
    await started.close();
    expect(started.conversions).to.deep.equal([
      { crd: "widgets.example.com", kind: "Widget", path: "/convert/widgets.example.com", versions: ["v2", "v1"] },
    ]);
  });

  it("adds the file to the ConfigMap, and grants permissions only for its CustomResourceDefinition", async () => {
    const installation = await plan("./widgets.mjs");
    expect(installation.pluginFiles).to.deep.equal({ "widgets.mjs": CONVERSION });
    const rules = installation.clusterRules.filter(({ resources }) => resources.includes("customresourcedefinitions"));
    expect(rules.map(({ resourceNames }) => resourceNames)).to.deep.equal([["widgets.example.com"]]);
  });

  const cases: [string, string, RegExp][] = [
    ["a missing file", "./none.mjs", /:3:\d+: \/conversions\/0: the file .* does not exist/],
    ["a file without a conversion", "./empty.mjs", /\/conversions\/0: is not a conversion/],
    ["a second conversion of a resource", "./widgets.mjs, ./widgets.mjs", /already has a conversion/],
    ["an import that the Pod does not have", "./with-import.mjs", /\/conversions\/0: imports ".\/empty.mjs"/],
    ["neither a webhook nor a conversion", "", /\/webhooks: must have at least one webhook/],
  ];
  for (const [title, conversions, message] of cases) {
    it(`rejects ${title}`, async () => {
      expect(String(await plan(conversions).catch((error: unknown) => error))).to.match(message);
    });
  }
});
