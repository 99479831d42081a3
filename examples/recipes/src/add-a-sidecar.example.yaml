config: { image: "registry.example.com/log-shipper:1.4" }
changed:
  - apply:
      apiVersion: v1
      kind: Pod
      metadata:
        name: web
        labels: { example.com/ship-logs: "true" }
      spec:
        containers: [{ name: web, image: "nginx:1.29" }]
    to:
      spec:
        initContainers:
          - { name: log-shipper, image: "registry.example.com/log-shipper:1.4", restartPolicy: Always }
allowed:
  - apiVersion: v1
    kind: Pod
    metadata: { name: search }
    spec:
      containers: [{ name: search, image: "nginx:1.29" }]
