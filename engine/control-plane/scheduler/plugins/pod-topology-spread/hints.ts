// Follows kubernetes v1.36 pkg/scheduler/framework/plugins/podtopologyspread/plugin.go isSchedulableAfterPodChange, isSchedulableAfterNodeChange.
import type { Node } from "../../../../api/generated/stored.ts";
import type { StoredObject } from "../../../../api/object.ts";
import { matchesLabels } from "../../../../api/selectors/label-selector.ts";
import { isSemanticallyEqual } from "../../../../api/semantic-equal.ts";
import type { ClusterEvent } from "../../framework.ts";
import type { PodInfo } from "../../pod-info.ts";
import { type Constraint, ownConstraints } from "./constraint.ts";

/** Whether a Pod has started or stopped matching one of the constraints. */
export function changesCounts(pod: PodInfo, { before, after }: ClusterEvent): boolean {
  if ((after ?? before)?.metadata.namespace !== pod.namespace) return false;
  const isCounted = (other: StoredObject | undefined, { selector }: Constraint): boolean =>
    other !== undefined && matchesLabels(selector, other.metadata.labels ?? {});
  return ownConstraints(pod, "DoNotSchedule").some(
    (constraint) => isCounted(before, constraint) !== isCounted(after, constraint),
  );
}

/**
 * Whether a node has gained or lost the full set of topology keys, or has them all and changed their values or its
 * taints.
 */
export function changesDomains(pod: PodInfo, { before, after }: ClusterEvent): boolean {
  const constraints = ownConstraints(pod, "DoNotSchedule");
  const domainsOf = (node: StoredObject | undefined): readonly (string | undefined)[] =>
    constraints.map(({ topologyKey }) => node?.metadata.labels?.[topologyKey]);
  const hasAllKeys = (node: StoredObject | undefined): boolean =>
    node !== undefined && !domainsOf(node).includes(undefined);
  if (hasAllKeys(before) !== hasAllKeys(after)) return true;
  const domainsAndTaints = (node: StoredObject | undefined): unknown => [
    domainsOf(node),
    (node as Node | undefined)?.spec.taints,
  ];
  return hasAllKeys(after) && !isSemanticallyEqual(domainsAndTaints(before), domainsAndTaints(after));
}
