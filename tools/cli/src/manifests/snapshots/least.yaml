# Created by gatewright manifests -c least.yaml. To change the manifests, change that file and run the command again.
# These manifests have no webhook configurations. When Deployment gatewright-system/gatewright is ready, run:
#   gatewright register -c least.yaml
# The Pods start when these objects exist in the namespace gatewright-system: Secret webhook-certificate.
# Any address can call the webhooks. To restrict this, set deployment.networkPolicy.apiServer.
#
# gatewright deploy installs or upgrades this server, and gatewright uninstall removes it but keeps the namespace.
# To use kubectl instead, save this as webhook.yaml. Before a first installation, check that no object is somebody else's:
#   kubectl get -f webhook.yaml --ignore-not-found
# Then install or upgrade, which takes over existing objects:
#   kubectl apply --server-side --force-conflicts -f webhook.yaml
#
# Intercepted requests (with failurePolicy Fail, a webhook rejects them while the server is down):
#   mutating webhook pods.example.com, failurePolicy Fail, 10 s: run-as-nonroot
#     CREATE: v1/pods
#     except namespaces gatewright-system, kube-system, kube-node-lease
#   validating webhook pods.example.com, failurePolicy Fail, 10 s: run-as-nonroot
#     CREATE: v1/pods
#     UPDATE: v1/pods/ephemeralcontainers
#     except namespaces gatewright-system, kube-system, kube-node-lease
#   validating webhook gatewright.reachable.gatewright.dev, failurePolicy Fail, 5 s: a connectivity check
#     CREATE: coordination.k8s.io/v1/leases
#     only objects with the label gatewright.dev/reachability-check=gatewright
#
# Permissions of the ServiceAccount gatewright-system/gatewright:
#   none
---
apiVersion: v1
kind: Namespace
metadata:
  name: gatewright-system
  labels:
    app.kubernetes.io/name: gatewright
    app.kubernetes.io/instance: gatewright
    app.kubernetes.io/managed-by: gatewright
    pod-security.kubernetes.io/enforce: restricted
    pod-security.kubernetes.io/audit: restricted
    pod-security.kubernetes.io/warn: restricted
  annotations:
    argocd.argoproj.io/compare-options: IgnoreExtraneous
    argocd.argoproj.io/sync-options: Prune=false,Delete=false
    helm.sh/resource-policy: keep
    kustomize.toolkit.fluxcd.io/prune: disabled
---
apiVersion: v1
kind: ResourceQuota
metadata:
  name: gatewright
  namespace: gatewright-system
  labels:
    app.kubernetes.io/name: gatewright
    app.kubernetes.io/instance: gatewright
    app.kubernetes.io/managed-by: gatewright
spec:
  hard:
    pods: 1k
  scopeSelector:
    matchExpressions:
      - scopeName: PriorityClass
        operator: In
        values:
          - system-cluster-critical
---
apiVersion: v1
kind: ServiceAccount
metadata:
  name: gatewright
  namespace: gatewright-system
  labels:
    app.kubernetes.io/name: gatewright
    app.kubernetes.io/instance: gatewright
    app.kubernetes.io/managed-by: gatewright
automountServiceAccountToken: false
---
apiVersion: v1
kind: ConfigMap
metadata:
  name: gatewright-config-e926c7fbc0
  namespace: gatewright-system
  labels:
    app.kubernetes.io/name: gatewright
    app.kubernetes.io/instance: gatewright
    app.kubernetes.io/managed-by: gatewright
  annotations:
    argocd.argoproj.io/compare-options: IgnoreExtraneous
    argocd.argoproj.io/sync-options: Prune=false
    kustomize.toolkit.fluxcd.io/prune: disabled
immutable: true
data:
  gatewright.yaml: |
    tls: { files: { cert: /etc/gatewright/files/tls.crt, key: /etc/gatewright/files/tls.key } }
    registration: false
    deployment:
      image: registry.example.com/gatewright:1.2.3
      volumes: [{ secret: webhook-certificate, path: /etc/gatewright/files }]
    webhooks:
      pods.example.com:
        plugins: [{ plugin: "@gatewright/plugin-run-as-nonroot" }]
---
apiVersion: v1
kind: Service
metadata:
  name: gatewright
  namespace: gatewright-system
  labels:
    app.kubernetes.io/name: gatewright
    app.kubernetes.io/instance: gatewright
    app.kubernetes.io/managed-by: gatewright
spec:
  selector:
    app.kubernetes.io/name: gatewright
    app.kubernetes.io/instance: gatewright
  ports:
    - name: https
      port: 443
      targetPort: https
      protocol: TCP
      appProtocol: https
---
apiVersion: policy/v1
kind: PodDisruptionBudget
metadata:
  name: gatewright
  namespace: gatewright-system
  labels:
    app.kubernetes.io/name: gatewright
    app.kubernetes.io/instance: gatewright
    app.kubernetes.io/managed-by: gatewright
spec:
  maxUnavailable: 1
  unhealthyPodEvictionPolicy: AlwaysAllow
  selector:
    matchLabels:
      app.kubernetes.io/name: gatewright
      app.kubernetes.io/instance: gatewright
---
apiVersion: networking.k8s.io/v1
kind: NetworkPolicy
metadata:
  name: gatewright
  namespace: gatewright-system
  labels:
    app.kubernetes.io/name: gatewright
    app.kubernetes.io/instance: gatewright
    app.kubernetes.io/managed-by: gatewright
spec:
  podSelector:
    matchLabels:
      app.kubernetes.io/name: gatewright
      app.kubernetes.io/instance: gatewright
  policyTypes:
    - Ingress
  ingress:
    - ports:
        - port: https
          protocol: TCP
---
apiVersion: apps/v1
kind: Deployment
metadata:
  name: gatewright
  namespace: gatewright-system
  labels:
    app.kubernetes.io/name: gatewright
    app.kubernetes.io/instance: gatewright
    app.kubernetes.io/managed-by: gatewright
spec:
  replicas: 2
  strategy:
    type: RollingUpdate
    rollingUpdate:
      maxSurge: 1
      maxUnavailable: 0
  selector:
    matchLabels:
      app.kubernetes.io/name: gatewright
      app.kubernetes.io/instance: gatewright
  template:
    metadata:
      labels:
        app.kubernetes.io/name: gatewright
        app.kubernetes.io/instance: gatewright
        app.kubernetes.io/managed-by: gatewright
      annotations:
        traffic.sidecar.istio.io/excludeInboundPorts: "8443"
        config.linkerd.io/skip-inbound-ports: "8443"
    spec:
      serviceAccountName: gatewright
      automountServiceAccountToken: false
      enableServiceLinks: false
      priorityClassName: system-cluster-critical
      terminationGracePeriodSeconds: 110
      securityContext:
        runAsNonRoot: true
        seccompProfile:
          type: RuntimeDefault
      nodeSelector:
        kubernetes.io/os: linux
      topologySpreadConstraints:
        - maxSkew: 1
          topologyKey: kubernetes.io/hostname
          whenUnsatisfiable: DoNotSchedule
          nodeTaintsPolicy: Honor
          labelSelector:
            matchLabels:
              app.kubernetes.io/name: gatewright
              app.kubernetes.io/instance: gatewright
          matchLabelKeys:
            - pod-template-hash
        - maxSkew: 1
          topologyKey: topology.kubernetes.io/zone
          whenUnsatisfiable: ScheduleAnyway
          nodeTaintsPolicy: Honor
          labelSelector:
            matchLabels:
              app.kubernetes.io/name: gatewright
              app.kubernetes.io/instance: gatewright
          matchLabelKeys:
            - pod-template-hash
      containers:
        - name: gatewright
          image: registry.example.com/gatewright:1.2.3
          imagePullPolicy: IfNotPresent
          args:
            - --config
            - /etc/gatewright/config/gatewright.yaml
          env:
            - name: NODE_OPTIONS
              value: --max-old-space-size=1228
          ports:
            - name: https
              containerPort: 8443
              protocol: TCP
          startupProbe:
            httpGet:
              path: /healthz
              port: https
              scheme: HTTPS
            periodSeconds: 2
            timeoutSeconds: 2
            failureThreshold: 60
          readinessProbe:
            httpGet:
              path: /readyz
              port: https
              scheme: HTTPS
            periodSeconds: 5
            timeoutSeconds: 3
            failureThreshold: 2
          livenessProbe:
            httpGet:
              path: /healthz
              port: https
              scheme: HTTPS
            periodSeconds: 10
            timeoutSeconds: 5
            failureThreshold: 6
            terminationGracePeriodSeconds: 10
          resources:
            requests:
              cpu: 100m
              memory: 256Mi
            limits:
              memory: 2Gi
          terminationMessagePolicy: FallbackToLogsOnError
          securityContext:
            allowPrivilegeEscalation: false
            readOnlyRootFilesystem: true
            capabilities:
              drop:
                - ALL
          volumeMounts:
            - name: config
              mountPath: /etc/gatewright/config
              readOnly: true
            - name: files-0
              mountPath: /etc/gatewright/files
              readOnly: true
      volumes:
        - name: config
          configMap:
            name: gatewright-config-e926c7fbc0
        - name: files-0
          secret:
            secretName: webhook-certificate
