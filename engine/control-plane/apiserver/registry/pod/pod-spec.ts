// After kubernetes v1.36 pkg/apis/core/validation/validation.go ValidatePodSpec.
import { dnsLabelProblems, dnsSubdomainProblems, labelKeyProblems } from "../../../../api/names.ts";
import { duplicate, forbidden, invalid, notFound, required, tooLong } from "../validation/field-error.ts";
import { validateLabels } from "../metadata.ts";
import { requireInRange, INT32_MAX, isSet, requireOneOf, addInvalidErrors } from "../validation/rules.ts";
import { validateAffinity } from "./affinity.ts";
import { validateContainers, validateInitContainers } from "./containers.ts";
import { validateEphemeralContainers } from "./ephemeral-containers.ts";
import { validateOs } from "./os.ts";
import { validateDnsConfig, validateHostAliases } from "./pod-network.ts";
import { validatePodResources } from "./pod-resources.ts";
import { validateRequirements } from "./resources.ts";
import { validateResourceClaims } from "./resource-claims.ts";
import { containersOf, type PodSpec, type PodSpecScope } from "./scope.ts";
import { validateHostUsers, validatePodContext } from "./security-context.ts";
import { validateTolerations } from "./tolerations.ts";
import { validateSpread } from "./topology-spread.ts";
import { type VolumeScope, validateVolumes } from "./volumes.ts";
import { validateHostProcesses } from "./windows-options.ts";

/** All rules for a pod spec, in upstream's order. */
export function validatePodSpec(spec: PodSpec, volumeScope: VolumeScope): void {
  const { errors, path } = volumeScope;
  if (spec.terminationGracePeriodSeconds === undefined) errors.push(required(`${path}.terminationGracePeriodSeconds`));
  const volumes = validateVolumes(spec, volumeScope);
  const claims = new Set((spec.resourceClaims ?? []).flatMap(({ name }) => (isSet(name) ? [name] : [])));
  const scope: PodSpecScope = { ...volumeScope, spec, volumes, claims, hostUsers: spec.hostUsers !== false };
  validateResourceClaims(scope);
  validateContainers(scope);
  validateInitContainers(scope);
  validateEphemeralContainers(scope);
  if (spec.resources !== undefined) validatePodResources(spec.resources, scope);
  validateHostPorts(scope);
  requireOneOf(spec.restartPolicy, ["Always", "OnFailure", "Never"], `${path}.restartPolicy`, errors);
  requireOneOf(
    spec.dnsPolicy,
    ["ClusterFirstWithHostNet", "ClusterFirst", "Default", "None"],
    `${path}.dnsPolicy`,
    errors,
  );
  validateLabels(spec.nodeSelector, `${path}.nodeSelector`, errors);
  if (spec.securityContext !== undefined) validatePodContext(spec.securityContext, scope);
  if (spec.affinity !== undefined) validateAffinity(spec.affinity, `${path}.affinity`, errors);
  validateDnsConfig(spec, path, errors);
  validateGates(scope);
  if (spec.topologySpreadConstraints !== undefined) {
    validateSpread(spec.topologySpreadConstraints, `${path}.topologySpreadConstraints`, errors);
  }
  validateHostProcesses(scope);
  validateHostUsers(scope);
  validateHostname(scope);
  validateNames(scope);
  if (spec.tolerations !== undefined) validateTolerations(spec.tolerations, `${path}.tolerations`, errors);
  validateHostAliases(spec.hostAliases, `${path}.hostAliases`, errors);
  validateClasses(scope);
  validateOs(scope);
  validateFileSources(scope);
}

const HOSTNAME_BYTES_MAX = 64;

/** Source: validatePodHostName; HostnameOverride is on since 1.35. */
function validateHostname({ spec, path, errors }: PodSpecScope): void {
  const { hostnameOverride: name, setHostnameAsFQDN, hostNetwork } = spec;
  if (name === undefined) return;
  const at = `${path}.hostnameOverride`;
  if (setHostnameAsFQDN === true) errors.push(forbidden(at, "may not be specified when setHostnameAsFQDN is true"));
  if (hostNetwork === true) errors.push(forbidden(at, "may not be specified when hostNetwork is true"));
  if (name.length > HOSTNAME_BYTES_MAX) errors.push(tooLong(at, HOSTNAME_BYTES_MAX));
  addInvalidErrors(dnsSubdomainProblems(name), name, at, errors);
}

/** A `fileKeyRef` must refer to an emptyDir volume. Source: validateFileKeyRefVolumes. */
function validateFileSources({ spec, path, errors }: PodSpecScope): void {
  for (const [containerPath, { env = [] }] of containersOf({ spec, path })) {
    for (const [index, { valueFrom }] of env.entries()) {
      if (valueFrom?.fileKeyRef === undefined) continue;
      const { volumeName = "" } = valueFrom.fileKeyRef;
      const field = `${containerPath}.env[${index}].valueFrom.fileKeyRef.volumeName`;
      const volume = spec.volumes?.findLast(({ name = "" }) => name === volumeName);
      if (volume === undefined) errors.push(notFound(field, volumeName));
      else if (volume.emptyDir === undefined)
        errors.push(invalid(field, volumeName, "referenced volume must be of type emptyDir"));
    }
  }
}

/** With `hostNetwork`, each host port must equal its container port. */
function validateHostPorts({ spec, path, isPod, errors }: PodSpecScope): void {
  if (spec.hostNetwork !== true) return;
  for (const [index, { ports = [] }] of (spec.containers ?? []).entries()) {
    for (const [portIndex, { hostPort = 0, containerPort = 0 }] of ports.entries()) {
      if (hostPort === containerPort || (!isPod && hostPort === 0)) continue;
      const detail = "must match `containerPort` when `hostNetwork` is true";
      errors.push(invalid(`${path}.containers[${index}].ports[${portIndex}].hostPort`, hostPort, detail));
    }
  }
}

function validateGates({ spec, path, errors }: PodSpecScope): void {
  for (const [index, { conditionType = "" }] of (spec.readinessGates ?? []).entries()) {
    addInvalidErrors(
      labelKeyProblems(conditionType),
      conditionType,
      `${path}.readinessGates[${index}].conditionType`,
      errors,
    );
  }
  const seen = new Set<string>();
  for (const [index, { name = "" }] of (spec.schedulingGates ?? []).entries()) {
    const at = `${path}.schedulingGates[${index}]`;
    addInvalidErrors(labelKeyProblems(name), name, at, errors);
    if (seen.has(name)) errors.push(duplicate(at, name));
    seen.add(name);
  }
}

function validateNames({ spec, path, errors }: PodSpecScope): void {
  const { serviceAccountName, nodeName, activeDeadlineSeconds, hostname, subdomain } = spec;
  if (isSet(serviceAccountName)) {
    addInvalidErrors(
      dnsSubdomainProblems(serviceAccountName),
      serviceAccountName,
      `${path}.serviceAccountName`,
      errors,
    );
  }
  if (isSet(nodeName)) addInvalidErrors(dnsSubdomainProblems(nodeName), nodeName, `${path}.nodeName`, errors);
  if (activeDeadlineSeconds !== undefined) {
    requireInRange(activeDeadlineSeconds, [1, INT32_MAX], `${path}.activeDeadlineSeconds`, errors);
  }
  if (isSet(hostname)) addInvalidErrors(dnsLabelProblems(hostname), hostname, `${path}.hostname`, errors);
  if (isSet(subdomain)) addInvalidErrors(dnsLabelProblems(subdomain), subdomain, `${path}.subdomain`, errors);
}

function validateClasses(scope: PodSpecScope): void {
  const { spec, path, errors } = scope;
  const { priorityClassName, runtimeClassName, preemptionPolicy, overhead } = spec;
  if (isSet(priorityClassName)) {
    addInvalidErrors(dnsSubdomainProblems(priorityClassName), priorityClassName, `${path}.priorityClassName`, errors);
  }
  if (runtimeClassName !== undefined) {
    addInvalidErrors(dnsSubdomainProblems(runtimeClassName), runtimeClassName, `${path}.runtimeClassName`, errors);
  }
  if (preemptionPolicy !== undefined)
    requireOneOf(preemptionPolicy, ["PreemptLowerPriority", "Never"], `${path}.preemptionPolicy`, errors);
  if (overhead !== undefined) validateRequirements({ limits: overhead }, `${path}.overhead`, scope);
}
