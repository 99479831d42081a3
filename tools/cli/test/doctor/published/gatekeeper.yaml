# Gatekeeper 3.21's deploy/gatekeeper.yaml, trimmed to what doctor checks.
apiVersion: v1
kind: Namespace
metadata:
  name: gatekeeper-system
  labels: { admission.gatekeeper.sh/ignore: no-self-managing }
---
apiVersion: v1
kind: Service
metadata: { name: gatekeeper-webhook-service, namespace: gatekeeper-system }
spec:
  selector: { gatekeeper.sh/operation: webhook }
  ports: [{ name: https-webhook-server, port: 443, targetPort: webhook-server }]
---
apiVersion: apps/v1
kind: Deployment
metadata: { name: gatekeeper-controller-manager, namespace: gatekeeper-system }
spec:
  replicas: 3
  selector: { matchLabels: { gatekeeper.sh/operation: webhook } }
  template:
    metadata: { labels: { gatekeeper.sh/operation: webhook } }
    spec:
      containers:
        - { name: manager, ports: [{ name: webhook-server, containerPort: 8443 }] }
---
apiVersion: policy/v1
kind: PodDisruptionBudget
metadata: { name: gatekeeper-controller-manager, namespace: gatekeeper-system }
spec:
  minAvailable: 1
  selector: { matchLabels: { gatekeeper.sh/operation: webhook } }
---
apiVersion: admissionregistration.k8s.io/v1
kind: MutatingWebhookConfiguration
metadata: { name: gatekeeper-mutating-webhook-configuration }
webhooks:
  - name: mutation.gatekeeper.sh
    admissionReviewVersions: [v1, v1beta1]
    clientConfig:
      service: { name: gatekeeper-webhook-service, namespace: gatekeeper-system, path: /v1/mutate }
    failurePolicy: Ignore
    matchPolicy: Exact
    namespaceSelector:
      matchExpressions:
        - { key: admission.gatekeeper.sh/ignore, operator: DoesNotExist }
        - { key: kubernetes.io/metadata.name, operator: NotIn, values: [gatekeeper-system] }
    rules:
      - { apiGroups: ["*"], apiVersions: ["*"], operations: [CREATE, UPDATE], resources: ["*"] }
    sideEffects: None
    timeoutSeconds: 1
---
apiVersion: admissionregistration.k8s.io/v1
kind: ValidatingWebhookConfiguration
metadata: { name: gatekeeper-validating-webhook-configuration }
webhooks:
  - name: validation.gatekeeper.sh
    admissionReviewVersions: [v1, v1beta1]
    clientConfig:
      service: { name: gatekeeper-webhook-service, namespace: gatekeeper-system, path: /v1/admit }
    failurePolicy: Ignore
    matchPolicy: Exact
    namespaceSelector:
      matchExpressions:
        - { key: admission.gatekeeper.sh/ignore, operator: DoesNotExist }
        - { key: kubernetes.io/metadata.name, operator: NotIn, values: [gatekeeper-system] }
    rules:
      - apiGroups: ["*"]
        apiVersions: ["*"]
        operations: [CREATE, UPDATE]
        # "*" doesn't match subresources, so they're listed separately.
        resources:
          - "*"
          - pods/ephemeralcontainers
          - pods/exec
          - pods/log
          - pods/eviction
          - pods/portforward
          - pods/proxy
          - pods/attach
          - pods/binding
          - pods/resize
          - deployments/scale
          - replicasets/scale
          - statefulsets/scale
          - replicationcontrollers/scale
          - services/proxy
          - nodes/proxy
          - services/status
    sideEffects: None
    timeoutSeconds: 3
  - name: check-ignore-label.gatekeeper.sh
    admissionReviewVersions: [v1, v1beta1]
    clientConfig:
      service: { name: gatekeeper-webhook-service, namespace: gatekeeper-system, path: /v1/admitlabel }
    failurePolicy: Fail
    matchPolicy: Exact
    namespaceSelector:
      matchExpressions:
        - { key: kubernetes.io/metadata.name, operator: NotIn, values: [gatekeeper-system] }
    rules:
      - { apiGroups: [""], apiVersions: ["*"], operations: [CREATE, UPDATE], resources: [namespaces] }
    sideEffects: None
    timeoutSeconds: 3
