name: Cluster
on:
  workflow_dispatch:
  workflow_call:
permissions:
  contents: read
jobs:
  test:
    runs-on: ubuntu-24.04
    steps:
      - uses: actions/checkout@3d3c42e5aac5ba805825da76410c181273ba90b1 # v7.0.1
        with: { persist-credentials: false }
      - uses: actions/setup-node@820762786026740c76f36085b0efc47a31fe5020 # v7.0.0
        with: { node-version: 26 }
      - name: Create a cluster
        run: |
          printf '%s\n' 'kind: Cluster' 'apiVersion: kind.x-k8s.io/v1alpha4' 'nodes:' \
            '- role: control-plane' '- role: worker' '- role: worker' '- role: worker' | kind create cluster --config -
      - run: KUBECONFIG=~/.kube/config npm run test:cluster

  # A separate job, so that an outdated digest blocks a release without hiding the result of the tests.
  base-image:
    runs-on: ubuntu-24.04
    steps:
      - uses: actions/checkout@3d3c42e5aac5ba805825da76410c181273ba90b1 # v7.0.1
        with: { persist-credentials: false }
      - uses: actions/setup-node@820762786026740c76f36085b0efc47a31fe5020 # v7.0.0
        with: { node-version: 26 }
      - name: Check that the pinned base image has at least the Node.js that we test on
        run: |
          if grep '^FROM' Dockerfile | grep --invert-match @sha256:; then
            echo "::error file=Dockerfile::Pin these base images to their digests."
            exit 1
          fi
          tested=v$(node --print 'require("./package.json").optionalDependencies.node')
          shipped=$(docker run --rm "$(awk '$1 == "FROM" { image = $2 } END { print image }' Dockerfile)" --version)
          printf '%s\n' "$tested" "$shipped" | sort --version-sort --check || {
            echo "::error file=Dockerfile::The base image has Node.js $shipped, but we test on $tested. Refresh the digests."
            exit 1
          }
