denied:
  - apply:
      apiVersion: v1
      kind: Namespace
      metadata: { name: my-test }
    message: "metadata.name: must be TEAM-dev, TEAM-staging or TEAM-prod, with an optional suffix: shop-dev-2"
allowed:
  - apiVersion: v1
    kind: Namespace
    metadata: { name: shop-prod }
