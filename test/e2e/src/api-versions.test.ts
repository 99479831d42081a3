import { definePlugin } from "@gatewright/core";
import { expect } from "chai";
import { before, describe, it } from "mocha";
import { useTestBed, webhookName } from "./test-fixture.ts";

const all = definePlugin({
  name: "all",
  validate: { on: { "*/*/*": ["CREATE"] }, handle() {} },
});
const autoscalers = definePlugin({
  name: "autoscalers",
  validate: {
    on: { "autoscaling/v2/horizontalpodautoscalers": ["CREATE"] },
    handle: ({ object }, { deny }) => deny(`${object.apiVersion} has ${object.spec?.metrics?.length} metric`),
  },
});

describe("a plugin for autoscaling/v2 in one webhook with a plugin for all resources", () => {
  const bed = useTestBed();
  before("serve both", () => bed.serve([all(), autoscalers()]));

  for (const [version, metrics] of [
    ["v1", { targetCPUUtilizationPercentage: 80 }],
    [
      "v2",
      {
        metrics: [
          {
            type: "Resource",
            resource: { name: "cpu", target: { type: "Utilization", averageUtilization: 80 } },
          },
        ],
      },
    ],
  ] as const) {
    it(`gets an object that is created in autoscaling/${version} as autoscaling/v2`, async () => {
      const path = `/apis/autoscaling/${version}/namespaces/${bed.namespace}/horizontalpodautoscalers`;
      const scaleTargetRef = { apiVersion: "apps/v1", kind: "Deployment", name: "web" };
      const { status, body } = await bed.plane.request(path, {
        body: { metadata: { name: "web" }, spec: { scaleTargetRef, maxReplicas: 3, ...metrics } },
      });
      expect(status).to.equal(403);
      expect(body.message).to.equal(
        `admission webhook "autoscalers.${webhookName}" denied the request: autoscaling/v2 has 1 metric`,
      );
    });
  }
});
