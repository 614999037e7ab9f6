// After kubernetes v1.36 pkg/registry/scheduling/priorityclass, pkg/apis/scheduling/validation/validation.go.
import type * as api from "../../../../api/generated/types.ts";
import { age, nameOf } from "../cells.ts";
import type { DecodedObject } from "../decoding/decoded.ts";
import { forbidden, notSupported, required } from "../validation/field-error.ts";
import { kindStrategy, withGeneration } from "../kind-strategy.ts";
import { validateImmutable } from "../metadata.ts";
import type { Errors } from "../validation/rules.ts";
import { withDefaults } from "../copy-on-write.ts";
import type { Strategy } from "../strategy.ts";

type PriorityClass = DecodedObject<api.PriorityClass>;

/** Source: HighestUserDefinablePriority. */
const PRIORITY_MAX = 1_000_000_000;

/** Source: SystemPriorityClasses. */
const systemClasses: Readonly<Record<string, number>> = {
  "system-node-critical": 2_000_001_000,
  "system-cluster-critical": 2_000_000_000,
};

export const priorityClasses: Strategy<PriorityClass> = kindStrategy<PriorityClass>({
  place: ["scheduling.k8s.io", "v1", "priorityclasses"],
  // The generation starts at 1 and never changes.
  prepareForCreate: (priorityClass) => withGeneration(priorityClass, 1),
  defaults: (priorityClass) => withDefaults(priorityClass, { preemptionPolicy: "PreemptLowerPriority" }),
  validate: (priorityClass) => {
    const errors: Errors = [];
    const { value = 0 } = priorityClass;
    const name = nameOf(priorityClass);
    if (name.startsWith("system-")) {
      if (systemClasses[name] !== value) {
        const detail =
          "priority class names with 'system-' prefix are reserved for system use only. error: " +
          (systemClasses[name] === undefined
            ? `${name} is not a known system priority class`
            : `value of ${name} PriorityClass must be ${systemClasses[name]}`);
        errors.push(forbidden("metadata.name", detail));
      }
    } else if (value > PRIORITY_MAX) {
      errors.push(forbidden("value", `maximum allowed value of a user defined priority is ${PRIORITY_MAX}`));
    }
    validatePreemption(priorityClass, errors);
    return errors;
  },
  validateUpdate: (priorityClass, old) => {
    const errors: Errors = [];
    if ((priorityClass.value ?? 0) !== (old.value ?? 0))
      errors.push(forbidden("value", "may not be changed in an update."));
    validateImmutable(priorityClass.preemptionPolicy, old.preemptionPolicy, "preemptionPolicy", errors);
    return errors;
  },
  cells: (priorityClass, now) => [
    nameOf(priorityClass),
    priorityClass.value ?? 0,
    priorityClass.globalDefault ?? false,
    age(priorityClass, now),
    priorityClass.preemptionPolicy ?? "",
  ],
});

function validatePreemption({ preemptionPolicy: policy }: PriorityClass, errors: Errors): void {
  const policies = ["PreemptLowerPriority", "Never"];
  if (policy === "") errors.push(required("preemptionPolicy"));
  else if (policy !== undefined && !policies.includes(policy))
    errors.push(notSupported("preemptionPolicy", policy, policies));
}
