config:
  labels: [team, cost-center]
note: |
  Labels are copied when a Pod is created, so relabeling a namespace doesn't affect its existing Pods. Anyone who can
  update `pods` or `pods/status` can remove the labels afterward.

  The cache takes less than 1 KiB per namespace for each of `labels`.
namespaceLabels: { team: shop, cost-center: "4711" }
changed:
  - apply:
      apiVersion: v1
      kind: Pod
      metadata: { name: web, labels: { team: search } }
      spec: { containers: [{ name: web, image: "nginx:1.29" }] }
    to:
      metadata: { labels: { team: search, cost-center: "4711" } }
