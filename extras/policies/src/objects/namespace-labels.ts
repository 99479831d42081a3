import { definePlugin } from "@gatewright/core";
import { LABEL_KEY } from "./schemas.ts";

export default definePlugin({
  name: "namespace-labels",
  description: "New Pods inherit labels from their namespace",
  config: {
    type: "object",
    additionalProperties: false,
    required: ["labels"],
    properties: {
      labels: {
        description: "The labels to copy. Pods that already have a label keep their value.",
        type: "array",
        minItems: 1,
        items: LABEL_KEY,
        examples: [["team", "cost-center"]],
      },
    },
  },
  reads: ({ labels }) => ({
    "v1/namespaces": ({ metadata }) => Object.entries(metadata.labels ?? {}).filter(([key]) => labels.includes(key)),
  }),
  mutate: {
    on: { "v1/pods": ["CREATE"] },
    async handle({ object, namespace }, { cluster }) {
      for (const [label, value] of (await cluster.get("v1/namespaces", namespace)) ?? []) {
        const labels = (object.metadata.labels ??= {});
        // Never overwrite a label: that could orphan the Pod from its Deployment, which would then create another.
        if (!Object.hasOwn(labels, label)) labels[label] = value;
      }
    },
  },
});
