# Objects for the comparison of plugins with their CEL, in addition to the examples of all policies.
images:
  - nginx
  - nginx:latest
  - nginx:latest@sha256:aaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaa
  - sha256:aaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaa
  - index.docker.io/nginx:1
  - docker.io/bitnami/redis:8
  - localhost/web:1
  - Registry/web:1
  - registry.example.com:5000/shop/web
  - registry.example.com:5000/shopping:1
  - registry.example.com.evil.test/web:1
  - quay.io/hub/web:1
  - docker.io/nginx/ingress:1
  - docker.io/library/nginx/web:1
  - Registry-1.Docker.io.:0443/nginx:1
  - registry.hub.docker.com/bitnami/redis
  - REGISTRY.example.com:05000/shop/web:1
  - registry.example.com:443/web:1
  - ba2a85c9cd9a
pods:
  - initContainers: [{ name: init, image: "quay.io/init", resources: { requests: { memory: 1Gi } } }]
    containers: [{ name: web, image: "registry.example.com/web:1" }]
  - containers: [{ name: web, image: "registry.example.com/web:1" }]
    imagePullSecrets: [{ name: hub }]
    volumes: [{ name: files, image: { reference: "bitnami/files" } }]
  - containers:
      - name: web
        image: "nginx:1"
        resources: { requests: { cpu: 300m, memory: 100Mi }, limits: { cpu: 900m, memory: 150Mi } }
      - name: proxy
        image: "nginx:1"
        resources: { limits: { cpu: "1", memory: 1Gi } }
        lifecycle: { preStop: { exec: { command: [sh, -c, "sleep 1m; sleep 5"] } } }
  - containers: [{ name: web, image: "nginx:1", resources: { limits: { cpu: "0", memory: "0" } } }]
services:
  - { externalIPs: ["2001:db8::1"] }
  - { externalIPs: [192.0.2.99] }
  - { type: LoadBalancer, allocateLoadBalancerNodePorts: false, loadBalancerClass: example.org/a }
  - { type: LoadBalancer, loadBalancerClass: example-org/a }
