affects: [required-labels]
variables:
  - name: missing
    expression: >-
      variables.config.labels.filter(label,
        label in namespaceObject.metadata.?labels.orValue({}) && !(label in object.metadata.?labels.orValue({})))
patch: >-
  (has(object.metadata.labels) || variables.missing.size() == 0 ? []
    : [JSONPatch{op: 'add', path: '/metadata/labels', value: {}}]) +
  variables.missing.map(label, JSONPatch{
    op: 'add', path: '/metadata/labels/' + jsonpatch.escapeKey(label), value: namespaceObject.metadata.labels[label]})
