include: image.cel.yaml
variables:
  - name: denied
    expression: >-
      variables.newImages.filter(image, !image.matches('@|^sha256:') &&
        (!image.matches(':[^/]*$') || image.matches('^([^/]*/)?[^:]*:latest(:|$)')))
validations:
  - expression: variables.denied.size() == 0
    messageExpression: "variables.denied[0] + ' has no version: use a tag other than latest, or a digest'"
