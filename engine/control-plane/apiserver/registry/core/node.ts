// After kubernetes v1.36 pkg/registry/core/node/strategy.go, pkg/apis/core/validation ValidateNode; not modelled: declared features.
import type * as api from "../../../../api/generated/types.ts";
import { labelValueProblems } from "../../../../api/names.ts";
import { nodeCells } from "../../../../api/node.ts";
import type { Decoded, DecodedObject } from "../decoding/decoded.ts";
import { duplicate, type FieldError, forbidden, internalError, invalid } from "../validation/field-error.ts";
import { goStruct } from "../decoding/go-struct.ts";
import { isCidr, isIpv4, validateCidr } from "../validation/ip-address.ts";
import { cidrWarnings } from "../validation/ip-warnings.ts";
import { jsonProblem } from "../../../../api/json-problem.ts";
import { kindStrategy } from "../kind-strategy.ts";
import { validateLabelName } from "../metadata.ts";
import { validateTaintEffect } from "../pod/tolerations.ts";
import { roundAmounts } from "../validation/resource-amounts.ts";
import { validateResourceValue } from "../validation/resource-names.ts";
import { type Errors, isSet } from "../validation/rules.ts";
import { withField, withParts } from "../copy-on-write.ts";
import type { Cell, Strategy } from "../strategy.ts";

type Node = DecodedObject<api.Node>;
type Spec = Decoded<api.NodeSpec>;
type Status = Decoded<api.NodeStatus>;

/** A legacy annotation that is still validated, although no component reads it. */
const AVOID_PODS = "scheduler.alpha.kubernetes.io/preferAvoidPods";

export const nodes: Strategy<Node> = kindStrategy<Node>({
  place: ["", "v1", "nodes"],
  keepsStatusOnCreate: true,
  defaults: (node) =>
    withParts(node, {
      spec: withBothCidrs,
      status: (status) => withAllocatable(withParts(status, { capacity: roundAmounts, allocatable: roundAmounts })),
    }),
  prepareForCreate: withoutConfigSource,
  prepareForUpdate: (node, old) => (old.spec?.configSource === undefined ? withoutConfigSource(node) : node),
  validate: validateNode,
  validateUpdate: (node, old) => [
    ...validateAnnotations(node),
    ...validateAddresses(node),
    ...(node.spec === old.spec ? [] : validateUpdate(node, old)),
  ],
  prepareStatus: (node, old) =>
    old.status?.config === undefined
      ? withParts(node, { status: (status) => withField(status, "config", undefined) })
      : node,
  validateStatus: (node) => [...validateResources(node), ...validateAddresses(node)],
  warnings: ({ spec = {} }) => [
    ...(isSet(spec.externalID) ? ["spec.externalID: this field is deprecated, and is unused by Kubernetes"] : []),
    ...(spec.podCIDRs ?? []).flatMap((range, index) => cidrWarnings(range, `spec.podCIDRs[${index}]`)),
  ],
  cells,
  fields: { "spec.unschedulable": (node) => String(node.spec?.unschedulable === true) },
});

/** Kubelets are no longer configured by a ConfigMap. */
function withoutConfigSource(node: Node): Node {
  return withParts(node, { spec: (spec) => withField(spec, "configSource", undefined) });
}

/** Keeps the legacy `podCIDR` equal to the first of `podCIDRs`. */
function withBothCidrs(spec: Spec): Spec {
  const { podCIDR, podCIDRs } = spec;
  const [first] = podCIDRs ?? [];
  // If they differ, `podCIDR` wins. Source: pkg/apis/core/v1/conversion.go.
  if (podCIDR === undefined || podCIDR === first) return first === undefined ? spec : withField(spec, "podCIDR", first);
  return { ...spec, podCIDRs: [podCIDR] };
}

/** `allocatable` defaults to `capacity`. */
function withAllocatable(status: Status): Status {
  const { capacity, allocatable } = status;
  return capacity === undefined || allocatable !== undefined ? status : { ...status, allocatable: capacity };
}

function validateNode(node: Node): readonly FieldError[] {
  const { spec = {} } = node;
  const errors: Errors = [...validateAnnotations(node)];
  validateTaints(spec, errors);
  errors.push(...validateResources(node));
  validateRanges(spec.podCIDRs ?? [], errors);
  return errors;
}

function validateAnnotations({ metadata }: Node): readonly FieldError[] {
  const avoided = metadata.annotations?.[AVOID_PODS] ?? "";
  const problem = avoided === "" ? undefined : jsonProblem(avoided);
  return problem === undefined ? [] : [invalid("metadata.annotations.AvoidPods", AVOID_PODS, problem)];
}

function validateRanges(ranges: readonly string[], errors: Errors): void {
  const path = "spec.podCIDRs";
  for (const [index, range] of ranges.entries()) validateCidr(range, `${path}[${index}]`, errors);
  if (ranges.length < 2) return;
  const broken = ranges.findIndex((range) => !isCidr(range));
  if (broken >= 0) {
    const found = `invalid CIDR[${broken}]: <nil> (invalid CIDR address: ${ranges[broken]})`;
    errors.push(internalError(path, `invalid PodCIDRs. failed to check with dual stack with error:${found}`));
  }
  const families = new Set(ranges.map((range) => isIpv4(range.split("/")[0])));
  if (broken >= 0 || ranges.length > 2 || families.size < 2)
    errors.push(invalid(path, ranges, "may specify no more than one CIDR for each IP family"));
}

function validateTaints({ taints = [] }: Spec, errors: Errors): void {
  const seen = new Set<string>();
  for (const [index, taint] of taints.entries()) {
    const path = `metadata.taints[${index}]`;
    const { key = "", value = "", effect = "" } = taint;
    validateLabelName(key, `${path}.key`, errors);
    const problems = labelValueProblems(value);
    if (problems.length > 0) errors.push(invalid(`${path}.value`, value, problems.join(";")));
    validateTaintEffect(effect, `${path}.effect`, errors);
    const pair = `${effect}/${key}`;
    if (seen.has(pair)) {
      errors.push({
        ...duplicate(path, goStruct("Taint", taint)),
        detail: "taints must be unique by key and effect pair",
      });
    }
    seen.add(pair);
  }
}

function validateResources({ status }: Node): readonly FieldError[] {
  const errors: Errors = [];
  for (const list of ["capacity", "allocatable"] as const) {
    const amounts = status?.[list];
    for (const name in amounts) validateResourceValue(name, amounts[name] ?? "0", `status.${list}.${name}`, errors);
  }
  return errors;
}

function validateAddresses({ status }: Node): readonly FieldError[] {
  const errors: Errors = [];
  const seen = new Set<string>();
  for (const [index, address] of (status?.addresses ?? []).entries()) {
    const key = `${address.type}/${address.address}`;
    if (seen.has(key)) errors.push(duplicate(`status.addresses[${index}]`, goStruct("NodeAddress", address)));
    seen.add(key);
  }
  return errors;
}

function validateUpdate(node: Node, old: Node): readonly FieldError[] {
  const errors: Errors = [];
  const { spec = {} } = node;
  const { podCIDRs: before = [], providerID = "", externalID = "" } = old.spec ?? {};
  const detail = 'node updates may not change podCIDR except from "" to valid';
  if (before.length > 0 && before.join() !== (spec.podCIDRs ?? []).join())
    errors.push(forbidden("spec.podCIDRs", detail));
  if (providerID !== "" && providerID !== spec.providerID) {
    errors.push(forbidden("spec.providerID", 'node updates may not change providerID except from "" to valid'));
  }
  validateTaints(spec, errors);
  if (externalID !== (spec.externalID ?? "")) errors.push(forbidden("spec.externalID", "may not be updated"));
  return errors;
}

function cells(node: Node, now: number): readonly Cell[] {
  const row = nodeCells(node as unknown as api.Node, now);
  const { name, status, roles, age, version, internalIp, externalIp, osImage, kernelVersion, containerRuntime } = row;
  return [name, status, roles, age, version, internalIp, externalIp, osImage, kernelVersion, containerRuntime];
}
