config:
  labels: [team, cost-center]
otherConfigs:
  - { labels: [kubernetes.io/metadata.name, absent] }
note: >
  If you change the labels of a namespace, only its new Pods get them. The policy does not keep the labels: users who
  may change `pods` or `pods/status` can remove them.
namespaceLabels: { team: shop, cost-center: "4711" }
changed:
  - apply:
      apiVersion: v1
      kind: Pod
      metadata: { name: web, labels: { team: search } }
      spec: { containers: [{ name: web, image: "nginx:1.29" }] }
    to:
      metadata: { labels: { team: search, cost-center: "4711" } }
