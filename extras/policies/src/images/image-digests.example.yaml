note: |
  Most Helm charts have a value for the digest, such as `image.digest`. For other manifests, add it with kustomize:

  ```yaml
  images: [{ name: nginx, digest: "sha256:…" }]
  ```

  To look up an image's digest, run `docker buildx imagetools inspect nginx:1.29`.
allowed:
  - apiVersion: v1
    kind: Pod
    metadata: { name: web }
    spec:
      containers:
        - name: web
          image: nginx:1.29@sha256:8adbdcb969e2676478ee2c7ad333956f0c8e0e4c5a7463f4611d7a2e7a7ff5dc
  - apiVersion: apps/v1
    kind: Deployment
    metadata: { name: istio-gateway }
    spec:
      selector: { matchLabels: { app: gateway } }
      template:
        metadata: { labels: { app: gateway } }
        spec: { containers: [{ name: istio-proxy, image: auto }] }
  - apiVersion: v1
    kind: Pod
    metadata: { name: image-on-the-node }
    spec: { containers: [{ name: web, image: "sha256:4bc60a1e" }] }
denied:
  - apply:
      apiVersion: v1
      kind: Pod
      metadata: { name: web }
      spec: { containers: [{ name: web, image: "nginx:1.29" }] }
    message: "spec.containers[0].image: nginx:1.29 has no digest: use nginx:1.29@sha256:…"
