import { definePlugin } from "@gatewright/core";
import { getPath } from "@gatewright/core/k8s";

const DEFAULT_REVISION_HISTORY_LIMIT = 10;
const DEFAULT_BACKOFF_LIMIT = 6;

const on = { "apps/v1/*": ["CREATE", "UPDATE"], "batch/v1/*": ["CREATE", "UPDATE"] } as const;

/** Changes one default value and denies another, so that its results depend on the API server's defaulting. */
export default definePlugin({
  name: "workload-policy",
  mutate: {
    on,
    scope: "Namespaced",
    handle({ object }) {
      const spec = object["spec"] as Record<string, unknown> | undefined;
      if (spec?.["revisionHistoryLimit"] !== DEFAULT_REVISION_HISTORY_LIMIT) return;
      spec["revisionHistoryLimit"] = 3;
      object.metadata = {
        ...object.metadata,
        labels: { ...object.metadata?.labels, "example.com/history": "short" },
      };
    },
  },
  validate: {
    on,
    scope: "Namespaced",
    handle({ object }, { deny }) {
      if (getPath(object, "spec", "backoffLimit") !== DEFAULT_BACKOFF_LIMIT) return;
      deny("a Job needs a smaller backoffLimit than the default", { field: "spec.backoffLimit" });
    },
  },
});
