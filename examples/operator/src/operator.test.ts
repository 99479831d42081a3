import { deepEqual, throws } from "node:assert/strict";
import { execFileSync } from "node:child_process";
import { join } from "node:path";
import { assertRoundTrip, convertObject, creates, PluginTester, updates } from "@gatewright/testing";
import conversion from "./conversion.ts";
import defaults from "./defaults.ts";
import type { BackupPlanV1, BackupPlanV2 } from "./kinds.ts";
import validation from "./validation.ts";

const plan = (spec: Partial<BackupPlanV2["spec"]> = {}): BackupPlanV2 => ({
  apiVersion: "backup.example.com/v2",
  kind: "BackupPlan",
  metadata: { name: "orders" },
  spec: { claimName: "orders", schedule: { everyHours: 24 }, ...spec },
});
const inZone = (timeZone: string, keep = 3) => plan({ keep, schedule: { everyHours: 24, timeZone } });

const crdFile = new URL("../crd.yaml", import.meta.url);

PluginTester.run(defaults, {
  crdFile,
  allows: [{ name: "a plan that already sets keep", request: creates(plan({ keep: 3 })) }],
  patches: [
    { name: "daily backups", request: creates(plan()), object: plan({ keep: 7 }) },
    {
      name: "monthly backups",
      request: creates(plan({ schedule: { everyHours: 720 } })),
      object: plan({ schedule: { everyHours: 720 }, keep: 2 }),
    },
  ],
});

PluginTester.run(validation, {
  crdFile,
  allows: [
    { name: "a time zone", request: creates(inZone("Europe/Oslo")) },
    { name: "an older plan with an unknown zone", request: updates(inZone("Mars"), inZone("Mars", 4)) },
  ],
  denies: [
    {
      name: "an unknown zone",
      request: creates(inZone("Mars")),
      message: /time zone/,
      field: "spec.schedule.timeZone",
    },
    {
      name: "a change of claimName",
      request: updates(plan(), plan({ claimName: "users" })),
      message: /cannot be changed/,
      field: "spec.claimName",
    },
  ],
});

describe("the conversion of BackupPlans", () => {
  const status = { copiedBytes: 1_024 };
  const v1: BackupPlanV1 = {
    apiVersion: "backup.example.com/v1",
    kind: "BackupPlan",
    metadata: { name: "orders", labels: { team: "shop" }, annotations: { note: "daily" } },
    spec: { claimName: "orders", everyHours: 24, keep: 3 },
    status,
  };

  it("moves everyHours to the schedule", () => {
    deepEqual(convertObject(conversion, v1, "v2").spec, plan({ keep: 3 }).spec);
  });

  it("rejects a forged spec instead of expanding it", () => {
    for (const spec of ["abc", [1]]) {
      throws(() => convertObject(conversion, { ...v1, spec }, "v2"), /spec must be a map/);
      throws(() => convertObject(conversion, { ...plan(), spec }, "v1"), /spec must be a map/);
    }
  });

  it("preserves all fields in a round trip", () => {
    assertRoundTrip(conversion, [v1, { ...inZone("Europe/Oslo"), status }]);
  });
});

describe("kinds.ts", () => {
  it("has the types of crd.yaml", () => {
    const args = ["types", "crd.yaml", "--out", "src/kinds.ts", "--check"];
    const cwd = join(import.meta.dirname, "..");
    execFileSync("node_modules/.bin/gatewright", args, { cwd });
  });
});
