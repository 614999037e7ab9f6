// After kubernetes v1.36 pkg/registry/apps/daemonset/strategy.go, pkg/apis/apps/v1/{defaults,conversion}.go, pkg/apis/apps/validation/validation.go.
import type * as api from "../../../../api/generated/types.ts";
import { isSemanticallyEqual } from "../../../../api/semantic-equal.ts";
import { age, labelsText, nameOf } from "../cells.ts";
import type { Decoded, DecodedObject } from "../decoding/decoded.ts";
import { type FieldError, invalid, notSupported, required } from "../validation/field-error.ts";
import { goStruct } from "../decoding/go-struct.ts";
import { kindStrategy } from "../kind-strategy.ts";
import { isConvertible, isEmptySelector, validateLabelSelector } from "../validation/label-selector.ts";
import { defaultTemplate } from "../pod/defaults.ts";
import { templateWarnings } from "../pod/warnings.ts";
import { type Errors, requireNonNegative } from "../validation/rules.ts";
import { withDefaults, withField, withParts } from "../copy-on-write.ts";
import type { Strategy } from "../strategy.ts";
import {
  selectorMismatchError,
  printSelector,
  selectorMatchesLabels,
  validateRunsForever,
  validateTemplate,
} from "../template.ts";
import { isZero, validateAtMost100Percent, validateIntOrPercent } from "./int-or-percent.ts";
import { validateCollisions } from "./replica-status.ts";
import { containersAndImages, selectorCell, validateSelectorImmutable } from "./workload.ts";

type DaemonSet = DecodedObject<api.DaemonSet>;
type Spec = Decoded<api.DaemonSetSpec>;

const TEMPLATE_GENERATION = "deprecated.daemonset.template.generation";

export const daemonSets: Strategy<DaemonSet> = kindStrategy<DaemonSet>({
  place: ["apps", "v1", "daemonsets"],
  generationOf: ["spec"],
  // Upstream's conversion always writes the annotation, as 0 if the client omitted it.
  defaults: (set) =>
    withTemplateGeneration(
      withField(set, "spec", defaultSpec(set.spec ?? {})),
      Number(set.metadata.annotations?.[TEMPLATE_GENERATION] ?? 0),
    ),
  prepareForCreate: (set) => withTemplateGeneration(set, 1),
  prepareForUpdate: updateTemplateGeneration,
  validate: (set) => validateSpec(set.spec ?? {}, undefined),
  validateUpdate: (set, old) => (set.spec === old.spec ? [] : validateSpec(set.spec ?? {}, old.spec)),
  validateStatus,
  warnings: (set, old) => templateWarnings(set.spec?.template, "spec.template", { object: set, old }),
  cells: (set, now) => [
    nameOf(set),
    set.status?.desiredNumberScheduled ?? 0,
    set.status?.currentNumberScheduled ?? 0,
    set.status?.numberReady ?? 0,
    set.status?.updatedNumberScheduled ?? 0,
    set.status?.numberAvailable ?? 0,
    labelsText(set.spec?.template?.spec?.nodeSelector),
    age(set, now),
    ...containersAndImages(set.spec?.template),
    selectorCell(set.spec?.selector),
  ],
});

function defaultSpec(spec: Spec): Spec {
  const filled = withParts(withDefaults(spec, { revisionHistoryLimit: 10 }), { template: defaultTemplate });
  const strategy = withDefaults(filled.updateStrategy ?? {}, { type: "RollingUpdate" });
  // These fields are not pointers in upstream's internal type, so omitted values come back as 0.
  if (strategy.type !== "RollingUpdate") {
    const zeroFilled = withParts(strategy, {
      rollingUpdate: (rollingUpdate) => withDefaults(rollingUpdate, { maxUnavailable: 0, maxSurge: 0 }),
    });
    return withField(filled, "updateStrategy", zeroFilled);
  }
  const rolling = withDefaults(strategy.rollingUpdate ?? {}, { maxUnavailable: 1, maxSurge: 0 });
  return withField(filled, "updateStrategy", withField(strategy, "rollingUpdate", rolling));
}

function withTemplateGeneration(set: DaemonSet, generation: number): DaemonSet {
  const annotations = set.metadata.annotations;
  const text = String(generation);
  if (annotations?.[TEMPLATE_GENERATION] === text) return set;
  return { ...set, metadata: { ...set.metadata, annotations: { ...annotations, [TEMPLATE_GENERATION]: text } } };
}

/** Increments the deprecated template generation, which v1 keeps in an annotation, when the template changes. */
function updateTemplateGeneration(set: DaemonSet, old: DaemonSet): DaemonSet {
  const before = Number(old.metadata.annotations?.[TEMPLATE_GENERATION] ?? 1);
  const isChanged = !isSemanticallyEqual(set.spec?.template, old.spec?.template);
  return withTemplateGeneration(set, isChanged ? before + 1 : before);
}

function validateSpec(spec: Spec, old: Spec | undefined): readonly FieldError[] {
  const errors: Errors = [];
  const { selector, template = {} } = spec;
  if (old !== undefined) validateSelectorImmutable(selector, old.selector, errors);
  validateLabelSelector(selector, "spec.selector", errors);
  if (isConvertible(selector) && !selectorMatchesLabels(selector, template.metadata?.labels))
    errors.push(selectorMismatchError(template, "spec.template"));
  if (selector !== undefined && selector !== null && isEmptySelector(selector))
    errors.push(invalid("spec.selector", printSelector(selector), "empty selector is invalid for daemonset"));
  if (template !== old?.template) {
    validateTemplate(template, "spec.template", errors);
    validateRunsForever(template, { path: "spec.template", errors, kind: "DaemonSet" });
  }
  requireNonNegative(spec.minReadySeconds, "spec.minReadySeconds", errors);
  validateStrategy(spec.updateStrategy ?? {}, errors);
  requireNonNegative(spec.revisionHistoryLimit, "spec.revisionHistoryLimit", errors);
  return errors;
}

function validateStrategy(strategy: Decoded<api.DaemonSetUpdateStrategy>, errors: Errors): void {
  const path = "spec.updateStrategy";
  if (strategy.type === "OnDelete") return;
  if (strategy.type !== "RollingUpdate") {
    return void errors.push(
      notSupported(path, goStruct("DaemonSetUpdateStrategy", strategy), ["RollingUpdate", "OnDelete"]),
    );
  }
  const { maxUnavailable = 0, maxSurge = 0 } = strategy.rollingUpdate ?? {};
  const at = `${path}.rollingUpdate`;
  validateIntOrPercent(maxUnavailable, `${at}.maxUnavailable`, errors);
  validateIntOrPercent(maxSurge, `${at}.maxSurge`, errors);
  validateAtMost100Percent(maxUnavailable, `${at}.maxUnavailable`, errors);
  validateAtMost100Percent(maxSurge, `${at}.maxSurge`, errors);
  if (!isZero(maxUnavailable) && !isZero(maxSurge)) {
    errors.push(invalid(`${at}.maxSurge`, maxSurge, "may not be set when maxUnavailable is non-zero"));
  }
  if (isZero(maxUnavailable) && isZero(maxSurge)) {
    errors.push(required(`${at}.maxUnavailable`, "cannot be 0 when maxSurge is 0"));
  }
}

const COUNTS = [
  "currentNumberScheduled",
  "numberMisscheduled",
  "desiredNumberScheduled",
  "numberReady",
  "observedGeneration",
  "updatedNumberScheduled",
  "numberAvailable",
  "numberUnavailable",
  "collisionCount",
] as const;

function validateStatus(set: DaemonSet, old: DaemonSet): readonly FieldError[] {
  const errors: Errors = [];
  for (const key of COUNTS) requireNonNegative(set.status?.[key], `status.${key}`, errors);
  validateCollisions(set.status, old.status, errors);
  return errors;
}
