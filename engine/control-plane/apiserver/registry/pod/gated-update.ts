// After kubernetes v1.36 pkg/apis/core/validation/validation.go validateNodeSelectorMutation, validateNodeAffinityMutation.
import type * as api from "../../../../api/generated/types.ts";
import { isSemanticallyEqual } from "../../../../api/semantic-equal.ts";
import type { Decoded } from "../decoding/decoded.ts";
import { invalid, printed } from "../validation/field-error.ts";
import { goStruct, sortMapByKey } from "../decoding/go-struct.ts";
import type { Errors } from "../validation/rules.ts";
import { withField } from "../copy-on-write.ts";
import type { PodSpec } from "./scope.ts";

/**
 * A Pod with scheduling gates may still narrow its node selector and node affinity.
 * Validates those changes, and returns the new spec with them reverted.
 */
export function withoutGatedChanges(spec: PodSpec, old: PodSpec, errors: Errors): PodSpec {
  const { nodeSelector = {} } = spec;
  if (Object.entries(old.nodeSelector ?? {}).some(([key, value]) => nodeSelector[key] !== value)) {
    const detail = "only additions to spec.nodeSelector are allowed (no mutations or deletions)";
    errors.push(invalid("spec.nodeSelector", spec.nodeSelector && sortMapByKey(spec.nodeSelector), detail));
  }
  const reverted = withField(spec, "nodeSelector", old.nodeSelector);
  const { nodeAffinity, ...others } = reverted.affinity ?? {};
  const before = old.affinity?.nodeAffinity;
  if (isSemanticallyEqual(nodeAffinity, before)) return reverted;
  validateAffinityUpdate(nodeAffinity, before, errors);
  if (before !== undefined) return withField(reverted, "affinity", { ...others, nodeAffinity: before });
  const dropsAffinity = old.affinity === undefined && Object.keys(others).length === 0;
  return withField(reverted, "affinity", dropsAffinity ? undefined : others);
}

type Affinity = Decoded<api.NodeAffinity> | undefined;
type Term = Decoded<api.NodeSelectorTerm>;

function termsOf(affinity: Affinity): readonly Term[] {
  return affinity?.requiredDuringSchedulingIgnoredDuringExecution?.nodeSelectorTerms ?? [];
}

function validateAffinityUpdate(affinity: Affinity, old: Affinity, errors: Errors): void {
  const terms = termsOf(affinity);
  const before = termsOf(old);
  const path = "spec.affinity.nodeAffinity.requiredDuringSchedulingIgnoredDuringExecution.nodeSelectorTerms";
  if (before.length > 0 && terms.length !== before.length) {
    const found = terms.length === 0 ? "null" : `[${terms.map(printTerm).join(",")}]`;
    const detail = "no additions/deletions to non-empty NodeSelectorTerms list are allowed";
    return void errors.push(invalid(path, printed(found), detail));
  }
  for (const [index, term] of before.entries()) {
    const newTerm = terms[index] ?? {};
    if (hasOnlyAdditions(newTerm, term)) continue;
    const found = printed(printTerm(newTerm));
    errors.push(invalid(`${path}[${index}]`, found, "only additions are allowed (no mutations or deletions)"));
  }
}

function printTerm(term: Term): string {
  return goStruct("NodeSelectorTerm", term).printed;
}

/** An empty term selects nothing, and an addition would make it select something. */
function hasOnlyAdditions(term: Term, old: Term): boolean {
  const parts = ["matchExpressions", "matchFields"] as const;
  if (parts.every((part) => (old[part] ?? []).length === 0))
    return parts.every((part) => (term[part] ?? []).length === 0);
  return parts.every((part) => {
    const oldRequirements = old[part] ?? [];
    return isSemanticallyEqual((term[part] ?? []).slice(0, oldRequirements.length), oldRequirements);
  });
}
