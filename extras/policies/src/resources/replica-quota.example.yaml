config:
  maxReplicas: 20
note: |
  During a rollout, a Deployment can run `replicas` plus `maxSurge` Pods, so the policy also caps `maxSurge` at
  `maxReplicas` or `100%`. Existing Deployments can keep a higher value, but can't raise it.

  **This policy prevents accidents, but doesn't limit the total number of Pods.** Users can create more workloads or
  Jobs, or forge annotations that make the Deployment controller scale a ReplicaSet far beyond `maxReplicas`. For a hard
  limit, give each namespace a ResourceQuota with `count/pods`, for example with
  [namespace-quota](../../../packages/plugin-namespace-quota/README.md).
existing:
  - apiVersion: apps/v1
    kind: Deployment
    metadata: { name: old }
    spec:
      replicas: 50
      strategy: { rollingUpdate: { maxSurge: 30 } }
      selector: { matchLabels: { app: old } }
      template:
        metadata: { labels: { app: old } }
        spec: { containers: [{ name: old, image: "bitnami/redis:8" }] }
allowed:
  - apiVersion: apps/v1
    kind: Deployment
    metadata: { name: old }
    spec:
      replicas: 40
      strategy: { rollingUpdate: { maxSurge: 30 } }
      selector: { matchLabels: { app: old } }
      template:
        metadata: { labels: { app: old } }
        spec: { containers: [{ name: old, image: "bitnami/redis:8" }] }
  - apiVersion: apps/v1
    kind: Deployment
    metadata: { name: web }
    spec:
      replicas: 20
      strategy: { rollingUpdate: { maxSurge: 100% } }
      selector: { matchLabels: { app: web } }
      template:
        metadata: { labels: { app: web } }
        spec: { containers: [{ name: web, image: "nginx:1.29" }] }
denied:
  - apply:
      apiVersion: apps/v1
      kind: Deployment
      metadata: { name: web }
      spec:
        replicas: 200
        selector: { matchLabels: { app: web } }
        template:
          metadata: { labels: { app: web } }
          spec: { containers: [{ name: web, image: "nginx:1.29" }] }
    message: "spec.replicas: must be at most 20"
  - apply:
      apiVersion: autoscaling/v2
      kind: HorizontalPodAutoscaler
      metadata: { name: web }
      spec:
        maxReplicas: 200
        scaleTargetRef: { apiVersion: apps/v1, kind: Deployment, name: web }
    message: "spec.maxReplicas: must be at most 20"
  - apply:
      apiVersion: apps/v1
      kind: ReplicaSet
      metadata: { name: web }
      spec:
        replicas: 200
        selector: { matchLabels: { app: web } }
        template:
          metadata: { labels: { app: web } }
          spec: { containers: [{ name: web, image: "nginx:1.29" }] }
    message: "spec.replicas: must be at most 20"
  - apply:
      apiVersion: apps/v1
      kind: Deployment
      metadata: { name: web }
      spec:
        replicas: 2
        strategy: { rollingUpdate: { maxSurge: 50 } }
        selector: { matchLabels: { app: web } }
        template:
          metadata: { labels: { app: web } }
          spec: { containers: [{ name: web, image: "nginx:1.29" }] }
    message: "spec.strategy.rollingUpdate.maxSurge: must be at most 20 or 100%"
  - apply:
      apiVersion: apps/v1
      kind: Deployment
      metadata: { name: web }
      spec:
        replicas: 2
        strategy: { rollingUpdate: { maxSurge: 500% } }
        selector: { matchLabels: { app: web } }
        template:
          metadata: { labels: { app: web } }
          spec: { containers: [{ name: web, image: "nginx:1.29" }] }
    message: "spec.strategy.rollingUpdate.maxSurge: must be at most 20 or 100%"
alternative: |
  To limit the total number of Pods in a namespace instead, use `count/pods` in a ResourceQuota.
