// Follows kubernetes v1.36 pkg/scheduler/framework/plugins/interpodaffinity/plugin.go isSchedulableAfterPodChange, isSchedulableAfterNodeChange.
import type { Pod } from "../../../../api/generated/stored.ts";
import type { StoredObject } from "../../../../api/object.ts";
import type { ClusterEvent } from "../../framework.ts";
import { type AffinityTerm, type PodInfo, podInfoOf, termMatches } from "../../pod-info.ts";

/**
 * Whether a Pod now matches the waiting Pod's affinity, or no longer matches its anti-affinity.
 * As upstream, removing a Pod whose own anti-affinity rejected the waiting Pod does not requeue it.
 */
export function podMayHelp(pod: PodInfo, { before, after }: ClusterEvent): boolean {
  if (before !== undefined && before.metadata.labels === after?.metadata.labels) return false;
  const oldPod = infoOf(before);
  const newPod = infoOf(after);
  const matchesAffinity = (other: PodInfo | undefined): boolean => matchesAll(pod.requiredAffinity, other);
  const matchesAntiAffinity = (other: PodInfo | undefined): boolean => matchesAll(pod.requiredAntiAffinity, other);
  return (
    (!matchesAffinity(oldPod) && matchesAffinity(newPod)) ||
    (matchesAntiAffinity(oldPod) && !matchesAntiAffinity(newPod))
  );
}

function infoOf(object: StoredObject | undefined): PodInfo | undefined {
  return object === undefined ? undefined : podInfoOf(object as Pod);
}

/** A term with a namespace selector is assumed to match. */
function matchesAll(terms: readonly AffinityTerm[], other: PodInfo | undefined): boolean {
  if (other === undefined || terms.length === 0) return false;
  return terms.every((term) => termMatches(term, other, undefined) || term.namespaceSelector.isNothing !== true);
}

/** Whether a node's topology domain has changed in a way that may satisfy one of the Pod's terms. */
export function nodeMayHelp(pod: PodInfo, { before, after }: ClusterEvent): boolean {
  if (after === undefined) return false;
  const domainOf = (node: StoredObject | undefined, { topologyKey }: AffinityTerm): string | undefined =>
    node?.metadata.labels?.[topologyKey];
  const hasMoved = (term: AffinityTerm): boolean => domainOf(before, term) !== domainOf(after, term);
  return (
    pod.requiredAffinity.some((term) => hasMoved(term) && domainOf(after, term) !== undefined) ||
    pod.requiredAntiAffinity.some(
      (term) => before === undefined || (hasMoved(term) && domainOf(before, term) !== undefined),
    )
  );
}
