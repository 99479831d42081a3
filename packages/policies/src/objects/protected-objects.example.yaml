note: >
  Protect an object with `kubectl label persistentvolumeclaims/data gatewright.dev/protected=true`. Any user who may change
  the object or its status can remove the label again, so the policy prevents only mistakes. The values `false`, `no`, `off`, `disabled` and `0` protect
  nothing.


  If a CustomResourceDefinition is deleted, Kubernetes deletes its objects without a request to webhooks. So also protect
  the CustomResourceDefinition. An eviction, for example by `kubectl drain`, also deletes protected Pods.
existing:
  - apiVersion: v1
    kind: Namespace
    metadata: { name: shop }
  - &data
    apiVersion: v1
    kind: PersistentVolumeClaim
    metadata: { name: data, namespace: shop, labels: { gatewright.dev/protected: "true" } }
    spec: { accessModes: [ReadWriteOnce], resources: { requests: { storage: 1Gi } } }
denied:
  - delete: *data
    message: "data is protected. To delete it, first remove the label: kubectl label -n shop persistentvolumeclaims/data gatewright.dev/protected-"
  - delete: { apiVersion: v1, kind: Namespace, metadata: { name: shop } }
    message: "shop contains protected objects. First remove the label gatewright.dev/protected from PersistentVolumeClaim data"
cel: >-
  A CEL policy can protect the labelled objects themselves. But it cannot see the objects in a namespace, so it would let
  users delete the namespace with everything in it.
