import { mock } from "node:test";
import { createFakeCluster, creates, PluginTester, updates } from "@gatewright/testing";
import { after, before, describe } from "mocha";
import plugin from "./working-hours.ts";

const deployment = (image: string, reason?: string, replicas = 2) => ({
  apiVersion: "apps/v1",
  kind: "Deployment",
  metadata: { name: "web", annotations: { "example.com/emergency": reason } },
  spec: { replicas, template: { spec: { containers: [{ name: "web", image }] } } },
});
const rollout = updates(deployment("web:1"), deployment("web:2"));
const emergency = (user: string) => updates(deployment("web:1"), deployment("web:2", "outage"), { user });
const message = /^no rollouts now/;

describe("on a Friday in summer, at 16:00 in Berlin", () => {
  before(() => {
    mock.timers.enable({ apis: ["Date"], now: new Date("2026-07-03T14:00:00Z") });
  });
  after(() => {
    mock.timers.reset();
  });

  PluginTester.run(plugin, {
    config: { timeZone: "Europe/Berlin" },
    cluster: () =>
      createFakeCluster({
        can: ({ username }, { verb }) => username === "on-call" && verb === "emergency-rollout",
      }),
    allows: [
      { name: "15:00 in London", request: rollout, config: { timeZone: "Europe/London" } },
      { name: "8:00 in Denver", request: rollout, config: { timeZone: "America/Denver" } },
      { name: "scaling", request: updates(deployment("web:1"), deployment("web:1", undefined, 9)) },
      {
        name: "an emergency",
        request: emergency("on-call"),
        auditAnnotations: { emergency: "outage" },
      },
    ],
    denies: [
      { request: rollout, message },
      { request: emergency("bob"), message: "you need the verb emergency-rollout on deployments" },
      { request: creates(deployment("web:1")), message },
      {
        name: "a rollback by annotation, which would stop the Deployment's controller until it's allowed",
        request: updates(deployment("web:1"), {
          ...deployment("web:1"),
          metadata: { name: "web", annotations: { "deprecated.deployment.rollback.to": "1" } },
        }),
        message,
      },
      { name: "7:00 in Phoenix", request: rollout, config: { timeZone: "America/Phoenix" }, message },
      {
        name: "Saturday in Auckland",
        request: rollout,
        config: { timeZone: "Pacific/Auckland", fromHour: 0 },
        message,
      },
      {
        name: "the reason of an earlier emergency",
        request: updates(deployment("web:1", "outage"), deployment("web:2", "outage")),
        message,
      },
    ],
    acceptedFindings: { "status metadata.annotations": "only controllers may write the status" },
    rejectsConfig: [{ config: { timeZone: "UTC", fromHour: 22 }, message: /greater than fromHour/ }],
  });
});
