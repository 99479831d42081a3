otherConfigs:
  - { labels: { app: ["ex*", ""] } }
  - { labels: { team: [s.op, search] }, resources: [apps/v1/deployments, v1/services] }
config:
  labels: { team: ["*"], stage: [dev, test, prod] }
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
