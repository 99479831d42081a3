import { createWebhooks } from "@gatewright/core";
import { expect } from "chai";
import { describe, it } from "mocha";
import { podRequest } from "../../core/test/reviews.ts";
import plugin from "./index.ts";
import { formatRootPrivileges } from "./pod-security.ts";

describe("run-as-nonroot: forged Pods", () => {
  it("doesn't convert nested lists to text", async () => {
    const name = [["a"], "b"];
    expect(formatRootPrivileges({ capabilities: { add: [name as never, "CHOWN"] } })).to.equal("CHOWN");
    const containers = [{ name, securityContext: { runAsNonRoot: true } }, { name: "other" }];
    const spec = { nodeName: name, containers, volumes: [{ name, ephemeral: {} }] };
    const webhooks = await createWebhooks({ webhooks: { "pods.example.com": { plugins: [plugin()] } }, log: "silent" });
    const request = podRequest({ object: { metadata: {}, spec } });
    const { warnings } = await webhooks.review("/mutate/pods.example.com", request);
    await webhooks.close();
    expect(warnings.filter((warning) => warning.includes(JSON.stringify(name)))).to.have.length(3);
  });
});
