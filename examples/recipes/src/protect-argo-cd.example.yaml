existing:
  - { apiVersion: v1, kind: Namespace, metadata: { name: shop } }
  - &settings
    apiVersion: v1
    kind: ConfigMap
    metadata: &metadata
      name: settings
      namespace: shop
      annotations: { argocd.argoproj.io/tracking-id: "shop:/ConfigMap:shop/settings" }
    data: { currency: EUR }
denied:
  - apply:
      apiVersion: v1
      kind: ConfigMap
      metadata: *metadata
      data: { currency: USD }
    message: "the Argo CD application shop manages settings: change it in Git"
  - delete: *settings
    message: "the Argo CD application shop manages settings: change it in Git"
allowed:
  - *settings
