include: image.cel.yaml
variables:
  - name: denied
    expression: >-
      variables.repositories.filter(repository,
        !variables.config.registries.exists(registry, repository.startsWith(registry + '/')))
validations:
  - expression: variables.denied.size() == 0
    messageExpression: >-
      variables.denied[0].substring(0, variables.denied[0].size() - 1) +
      ' is not allowed: use an image from ' + variables.config.registries.join(', ')
