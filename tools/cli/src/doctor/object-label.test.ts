import { definePlugin, describeServer, type Plugin, SYSTEM_CONTROLLERS } from "@gatewright/core";
import { webhookConfigurations } from "@gatewright/kubernetes";
import { expect } from "chai";
import { describe, it } from "mocha";
import { createSnapshot } from "../../test/doctor/cluster.ts";
import { inspectWebhooks } from "./run-checks.ts";

const LABEL = "example.com/guarded";
const labeled = definePlugin({
  name: "labeled",
  validate: { on: { "v1/configmaps": ["*"] }, objectLabel: LABEL, handle() {} },
})();
const exempting = definePlugin({
  name: "exempting",
  validate: { on: { "v1/configmaps": ["*"], "v1/pods": ["*"] }, exemptUsernames: SYSTEM_CONTROLLERS, handle() {} },
})();

async function inspect(plugins: Plugin[]) {
  const { endpoints } = await describeServer({ webhooks: { "a.example.com": { plugins } } });
  const options = { name: "gatewright", namespace: "gatewright-system", clientConfig: { url: "https://example.com" } };
  return inspectWebhooks(createSnapshot(webhookConfigurations(endpoints, options)));
}

describe("gatewright doctor, for a hook with objectLabel", () => {
  it("says that an outage blocks only labeled objects", async () => {
    const blocked = (await inspect([labeled])).outage.filter(({ works }) => works !== "yes");
    expect(blocked.map(({ id }) => id)).to.include("rollouts");
    for (const { works, blockedBy } of blocked) {
      expect(works).to.equal("unless");
      for (const { only } of blockedBy) expect(only).to.include(`objects with ${LABEL}`);
    }
  });

  it("says that another hook's exempt users are blocked only for labeled objects", async () => {
    const { outage } = await inspect([exempting, labeled]);
    const row = outage.find(({ id }) => id === "namespace-deletion");
    expect(row?.works).to.equal("unless");
    expect(row?.blockedBy.map(({ requests }) => requests)).to.deep.equal([["DELETE configmaps"]]);
    expect(row?.blockedBy[0]?.only).to.include(`objects with ${LABEL}`);
    expect(outage.find(({ id }) => id === "pods")?.works).to.equal("yes");
  });

  it("doesn't report the derived match conditions", async () => {
    const { findings } = await inspect([exempting, labeled]);
    expect(findings.map(({ id }) => id).filter((id) => /^GWD11[45]/.test(id))).to.be.empty;
  });
});
