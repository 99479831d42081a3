config:
  secrets: { registry.example.com: registry-credentials }
note: |
  Create the Secret in every namespace that uses the registry. The policy doesn't copy Secrets, because that would
  require permission to write any Secret. If it's missing, `kubectl describe pod` shows a
  `FailedToRetrieveImagePullSecret` event.

  If you also use [registry-mirror](registry-mirror.md), list it before this policy. It also rewrites debug containers,
  whose Pod may lack the secret.
allowed:
  - apiVersion: v1
    kind: Pod
    metadata: { name: cache }
    spec: { containers: [{ name: cache, image: "redis:8" }] }
changed:
  - apply:
      apiVersion: v1
      kind: Pod
      metadata: { name: web }
      spec: { containers: [{ name: web, image: "registry.example.com/web:1.2" }] }
    to:
      spec: { imagePullSecrets: [{ name: registry-credentials }] }
  - apply:
      apiVersion: v1
      kind: Pod
      metadata: { name: image-in-a-volume }
      spec:
        containers: [{ name: web, image: "nginx:1.29" }]
        volumes: [{ name: data, image: { reference: "registry.example.com/data:1" } }]
    to:
      spec: { imagePullSecrets: [{ name: registry-credentials }] }
