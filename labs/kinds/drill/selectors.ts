// Which Pods a Service or a budget selects. These functions accept objects that have not been validated.
import { matchesLabels, selectorOfLabels, selectorOfObject } from "@workbook/engine";
import { fieldAt, isFields, type Manifest, namespaceOf } from "./manifest.ts";

export type Labels = Readonly<Record<string, string>>;

/** The labels of the Pods that the object runs, if it runs any. */
export function labelsOf({ object }: Manifest): Labels | undefined {
  const spec = object.kind === "CronJob" ? fieldAt(object.spec, "jobTemplate", "spec") : object.spec;
  const labels = fieldAt(object.kind === "Pod" ? object : fieldAt(spec, "template"), "metadata", "labels");
  return isFields(labels) ? (labels as Labels) : undefined;
}

export function selectorOf({ object }: Manifest): Labels | undefined {
  const selector = fieldAt(object.spec, "selector");
  const isSelecting = object.kind === "Service" && fieldAt(object.spec, "type") !== "ExternalName";
  const hasLabels = isSelecting && isFields(selector) && Object.keys(selector).length > 0;
  return hasLabels ? (selector as Labels) : undefined;
}

export function isBeside({ object: one }: Manifest, { object: other }: Manifest): boolean {
  return namespaceOf(one) === namespaceOf(other);
}

export function selects(service: Manifest, workload: Manifest): boolean {
  const selector = selectorOf(service);
  if (selector === undefined || !isBeside(service, workload)) return false;
  return matchesLabels(selectorOfLabels(selector), labelsOf(workload));
}

export function covers(budget: Manifest, workload: Manifest): boolean {
  const selector = fieldAt(budget.object.spec, "selector");
  if (budget.object.kind !== "PodDisruptionBudget" || !isFields(selector) || !isBeside(budget, workload)) return false;
  // A malformed selector covers everything, so that the budget is validated and reported.
  const expressions = selector["matchExpressions"] ?? [];
  const isWellFormed = Array.isArray(expressions) && expressions.every((item) => Array.isArray(item.values ?? []));
  return !isWellFormed || matchesLabels(selectorOfObject(selector), labelsOf(workload));
}
