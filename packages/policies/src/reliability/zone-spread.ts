import { definePlugin } from "@gatewright/core";

// Setting any constraint disables the scheduler's default constraints, which also spread Pods across nodes.
const TOPOLOGY_KEYS = ["topology.kubernetes.io/zone", "kubernetes.io/hostname"];

export default definePlugin({
  name: "zone-spread",
  description: "The Pods of a workload are spread across zones and nodes where possible",
  mutate: {
    on: { "v1/pods": ["CREATE"] },
    handle({ object: { metadata, spec } }) {
      // Job Pods, identified by their restart policy, often exchange a lot of data with each other.
      if (spec.restartPolicy !== "Always" || spec.topologySpreadConstraints?.length) return;
      // StatefulSets and many operators add labels with the Pod's index and name.
      const shared = Object.entries(metadata.labels ?? {}).filter(
        ([label, value]) => label !== "apps.kubernetes.io/pod-index" && value !== metadata.name,
      );
      if (shared.length === 0) return;
      spec.topologySpreadConstraints = TOPOLOGY_KEYS.map((topologyKey) => ({
        maxSkew: 1,
        topologyKey,
        whenUnsatisfiable: "ScheduleAnyway",
        labelSelector: { matchLabels: Object.fromEntries(shared) },
      }));
    },
  },
});
