matchConditions:
  # Job Pods, identified by their restart policy, don't serve traffic. Some Pods must terminate immediately.
  - name: serves-requests
    expression: object.spec.restartPolicy == 'Always' && object.spec.terminationGracePeriodSeconds != 0
  - name: needs-sleep
    expression: object.spec.containers.exists(c, !c.?lifecycle.?preStop.hasValue())
variables:
  # How long each hook sleeps, in seconds, including commands such as `sleep 1m`.
  - name: sleeps
    expression: >-
      (object.spec.?initContainers.orValue([]) + object.spec.containers).map(c,
        int(c.?lifecycle.?preStop.?sleep.?seconds.orValue(
          c.?lifecycle.?preStop.?exec.?command.orValue([]).map(word, string(word)).join(' ')
          .findAll(r'\bsleep +[0-9]+[smh]?')
          .map(sleep, int(sleep.find('[0-9]+')) *
            (sleep.endsWith('h') ? 3600 : sleep.endsWith('m') ? 60 : 1)).sum())))
patch: >-
  object.spec.containers.transformList(i, c, !has(c.lifecycle),
    JSONPatch{op: 'add', path: '/spec/containers/' + string(i) + '/lifecycle', value: {}}) +
  object.spec.containers.transformList(i, c, !c.?lifecycle.?preStop.hasValue(), JSONPatch{
    op: 'add', path: '/spec/containers/' + string(i) + '/lifecycle/preStop',
    value: {'sleep': {'seconds': variables.config.sleepSeconds}}}) +
  (has(object.metadata.annotations) ? [] : [JSONPatch{op: 'add', path: '/metadata/annotations', value: {}}]) +
  ('gatewright.dev/graceful-shutdown' in object.metadata.?annotations.orValue({}) ? [] : [
    JSONPatch{op: 'add', path: '/metadata/annotations/gatewright.dev~1graceful-shutdown',
      value: string(variables.config.sleepSeconds) + 's'},
    JSONPatch{op: 'add', path: '/spec/terminationGracePeriodSeconds',
      value: (variables.sleeps + [int(object.spec.terminationGracePeriodSeconds)]).max() +
        int(variables.config.sleepSeconds)}])
