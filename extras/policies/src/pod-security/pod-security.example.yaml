config:
  level: restricted
note: |
  Network plugins, storage drivers and monitoring agents need host access, which this policy doesn't allow at any level.
  [Exclude their namespaces](../../../docs/registration.md#exclude-a-namespace).

  **The policy can't know the fields of a Kubernetes release after 1.38**, so it allows them until you upgrade
  Gatewright. Kubernetes' own Pod Security admission does know them, because it's part of the API server.
allowed:
  - apiVersion: v1
    kind: Pod
    metadata: { name: web }
    spec:
      securityContext: { runAsNonRoot: true, seccompProfile: { type: RuntimeDefault } }
      containers:
        - name: web
          image: nginx:1.29
          securityContext: { allowPrivilegeEscalation: false, capabilities: { drop: [ALL] } }
denied:
  - apply:
      apiVersion: v1
      kind: Pod
      metadata: { name: web }
      spec:
        securityContext: { seccompProfile: { type: RuntimeDefault } }
        containers:
          - name: web
            image: nginx:1.29
            securityContext: { allowPrivilegeEscalation: false, capabilities: { drop: [ALL] } }
    message: 'spec.containers[0].securityContext.runAsNonRoot: Pod Security "restricted" requires true, here or in the Pod''s securityContext'
alternative: |
  Kubernetes' own Pod Security admission enforces the same standards without a webhook. Enable it with a label:

  ```sh
  kubectl label namespace shop pod-security.kubernetes.io/enforce=restricted
  ```

  This policy denies the same Pods, and adds:

  - [exceptions](../../../docs/configuration.md#policy-exceptions) for individual workloads, with a reason and an expiry date
  - a message for each denied field
  - the option to deny a Deployment when it is applied, where Pod Security admission only warns

  There are two other differences:

  - The label sets the level per namespace, while this policy uses one level for the whole webhook. For a second
    level, add a webhook with a [`namespaceSelector`](../../../docs/configuration.md#configuration-reference).
  - With `latest`, the API server applies the standards of its own version.
