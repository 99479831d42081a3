reviewsStatus: true
matchConditions:
  # Kubernetes creates these objects in every namespace, without labels.
  - name: not-of-kubernetes
    expression: >-
      !(request.kind.kind + ' ' + object.metadata.?name.orValue('') in
        ['ConfigMap kube-root-ca.crt', 'ServiceAccount default'])
variables:
  - name: labels
    expression: variables.objects.map(item, item.?metadata.?labels.orValue({}))
  # Objects that predate the policy can still be updated.
  - name: denied
    expression: >-
      variables.config.labels.filter(label,
        (variables.isNew || variables.labels[0][?label] != variables.labels[1][?label]) &&
        !(label in variables.labels[0] && variables.config.labels[label].exists(pattern,
          variables.labels[0][label] == '' ? pattern == ''
          : variables.labels[0][label].matches(variables.patterns[pattern]))))
validations:
  - expression: variables.denied.size() == 0
    messageExpression: >-
      variables.denied.map(label, 'the label ' + label + ' is missing or not allowed: set ' +
        ('*' in variables.config.labels[label] ? 'any value' : variables.config.labels[label].join(' or '))).join('; ')
