import { mkdtemp, rm, writeFile } from "node:fs/promises";
import { tmpdir } from "node:os";
import { join } from "node:path";
import type { ClusterConnection, KubernetesObject } from "@gatewright/core";
import { expect } from "chai";
import { after, before, describe, it } from "mocha";
import { AS_TEST, createInstalledCluster, NAMESPACE, scale, setRolloutStatus } from "../../test/installation.ts";
import { createRolloutCheck, DEPLOYMENTS, isRollingOut, waitForOtherReplica } from "./deployment.ts";
import { getPodName } from "./own-pod.ts";
import type { RegistrationSettings } from "./registration-settings.ts";

function deployment(replicas: number, status: object, metadata: object = {}): KubernetesObject {
  return {
    apiVersion: "apps/v1",
    kind: "Deployment",
    metadata: { name: "gatewright", generation: 4, ...metadata },
    spec: { replicas },
    status: { observedGeneration: 4, ...status },
  };
}
const rolledOutStatus = (count: number) => ({
  replicas: count,
  updatedReplicas: count,
  availableReplicas: count,
});
const settings = {
  deployment: "gatewright",
  namespace: "a",
  isDeploymentOptional: false,
  settleMs: 0,
};
const checkRollout = (object: KubernetesObject | undefined) => createRolloutCheck(settings)(object);

describe("createRolloutCheck(settings)", () => {
  it("returns complete if all replicas are new and available", () => {
    expect(checkRollout(deployment(2, rolledOutStatus(2)))).to.deep.equal({ state: "complete" });
  });

  for (const [what, status] of Object.entries({
    "the Deployment's controller has not seen the newest template": {
      ...rolledOutStatus(2),
      observedGeneration: 3,
    },
    "an old replica is still running": { replicas: 3, updatedReplicas: 2, availableReplicas: 3 },
    "a replica is not available": { ...rolledOutStatus(2), availableReplicas: 1 },
  })) {
    it(`returns waiting if ${what}`, () => {
      expect(checkRollout(deployment(2, status)).state).to.equal("waiting");
    });
  }

  it("returns complete after ProgressDeadlineExceeded if a new replica runs, and no old replica", () => {
    const conditions = [{ type: "Progressing", status: "False", reason: "ProgressDeadlineExceeded" }];
    const stuck = { ...rolledOutStatus(2), availableReplicas: 1, conditions };
    expect(checkRollout(deployment(2, stuck)).state).to.equal("complete");
    expect(checkRollout(deployment(2, { ...stuck, availableReplicas: 0 })).state).to.equal("waiting");
    expect(checkRollout(deployment(2, { ...stuck, replicas: 3 })).state).to.equal("waiting");
  });

  it("quotes the ReplicaFailure in one line", () => {
    const conditions = [{ type: "ReplicaFailure", status: "True", reason: "FailedCreate", message: "exceeded\nquota" }];
    for (const status of [{ replicas: 2, updatedReplicas: 0, availableReplicas: 2 }, rolledOutStatus(0)]) {
      expect(checkRollout(deployment(2, { ...status, conditions })))
        .to.have.property("reason")
        .that.matches(/; FailedCreate: exceeded quota$/);
    }
  });

  it("returns leaving if the Deployment is missing, being deleted or scaled to 0", () => {
    const deletionTimestamp = "2026-01-01T00:00:00Z";
    for (const object of [
      undefined,
      deployment(0, rolledOutStatus(0)),
      deployment(2, rolledOutStatus(2), { deletionTimestamp }),
    ]) {
      expect(checkRollout(object).state).to.equal("leaving");
    }
  });
});

describe("createRolloutCheck(settings, now): settleSeconds", () => {
  it("waits for settleSeconds after each complete rollout", () => {
    let now = 0;
    const check = createRolloutCheck({ ...settings, settleMs: 10_000 }, () => now);
    const state = ({ generation = 1, uid = "original", status = rolledOutStatus(2) as object }) =>
      check(deployment(2, { ...status, observedGeneration: 9 }, { uid, generation })).state;
    expect(state({ generation: 1 })).to.equal("waiting");
    now += 9_999;
    expect(state({ generation: 1 })).to.equal("waiting");
    now += 1;
    expect(state({ generation: 1 })).to.equal("complete");
    expect(state({ generation: 2 })).to.equal("waiting");
    const recreated = { generation: 2, uid: "recreated" };
    expect(state(recreated)).to.equal("waiting");
    now += 10_000;
    expect(state(recreated)).to.equal("complete");
    expect(state({ ...recreated, status: {} })).to.equal("waiting");
    expect(state(recreated)).to.equal("waiting");
  });
});

describe("isRollingOut(deployment, pod)", () => {
  const progressing = (reason: string, message: string) =>
    deployment(2, { conditions: [{ type: "Progressing", reason, message }] });

  it("returns true for pods of the newest ReplicaSet until its rollout has ended", () => {
    const message = 'ReplicaSet "gatewright-b" is progressing.';
    expect(isRollingOut(deployment(2, {}), "gatewright-b-x")).to.equal(true);
    for (const reason of ["ReplicaSetUpdated", "ProgressDeadlineExceeded"]) {
      expect(isRollingOut(progressing(reason, message), "gatewright-b-x")).to.equal(true);
      expect(isRollingOut(progressing(reason, message), "gatewright-a-x")).to.equal(false);
    }
  });

  it("recognizes a truncated Pod name if the owner is unknown", () => {
    const name = "a".repeat(50);
    const rollout = progressing("ReplicaSetUpdated", `ReplicaSet "${name}-5b68cbd97d" is progressing.`);
    expect(isRollingOut(rollout, `${name}-5b68cbdx2x4z`)).to.equal(true);
    expect(isRollingOut(rollout, `${name}-7c9f6d4x2x4z`)).to.equal(false);
  });

  it("returns false after the rollout", () => {
    const message = 'ReplicaSet "gatewright-b" has successfully progressed.';
    const ended = progressing("NewReplicaSetAvailable", message);
    expect(isRollingOut(ended, "gatewright-b-x")).to.equal(false);
  });
});

describe("waitForOtherReplica(connection, settings, pod)", () => {
  /**
   * Waits in a pod of an installation without ready replicas, and returns how often the Deployment was checked. A
   * replica becomes ready before the third check, so a wait ends after the fourth.
   */
  async function countChecks({ isDeleted = true, replicas = 2 }): Promise<number> {
    const connection = createInstalledCluster({ readyReplicas: 0 });
    await scale(connection, replicas);
    const metadata = { name: "own", namespace: NAMESPACE, finalizers: ["example.com/test"] };
    await connection.create("v1/pods", { apiVersion: "v1", kind: "Pod", metadata }, AS_TEST);
    if (isDeleted) await connection.delete("v1/pods", "own", { namespace: NAMESPACE });
    let checks = 0;
    const get: ClusterConnection["get"] = async (resource, ...args) => {
      if (resource === DEPLOYMENTS && ++checks === 3) await setRolloutStatus(connection, { readyReplicas: 1 });
      return connection.get(resource, ...args);
    };
    await waitForOtherReplica({ get }, { ...settings, namespace: NAMESPACE } as RegistrationSettings, "own");
    return checks;
  }

  it("waits until a replica is ready in two checks if the server's pod is being deleted", async () => {
    expect(await countChecks({})).to.equal(4);
  });

  it("does not wait if the Deployment is scaled to 0", async () => {
    expect(await countChecks({ replicas: 0 })).to.equal(1);
  });

  it("does not wait if the server's pod is not being deleted, as in a container restart", async () => {
    expect(await countChecks({ isDeleted: false })).to.equal(0);
  });
});

describe("getPodName(tokenFile, host)", () => {
  let folder = "";
  before(async () => {
    folder = await mkdtemp(join(tmpdir(), "pod-name-"));
  });
  after(() => rm(folder, { recursive: true }));

  const readPodName = async (claims: unknown): Promise<string> => {
    const file = join(folder, "token");
    const payload = Buffer.from(JSON.stringify(claims)).toString("base64url");
    await writeFile(file, `header.${payload}.signature`);
    return getPodName(file, "host");
  };

  it("returns the name in the token, because the kubelet shortens long host names", async () => {
    const name = `${"a".repeat(60)}-5d9c7b8f6d-x2x4z`;
    expect(await readPodName({ "kubernetes.io": { namespace: "a", pod: { name, uid: "1" } } })).to.equal(name);
  });

  it("returns the host name if there is no token of a pod", async () => {
    expect(getPodName(join(folder, "none"), "host")).to.equal("host");
    expect(await readPodName({ "kubernetes.io": { namespace: "a" } })).to.equal("host");
  });
});
