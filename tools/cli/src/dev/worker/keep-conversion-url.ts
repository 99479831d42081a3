import { createWebhooks, definePlugin, type Webhooks } from "@gatewright/core";

const keepConversionUrl = definePlugin({
  name: "keep-conversion-url",
  mutate: {
    on: { "apiextensions.k8s.io/v1/customresourcedefinitions": ["UPDATE"] },
    handle({ object }) {
      const clientConfig = object.spec?.conversion?.webhook?.clientConfig;
      if (clientConfig?.url !== undefined) delete clientConfig.service;
    },
  },
});

/**
 * Starts a webhook that lets users apply a CRD whose conversion `gatewright dev` has registered. `kubectl apply` merges
 * the Service in the file with the registered URL, and the API server rejects a CRD that has both.
 */
export function startCrdWebhook(): Promise<Webhooks> {
  return createWebhooks({
    log: "silent",
    webhooks: {
      "conversion-url.dev.gatewright.dev": {
        plugins: [keepConversionUrl()],
        failurePolicy: "Ignore",
        matchConditions: [
          { name: "has-url", expression: "object.spec.?conversion.?webhook.?clientConfig.?url.hasValue()" },
        ],
      },
    },
  });
}
