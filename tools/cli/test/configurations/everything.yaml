port: 9443
inspector: { port: 8499 }
metrics: { port: 9090 }
cluster: {}
leaderElection: { namespace: leases }
events: true
tls: { certManager: { issuerRef: { name: internal, kind: ClusterIssuer } } }
registration: { name: gates-first, service: { port: 8443 } }
shutdown: { gracePeriodSeconds: 12.5, drainSeconds: 20 }
deployment:
  name: gates
  namespace: platform
  image: registry.example.com/gatewright@sha256:6ca13d52ca70c883e0f0bb101e425a89e8624de51db2d2392593af6a84118090
  imagePullPolicy: Always
  imagePullSecrets: [registry]
  replicas: 3
  resources: { requests: { cpu: 1, memory: 1Gi }, limits: { memory: 2Gi } }
  priorityClassName: system-cluster-critical
  nodeSelector: { node-role.kubernetes.io/infra: "" }
  tolerations: [{ key: infra, operator: Exists }]
  podLabels: { team: platform }
  podAnnotations: { example.com/owner: "yes" }
  env: [{ name: NODE_EXTRA_CA_CERTS, value: /etc/gatewright/lists/ca.crt }]
  volumes:
    - { secret: etcd-client, path: /etc/gatewright/etcd }
    - { configMap: lists, path: /etc/gatewright/lists }
  serviceMonitor: { enabled: true, labels: { release: prometheus } }
  prometheusRule: { enabled: true, labels: { release: prometheus } }
  grafanaDashboard: { enabled: true }
  networkPolicy:
    apiServer: [10.0.0.1/32, 10.0.0.2/32]
    ingress:
      - from:
          - namespaceSelector: { matchLabels: { kubernetes.io/metadata.name: kube-system } }
            podSelector: { matchLabels: { k8s-app: konnectivity-agent } }
        ports: [{ port: https }]
    egress:
      - to: [{ podSelector: { matchLabels: { app: etcd } } }]
        ports: [{ port: 2379, protocol: TCP }]
webhooks:
  pods.example.com:
    plugins: [{ plugin: "@gatewright/plugin-run-as-nonroot" }]
  namespaces.example.com:
    plugins:
      - plugin: "@gatewright/plugin-namespace-quota"
        config: { rules: [{ quota: { pods: 50 } }] }
