since: "1.31"
variables:
  # Services that are older than the policy keep their addresses.
  - name: denied
    expression: >-
      object.spec.?externalIPs.orValue([]).map(one, string(one)).filter(address,
        (variables.isNew || !(address in oldObject.spec.?externalIPs.orValue([]))) &&
        !(isIP(address) && variables.config.allowed.exists(one,
          isCIDR(one) ? cidr(one).containsIP(address) : ip(string(one)) == ip(address))))
validations:
  - expression: variables.denied.size() == 0
    messageExpression: "variables.denied[0] + ' is not allowed: use a Service of type LoadBalancer, or an Ingress'"
