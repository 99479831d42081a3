import { useControlPlane } from "@gatewright/test-helpers/shared-control-plane";
import { type ControlPlane, waitUntil } from "@gatewright/testing/control-plane";
import { expect } from "chai";
import { after, before, describe, it } from "mocha";
import { CRD_NAME, GROUP, widgetCrd } from "../../../../packages/core/test/widgets.ts";
import { useConfigurationFolder } from "../../test/configuration-folder.ts";
import { getOwnAddress, startReplicas } from "../../test/replicas.ts";
import { createTestTerminal } from "../../test/test-terminal.ts";
import { runGatewright } from "../run-gatewright.ts";
import type { StatusRow } from "./status-row.ts";

const CRDS = "/apis/apiextensions.k8s.io/v1/customresourcedefinitions";
const PLUGIN = `import { definePlugin } from "${import.meta.resolve("@gatewright/core")}";
const on = { "${GROUP}/v1/widgets": ["CREATE"], "down.example.com/v1/samples": ["CREATE"] };
export default definePlugin({ name: "widgets", validate: { on, handle() {} } });`;

// Each test continues with the cluster of the test before it.
describe("gatewright status for a webhook that selects one version of a custom resource", () => {
  const folder = useConfigurationFolder();
  let plane: ControlPlane;
  let running: Awaited<ReturnType<typeof startReplicas>> | undefined;
  before(async function () {
    // Without a network, this machine has no address that the API server accepts for Pods.
    if (getOwnAddress() === undefined) this.skip();
    plane = await useControlPlane(import.meta.filename, { controllerManager: false });
    await folder.write("widgets.mjs", PLUGIN);
    running = await startReplicas(
      plane,
      folder,
      "webhooks: { a.example.com: { plugins: [{ plugin: ./widgets.mjs }] } }",
    );
    await running.finishRollout();
  });
  after(() => running?.close());

  /** Waits until the command succeeds, and the rows that aren't `ok` match, as lines. */
  const expectProblems = (expected: RegExp) =>
    waitUntil(
      async () => {
        const terminal = createTestTerminal({ cwd: folder.path() });
        const exitCode = await runGatewright(["status", "--kubeconfig", plane.kubeconfig, "-o", "json"], terminal);
        const rows = (JSON.parse(terminal.out()) as StatusRow[]).filter(({ status }) => status !== "ok");
        const lines = rows.map(({ subject, status, details }) => `${subject}: ${status}: ${details}`);
        expect(lines.join("\n")).to.match(expected);
        return exitCode === 0;
      },
      { what: "the rows", timeoutMs: 60_000 },
    );

  it("does not warn about a missing CRD, and says that it can't check an aggregated API that is down", async () => {
    const service = { name: "missing", namespace: "default" };
    const priorities = { groupPriorityMinimum: 100, versionPriority: 100 };
    const spec = { group: "down.example.com", version: "v1", service, insecureSkipTLSVerify: true, ...priorities };
    const body = { metadata: { name: "v1.down.example.com" }, spec };
    await plane.request("/apis/apiregistration.k8s.io/v1/apiservices", { body });
    const isDown = async () => (await plane.request("/apis/down.example.com/v1")).status === 503;
    await waitUntil(isDown, { what: "the aggregated API" });
    await expectProblems(/^API versions: unknown: .*down\.example\.com.*$/);
    await plane.request("/apis/apiregistration.k8s.io/v1/apiservices/v1.down.example.com", { method: "DELETE" });
    await expectProblems(/^$/);
  });

  it("warns, but succeeds, if the cluster serves only another version", async () => {
    await plane.request(CRDS, { body: widgetCrd(["v2"]) });
    await expectProblems(/^API versions: warning: the webhook a\.example\.com selects .* in v1, .* only v2\. .*$/);
  });

  it("stops warning once the version is served", async () => {
    await plane.request(`${CRDS}/${CRD_NAME}`, { method: "PATCH", body: { spec: widgetCrd(["v2", "v1"]).spec } });
    await expectProblems(/^$/);
  });
});
