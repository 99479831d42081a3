variables:
  - name: hasNodePorts
    expression: >-
      variables.objects.map(service, service.spec.type == 'NodePort' ||
        service.spec.type == 'LoadBalancer' && !variables.config.allowLoadBalancers &&
        (service.spec.?allocateLoadBalancerNodePorts.orValue(true) ||
          service.spec.?ports.orValue([]).exists(port, has(port.nodePort))))
validations:
  # Services that predate the policy can still be updated.
  - expression: "!variables.hasNodePorts[0] || !variables.isNew && variables.hasNodePorts[1]"
    messageExpression: >-
      object.spec.type == 'NodePort' ? 'NodePort is not allowed: use ClusterIP with an Ingress'
      : 'allocateLoadBalancerNodePorts must be false, and no port can have a nodePort'
