import { fileURLToPath } from "node:url";
import type { SourceObject } from "@gatewright/simulator";
import { expect } from "chai";
import { describe, it } from "mocha";
import { createTestTerminal } from "../../test/test-terminal.ts";
import { readManifests } from "../files/read-manifests.ts";
import { readConfig } from "./read-config.ts";
import { inspectWebhooks } from "./run-checks.ts";

const cwd = fileURLToPath(new URL("../../test/doctor/", import.meta.url));
const terminal = createTestTerminal({ cwd });

const getFindings = (objects: readonly SourceObject[], now = new Date()) =>
  inspectWebhooks({ objects, complete: false, now }).findings;

/** Returns the errors and warnings, each with its webhook: `warning GWD126 budget.costs.example.com`. */
const listProblems = (objects: readonly SourceObject[]) =>
  getFindings(objects)
    .filter(({ severity }) => severity !== "info")
    .map(({ id, severity, where }) => `${severity} ${id.slice(0, 6)} ${where.webhook ?? where.object}`);

describe("gatewright doctor, for complete configurations", () => {
  it("finds no error and no warning in test/doctor/good, until its certificates are about to expire", async () => {
    const { objects } = await readManifests(terminal, ["good"]);
    expect(listProblems(objects)).to.be.empty;
    // One of the files has the Secret of a webhook server.
    const later = getFindings(objects, new Date("2126-10-29T00:00:00Z")).map(({ id }) => id);
    expect(later).to.include.members(["GWD404-ca-expires-soon", "GWD409-served-expires-soon"]);
  });

  it("finds no error, no warning and no blocked recovery in the webhooks of Gatewright's four plugins", async () => {
    const { objects } = await readConfig(terminal, "four-plugins.yaml");
    expect(listProblems(objects)).to.be.empty;
    const blocked = inspectWebhooks({ objects, complete: false })
      .outage.filter(({ works }) => works !== "yes")
      .map(({ id }) => id);
    // A cluster needs none of these operations to recover.
    expect(blocked).to.deep.equal(["namespace-deletion", "namespaces-created", "pods", "rollouts", "drains"]);
  });

  const expectedProblems: Record<string, readonly string[]> = {
    "queue-operator": [
      "warning GWD113 limits.queues.example.com",
      "warning GWD501 defaults.queues.example.com",
      "warning GWD501 limits.queues.example.com",
      "warning GWD502 defaults.queues.example.com",
      "warning GWD605 Deployment/queues/operator",
    ],
    "cost-tracker": [
      "warning GWD101 budget.costs.example.com",
      "warning GWD102 budget.costs.example.com",
      "warning GWD112 budget.costs.example.com",
      "warning GWD113 budget.costs.example.com",
      "warning GWD126 budget.costs.example.com",
      "warning GWD401 label.costs.example.com",
      "warning GWD401 budget.costs.example.com",
      "warning GWD401 owner.costs.example.com",
      "warning GWD801 label.costs.example.com",
      "warning GWD801 budget.costs.example.com",
    ],
    "host-checker": ["warning GWD401 hosts.edge.example.com", "warning GWD605 Deployment/edge/host-checker"],
  };
  const expectedBlocked: Record<string, readonly string[]> = {
    "queue-operator": ["namespace-deletion: unless"],
    "cost-tracker": ["namespaces-created: no"],
  };
  for (const [name, problems] of Object.entries(expectedProblems)) {
    it(`finds the problems and the blocked operations in the manifests of ${name}`, async () => {
      const { objects } = await readManifests(terminal, [`flawed/${name}.yaml`]);
      expect(listProblems(objects)).to.deep.equal(problems);
      const blocked = inspectWebhooks({ objects, complete: false })
        .outage.filter(({ works }) => works !== "yes")
        .map(({ id, works }) => `${id}: ${works}`);
      expect(blocked).to.deep.equal(expectedBlocked[name] ?? []);
    });
  }
});
