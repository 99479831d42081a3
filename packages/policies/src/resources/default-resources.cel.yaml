affects: [required-resources, limit-request-ratio]
matchConditions:
  # These Pods set Pod-level resources.
  - name: no-shared-resources
    expression: "!has(object.spec.resources)"
variables:
  # The requests and limits. An exact name takes precedence over patterns, and `b*` over `*`.
  - name: defaults
    expression: >-
      ['requests', 'limits'].map(kind, [variables.config.namespaces.map(pattern, string(pattern)).filter(pattern,
        request.namespace.matches(variables.patterns[pattern]) && kind in variables.config.namespaces[pattern])]
      .map(found, found.size() == 0 ? dyn({}) :
        variables.config.namespaces[request.namespace in found ? request.namespace : found.max()][kind])[0])
# A limit must not be lower than the request.
patch: >-
  ['initContainers', 'containers'].map(key, object.spec[?key].orValue([]).transformList(i, c,
    ['requests', 'limits'].transformList(k, kind,
      ['/spec/' + key + '/' + string(i) + '/resources/' + kind].map(path,
        (kind in c.resources ? [] : [JSONPatch{op: 'add', path: path, value: {}}]) +
        variables.defaults[k].filter(name, !c.resources[?kind][?name].hasValue()).map(name, JSONPatch{
          op: 'add', path: path + '/' + jsonpatch.escapeKey(name),
          value: [c.resources.?requests[?name].or(variables.defaults[0][?name]).orValue('0')].map(requested,
            quantity(requested).isGreaterThan(quantity(variables.defaults[k][name]))
              ? requested : variables.defaults[k][name])[0]
        }))[0]).flatten()).flatten()).flatten()
