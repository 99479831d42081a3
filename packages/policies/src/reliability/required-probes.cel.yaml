variables:
  - name: denied
    expression: >-
      variables.objects[0].spec.containers.filter(c,
        !variables.config.ignoredContainers.exists(pattern, c.name.matches(variables.patterns[pattern])) &&
        !variables.config.probes.all(probe, probe in c))
validations:
  # Job Pods, identified by their restart policy, don't need probes.
  - expression: variables.objects[0].spec.restartPolicy != 'Always' || variables.denied.size() == 0
    messageExpression: "'the container ' + variables.denied[0].name + ' needs ' + variables.config.probes.join(', ')"
