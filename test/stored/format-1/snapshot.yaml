apiVersion: v1
kind: NamespaceList
items:
  - metadata:
      name: default
      uid: 682796e0-0c7a-47ea-aee0-3a7a9ec0d873
      resourceVersion: "19"
      creationTimestamp: "2027-01-05T17:39:23Z"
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
      uid: ca144676-666f-4686-bf0c-2d8a604b4b9e
      resourceVersion: "28"
      creationTimestamp: "2027-01-05T17:39:23Z"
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
      uid: be3f1bb8-c13e-4c80-8711-383ba8147f4a
      resourceVersion: "14"
      creationTimestamp: "2027-01-05T17:39:23Z"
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
      uid: 206216d6-df39-4940-a9ef-83a91ff36595
      resourceVersion: "6"
      creationTimestamp: "2027-01-05T17:39:23Z"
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
      uid: 15016bf1-f542-4124-b5c4-282deb88f7e1
      resourceVersion: "236"
      creationTimestamp: "2027-01-05T17:39:32Z"
      labels:
        kubernetes.io/metadata.name: shop
        owner: jane
    spec:
      finalizers:
        - kubernetes
    status:
      phase: Active
    apiVersion: v1
    kind: Namespace
---
apiVersion: v1
kind: SecretList
items:
  - metadata:
      name: login
      namespace: shop
      uid: 0dee04a0-354a-48ea-bb29-642976c14e7d
      resourceVersion: "239"
      creationTimestamp: "2027-01-05T17:39:32Z"
    type: Opaque
    apiVersion: v1
    kind: Secret
---
apiVersion: v1
kind: PersistentVolumeClaimList
items: []
---
apiVersion: apiextensions.k8s.io/v1
kind: CustomResourceDefinition
metadata:
  name: staff.example.com
spec:
  group: example.com
  names:
    plural: staff
    singular: employee
    kind: Employee
    listKind: EmployeeList
  scope: Cluster
  versions:
    - name: v1
      served: true
      storage: true
  conversion:
    strategy: None
---
apiVersion: example.com/v1
kind: EmployeeList
items:
  - apiVersion: example.com/v1
    kind: Employee
    metadata:
      creationTimestamp: "2027-01-05T17:39:32Z"
      generation: 1
      name: alice
      resourceVersion: "244"
      uid: edd2f564-6d8a-4f69-8383-cdc979b196c2
---
apiVersion: v1
kind: APIResourceList
groupVersion: example.com/v1
resources:
  - name: staff
