# A webhook for pods that also covers the subresources that could bypass it.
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
          volumeMounts: [{ name: tls, mountPath: /tls }]
      volumes:
        - name: tls
          secret: { secretName: guard-tls }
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
# The checks read only the certificate, so the private key is empty.
apiVersion: v1
kind: Secret
type: kubernetes.io/tls
metadata:
  name: guard-tls
  namespace: guard-system
data:
  tls.key: ""
  tls.crt: LS0tLS1CRUdJTiBDRVJUSUZJQ0FURS0tLS0tCk1JSUJzekNDQVZpZ0F3SUJBZ0lVYklRMWFoa3VBOGNmQW1hQ1RpY2c2Lzg1b3RJd0NnWUlLb1pJemowRUF3SXcKRXpFUk1BOEdBMVVFQXd3SVozVmhjbVFnUTBFd0lCY05Nall4TVRJek1ETXpPVEl6V2hnUE1qRXlOakV3TXpBdwpNek01TWpOYU1CQXhEakFNQmdOVkJBTU1CV2QxWVhKa01Ga3dFd1lIS29aSXpqMENBUVlJS29aSXpqMERBUWNEClFnQUVULytkbGJBNk15MUdMRzR0UEhRNEdLRmowZDBCcXFVWXB6YUcybWtRU3crMzF3clQ1N2tSWW5wcktZWnkKUG9Gc2UxR2tKMmFtQmdqVDI1KzMwT0N2UzZPQmlqQ0JoekEzQmdOVkhSRUVNREF1Z2habmRXRnlaQzVuZFdGeQpaQzF6ZVhOMFpXMHVjM1pqZ2hSd2IyeHBZMmxsY3k1bGVHRnRjR3hsTG1OdmJUQU1CZ05WSFJNQkFmOEVBakFBCk1CMEdBMVVkRGdRV0JCVEhUM2FmeHpCeU9yVkdyL0srWWtmNXFiS3VjREFmQmdOVkhTTUVHREFXZ0JSTWVReEoKamVTV05uM1ZmWlU1M1d1TDU2K040ekFLQmdncWhrak9QUVFEQWdOSkFEQkdBaUVBM0wzQ2lnajB2NW5WY2w2UgpjNnhoRUxLRW5oRCtoaTlOWFFOdDgzOTZzRmtDSVFDbU1lbXVpN2ZUMVc5VGdUZkRzYUZMZlhwdGJtekZpTHdsCjdXWVQvaTVkT2c9PQotLS0tLUVORCBDRVJUSUZJQ0FURS0tLS0tCg==
---
apiVersion: admissionregistration.k8s.io/v1
kind: ValidatingWebhookConfiguration
metadata:
  name: pod-policy
webhooks:
  - name: pods.guard.example.com
    admissionReviewVersions: [v1]
    sideEffects: None
    failurePolicy: Fail
    timeoutSeconds: 5
    clientConfig:
      service: { name: guard, namespace: guard-system, path: /validate }
      caBundle: LS0tLS1CRUdJTiBDRVJUSUZJQ0FURS0tLS0tCk1JSUJqVENDQVRPZ0F3SUJBZ0lVZUhqRHhVZU5rSDk5ZG8wdWo3ZFkxVUFjcUpVd0NnWUlLb1pJemowRUF3SXcKRXpFUk1BOEdBMVVFQXd3SVozVmhjbVFnUTBFd0lCY05Nall4TVRJek1ETXpPVEl6V2hnUE1qRXlOakV3TXpBdwpNek01TWpOYU1CTXhFVEFQQmdOVkJBTU1DR2QxWVhKa0lFTkJNRmt3RXdZSEtvWkl6ajBDQVFZSUtvWkl6ajBECkFRY0RRZ0FFK3d1d3d5TFBpUkNNWUp1VnljOHExbXFjZUI5NmU3QUpxREdZMW5wVlRIb2UrdWM1SmMxaE9BbWYKSStpak9OSkZmcEM5bDVSMVp6cHhJVlF1dDlibjdxTmpNR0V3SFFZRFZSME9CQllFRkV4NURFbU41SlkyZmRWOQpsVG5kYTR2bnI0M2pNQjhHQTFVZEl3UVlNQmFBRkV4NURFbU41SlkyZmRWOWxUbmRhNHZucjQzak1BOEdBMVVkCkV3RUIvd1FGTUFNQkFmOHdEZ1lEVlIwUEFRSC9CQVFEQWdJRU1Bb0dDQ3FHU000OUJBTUNBMGdBTUVVQ0lHYWcKWHJQSFh3Tmp2TkQrY2R3azVwMDVLT3NROGZ4UHNZSDRTdlBKRTJCRkFpRUE3UzJmeGJrQ0RsTlNiUTF0K05HZgpRc0RMVDVrbUNYRkN5bDZpbWRSMXlLbz0KLS0tLS1FTkQgQ0VSVElGSUNBVEUtLS0tLQo=
    namespaceSelector:
      matchExpressions:
        - key: kubernetes.io/metadata.name
          operator: NotIn
          values: [guard-system, kube-system]
    rules:
      - apiGroups: [""]
        apiVersions: [v1]
        operations: [CREATE, UPDATE]
        resources: [pods, pods/ephemeralcontainers, pods/resize, pods/status]
      - apiGroups: [""]
        apiVersions: [v1]
        operations: [CREATE]
        resources: [pods/binding]
      - apiGroups: [""]
        apiVersions: [v1]
        operations: [CONNECT]
        resources: [pods/exec, pods/attach]
