import type { LabelSelector } from "../../../api/generated/types.ts";
import {
  type Labels,
  matchesLabels,
  NOTHING,
  type Selector,
  selectorOfObject,
} from "../../../api/selectors/label-selector.ts";

/** Whether the labels match. An absent selector matches nothing, and an empty one matches everything. */
export function selects(selector: LabelSelector | undefined | null, labels: Labels | undefined): boolean {
  return matchesLabels(selector === undefined || selector === null ? NOTHING : compiledOf(selector), labels);
}

/** Compiled selectors are cached, because controllers match one selector against many Pods. */
const compiled = new WeakMap<LabelSelector, Selector>();

function compiledOf(selector: LabelSelector): Selector {
  const result = compiled.get(selector) ?? selectorOfObject(selector);
  compiled.set(selector, result);
  return result;
}

/** Whether every label of a simple selector (of a Service, a ReplicationController) is there. */
export function selectsAll(selector: Labels | undefined, labels: Labels | undefined): boolean {
  const present = labels ?? {};
  return Object.entries(selector ?? {}).every(([key, value]) => present[key] === value);
}

export function isEmptySelector(selector: LabelSelector | undefined): boolean {
  return Object.keys(selector?.matchLabels ?? {}).length === 0 && (selector?.matchExpressions ?? []).length === 0;
}

/** A selector as the generated String method prints it, in the order of the keys. */
export function goSelector(selector: LabelSelector | undefined): string {
  if (selector === undefined) return "nil";
  const { matchLabels = {}, matchExpressions = [] } = selector;
  const labels = Object.keys(matchLabels).toSorted();
  const pairs = labels.map((key) => `${key}: ${matchLabels[key]},`).join("");
  const expressions = matchExpressions
    .map(
      ({ key, operator, values = [] }) =>
        `LabelSelectorRequirement{Key:${key},Operator:${operator},Values:[${values.join(" ")}],},`,
    )
    .join("");
  return `&LabelSelector{MatchLabels:map[string]string{${pairs}},MatchExpressions:[]LabelSelectorRequirement{${expressions}},}`;
}
