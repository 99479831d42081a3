include: image.cel.yaml
affects: [allowed-registries]
variables:
  # For each new image: the registries that contain it, unless it is in a mirror already.
  - name: registries
    expression: >-
      variables.repositories.transformList(i, repository, variables.config.mirrors.map(key, string(key)).filter(registry,
        (repository.startsWith(registry + '/') || variables.shortNames[i] == registry + '/') &&
        !variables.config.mirrors.exists(key, repository.startsWith(variables.config.mirrors[key] + '/'))))
  # The keys that name the whole repository: the full name first, and then the short name.
  - name: exact
    expression: >-
      variables.registries.transformList(i, found, [variables.repositories[i], variables.shortNames[i]]
        .map(name, name.substring(0, name.size() - 1)).filter(name, name in found))
  - name: mirrored
    expression: >-
      variables.registries.transformList(i, found, found.size() == 0 ? '' : variables.exact[i].size() > 0
        ? variables.config.mirrors[variables.exact[i][0]] +
          variables.fullNames[i].substring(variables.repositories[i].size() - 1)
        : variables.config.mirrors[found.max()] + variables.fullNames[i].substring(found.max().size()))
  - name: fields
    expression: >-
      ['initContainers', 'containers', 'ephemeralContainers'].map(key,
        object.spec[?key].orValue([]).transformList(i, c,
          variables.isNew || !variables.containers[1].exists(old, old.name == c.name && old.?image == c.?image),
          {'path': '/spec/' + key + '/' + string(i) + '/image', 'image': string(c.?image.orValue(''))})).flatten() +
      object.spec.?volumes.orValue([]).transformList(i, v, variables.isNew,
        {'path': '/spec/volumes/' + string(i) + '/image/reference', 'image': string(v.?image.?reference.orValue(''))})
# Istio may replace the `auto` placeholder image later.
patch: >-
  variables.fields.filter(field, field.image != 'auto' &&
    field.image in variables.newImages && variables.mirrored[variables.newImages.indexOf(field.image)] != '')
  .map(field, JSONPatch{
    op: 'replace', path: field.path, value: variables.mirrored[variables.newImages.indexOf(field.image)]})
