import { definePlugin, hasChanged } from "@gatewright/core";

export default definePlugin({
  name: "backup-validation",
  validate: [
    {
      on: { "backup.example.com/v2/backupplans": ["UPDATE"] },
      handle(request, { deny }) {
        if (hasChanged(request, ({ spec }) => spec.claimName)) {
          deny("cannot be changed: create another BackupPlan", { field: "spec.claimName", reason: "Invalid" });
        }
      },
    },
    {
      on: { "backup.example.com/v2/backupplans": ["CREATE", "UPDATE"] },
      handle(request, { deny }) {
        // Only a new value is checked, so that the operator can still remove its finalizer from an older object.
        if (!hasChanged(request, ({ spec }) => spec.schedule.timeZone)) return;
        const { timeZone } = request.object.spec.schedule;
        if (timeZone !== undefined && !isTimeZone(timeZone)) {
          deny("must be a time zone, such as Europe/Oslo", { field: "spec.schedule.timeZone", reason: "Invalid" });
        }
      },
    },
  ],
});

function isTimeZone(timeZone: unknown): boolean {
  if (typeof timeZone !== "string") return false;
  try {
    Intl.DateTimeFormat("en", { timeZone });
    return true;
  } catch {
    return false;
  }
}
