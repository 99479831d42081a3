config:
  classes: [example.com/internal]
note: |
  The policy doesn't check annotations. With some classes, an annotation can make an internal load balancer public.
allowed:
  - apiVersion: v1
    kind: Service
    metadata: { name: web }
    spec:
      type: LoadBalancer
      loadBalancerClass: example.com/internal
      selector: { app: web }
      ports: [{ port: 80 }]
denied:
  - apply:
      apiVersion: v1
      kind: Service
      metadata: { name: web }
      spec:
        type: LoadBalancer
        loadBalancerClass: example.com/public
        selector: { app: web }
        ports: [{ port: 80 }]
    message: "spec.loadBalancerClass: example.com/public is not allowed: use example.com/internal"
