tls: { files: { cert: /etc/gatewright/files/tls.crt, key: /etc/gatewright/files/tls.key } }
registration: false
deployment:
  image: registry.example.com/gatewright:1.2.3
  volumes: [{ secret: webhook-certificate, path: /etc/gatewright/files }]
webhooks:
  pods.example.com:
    plugins: [{ plugin: "@gatewright/plugin-run-as-nonroot" }]
