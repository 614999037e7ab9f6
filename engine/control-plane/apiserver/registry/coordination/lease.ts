// After kubernetes v1.36 pkg/registry/coordination/lease/strategy.go, pkg/apis/coordination/validation/validation.go.
import type * as api from "../../../../api/generated/types.ts";
import { age, nameOf } from "../cells.ts";
import type { DecodedObject } from "../decoding/decoded.ts";
import { type FieldError, invalid } from "../validation/field-error.ts";
import { kindStrategy } from "../kind-strategy.ts";
import type { Errors } from "../validation/rules.ts";
import { withField, withParts } from "../copy-on-write.ts";
import type { Strategy } from "../strategy.ts";

type Lease = DecodedObject<api.Lease>;

export const leases: Strategy<Lease> = kindStrategy<Lease>({
  place: ["coordination.k8s.io", "v1", "leases"],
  takesAnyFinalizer: true,
  createOnUpdate: true,
  unconditionalUpdate: false,
  prepareForCreate: withoutElection,
  prepareForUpdate: withoutElection,
  validate,
  cells: (lease, now) => [nameOf(lease), lease.spec?.holderIdentity ?? "", age(lease, now)],
});

function validate({ spec = {} }: Lease): readonly FieldError[] {
  const errors: Errors = [];
  const { leaseDurationSeconds: seconds, leaseTransitions: transitions } = spec;
  if (seconds !== undefined && seconds <= 0)
    errors.push(invalid("spec.leaseDurationSeconds", seconds, "must be greater than 0"));
  if (transitions !== undefined && transitions < 0) {
    errors.push(invalid("spec.leaseTransitions", transitions, "must be greater than or equal to 0"));
  }
  return errors;
}

/** Silently drops the fields of CoordinatedLeaderElection, because that feature gate is off. */
function withoutElection(lease: Lease): Lease {
  return withParts(lease, {
    spec: (spec) => withField(withField(spec, "strategy", undefined), "preferredHolder", undefined),
  });
}
