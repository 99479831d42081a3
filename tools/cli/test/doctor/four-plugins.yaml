# The four plugins, as gatewright registers them.
port: 8443
cluster: {}
tls: { certManager: { issuerRef: { name: ca } } }
registration: {}
deployment: {}
webhooks:
  pods.example.com:
    plugins:
      - plugin: "@gatewright/plugin-run-as-nonroot"
  tenancy.example.com:
    plugins:
      - plugin: "@gatewright/plugin-namespace-tenancy"
        config: { allowedNames: ["*"] }
  quota.example.com:
    plugins:
      - plugin: "@gatewright/plugin-namespace-quota"
        config:
          rules: [{ quota: { pods: 10 } }]
  etcd.example.com:
    plugins:
      - plugin: "@gatewright/plugin-etcd-leader-guard"
        config:
          clusters:
            - name: main
              namespace: etcd
              members:
                etcd-0: http://etcd-0.etcd.etcd.svc:2379
                etcd-1: http://etcd-1.etcd.etcd.svc:2379
                etcd-2: http://etcd-2.etcd.etcd.svc:2379
