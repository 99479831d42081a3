apiVersion: v1
kind: NamespaceList
items:
  - metadata:
      name: blog
      uid: 1c9be1dc-6cc2-4b05-98a3-9774b1b018f7
      resourceVersion: "187"
      creationTimestamp: "2027-01-09T16:45:25Z"
      labels:
        kubernetes.io/metadata.name: blog
    spec:
      finalizers:
        - kubernetes
    status:
      phase: Active
    apiVersion: v1
    kind: Namespace
  - metadata:
      name: default
      uid: e4d81403-f7b9-4013-84d7-41a21dfb80d3
      resourceVersion: "23"
      creationTimestamp: "2027-01-09T16:45:22Z"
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
      uid: 79b5bee8-2f81-4999-847b-d0d0b1456aab
      resourceVersion: "30"
      creationTimestamp: "2027-01-09T16:45:22Z"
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
      uid: 39555a96-883d-43e6-801d-cd31a084fd31
      resourceVersion: "16"
      creationTimestamp: "2027-01-09T16:45:22Z"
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
      uid: 4bc505ca-0d59-4b89-b728-9b419cd2b60f
      resourceVersion: "4"
      creationTimestamp: "2027-01-09T16:45:22Z"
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
      uid: 2e62b626-5779-4f76-8ca0-9436c04fbaac
      resourceVersion: "186"
      creationTimestamp: "2027-01-09T16:45:25Z"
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
      uid: f984d825-1458-47d0-bda9-4b1bc90f9d2e
      resourceVersion: "188"
      creationTimestamp: "2027-01-09T16:45:25Z"
      labels:
        shared: "true"
    apiVersion: v1
    kind: ConfigMap
---
apiVersion: gatewright.dev/v1
kind: SnapshotSelection
resource: v1/configmaps
selections:
  - namespace: shop
    name: settings
    labelSelector: shared=true
