variables:
  - name: replicas
    expression: >-
      variables.objects.map(workload,
        workload.?spec[?(request.kind.kind == 'HorizontalPodAutoscaler' ? 'maxReplicas' : 'replicas')].orValue(0))
  - name: surges
    expression: >-
      variables.objects.map(workload, string(workload.?spec.?strategy.?rollingUpdate.?maxSurge.orValue(dyn(0))))
  - name: surgeValues
    expression: variables.surges.map(surge, double(surge.replace('%', '')))
validations:
  - expression: >-
      variables.replicas[0] <= variables.config.maxReplicas ||
      !variables.isNew && variables.replicas[0] <= variables.replicas[1]
    messageExpression: "'at most ' + string(variables.config.maxReplicas) + ' replicas are allowed'"
  - expression: >-
      variables.surgeValues[0] <= (variables.surges[0].endsWith('%') ? 100.0 : double(variables.config.maxReplicas)) ||
      !variables.isNew && variables.surges[0].endsWith('%') == variables.surges[1].endsWith('%') &&
      variables.surgeValues[0] <= variables.surgeValues[1]
    messageExpression: "'maxSurge must be at most ' + string(variables.config.maxReplicas) + ' or 100%'"
