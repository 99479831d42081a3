matchConditions:
  - name: in-default
    expression: request.namespace == 'default'
  - name: not-ignored
    expression: "!(request.resource.resource in ['events', 'leases', 'localsubjectaccessreviews'])"
  - name: not-by-kubernetes
    expression: >-
      !request.userInfo.username.matches(
        '^system:(apiserver|kube-controller-manager|kube-scheduler|node:.+|serviceaccount:kube-system:.+)$')
  # Objects that predate the policy still need their Pods, certificates and the like.
  - name: without-owner
    expression: object.metadata.?ownerReferences.orValue([]).size() == 0
  # Helm creates a new Secret when it upgrades an existing release.
  - name: not-by-helm-upgrade
    expression: >-
      request.kind.kind != 'Secret' ||
      !object.metadata.?name.orValue('').matches('^sh[.]helm[.]release[.]v1[.].+[.]v([2-9]|[1-9][0-9]+)$')
validations:
  - expression: "false"
    message: "objects are not allowed in the default namespace: set another metadata.namespace, or use --namespace"
