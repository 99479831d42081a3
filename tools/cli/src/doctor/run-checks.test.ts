import { expect } from "chai";
import * as fc from "fast-check";
import { describe, it } from "mocha";
import { bypasses } from "../../test/doctor/bypasses.ts";
import {
  createSnapshot,
  type DoctorCase,
  type Fields,
  getIds,
  rule,
  runChecks,
  validating,
  webhook,
  withRules,
} from "../../test/doctor/cluster.ts";
import { lockOuts } from "../../test/doctor/lock-outs.ts";
import { policies } from "../../test/doctor/policies.ts";
import { servers } from "../../test/doctor/servers.ts";
import { trust } from "../../test/doctor/trust.ts";
import { severities } from "./finding.ts";
import { allChecks, inspectWebhooks } from "./run-checks.ts";

const casesWithHealthyServer = [...bypasses, ...lockOuts, ...policies, ...trust];

describe("inspectWebhooks(snapshot)", () => {
  const title = ({ name, finds }: DoctorCase) =>
    `reports ${finds.length === 0 ? "nothing" : finds.join(" and ")} for ${name}`;

  for (const doctorCase of casesWithHealthyServer) {
    const { finds, objects, snapshot, served } = doctorCase;
    it(title(doctorCase), () => {
      expect(getIds(runChecks(objects, snapshot, served))).to.deep.equal([...finds].sort());
    });
  }

  for (const doctorCase of servers) {
    const { finds, objects, snapshot } = doctorCase;
    it(title(doctorCase), () => {
      const { findings } = inspectWebhooks(createSnapshot(objects, snapshot));
      expect(getIds(findings)).to.deep.equal([...finds].sort());
    });
  }

  it("has a test case for each check", () => {
    const covered = new Set([...casesWithHealthyServer, ...servers].flatMap(({ finds }) => finds));
    // This check needs a configuration file, so manifests/not-enforced.test.ts covers it.
    covered.add("GWD221");
    const ids = allChecks.map(({ id }) => id.slice(0, 6));
    expect(ids.filter((id) => !covered.has(id))).to.be.empty;
    expect(new Set(ids)).to.have.lengthOf(ids.length);
  });

  it("reports nothing for a webhook without a problem, and for no objects", () => {
    expect(runChecks([validating(webhook())])).to.be.empty;
    expect(inspectWebhooks(createSnapshot([])).findings).to.be.empty;
  });

  it("reports nothing for the webhook with which Gatewright checks its own registration", () => {
    const leases = rule(["leases"], ["CREATE"], "coordination.k8s.io");
    const objectSelector = { matchLabels: { "gatewright.dev/reachability-check": "gatewright" } };
    const reachability = { name: "gatewright.reachable.gatewright.dev", rules: [leases], objectSelector };
    expect(runChecks([validating(webhook(reachability))])).to.be.empty;
    expect(runChecks([validating(webhook({ ...reachability, name: "leases.example.com" }))])).not.to.be.empty;
  });

  it("reports missing rules as an error in a cluster, and as a warning in files", () => {
    const findings = [true, false].map((complete) => {
      const [finding] = runChecks([withRules()], { complete, unread: new Set(["EndpointSlice"]) });
      return `${finding?.id} ${finding?.severity}`;
    });
    expect(findings).to.deep.equal(["GWD707-nothing-matched error", "GWD707-nothing-matched warning"]);
  });

  it("warns of Pods that bypass a webhook only if the webhook receives several kinds of workloads", () => {
    const getSeverity = (...resources: string[]) =>
      runChecks([withRules(rule(resources, ["CREATE", "UPDATE"], "apps"))]).find(({ id }) => id.startsWith("GWD125"))
        ?.severity;
    expect([getSeverity("deployments"), getSeverity("deployments", "daemonsets")]).to.deep.equal(["info", "warning"]);
  });

  for (const [id, guarded] of Object.entries({
    GWD103: rule(["pods"], ["CREATE"]),
    GWD124: rule(["services"], ["CREATE"]),
    GWD125: rule(["deployments"], ["CREATE"], "apps"),
  })) {
    const objectSelector = { matchLabels: { protected: "true" } };
    const narrow = webhook({ name: "narrow", rules: [guarded] });
    const wide = webhook({ name: "wide", rules: [rule(["*/*"], ["*"], "*", "*")] });
    const listReported = (...webhooks: Fields[]) =>
      runChecks([validating(...webhooks)])
        .filter((finding) => finding.id.startsWith(id))
        .map(({ where }) => where.webhook);

    it(`reports ${id} if the server receives the bypass only for objects with a label`, () => {
      expect(listReported({ ...wide, objectSelector }, narrow)).to.deep.equal(["narrow"]);
      expect(listReported(wide, narrow)).to.be.empty;
    });

    it(`reports ${id} for a webhook with an objectSelector, unless another webhook receives the bypass`, () => {
      const selective = { ...narrow, objectSelector };
      expect(listReported(selective)).to.deep.equal(["narrow"]);
      expect(listReported(selective, webhook())).to.deep.equal(["narrow"]);
      expect(listReported(selective, wide)).to.be.empty;
      expect(listReported(selective, { ...wide, objectSelector })).to.be.empty;
    });
  }

  it("sorts findings by severity, and adds a location and advice", () => {
    const settings = { failurePolicy: "Ignore", rules: [rule(["pod"], ["CREATE"])] };
    const findings = runChecks([validating(webhook(settings))]);
    expect(findings.map(({ severity }) => severity)).to.deep.equal(["error", "warning"]);
    expect(findings[0]).to.deep.include({
      id: "GWD122-unknown-resource",
      where: {
        object: "ValidatingWebhookConfiguration/example",
        webhook: "configmaps.example.com",
        pointer: "/webhooks/0/rules/0/resources",
      },
    });
    expect(findings[0]?.fix).to.include('the resource "pods"');
  });

  it("gives one or two sentences of advice for each finding, and no YAML", () => {
    const findings = casesWithHealthyServer.flatMap((item) => runChecks(item.objects, item.snapshot, item.served));
    for (const { id, fix } of [...findings, ...allChecks]) {
      expect(fix, id).to.match(/^[A-Z][^\n:[{]+\.$/);
      expect(fix.split(". "), id).to.have.length.at.most(2);
    }
  });

  it("advises excluding the namespaces that must recover before failing closed", () => {
    const [finding] = runChecks([validating(webhook({ failurePolicy: "Ignore" }))]);
    expect(finding?.fix).to.match(/first exclude kube-system.*network plugin.*all webhook servers.*Fail.*the cluster/);
  });

  it("advises exempting controllers only in a separate webhook", () => {
    for (const { id, fix } of allChecks.filter((check) => /^GWD10[129]/.test(check.id))) {
      expect(fix, id).to.match(/add a separate webhook.*Exempt .* only in the new webhook/);
    }
  });

  it("names the correction of a typo, but doesn't suggest a name that it doesn't know", () => {
    const getFix = (invalid: Fields) => runChecks([withRules(invalid)]).find(({ id }) => /^GWD12[1239]/.test(id))?.fix;
    expect(getFix(rule(["secrets", "job"], ["DELETE"]))).to.include('the API group "batch" and the resource "jobs"');
    expect(getFix(rule(["secrets"], ["DELETE"], "core"))).to.include('the API group ""');
    expect(getFix(rule(["cronjobs"], ["DELETE"], "batch", "v1beta1"))).to.include('the version "v1"');
    expect(getFix({ ...rule(["secrets"], ["DELETE"]), scope: "Cluster" })).to.include('the scope "Namespaced"');
    expect(getFix(rule(["pods/exec"], ["CREATE"]))).to.include("only CONNECT");
    expect(getFix(rule(["secrets", "gadgets"], ["DELETE"]))).not.to.include("gadgets");
  });

  it("does not throw on invalid objects", async () => {
    const anyJson = fc.jsonValue({ maxDepth: 3 });
    const kinds = ["Validating", "Mutating"].map((kind) => `${kind}WebhookConfiguration`);
    const kind = fc.constantFrom(
      ...kinds,
      ..."ValidatingAdmissionPolicy Service Deployment EndpointSlice Secret Namespace".split(" "),
    );
    // Most parts are valid, so that the checks read the invalid ones.
    const usually = <T>(usual: T) => fc.oneof({ weight: 4, arbitrary: fc.constant(usual) }, anyJson);
    const healthy = webhook();
    const fields = Object.fromEntries(Object.entries(healthy).map(([key, value]) => [key, usually(value)]));
    const corruptedWebhook = fc.record(fields, { requiredKeys: [] });
    const object = fc.record(
      {
        apiVersion: usually("admissionregistration.k8s.io/v1"),
        kind: fc.oneof(kind, anyJson),
        metadata: fc.oneof(fc.record({ name: usually("webhook"), namespace: usually("webhook-system") }), anyJson),
        webhooks: fc.oneof(fc.array(fc.oneof(corruptedWebhook, anyJson), { maxLength: 3 }), anyJson),
        spec: anyJson,
      },
      { requiredKeys: ["kind"] },
    );
    const property = fc.property(
      fc.array(fc.oneof(object, anyJson), { maxLength: 4 }),
      fc.boolean(),
      (objects, complete) => {
        const { findings, outage } = inspectWebhooks(createSnapshot(objects, { complete }));
        for (const { severity } of findings) expect(severities).to.include(severity);
        expect(outage).not.to.be.empty;
      },
    );
    await fc.assert(property, { numRuns: 300 });
  });
});

describe("allChecks", () => {
  it("lists the checks in numerical order, without duplicate numbers", () => {
    const numbers = allChecks.map(({ id }) => /^GWD\d{3}(?=-[a-z-]+$)/.exec(id)?.[0] ?? "");
    expect(new Set(numbers).size).to.equal(allChecks.length);
    expect(numbers).not.to.include("");
    expect(numbers).to.deep.equal(numbers.toSorted());
  });
});
