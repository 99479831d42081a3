import { useControlPlane } from "@gatewright/test-helpers/shared-control-plane";
import { type ControlPlane, waitUntil } from "@gatewright/testing/control-plane";
import { expect } from "chai";
import { before, describe, it } from "mocha";
import { rule, validating, webhook } from "../../test/doctor/cluster.ts";
import { createTestTerminal } from "../../test/test-terminal.ts";
import { runGatewright } from "../run-gatewright.ts";

interface Report {
  readonly checked: object;
  readonly findings: readonly { id: string }[];
  readonly outage: readonly { id: string; works: string }[];
}

describe("gatewright doctor, with a real API server", () => {
  let plane: ControlPlane;
  before(async () => {
    plane = await useControlPlane(import.meta.filename, { controllerManager: false });
  });

  const doctor = async (kubeconfig: string) => {
    const terminal = createTestTerminal();
    const args = ["doctor", "--kubeconfig", kubeconfig, "-o", "json"];
    const code = await runGatewright(args, terminal);
    return { code, out: terminal.out(), err: terminal.err() };
  };

  it("predicts the writes that a registered webhook blocks during an outage", async () => {
    const everything = { rules: [rule(["*/*"], ["*"], "*", "*")], namespaceSelector: {} };
    const clientConfig = { url: "https://127.0.0.1:1/" };
    const body = validating(webhook({ ...everything, clientConfig }));
    const registrations = "/apis/admissionregistration.k8s.io/v1/validatingwebhookconfigurations";
    expect((await plane.request(registrations, { body })).status).to.equal(201);
    const { code, out, err } = await doctor(plane.kubeconfig);
    expect(code, err).to.equal(1);
    const { checked, findings, outage } = JSON.parse(out) as Report;
    expect(checked).to.deep.equal({ webhooks: 1, policies: 0 });
    const ids = findings.map(({ id }) => id.slice(0, 6));
    expect(ids).to.include.members(["GWD202", "GWD608"]);
    const working = outage.filter(({ works }) => works === "yes").map(({ id }) => id);
    expect(working).to.deep.equal(["webhook-configurations"]);
    // The API server uses the registration some time later.
    const namespace = { metadata: { generateName: "blocked-" } };
    const isBlocked = async () => {
      const { text } = await plane.request("/api/v1/namespaces?dryRun=All", { body: namespace });
      return text.includes("failed calling webhook");
    };
    await waitUntil(isBlocked, { what: "the API server to reject a Namespace" });
    expect((await plane.request(`${registrations}/example`, { method: "DELETE" })).status).to.equal(200);
  });

  it("exits with 3 for a user without permission to read webhook configurations", async () => {
    const { code, err } = await doctor(plane.kubeconfigFor("alice"));
    expect(code).to.equal(3);
    expect(err).to.match(/webhookconfigurations.*forbidden.*\[GW_CLUSTER\]/i);
  });
});
