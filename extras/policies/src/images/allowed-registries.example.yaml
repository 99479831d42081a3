config:
  registries: [registry.example.com, docker.io/library]
existing:
  - apiVersion: apps/v1
    kind: Deployment
    metadata: { name: old }
    spec:
      replicas: 1
      selector: { matchLabels: { app: old } }
      template:
        metadata: { labels: { app: old } }
        spec: { containers: [{ name: old, image: "bitnami/redis:8" }] }
allowed:
  - apiVersion: apps/v1
    kind: Deployment
    metadata: { name: old }
    spec:
      replicas: 2
      selector: { matchLabels: { app: old } }
      template:
        metadata: { labels: { app: old } }
        spec: { containers: [{ name: old, image: "bitnami/redis:8" }] }
  - apiVersion: v1
    kind: Pod
    metadata: { name: web }
    spec: { containers: [{ name: web, image: "nginx:1.29" }, { name: cache, image: docker.io/redis }] }
  - apiVersion: apps/v1
    kind: Deployment
    metadata: { name: istio-gateway }
    spec:
      selector: { matchLabels: { app: gateway } }
      template:
        metadata: { labels: { app: gateway } }
        spec: { containers: [{ name: istio-proxy, image: auto }] }
denied:
  - apply:
      apiVersion: v1
      kind: Pod
      metadata: { name: cache }
      spec: { containers: [{ name: cache, image: "bitnami/redis:8" }] }
    message: "spec.containers[0].image: docker.io/bitnami/redis is not allowed: use an image from registry.example.com, docker.io/library"
  - apply:
      apiVersion: v1
      kind: Pod
      metadata: { name: image-on-the-node }
      spec: { containers: [{ name: web, image: "sha256:4bc60a1e" }] }
    message: "spec.containers[0].image: sha256:4bc60a1e is not allowed: use an image from registry.example.com, docker.io/library"
note: |
  **CRI-O can pull a short name such as `nginx` from another registry than `docker.io`**, depending on the aliases and
  `unqualified-search-registries` in the node's `registries.conf`. To prevent that, let
  [registry-mirror](registry-mirror.md) rewrite the images of `docker.io`.
