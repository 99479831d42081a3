note: |
  The policy doesn't change Pods that belong to a Job.
changed:
  - apply:
      apiVersion: v1
      kind: Pod
      metadata: { name: web, labels: { app: example } }
      spec: { containers: [{ name: web, image: "nginx:1.29" }] }
    to:
      spec:
        topologySpreadConstraints:
          - maxSkew: 1
            topologyKey: topology.kubernetes.io/zone
            whenUnsatisfiable: ScheduleAnyway
            labelSelector: { matchLabels: { app: example } }
          - maxSkew: 1
            topologyKey: kubernetes.io/hostname
            whenUnsatisfiable: ScheduleAnyway
            labelSelector: { matchLabels: { app: example } }
