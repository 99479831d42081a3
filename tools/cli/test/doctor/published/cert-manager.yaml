# cert-manager's chart with its default values, trimmed to what doctor checks.
apiVersion: v1
kind: Service
metadata: { name: cert-manager-webhook, namespace: cert-manager }
spec:
  selector: { app.kubernetes.io/name: webhook }
  ports: [{ name: https, port: 443, targetPort: https }]
---
apiVersion: apps/v1
kind: Deployment
metadata: { name: cert-manager-webhook, namespace: cert-manager }
spec:
  replicas: 1
  selector: { matchLabels: { app.kubernetes.io/name: webhook } }
  template:
    metadata: { labels: { app.kubernetes.io/name: webhook } }
    spec:
      containers:
        - { name: cert-manager-webhook, ports: [{ name: https, containerPort: 10250 }] }
---
apiVersion: admissionregistration.k8s.io/v1
kind: MutatingWebhookConfiguration
metadata:
  name: cert-manager-webhook
  annotations: { cert-manager.io/inject-ca-from-secret: cert-manager/cert-manager-webhook-ca }
webhooks:
  - name: webhook.cert-manager.io
    rules:
      - apiGroups: [cert-manager.io]
        apiVersions: [v1]
        operations: [CREATE]
        resources: [certificaterequests]
    admissionReviewVersions: [v1]
    matchPolicy: Equivalent
    timeoutSeconds: 30
    failurePolicy: Fail
    sideEffects: None
    clientConfig:
      service: { name: cert-manager-webhook, namespace: cert-manager, path: /mutate }
---
apiVersion: admissionregistration.k8s.io/v1
kind: ValidatingWebhookConfiguration
metadata:
  name: cert-manager-webhook
  annotations: { cert-manager.io/inject-ca-from-secret: cert-manager/cert-manager-webhook-ca }
webhooks:
  - name: webhook.cert-manager.io
    namespaceSelector:
      matchExpressions:
        - { key: cert-manager.io/disable-validation, operator: NotIn, values: ["true"] }
    rules:
      - apiGroups: [cert-manager.io, acme.cert-manager.io]
        apiVersions: [v1]
        operations: [CREATE, UPDATE]
        resources: ["*/*"]
    admissionReviewVersions: [v1]
    matchPolicy: Equivalent
    timeoutSeconds: 30
    failurePolicy: Fail
    sideEffects: None
    clientConfig:
      service: { name: cert-manager-webhook, namespace: cert-manager, path: /validate }
