existing:
  - { apiVersion: v1, kind: Namespace, metadata: { name: shop } }
  - apiVersion: v1
    kind: Service
    metadata:
      name: web
      namespace: shop
      annotations: { external-dns.alpha.kubernetes.io/hostname: shop.example.com }
    spec: { ports: [{ port: 80 }] }
denied:
  - apply:
      apiVersion: v1
      kind: Service
      metadata:
        name: search
        annotations: { external-dns.alpha.kubernetes.io/hostname: shop.example.com }
      spec: { ports: [{ port: 80 }] }
    message: "metadata.annotations: shop.example.com belongs to the Service shop/web"
allowed:
  - apiVersion: v1
    kind: Service
    metadata:
      name: search
      annotations: { external-dns.alpha.kubernetes.io/hostname: search.example.com }
    spec: { ports: [{ port: 80 }] }
