name: CI
on: [push, pull_request]
permissions:
  contents: read
jobs:
  test:
    runs-on: ubuntu-latest
    steps:
      - uses: actions/checkout@v7
      - uses: actions/setup-node@v7
        with: { node-version: 26, cache: npm }
      - run: npm ci
      - run: npm test
      # Fails if a cluster with these webhooks would deny an object. Add your own manifests.
      - run: npx --no-install gatewright review samples/with-team.yaml
