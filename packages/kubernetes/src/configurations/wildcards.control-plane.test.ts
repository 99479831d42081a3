import { definePlugin, describeServer } from "@gatewright/core";
import { useControlPlane } from "@gatewright/test-helpers/shared-control-plane";
import { type ControlPlane, waitUntil } from "@gatewright/testing/control-plane";
import { expect } from "chai";
import { before, describe, it } from "mocha";
import { webhookConfigurations } from "./webhook-configurations.ts";

describe("a hook with wildcards, with a real API server", () => {
  let plane: ControlPlane;
  before(async () => {
    plane = await useControlPlane(import.meta.filename, { controllerManager: false });
  });

  async function register(keys: readonly string[], query = ""): Promise<void> {
    const on = Object.fromEntries(keys.map((key) => [key, ["*"] as const]));
    const plugin = definePlugin({ name: "wildcards", validate: { on: () => on, handle() {} } });
    const { endpoints } = await describeServer({ webhooks: { "a.example.com": { plugins: [plugin()] } } });
    const clientConfig = { url: "https://127.0.0.1:1" };
    const [body] = webhookConfigurations(endpoints, { name: "a", namespace: "a-system", clientConfig });
    const path = "/apis/admissionregistration.k8s.io/v1/validatingwebhookconfigurations";
    const { status, text } = await plane.request(path + query, { body });
    expect(status, text).to.equal(201);
  }

  for (const keys of [
    ["v1/pods/*", "v1/pods/exec"],
    ["v1/*", "v1/pods"],
    ["apps/v1/*/scale", "apps/v1/deployments/scale"],
    ["apps/v1/*/*", "apps/v1/*"],
  ]) {
    it(`registers ${keys.join(" beside ")}`, () => register(keys, "?dryRun=All"));
  }

  it("excludes a kubelet's final DELETE from v1/pods/*", async () => {
    const pods = "/api/v1/namespaces/default/pods";
    const spec = { nodeName: "n1", containers: [{ name: "a", image: "a" }] };
    await plane.request(pods, { body: { metadata: { name: "a" }, spec } });
    await register(["v1/pods/*"]);
    const deletePod = (...flags: string[]) => plane.kubectl(["delete", "pod/a", "--dry-run=server", ...flags]);
    await waitUntil(async () => (await deletePod()).stderr.includes("failed calling webhook"));
    const asKubelet = ["--as=system:node:n1", "--as-group=system:nodes", "--as-group=system:masters"];
    expect(await deletePod(...asKubelet)).to.include({ exitCode: 0 });
  });
});
