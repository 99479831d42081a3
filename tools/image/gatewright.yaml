# The configuration of the published Helm chart. Users only get warnings, until `enforcement: warn` is removed.
apiVersion: gatewright.dev/v1
kind: Configuration
cluster: {}
metrics: { port: 9090 } # for gatewright status and Prometheus
tls: { secret: {} }
registration: {}
webhooks:
  policies.gatewright.dev:
    podTemplates: warn
    plugins:
      - plugin: "@gatewright/policies/no-latest-tag"
        enforcement: warn
      - plugin: "@gatewright/policies/required-probes"
        enforcement: warn
      - plugin: "@gatewright/policies/required-resources"
        enforcement: warn
        podTemplates: "off" # a LimitRange adds its defaults to Pods, but not to their templates
