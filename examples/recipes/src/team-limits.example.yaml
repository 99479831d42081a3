config: { gibibytes: { shop: 100 } }
namespaceLabels: { team: shop }
existing:
  - { apiVersion: v1, kind: Namespace, metadata: { name: shop-prod, labels: { team: shop } } }
  - apiVersion: v1
    kind: PersistentVolumeClaim
    metadata: { name: orders, namespace: shop-prod }
    spec: { accessModes: [ReadWriteOnce], resources: { requests: { storage: 80Gi } } }
denied:
  - apply:
      apiVersion: v1
      kind: PersistentVolumeClaim
      metadata: { name: cache }
      spec:
        accessModes: [ReadWriteOnce]
        resources: { requests: { storage: 50Gi } }
    message: "spec.resources.requests.storage: team shop would have 130Gi of storage, but its limit is 100Gi"
allowed:
  - apiVersion: v1
    kind: PersistentVolumeClaim
    metadata: { name: cache }
    spec:
      accessModes: [ReadWriteOnce]
      resources: { requests: { storage: 20Gi } }
