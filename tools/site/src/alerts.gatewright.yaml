# The pages of the alerts show the PrometheusRule of this configuration.
metrics: { port: 9090 }
deployment:
  image: registry.example.com/gatewright:1
  serviceMonitor: { enabled: true }
  prometheusRule: { enabled: true }
webhooks:
  policies.example.com:
    plugins:
      - plugin: "@gatewright/policies/no-latest-tag"
