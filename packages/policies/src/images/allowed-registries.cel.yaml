include: image.cel.yaml
variables:
  - name: denied
    expression: >-
      variables.repositories.transformList(i, repository,
        !variables.config.registries.exists(registry,
          repository.startsWith(registry + '/') || variables.shortNames[i] == registry + '/'),
        repository)
validations:
  - expression: variables.denied.size() == 0
    messageExpression: >-
      variables.denied[0].substring(0, variables.denied[0].size() - 1) +
      ' is not allowed: use an image from ' + variables.config.registries.join(', ')
