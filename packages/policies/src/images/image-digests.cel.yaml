include: image.cel.yaml
variables:
  - name: denied
    expression: variables.newImages.filter(image, !image.matches('@|^sha256:'))
validations:
  - expression: variables.denied.size() == 0
    messageExpression: "variables.denied[0] + ' has no digest: use ' + variables.denied[0] + '@sha256:…'"
