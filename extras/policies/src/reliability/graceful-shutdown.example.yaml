config:
  sleepSeconds: 10
note: |
  The policy adds a `preStop` hook with a `sleep` action, which requires Kubernetes 1.30 or later. It also extends the
  termination grace period and annotates the Pod with `gatewright.dev/graceful-shutdown`.

  Containers that already have a `preStop` hook keep it. If that hook sleeps for longer than the original grace period,
  the extended grace period covers it too.
changed:
  - apply:
      apiVersion: v1
      kind: Pod
      metadata: { name: web }
      spec: { containers: [{ name: web, image: "nginx:1.29" }] }
    to:
      spec:
        terminationGracePeriodSeconds: 40
        containers: [{ name: web, lifecycle: { preStop: { sleep: { seconds: 10 } } } }]
