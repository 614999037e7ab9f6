// After kubernetes v1.36 pkg/registry/apps/statefulset/strategy.go, pkg/apis/apps/v1/defaults.go, pkg/apis/apps/validation/validation.go.
import type * as api from "../../../../api/generated/types.ts";
import { dnsLabelProblems } from "../../../../api/names.ts";
import { isSemanticallyEqual } from "../../../../api/semantic-equal.ts";
import { age, nameOf } from "../cells.ts";
import type { Decoded, DecodedObject } from "../decoding/decoded.ts";
import { type FieldError, forbidden, invalid, notSupported, required } from "../validation/field-error.ts";
import { goStruct } from "../decoding/go-struct.ts";
import { kindStrategy } from "../kind-strategy.ts";
import { isConvertible } from "../validation/label-selector.ts";
import { allowPrefix, validateAnnotations, validateLabels } from "../metadata.ts";
import { defaultTemplate } from "../pod/defaults.ts";
import { templateWarnings } from "../pod/warnings.ts";
import { type Errors, isSet, requireNonNegative, addInvalidErrors } from "../validation/rules.ts";
import { mapShared, withDefaults, withField, withParts } from "../copy-on-write.ts";
import type { Strategy } from "../strategy.ts";
import {
  printSelector,
  validateRunsForever,
  validateTemplateMatchesSelector,
  validateTemplate,
  validateWorkloadSelector,
} from "../template.ts";
import { claimWarnings, defaultClaim, templateWithClaims, validateClaims } from "./claim-templates.ts";
import { replicaStatusErrors, type StatusCounts } from "./replica-status.ts";
import { containersAndImages, selectorText } from "./workload.ts";

type StatefulSet = DecodedObject<api.StatefulSet>;
type Spec = Decoded<api.StatefulSetSpec>;

const NEGATIVE_HISTORY_WARNING =
  "spec.revisionHistoryLimit: a negative value retains all historical revisions; a value >= 0 is recommended";

const statusCounts: StatusCounts = {
  counts: [
    "replicas",
    "readyReplicas",
    "currentReplicas",
    "updatedReplicas",
    "availableReplicas",
    "observedGeneration",
    "collisionCount",
  ],
  parts: ["readyReplicas", "currentReplicas", "updatedReplicas", "availableReplicas"],
  ready: "status.readyReplicas",
};

export const statefulSets: Strategy<StatefulSet> = kindStrategy<StatefulSet>({
  place: ["apps", "v1", "statefulsets"],
  generationOf: ["spec"],
  nameRule: allowPrefix(dnsLabelProblems),
  defaults: (set) => withField(set, "spec", defaultSpec(set.spec ?? {})),
  prepareForCreate: dropDisabledFields,
  prepareForUpdate: dropDisabledFields,
  validate: (set) => validateSpec(set.spec ?? {}, undefined),
  validateUpdate: (set, old) => (set.spec === old.spec ? [] : validateUpdate(set.spec ?? {}, old.spec ?? {})),
  validateStatus: (set, old) => replicaStatusErrors(set.status, old.status, statusCounts),
  warnings: (set, old) => [
    ...templateWarnings(set.spec?.template, "spec.template", { object: set, old }),
    ...claimWarnings(set.spec ?? {}, old === undefined ? "" : ".Spec"),
    ...((set.spec?.revisionHistoryLimit ?? 0) < 0 ? [NEGATIVE_HISTORY_WARNING] : []),
  ],
  scale: {
    replicas: (set) => set.spec?.replicas ?? 0,
    statusReplicas: (set) => set.status?.replicas ?? 0,
    selector: (set) => selectorText(set.spec?.selector),
    withReplicas: (set, replicas) => withField(set, "spec", withField(set.spec ?? {}, "replicas", replicas)),
  },
  cells: (set, now) => [
    nameOf(set),
    `${set.status?.readyReplicas ?? 0}/${set.spec?.replicas ?? 0}`,
    age(set, now),
    ...containersAndImages(set.spec?.template),
  ],
});

function defaultSpec(spec: Spec): Spec {
  const filled = withDefaults(spec, { podManagementPolicy: "OrderedReady", replicas: 1, revisionHistoryLimit: 10 });
  const withRetention = withField(
    filled,
    "persistentVolumeClaimRetentionPolicy",
    withDefaults(filled.persistentVolumeClaimRetentionPolicy ?? {}, { whenDeleted: "Retain", whenScaled: "Retain" }),
  );
  const parts = withParts(withRetention, {
    template: defaultTemplate,
    volumeClaimTemplates: (list) => mapShared(list, defaultClaim),
  });
  return withField(parts, "updateStrategy", defaultStrategy(parts.updateStrategy ?? {}));
}

/** If the user sets `type` but omits `rollingUpdate`, it stays unset. */
function defaultStrategy(strategy: Decoded<api.StatefulSetUpdateStrategy>): Decoded<api.StatefulSetUpdateStrategy> {
  const { type = "", rollingUpdate = type === "" ? {} : undefined } = strategy;
  const withType = withField(strategy, "type", type === "" ? "RollingUpdate" : type);
  if (rollingUpdate === undefined) return withType;
  const isRolling = withType.type === "RollingUpdate";
  return withField(
    withType,
    "rollingUpdate",
    isRolling ? withDefaults(rollingUpdate, { partition: 0 }) : rollingUpdate,
  );
}

/** The gate MaxUnavailableStatefulSet is off by default in 1.36: the field is dropped. Source: strategy.go dropStatefulSetDisabledFields. */
function dropDisabledFields(set: StatefulSet): StatefulSet {
  return withParts(set, {
    spec: (spec) =>
      withParts(spec, {
        updateStrategy: (strategy) =>
          withParts(strategy, { rollingUpdate: (rolling) => withField(rolling, "maxUnavailable", undefined) }),
      }),
  });
}

function validateSpec(spec: Spec, old: Spec | undefined): readonly FieldError[] {
  const errors: Errors = [];
  const isNew = old === undefined;
  validateManagement(spec.podManagementPolicy ?? "", errors);
  validateStrategy(spec.updateStrategy ?? {}, errors);
  validateRetention(spec, errors);
  // Neither the claims nor the service's name can change, so an update does not look at them.
  if (isNew) validateClaims(spec, errors);
  requireNonNegative(spec.replicas, "spec.replicas", errors);
  requireNonNegative(spec.minReadySeconds, "spec.minReadySeconds", errors);
  requireNonNegative(spec.ordinals?.start, "spec.ordinals.start", errors);
  if (isNew && isSet(spec.serviceName))
    addInvalidErrors(dnsLabelProblems(spec.serviceName), spec.serviceName, "spec.serviceName", errors);
  validateWorkloadSelector(spec.selector, "statefulset", "spec.selector", errors);
  if (!isConvertible(spec.selector)) errors.push(invalid("spec.selector", printSelector(spec.selector), ""));
  else if ((["template", "selector", "volumeClaimTemplates"] as const).some((key) => spec[key] !== old?.[key]))
    validatePods(spec, errors);
  validateRunsForever(spec.template ?? {}, { path: "spec.template", errors, kind: "StatefulSet" });
  return errors;
}

function validatePods(spec: Spec, errors: Errors): void {
  const path = "spec.template";
  const template = templateWithClaims(spec);
  validateTemplateMatchesSelector(template, { selector: spec.selector, path, errors });
  validateTemplate(template, path, errors);
  // Upstream looks at the metadata twice.
  validateLabels(template.metadata?.labels, `${path}.labels`, errors);
  validateAnnotations(template.metadata?.annotations, `${path}.annotations`, errors);
}

function validateManagement(policy: string, errors: Errors): void {
  const path = "spec.podManagementPolicy";
  if (policy === "") errors.push(required(path));
  else if (policy !== "OrderedReady" && policy !== "Parallel") {
    errors.push(invalid(path, policy, "must be 'OrderedReady' or 'Parallel'"));
  }
}

function validateStrategy(strategy: Decoded<api.StatefulSetUpdateStrategy>, errors: Errors): void {
  const { type = "", rollingUpdate } = strategy;
  const path = "spec.updateStrategy";
  if (type === "") errors.push(required(path));
  else if (type === "OnDelete") {
    if (rollingUpdate === undefined) return;
    const found = goStruct("RollingUpdateStatefulSetStrategy", rollingUpdate);
    errors.push(invalid(`${path}.rollingUpdate`, found, "only allowed for updateStrategy 'RollingUpdate'"));
  } else if (type === "RollingUpdate") {
    requireNonNegative(rollingUpdate?.partition, `${path}.rollingUpdate.partition`, errors);
  } else
    errors.push(
      invalid(path, goStruct("StatefulSetUpdateStrategy", strategy), "must be 'RollingUpdate' or 'OnDelete'"),
    );
}

function validateRetention(spec: Spec, errors: Errors): void {
  const policy = spec.persistentVolumeClaimRetentionPolicy ?? {};
  for (const key of ["whenDeleted", "whenScaled"] as const) {
    const value = policy[key] ?? "";
    if (value === "Retain" || value === "Delete") continue;
    errors.push(notSupported(`spec.persistentVolumeClaimRetentionPolicy.${key}`, value, ["Retain", "Delete"]));
  }
}

const MUTABLE = [
  "replicas",
  "ordinals",
  "template",
  "updateStrategy",
  "revisionHistoryLimit",
  "persistentVolumeClaimRetentionPolicy",
  "minReadySeconds",
] as const;

function validateUpdate(spec: Spec, old: Spec): readonly FieldError[] {
  const errors = [...validateSpec(spec, old)];
  let munged: Spec = spec;
  for (const key of MUTABLE) munged = withField(munged, key, old[key]);
  if (isSemanticallyEqual(munged, old)) return errors;
  const list =
    "'replicas', 'ordinals', 'template', 'updateStrategy', 'revisionHistoryLimit', 'persistentVolumeClaimRetentionPolicy' and 'minReadySeconds'";
  return [...errors, forbidden("spec", `updates to statefulset spec for fields other than ${list} are forbidden`)];
}
