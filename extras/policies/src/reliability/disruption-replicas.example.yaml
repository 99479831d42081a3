note: |
  If a PodDisruptionBudget would block node drains for a workload with one replica, the policy denies scaling that
  workload down to one. Set `minReplicas: 2` on its HorizontalPodAutoscaler, if it has one.

  Creating a workload with one replica only produces a warning, as does adding a budget during the workload's first
  minute. This is because the autoscaler is often created last.

  If a budget selects several workloads, their replicas are counted together. The policy ignores budgets that let a lone
  Pod be evicted, such as `maxUnavailable: 1`, and selectors longer than 10,000 characters.

  **The policy only checks workloads with exactly one replica.** For a workload with two or more, it allows a budget
  that blocks every drain, such as `maxUnavailable: 0`, `minAvailable: 100%`, or a `minAvailable` that equals the number
  of replicas. To find these budgets, run `kubectl get pdb --all-namespaces` and look for 0 under `ALLOWED DISRUPTIONS`.
existing:
  - apiVersion: policy/v1
    kind: PodDisruptionBudget
    metadata: { name: web }
    spec: { minAvailable: 1, selector: { matchLabels: { app: web } } }
  - apiVersion: apps/v1
    kind: Deployment
    metadata: { name: search }
    spec:
      replicas: 1
      selector: { matchLabels: { app: search } }
      template:
        metadata: { labels: { app: search } }
        spec: { containers: [{ name: search, image: "nginx:1.29" }] }
  - apiVersion: apps/v1
    kind: Deployment
    metadata: { name: web }
    spec:
      replicas: 3
      selector: { matchLabels: { app: web } }
      template:
        metadata: { labels: { app: web } }
        spec: { containers: [{ name: web, image: "nginx:1.29" }] }
allowed:
  - apiVersion: policy/v1
    kind: PodDisruptionBudget
    metadata: { name: search }
    spec: { maxUnavailable: 1, selector: { matchLabels: { app: search } } }
  - apiVersion: apps/v1
    kind: Deployment
    metadata: { name: web }
    spec:
      replicas: 2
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
        replicas: 1
        selector: { matchLabels: { app: web } }
        template:
          metadata: { labels: { app: web } }
          spec: { containers: [{ name: web, image: "nginx:1.29" }] }
    message: "spec.replicas: the PodDisruptionBudget web blocks node drains with 1 replica: use 2"
