note: >
  Objects of Kubernetes itself are allowed, and objects with an owner, such as the Pods of an older Deployment. Helm can
  upgrade older releases. Users can write any owner into an object, so the policy prevents only mistakes.
webhook:
  namespaceSelector: { matchLabels: { kubernetes.io/metadata.name: default } }
existing:
  - apiVersion: v1
    kind: Namespace
    metadata: { name: default }
allowed:
  - apiVersion: v1
    kind: ConfigMap
    metadata: { name: settings }
  - apiVersion: v1
    kind: Secret
    metadata: { name: sh.helm.release.v1.web.v2, namespace: default }
    type: helm.sh/release.v1
denied:
  - apply:
      apiVersion: v1
      kind: Pod
      metadata: { name: web, namespace: default }
      spec: { containers: [{ name: web, image: "nginx:1.29" }] }
    message: "objects are not allowed in the default namespace: set another metadata.namespace, or use --namespace"
