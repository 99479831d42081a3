denied:
  - apply:
      apiVersion: example.com/v1
      kind: Database
      metadata: { name: orders }
      spec: { tier: production, replicas: 1 }
    message: "spec.replicas: a production database needs at least 3 replicas"
allowed:
  - apiVersion: example.com/v1
    kind: Database
    metadata: { name: orders }
    spec: { tier: production, replicas: 3 }
