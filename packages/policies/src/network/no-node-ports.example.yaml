otherConfigs:
  - { allowLoadBalancers: false }
note: >
  A Service of type LoadBalancer also opens ports on the nodes, even if no load balancer is created for it. To limit this
  type, use [load-balancer-classes](load-balancer-classes.md). With `externalTrafficPolicy: Local`, load balancers always have
  a port for health checks.
allowed:
  - apiVersion: v1
    kind: Service
    metadata: { name: web }
    spec: { type: LoadBalancer, selector: { app: web }, ports: [{ port: 80 }] }
denied:
  - apply:
      apiVersion: v1
      kind: Service
      metadata: { name: web }
      spec: { type: NodePort, selector: { app: web }, ports: [{ port: 80 }] }
    message: "spec.type: NodePort is not allowed: use ClusterIP with an Ingress"
