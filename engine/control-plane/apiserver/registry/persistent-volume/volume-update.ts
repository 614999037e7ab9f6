// After kubernetes v1.36 pkg/apis/core/validation/validation.go ValidatePersistentVolumeUpdate.
import type * as api from "../../../../api/generated/types.ts";
import { isSemanticallyEqual } from "../../../../api/semantic-equal.ts";
import type { Decoded, DecodedObject } from "../decoding/decoded.ts";
import { type FieldError, forbidden, invalid } from "../validation/field-error.ts";
import { goStruct, goValue } from "../decoding/go-struct.ts";
import { lineDiff } from "../validation/line-diff.ts";
import { validateImmutable } from "../metadata.ts";
import type { Errors } from "../validation/rules.ts";
import { withField } from "../copy-on-write.ts";
import { sourceKeys, validateVolume } from "./volume-spec.ts";

type Volume = DecodedObject<api.PersistentVolume>;
type Spec = Decoded<api.PersistentVolumeSpec>;

export function validateVolumeUpdate(volume: Volume, old: Volume): readonly FieldError[] {
  if (volume.spec === old.spec) return [];
  const errors: Errors = [...validateVolume(volume)];
  const { spec = {} } = volume;
  const { spec: before = {} } = old;
  validateSource(withoutNewSecret(spec, before), before, errors);
  validateImmutable(spec.volumeMode, before.volumeMode, "volumeMode", errors);
  if (before.nodeAffinity !== undefined && !isSameAffinity(spec.nodeAffinity, before.nodeAffinity)) {
    const found = goStruct("VolumeNodeAffinity", spec.nodeAffinity);
    errors.push(invalid("nodeAffinity", found, "field is immutable, except for updating from beta label to GA"));
  }
  if (before.volumeAttributesClassName !== undefined && spec.volumeAttributesClassName === undefined)
    errors.push(forbidden("spec.volumeAttributesClassName", "update from non-nil value to nil is forbidden"));
  return errors;
}

/** Ignores a newly set `controllerExpandSecretRef`, which may be added after creation. */
function withoutNewSecret(spec: Spec, old: Spec): Spec {
  const { csi } = spec;
  if (csi === undefined || old.csi === undefined || old.csi.controllerExpandSecretRef !== undefined) return spec;
  return { ...spec, csi: withField(csi, "controllerExpandSecretRef", undefined) };
}

function validateSource(spec: Spec, old: Spec, errors: Errors): void {
  if (sourceKeys.every((key) => isSemanticallyEqual(spec[key], old[key]))) return;
  const diff = lineDiff(goValue("PersistentVolumeSource", old), goValue("PersistentVolumeSource", spec));
  const detail = `spec.persistentvolumesource is immutable after creation\n${diff}`;
  errors.push(forbidden("spec.persistentvolumesource", detail));
}

/** Source: betaToGALabel. */
const stableLabels: Readonly<Record<string, string>> = {
  "failure-domain.beta.kubernetes.io/zone": "topology.kubernetes.io/zone",
  "failure-domain.beta.kubernetes.io/region": "topology.kubernetes.io/region",
  "beta.kubernetes.io/os": "kubernetes.io/os",
  "beta.kubernetes.io/arch": "kubernetes.io/arch",
  "beta.kubernetes.io/instance-type": "node.kubernetes.io/instance-type",
};

type Affinity = Decoded<api.VolumeNodeAffinity>;
type Requirement = Decoded<api.NodeSelectorRequirement>;

/** Compares node affinities, allowing beta labels to be replaced by their stable equivalents. */
function isSameAffinity(affinity: Affinity | undefined, old: Affinity): boolean {
  const terms = affinity?.required?.nodeSelectorTerms ?? [];
  const renamed = (old.required?.nodeSelectorTerms ?? []).map((term, index) => ({
    ...term,
    ...(term.matchExpressions === undefined
      ? {}
      : { matchExpressions: upgradeLabels(term.matchExpressions, terms[index]?.matchExpressions ?? []) }),
  }));
  const upgraded = old.required === undefined ? old : { required: { nodeSelectorTerms: renamed } };
  return isSemanticallyEqual(affinity, upgraded);
}

function upgradeLabels(old: readonly Requirement[], current: readonly Requirement[]): readonly Requirement[] {
  return old.map((requirement, index) => {
    const stable = stableLabels[requirement.key ?? ""];
    return stable !== undefined && current[index]?.key === stable ? { ...requirement, key: stable } : requirement;
  });
}
