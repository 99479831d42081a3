# An operator with defaults and checks for its own resource; cert-manager writes caBundle.
apiVersion: v1
kind: Namespace
metadata:
  name: guard-system
---
apiVersion: v1
kind: Service
metadata:
  name: guard
  namespace: guard-system
spec:
  selector: { app: guard }
  ports:
    - { name: https, port: 443, targetPort: https }
---
apiVersion: apps/v1
kind: Deployment
metadata:
  name: guard
  namespace: guard-system
spec:
  replicas: 2
  selector:
    matchLabels: { app: guard }
  template:
    metadata:
      labels: { app: guard }
    spec:
      containers:
        - name: guard
          image: guard
          ports: [{ name: https, containerPort: 8443 }]
---
apiVersion: policy/v1
kind: PodDisruptionBudget
metadata:
  name: guard
  namespace: guard-system
spec:
  maxUnavailable: 1
  selector:
    matchLabels: { app: guard }
---
apiVersion: apiextensions.k8s.io/v1
kind: CustomResourceDefinition
metadata:
  name: widgets.example.com
spec:
  group: example.com
  scope: Namespaced
  names: { plural: widgets, singular: widget, kind: Widget, listKind: WidgetList }
  versions:
    - { name: v1alpha1, served: true, storage: false, subresources: { status: {} } }
    - { name: v1, served: true, storage: true, subresources: { status: {} } }
---
apiVersion: admissionregistration.k8s.io/v1
kind: MutatingWebhookConfiguration
metadata:
  name: widgets
  annotations:
    cert-manager.io/inject-ca-from: guard-system/guard
webhooks:
  - name: widgets.example.com
    admissionReviewVersions: [v1]
    sideEffects: None
    failurePolicy: Fail
    timeoutSeconds: 5
    reinvocationPolicy: IfNeeded
    clientConfig:
      service: { name: guard, namespace: guard-system, path: /default }
    rules:
      - apiGroups: [example.com]
        apiVersions: [v1]
        operations: [CREATE, UPDATE]
        resources: [widgets]
---
apiVersion: admissionregistration.k8s.io/v1
kind: ValidatingWebhookConfiguration
metadata:
  name: widgets
  annotations:
    cert-manager.io/inject-ca-from: guard-system/guard
webhooks:
  - name: widgets.example.com
    admissionReviewVersions: [v1]
    sideEffects: None
    failurePolicy: Fail
    timeoutSeconds: 5
    clientConfig:
      service: { name: guard, namespace: guard-system, path: /validate }
    rules:
      - apiGroups: [example.com]
        apiVersions: [v1]
        operations: [CREATE, UPDATE]
        resources: [widgets]
