config:
  mirrors: { docker.io: mirror.example.com/docker }
otherConfigs:
  - { mirrors: { docker.io/nginx: mirror.example.com/web, docker.io/library: quay.io/hub } }
  - { mirrors: { docker.io: quay.io/hub, docker.io/library: mirror.example.com, registry.example.com: quay.io/own } }
note: >
  [allowed-registries](allowed-registries.md) reviews the changed image. If you use both policies, also allow the
  mirror. If users must use the mirror, allow only the mirror: this policy cannot know all names of a registry, such
  as its IP address.
allowed:
  - apiVersion: v1
    kind: Pod
    metadata: { name: istio-gateway }
    spec: { containers: [{ name: istio-proxy, image: auto }] }
changed:
  - apply:
      apiVersion: v1
      kind: Pod
      metadata: { name: web }
      spec: { containers: [{ name: web, image: "nginx:1.29" }] }
    to:
      spec: { containers: [{ image: "mirror.example.com/docker/library/nginx:1.29" }] }
  - apply:
      apiVersion: v1
      kind: Pod
      metadata: { name: image-on-the-node }
      spec: { containers: [{ name: web, image: "sha256:4bc60a1e" }] }
    to:
      spec: { containers: [{ image: "sha256:4bc60a1e" }] }
