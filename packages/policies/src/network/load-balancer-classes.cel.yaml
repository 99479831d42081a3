matchConditions:
  # A load balancer's class is immutable.
  - name: is-new-load-balancer
    expression: >-
      object.spec.type == 'LoadBalancer' && (oldObject == null || oldObject.spec.type != 'LoadBalancer')
validations:
  - expression: >-
      !has(object.spec.loadBalancerClass) ? variables.config.allowDefault == true :
      variables.config.classes.exists(pattern, object.spec.loadBalancerClass.matches(variables.patterns[pattern]))
    messageExpression: >-
      object.spec.?loadBalancerClass.orValue('a Service without a class') + ' is not allowed: use ' +
      (variables.config.classes.size() == 0 ? 'another type of Service' : variables.config.classes.join(', '))
