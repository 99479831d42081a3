# ingress-nginx's deploy/static/provider/cloud/deploy.yaml, trimmed to what doctor checks. A Job writes caBundle.
apiVersion: v1
kind: Service
metadata: { name: ingress-nginx-controller-admission, namespace: ingress-nginx }
spec:
  selector: { app.kubernetes.io/component: controller }
  ports: [{ name: https-webhook, port: 443, targetPort: webhook }]
---
apiVersion: apps/v1
kind: Deployment
metadata: { name: ingress-nginx-controller, namespace: ingress-nginx }
spec:
  selector: { matchLabels: { app.kubernetes.io/component: controller } }
  template:
    metadata: { labels: { app.kubernetes.io/component: controller } }
    spec:
      containers:
        - { name: controller, ports: [{ name: webhook, containerPort: 8443 }] }
---
apiVersion: admissionregistration.k8s.io/v1
kind: ValidatingWebhookConfiguration
metadata: { name: ingress-nginx-admission }
webhooks:
  - name: validate.nginx.ingress.kubernetes.io
    admissionReviewVersions: [v1]
    clientConfig:
      service:
        name: ingress-nginx-controller-admission
        namespace: ingress-nginx
        path: /networking/v1/ingresses
    failurePolicy: Fail
    matchPolicy: Equivalent
    rules:
      - apiGroups: [networking.k8s.io]
        apiVersions: [v1]
        operations: [CREATE, UPDATE]
        resources: [ingresses]
    sideEffects: None
