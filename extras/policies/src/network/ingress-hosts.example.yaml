note: |
  The first namespace to use a host owns it, and a wildcard such as `*.example.com` reserves every host that it matches.
  Existing Ingresses keep their hosts. The policy checks a cache, so if two namespaces claim the same new host at the same
  time, both usually succeed. To prevent that, also
  [reserve each host in a ConfigMap](../../../examples/recipes/src/reserve-hosts.md).

  Ingresses often have no host when each one gets its own load balancer, as on AWS and Google Cloud. To allow this, set
  `sharedHosts: [""]`.

  The policy only checks `spec.rules`. It ignores HTTPRoutes, `spec.tls`, and annotations such as
  `nginx.ingress.kubernetes.io/server-alias`. With some controllers, such as Contour, an Ingress that has both rules and
  a `defaultBackend` also receives traffic for unknown hosts.

  Because each request is compared with all existing Ingresses, an Ingress is limited to 1,000 rules. Its cached
  hosts then take at most 250 KiB. An Ingress that bypassed the limit keeps all its hosts, in at most 1.5 MiB.
  You should also [limit the number of Ingresses](../../../docs/limits.md#cache-memory-usage).
existing:
  - apiVersion: v1
    kind: Namespace
    metadata: { name: shop }
  - apiVersion: networking.k8s.io/v1
    kind: Ingress
    metadata: { name: web, namespace: shop }
    spec: &shop
      rules:
        - host: shop.example.com
          http: &http
            paths: [{ path: /, pathType: Prefix, backend: { service: { name: web, port: { number: 80 } } } }]
allowed:
  - apiVersion: networking.k8s.io/v1
    kind: Ingress
    metadata: { name: search }
    spec: { rules: [{ host: search.example.com, http: *http }] }
denied:
  - apply:
      apiVersion: networking.k8s.io/v1
      kind: Ingress
      metadata: { name: search }
      spec: *shop
    message: "spec.rules: shop.example.com belongs to the Ingress web in namespace shop"
  - apply:
      apiVersion: networking.k8s.io/v1
      kind: Ingress
      metadata: { name: search }
      spec: { rules: [{ host: "*.example.com", http: *http }] }
    message: "spec.rules: *.example.com belongs to the Ingress web in namespace shop"
