existing:
  - &data
    apiVersion: v1
    kind: PersistentVolumeClaim
    metadata:
      name: data
      labels: { gatewright.dev/protected: "true" }
    spec: &spec
      accessModes: [ReadWriteOnce]
      resources: { requests: { storage: 1Gi } }
denied:
  - delete: *data
    message: "this claim is protected from deletion"
  - apply:
      apiVersion: v1
      kind: PersistentVolumeClaim
      metadata:
        name: data
        labels: { gatewright.dev/protected: "false" }
      spec: *spec
    message: "only storage-admins can change gatewright.dev/protected"
allowed:
  - *data
