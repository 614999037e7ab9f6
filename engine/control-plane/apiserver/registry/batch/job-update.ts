// After kubernetes v1.36 pkg/apis/batch/validation/validation.go ValidateJobSpecUpdate and job/strategy.go shouldAllowMutablePodTemplate.
import type * as api from "../../../../api/generated/types.ts";
import { isSemanticallyEqual } from "../../../../api/semantic-equal.ts";
import type { DecodedObject } from "../decoding/decoded.ts";
import { invalid, printed } from "../validation/field-error.ts";
import { goStruct } from "../decoding/go-struct.ts";
import { validateImmutable } from "../metadata.ts";
import type { PodSpec, Template } from "../pod/scope.ts";
import type { Errors } from "../validation/rules.ts";
import { withField } from "../copy-on-write.ts";
import { printSelector, printTemplate } from "../template.ts";
import type { JobSpec } from "./job-spec.ts";

type Job = DecodedObject<api.Job>;

/** Rejects changes to fields that are always immutable, or immutable once the Job runs. */
export function validateImmutableJobFields(job: Job, old: Job, errors: Errors): void {
  const { spec = {} } = job;
  const before = old.spec ?? {};
  validateCompletions(spec, before, errors);
  if (!isSemanticallyEqual(spec.selector, before.selector)) {
    errors.push(invalid("spec.selector", printSelector(spec.selector), "field is immutable"));
  }
  validateTemplateUpdate(spec.template ?? {}, old, errors);
  validateImmutable(spec.completionMode, before.completionMode, "spec.completionMode", errors);
  validatePolicy(spec.podFailurePolicy, before.podFailurePolicy, "podFailurePolicy", errors);
  validateImmutable(spec.backoffLimitPerIndex, before.backoffLimitPerIndex, "spec.backoffLimitPerIndex", errors);
  validateImmutable(spec.managedBy, before.managedBy, "spec.managedBy", errors);
  validatePolicy(spec.successPolicy, before.successPolicy, "successPolicy", errors);
}

function validatePolicy(
  policy: object | undefined,
  old: object | undefined,
  key: "podFailurePolicy" | "successPolicy",
  errors: Errors,
): void {
  if (isSemanticallyEqual(policy, old)) return;
  const type = key === "podFailurePolicy" ? "PodFailurePolicy" : "SuccessPolicy";
  errors.push(
    invalid(`spec.${key}`, policy === undefined ? printed("null") : goStruct(type, policy), "field is immutable"),
  );
}

function validateCompletions(spec: JobSpec, old: JobSpec, errors: Errors): void {
  if (spec.completionMode !== "Indexed")
    return validateImmutable(spec.completions, old.completions, "spec.completions", errors);
  const { completions, parallelism } = spec;
  if (completions === undefined || completions === old.completions || completions === parallelism) return;
  errors.push(invalid("spec.completions", completions, "can only be modified in tandem with spec.parallelism"));
}

/** A suspended Job without Pods may still change its scheduling constraints and container resources. */
function validateTemplateUpdate(template: Template, old: Job, errors: Errors): void {
  const before = old.spec?.template ?? {};
  if (!isIdle(old)) {
    if (!isSemanticallyEqual(template, before))
      errors.push(invalid("spec.template", printTemplate(template), "field is immutable"));
    return;
  }
  const spec = template.spec ?? {};
  if (isSemanticallyEqual(spec, withMutableFieldsFrom(spec, before.spec ?? {}))) return;
  errors.push(invalid("spec.template.spec", goStruct("PodSpec", spec), "field is immutable"));
}

function isIdle({ spec = {}, status = {} }: Job): boolean {
  const isSuspended =
    status.conditions?.some((condition) => condition.type === "Suspended" && condition.status === "True") === true;
  return spec.suspend === true && (status.startTime === undefined || isSuspended) && (status.active ?? 0) === 0;
}

const SCHEDULING_FIELDS = ["nodeSelector", "tolerations", "schedulingGates"] as const;

/** Returns `old` with the fields that a suspended Job may change taken from `spec`. */
function withMutableFieldsFrom(spec: PodSpec, old: PodSpec): PodSpec {
  let result = old;
  for (const key of SCHEDULING_FIELDS) result = withField(result, key, spec[key]);
  result = withField(result, "affinity", withNodeAffinityFrom(spec.affinity, old.affinity));
  for (const key of ["containers", "initContainers"] as const) {
    const list = spec[key] ?? [];
    const before = result[key] ?? [];
    if (list.length !== before.length) continue;
    const changed = before.map((container, index) =>
      container.name === list[index]?.name ? withField(container, "resources", list[index]?.resources) : container,
    );
    if (before.length > 0) result = withField(result, key, changed);
  }
  return result;
}

type Affinity = PodSpec["affinity"];

function withNodeAffinityFrom(affinity: Affinity, old: Affinity): Affinity {
  const result = withField(old ?? {}, "nodeAffinity", affinity?.nodeAffinity);
  return affinity === undefined && Object.keys(result).length === 0 ? undefined : result;
}
