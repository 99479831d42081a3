variables:
  - name: replicas
    expression: >-
      variables.objects.map(one,
        one.?spec[?(request.kind.kind == 'HorizontalPodAutoscaler' ? 'maxReplicas' : 'replicas')].orValue(0))
validations:
  - expression: >-
      variables.replicas[0] <= variables.config.maxReplicas ||
      !variables.isNew && variables.replicas[0] <= variables.replicas[1]
    messageExpression: "'at most ' + string(variables.config.maxReplicas) + ' replicas are allowed'"
