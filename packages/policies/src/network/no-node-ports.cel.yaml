variables:
  - name: hasNodePorts
    expression: >-
      variables.objects.map(one, one.spec.type == 'NodePort' ||
        one.spec.type == 'LoadBalancer' && !variables.config.allowLoadBalancers &&
        (one.spec.?allocateLoadBalancerNodePorts.orValue(true) ||
          one.spec.?ports.orValue([]).exists(port, has(port.nodePort))))
validations:
  # Services that are older than the policy can still change.
  - expression: "!variables.hasNodePorts[0] || !variables.isNew && variables.hasNodePorts[1]"
    messageExpression: >-
      object.spec.type == 'NodePort' ? 'NodePort is not allowed: use ClusterIP with an Ingress'
      : 'allocateLoadBalancerNodePorts must be false, and no port can have a nodePort'
