import type { Rule, WebhookEndpoint } from "@gatewright/core";

export const everything: Rule = {
  apiGroups: ["*"],
  apiVersions: ["*"],
  resources: ["*/*"],
  operations: ["*"],
};

export const pods: Rule = {
  apiGroups: [""],
  apiVersions: ["v1"],
  resources: ["pods"],
  operations: ["CREATE"],
};

export function endpoint(
  name: string,
  phase: "mutate" | "validate",
  overrides: Partial<WebhookEndpoint> = {},
): WebhookEndpoint {
  return {
    name,
    phase,
    path: `/${phase}/${name}`,
    rules: [pods],
    sideEffects: "None",
    failurePolicy: "Fail",
    timeoutSeconds: 10,
    plugins: ["a-plugin"],
    ...overrides,
  };
}
