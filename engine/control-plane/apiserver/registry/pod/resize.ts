// After kubernetes v1.36 pkg/apis/core/validation/validation.go ValidatePodResize and pkg/registry/core/pod/strategy.go podResizeStrategy;
// not modelled: resources that come from ResourceClaims.
import type * as api from "../../../../api/generated/types.ts";
import { qosClassOf } from "../../../../api/pod.ts";
import { isSemanticallyEqual } from "../../../../api/semantic-equal.ts";
import { type FieldError, forbidden, invalid } from "../validation/field-error.ts";
import { subdomainName, validateMetadata } from "../metadata.ts";
import type { Errors } from "../validation/rules.ts";
import { withField } from "../copy-on-write.ts";
import { isMirror } from "./pod-annotations.ts";
import { validatePodBody } from "./pod-rules.ts";
import type { Requirements } from "./resources.ts";
import type { Container, Pod, PodSpec } from "./scope.ts";

const LISTS = ["containers", "initContainers"] as const;

/**
 * Returns the old spec with the new resources and resize policies. A changed container list is kept so that validation
 * rejects it.
 */
export function prepareResize(spec: PodSpec, old: PodSpec): PodSpec {
  if (LISTS.some((list) => (spec[list] ?? []).length !== (old[list] ?? []).length)) return spec;
  let merged = withField(old, "resources", spec.resources);
  for (const list of LISTS) merged = withField(merged, list, withNewResources(spec[list] ?? [], old[list]));
  return merged;
}

function withNewResources(
  containers: readonly Container[],
  old: readonly Container[] | undefined,
): readonly Container[] | undefined {
  if (old === undefined) return undefined;
  if (containers.some(({ name }, index) => name !== old[index]?.name)) return containers;
  return old.map((container, index) => {
    const { resources, resizePolicy } = containers[index] ?? {};
    return withField(withField(container, "resources", resources), "resizePolicy", resizePolicy);
  });
}

export function validateResize(pod: Pod, old: Pod): readonly FieldError[] {
  if (isMirror(old)) return [forbidden("[]", "static pods cannot be resized")];
  if (old.spec?.os?.name === "windows") return [forbidden("[]", "windows pods cannot be resized")];
  const errors: Errors = [...validateMetadata(pod, true, subdomainName), ...validatePodBody(pod)];
  const { spec = {} } = pod;
  const { spec: before = {} } = old;
  validateResizable(spec, old, errors);
  validatePodLevelResources(spec.resources, before.resources, errors);
  const orderErrors = LISTS.flatMap((list) => orderProblems(spec[list] ?? [], before[list] ?? [], list));
  if (orderErrors.length > 0) return [...errors, ...orderErrors];
  for (const list of ["initContainers", "containers"] as const) validateRemovals(spec, before, list, errors);
  for (const list of LISTS) validateMutations(spec, before, list, errors);
  return errors;
}

/** The QoS class must not change, and the Pod's node must support resizing. */
function validateResizable(spec: PodSpec, { spec: before, status = {} }: Pod, errors: Errors): void {
  const { qosClass, containerStatuses } = status;
  if ((qosClass ?? qosClassOf(before as api.PodSpec)) !== qosClassOf(spec as api.PodSpec))
    errors.push(invalid("spec", qosClass ?? "", "Pod QOS Class may not change as a result of resizing"));
  const running = containerStatuses?.find(({ state }) => state?.running !== undefined);
  if (running !== undefined && running.resources === undefined)
    errors.push(forbidden("spec", "Pod running on node without support for resize"));
}

function validatePodLevelResources(
  current: Requirements | undefined,
  before: Requirements | undefined,
  errors: Errors,
): void {
  const path = "spec.resources";
  if (before !== undefined && current === undefined)
    return void errors.push(forbidden(path, "pod-level resources cannot be removed"));
  for (const part of ["requests", "limits"] as const) {
    if (isAnyRemoved(current?.[part], before?.[part]))
      errors.push(forbidden(`${path}.${part}`, `pod-level resource ${part} cannot be removed`));
  }
  if (!isSemanticallyEqual(withoutCompute(current), withoutCompute(before)))
    errors.push(forbidden("spec", "only cpu and memory resources are mutable at pod-level"));
}

type List = (typeof LISTS)[number];

function orderProblems(containers: readonly Container[], old: readonly Container[], list: List): readonly FieldError[] {
  if (containers.length !== old.length)
    return [forbidden(`spec.${list}`, `${list} may not be added or removed on resize`)];
  return old.flatMap(({ name }, index) =>
    containers[index]?.name === name
      ? []
      : [forbidden(`spec.${list}[${index}].name`, `${list} may not be renamed or reordered on resize`)],
  );
}

function validateRemovals(spec: PodSpec, old: PodSpec, list: List, errors: Errors): void {
  for (const [index, { resources }] of (old[list] ?? []).entries()) {
    const current = spec[list]?.[index]?.resources;
    for (const part of ["requests", "limits"] as const) {
      if (!isAnyRemoved(current?.[part], resources?.[part])) continue;
      errors.push(forbidden(`spec.${list}[${index}].resources.${part}`, `resource ${part} cannot be removed`));
    }
  }
}

function validateMutations(spec: PodSpec, old: PodSpec, list: List, errors: Errors): void {
  for (const [index, container] of (spec[list] ?? []).entries()) {
    const before = old[list]?.[index] ?? {};
    const hasOtherChanges = !isSemanticallyEqual(withoutAmounts(container), withoutAmounts(before));
    if (list === "containers") {
      if (hasOtherChanges) errors.push(forbidden("spec", "only cpu and memory resources are mutable"));
      continue;
    }
    const path = `spec.initContainers[${index}]`;
    if (hasOtherChanges)
      errors.push(forbidden(path, "only cpu and memory resources for init or sidecar containers are mutable"));
    if (container.restartPolicy === "Always" || isSemanticallyEqual(container, before)) continue;
    for (const { restartPolicy } of container.resizePolicy ?? []) {
      if (restartPolicy !== "RestartContainer") continue;
      const detail = "non-sidecar init containers with a resize policy of RestartContainer cannot be resized";
      errors.push(forbidden(path, detail));
    }
  }
}

type Amounts = Requirements["requests"];

function isAnyRemoved(current: Amounts, before: Amounts): boolean {
  return Object.keys(before ?? {}).some((name) => current?.[name] === undefined);
}

function withoutAmounts(container: Container): object {
  return { ...container, resources: withoutCompute(container.resources) };
}

function withoutCompute({ limits, requests, claims }: Requirements = {}): object {
  return { limits: withoutCpuAndMemory(limits), requests: withoutCpuAndMemory(requests), claims: claims ?? [] };
}

function withoutCpuAndMemory(amounts: Amounts): object {
  const { cpu: _, memory: _m, ...others } = amounts ?? {};
  return others;
}
