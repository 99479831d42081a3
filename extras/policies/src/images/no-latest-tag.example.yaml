allowed:
  - apiVersion: v1
    kind: Pod
    metadata: { name: web }
    spec: { containers: [{ name: web, image: "nginx:1.29" }] }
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
      metadata: { name: web }
      spec: { containers: [{ name: web, image: nginx }] }
    message: "spec.containers[0].image: nginx has no version: use a tag other than latest, or a digest"
