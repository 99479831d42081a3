import { definePlugin } from "@gatewright/core";

// Include the hostname, because setting any constraint disables the scheduler's default spreading across nodes.
const TOPOLOGY_KEYS = ["topology.kubernetes.io/zone", "kubernetes.io/hostname"];

export default definePlugin({
  name: "zone-spread",
  description: "The Pods of a workload are spread across zones and nodes where possible",
  mutate: {
    on: { "v1/pods": ["CREATE"] },
    handle({ object: { metadata, spec } }) {
      // Skip Job Pods, identified by their restart policy, because they often exchange a lot of data with each other.
      if (spec.restartPolicy !== "Always" || spec.topologySpreadConstraints?.length) return;
      // Leave out per-Pod labels, such as the index and name that StatefulSets and many operators add.
      const sharedLabels = Object.entries(metadata.labels ?? {}).filter(
        ([label, value]) => label !== "apps.kubernetes.io/pod-index" && value !== metadata.name,
      );
      if (sharedLabels.length === 0) return;
      spec.topologySpreadConstraints = TOPOLOGY_KEYS.map((topologyKey) => ({
        maxSkew: 1,
        topologyKey,
        whenUnsatisfiable: "ScheduleAnyway",
        labelSelector: { matchLabels: Object.fromEntries(sharedLabels) },
      }));
    },
  },
});
