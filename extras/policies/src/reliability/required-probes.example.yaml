config:
  probes: [readinessProbe, livenessProbe]
note: |
  Many third-party containers, such as `kube-rbac-proxy` and `cert-manager-controller`, have no readiness probe, and
  `istio-proxy` only gets one when the Pod is created. List such containers in `ignoredContainers`.

  Init containers are exempt, including sidecars with `restartPolicy: Always`.
allowed:
  - apiVersion: v1
    kind: Pod
    metadata: { name: web }
    spec:
      containers:
        - name: web
          image: nginx:1.29
          readinessProbe: { httpGet: { port: 80 } }
          livenessProbe: { tcpSocket: { port: 80 } }
  - apiVersion: batch/v1
    kind: Job
    metadata: { name: backup }
    spec:
      template:
        spec: { restartPolicy: Never, containers: [{ name: backup, image: "busybox:1.37" }] }
denied:
  - apply:
      apiVersion: v1
      kind: Pod
      metadata: { name: web }
      spec:
        containers:
          - name: web
            image: nginx:1.29
            readinessProbe: { httpGet: { port: 80 } }
    message: "spec.containers[0].livenessProbe: the container web needs this probe"
