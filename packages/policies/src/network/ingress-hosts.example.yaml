note: >
  The first namespace with a host gets it. A wildcard such as `*.example.com` also reserves the hosts that it includes.
  Ingresses that are older than the policy keep their hosts. If two namespaces create Ingresses with the same new host in
  the same second, both can get it.


  If each Ingress has a load balancer of its own, as with the controllers of AWS and Google Cloud, Ingresses often have no
  host. Then allow them with `sharedHosts: [""]`.


  The policy reviews only `spec.rules`. It does not review HTTPRoutes, `spec.tls`, and annotations with hosts, such as
  `nginx.ingress.kubernetes.io/server-alias`. With some controllers, such as Contour, a `defaultBackend` beside rules also
  gets the requests for unknown hosts.


  Each review compares the hosts with those of all Ingresses. So an Ingress can have at most 1,000 rules. Also [limit the
  number of Ingresses](../../../docs/limits.md#the-caches).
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
cel: A CEL policy cannot do the same, because it cannot see the Ingresses of other namespaces.
