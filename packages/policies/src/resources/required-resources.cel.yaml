variables:
  # Pod-level resources count too. A request defaults to its limit, and 0 is treated as unset. If a Pod has Pod-level
  # limits, its Pod-level request is defaulted as soon as any container has a request.
  - name: missing
    expression: >-
      variables.objects.map(pod, ['requests', 'limits'].map(kind, variables.config[kind].map(name,
        [pod.spec.?initContainers.orValue([]) + pod.spec.containers].map(containers,
          [containers.filter(c, c.?resources[?kind][?name].or(c.?resources.?limits[?name]).orValue('0') == '0')]
          .map(without,
            pod.spec.?resources[?kind][?name].or(pod.spec.?resources.?limits[?name]).orValue('0') != '0' ||
            kind == 'requests' && name in ['cpu', 'memory'] && without.size() < containers.size() &&
              pod.spec.?resources.?limits.hasValue() && !pod.spec.resources.?requests[?name].hasValue()
            ? '' : without.map(c, 'the container ' + c.name + ' needs resources.' + kind + '.' + name).join(';')
          )[0])[0]).join(';')).join(';').split(';'))
  - name: denied
    expression: >-
      variables.missing[0].filter(message, message != '' && (variables.isNew || !(message in variables.missing[1])))
validations:
  - expression: variables.denied.size() == 0
    # The API server ignores messages longer than 5 KiB.
    messageExpression: variables.denied.join('; ').find('^.{0,1000}')
