# For the test that compares `gatewright review` with an API server.
cluster: {}
webhooks:
  pods.example.com:
    podTemplates: deny
    plugins: [{ plugin: "@gatewright/plugin-run-as-nonroot" }]
  images.example.com:
    podTemplates: warn
    plugins: [{ plugin: ./image-policy.ts }]
  workloads.example.com:
    plugins: [{ plugin: ./workload-policy.ts }]
  replicas.example.com:
    plugins: [{ plugin: ./replica-policy.ts, enforcement: warn }]
  quota.example.com:
    plugins:
      - plugin: "@gatewright/plugin-namespace-quota"
        config: { rules: [{ quota: { pods: 100, count/deployments.apps: 100 } }] }
  tenancy.example.com:
    plugins: [{ plugin: "@gatewright/plugin-namespace-tenancy", config: { allowedNames: ["*"] } }]
