otherConfigs:
  - { labels: { app: ["ex*", ""] } }
  - { labels: { team: [s.op, search] }, resources: [apps/v1/deployments, v1/services] }
config:
  labels: { team: ["*"], stage: [dev, test, prod] }
note: >
  An update of a status can also change labels. The webhook reviews `namespaces/status` and `namespaces/finalize`, but no
  other status, so that kubelets and controllers never wait for it. So a user with the right to change `pods/status`, for
  example, can bypass it. The ClusterRoles `edit` and `admin` do not have this right. With `runs: api-server`, the policy
  reviews the status of all its resources.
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
