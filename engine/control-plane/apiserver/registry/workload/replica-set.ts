// After kubernetes v1.36 pkg/registry/apps/replicaset/strategy.go, pkg/apis/apps/validation/validation.go ValidateReplicaSet.
import type * as api from "../../../../api/generated/types.ts";
import { age, nameOf } from "../cells.ts";
import type { Decoded, DecodedObject } from "../decoding/decoded.ts";
import type { FieldError } from "../validation/field-error.ts";
import { kindStrategy } from "../kind-strategy.ts";
import { defaultTemplate } from "../pod/defaults.ts";
import { workloadNameWarnings } from "../validation/dns-warning.ts";
import { templateWarnings } from "../pod/warnings.ts";
import { type Errors, requireNonNegative } from "../validation/rules.ts";
import { withDefaults, withField, withParts } from "../copy-on-write.ts";
import type { Strategy } from "../strategy.ts";
import { replicaStatusErrors, type StatusCounts } from "./replica-status.ts";
import {
  containersAndImages,
  selectorCell,
  selectorText,
  validateSelectedTemplate,
  validateSelectorImmutable,
} from "./workload.ts";

type ReplicaSet = DecodedObject<api.ReplicaSet>;
type Spec = Decoded<api.ReplicaSetSpec>;

export const replicaSets: Strategy<ReplicaSet> = kindStrategy<ReplicaSet>({
  place: ["apps", "v1", "replicasets"],
  generationOf: ["spec"],
  defaults: (set) =>
    withField(set, "spec", withParts(withDefaults(set.spec ?? {}, { replicas: 1 }), { template: defaultTemplate })),
  validate: (set) => validateSpec(set.spec ?? {}, undefined),
  validateUpdate: (set, old) => (set.spec === old.spec ? [] : validateSpec(set.spec ?? {}, old.spec)),
  validateStatus: (set, old) => replicaStatusErrors(set.status, old.status, statusCounts),
  warnings: (set, old) => [
    ...(old === undefined ? workloadNameWarnings(nameOf(set)) : []),
    ...templateWarnings(set.spec?.template, "spec.template", { object: set, old }),
  ],
  scale: {
    replicas: (set) => set.spec?.replicas ?? 0,
    statusReplicas: (set) => set.status?.replicas ?? 0,
    selector: (set) => selectorText(set.spec?.selector),
    withReplicas: (set, replicas) => withField(set, "spec", withField(set.spec ?? {}, "replicas", replicas)),
  },
  cells: (set, now) => [
    nameOf(set),
    set.spec?.replicas ?? 0,
    set.status?.replicas ?? 0,
    set.status?.readyReplicas ?? 0,
    age(set, now),
    ...containersAndImages(set.spec?.template),
    selectorCell(set.spec?.selector),
  ],
});

const statusCounts: StatusCounts = {
  counts: [
    "replicas",
    "fullyLabeledReplicas",
    "readyReplicas",
    "availableReplicas",
    "observedGeneration",
    "terminatingReplicas",
  ],
  parts: ["fullyLabeledReplicas", "readyReplicas", "availableReplicas"],
  ready: "readyReplicas",
};

function validateSpec(spec: Spec, old: Spec | undefined): readonly FieldError[] {
  const errors: Errors = [];
  requireNonNegative(spec.replicas, "spec.replicas", errors);
  requireNonNegative(spec.minReadySeconds, "spec.minReadySeconds", errors);
  validateSelectedTemplate(spec, old, errors);
  if (old !== undefined) validateSelectorImmutable(spec.selector, old.selector, errors);
  return errors;
}
