import { expect } from "chai";
import { describe, it } from "mocha";
import { parse } from "yaml";
import { bypasses } from "../../test/doctor/bypasses.ts";
import {
  allPods,
  condition,
  createSnapshot,
  type DoctorCase,
  type Fields,
  notIn,
  rule,
  server,
  validating,
  webhook,
} from "../../test/doctor/cluster.ts";
import { lockOuts } from "../../test/doctor/lock-outs.ts";
import type { Finding } from "./finding.ts";
import type { OutageRow } from "./outage/outage-report.ts";
import { inspectWebhooks } from "./run-checks.ts";

/** Checks whose fix replaces selectors or conditions of a webhook. */
const SELECTOR_CHECKS = /^GWD(?:11[0-4]|20\d)/;

const optIn = { matchLabels: { team: "a" } };
const optOut = { matchExpressions: [{ key: "free", operator: "DoesNotExist" }] };
const RBAC = "rbac.authorization.k8s.io";

const ruleSets: readonly Fields[][] = [
  allPods,
  [rule(["namespaces"], ["CREATE", "UPDATE"])],
  [rule(["clusterroles", "rolebindings"], ["*"], RBAC)],
  [rule(["*/*"], ["*"], "*", "*")],
];
const filters: readonly Fields[] = [
  { namespaceSelector: {} },
  { namespaceSelector: optIn, objectSelector: optIn },
  { namespaceSelector: optOut, ...condition("has(object.metadata.labels.team)") },
  { namespaceSelector: notIn("kube-system") },
];

/** Webhooks with all combinations of these rules and filters. */
const webhooks = ruleSets.flatMap((rules) => filters.map((filter) => webhook({ rules, ...filter })));

const cases: readonly Pick<DoctorCase, "name" | "objects">[] = [
  ...[...bypasses, ...lockOuts].filter(({ finds }) => finds.some((id) => SELECTOR_CHECKS.test(id))),
  ...webhooks.map((interceptor, index) => ({ name: `combination ${index}`, objects: [validating(interceptor)] })),
];

/** Replaces fields of the webhook of a finding with the fields in the `fix`. */
function applyFix(objects: readonly unknown[], { where, fix }: Finding): unknown[] {
  return objects.map((object) => {
    const { kind, metadata, webhooks: originalWebhooks } = object as { kind: string; metadata: Fields } & Fields;
    if (`${kind}/${String(metadata["name"])}` !== where.object || where.webhook === undefined) {
      return object;
    }
    const changed = (originalWebhooks as Fields[]).map((interceptor) =>
      interceptor["name"] === where.webhook ? { ...interceptor, ...parse(fix) } : interceptor,
    );
    return { ...(object as object), webhooks: changed };
  });
}

describe("fix of a finding", () => {
  const inspect = (objects: readonly unknown[]) =>
    inspectWebhooks(createSnapshot([...Object.values(server()), ...objects]));
  const bestToWorst: readonly OutageRow["works"][] = ["yes", "unless", "maybe", "no"];

  it("resolves the finding, and blocks no additional operation during an outage", () => {
    for (const { name, objects } of cases) {
      const before = inspect(objects);
      const findings = before.findings.filter(({ id, where }) => SELECTOR_CHECKS.test(id) && where.webhook);
      for (const finding of findings) {
        const after = inspect(applyFix(objects, finding));
        const ids = after.findings.map(({ id }) => id);
        expect(ids, `${name}: ${finding.fix}`).not.to.include(finding.id);
        for (const { id, works } of after.outage) {
          const old = before.outage.find((row) => row.id === id)?.works ?? "yes";
          const text = `${name}: ${id} after ${finding.id}: ${finding.fix}`;
          expect(bestToWorst.indexOf(works), text).to.be.at.most(bestToWorst.indexOf(old));
        }
      }
    }
  });

  it("doesn't replace a match condition that has other exclusions too", () => {
    for (const test of ['!request.userInfo.username.startsWith("system:")', 'object.metadata.namespace != "cni"']) {
      const objects = [validating(webhook(condition(`${test} && !has(object.metadata.labels)`)))];
      const finding = inspect(objects).findings.find(({ id }) => id.startsWith("GWD114"));
      expect(finding?.fix).to.match(/^# Remove the test of labels/);
    }
  });

  it("excludes the requests that a cluster needs to recover, if it sets failurePolicy Fail", () => {
    for (const interceptor of webhooks) {
      const objects = [validating({ ...interceptor, failurePolicy: "Ignore" })];
      const finding = inspect(objects).findings.find(({ id }) => id === "GWD126-ignore");
      const after = inspect(applyFix(objects, finding as Finding));
      const ids = after.findings.map(({ id }) => id);
      expect(
        ids.filter((id) => id.startsWith("GWD20")),
        finding?.fix,
      ).to.be.empty;
    }
  });
});
