import type { Deployment } from "@gatewright/kubernetes-types/apps/v1";
import { expect } from "chai";
import { describe, it } from "mocha";
import { checkReplicas } from "./check-pods.ts";

describe("checkReplicas(deployment, { name, namespace })", () => {
  const check = (status: object) => {
    const deployment = { metadata: { name: "a" }, spec: { replicas: 2 }, status } as unknown as Deployment;
    return checkReplicas(deployment, { name: "a", namespace: "b" });
  };
  const failure = { type: "ReplicaFailure", status: "True", reason: "FailedCreate", message: "exceeded quota: full" };
  const deadline = { type: "Progressing", status: "False", reason: "ProgressDeadlineExceeded" };
  const upgrade = { replicas: 2, updatedReplicas: 0, availableReplicas: 2 };

  it("only warns during a rollout", () => {
    expect(check(upgrade).status).to.equal("warning");
  });

  for (const [what, status] of Object.entries({
    "in an upgrade": { ...upgrade, conditions: [failure] },
    "after the deadline": { replicas: 1, updatedReplicas: 1, availableReplicas: 1, conditions: [deadline, failure] },
  })) {
    it(`returns an error with the cause if a Pod can't be created ${what}`, () => {
      expect(check(status).status).to.equal("error");
      expect(check(status).details).to.match(/(?:running|available); FailedCreate: exceeded quota: full$/);
    });
  }
});
