# A webhook without a caBundle, whose Deployment has the default of one replica. No recovery step writes its resource.
apiVersion: admissionregistration.k8s.io/v1
kind: ValidatingWebhookConfiguration
metadata: { name: hosts }
webhooks:
  - name: hosts.edge.example.com
    admissionReviewVersions: [v1]
    sideEffects: None
    clientConfig:
      service: { name: host-checker, namespace: edge }
    rules:
      - { apiGroups: [networking.k8s.io], apiVersions: [v1], operations: [CREATE, UPDATE], resources: [ingresses] }
---
apiVersion: apps/v1
kind: Deployment
metadata: { name: host-checker, namespace: edge }
spec:
  selector: { matchLabels: { app: host-checker } }
  template:
    metadata: { labels: { app: host-checker } }
    spec: { containers: [{ name: main, ports: [{ name: admission, containerPort: 7443 }] }] }
---
apiVersion: v1
kind: Service
metadata: { name: host-checker, namespace: edge }
spec: { selector: { app: host-checker }, ports: [{ port: 443, targetPort: admission }] }
