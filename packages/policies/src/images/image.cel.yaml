# Variables shared by all image policies. They mirror the functions in image.ts.
variables:
  - name: containers
    expression: >-
      variables.objects.map(pod, pod.spec.?initContainers.orValue([]) +
        pod.spec.containers + pod.spec.?ephemeralContainers.orValue([]))
  # Pods that predate the policy can still have labels added and finalizers removed.
  # Istio replaces a template's `auto` placeholder image when the Pod is created.
  - name: newImages
    expression: >-
      (variables.containers[0].filter(c, variables.isNew ||
        !variables.containers[1].exists(old, old.name == c.name && old.?image == c.?image))
        .map(c, string(c.?image.orValue(''))) +
      variables.objects[0].spec.?volumes.orValue([]).filter(v, variables.isNew)
        .map(v, string(v.?image.?reference.orValue(''))))
      .filter(image, image != '' && (image != 'auto' || request.kind.kind == 'Pod'))
  # `nginx` is the same as `docker.io/library/nginx`, and `Quay.io.:443` as `quay.io`. But `sha256:…` and hexadecimal
  # names are image IDs on the node.
  - name: fullNames
    expression: >-
      variables.newImages
      .map(image, image.matches('^sha256:|^[a-f0-9]+$|^(localhost|[^/@]*[.:A-Z][^/@]*)/') ? image : 'docker.io/' + image)
      .map(image, !image.matches(r'^[\w-]+([.][\w-]+)+[.]?(:0*[1-9]\d*)?/') ? image :
        image.find('^[^:/]*[^:/.]').lowerAscii() +
        (image.matches('^[^:/]*(:0*443)?/') ? '' : ':' + image.find('^[^/]*').find('[1-9][0-9]*$')) +
        image.substring(image.indexOf('/')))
      .map(image, image.matches('^((index|registry-1|registry)[.]docker[.]io|registry[.]hub[.]docker[.]com)/')
        ? 'docker.io' + image.substring(image.indexOf('/')) : image)
      .map(image, image.matches('^docker[.]io/[^/@]*(@|$)') ? 'docker.io/library/' + image.substring(10) : image)
  - name: repositories
    expression: >-
      variables.fullNames.map(image, (image.matches('^sha256:|^[a-f0-9]+$') ? image : image.find('^[^/]*/[^:@]*')) + '/')
  # The configuration can also refer to `docker.io/library/nginx` as `docker.io/nginx`.
  - name: shortNames
    expression: >-
      variables.repositories.map(repository,
        repository.matches('^docker[.]io/library/[^/]*/$') ? 'docker.io/' + repository.substring(18) : repository)
