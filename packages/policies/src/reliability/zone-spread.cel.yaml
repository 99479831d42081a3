matchConditions:
  # Job Pods, identified by their restart policy, often exchange a lot of data with each other.
  - name: is-no-job
    expression: object.spec.restartPolicy == 'Always'
  - name: has-no-constraints
    expression: has(object.metadata.labels) && object.spec.?topologySpreadConstraints.orValue([]).size() == 0
variables:
  # StatefulSets and many operators add labels with the Pod's index and name.
  - name: labels
    expression: >-
      object.metadata.labels.transformMap(key, value,
        key != 'apps.kubernetes.io/pod-index' && object.metadata.?name != optional.of(value), value)
# Setting any constraint disables the scheduler's default constraints, which also spread Pods across nodes.
patch: >-
  variables.labels.size() == 0 ? [] : [JSONPatch{
    op: 'add',
    path: '/spec/topologySpreadConstraints',
    value: ['topology.kubernetes.io/zone', 'kubernetes.io/hostname'].map(topologyKey, {
      'maxSkew': dyn(1),
      'topologyKey': dyn(topologyKey),
      'whenUnsatisfiable': dyn('ScheduleAnyway'),
      'labelSelector': dyn({'matchLabels': variables.labels})
    })
  }]
