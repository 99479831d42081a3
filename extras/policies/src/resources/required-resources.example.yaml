config:
  requests: [cpu, memory]
  limits: [memory]
entry: { podTemplates: "off" }
note: |
  Many Helm charts don't set resource requests or limits. Use [default-resources](default-resources.md) to fill them in
  before this policy checks the Pod.

  `podTemplates` is off because a LimitRange adds its defaults to Pods, but not to a Deployment's Pod template.
existing:
  - apiVersion: apps/v1
    kind: Deployment
    metadata: { name: old }
    spec:
      replicas: 1
      selector: { matchLabels: { app: old } }
      template:
        metadata: { labels: { app: old } }
        spec: { containers: [{ name: old, image: "bitnami/redis:8" }] }
allowed:
  - apiVersion: v1
    kind: Pod
    metadata: { name: shared-limits }
    spec:
      resources: { limits: { memory: 64Mi } }
      containers:
        - { name: web, image: "nginx:1.29", resources: { requests: { cpu: 100m } } }
        - { name: proxy, image: "nginx:1.29" }
  - apiVersion: v1
    kind: Pod
    metadata: { name: shared-resources }
    spec:
      resources: { requests: { cpu: 100m, memory: 64Mi }, limits: { memory: 64Mi } }
      containers: [{ name: web, image: "nginx:1.29" }]
  - apiVersion: apps/v1
    kind: Deployment
    metadata: { name: old }
    spec:
      replicas: 2
      selector: { matchLabels: { app: old } }
      template:
        metadata: { labels: { app: old } }
        spec: { containers: [{ name: old, image: "bitnami/redis:8" }] }
  - apiVersion: v1
    kind: Pod
    metadata: { name: web }
    spec:
      containers:
        - name: web
          image: nginx:1.29
          resources: { requests: { cpu: 100m }, limits: { memory: 64Mi } }
denied:
  - apply:
      apiVersion: v1
      kind: Pod
      metadata: { name: web }
      spec:
        containers:
          - name: web
            image: nginx:1.29
            resources: { requests: { cpu: 100m, memory: 64Mi } }
    message: "spec.containers[0].resources.limits.memory: is required and must be greater than 0"
