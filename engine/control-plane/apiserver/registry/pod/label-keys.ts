// After kubernetes v1.36 pkg/apis/core/validation/validation.go ValidateMatchLabelKeysAndMismatchLabelKeys and pkg/registry/core/pod/strategy.go.
import type * as api from "../../../../api/generated/types.ts";
import type { Decoded } from "../decoding/decoded.ts";
import { forbidden, invalid } from "../validation/field-error.ts";
import type { LabelSelector } from "../validation/label-selector.ts";
import { validateLabelName } from "../metadata.ts";
import type { Errors } from "../validation/rules.ts";
import { mapShared, withParts } from "../copy-on-write.ts";
import type { PodSpec } from "./scope.ts";

type LabelKeys = Decoded<Pick<api.PodAffinityTerm, "matchLabelKeys" | "mismatchLabelKeys" | "labelSelector">>;
type Labels = Readonly<Record<string, string>>;

/** Merges a new Pod's values for `matchLabelKeys` and `mismatchLabelKeys` into its affinity and spread selectors. */
export function selectByLabelKeys(spec: PodSpec, labels: Labels = {}): PodSpec {
  const merge = <Term extends LabelKeys>(term: Term): Term => withPodLabels(term, labels);
  const mergeAffinity = (affinity: Decoded<api.PodAffinity>): Decoded<api.PodAffinity> =>
    withParts(affinity, {
      requiredDuringSchedulingIgnoredDuringExecution: (terms) => mapShared(terms, merge),
      preferredDuringSchedulingIgnoredDuringExecution: (terms) =>
        mapShared(terms, (term) => withParts(term, { podAffinityTerm: merge })),
    });
  return withParts(spec, {
    affinity: (affinity) => withParts(affinity, { podAffinity: mergeAffinity, podAntiAffinity: mergeAffinity }),
    topologySpreadConstraints: (constraints) => mapShared(constraints, merge),
  });
}

function withPodLabels<Term extends LabelKeys>(term: Term, labels: Labels): Term {
  const { labelSelector, matchLabelKeys = [], mismatchLabelKeys = [] } = term;
  if (labelSelector === undefined) return term;
  const requirement = (key: string, operator: string): readonly Decoded<api.LabelSelectorRequirement>[] =>
    labels[key] === undefined ? [] : [{ key, operator, values: [labels[key]] }];
  const added = [
    ...matchLabelKeys.flatMap((key) => requirement(key, "In")),
    ...mismatchLabelKeys.flatMap((key) => requirement(key, "NotIn")),
  ];
  if (added.length === 0) return term;
  const matchExpressions = [...(labelSelector.matchExpressions ?? []), ...added];
  return { ...term, labelSelector: { ...labelSelector, matchExpressions } };
}

/** Validates `matchLabelKeys` and `mismatchLabelKeys`. */
export function validateLabelKeys(term: LabelKeys, path: string, errors: Errors): void {
  const { matchLabelKeys = [], mismatchLabelKeys = [], labelSelector } = term;
  for (const list of ["matchLabelKeys", "mismatchLabelKeys"] as const) {
    const keys = term[list] ?? [];
    if (keys.length > 0 && labelSelector === undefined) {
      errors.push(forbidden(`${path}.${list}`, "must not be specified when labelSelector is not set"));
    } else for (const [index, key] of keys.entries()) validateLabelName(key, `${path}.${list}[${index}]`, errors);
  }
  validateOverlap(matchLabelKeys, labelSelector, path, errors);
  for (const [index, key] of matchLabelKeys.entries()) {
    if (!mismatchLabelKeys.includes(key)) continue;
    errors.push(
      invalid(`${path}.matchLabelKeys[${index}]`, key, "exists in both matchLabelKeys and mismatchLabelKeys"),
    );
  }
}

function validateOverlap(
  keys: readonly string[],
  selector: LabelSelector | undefined,
  path: string,
  errors: Errors,
): void {
  const seen = new Set(Object.keys(selector?.matchLabels ?? {}));
  for (const { key = "" } of selector?.matchExpressions ?? []) {
    const index = keys.lastIndexOf(key);
    if (index >= 0 && seen.has(key))
      errors.push(invalid(`${path}[${index}]`, key, "exists in both matchLabelKeys and labelSelector"));
    seen.add(key);
  }
}
