since: "1.31"
variables:
  # Services that predate the policy keep their addresses.
  - name: denied
    expression: >-
      object.spec.?externalIPs.orValue([]).map(address, string(address)).filter(address,
        (variables.isNew || !(address in oldObject.spec.?externalIPs.orValue([]))) &&
        !(isIP(address) && variables.config.allowed.exists(allowed,
          isCIDR(allowed) ? cidr(allowed).containsIP(address) : ip(string(allowed)) == ip(address))))
validations:
  - expression: variables.denied.size() == 0
    messageExpression: "variables.denied[0] + ' is not allowed: use a Service of type LoadBalancer, or an Ingress'"
