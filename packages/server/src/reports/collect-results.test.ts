import type { KubernetesObject, Outcome } from "@gatewright/core";
import { expect } from "chai";
import { describe, it } from "mocha";
import type { WebhookCall } from "@gatewright/simulator";
import { createResultCollector } from "./collect-results.ts";

const pod = (name: string, namespace = "shop"): KubernetesObject => ({
  apiVersion: "v1",
  kind: "Pod",
  metadata: { name, namespace },
});
const calls = (outcome: Partial<Outcome>) =>
  [
    { endpoint: { name: "a.example.com" }, outcome: { denials: [], errors: [], ...outcome } },
  ] as unknown as WebhookCall[];
const denied = (message: string) => calls({ denials: [{ plugin: "a", message }] });

describe("createResultCollector(webhooks)", () => {
  it("limits the size of a report, and says that the report is incomplete", () => {
    const collector = createResultCollector({});
    for (let index = 0; index < 300; index++) {
      collector.add(pod(`p${index}`), denied("\u0001".repeat(2000)));
    }
    const results = collector.results().get("shop") ?? [];
    expect(results).to.have.length(251);
    expect(results.filter(({ message }) => message.includes("incomplete"))).to.have.length(1);
    expect(JSON.stringify(results).length).to.be.below(2 ** 20);
  });

  it("gives later namespaces 10 results if others have used the total limit", () => {
    const collector = createResultCollector({});
    const warnedBy = Array.from({ length: 250 }, (_, index) => ({
      plugin: "a",
      message: `${index}`,
    }));
    for (let index = 0; index <= 80; index++) collector.add(pod("p", `n${index}`), calls({ warnedBy }));
    const results = collector.results();
    expect([results.get("n79")?.length, results.get("n80")?.length]).to.deep.equal([250, 11]);
  });

  it("gives equal results of two namespaces different ids", () => {
    const collector = createResultCollector({});
    for (const namespace of ["a", "b"]) collector.add(pod("p", namespace), denied("no"));
    const ids = [...collector.results().values()].flat().map((result) => result.properties.resultID);
    expect(new Set(ids).size).to.equal(2);
  });

  it("lists a denial with a code of 500 or more as an error", () => {
    const collector = createResultCollector({});
    const denials = [499, 500].map((code) => ({ plugin: `${code}`, message: "no", code }));
    collector.add(pod("p"), calls({ denials }));
    const results = collector.results().get("shop") ?? [];
    expect(results.map((result) => `${result.policy} ${result.result}`)).to.have.members(["499 fail", "500 error"]);
  });

  it("leaves out the cause of an error", () => {
    const collector = createResultCollector({});
    collector.add(pod("p"), calls({ errors: [{ plugin: "a", cause: new Error("sesame") }] as never }));
    const results = collector.results().get("shop");
    expect(results?.map(({ result }) => result)).to.deep.equal(["error"]);
    expect(JSON.stringify(results)).to.not.include("sesame");
  });
});
