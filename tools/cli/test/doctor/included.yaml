# A webhook that is told to judge what is left out by construction.
webhooks:
  pods.example.com:
    disableDefaultExclusions: [kube-system]
    plugins:
      - plugin: "@gatewright/plugin-run-as-nonroot"
