denied:
  - apply:
      apiVersion: v1
      kind: Pod
      metadata: { name: web }
      spec:
        securityContext: { runAsNonRoot: true, runAsUser: 0 }
        containers: [{ name: web, image: "nginx:1.29" }]
    message: spec.securityContext.runAsUser
changed:
  - apply:
      apiVersion: v1
      kind: Pod
      metadata: { name: web }
      spec: { containers: [{ name: web, image: "nginx:1.29" }] }
    to:
      spec: { securityContext: { runAsNonRoot: true, runAsUser: 1234 } }
allowed:
  - apiVersion: v1
    kind: Pod
    metadata: { name: web }
    spec:
      securityContext: { runAsNonRoot: true, runAsUser: 10001 }
      containers: [{ name: web, image: "nginx:1.29" }]
