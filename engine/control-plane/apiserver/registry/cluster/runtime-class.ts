// After kubernetes v1.36 pkg/registry/node/runtimeclass, pkg/apis/node/validation/validation.go.
import type * as api from "../../../../api/generated/types.ts";
import { dnsLabelProblems } from "../../../../api/names.ts";
import { age, nameOf } from "../cells.ts";
import type { DecodedObject } from "../decoding/decoded.ts";
import { duplicate, type FieldError, required } from "../validation/field-error.ts";
import { goStruct } from "../decoding/go-struct.ts";
import { kindStrategy } from "../kind-strategy.ts";
import { validateImmutable, validateLabels } from "../metadata.ts";
import { validateRequirements } from "../pod/resources.ts";
import { validateTolerations } from "../pod/tolerations.ts";
import { roundAmounts } from "../validation/resource-amounts.ts";
import { type Errors, addInvalidErrors } from "../validation/rules.ts";
import { withParts } from "../copy-on-write.ts";
import type { Strategy } from "../strategy.ts";

type RuntimeClass = DecodedObject<api.RuntimeClass>;

export const runtimeClasses: Strategy<RuntimeClass> = kindStrategy<RuntimeClass>({
  place: ["node.k8s.io", "v1", "runtimeclasses"],
  createOnUpdate: true,
  unconditionalUpdate: false,
  takesAnyFinalizer: true,
  defaults: (runtimeClass) =>
    withParts(runtimeClass, { overhead: (overhead) => withParts(overhead, { podFixed: roundAmounts }) }),
  validate: validateRuntimeClass,
  validateUpdate: (runtimeClass, old) => {
    const errors: Errors = [];
    validateImmutable(runtimeClass.handler, old.handler, "handler", errors);
    return errors;
  },
  cells: (runtimeClass, now) => [nameOf(runtimeClass), runtimeClass.handler ?? "", age(runtimeClass, now)],
});

function validateRuntimeClass(runtimeClass: RuntimeClass): readonly FieldError[] {
  const errors: Errors = [];
  const { handler = "", overhead, scheduling } = runtimeClass;
  if (handler === "") errors.push(required("handler"));
  else addInvalidErrors(dnsLabelProblems(handler), handler, "handler", errors);
  // The Pod overhead is validated like a container's limits.
  const limits = overhead?.podFixed ?? {};
  validateRequirements({ limits }, "overhead", { errors, claims: new Set() });
  validateLabels(scheduling?.nodeSelector, "scheduling.nodeSelector", errors);
  const { tolerations = [] } = scheduling ?? {};
  const path = "scheduling.tolerations";
  validateTolerations(tolerations, path, errors);
  const seen = new Set<string>();
  for (const [index, toleration] of tolerations.entries()) {
    const { key = "", operator = "", value = "", effect = "" } = toleration;
    const identity = JSON.stringify([key, operator, value, effect]);
    if (seen.has(identity)) errors.push(duplicate(`${path}[${index}]`, goStruct("Toleration", toleration)));
    seen.add(identity);
  }
  return errors;
}
