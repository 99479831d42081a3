config:
  allowed: [192.0.2.10]
note: |
  Users with permission to update `services/status` can intercept traffic in the same way by setting a load balancer
  address. The `edit` and `admin` ClusterRoles don't grant this permission.

  Some load balancers, such as kube-vip, also accept arbitrary addresses from `spec.loadBalancerIP` or an annotation.
  Use [load-balancer-classes](load-balancer-classes.md) to block them.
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
