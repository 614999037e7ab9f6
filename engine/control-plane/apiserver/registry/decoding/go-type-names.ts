// The named Go types of fields. Error messages print them, but the OpenAPI document lacks them.
// Follows kubernetes v1.36 staging/src/k8s.io/api/GROUP/types.go.

/**
 * A word that ends in `:` is a type, and the words after it are the fields of that type. The types of all other fields
 * follow from their schemas: `string`, `[]v1.Container`.
 */
const namedTypes = `
[]resource.Quantity: CapacityRequestPolicy.validValues []types.UID: UncountedTerminatedPods.failed UncountedTerminatedPods.succeeded
[]v1.Capability: Capabilities.add Capabilities.drop []v1.FinalizerName: NamespaceSpec.finalizers []v1.IPFamily: ServiceSpec.ipFamilies
[]v1.KeyUsage: CertificateSigningRequestSpec.usages []v1.OperationType: NamedRuleWithOperations.operations RuleWithOperations.operations
[]v1.PersistentVolumeAccessMode: PersistentVolumeClaimSpec.accessModes PersistentVolumeClaimStatus.accessModes
PersistentVolumeSpec.accessModes []v1.PolicyType: NetworkPolicySpec.policyTypes []v1.ResourceQuotaScope: ResourceQuotaSpec.scopes
[]v1.UniqueVolumeName: NodeStatus.volumesInUse []v1.ValidationAction: ValidatingAdmissionPolicyBindingSpec.validationActions
[]v1.VolumeLifecycleMode: CSIDriverSpec.volumeLifecycleModes map[string]v1.ExtraValue: UserInfo.extra SubjectAccessReviewSpec.extra
CertificateSigningRequestSpec.extra map[string]v1.Time: PodDisruptionBudgetStatus.disruptedPods map[v1.QualifiedName]resource.Quantity:
CapacityRequirements.requests DeviceRequestAllocationResult.consumedCapacity map[v1.QualifiedName]v1.DeviceAttribute: Device.attributes
map[v1.QualifiedName]v1.DeviceCapacity: Device.capacity map[v1.ResourceName]resource.Quantity:
NodeAllocatableResourceClaimStatus.resources map[v1.ResourceName]v1.ClaimResourceStatus:
PersistentVolumeClaimStatus.allocatedResourceStatuses map[v1.ResourceName]v1.NodeAllocatableResourceMapping:
Device.nodeAllocatableResourceMappings types.UID: BoundObjectReference.uid ConfigMapNodeConfigSource.uid ObjectReference.uid
DeviceRequestAllocationResult.shareID ResourceClaimConsumerReference.uid ObjectMeta.uid OwnerReference.uid Preconditions.uid
StatusDetails.uid v1.AddressType: EndpointSlice.addressType v1.AllocationConfigSource: DeviceAllocationConfiguration.source
v1.AppArmorProfileType: AppArmorProfile.type v1.AzureDataDiskCachingMode: AzureDiskVolumeSource.cachingMode v1.AzureDataDiskKind:
AzureDiskVolumeSource.kind v1.CauseType: StatusCause.reason v1.CompletionMode: JobSpec.completionMode v1.ComponentConditionType:
ComponentCondition.type v1.ConcurrencyPolicy: CronJobSpec.concurrencyPolicy v1.ConditionStatus: DaemonSetCondition.status
DeploymentCondition.status ReplicaSetCondition.status StatefulSetCondition.status HorizontalPodAutoscalerCondition.status
JobCondition.status PodFailurePolicyOnPodConditionsPattern.status CertificateSigningRequestCondition.status ComponentCondition.status
NamespaceCondition.status NodeCondition.status PersistentVolumeClaimCondition.status PodCondition.status
ReplicationControllerCondition.status FlowSchemaCondition.status PriorityLevelConfigurationCondition.status Condition.status
v1.ContainerRestartPolicy: Container.restartPolicy EphemeralContainer.restartPolicy v1.ContainerRestartRuleAction:
ContainerRestartRule.action v1.ContainerRestartRuleOnExitCodesOperator: ContainerRestartRuleOnExitCodes.operator
v1.CoordinatedLeaseStrategy: LeaseSpec.strategy v1.DNSPolicy: PodSpec.dnsPolicy v1.DaemonSetConditionType: DaemonSetCondition.type
v1.DaemonSetUpdateStrategyType: DaemonSetUpdateStrategy.type v1.DeletionPropagation: DeleteOptions.propagationPolicy
v1.DeploymentConditionType: DeploymentCondition.type v1.DeploymentStrategyType: DeploymentStrategy.type v1.DeviceAllocationMode:
DeviceSubRequest.allocationMode ExactDeviceRequest.allocationMode v1.DeviceTaintEffect: DeviceTaint.effect DeviceToleration.effect
v1.DeviceTolerationOperator: DeviceToleration.operator v1.FSGroupPolicy: CSIDriverSpec.fsGroupPolicy v1.FailurePolicyType:
MutatingAdmissionPolicySpec.failurePolicy MutatingWebhook.failurePolicy ValidatingAdmissionPolicySpec.failurePolicy
ValidatingWebhook.failurePolicy v1.FieldSelectorOperator: FieldSelectorRequirement.operator v1.FlowDistinguisherMethodType:
FlowDistinguisherMethod.type v1.FlowSchemaConditionType: FlowSchemaCondition.type v1.FullyQualifiedName:
DeviceConstraint.distinctAttribute DeviceConstraint.matchAttribute v1.HostPathType: HostPathVolumeSource.type v1.IPFamilyPolicy:
ServiceSpec.ipFamilyPolicy v1.JobConditionType: JobCondition.type v1.LabelSelectorOperator: LabelSelectorRequirement.operator
v1.LimitResponseType: LimitResponse.type v1.LimitType: LimitRangeItem.type v1.LoadBalancerIPMode: LoadBalancerIngress.ipMode
v1.ManagedFieldsOperationType: ManagedFieldsEntry.operation v1.MatchPolicyType: MatchResources.matchPolicy MutatingWebhook.matchPolicy
ValidatingWebhook.matchPolicy v1.MountPropagationMode: VolumeMount.mountPropagation v1.NamespaceConditionType: NamespaceCondition.type
v1.NamespacePhase: NamespaceStatus.phase v1.NodeAddressType: NodeAddress.type v1.NodeConditionType: NodeCondition.type
v1.NodeInclusionPolicy: TopologySpreadConstraint.nodeAffinityPolicy TopologySpreadConstraint.nodeTaintsPolicy v1.NodePhase:
NodeStatus.phase v1.NodeSelectorOperator: NodeSelectorRequirement.operator v1.OSName: PodOS.name v1.ParameterNotFoundActionType:
ParamRef.parameterNotFoundAction v1.PatchType: Mutation.patchType v1.PathType: HTTPIngressPath.pathType
v1.PersistentVolumeClaimConditionType: PersistentVolumeClaimCondition.type v1.PersistentVolumeClaimModifyVolumeStatus:
ModifyVolumeStatus.status v1.PersistentVolumeClaimPhase: PersistentVolumeClaimStatus.phase v1.PersistentVolumeClaimRetentionPolicyType:
StatefulSetPersistentVolumeClaimRetentionPolicy.whenDeleted StatefulSetPersistentVolumeClaimRetentionPolicy.whenScaled
v1.PersistentVolumeMode: PersistentVolumeClaimSpec.volumeMode PersistentVolumeSpec.volumeMode v1.PersistentVolumePhase:
PersistentVolumeStatus.phase v1.PersistentVolumeReclaimPolicy: PersistentVolumeSpec.persistentVolumeReclaimPolicy
StorageClass.reclaimPolicy v1.PodConditionType: PodFailurePolicyOnPodConditionsPattern.type PodCondition.type
PodReadinessGate.conditionType v1.PodFSGroupChangePolicy: PodSecurityContext.fsGroupChangePolicy v1.PodFailurePolicyAction:
PodFailurePolicyRule.action v1.PodFailurePolicyOnExitCodesOperator: PodFailurePolicyOnExitCodesRequirement.operator
v1.PodManagementPolicyType: StatefulSetSpec.podManagementPolicy v1.PodPhase: PodStatus.phase v1.PodQOSClass: PodStatus.qosClass
v1.PodReplacementPolicy: JobSpec.podReplacementPolicy v1.PodSELinuxChangePolicy: PodSecurityContext.seLinuxChangePolicy
v1.PreemptionPolicy: PodSpec.preemptionPolicy PriorityClass.preemptionPolicy v1.PriorityLevelConfigurationConditionType:
PriorityLevelConfigurationCondition.type v1.PriorityLevelEnablement: PriorityLevelConfigurationSpec.type v1.ProcMountType:
SecurityContext.procMount v1.Protocol: ContainerPort.protocol EndpointPort.protocol PortStatus.protocol ServicePort.protocol
DiscoveryEndpointPort.protocol IngressPortStatus.protocol NetworkPolicyPort.protocol v1.PullPolicy: Container.imagePullPolicy
EphemeralContainer.imagePullPolicy ImageVolumeSource.pullPolicy v1.QualifiedName: NodeAllocatableResourceMapping.capacityKey
v1.RecursiveReadOnlyMode: VolumeMount.recursiveReadOnly VolumeMountStatus.recursiveReadOnly v1.ReinvocationPolicyType:
MutatingAdmissionPolicySpec.reinvocationPolicy MutatingWebhook.reinvocationPolicy v1.ReplicaSetConditionType: ReplicaSetCondition.type
v1.ReplicationControllerConditionType: ReplicationControllerCondition.type v1.RequestConditionType:
CertificateSigningRequestCondition.type v1.ResourceHealthStatus: ResourceHealth.health v1.ResourceID: ResourceHealth.resourceID
v1.ResourceList: ContainerStatus.allocatedResources LimitRangeItem.default LimitRangeItem.defaultRequest LimitRangeItem.max
LimitRangeItem.maxLimitRequestRatio LimitRangeItem.min NodeStatus.allocatable NodeStatus.capacity
PersistentVolumeClaimStatus.allocatedResources PersistentVolumeClaimStatus.capacity PersistentVolumeSpec.capacity PodSpec.overhead
PodStatus.allocatedResources ResourceQuotaSpec.hard ResourceQuotaStatus.hard ResourceQuotaStatus.used ResourceRequirements.limits
ResourceRequirements.requests VolumeResourceRequirements.limits VolumeResourceRequirements.requests Overhead.podFixed v1.ResourceName:
ContainerResourceMetricSource.name ContainerResourceMetricStatus.name ResourceMetricSource.name ResourceMetricStatus.name
ContainerResizePolicy.resourceName ResourceStatus.name v1.ResourceQuotaScope: ScopedResourceSelectorRequirement.scopeName
v1.ResourceResizeRestartPolicy: ContainerResizePolicy.restartPolicy v1.RestartPolicy: PodSpec.restartPolicy v1.ScopeSelectorOperator:
ScopedResourceSelectorRequirement.operator v1.PodResizeStatus: PodStatus.resize v1.ScopeType: NamedRuleWithOperations.scope RuleWithOperations.scope v1.SeccompProfileType:
SeccompProfile.type v1.SecretType: Secret.type v1.ServiceAffinity: ServiceSpec.sessionAffinity v1.ServiceExternalTrafficPolicy:
ServiceSpec.externalTrafficPolicy v1.ServiceInternalTrafficPolicy: ServiceSpec.internalTrafficPolicy v1.ServiceType: ServiceSpec.type
v1.SideEffectClass: MutatingWebhook.sideEffects ValidatingWebhook.sideEffects v1.Signal: ContainerStatus.stopSignal Lifecycle.stopSignal
v1.StatefulSetConditionType: StatefulSetCondition.type v1.StatefulSetUpdateStrategyType: StatefulSetUpdateStrategy.type v1.StatusReason:
Validation.reason Status.reason v1.StorageMedium: EmptyDirVolumeSource.medium v1.SubjectKind: FlowSubject.kind
v1.SupplementalGroupsPolicy: PodSecurityContext.supplementalGroupsPolicy v1.TaintEffect: Taint.effect Toleration.effect
v1.TerminationMessagePolicy: Container.terminationMessagePolicy EphemeralContainer.terminationMessagePolicy v1.TolerationOperator:
Toleration.operator v1.URIScheme: HTTPGetAction.scheme v1.UnhealthyPodEvictionPolicyType:
PodDisruptionBudgetSpec.unhealthyPodEvictionPolicy v1.UniqueVolumeName: AttachedVolume.name v1.UnsatisfiableConstraintAction:
TopologySpreadConstraint.whenUnsatisfiable v1.Verbs: APIResource.verbs v1.VolumeBindingMode: StorageClass.volumeBindingMode
v2.HPAScalingPolicyType: HPAScalingPolicy.type v2.HorizontalPodAutoscalerConditionType: HorizontalPodAutoscalerCondition.type
v2.MetricSourceType: MetricSpec.type MetricStatus.type v2.MetricTargetType: MetricTarget.type v2.ScalingPolicySelect:
HPAScalingRules.selectPolicy`;

/** `v1.Protocol` for `ContainerPort.protocol`. */
export const typeNames: ReadonlyMap<string, string> = namesByField(namedTypes);

function namesByField(text: string): ReadonlyMap<string, string> {
  const names = new Map<string, string>();
  let name = "";
  for (const word of text.trim().split(/\s+/)) {
    if (word.endsWith(":")) name = word.slice(0, -1);
    else names.set(word, name);
  }
  return names;
}
