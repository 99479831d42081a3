variables:
  # Pod-level limits count too. A request defaults to its limit, and a limit of 0 means unlimited.
  # Ratios such as 0.9 / 0.3 are subject to floating-point rounding.
  - name: exceeded
    expression: >-
      variables.objects.map(pod, variables.config.maxLimitRequestRatio.map(name,
        (pod.spec.?resources.?limits[?name].hasValue() ? [pod.spec]
          : pod.spec.?initContainers.orValue([]) + pod.spec.containers)
        .filter(c, c.?resources.?limits[?name].orValue('0') == '0' ||
          quantity(c.resources.limits[name]).asApproximateFloat() >=
            (double(variables.config.maxLimitRequestRatio[name]) + 0.0005) *
            quantity(c.resources.?requests[?name].orValue(c.resources.limits[name])).asApproximateFloat())
        .map(c, 'the ' + name + ' limit of ' + c.?name.orValue('the Pod') + ' must be at most ' +
          string(variables.config.maxLimitRequestRatio[name]) + ' times the request')
        .join(';')).join(';').split(';'))
  - name: denied
    expression: >-
      variables.exceeded[0].filter(message, message != '' && (variables.isNew || !(message in variables.exceeded[1])))
validations:
  - expression: variables.denied.size() == 0
    # The API server ignores messages longer than 5 KiB.
    messageExpression: variables.denied.join('; ').find('^.{0,1000}')
