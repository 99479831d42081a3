config:
  maxLimitRequestRatio: { memory: 2 }
otherConfigs:
  - { maxLimitRequestRatio: { memory: 1.5, cpu: 3 } }
  - { maxLimitRequestRatio: { memory: 100 } }
note: >
  If LimitRanges set defaults in your namespaces, use `podTemplates: off`. Pods get these defaults when they are created,
  so Deployments do not have them yet.
allowed:
  - apiVersion: v1
    kind: Pod
    metadata: { name: shared-resources }
    spec:
      resources: { requests: { cpu: 100m, memory: 64Mi }, limits: { memory: 64Mi } }
      containers: [{ name: web, image: "nginx:1.29" }]
  - apiVersion: v1
    kind: Pod
    metadata: { name: web }
    spec:
      containers:
        - name: web
          image: nginx:1.29
          resources: { requests: { memory: 64Mi }, limits: { memory: 128Mi } }
denied:
  - apply:
      apiVersion: v1
      kind: Pod
      metadata: { name: web }
      spec:
        containers:
          - name: web
            image: nginx:1.29
            resources: { requests: { memory: 64Mi }, limits: { memory: 1Gi } }
    message: "spec.containers[0].resources.limits.memory: set at most 2 times the request, which is 64Mi"
  - apply:
      apiVersion: v1
      kind: Pod
      metadata: { name: unlimited }
      spec:
        containers:
          - name: web
            image: nginx:1.29
            resources: { requests: { memory: "0" }, limits: { memory: "0" } }
    message: "spec.containers[0].resources.limits.memory: set at most 2 times the request, which is 0"
cel: >-
  In a single namespace, `maxLimitRequestRatio` in a LimitRange does the same, also for resized Pods. If a Deployment has
  limits for the whole Pod, and requests only for its containers, this CEL policy denies only the Pods.
