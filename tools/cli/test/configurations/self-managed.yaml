# Similar to the example in docs/configuration.md.
metrics: { port: 9090 }
cluster: {}
tls: { secret: {} }
registration: {}
deployment:
  image: registry.example.com/gatewright:1.2.3
webhooks:
  pods.example.com:
    plugins:
      - plugin: "@gatewright/plugin-run-as-nonroot"
  namespaces.example.com:
    plugins:
      - plugin: "@gatewright/plugin-namespace-quota"
        config:
          rules:
            - quota: { pods: 50 }
