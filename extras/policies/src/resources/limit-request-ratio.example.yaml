config:
  maxLimitRequestRatio: { memory: 2 }
entry: { podTemplates: "off" }
note: |
  `podTemplates` is off because a LimitRange adds its defaults to Pods, but not to a Deployment's Pod template.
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
alternative: |
  For a single namespace, you can use `maxLimitRequestRatio` in a LimitRange instead, which also covers resized Pods.
