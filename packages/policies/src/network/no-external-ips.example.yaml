config:
  allowed: [192.0.2.10]
otherConfigs:
  - {}
  - { allowed: [192.0.2.5/24, "2001:db8::/32"] }
  - { allowed: ["::/0"] }
note: >
  Users who may change `services/status` can do the same with the address of a load balancer. The ClusterRoles `edit` and
  `admin` do not allow this.


  Some load balancers, such as kube-vip, also take any address from `spec.loadBalancerIP` or an annotation. Do not allow
  their class in [load-balancer-classes](load-balancer-classes.md).
allowed:
  - apiVersion: v1
    kind: Service
    metadata: { name: web }
    spec: { externalIPs: [192.0.2.10], selector: { app: web }, ports: [{ port: 80 }] }
denied:
  - apply:
      apiVersion: v1
      kind: Service
      metadata: { name: dns }
      spec: { externalIPs: [8.8.8.8], selector: { app: dns }, ports: [{ port: 53, protocol: UDP }] }
    message: "spec.externalIPs[0]: 8.8.8.8 is not allowed: use a Service of type LoadBalancer, or an Ingress"
