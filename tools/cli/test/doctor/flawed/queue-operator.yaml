# An operator that checks its own resources, with one replica, long timeouts and a label that opts a namespace out.
apiVersion: admissionregistration.k8s.io/v1
kind: MutatingWebhookConfiguration
metadata:
  name: queue-defaults
  annotations: { cert-manager.io/inject-ca-from: queues/operator }
webhooks:
  - name: defaults.queues.example.com
    admissionReviewVersions: [v1]
    sideEffects: None
    timeoutSeconds: 25
    clientConfig:
      service: { name: operator, namespace: queues, path: /defaults }
    rules:
      - { apiGroups: [queues.example.com], apiVersions: [v2], operations: [CREATE], resources: [topics] }
---
apiVersion: admissionregistration.k8s.io/v1
kind: ValidatingWebhookConfiguration
metadata:
  name: queue-limits
  annotations: { cert-manager.io/inject-ca-from-secret: queues/ca }
webhooks:
  - name: limits.queues.example.com
    admissionReviewVersions: [v1]
    sideEffects: None
    timeoutSeconds: 20
    clientConfig:
      service: { name: operator, namespace: queues, path: /limits }
    namespaceSelector:
      matchExpressions: [{ key: queues.example.com/tier, operator: NotIn, values: [unlimited] }]
    rules:
      - { apiGroups: [queues.example.com], apiVersions: [v2], operations: [CREATE, UPDATE], resources: ["*/*"] }
---
apiVersion: apps/v1
kind: Deployment
metadata: { name: operator, namespace: queues }
spec:
  replicas: 1
  selector: { matchLabels: { app: operator } }
  template:
    metadata: { labels: { app: operator } }
    spec: { containers: [{ name: main, ports: [{ name: admission, containerPort: 7443 }] }] }
---
apiVersion: v1
kind: Service
metadata: { name: operator, namespace: queues }
spec: { selector: { app: operator }, ports: [{ port: 443, targetPort: admission }] }
