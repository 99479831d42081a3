import { defineConversion } from "@gatewright/core";

/** v1 has no field for the time zone. Without this annotation, each write in v1 would delete it. */
const TIME_ZONE = "backup.example.com/time-zone";

export default defineConversion({
  resource: "backup.example.com/backupplans",
  hub: "v2",
  versions: {
    v1: {
      toHub(plan) {
        const { everyHours, ...spec } = plan.spec;
        const { [TIME_ZONE]: timeZone, ...annotations } = plan.metadata.annotations ?? {};
        const schedule = timeZone === undefined ? { everyHours } : { everyHours, timeZone };
        return { ...plan, metadata: { annotations }, spec: { ...spec, schedule } };
      },
      fromHub(plan) {
        const { schedule, ...spec } = plan.spec;
        const annotations = { ...plan.metadata.annotations };
        if (schedule.timeZone !== undefined) annotations[TIME_ZONE] = schedule.timeZone;
        return { ...plan, metadata: { annotations }, spec: { ...spec, everyHours: schedule.everyHours } };
      },
    },
  },
});
