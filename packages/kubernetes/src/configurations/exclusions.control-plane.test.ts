import { definePlugin, describeServer } from "@gatewright/core";
import { useControlPlane } from "@gatewright/test-helpers/shared-control-plane";
import { type ControlPlane, waitUntil } from "@gatewright/testing/control-plane";
import { expect } from "chai";
import { before, describe, it } from "mocha";
import { NAME_LABEL } from "./exclusions.ts";
import { webhookConfigurations } from "./webhook-configurations.ts";

describe("the default exclusions for a custom resource named namespaces, with a real API server", () => {
  let plane: ControlPlane;

  function create(namespace: string, labels = {}) {
    const body = { apiVersion: "bus.example.com/v1", kind: "BusNamespace", metadata: { name: "a", labels } };
    return plane.request(`/apis/bus.example.com/v1/namespaces/${namespace}/namespaces?dryRun=All`, { body });
  }

  before("register a webhook that is down", async () => {
    plane = await useControlPlane(import.meta.filename, { controllerManager: false });
    const spec = {
      group: "bus.example.com",
      scope: "Namespaced",
      names: { plural: "namespaces", kind: "BusNamespace" },
      versions: [{ name: "v1", served: true, storage: true, schema: { openAPIV3Schema: { type: "object" } } }],
    };
    await plane.request("/apis/apiextensions.k8s.io/v1/customresourcedefinitions", {
      body: { metadata: { name: "namespaces.bus.example.com" }, spec },
    });
    const plugin = definePlugin({
      name: "bus",
      validate: { on: { "bus.example.com/v1/namespaces": ["CREATE"] }, handle() {} },
    });
    const { endpoints } = await describeServer({ webhooks: { "a.example.com": { plugins: [plugin()] } } });
    const clientConfig = { url: "https://127.0.0.1:1" };
    const [body] = webhookConfigurations(endpoints, { name: "a", namespace: "a-system", clientConfig });
    await plane.request("/apis/admissionregistration.k8s.io/v1/validatingwebhookconfigurations", { body });
    await waitUntil(async () => (await create("default")).text.includes("failed calling webhook"));
  });

  it("don't apply to an object with the name label of kube-system", async () => {
    expect((await create("default", { [NAME_LABEL]: "kube-system" })).text).to.include("failed calling webhook");
  });

  it("apply to an object in kube-system", async () => {
    const { status, text } = await create("kube-system");
    expect(status, text).to.equal(201);
  });
});
