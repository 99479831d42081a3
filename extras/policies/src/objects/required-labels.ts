import { definePlugin, hasChanged, matchesGlob } from "@gatewright/core";
import { toText } from "../shapes.ts";
import { LABEL_KEY, LABELLED_RESOURCE } from "./schemas.ts";

/** Objects that Kubernetes creates in every namespace, without labels. */
const BUILT_IN_OBJECTS = ["ConfigMap kube-root-ca.crt", "ServiceAccount default"];

/** Ignores inherited properties, because `constructor` is a valid label key. */
function getLabel(labels: Readonly<Record<string, string>> | undefined, key: string): string | undefined {
  return labels && Object.hasOwn(labels, key) ? labels[key] : undefined;
}

export default definePlugin({
  name: "required-labels",
  description: "Objects have the required labels, with allowed values",
  config: {
    type: "object",
    additionalProperties: false,
    required: ["labels"],
    properties: {
      labels: {
        description: "The allowed values of each required label. A `*` matches any characters.",
        type: "object",
        minProperties: 1,
        propertyNames: LABEL_KEY,
        additionalProperties: {
          type: "array",
          minItems: 1,
          items: {
            type: "string",
            pattern: "^[\\w.*-]*$",
            errorMessage: "must be a label value, optionally with * wildcards",
          },
        },
        examples: [{ team: ["*"], stage: ["dev", "test", "prod"] }],
      },
      resources: {
        description:
          "Resources whose objects need the labels, such as `apps/v1/deployments`. Your list replaces the default.",
        type: "array",
        minItems: 1,
        items: LABELLED_RESOURCE,
        default: ["v1/pods"],
      },
    },
  },
  validate: {
    on: ({ resources }): Record<string, readonly ("CREATE" | "UPDATE")[]> => ({
      ...Object.fromEntries(resources.map((resource) => [resource, ["CREATE", "UPDATE"]])),
      // Any status update can change labels, but review only Namespaces, so that kubelets and controllers don't wait.
      ...(resources.includes("v1/namespaces") && {
        "v1/namespaces/status": ["UPDATE"],
        "v1/namespaces/finalize": ["UPDATE"],
      }),
    }),
    // Exempt the namespace controller, so that a webhook outage doesn't block the deletion of namespaces.
    exemptUsernames: ["system:serviceaccount:kube-system:namespace-controller"],
    handle(request, { config, deny }) {
      const { object } = request;
      if (BUILT_IN_OBJECTS.includes(`${toText(object.kind)} ${toText(object.metadata.name)}`)) return;
      for (const [label, allowed] of Object.entries(config.labels)) {
        const value = getLabel(object.metadata.labels, label);
        // Skip unchanged labels, so that objects that predate the policy can still be updated.
        if (!hasChanged(request, ({ metadata }) => getLabel(metadata.labels, label))) continue;
        // An empty value has to be listed explicitly, so `*` doesn't match it.
        if (value === "" && allowed.includes("")) continue;
        if (value && allowed.some((pattern) => matchesGlob(pattern, value))) continue;
        const problem = value ? `${toText(value)} is not allowed` : `the label ${label} is missing`;
        const values = allowed.includes("*") ? "any value" : allowed.join(" or ");
        deny(`${problem}: set ${values}`, { field: `metadata.labels["${label}"]` });
      }
    },
  },
});
