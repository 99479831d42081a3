config:
  sleepSeconds: 10
otherConfigs:
  - {}
note: >
  The API server needs version 1.30 or newer, which has the field `sleep`.


  Containers with a `preStop` hook keep it. If such a hook sleeps for longer than the grace period, the new grace period is
  also longer than this sleep. The annotation `gatewright.dev/graceful-shutdown` marks changed Pods.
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
