include: image.cel.yaml
variables:
  - name: missing
    expression: >-
      variables.config.secrets.map(registry, string(registry)).sort()
      .filter(registry, (registry + '/') in variables.shortNames ||
        variables.repositories.exists(repository, repository.startsWith(registry + '/')))
      .map(registry, string(variables.config.secrets[registry])).distinct()
      .filter(name, !object.spec.?imagePullSecrets.orValue([]).exists(one, one.?name == optional.of(name)))
patch: >-
  (has(object.spec.imagePullSecrets) || variables.missing.size() == 0 ? []
    : [JSONPatch{op: 'add', path: '/spec/imagePullSecrets', value: []}]) +
  variables.missing.map(name, JSONPatch{op: 'add', path: '/spec/imagePullSecrets/-', value: {'name': name}})
