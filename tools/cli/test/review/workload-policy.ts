import { definePlugin } from "@gatewright/core";
import { getPath } from "@gatewright/simulator/unstructured";

const on = { "apps/v1/*": ["CREATE", "UPDATE"], "batch/v1/*": ["CREATE", "UPDATE"] } as const;

/** Changes and denies default values, so that its results depend on them. */
export default definePlugin({
  name: "workload-policy",
  mutate: {
    on,
    scope: "Namespaced",
    handle({ object }) {
      const spec = object["spec"] as Record<string, unknown> | undefined;
      if (spec?.["revisionHistoryLimit"] !== 10) return;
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
      if (getPath(object, "spec", "backoffLimit") !== 6) return;
      deny("a Job needs a smaller backoffLimit than the default", { field: "spec.backoffLimit" });
    },
  },
});
