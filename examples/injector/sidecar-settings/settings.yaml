apiVersion: v1
kind: ConfigMap
metadata: { name: sidecar-settings, namespace: gatewright-system }
data:
  image: registry.example.com/log-shipper:2
