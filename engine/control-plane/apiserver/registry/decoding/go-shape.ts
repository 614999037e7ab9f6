// How Go serializes empty fields, where the OpenAPI document does not show it. Each list has names of the form
// `Schema.field`.
// Follows kubernetes v1.36 staging/src/k8s.io/api/*/types.go and apimachinery/pkg/apis/meta/v1/types.go.

/**
 * Non-pointer numbers and booleans with `omitempty`, which are omitted when zero. All others without a default are
 * pointers, and keep an explicit zero.
 */
const plainScalars = `
ValidatingAdmissionPolicyStatus.observedGeneration DaemonSetSpec.minReadySeconds DaemonSetStatus.numberAvailable DaemonSetStatus.numberUnavailable
DaemonSetStatus.observedGeneration DaemonSetStatus.updatedNumberScheduled DeploymentSpec.minReadySeconds DeploymentStatus.availableReplicas
DeploymentStatus.observedGeneration DeploymentStatus.readyReplicas DeploymentStatus.replicas DeploymentStatus.unavailableReplicas
DeploymentStatus.updatedReplicas ReplicaSetSpec.minReadySeconds ReplicaSetStatus.availableReplicas ReplicaSetStatus.fullyLabeledReplicas
ReplicaSetStatus.observedGeneration ReplicaSetStatus.readyReplicas StatefulSetSpec.minReadySeconds StatefulSetStatus.currentReplicas
StatefulSetStatus.observedGeneration StatefulSetStatus.readyReplicas StatefulSetStatus.updatedReplicas
HorizontalPodAutoscalerStatus.currentReplicas JobStatus.active JobStatus.failed JobStatus.succeeded AWSElasticBlockStoreVolumeSource.partition
ContainerImage.sizeBytes ContainerPort.hostPort ContainerStateTerminated.signal Event.count EventSeries.count
GCEPersistentDiskVolumeSource.partition PodCondition.observedGeneration PodStatus.observedGeneration Probe.failureThreshold
Probe.initialDelaySeconds Probe.periodSeconds Probe.successThreshold Probe.timeoutSeconds ReplicationControllerSpec.minReadySeconds
ReplicationControllerStatus.availableReplicas ReplicationControllerStatus.fullyLabeledReplicas ReplicationControllerStatus.observedGeneration
ReplicationControllerStatus.readyReplicas ServicePort.nodePort ServiceSpec.healthCheckNodePort EventsEvent.deprecatedCount
ServiceBackendPort.number PodDisruptionBudgetStatus.observedGeneration DeviceSubRequest.count ExactDeviceRequest.count
CustomResourceColumnDefinition.priority CustomResourceDefinitionCondition.observedGeneration CustomResourceDefinitionStatus.observedGeneration
Condition.observedGeneration ObjectMeta.generation Status.code StatusDetails.retryAfterSeconds DeploymentSpec.paused
TokenReviewStatus.authenticated SubjectAccessReviewStatus.denied AWSElasticBlockStoreVolumeSource.readOnly
AzureFilePersistentVolumeSource.readOnly AzureFileVolumeSource.readOnly CSIPersistentVolumeSource.readOnly CephFSPersistentVolumeSource.readOnly
CephFSVolumeSource.readOnly CinderPersistentVolumeSource.readOnly CinderVolumeSource.readOnly Container.stdin Container.stdinOnce Container.tty
EphemeralContainer.stdin EphemeralContainer.stdinOnce EphemeralContainer.tty FCVolumeSource.readOnly FlexPersistentVolumeSource.readOnly
FlexVolumeSource.readOnly GCEPersistentDiskVolumeSource.readOnly GlusterfsPersistentVolumeSource.readOnly GlusterfsVolumeSource.readOnly
ISCSIPersistentVolumeSource.chapAuthDiscovery ISCSIPersistentVolumeSource.chapAuthSession ISCSIPersistentVolumeSource.readOnly
ISCSIVolumeSource.chapAuthDiscovery ISCSIVolumeSource.chapAuthSession ISCSIVolumeSource.readOnly NFSVolumeSource.readOnly NodeSpec.unschedulable
PersistentVolumeClaimVolumeSource.readOnly PodSpec.hostIPC PodSpec.hostNetwork PodSpec.hostPID PortworxVolumeSource.readOnly
QuobyteVolumeSource.readOnly RBDPersistentVolumeSource.readOnly RBDVolumeSource.readOnly ScaleIOPersistentVolumeSource.readOnly
ScaleIOPersistentVolumeSource.sslEnabled ScaleIOVolumeSource.readOnly ScaleIOVolumeSource.sslEnabled ServiceSpec.publishNotReadyAddresses
StorageOSPersistentVolumeSource.readOnly StorageOSVolumeSource.readOnly VolumeMount.readOnly VolumeMountStatus.readOnly
ResourcePolicyRule.clusterScope PriorityClass.globalDefault CustomResourceDefinitionSpec.preserveUnknownFields
CustomResourceDefinitionVersion.deprecated APIServiceSpec.insecureSkipTLSVerify JSONSchemaProps.exclusiveMaximum JSONSchemaProps.exclusiveMinimum
JSONSchemaProps.nullable JSONSchemaProps.uniqueItems JSONSchemaProps.x-kubernetes-embedded-resource JSONSchemaProps.x-kubernetes-int-or-string`;

/** Pointer strings, which keep an explicit empty value, and lists for which empty differs from absent. */
const pointerStrings = `
HPAScalingRules.policies ObjectMeta.managedFields
LeaseSpec.holderIdentity LeaseSpec.preferredHolder LeaseSpec.strategy PersistentVolumeClaimSpec.storageClassName
PersistentVolumeClaimSpec.volumeAttributesClassName PersistentVolumeClaimSpec.volumeMode PersistentVolumeSpec.volumeMode
PersistentVolumeSpec.volumeAttributesClassName Endpoint.hostname Endpoint.nodeName Endpoint.zone DiscoveryEndpointPort.appProtocol
DiscoveryEndpointPort.name DiscoveryEndpointPort.protocol EndpointAddress.nodeName EndpointPort.appProtocol ServicePort.appProtocol
ServiceSpec.internalTrafficPolicy ServiceSpec.ipFamilyPolicy ServiceSpec.loadBalancerClass ServiceSpec.trafficDistribution
IngressSpec.ingressClassName HTTPIngressPath.pathType PodSpec.runtimeClassName PodSpec.preemptionPolicy PodSpec.hostnameOverride
Container.restartPolicy EphemeralContainer.restartPolicy CronJobSpec.timeZone JobSpec.completionMode JobSpec.managedBy
JobSpec.podReplacementPolicy JobStatus.failedIndexes HostPathVolumeSource.type SeccompProfile.localhostProfile AppArmorProfile.localhostProfile
WindowsSecurityContextOptions.gmsaCredentialSpec WindowsSecurityContextOptions.gmsaCredentialSpecName WindowsSecurityContextOptions.runAsUserName
VolumeMount.mountPropagation VolumeMount.recursiveReadOnly TypedLocalObjectReference.apiGroup TypedObjectReference.apiGroup
TypedObjectReference.namespace PodResourceClaim.resourceClaimName PodResourceClaim.resourceClaimTemplateName SecurityContext.procMount
PodSecurityContext.fsGroupChangePolicy PodSecurityContext.supplementalGroupsPolicy PodSecurityContext.seLinuxChangePolicy
StorageClass.reclaimPolicy StorageClass.volumeBindingMode PodDNSConfigOption.value NetworkPolicyPort.protocol LoadBalancerIngress.ipMode
TopologySpreadConstraint.nodeAffinityPolicy TopologySpreadConstraint.nodeTaintsPolicy HPAScalingRules.selectPolicy
IngressClassParametersReference.apiGroup IngressClassParametersReference.namespace IngressClassParametersReference.scope
CSIDriverSpec.fsGroupPolicy PriorityClass.preemptionPolicy AdmissionServiceReference.path AdmissionWebhookClientConfig.url
MutatingWebhook.failurePolicy MutatingWebhook.matchPolicy MutatingWebhook.reinvocationPolicy MutatingWebhook.sideEffects
ValidatingWebhook.failurePolicy ValidatingWebhook.matchPolicy ValidatingWebhook.sideEffects MatchResources.matchPolicy
ValidatingAdmissionPolicySpec.failurePolicy Validation.reason NamedRuleWithOperations.scope RuleWithOperations.scope
ParamRef.parameterNotFoundAction AzureFilePersistentVolumeSource.secretNamespace ISCSIVolumeSource.initiatorName
ISCSIPersistentVolumeSource.initiatorName GlusterfsPersistentVolumeSource.endpointsNamespace ClusterTrustBundleProjection.name
ClusterTrustBundleProjection.signerName DeviceAttribute.string DeviceAttribute.version CustomResourceServiceReference.path
CustomResourceWebhookClientConfig.url CustomResourceDefinitionVersion.deprecationWarning CustomResourceSubresourceScale.labelSelectorPath
ContainerStatus.stopSignal Lifecycle.stopSignal PersistentVolumeClaimStatus.currentVolumeAttributesClassName
MutatingAdmissionPolicySpec.failurePolicy PodFailurePolicyOnExitCodesRequirement.containerName SuccessPolicyRule.succeededIndexes
AzureDiskVolumeSource.cachingMode AzureDiskVolumeSource.fsType CSIVolumeSource.fsType LocalVolumeSource.fsType
PodResourceClaimStatus.resourceClaimName PodSchedulingGroup.podGroupName PortStatus.error ResourceHealth.message
VolumeMountStatus.recursiveReadOnly IngressPortStatus.error PodDisruptionBudgetSpec.unhealthyPodEvictionPolicy AllocatedDeviceStatus.shareID
Device.nodeName DeviceClassSpec.extendedResourceName DeviceConstraint.distinctAttribute DeviceConstraint.matchAttribute
DeviceRequestAllocationResult.shareID NodeAllocatableResourceMapping.capacityKey ResourceSliceSpec.nodeName
VolumeAttachmentSource.persistentVolumeName JSONSchemaProps.$ref JSONSchemaProps.x-kubernetes-list-type JSONSchemaProps.x-kubernetes-map-type
ValidationRule.reason DeleteOptions.propagationPolicy Preconditions.resourceVersion Preconditions.uid`;

/** Non-pointer times, whose zero value prints as `null`. */
const plainTimes = `
DaemonSetCondition.lastTransitionTime DeploymentCondition.lastTransitionTime DeploymentCondition.lastUpdateTime
ReplicaSetCondition.lastTransitionTime StatefulSetCondition.lastTransitionTime TokenRequestStatus.expirationTimestamp
HorizontalPodAutoscalerCondition.lastTransitionTime JobCondition.lastProbeTime JobCondition.lastTransitionTime
CertificateSigningRequestCondition.lastTransitionTime CertificateSigningRequestCondition.lastUpdateTime ContainerStateRunning.startedAt
ContainerStateTerminated.finishedAt ContainerStateTerminated.startedAt Event.firstTimestamp Event.lastTimestamp Event.eventTime
NamespaceCondition.lastTransitionTime NodeCondition.lastHeartbeatTime NodeCondition.lastTransitionTime
PersistentVolumeClaimCondition.lastProbeTime PersistentVolumeClaimCondition.lastTransitionTime PodCondition.lastProbeTime
PodCondition.lastTransitionTime ReplicationControllerCondition.lastTransitionTime EventsEvent.deprecatedFirstTimestamp
EventsEvent.deprecatedLastTimestamp EventsEvent.eventTime FlowSchemaCondition.lastTransitionTime
PriorityLevelConfigurationCondition.lastTransitionTime VolumeError.time CustomResourceDefinitionCondition.lastTransitionTime
Condition.lastTransitionTime APIServiceCondition.lastTransitionTime EventSeries.lastObservedTime EventsEventSeries.lastObservedTime`;

/** Non-pointer quantities, which print as `0` when absent. */
const plainQuantities = "ResourceFieldSelector.divisor Counter.value DeviceCapacity.value";

/** Pointers without `omitempty`, which print `null`. */
const plainPointers =
  "TypedLocalObjectReference.apiGroup TypedObjectReference.apiGroup AzureFilePersistentVolumeSource.secretNamespace";

/** Lists without `omitempty` that the OpenAPI document does not require: `null` when there are none. */
const plainLists = "CustomResourceDefinitionStatus.conditions CustomResourceDefinitionStatus.storedVersions";

/** Lists without `omitempty` of kinds that are stored as protobuf, which cannot tell an empty list from none: an empty one comes back as `null`. */
const emptyAsNullLists = `
EndpointSlice.endpoints EndpointSlice.ports HorizontalPodAutoscalerStatus.currentMetrics Role.rules ClusterRole.rules CSINodeSpec.drivers
CSINodeDriver.topologyKeys LimitRangeSpec.limits ContainerImage.names ProjectedVolumeSource.sources ResourcePolicyRule.namespaces
AllocatedDeviceStatus.conditions DeviceClaim.requests PodFailurePolicy.rules`;

/** Fields that are left out when they are empty, though the OpenAPI document requires them or gives them an empty default. */
const omittedFields = `
ConfigMapEnvSource.name ConfigMapKeySelector.name ConfigMapProjection.name ConfigMapVolumeSource.name LocalObjectReference.name
SecretEnvSource.name SecretKeySelector.name SecretProjection.name ValidatingAdmissionPolicyBindingSpec.validationActions IPAddressSpec.parentRef
CounterSet.counters DeviceCounterConsumption.counters`;

const DROPS_ZERO: ReadonlySet<string> = namesIn(plainScalars);
const KEEPS_EMPTY: ReadonlySet<string> = namesIn(pointerStrings);
const NULL_WHEN_ABSENT: ReadonlySet<string> = namesIn(
  `${plainTimes} ${plainPointers} ${plainLists} ${emptyAsNullLists}`,
);
const EMPTY_AS_NULL: ReadonlySet<string> = namesIn(emptyAsNullLists);
const OMITS_EMPTY: ReadonlySet<string> = namesIn(omittedFields);
const zeroQuantities: ReadonlySet<string> = namesIn(plainQuantities);

/** Whether a zero number or `false` in `Schema.field` is left out. */
export function dropsZero(name: string): boolean {
  return DROPS_ZERO.has(name);
}

/** Whether an empty list in `Schema.field` stays until it is stored, and comes back as none. */
export function storesEmptyAsNull(name: string): boolean {
  return EMPTY_AS_NULL.has(name);
}

/** Whether `Schema.field` is never printed empty. */
export function omitsEmpty(name: string): boolean {
  return OMITS_EMPTY.has(name);
}

/** Whether an empty string in `Schema.field` stays. */
export function keepsEmpty(name: string): boolean {
  return KEEPS_EMPTY.has(name);
}

/** What Go prints for an absent `Schema.field` that is neither a pointer nor in the OpenAPI document's defaults; undefined: nothing. */
export function zeroOf(name: string): null | string | undefined {
  if (NULL_WHEN_ABSENT.has(name)) return null;
  return zeroQuantities.has(name) ? "0" : undefined;
}

function namesIn(list: string): ReadonlySet<string> {
  return new Set(list.split(/\s+/).filter((name) => name !== ""));
}
