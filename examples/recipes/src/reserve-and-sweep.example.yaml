existing:
  - { apiVersion: v1, kind: Namespace, metadata: { name: full } }
denied:
  - apply:
      apiVersion: v1
      kind: PersistentVolumeClaim
      metadata: { name: data, namespace: full }
      spec: { accessModes: [ReadWriteOnce], resources: { requests: { storage: 1Gi } } }
    message: namespace full has no volumes left
allowed:
  - apiVersion: v1
    kind: PersistentVolumeClaim
    metadata: { name: data }
    spec: { accessModes: [ReadWriteOnce], resources: { requests: { storage: 1Gi } } }
