config:
  labels: { team: ["*"], stage: [dev, test, prod] }
note: |
  Status updates can also change labels. The webhook checks `namespaces/status` and `namespaces/finalize`, but skips
  other status updates so that it doesn't delay kubelets and controllers. A user who can update a subresource such as
  `pods/status` can therefore bypass the policy. The `edit` and `admin` ClusterRoles don't grant this permission.
allowed:
  - apiVersion: v1
    kind: Pod
    metadata: { name: web, labels: { team: shop, stage: prod } }
    spec: { containers: [{ name: web, image: "nginx:1.29" }] }
denied:
  - apply:
      apiVersion: v1
      kind: Pod
      metadata: { name: web, labels: { team: shop, stage: production } }
      spec: { containers: [{ name: web, image: "nginx:1.29" }] }
    message: 'metadata.labels["stage"]: production is not allowed: set dev or test or prod'
