existing:
  - { apiVersion: v1, kind: Namespace, metadata: { name: platform } }
  - apiVersion: v1
    kind: Secret
    metadata: { name: registry, namespace: platform }
    data: { token: b25l }
changed:
  - apply:
      apiVersion: v1
      kind: Namespace
      metadata: { name: search }
    to:
      metadata: { labels: { example.com/copy-registry: "true" } }
allowed:
  - apiVersion: v1
    kind: Namespace
    metadata:
      name: guests
      labels: { example.com/copy-registry: "false" }
