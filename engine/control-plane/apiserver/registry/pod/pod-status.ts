// After kubernetes v1.36 pkg/apis/core/validation/validation.go ValidatePodStatusUpdate; not modelled: claims for extended resources.
import type * as api from "../../../../api/generated/types.ts";
import { dnsSubdomainProblems, labelKeyProblems } from "../../../../api/names.ts";
import type { Decoded } from "../decoding/decoded.ts";
import { duplicate, type FieldError, forbidden, invalid, printed } from "../validation/field-error.ts";
import { goStruct } from "../decoding/go-struct.ts";
import { isIpv4, validateIp } from "../validation/ip-address.ts";
import { validateImmutable } from "../metadata.ts";
import { type Errors, isSet, addInvalidErrors } from "../validation/rules.ts";
import {
  type ContainerStatusUpdate,
  validateAllocated,
  validateTransitions,
  validateUsers,
} from "./container-statuses.ts";
import { validateAnnotationsUpdate } from "./pod-annotations.ts";
import type { Pod } from "./scope.ts";

type Status = NonNullable<Pod["status"]>;

export function validatePodStatus(pod: Pod, old: Pod): readonly FieldError[] {
  const errors: Errors = [];
  const { status = {} } = pod;
  const { status: before = {}, spec = {} } = old;
  if (pod.metadata.annotations !== old.metadata.annotations) validateAnnotationsUpdate(pod, old, errors);
  validateConditions(status, errors);
  validateNomination(status, before, old, errors);
  validateGeneration(status.observedGeneration, "status.observedGeneration", errors);
  validateImmutable(status.qosClass ?? "", before.qosClass ?? "", "status.qosClass", errors);
  const lists = statusesOf(pod, old);
  for (const list of lists) validateTransitions(list, spec, errors);
  validateClaims(pod, errors);
  validateIps(status.podIPs, before.podIPs, "status.podIPs", errors);
  validateHostIps(status, before, errors);
  for (const list of lists) validateUsers(list, spec.os?.name ?? "linux", errors);
  for (const list of lists) validateAllocated(list, errors);
  return errors;
}

function statusesOf({ status = {} }: Pod, { status: before = {}, spec = {} }: Pod): readonly ContainerStatusUpdate[] {
  return (["containerStatuses", "initContainerStatuses", "ephemeralContainerStatuses"] as const).map((key) => ({
    now: status[key],
    before: before[key],
    path: `status.${key}`,
    containers: {
      containerStatuses: spec.containers ?? [],
      initContainerStatuses: spec.initContainers ?? [],
      ephemeralContainerStatuses: "ephemeral" as const,
    }[key],
  }));
}

const systemConditions: ReadonlySet<string> = new Set(["PodScheduled", "Ready", "Initialized"]);

function validateConditions({ conditions = [] }: Status, errors: Errors): void {
  for (const [index, { type = "", observedGeneration }] of conditions.entries()) {
    const path = `status.conditions[${index}]`;
    validateGeneration(observedGeneration, `${path}.observedGeneration`, errors);
    if (!systemConditions.has(type)) addInvalidErrors(labelKeyProblems(type), type, `${path}.Type`, errors);
  }
}

function validateGeneration(generation: number | undefined, path: string, errors: Errors): void {
  if (generation !== undefined && generation < 0)
    errors.push(invalid(path, generation, "must be a non-negative integer"));
}

function validateNomination(status: Status, before: Status, { spec }: Pod, errors: Errors): void {
  const { nominatedNodeName: name } = status;
  if (name === before.nominatedNodeName || !isSet(name)) return;
  const path = "status.nominatedNodeName";
  addInvalidErrors(dnsSubdomainProblems(name), name, path, errors);
  if (isSet(spec?.nodeName)) errors.push(forbidden(path, "may not be set on pods that are already bound to a node"));
}

/** Validates `status.resourceClaimStatuses`. */
function validateClaims({ spec, status }: Pod, errors: Errors): void {
  const seen = new Set<string>();
  for (const [index, { name = "", resourceClaimName: claim }] of (status?.resourceClaimStatuses ?? []).entries()) {
    const path = `status.resourceClaimStatuses[${index}]`;
    if (spec?.resourceClaims?.some((entry) => entry.name === name) !== true)
      errors.push(invalid(`${path}.name`, name, "must match the name of an entry in `spec.resourceClaims`"));
    if (seen.has(name)) errors.push(duplicate(`${path}.name`, name));
    seen.add(name);
    if (claim !== undefined) addInvalidErrors(dnsSubdomainProblems(claim), claim, `${path}.name`, errors);
  }
}

type Addresses = readonly Decoded<api.PodIP>[] | undefined;

function validateIps(addresses: Addresses, old: Addresses, path: string, errors: Errors): void {
  if (addresses === undefined || addresses === old) return;
  const accepted = (old ?? []).map(({ ip = "" }) => ip);
  for (const [index, { ip = "" }] of addresses.entries()) validateIp(ip, `${path}[${index}]`, errors, accepted);
  if (addresses.length < 2) return;
  const families = new Set(addresses.map(({ ip = "" }) => isIpv4(ip)));
  if (families.size === 2 && addresses.length === 2) return;
  const found = addresses.map((address) => goStruct("PodIP", address).printed).join(",");
  errors.push(invalid(path, printed(`[${found}]`), "may specify no more than one IP for each IP family"));
}

function validateHostIps({ hostIPs, hostIP = "" }: Status, before: Status, errors: Errors): void {
  const first = hostIPs?.[0]?.ip;
  if (first !== undefined && first !== hostIP)
    errors.push(invalid("status.hostIPs[0].ip", first, "must be equal to `hostIP`"));
  validateIps(hostIPs, before.hostIPs, "status.hostIPs", errors);
}
