import { definePlugin } from "@gatewright/core";

export default definePlugin({
  name: "backup-validation",
  validate: {
    on: { "backup.example.com/v2/backupplans": ["CREATE", "UPDATE"] },
    handle({ object: { spec }, oldObject }, { deny }) {
      if (oldObject !== null && spec.claimName !== oldObject.spec.claimName) {
        deny("cannot be changed: create another BackupPlan", { field: "spec.claimName", reason: "Invalid" });
      }
      // Only a new value is checked, so that the operator can still remove its finalizer from an older object.
      const { timeZone } = spec.schedule;
      if (timeZone !== undefined && timeZone !== oldObject?.spec.schedule.timeZone && !isTimeZone(timeZone)) {
        deny("must be a time zone, such as Europe/Oslo", { field: "spec.schedule.timeZone", reason: "Invalid" });
      }
    },
  },
});

function isTimeZone(timeZone: string): boolean {
  try {
    Intl.DateTimeFormat("en", { timeZone });
    return true;
  } catch {
    return false;
  }
}
