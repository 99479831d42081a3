include: image.cel.yaml
variables:
  # Istio may replace the `auto` placeholder image later.
  - name: missing
    expression: >-
      variables.config.secrets.map(registry, string(registry)).sort()
      .filter(registry, variables.newImages.exists(i, image, image != 'auto' &&
        (variables.shortNames[i] == registry + '/' || variables.repositories[i].startsWith(registry + '/'))))
      .map(registry, string(variables.config.secrets[registry])).distinct()
      .filter(name, !object.spec.?imagePullSecrets.orValue([]).exists(secret, secret.?name == optional.of(name)))
patch: >-
  (has(object.spec.imagePullSecrets) || variables.missing.size() == 0 ? []
    : [JSONPatch{op: 'add', path: '/spec/imagePullSecrets', value: []}]) +
  variables.missing.map(name, JSONPatch{op: 'add', path: '/spec/imagePullSecrets/-', value: {'name': name}})
