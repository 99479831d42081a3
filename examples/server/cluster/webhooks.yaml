# Apply this file after the server has started. The command in ../README.md replaces the address and the CA.
apiVersion: admissionregistration.k8s.io/v1
kind: MutatingWebhookConfiguration
metadata:
  name: gatewright-example
webhooks:
  - name: pods.gatewright.dev
    admissionReviewVersions: [v1]
    clientConfig: { url: "https://HOST:PORT/mutate/pods.gatewright.dev", caBundle: CA }
    rules:
      - { apiGroups: [""], apiVersions: [v1], resources: [pods], operations: [CREATE] }
    # Not those of the cluster itself.
    namespaceSelector:
      matchExpressions:
        - { key: kubernetes.io/metadata.name, operator: NotIn, values: [kube-system] }
    reinvocationPolicy: IfNeeded
    sideEffects: None
    timeoutSeconds: 10
  - name: tenancy.gatewright.dev
    admissionReviewVersions: [v1]
    clientConfig: { url: "https://HOST:PORT/mutate/tenancy.gatewright.dev", caBundle: CA }
    rules:
      - apiGroups: [""]
        apiVersions: [v1]
        resources: [namespaces]
        operations: [CREATE]
      - apiGroups: [""]
        apiVersions: [v1]
        resources: [namespaces]
        operations: [UPDATE]
    reinvocationPolicy: IfNeeded
    sideEffects: None
    timeoutSeconds: 10
---
apiVersion: admissionregistration.k8s.io/v1
kind: ValidatingWebhookConfiguration
metadata:
  name: gatewright-example
webhooks:
  - name: pods.gatewright.dev
    admissionReviewVersions: [v1]
    clientConfig: { url: "https://HOST:PORT/validate/pods.gatewright.dev", caBundle: CA }
    rules:
      - { apiGroups: [""], apiVersions: [v1], resources: [pods], operations: [CREATE] }
      - {
          apiGroups: [""],
          apiVersions: [v1],
          resources: [pods/ephemeralcontainers],
          operations: [UPDATE],
        }
      # For podTemplates.
      - apiGroups: [apps]
        apiVersions: [v1]
        resources: [deployments, statefulsets, daemonsets, replicasets]
        operations: [CREATE, UPDATE]
      - apiGroups: [""]
        apiVersions: [v1]
        resources: [replicationcontrollers]
        operations: [CREATE, UPDATE]
      - apiGroups: [batch]
        apiVersions: [v1]
        resources: [jobs, cronjobs]
        operations: [CREATE, UPDATE]
    namespaceSelector:
      matchExpressions:
        - { key: kubernetes.io/metadata.name, operator: NotIn, values: [kube-system] }
    sideEffects: None
    timeoutSeconds: 10
  # No selector: whoever may label a namespace could take it out.
  - name: tenancy.gatewright.dev
    admissionReviewVersions: [v1]
    clientConfig: { url: "https://HOST:PORT/validate/tenancy.gatewright.dev", caBundle: CA }
    rules:
      - apiGroups: [""]
        apiVersions: [v1]
        resources: [namespaces]
        operations: [CREATE, UPDATE, DELETE]
      - apiGroups: [""]
        apiVersions: [v1]
        resources: [namespaces/status, namespaces/finalize]
        operations: [UPDATE]
      - {
          apiGroups: ["*"],
          apiVersions: ["*"],
          resources: ["*/*"],
          operations: ["*"],
          scope: Namespaced,
        }
    sideEffects: None
    timeoutSeconds: 10
  - name: quota.gatewright.dev
    admissionReviewVersions: [v1]
    clientConfig: { url: "https://HOST:PORT/validate/quota.gatewright.dev", caBundle: CA }
    rules:
      - apiGroups: [""]
        apiVersions: [v1]
        resources: [resourcequotas, limitranges]
        operations: [CREATE, UPDATE, DELETE]
      - apiGroups: [""]
        apiVersions: [v1]
        resources: [configmaps]
        operations: [CREATE, DELETE]
      - apiGroups: [""]
        apiVersions: [v1]
        resources: [pods]
        operations: [CREATE]
      - apiGroups: [""]
        apiVersions: [v1]
        resources: [resourcequotas/status]
        operations: [UPDATE]
    sideEffects: None
    timeoutSeconds: 10
