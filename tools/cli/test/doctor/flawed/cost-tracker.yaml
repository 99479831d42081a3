# Two webhooks that receive every resource and fail open, and one for Namespaces that fails closed. None has a caBundle.
apiVersion: admissionregistration.k8s.io/v1
kind: MutatingWebhookConfiguration
metadata: { name: costs }
webhooks:
  - name: label.costs.example.com
    admissionReviewVersions: [v1]
    sideEffects: None
    failurePolicy: Ignore
    timeoutSeconds: 2
    clientConfig:
      service: { name: tracker, namespace: costs, path: /label }
    namespaceSelector:
      matchExpressions: [{ key: kubernetes.io/metadata.name, operator: NotIn, values: [costs] }]
    rules:
      - { apiGroups: ["*"], apiVersions: ["*"], operations: [CREATE, UPDATE], resources: ["*"] }
---
apiVersion: admissionregistration.k8s.io/v1
kind: ValidatingWebhookConfiguration
metadata: { name: costs }
webhooks:
  - name: budget.costs.example.com
    admissionReviewVersions: [v1]
    sideEffects: None
    failurePolicy: Ignore
    timeoutSeconds: 4
    clientConfig:
      service: { name: tracker, namespace: costs, path: /budget }
    namespaceSelector:
      matchExpressions:
        - { key: kubernetes.io/metadata.name, operator: NotIn, values: [costs] }
        - { key: costs.example.com/free, operator: DoesNotExist }
    rules:
      - { apiGroups: ["*"], apiVersions: ["*"], operations: [CREATE, UPDATE], resources: ["*", "*/scale"] }
      # These rules cover the subresources of Pods and Services, but not those of Namespaces.
      - { apiGroups: [""], apiVersions: [v1], operations: [CREATE, UPDATE], resources: [pods/*, services/*] }
  - name: owner.costs.example.com
    admissionReviewVersions: [v1]
    sideEffects: None
    failurePolicy: Fail
    timeoutSeconds: 4
    clientConfig:
      service: { name: tracker, namespace: costs, path: /owner }
    rules:
      - { apiGroups: [""], apiVersions: [v1], operations: [CREATE], resources: [namespaces] }
---
apiVersion: apps/v1
kind: Deployment
metadata: { name: tracker, namespace: costs }
spec:
  replicas: 2
  selector: { matchLabels: { app: tracker } }
  template:
    metadata: { labels: { app: tracker } }
    spec: { containers: [{ name: main, ports: [{ name: admission, containerPort: 7443 }] }] }
---
apiVersion: policy/v1
kind: PodDisruptionBudget
metadata: { name: tracker, namespace: costs }
spec: { maxUnavailable: 1, selector: { matchLabels: { app: tracker } } }
---
apiVersion: v1
kind: Service
metadata: { name: tracker, namespace: costs }
spec: { selector: { app: tracker }, ports: [{ port: 443, targetPort: admission }] }
