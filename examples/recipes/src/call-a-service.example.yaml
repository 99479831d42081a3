# Browsers and Node refuse to call port 1, so this example shows a scanner that is down.
config: { url: "http://127.0.0.1:1" }
allowed:
  - apiVersion: v1
    kind: Pod
    metadata: { name: web }
    spec:
      containers: [{ name: web, image: "nginx:1.29" }]
