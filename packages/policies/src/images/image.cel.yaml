# The variables of all policies for images, like the functions in image.ts.
variables:
  - name: containers
    expression: >-
      variables.objects.map(pod, pod.spec.?initContainers.orValue([]) +
        pod.spec.containers + pod.spec.?ephemeralContainers.orValue([]))
  # Pods that are older than the policy can still get labels and lose finalizers. Istio replaces the image `auto`.
  - name: newImages
    expression: >-
      (variables.containers[0].filter(c, variables.isNew ||
        !variables.containers[1].exists(old, old.name == c.name && old.?image == c.?image))
        .map(c, string(c.?image.orValue(''))) +
      variables.objects[0].spec.?volumes.orValue([]).filter(v, variables.isNew)
        .map(v, string(v.?image.?reference.orValue(''))))
      .filter(image, !(image in ['', 'auto']))
  # `nginx` is the same as `docker.io/library/nginx`. But `sha256:…` is the id of an image on the node.
  - name: fullNames
    expression: >-
      variables.newImages
      .map(image, image.matches('^sha256:|^(localhost|[^/@]*[.:A-Z][^/@]*)/') ? image : 'docker.io/' + image)
      .map(image, image.startsWith('index.docker.io/') ? image.substring(6) : image)
      .map(image, image.matches('^docker[.]io/[^/@]*(@|$)') ? 'docker.io/library/' + image.substring(10) : image)
  - name: repositories
    expression: >-
      variables.fullNames.map(image, (image.startsWith('sha256:') ? image : image.find('^[^/]*/[^:@]*')) + '/')
