# yaml-language-server: $schema=../../../../packages/server/gatewright.schema.json
apiVersion: gatewright.dev/v1
kind: Configuration

# Every plugin, and everything that the server does for itself in a cluster.
metrics: { port: 9090 }
cluster: {}
tls: { secret: {} }
registration: {}
deployment:
  image: registry.example.com/gatewright:0.1.0
webhooks:
  pods.example.com:
    plugins:
      - plugin: "@gatewright/plugin-run-as-nonroot"
  tenancy.example.com:
    plugins:
      - plugin: "@gatewright/plugin-namespace-tenancy"
        config: { allowedNames: ["*"], maxNamespacesPerOwner: 10 }
  quota.example.com:
    plugins:
      - plugin: "@gatewright/plugin-namespace-quota"
        config:
          rules:
            - quota: { pods: 50 }
  etcd.example.com:
    plugins:
      - plugin: "@gatewright/plugin-etcd-leader-guard"
        config:
          clusters:
            - name: demo
              namespace: etcd
              members:
                etcd-0: http://etcd-0.etcd.etcd.svc:2379
                etcd-1: http://etcd-1.etcd.etcd.svc:2379
                etcd-2: http://etcd-2.etcd.etcd.svc:2379
              leader: deny
