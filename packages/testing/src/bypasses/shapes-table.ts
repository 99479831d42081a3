// Generated from the OpenAPI of kube-apiserver v1.36.3 by `pnpm generate:types`. Do not edit.

/**
 * One type in each line, with its fields. `!` is required, `=` is always sent, `~` can be null, and `:` precedes the type
 * of an object or of a list's elements. All other fields are optional.
 */
export const SHAPES: string = `
AWSElasticBlockStoreVolumeSource|volumeID!=
Affinity|nodeAffinity:NodeAffinity podAffinity:PodAffinity podAntiAffinity:PodAntiAffinity
AggregationRule|clusterRoleSelectors:LabelSelector
AppArmorProfile|type!=
AzureDiskVolumeSource|cachingMode= diskName!= diskURI!= fsType= kind= readOnly=
AzureFileVolumeSource|secretName!= shareName!=
CSIVolumeSource|driver!= nodePublishSecretRef:LocalObjectReference
CephFSVolumeSource|monitors!~ secretRef:LocalObjectReference
CinderVolumeSource|secretRef:LocalObjectReference volumeID!=
ClusterTrustBundleProjection|labelSelector:LabelSelector path!=
ConfigMapEnvSource|name=
ConfigMapKeySelector|key!= name=
ConfigMapProjection|items:KeyToPath name=
ConfigMapVolumeSource|items:KeyToPath name=
ContainerPort|containerPort!= protocol=
ContainerResizePolicy|resourceName!= restartPolicy!=
ContainerResourceMetricSource|container!= name!= target!=:MetricTarget
ContainerRestartRuleOnExitCodes|operator!
ContainerRestartRule|action! exitCodes:ContainerRestartRuleOnExitCodes
Container|env:EnvVar envFrom:EnvFromSource lifecycle:Lifecycle livenessProbe:Probe name!= ports:ContainerPort readinessProbe:Probe resizePolicy:ContainerResizePolicy resources=:ResourceRequirements restartPolicyRules:ContainerRestartRule securityContext:SecurityContext startupProbe:Probe volumeDevices:VolumeDevice volumeMounts:VolumeMount
CronJobSpec|jobTemplate!=:JobTemplateSpec schedule!=
CrossVersionObjectReference|kind!= name!=
DaemonSetSpec|selector!~:LabelSelector template!=:PodTemplateSpec updateStrategy=:DaemonSetUpdateStrategy
DaemonSetUpdateStrategy|rollingUpdate:RollingUpdateDaemonSet
DeploymentSpec|selector!~:LabelSelector strategy=:DeploymentStrategy template!=:PodTemplateSpec
DeploymentStrategy|rollingUpdate:RollingUpdateDeployment
DownwardAPIProjection|items:DownwardAPIVolumeFile
DownwardAPIVolumeFile|fieldRef:ObjectFieldSelector path!= resourceFieldRef:ResourceFieldSelector
DownwardAPIVolumeSource|items:DownwardAPIVolumeFile
EndpointHints|forNodes:ForNode forZones:ForZone
Endpoint|addresses!~ conditions=:EndpointConditions hints:EndpointHints targetRef:ObjectReference
EnvFromSource|configMapRef:ConfigMapEnvSource secretRef:SecretEnvSource
EnvVarSource|configMapKeyRef:ConfigMapKeySelector fieldRef:ObjectFieldSelector fileKeyRef:FileKeySelector resourceFieldRef:ResourceFieldSelector secretKeyRef:SecretKeySelector
EnvVar|name!= valueFrom:EnvVarSource
EphemeralContainer|env:EnvVar envFrom:EnvFromSource lifecycle:Lifecycle livenessProbe:Probe name!= ports:ContainerPort readinessProbe:Probe resizePolicy:ContainerResizePolicy resources=:ResourceRequirements restartPolicyRules:ContainerRestartRule securityContext:SecurityContext startupProbe:Probe volumeDevices:VolumeDevice volumeMounts:VolumeMount
EphemeralVolumeSource|volumeClaimTemplate:PersistentVolumeClaimTemplate
ExternalMetricSource|metric!=:MetricIdentifier target!=:MetricTarget
FileKeySelector|key!= optional= path!= volumeName!=
FlexVolumeSource|driver!= secretRef:LocalObjectReference
ForNode|name!=
ForZone|name!=
GCEPersistentDiskVolumeSource|pdName!=
GRPCAction|port!= service=
GitRepoVolumeSource|repository!=
GlusterfsVolumeSource|endpoints!= path!=
HPAScalingPolicy|periodSeconds!= type!= value!=
HPAScalingRules|policies:HPAScalingPolicy
HTTPGetAction|httpHeaders:HTTPHeader port!
HTTPHeader|name!= value!=
HTTPIngressPath|backend!=:IngressBackend pathType!
HTTPIngressRuleValue|paths!~:HTTPIngressPath
HorizontalPodAutoscalerBehavior|scaleDown:HPAScalingRules scaleUp:HPAScalingRules
HorizontalPodAutoscalerSpec|behavior:HorizontalPodAutoscalerBehavior maxReplicas!= metrics:MetricSpec scaleTargetRef!=:CrossVersionObjectReference
HostAlias|ip!=
HostPathVolumeSource|path!=
IPBlock|cidr!=
ISCSIVolumeSource|iqn!= iscsiInterface= lun!= secretRef:LocalObjectReference targetPortal!=
IngressBackend|resource:TypedLocalObjectReference service:IngressServiceBackend
IngressRule|http:HTTPIngressRuleValue
IngressServiceBackend|name!= port=:ServiceBackendPort
IngressSpec|defaultBackend:IngressBackend rules:IngressRule tls:IngressTLS
JobSpec|podFailurePolicy:PodFailurePolicy selector:LabelSelector successPolicy:SuccessPolicy template!=:PodTemplateSpec
JobTemplateSpec|metadata=:ObjectMeta spec=:JobSpec
KeyToPath|key!= path!=
LabelSelectorRequirement|key!= operator!=
LabelSelector|matchExpressions:LabelSelectorRequirement
LifecycleHandler|exec:ExecAction httpGet:HTTPGetAction sleep:SleepAction tcpSocket:TCPSocketAction
Lifecycle|postStart:LifecycleHandler preStop:LifecycleHandler
LocalObjectReference|name=
MetricIdentifier|name!= selector:LabelSelector
MetricSpec|containerResource:ContainerResourceMetricSource external:ExternalMetricSource object:ObjectMetricSource pods:PodsMetricSource resource:ResourceMetricSource type!=
MetricTarget|type!=
NFSVolumeSource|path!= server!=
NetworkPolicyEgressRule|ports:NetworkPolicyPort to:NetworkPolicyPeer
NetworkPolicyIngressRule|from:NetworkPolicyPeer ports:NetworkPolicyPort
NetworkPolicyPeer|ipBlock:IPBlock namespaceSelector:LabelSelector podSelector:LabelSelector
NetworkPolicySpec|egress:NetworkPolicyEgressRule ingress:NetworkPolicyIngressRule podSelector=:LabelSelector
NodeAffinity|preferredDuringSchedulingIgnoredDuringExecution:PreferredSchedulingTerm requiredDuringSchedulingIgnoredDuringExecution:NodeSelector
NodeSelectorRequirement|key!= operator!=
NodeSelectorTerm|matchExpressions:NodeSelectorRequirement matchFields:NodeSelectorRequirement
NodeSelector|nodeSelectorTerms!~:NodeSelectorTerm
ObjectFieldSelector|fieldPath!=
ObjectMeta|ownerReferences:OwnerReference
ObjectMetricSource|describedObject!=:CrossVersionObjectReference metric!=:MetricIdentifier target!=:MetricTarget
OwnerReference|apiVersion!= kind!= name!= uid!=
PersistentVolumeClaimSpec|dataSource:TypedLocalObjectReference dataSourceRef:TypedObjectReference resources=:VolumeResourceRequirements selector:LabelSelector
PersistentVolumeClaimTemplate|metadata=:ObjectMeta spec!=:PersistentVolumeClaimSpec
PersistentVolumeClaimVolumeSource|claimName!=
PhotonPersistentDiskVolumeSource|pdID!=
PodAffinityTerm|labelSelector:LabelSelector namespaceSelector:LabelSelector topologyKey!=
PodAffinity|preferredDuringSchedulingIgnoredDuringExecution:WeightedPodAffinityTerm requiredDuringSchedulingIgnoredDuringExecution:PodAffinityTerm
PodAntiAffinity|preferredDuringSchedulingIgnoredDuringExecution:WeightedPodAffinityTerm requiredDuringSchedulingIgnoredDuringExecution:PodAffinityTerm
PodCertificateProjection|keyType! signerName!
PodDNSConfig|options:PodDNSConfigOption
PodDisruptionBudgetSpec|selector:LabelSelector
PodFailurePolicyOnExitCodesRequirement|operator!= values!~
PodFailurePolicyOnPodConditionsPattern|type!=
PodFailurePolicyRule|action!= onExitCodes:PodFailurePolicyOnExitCodesRequirement onPodConditions:PodFailurePolicyOnPodConditionsPattern
PodFailurePolicy|rules!~:PodFailurePolicyRule
PodOS|name!=
PodReadinessGate|conditionType!=
PodResourceClaim|name!=
PodSchedulingGate|name!=
PodSecurityContext|appArmorProfile:AppArmorProfile seLinuxOptions:SELinuxOptions seccompProfile:SeccompProfile sysctls:Sysctl windowsOptions:WindowsSecurityContextOptions
PodSpec|affinity:Affinity containers!~:Container dnsConfig:PodDNSConfig ephemeralContainers:EphemeralContainer hostAliases:HostAlias imagePullSecrets:LocalObjectReference initContainers:Container os:PodOS readinessGates:PodReadinessGate resourceClaims:PodResourceClaim resources:ResourceRequirements schedulingGates:PodSchedulingGate schedulingGroup:PodSchedulingGroup securityContext:PodSecurityContext tolerations:Toleration topologySpreadConstraints:TopologySpreadConstraint volumes:Volume
PodTemplateSpec|metadata=:ObjectMeta spec=:PodSpec
PodsMetricSource|metric!=:MetricIdentifier target!=:MetricTarget
PolicyRule|verbs!~
PortworxVolumeSource|volumeID!=
PreferredSchedulingTerm|preference!=:NodeSelectorTerm weight!=
Probe|exec:ExecAction grpc:GRPCAction httpGet:HTTPGetAction tcpSocket:TCPSocketAction
ProjectedVolumeSource|sources~:VolumeProjection
QuobyteVolumeSource|registry!= volume!=
RBDVolumeSource|image!= keyring= monitors!~ pool= secretRef:LocalObjectReference user=
ReplicaSetSpec|selector!~:LabelSelector template=:PodTemplateSpec
ReplicationControllerSpec|minReadySeconds= replicas= template:PodTemplateSpec
ResourceClaim|name!=
ResourceFieldSelector|resource!=
ResourceMetricSource|name!= target!=:MetricTarget
ResourceQuotaSpec|scopeSelector:ScopeSelector
ResourceRequirements|claims:ResourceClaim
RoleRef|apiGroup= kind!= name!=
ScaleIOVolumeSource|fsType= gateway!= secretRef!~:LocalObjectReference storageMode= system!=
ScaleSpec|replicas=
ScopeSelector|matchExpressions:ScopedResourceSelectorRequirement
ScopedResourceSelectorRequirement|operator!= scopeName!=
SeccompProfile|type!=
SecretEnvSource|name=
SecretKeySelector|key!= name=
SecretProjection|items:KeyToPath name=
SecretVolumeSource|items:KeyToPath
SecurityContext|appArmorProfile:AppArmorProfile capabilities:Capabilities seLinuxOptions:SELinuxOptions seccompProfile:SeccompProfile windowsOptions:WindowsSecurityContextOptions
ServiceAccountTokenProjection|path!=
ServicePort|port!= protocol=
ServiceSpec|ports:ServicePort sessionAffinityConfig:SessionAffinityConfig
SessionAffinityConfig|clientIP:ClientIPConfig
SleepAction|seconds!=
StatefulSetOrdinals|start=
StatefulSetSpec|ordinals:StatefulSetOrdinals persistentVolumeClaimRetentionPolicy:StatefulSetPersistentVolumeClaimRetentionPolicy selector!~:LabelSelector serviceName= template!=:PodTemplateSpec updateStrategy=:StatefulSetUpdateStrategy volumeClaimTemplates:PersistentVolumeClaim
StatefulSetUpdateStrategy|rollingUpdate:RollingUpdateStatefulSetStrategy
StorageOSVolumeSource|secretRef:LocalObjectReference
Subject|kind!= name!=
SuccessPolicy|rules!~:SuccessPolicyRule
Sysctl|name!= value!=
TCPSocketAction|port!
TopologySelectorLabelRequirement|key!= values!~
TopologySelectorTerm|matchLabelExpressions:TopologySelectorLabelRequirement
TopologySpreadConstraint|labelSelector:LabelSelector maxSkew!= topologyKey!= whenUnsatisfiable!=
TypedLocalObjectReference|kind!= name!=
TypedObjectReference|kind!= name!=
VolumeDevice|devicePath!= name!=
VolumeMount|mountPath!= name!=
VolumeProjection|clusterTrustBundle:ClusterTrustBundleProjection configMap:ConfigMapProjection downwardAPI:DownwardAPIProjection podCertificate:PodCertificateProjection secret:SecretProjection serviceAccountToken:ServiceAccountTokenProjection
Volume|awsElasticBlockStore:AWSElasticBlockStoreVolumeSource azureDisk:AzureDiskVolumeSource azureFile:AzureFileVolumeSource cephfs:CephFSVolumeSource cinder:CinderVolumeSource configMap:ConfigMapVolumeSource csi:CSIVolumeSource downwardAPI:DownwardAPIVolumeSource emptyDir:EmptyDirVolumeSource ephemeral:EphemeralVolumeSource fc:FCVolumeSource flexVolume:FlexVolumeSource flocker:FlockerVolumeSource gcePersistentDisk:GCEPersistentDiskVolumeSource gitRepo:GitRepoVolumeSource glusterfs:GlusterfsVolumeSource hostPath:HostPathVolumeSource image:ImageVolumeSource iscsi:ISCSIVolumeSource name!= nfs:NFSVolumeSource persistentVolumeClaim:PersistentVolumeClaimVolumeSource photonPersistentDisk:PhotonPersistentDiskVolumeSource portworxVolume:PortworxVolumeSource projected:ProjectedVolumeSource quobyte:QuobyteVolumeSource rbd:RBDVolumeSource scaleIO:ScaleIOVolumeSource secret:SecretVolumeSource storageos:StorageOSVolumeSource vsphereVolume:VsphereVirtualDiskVolumeSource
VsphereVirtualDiskVolumeSource|volumePath!=
WeightedPodAffinityTerm|podAffinityTerm!=:PodAffinityTerm weight!=
apps/v1 DaemonSet|metadata=:ObjectMeta spec=:DaemonSetSpec
apps/v1 Deployment|metadata=:ObjectMeta spec=:DeploymentSpec
apps/v1 ReplicaSet|metadata=:ObjectMeta spec=:ReplicaSetSpec
apps/v1 StatefulSet|metadata=:ObjectMeta spec=:StatefulSetSpec
autoscaling/v1 Scale|metadata=:ObjectMeta spec=:ScaleSpec
autoscaling/v2 HorizontalPodAutoscaler|metadata=:ObjectMeta spec!=:HorizontalPodAutoscalerSpec
batch/v1 CronJob|metadata=:ObjectMeta spec!=:CronJobSpec
batch/v1 Job|metadata=:ObjectMeta spec=:JobSpec
discovery.k8s.io/v1 EndpointSlice|addressType!= endpoints~:Endpoint metadata=:ObjectMeta ports~:EndpointPort
networking.k8s.io/v1 Ingress|metadata=:ObjectMeta spec=:IngressSpec
networking.k8s.io/v1 NetworkPolicy|metadata=:ObjectMeta spec=:NetworkPolicySpec
policy/v1 PodDisruptionBudget|metadata=:ObjectMeta spec=:PodDisruptionBudgetSpec
rbac.authorization.k8s.io/v1 ClusterRoleBinding|metadata=:ObjectMeta roleRef!=:RoleRef subjects:Subject
rbac.authorization.k8s.io/v1 ClusterRole|aggregationRule:AggregationRule metadata=:ObjectMeta rules~:PolicyRule
rbac.authorization.k8s.io/v1 RoleBinding|metadata=:ObjectMeta roleRef!=:RoleRef subjects:Subject
rbac.authorization.k8s.io/v1 Role|metadata=:ObjectMeta rules~:PolicyRule
storage.k8s.io/v1 StorageClass|allowedTopologies:TopologySelectorTerm metadata=:ObjectMeta provisioner!=
v1 ConfigMap|metadata=:ObjectMeta
v1 Namespace|metadata=:ObjectMeta spec=:NamespaceSpec
v1 PersistentVolumeClaim|metadata=:ObjectMeta spec=:PersistentVolumeClaimSpec
v1 Pod|metadata=:ObjectMeta spec=:PodSpec
v1 ReplicationController|metadata=:ObjectMeta spec=:ReplicationControllerSpec
v1 ResourceQuota|metadata=:ObjectMeta spec=:ResourceQuotaSpec
v1 Secret|metadata=:ObjectMeta
v1 ServiceAccount|imagePullSecrets:LocalObjectReference metadata=:ObjectMeta secrets:ObjectReference
v1 Service|metadata=:ObjectMeta spec=:ServiceSpec
`;
