import { defineConversion } from "@gatewright/core";

/** v1 has no field for the time zone. Without this annotation, each write in v1 would delete it. */
const TIME_ZONE_ANNOTATION = "backup.example.com/time-zone";

// Both functions return only the annotations as `metadata`, because the server preserves the rest of it.
export default defineConversion({
  resource: "backup.example.com/backupplans",
  kind: "BackupPlan",
  hub: "v2",
  versions: {
    v1: {
      // Any field may be missing, because server-side apply also converts objects with one manager's fields removed.
      toHub(plan) {
        const { [TIME_ZONE_ANNOTATION]: timeZone, ...annotations } = plan.metadata.annotations ?? {};
        if (!plan.spec) return { ...plan, metadata: { annotations }, spec: undefined };
        const { everyHours, ...spec } = expectMap(plan.spec);
        return { ...plan, metadata: { annotations }, spec: { ...spec, schedule: { everyHours, timeZone } } };
      },
      fromHub(plan) {
        // Always overwrite the annotation. Otherwise, a user of v2 could set it and bypass the field's validation.
        const annotations = { ...plan.metadata.annotations, [TIME_ZONE_ANNOTATION]: plan.spec?.schedule?.timeZone };
        if (!plan.spec) return { ...plan, metadata: { annotations }, spec: undefined };
        const { schedule, ...spec } = expectMap(plan.spec);
        return { ...plan, metadata: { annotations }, spec: { ...spec, everyHours: schedule?.everyHours } };
      },
    },
  },
});

/** Rejects a string or a list in a forged request. Spreading it would create a key for each character or item. */
function expectMap<Value extends object>(value: Value): Value {
  if (typeof value !== "object" || Array.isArray(value)) throw new TypeError("spec must be a map");
  return value;
}
