import { expect } from "chai";
import { describe, it } from "mocha";
import { createRegistration } from "../../test/registration.ts";
import { createReview } from "../../test/reviews.ts";
import { useServers, WEBHOOK } from "../../test/servers.ts";
import type { AdmissionRequest } from "../k8s/admission-review.ts";
import { definePlugin } from "../plugin/define-plugin.ts";
import type { ServerOptions } from "../server/options.ts";
import type { WebhookOptions } from "../webhook/options.ts";

const on = { "example.com/v2/widgets": ["CREATE"], "v1/events": ["CREATE"] } as const;
const validator = definePlugin({ name: "validator", validate: { on, handle() {} } })();
const mutator = definePlugin({ name: "mutator", mutate: { on, handle() {} } })();

function toRequest(group: string, version: string, resource: string): Partial<AdmissionRequest> {
  return { resource: { group, version, resource }, kind: { group, version, kind: "Any" } };
}
const widgetV1 = toRequest("example.com", "v1", "widgets");

describe("a request in an API version that the plugin doesn't select", () => {
  const start = useServers();

  async function send(
    request: Partial<AdmissionRequest>,
    webhook: Partial<WebhookOptions> = {},
    options: Partial<ServerOptions> = {},
  ) {
    const { server, call, log } = await start({ [WEBHOOK]: { plugins: [validator], ...webhook } }, options);
    const post = { method: "POST", headers: { "Content-Type": "application/json" }, body: createReview(request) };
    const { status, body } = await call(server.endpoints[0]?.path ?? "", post);
    const result = status === 200 && JSON.parse(body).response.allowed ? "allowed" : `HTTP ${status}`;
    return { result, isLogged: JSON.stringify(log.written()).includes("GW_VERSION_MISMATCH") };
  }

  for (const plugin of [validator, mutator]) {
    it(`is an error of a ${plugin.name}`, async () => {
      expect(await send(widgetV1, { plugins: [plugin] })).to.include({ result: "HTTP 500", isLogged: true });
    });
  }

  it("is an error of a hook with objectLabel only if the object has the label", async () => {
    const plugins = [definePlugin({ name: "labeled", validate: { on, objectLabel: "a", handle() {} } })()];
    expect(await send(widgetV1, { plugins })).to.include({ result: "allowed" });
    const labeled = { ...widgetV1, object: { metadata: { labels: { a: "b" } } } };
    expect(await send(labeled, { plugins })).to.include({ result: "HTTP 500" });
  });

  it("is an error for an Event in the other API group", async () => {
    expect(await send(toRequest("events.k8s.io", "v1", "events"))).to.include({ result: "HTTP 500" });
  });

  it("is no error of a plugin that selects this version, beside a plugin for another resource", async () => {
    const other = definePlugin({ name: "other", validate: { on: { "v1/pods": ["CREATE"] }, handle() {} } })();
    const sent = await send(toRequest("example.com", "v2", "widgets"), { plugins: [validator, other] });
    expect(sent).to.include({ result: "allowed", isLogged: false });
  });

  it("is no error if the webhook's own rules select the request, for another plugin or for its Pod template", async () => {
    const alpha = definePlugin({ name: "alpha", validate: { on: { "*/v1alpha1/*": ["CREATE"] }, handle() {} } })();
    const pods = definePlugin({ name: "pods", validate: { on: { "v1/pods": ["CREATE"] }, handle() {} } })();
    for (const request of [toRequest("", "v1", "pods"), toRequest("apps", "v1", "deployments")]) {
      const sent = await send(request, { plugins: [alpha, { plugin: pods, podTemplates: "deny" }] });
      expect(sent).to.include({ result: "allowed", isLogged: false });
    }
  });

  it("is allowed and logged in warn mode", async () => {
    const plugins = [{ plugin: validator, enforcement: "warn" } as const];
    expect(await send(widgetV1, { plugins, failurePolicy: "Fail" })).to.include({ result: "allowed", isLogged: true });
  });

  it("is an error with automatic registration too, which lags behind during a rollout", async () => {
    const registration = async () => createRegistration();
    expect(await send(widgetV1, {}, { registration })).to.include({ result: "HTTP 500", isLogged: true });
  });

  it("is allowed silently with matchPolicy: Exact", async () => {
    expect(await send(widgetV1, { matchPolicy: "Exact" })).to.include({ result: "allowed", isLogged: false });
  });

  for (const [what, request] of [
    ["resource", toRequest("example.com", "v1", "gadgets")],
    ["API group", toRequest("other.example.com", "v1", "widgets")],
    ["operation", { ...widgetV1, operation: "CONNECT" }],
    ["subresource", { ...widgetV1, subResource: "scale" }],
  ] as const) {
    it(`is allowed silently if its ${what} differs too`, async () => {
      expect(await send(request)).to.include({ result: "allowed", isLogged: false });
    });
  }
});
