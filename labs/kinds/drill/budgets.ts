// Writes the budget of a patch. A Pod under two budgets cannot be evicted, so a new one covers no Pod but those it is meant for.
import type { Api } from "@workbook/engine";
import { idIn, idOf, type Manifest, type ManifestObject, namespaceOf } from "./manifest.ts";
import { patchFor, type Remedy } from "./patches/patches.ts";
import { sharedServiceOf } from "./peers.ts";
import { covers, isBeside, labelsOf, selects } from "./selectors.ts";
import { holdsData } from "./state.ts";
import { servicesOf, type Subject } from "./subject.ts";
import { sentence } from "./text/catalog.ts";

/** Allows one eviction at a time, in the existing budget or in a new one. */
export function budgetRemedy(subject: Subject): Remedy {
  const [existing] = subject.budgets;
  if (existing === undefined) {
    const created = sharedBudgetOf(subject) ?? ownBudgetOf(subject);
    return created === undefined
      ? sentence("noPatchSelector")
      : { patch: [created], changes: [sentence("change new budget")] };
  }
  const budget = existing.object.metadata.name ?? "";
  if (existing.covered > existing.present || holdsData(subject)) return sentence("noPatchBudget", { budget });
  const spec = { ...(existing.object.spec.minAvailable !== undefined && { minAvailable: null }), maxUnavailable: 1 };
  return { patch: [patchFor(existing, spec)], changes: [sentence("change budget", { budget })] };
}

/** Whether a budget keeps a peer's Pod up while the workload's own is evicted, or a new one could. */
export function canShareBudget(subject: Subject): boolean {
  const [existing] = subject.budgets;
  return existing === undefined ? sharedBudgetOf(subject) !== undefined : existing.running > subject.replicas;
}

/** One budget for all workloads behind a Service. They must have the same Services, so that each of them chooses it. */
function sharedBudgetOf(subject: Subject): ManifestObject | undefined {
  const service = sharedServiceOf(subject);
  if (service === undefined) return undefined;
  const { byId, podOwners } = subject.surroundings;
  const members = podOwners.filter((owner) => selects(service, owner));
  const isAlike = [...byId.values()].every((other) => {
    const selected = other.object.kind === "Service" ? members.filter((member) => selects(other, member)).length : 0;
    return [0, members.length].includes(selected) && !members.some((member) => covers(other, member));
  });
  const hasOthers = servicesOf(subject).some(
    (it) => podOwners.filter((owner) => selects(it, owner)).length !== members.length,
  );
  const canScale = members.every(({ object }) => object.kind === "Deployment" || object.kind === "StatefulSet");
  if (!isAlike || hasOthers || !canScale) return undefined;
  return newBudget(service, { matchLabels: service.object.spec.selector ?? {} }, members, subject);
}

/** The workload's selector, without the Pods of others that it also matches. */
function ownBudgetOf(subject: Subject): ManifestObject | undefined {
  const { id, workload, surroundings } = subject;
  const own = labelsOf(workload) ?? {};
  let { selector } = workload.object.spec;
  for (const other of surroundings.podOwners.filter(({ object }) => idOf(object) !== id)) {
    const budget = { ...workload, object: { ...workload.object, kind: "PodDisruptionBudget", spec: { selector } } };
    if (!covers(budget, other)) continue;
    const theirs = labelsOf(other) ?? {};
    const key = Object.keys({ ...own, ...theirs }).find(
      (name) => own[name] !== theirs[name] && !CHANGING_LABEL.test(name),
    );
    if (key === undefined) return undefined;
    const [value, theirValue = ""] = [own[key], theirs[key]];
    const excluded = { key, operator: "NotIn" as const, values: [theirValue] };
    selector =
      value === undefined
        ? { ...selector, matchExpressions: [...(selector.matchExpressions ?? []), excluded] }
        : { ...selector, matchLabels: { ...selector.matchLabels, [key]: value } };
  }
  return newBudget(workload, selector, [workload], subject);
}

/** A selector with such a label would stop matching after a release. */
const CHANGING_LABEL = /version|chart|revision|hash|checksum|commit|build/i;

/** It takes the name of `source`, unless a budget has that name, or another workload's budget might get it. */
function newBudget(
  source: Manifest,
  selector: Api.LabelSelector,
  members: readonly Manifest[],
  { surroundings: { byId, podOwners } }: Subject,
): ManifestObject | undefined {
  const { kind, metadata } = source.object;
  const ids = members.map(({ object }) => idOf(object));
  const isFree = (name: string): boolean =>
    !byId.has(idIn(namespaceOf(source.object), "PodDisruptionBudget", name)) &&
    podOwners.every(
      (other) => other.object.metadata.name !== name || !isBeside(other, source) || ids.includes(idOf(other.object)),
    );
  const name = [metadata.name ?? "", `${metadata.name}-${kind.toLowerCase()}`].find(isFree);
  if (name === undefined) return undefined;
  const document = patchFor(source, { maxUnavailable: 1, selector });
  return {
    ...document,
    apiVersion: "policy/v1",
    kind: "PodDisruptionBudget",
    metadata: { ...document.metadata, name },
  };
}
