import { expect } from "chai";
import { describe, it } from "mocha";
import { podRequest } from "../../test/reviews.ts";
import { formatWorkload } from "./workload.ts";

function podOf(kind: unknown, name: unknown, labels = {}) {
  const ownerReferences = [
    { kind: "Other", name: "x" },
    { kind, name, controller: true },
  ];
  return podRequest({ namespace: "shop", object: { metadata: { labels, ownerReferences } } });
}

const minutesNow = Math.floor(Date.now() / 60_000);
const hash = { "pod-template-hash": "5d4f8c7b9" };

describe("formatWorkload(request): string | undefined", () => {
  it("returns the controller of a Pod, or the Deployment or CronJob behind the controller", () => {
    for (const [request, workload] of [
      [podOf("ReplicaSet", "web-5d4f8c7b9", hash), "Deployment shop/web"],
      [podOf("ReplicaSet", "web-5d4f8c7b9", { "rollouts-pod-template-hash": "5d4f8c7b9" }), "Rollout shop/web"],
      [podOf("ReplicaSet", "web-5d4f8c7b9"), "ReplicaSet shop/web-5d4f8c7b9"],
      [podOf("ReplicaSet", "web", hash), "ReplicaSet shop/web"],
      [podOf("StatefulSet", "db"), "StatefulSet shop/db"],
      [podOf("Job", `report-${minutesNow}`), "CronJob shop/report"],
      [podOf("Job", "report-20270131"), "Job shop/report-20270131"],
    ] as const) {
      expect(formatWorkload(request)).to.equal(workload);
    }
  });

  it("returns undefined without a controller, or for an invalid one", () => {
    for (const request of [
      podRequest(),
      podOf("Job", "x\nadmin"),
      podOf("Job\u001b[2J", "x"),
      podOf(undefined, 7),
      podRequest({ object: { metadata: { ownerReferences: "x" } } }),
      podRequest({ object: { metadata: { ownerReferences: [null] } } }),
    ]) {
      expect(formatWorkload(request)).to.equal(undefined);
    }
  });

  it("returns the controller of a deleted Pod", () => {
    const { object: oldObject } = podOf("DaemonSet", "logs");
    const request = podRequest({ operation: "DELETE", object: null, oldObject, namespace: "shop" });
    expect(formatWorkload(request)).to.equal("DaemonSet shop/logs");
  });
});

describe("formatWorkload(request) for a forged label", () => {
  it("doesn't convert a list to text", () => {
    expect(formatWorkload(podOf("ReplicaSet", "web-1", { "pod-template-hash": [["1"]] }))).to.equal(
      "ReplicaSet shop/web-1",
    );
  });
});
