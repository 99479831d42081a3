apiVersion: v1
kind: NamespaceList
items:
  - metadata:
      name: default
      uid: 0ef0be54-f0ee-4bc6-a919-aefc3b55a3fe
      resourceVersion: "29"
      creationTimestamp: "2027-01-08T14:39:06Z"
      labels:
        kubernetes.io/metadata.name: default
    spec:
      finalizers:
        - kubernetes
    status:
      phase: Active
    apiVersion: v1
    kind: Namespace
  - metadata:
      name: kube-node-lease
      uid: 9a1b7ab6-7358-4fc6-b84e-725be421d331
      resourceVersion: "34"
      creationTimestamp: "2027-01-08T14:39:06Z"
      labels:
        kubernetes.io/metadata.name: kube-node-lease
    spec:
      finalizers:
        - kubernetes
    status:
      phase: Active
    apiVersion: v1
    kind: Namespace
  - metadata:
      name: kube-public
      uid: c752a67b-7f42-44e3-aa49-9008b3aab7bd
      resourceVersion: "24"
      creationTimestamp: "2027-01-08T14:39:06Z"
      labels:
        kubernetes.io/metadata.name: kube-public
    spec:
      finalizers:
        - kubernetes
    status:
      phase: Active
    apiVersion: v1
    kind: Namespace
  - metadata:
      name: kube-system
      uid: 27b9685b-d536-4bd1-85ca-ac2eec8edaee
      resourceVersion: "15"
      creationTimestamp: "2027-01-08T14:39:06Z"
      labels:
        kubernetes.io/metadata.name: kube-system
    spec:
      finalizers:
        - kubernetes
    status:
      phase: Active
    apiVersion: v1
    kind: Namespace
  - metadata:
      name: shop
      uid: 399e3fb9-3c50-4ba4-b97c-2b16d3454d17
      resourceVersion: "189"
      creationTimestamp: "2027-01-08T14:39:07Z"
      labels:
        kubernetes.io/metadata.name: shop
    spec:
      finalizers:
        - kubernetes
    status:
      phase: Active
    apiVersion: v1
    kind: Namespace
---
apiVersion: v1
kind: ConfigMapList
items:
  - metadata:
      name: settings
      namespace: shop
      uid: 0d1114f6-b8f5-4880-b3f4-fdb92c07e2ac
      resourceVersion: "196"
      creationTimestamp: "2027-01-08T14:39:11Z"
      labels:
        name: settings
    apiVersion: v1
    kind: ConfigMap
---
apiVersion: gatewright.dev/v1
kind: SnapshotSelection
resource: v1/configmaps
selections:
  - namespace: shop
    name: settings
