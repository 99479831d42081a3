// Generated from the OpenAPI of kube-apiserver v1.36.3 by `pnpm generate:types`. Do not edit.

/** What the OpenAPI of Kubernetes says about a field. */
export interface Shape {
  readonly isRequired?: true;
  /** Whether Go writes the field even if it is empty. */
  readonly isAlwaysSent?: true;
  readonly isNullable?: true;
  /** Of an object, or of a list's elements. */
  readonly type?: string;
}

/** The fields of each type. All other fields are optional, and have no fields of their own. */
export const SHAPES: Readonly<Record<string, Readonly<Record<string, Shape>>>> = {
  "AWSElasticBlockStoreVolumeSource": {
    volumeID: { isRequired: true, isAlwaysSent: true },
  },
  "Affinity": {
    nodeAffinity: { type: "NodeAffinity" },
    podAffinity: { type: "PodAffinity" },
    podAntiAffinity: { type: "PodAntiAffinity" },
  },
  "AggregationRule": {
    clusterRoleSelectors: { type: "LabelSelector" },
  },
  "AppArmorProfile": {
    type: { isRequired: true, isAlwaysSent: true },
  },
  "AzureDiskVolumeSource": {
    cachingMode: { isAlwaysSent: true },
    diskName: { isRequired: true, isAlwaysSent: true },
    diskURI: { isRequired: true, isAlwaysSent: true },
    fsType: { isAlwaysSent: true },
    kind: { isAlwaysSent: true },
    readOnly: { isAlwaysSent: true },
  },
  "AzureFileVolumeSource": {
    secretName: { isRequired: true, isAlwaysSent: true },
    shareName: { isRequired: true, isAlwaysSent: true },
  },
  "CSIVolumeSource": {
    driver: { isRequired: true, isAlwaysSent: true },
    nodePublishSecretRef: { type: "LocalObjectReference" },
  },
  "CephFSVolumeSource": {
    monitors: { isRequired: true, isNullable: true },
    secretRef: { type: "LocalObjectReference" },
  },
  "CinderVolumeSource": {
    secretRef: { type: "LocalObjectReference" },
    volumeID: { isRequired: true, isAlwaysSent: true },
  },
  "ClusterTrustBundleProjection": {
    labelSelector: { type: "LabelSelector" },
    path: { isRequired: true, isAlwaysSent: true },
  },
  "ConfigMapEnvSource": {
    name: { isAlwaysSent: true },
  },
  "ConfigMapKeySelector": {
    key: { isRequired: true, isAlwaysSent: true },
    name: { isAlwaysSent: true },
  },
  "ConfigMapProjection": {
    items: { type: "KeyToPath" },
    name: { isAlwaysSent: true },
  },
  "ConfigMapVolumeSource": {
    items: { type: "KeyToPath" },
    name: { isAlwaysSent: true },
  },
  "Container": {
    env: { type: "EnvVar" },
    envFrom: { type: "EnvFromSource" },
    lifecycle: { type: "Lifecycle" },
    livenessProbe: { type: "Probe" },
    name: { isRequired: true, isAlwaysSent: true },
    ports: { type: "ContainerPort" },
    readinessProbe: { type: "Probe" },
    resizePolicy: { type: "ContainerResizePolicy" },
    resources: { isAlwaysSent: true, type: "ResourceRequirements" },
    restartPolicyRules: { type: "ContainerRestartRule" },
    securityContext: { type: "SecurityContext" },
    startupProbe: { type: "Probe" },
    volumeDevices: { type: "VolumeDevice" },
    volumeMounts: { type: "VolumeMount" },
  },
  "ContainerPort": {
    containerPort: { isRequired: true, isAlwaysSent: true },
    protocol: { isAlwaysSent: true },
  },
  "ContainerResizePolicy": {
    resourceName: { isRequired: true, isAlwaysSent: true },
    restartPolicy: { isRequired: true, isAlwaysSent: true },
  },
  "ContainerResourceMetricSource": {
    container: { isRequired: true, isAlwaysSent: true },
    name: { isRequired: true, isAlwaysSent: true },
    target: { isRequired: true, isAlwaysSent: true, type: "MetricTarget" },
  },
  "ContainerRestartRule": {
    action: { isRequired: true },
    exitCodes: { type: "ContainerRestartRuleOnExitCodes" },
  },
  "ContainerRestartRuleOnExitCodes": {
    operator: { isRequired: true },
  },
  "CronJobSpec": {
    jobTemplate: { isRequired: true, isAlwaysSent: true, type: "JobTemplateSpec" },
    schedule: { isRequired: true, isAlwaysSent: true },
  },
  "CrossVersionObjectReference": {
    kind: { isRequired: true, isAlwaysSent: true },
    name: { isRequired: true, isAlwaysSent: true },
  },
  "DaemonSetSpec": {
    selector: { isRequired: true, isNullable: true, type: "LabelSelector" },
    template: { isRequired: true, isAlwaysSent: true, type: "PodTemplateSpec" },
    updateStrategy: { isAlwaysSent: true, type: "DaemonSetUpdateStrategy" },
  },
  "DaemonSetUpdateStrategy": {
    rollingUpdate: { type: "RollingUpdateDaemonSet" },
  },
  "DeploymentSpec": {
    selector: { isRequired: true, isNullable: true, type: "LabelSelector" },
    strategy: { isAlwaysSent: true, type: "DeploymentStrategy" },
    template: { isRequired: true, isAlwaysSent: true, type: "PodTemplateSpec" },
  },
  "DeploymentStrategy": {
    rollingUpdate: { type: "RollingUpdateDeployment" },
  },
  "DownwardAPIProjection": {
    items: { type: "DownwardAPIVolumeFile" },
  },
  "DownwardAPIVolumeFile": {
    fieldRef: { type: "ObjectFieldSelector" },
    path: { isRequired: true, isAlwaysSent: true },
    resourceFieldRef: { type: "ResourceFieldSelector" },
  },
  "DownwardAPIVolumeSource": {
    items: { type: "DownwardAPIVolumeFile" },
  },
  "Endpoint": {
    addresses: { isRequired: true, isNullable: true },
    conditions: { isAlwaysSent: true, type: "EndpointConditions" },
    hints: { type: "EndpointHints" },
    targetRef: { type: "ObjectReference" },
  },
  "EndpointHints": {
    forNodes: { type: "ForNode" },
    forZones: { type: "ForZone" },
  },
  "EnvFromSource": {
    configMapRef: { type: "ConfigMapEnvSource" },
    secretRef: { type: "SecretEnvSource" },
  },
  "EnvVar": {
    name: { isRequired: true, isAlwaysSent: true },
    valueFrom: { type: "EnvVarSource" },
  },
  "EnvVarSource": {
    configMapKeyRef: { type: "ConfigMapKeySelector" },
    fieldRef: { type: "ObjectFieldSelector" },
    fileKeyRef: { type: "FileKeySelector" },
    resourceFieldRef: { type: "ResourceFieldSelector" },
    secretKeyRef: { type: "SecretKeySelector" },
  },
  "EphemeralContainer": {
    env: { type: "EnvVar" },
    envFrom: { type: "EnvFromSource" },
    lifecycle: { type: "Lifecycle" },
    livenessProbe: { type: "Probe" },
    name: { isRequired: true, isAlwaysSent: true },
    ports: { type: "ContainerPort" },
    readinessProbe: { type: "Probe" },
    resizePolicy: { type: "ContainerResizePolicy" },
    resources: { isAlwaysSent: true, type: "ResourceRequirements" },
    restartPolicyRules: { type: "ContainerRestartRule" },
    securityContext: { type: "SecurityContext" },
    startupProbe: { type: "Probe" },
    volumeDevices: { type: "VolumeDevice" },
    volumeMounts: { type: "VolumeMount" },
  },
  "EphemeralVolumeSource": {
    volumeClaimTemplate: { type: "PersistentVolumeClaimTemplate" },
  },
  "ExternalMetricSource": {
    metric: { isRequired: true, isAlwaysSent: true, type: "MetricIdentifier" },
    target: { isRequired: true, isAlwaysSent: true, type: "MetricTarget" },
  },
  "FileKeySelector": {
    key: { isRequired: true, isAlwaysSent: true },
    optional: { isAlwaysSent: true },
    path: { isRequired: true, isAlwaysSent: true },
    volumeName: { isRequired: true, isAlwaysSent: true },
  },
  "FlexVolumeSource": {
    driver: { isRequired: true, isAlwaysSent: true },
    secretRef: { type: "LocalObjectReference" },
  },
  "ForNode": {
    name: { isRequired: true, isAlwaysSent: true },
  },
  "ForZone": {
    name: { isRequired: true, isAlwaysSent: true },
  },
  "GCEPersistentDiskVolumeSource": {
    pdName: { isRequired: true, isAlwaysSent: true },
  },
  "GRPCAction": {
    port: { isRequired: true, isAlwaysSent: true },
    service: { isAlwaysSent: true },
  },
  "GitRepoVolumeSource": {
    repository: { isRequired: true, isAlwaysSent: true },
  },
  "GlusterfsVolumeSource": {
    endpoints: { isRequired: true, isAlwaysSent: true },
    path: { isRequired: true, isAlwaysSent: true },
  },
  "HPAScalingPolicy": {
    periodSeconds: { isRequired: true, isAlwaysSent: true },
    type: { isRequired: true, isAlwaysSent: true },
    value: { isRequired: true, isAlwaysSent: true },
  },
  "HPAScalingRules": {
    policies: { type: "HPAScalingPolicy" },
  },
  "HTTPGetAction": {
    httpHeaders: { type: "HTTPHeader" },
    port: { isRequired: true },
  },
  "HTTPHeader": {
    name: { isRequired: true, isAlwaysSent: true },
    value: { isRequired: true, isAlwaysSent: true },
  },
  "HTTPIngressPath": {
    backend: { isRequired: true, isAlwaysSent: true, type: "IngressBackend" },
    pathType: { isRequired: true },
  },
  "HTTPIngressRuleValue": {
    paths: { isRequired: true, isNullable: true, type: "HTTPIngressPath" },
  },
  "HorizontalPodAutoscalerBehavior": {
    scaleDown: { type: "HPAScalingRules" },
    scaleUp: { type: "HPAScalingRules" },
  },
  "HorizontalPodAutoscalerSpec": {
    behavior: { type: "HorizontalPodAutoscalerBehavior" },
    maxReplicas: { isRequired: true, isAlwaysSent: true },
    metrics: { type: "MetricSpec" },
    scaleTargetRef: { isRequired: true, isAlwaysSent: true, type: "CrossVersionObjectReference" },
  },
  "HostAlias": {
    ip: { isRequired: true, isAlwaysSent: true },
  },
  "HostPathVolumeSource": {
    path: { isRequired: true, isAlwaysSent: true },
  },
  "IPBlock": {
    cidr: { isRequired: true, isAlwaysSent: true },
  },
  "ISCSIVolumeSource": {
    iqn: { isRequired: true, isAlwaysSent: true },
    iscsiInterface: { isAlwaysSent: true },
    lun: { isRequired: true, isAlwaysSent: true },
    secretRef: { type: "LocalObjectReference" },
    targetPortal: { isRequired: true, isAlwaysSent: true },
  },
  "IngressBackend": {
    resource: { type: "TypedLocalObjectReference" },
    service: { type: "IngressServiceBackend" },
  },
  "IngressRule": {
    http: { type: "HTTPIngressRuleValue" },
  },
  "IngressServiceBackend": {
    name: { isRequired: true, isAlwaysSent: true },
    port: { isAlwaysSent: true, type: "ServiceBackendPort" },
  },
  "IngressSpec": {
    defaultBackend: { type: "IngressBackend" },
    rules: { type: "IngressRule" },
    tls: { type: "IngressTLS" },
  },
  "JobSpec": {
    podFailurePolicy: { type: "PodFailurePolicy" },
    selector: { type: "LabelSelector" },
    successPolicy: { type: "SuccessPolicy" },
    template: { isRequired: true, isAlwaysSent: true, type: "PodTemplateSpec" },
  },
  "JobTemplateSpec": {
    metadata: { isAlwaysSent: true, type: "ObjectMeta" },
    spec: { isAlwaysSent: true, type: "JobSpec" },
  },
  "KeyToPath": {
    key: { isRequired: true, isAlwaysSent: true },
    path: { isRequired: true, isAlwaysSent: true },
  },
  "LabelSelector": {
    matchExpressions: { type: "LabelSelectorRequirement" },
  },
  "LabelSelectorRequirement": {
    key: { isRequired: true, isAlwaysSent: true },
    operator: { isRequired: true, isAlwaysSent: true },
  },
  "Lifecycle": {
    postStart: { type: "LifecycleHandler" },
    preStop: { type: "LifecycleHandler" },
  },
  "LifecycleHandler": {
    exec: { type: "ExecAction" },
    httpGet: { type: "HTTPGetAction" },
    sleep: { type: "SleepAction" },
    tcpSocket: { type: "TCPSocketAction" },
  },
  "LocalObjectReference": {
    name: { isAlwaysSent: true },
  },
  "MetricIdentifier": {
    name: { isRequired: true, isAlwaysSent: true },
    selector: { type: "LabelSelector" },
  },
  "MetricSpec": {
    containerResource: { type: "ContainerResourceMetricSource" },
    external: { type: "ExternalMetricSource" },
    object: { type: "ObjectMetricSource" },
    pods: { type: "PodsMetricSource" },
    resource: { type: "ResourceMetricSource" },
    type: { isRequired: true, isAlwaysSent: true },
  },
  "MetricTarget": {
    type: { isRequired: true, isAlwaysSent: true },
  },
  "NFSVolumeSource": {
    path: { isRequired: true, isAlwaysSent: true },
    server: { isRequired: true, isAlwaysSent: true },
  },
  "NetworkPolicyEgressRule": {
    ports: { type: "NetworkPolicyPort" },
    to: { type: "NetworkPolicyPeer" },
  },
  "NetworkPolicyIngressRule": {
    from: { type: "NetworkPolicyPeer" },
    ports: { type: "NetworkPolicyPort" },
  },
  "NetworkPolicyPeer": {
    ipBlock: { type: "IPBlock" },
    namespaceSelector: { type: "LabelSelector" },
    podSelector: { type: "LabelSelector" },
  },
  "NetworkPolicySpec": {
    egress: { type: "NetworkPolicyEgressRule" },
    ingress: { type: "NetworkPolicyIngressRule" },
    podSelector: { isAlwaysSent: true, type: "LabelSelector" },
  },
  "NodeAffinity": {
    preferredDuringSchedulingIgnoredDuringExecution: { type: "PreferredSchedulingTerm" },
    requiredDuringSchedulingIgnoredDuringExecution: { type: "NodeSelector" },
  },
  "NodeSelector": {
    nodeSelectorTerms: { isRequired: true, isNullable: true, type: "NodeSelectorTerm" },
  },
  "NodeSelectorRequirement": {
    key: { isRequired: true, isAlwaysSent: true },
    operator: { isRequired: true, isAlwaysSent: true },
  },
  "NodeSelectorTerm": {
    matchExpressions: { type: "NodeSelectorRequirement" },
    matchFields: { type: "NodeSelectorRequirement" },
  },
  "ObjectFieldSelector": {
    fieldPath: { isRequired: true, isAlwaysSent: true },
  },
  "ObjectMeta": {
    ownerReferences: { type: "OwnerReference" },
  },
  "ObjectMetricSource": {
    describedObject: { isRequired: true, isAlwaysSent: true, type: "CrossVersionObjectReference" },
    metric: { isRequired: true, isAlwaysSent: true, type: "MetricIdentifier" },
    target: { isRequired: true, isAlwaysSent: true, type: "MetricTarget" },
  },
  "OwnerReference": {
    apiVersion: { isRequired: true, isAlwaysSent: true },
    kind: { isRequired: true, isAlwaysSent: true },
    name: { isRequired: true, isAlwaysSent: true },
    uid: { isRequired: true, isAlwaysSent: true },
  },
  "PersistentVolumeClaimSpec": {
    dataSource: { type: "TypedLocalObjectReference" },
    dataSourceRef: { type: "TypedObjectReference" },
    resources: { isAlwaysSent: true, type: "VolumeResourceRequirements" },
    selector: { type: "LabelSelector" },
  },
  "PersistentVolumeClaimTemplate": {
    metadata: { isAlwaysSent: true, type: "ObjectMeta" },
    spec: { isRequired: true, isAlwaysSent: true, type: "PersistentVolumeClaimSpec" },
  },
  "PersistentVolumeClaimVolumeSource": {
    claimName: { isRequired: true, isAlwaysSent: true },
  },
  "PhotonPersistentDiskVolumeSource": {
    pdID: { isRequired: true, isAlwaysSent: true },
  },
  "PodAffinity": {
    preferredDuringSchedulingIgnoredDuringExecution: { type: "WeightedPodAffinityTerm" },
    requiredDuringSchedulingIgnoredDuringExecution: { type: "PodAffinityTerm" },
  },
  "PodAffinityTerm": {
    labelSelector: { type: "LabelSelector" },
    namespaceSelector: { type: "LabelSelector" },
    topologyKey: { isRequired: true, isAlwaysSent: true },
  },
  "PodAntiAffinity": {
    preferredDuringSchedulingIgnoredDuringExecution: { type: "WeightedPodAffinityTerm" },
    requiredDuringSchedulingIgnoredDuringExecution: { type: "PodAffinityTerm" },
  },
  "PodCertificateProjection": {
    keyType: { isRequired: true },
    signerName: { isRequired: true },
  },
  "PodDNSConfig": {
    options: { type: "PodDNSConfigOption" },
  },
  "PodDisruptionBudgetSpec": {
    selector: { type: "LabelSelector" },
  },
  "PodFailurePolicy": {
    rules: { isRequired: true, isNullable: true, type: "PodFailurePolicyRule" },
  },
  "PodFailurePolicyOnExitCodesRequirement": {
    operator: { isRequired: true, isAlwaysSent: true },
    values: { isRequired: true, isNullable: true },
  },
  "PodFailurePolicyOnPodConditionsPattern": {
    type: { isRequired: true, isAlwaysSent: true },
  },
  "PodFailurePolicyRule": {
    action: { isRequired: true, isAlwaysSent: true },
    onExitCodes: { type: "PodFailurePolicyOnExitCodesRequirement" },
    onPodConditions: { type: "PodFailurePolicyOnPodConditionsPattern" },
  },
  "PodOS": {
    name: { isRequired: true, isAlwaysSent: true },
  },
  "PodReadinessGate": {
    conditionType: { isRequired: true, isAlwaysSent: true },
  },
  "PodResourceClaim": {
    name: { isRequired: true, isAlwaysSent: true },
  },
  "PodSchedulingGate": {
    name: { isRequired: true, isAlwaysSent: true },
  },
  "PodSecurityContext": {
    appArmorProfile: { type: "AppArmorProfile" },
    seLinuxOptions: { type: "SELinuxOptions" },
    seccompProfile: { type: "SeccompProfile" },
    sysctls: { type: "Sysctl" },
    windowsOptions: { type: "WindowsSecurityContextOptions" },
  },
  "PodSpec": {
    affinity: { type: "Affinity" },
    containers: { isRequired: true, isNullable: true, type: "Container" },
    dnsConfig: { type: "PodDNSConfig" },
    ephemeralContainers: { type: "EphemeralContainer" },
    hostAliases: { type: "HostAlias" },
    imagePullSecrets: { type: "LocalObjectReference" },
    initContainers: { type: "Container" },
    os: { type: "PodOS" },
    readinessGates: { type: "PodReadinessGate" },
    resourceClaims: { type: "PodResourceClaim" },
    resources: { type: "ResourceRequirements" },
    schedulingGates: { type: "PodSchedulingGate" },
    schedulingGroup: { type: "PodSchedulingGroup" },
    securityContext: { type: "PodSecurityContext" },
    tolerations: { type: "Toleration" },
    topologySpreadConstraints: { type: "TopologySpreadConstraint" },
    volumes: { type: "Volume" },
  },
  "PodTemplateSpec": {
    metadata: { isAlwaysSent: true, type: "ObjectMeta" },
    spec: { isAlwaysSent: true, type: "PodSpec" },
  },
  "PodsMetricSource": {
    metric: { isRequired: true, isAlwaysSent: true, type: "MetricIdentifier" },
    target: { isRequired: true, isAlwaysSent: true, type: "MetricTarget" },
  },
  "PolicyRule": {
    verbs: { isRequired: true, isNullable: true },
  },
  "PortworxVolumeSource": {
    volumeID: { isRequired: true, isAlwaysSent: true },
  },
  "PreferredSchedulingTerm": {
    preference: { isRequired: true, isAlwaysSent: true, type: "NodeSelectorTerm" },
    weight: { isRequired: true, isAlwaysSent: true },
  },
  "Probe": {
    exec: { type: "ExecAction" },
    grpc: { type: "GRPCAction" },
    httpGet: { type: "HTTPGetAction" },
    tcpSocket: { type: "TCPSocketAction" },
  },
  "ProjectedVolumeSource": {
    sources: { isNullable: true, type: "VolumeProjection" },
  },
  "QuobyteVolumeSource": {
    registry: { isRequired: true, isAlwaysSent: true },
    volume: { isRequired: true, isAlwaysSent: true },
  },
  "RBDVolumeSource": {
    image: { isRequired: true, isAlwaysSent: true },
    keyring: { isAlwaysSent: true },
    monitors: { isRequired: true, isNullable: true },
    pool: { isAlwaysSent: true },
    secretRef: { type: "LocalObjectReference" },
    user: { isAlwaysSent: true },
  },
  "ReplicaSetSpec": {
    selector: { isRequired: true, isNullable: true, type: "LabelSelector" },
    template: { isAlwaysSent: true, type: "PodTemplateSpec" },
  },
  "ReplicationControllerSpec": {
    minReadySeconds: { isAlwaysSent: true },
    replicas: { isAlwaysSent: true },
    template: { type: "PodTemplateSpec" },
  },
  "ResourceClaim": {
    name: { isRequired: true, isAlwaysSent: true },
  },
  "ResourceFieldSelector": {
    resource: { isRequired: true, isAlwaysSent: true },
  },
  "ResourceMetricSource": {
    name: { isRequired: true, isAlwaysSent: true },
    target: { isRequired: true, isAlwaysSent: true, type: "MetricTarget" },
  },
  "ResourceQuotaSpec": {
    scopeSelector: { type: "ScopeSelector" },
  },
  "ResourceRequirements": {
    claims: { type: "ResourceClaim" },
  },
  "RoleRef": {
    apiGroup: { isAlwaysSent: true },
    kind: { isRequired: true, isAlwaysSent: true },
    name: { isRequired: true, isAlwaysSent: true },
  },
  "ScaleIOVolumeSource": {
    fsType: { isAlwaysSent: true },
    gateway: { isRequired: true, isAlwaysSent: true },
    secretRef: { isRequired: true, isNullable: true, type: "LocalObjectReference" },
    storageMode: { isAlwaysSent: true },
    system: { isRequired: true, isAlwaysSent: true },
  },
  "ScaleSpec": {
    replicas: { isAlwaysSent: true },
  },
  "ScopeSelector": {
    matchExpressions: { type: "ScopedResourceSelectorRequirement" },
  },
  "ScopedResourceSelectorRequirement": {
    operator: { isRequired: true, isAlwaysSent: true },
    scopeName: { isRequired: true, isAlwaysSent: true },
  },
  "SeccompProfile": {
    type: { isRequired: true, isAlwaysSent: true },
  },
  "SecretEnvSource": {
    name: { isAlwaysSent: true },
  },
  "SecretKeySelector": {
    key: { isRequired: true, isAlwaysSent: true },
    name: { isAlwaysSent: true },
  },
  "SecretProjection": {
    items: { type: "KeyToPath" },
    name: { isAlwaysSent: true },
  },
  "SecretVolumeSource": {
    items: { type: "KeyToPath" },
  },
  "SecurityContext": {
    appArmorProfile: { type: "AppArmorProfile" },
    capabilities: { type: "Capabilities" },
    seLinuxOptions: { type: "SELinuxOptions" },
    seccompProfile: { type: "SeccompProfile" },
    windowsOptions: { type: "WindowsSecurityContextOptions" },
  },
  "ServiceAccountTokenProjection": {
    path: { isRequired: true, isAlwaysSent: true },
  },
  "ServicePort": {
    port: { isRequired: true, isAlwaysSent: true },
    protocol: { isAlwaysSent: true },
  },
  "ServiceSpec": {
    ports: { type: "ServicePort" },
    sessionAffinityConfig: { type: "SessionAffinityConfig" },
  },
  "SessionAffinityConfig": {
    clientIP: { type: "ClientIPConfig" },
  },
  "SleepAction": {
    seconds: { isRequired: true, isAlwaysSent: true },
  },
  "StatefulSetOrdinals": {
    start: { isAlwaysSent: true },
  },
  "StatefulSetSpec": {
    ordinals: { type: "StatefulSetOrdinals" },
    persistentVolumeClaimRetentionPolicy: { type: "StatefulSetPersistentVolumeClaimRetentionPolicy" },
    selector: { isRequired: true, isNullable: true, type: "LabelSelector" },
    serviceName: { isAlwaysSent: true },
    template: { isRequired: true, isAlwaysSent: true, type: "PodTemplateSpec" },
    updateStrategy: { isAlwaysSent: true, type: "StatefulSetUpdateStrategy" },
    volumeClaimTemplates: { type: "PersistentVolumeClaim" },
  },
  "StatefulSetUpdateStrategy": {
    rollingUpdate: { type: "RollingUpdateStatefulSetStrategy" },
  },
  "StorageOSVolumeSource": {
    secretRef: { type: "LocalObjectReference" },
  },
  "Subject": {
    kind: { isRequired: true, isAlwaysSent: true },
    name: { isRequired: true, isAlwaysSent: true },
  },
  "SuccessPolicy": {
    rules: { isRequired: true, isNullable: true, type: "SuccessPolicyRule" },
  },
  "Sysctl": {
    name: { isRequired: true, isAlwaysSent: true },
    value: { isRequired: true, isAlwaysSent: true },
  },
  "TCPSocketAction": {
    port: { isRequired: true },
  },
  "TopologySelectorLabelRequirement": {
    key: { isRequired: true, isAlwaysSent: true },
    values: { isRequired: true, isNullable: true },
  },
  "TopologySelectorTerm": {
    matchLabelExpressions: { type: "TopologySelectorLabelRequirement" },
  },
  "TopologySpreadConstraint": {
    labelSelector: { type: "LabelSelector" },
    maxSkew: { isRequired: true, isAlwaysSent: true },
    topologyKey: { isRequired: true, isAlwaysSent: true },
    whenUnsatisfiable: { isRequired: true, isAlwaysSent: true },
  },
  "TypedLocalObjectReference": {
    kind: { isRequired: true, isAlwaysSent: true },
    name: { isRequired: true, isAlwaysSent: true },
  },
  "TypedObjectReference": {
    kind: { isRequired: true, isAlwaysSent: true },
    name: { isRequired: true, isAlwaysSent: true },
  },
  "Volume": {
    awsElasticBlockStore: { type: "AWSElasticBlockStoreVolumeSource" },
    azureDisk: { type: "AzureDiskVolumeSource" },
    azureFile: { type: "AzureFileVolumeSource" },
    cephfs: { type: "CephFSVolumeSource" },
    cinder: { type: "CinderVolumeSource" },
    configMap: { type: "ConfigMapVolumeSource" },
    csi: { type: "CSIVolumeSource" },
    downwardAPI: { type: "DownwardAPIVolumeSource" },
    emptyDir: { type: "EmptyDirVolumeSource" },
    ephemeral: { type: "EphemeralVolumeSource" },
    fc: { type: "FCVolumeSource" },
    flexVolume: { type: "FlexVolumeSource" },
    flocker: { type: "FlockerVolumeSource" },
    gcePersistentDisk: { type: "GCEPersistentDiskVolumeSource" },
    gitRepo: { type: "GitRepoVolumeSource" },
    glusterfs: { type: "GlusterfsVolumeSource" },
    hostPath: { type: "HostPathVolumeSource" },
    image: { type: "ImageVolumeSource" },
    iscsi: { type: "ISCSIVolumeSource" },
    name: { isRequired: true, isAlwaysSent: true },
    nfs: { type: "NFSVolumeSource" },
    persistentVolumeClaim: { type: "PersistentVolumeClaimVolumeSource" },
    photonPersistentDisk: { type: "PhotonPersistentDiskVolumeSource" },
    portworxVolume: { type: "PortworxVolumeSource" },
    projected: { type: "ProjectedVolumeSource" },
    quobyte: { type: "QuobyteVolumeSource" },
    rbd: { type: "RBDVolumeSource" },
    scaleIO: { type: "ScaleIOVolumeSource" },
    secret: { type: "SecretVolumeSource" },
    storageos: { type: "StorageOSVolumeSource" },
    vsphereVolume: { type: "VsphereVirtualDiskVolumeSource" },
  },
  "VolumeDevice": {
    devicePath: { isRequired: true, isAlwaysSent: true },
    name: { isRequired: true, isAlwaysSent: true },
  },
  "VolumeMount": {
    mountPath: { isRequired: true, isAlwaysSent: true },
    name: { isRequired: true, isAlwaysSent: true },
  },
  "VolumeProjection": {
    clusterTrustBundle: { type: "ClusterTrustBundleProjection" },
    configMap: { type: "ConfigMapProjection" },
    downwardAPI: { type: "DownwardAPIProjection" },
    podCertificate: { type: "PodCertificateProjection" },
    secret: { type: "SecretProjection" },
    serviceAccountToken: { type: "ServiceAccountTokenProjection" },
  },
  "VsphereVirtualDiskVolumeSource": {
    volumePath: { isRequired: true, isAlwaysSent: true },
  },
  "WeightedPodAffinityTerm": {
    podAffinityTerm: { isRequired: true, isAlwaysSent: true, type: "PodAffinityTerm" },
    weight: { isRequired: true, isAlwaysSent: true },
  },
  "apps/v1 DaemonSet": {
    metadata: { isAlwaysSent: true, type: "ObjectMeta" },
    spec: { isAlwaysSent: true, type: "DaemonSetSpec" },
  },
  "apps/v1 Deployment": {
    metadata: { isAlwaysSent: true, type: "ObjectMeta" },
    spec: { isAlwaysSent: true, type: "DeploymentSpec" },
  },
  "apps/v1 ReplicaSet": {
    metadata: { isAlwaysSent: true, type: "ObjectMeta" },
    spec: { isAlwaysSent: true, type: "ReplicaSetSpec" },
  },
  "apps/v1 StatefulSet": {
    metadata: { isAlwaysSent: true, type: "ObjectMeta" },
    spec: { isAlwaysSent: true, type: "StatefulSetSpec" },
  },
  "autoscaling/v1 Scale": {
    metadata: { isAlwaysSent: true, type: "ObjectMeta" },
    spec: { isAlwaysSent: true, type: "ScaleSpec" },
  },
  "autoscaling/v2 HorizontalPodAutoscaler": {
    metadata: { isAlwaysSent: true, type: "ObjectMeta" },
    spec: { isRequired: true, isAlwaysSent: true, type: "HorizontalPodAutoscalerSpec" },
  },
  "batch/v1 CronJob": {
    metadata: { isAlwaysSent: true, type: "ObjectMeta" },
    spec: { isRequired: true, isAlwaysSent: true, type: "CronJobSpec" },
  },
  "batch/v1 Job": {
    metadata: { isAlwaysSent: true, type: "ObjectMeta" },
    spec: { isAlwaysSent: true, type: "JobSpec" },
  },
  "discovery.k8s.io/v1 EndpointSlice": {
    addressType: { isRequired: true, isAlwaysSent: true },
    endpoints: { isNullable: true, type: "Endpoint" },
    metadata: { isAlwaysSent: true, type: "ObjectMeta" },
    ports: { isNullable: true, type: "EndpointPort" },
  },
  "networking.k8s.io/v1 Ingress": {
    metadata: { isAlwaysSent: true, type: "ObjectMeta" },
    spec: { isAlwaysSent: true, type: "IngressSpec" },
  },
  "networking.k8s.io/v1 NetworkPolicy": {
    metadata: { isAlwaysSent: true, type: "ObjectMeta" },
    spec: { isAlwaysSent: true, type: "NetworkPolicySpec" },
  },
  "policy/v1 PodDisruptionBudget": {
    metadata: { isAlwaysSent: true, type: "ObjectMeta" },
    spec: { isAlwaysSent: true, type: "PodDisruptionBudgetSpec" },
  },
  "rbac.authorization.k8s.io/v1 ClusterRole": {
    aggregationRule: { type: "AggregationRule" },
    metadata: { isAlwaysSent: true, type: "ObjectMeta" },
    rules: { isNullable: true, type: "PolicyRule" },
  },
  "rbac.authorization.k8s.io/v1 ClusterRoleBinding": {
    metadata: { isAlwaysSent: true, type: "ObjectMeta" },
    roleRef: { isRequired: true, isAlwaysSent: true, type: "RoleRef" },
    subjects: { type: "Subject" },
  },
  "rbac.authorization.k8s.io/v1 Role": {
    metadata: { isAlwaysSent: true, type: "ObjectMeta" },
    rules: { isNullable: true, type: "PolicyRule" },
  },
  "rbac.authorization.k8s.io/v1 RoleBinding": {
    metadata: { isAlwaysSent: true, type: "ObjectMeta" },
    roleRef: { isRequired: true, isAlwaysSent: true, type: "RoleRef" },
    subjects: { type: "Subject" },
  },
  "storage.k8s.io/v1 StorageClass": {
    allowedTopologies: { type: "TopologySelectorTerm" },
    metadata: { isAlwaysSent: true, type: "ObjectMeta" },
    provisioner: { isRequired: true, isAlwaysSent: true },
  },
  "v1 ConfigMap": {
    metadata: { isAlwaysSent: true, type: "ObjectMeta" },
  },
  "v1 Namespace": {
    metadata: { isAlwaysSent: true, type: "ObjectMeta" },
    spec: { isAlwaysSent: true, type: "NamespaceSpec" },
  },
  "v1 PersistentVolumeClaim": {
    metadata: { isAlwaysSent: true, type: "ObjectMeta" },
    spec: { isAlwaysSent: true, type: "PersistentVolumeClaimSpec" },
  },
  "v1 Pod": {
    metadata: { isAlwaysSent: true, type: "ObjectMeta" },
    spec: { isAlwaysSent: true, type: "PodSpec" },
  },
  "v1 ReplicationController": {
    metadata: { isAlwaysSent: true, type: "ObjectMeta" },
    spec: { isAlwaysSent: true, type: "ReplicationControllerSpec" },
  },
  "v1 ResourceQuota": {
    metadata: { isAlwaysSent: true, type: "ObjectMeta" },
    spec: { isAlwaysSent: true, type: "ResourceQuotaSpec" },
  },
  "v1 Secret": {
    metadata: { isAlwaysSent: true, type: "ObjectMeta" },
  },
  "v1 Service": {
    metadata: { isAlwaysSent: true, type: "ObjectMeta" },
    spec: { isAlwaysSent: true, type: "ServiceSpec" },
  },
  "v1 ServiceAccount": {
    imagePullSecrets: { type: "LocalObjectReference" },
    metadata: { isAlwaysSent: true, type: "ObjectMeta" },
    secrets: { type: "ObjectReference" },
  },
};
