# yaml-language-server: $schema=../../../packages/server/gatewright.schema.json
apiVersion: gatewright.dev/v1
kind: Configuration

# All objects of this server have its name, so that the cluster can have another installation of Gatewright.
deployment:
  name: etcd-guard

metrics: { port: 9090 }

webhooks:
  etcd.gatewright.dev:
    namespaceSelector: { matchLabels: { kubernetes.io/metadata.name: etcd } }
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
              # `transfer`: the plugin moves the leadership to another member, and then allows the deletion.
              leader: deny
