# yaml-language-server: $schema=./node_modules/@gatewright/server/gatewright.schema.json
apiVersion: gatewright.dev/v1
kind: Configuration
metrics: { port: 9090 } # for gatewright status and Prometheus
deployment:
  # Must be unique in the cluster. The default namespace is the name followed by -system.
  name: my-policies-3f9a1c
webhooks:
  my-policies-3f9a1c.example.com:
    # Uncomment the next line for your first rollout, so that users get warnings instead of denials.
    # enforcement: warn
    # The webhook fails closed: nobody can create workloads while the server is down. Uncomment the next line to fail
    # open instead. Anyone who can overload the server can then bypass the policies.
    # failurePolicy: Ignore
    # Also denies Deployments whose Pods would be denied.
    podTemplates: deny
    plugins:
      - plugin: "@gatewright/policies/pod-security"
        config: { level: baseline }
      - plugin: "@gatewright/policies/no-latest-tag"
      - plugin: "@gatewright/policies/required-probes"
        enforcement: warn
