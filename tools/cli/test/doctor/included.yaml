# A webhook that disables the default exclusion of kube-system.
webhooks:
  pods.example.com:
    disableDefaultExclusions: [kube-system]
    plugins:
      - plugin: "@gatewright/plugin-run-as-nonroot"
