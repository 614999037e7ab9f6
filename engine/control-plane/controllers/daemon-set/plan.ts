// Plans a DaemonSet's rolling update: which Pods to create and delete. Follows kubernetes v1.36
// pkg/controller/daemon/update.go.
import type { DaemonSet, Node, Pod } from "../../../api/generated/stored.ts";
import { scaledValueUp } from "../../../api/int-or-string.ts";
import { parseDate } from "../library/dates.ts";
import { compareStrings } from "../library/edit.ts";
import type { OwnerKind } from "../library/pod-control.ts";
import { isAvailable, isDeleting } from "../library/pods.ts";
import { placementOn } from "./placement.ts";

export const DAEMON_SET: OwnerKind = { apiVersion: "apps/v1", kind: "DaemonSet" };
export const HASH_LABEL = "controller-revision-hash";
export const GENERATION_LABEL = "pod-template-generation";
export const GENERATION_ANNOTATION = "deprecated.daemonset.template.generation";

/** The inputs of one DaemonSet sync. */
export interface DaemonSyncContext {
  readonly key: string;
  readonly set: DaemonSet;
  readonly hash: string;
  readonly allNodes: readonly Node[];
  readonly date: number;
  readonly now: number;
}

/** The nodes on which to create a Pod, and the Pods to delete. */
export interface DaemonPodChanges {
  readonly create: string[];
  readonly remove: Pod[];
}

/** Sorts scheduled Pods before unscheduled ones, and then oldest first. */
export function byAge(one: Pod, other: Pod): number {
  const unscheduledRank = (pod: Pod): number => ((pod.spec.nodeName ?? "") === "" ? 1 : 0);
  return (
    unscheduledRank(one) - unscheduledRank(other) ||
    (parseDate(one.metadata.creationTimestamp) ?? 0) - (parseDate(other.metadata.creationTimestamp) ?? 0) ||
    compareStrings(one.metadata.name, other.metadata.name)
  );
}

export function maxSurgeOf({ set, allNodes }: DaemonSyncContext): number {
  const { maxSurge } = set.spec.updateStrategy?.rollingUpdate ?? {};
  const most = maxSurge === undefined ? 0 : scaledValueUp(maxSurge, desiredCount(set, allNodes));
  return typeof most === "number" ? most : 0;
}

function maxUnavailableOf({ set, allNodes }: DaemonSyncContext): number {
  const most = scaledValueUp(set.spec.updateStrategy?.rollingUpdate?.maxUnavailable ?? 1, desiredCount(set, allNodes));
  // Falls back to 1, because a rollout with neither surge nor unavailability cannot progress. Source: update.go updatedDesiredNodeCounts.
  return typeof most === "number" ? most : 1;
}

function desiredCount(set: DaemonSet, allNodes: readonly Node[]): number {
  return allNodes.filter((node) => placementOn(node, set).shouldRun).length;
}

/** A pod that was adopted from an earlier set counts as new when that had the same generation. Source: daemon/util IsPodUpdated. */
export function isUpdated({ set, hash }: DaemonSyncContext, { metadata }: Pod): boolean {
  const generation = set.metadata.annotations?.[GENERATION_ANNOTATION];
  return (
    metadata.labels?.[HASH_LABEL] === hash ||
    (generation !== undefined && metadata.labels?.[GENERATION_LABEL] === generation)
  );
}

/** Returns a node's updated and outdated Pod, or undefined if it has more than one of either. */
function pairOn(context: DaemonSyncContext, nodePods: readonly Pod[]): { fresh?: Pod; outdated?: Pod } | undefined {
  const staying = nodePods.filter((pod) => !isDeleting(pod));
  const fresh = staying.filter((pod) => isUpdated(context, pod));
  const outdated = staying.filter((pod) => !isUpdated(context, pod));
  if (fresh.length > 1 || outdated.length > 1) return undefined;
  return {
    ...(fresh[0] === undefined ? {} : { fresh: fresh[0] }),
    ...(outdated[0] === undefined ? {} : { outdated: outdated[0] }),
  };
}

export type PodsByNodeEntries = readonly (readonly [string, readonly Pod[]])[];

export function replaceInPlace(context: DaemonSyncContext, podsByNode: PodsByNodeEntries): DaemonPodChanges {
  const most = maxUnavailableOf(context);
  const seconds = context.set.spec.minReadySeconds ?? 0;
  let unavailable = 0;
  const urgent: Pod[] = [];
  const candidates: Pod[] = [];
  for (const [, nodePods] of podsByNode) {
    const pair = pairOn(context, nodePods);
    const { fresh, outdated } = pair ?? {};
    if (pair === undefined || (fresh === undefined) === (outdated === undefined)) unavailable += 1;
    else if (fresh !== undefined) unavailable += isAvailable(fresh, seconds, context.date) ? 0 : 1;
    else if (outdated !== undefined && !isAvailable(outdated, seconds, context.date)) {
      urgent.push(outdated);
      unavailable += 1;
    } else if (outdated !== undefined && unavailable < most) candidates.push(outdated);
  }
  return { create: [], remove: [...urgent, ...candidates.slice(0, Math.max(0, most - unavailable))] };
}

/** The totals that a surge rollout collects from the nodes. */
interface SurgeTotals {
  surging: number;
  available: number;
  /** Nodes that get a new pod at once, and those that get one as far as the surge allows. */
  readonly urgent: string[];
  readonly candidates: string[];
  readonly remove: Pod[];
  /** Available pods on nodes that should have none: each stays until another has taken its place. */
  readonly misplaced: Pod[];
}

export function replaceBySurge(context: DaemonSyncContext, podsByNode: PodsByNodeEntries): DaemonPodChanges {
  const most = maxSurgeOf(context);
  const totals: SurgeTotals = { surging: 0, available: 0, urgent: [], candidates: [], remove: [], misplaced: [] };
  for (const [node, nodePods] of podsByNode) {
    const pair = pairOn(context, nodePods);
    if (pair === undefined) totals.surging += 1;
    else addNodeToTotals(context, totals, { node, most, ...pair });
  }
  const { surging, available, urgent, candidates, remove, misplaced } = totals;
  const spare = Math.max(0, available - desiredCount(context.set, context.allNodes));
  return {
    create: [...urgent, ...candidates.slice(0, Math.max(0, most - surging))],
    remove: [...remove, ...misplaced.slice(0, spare)],
  };
}

function addNodeToTotals(
  context: DaemonSyncContext,
  totals: SurgeTotals,
  { node, most, fresh, outdated }: { readonly node: string; readonly most: number; fresh?: Pod; outdated?: Pod },
): void {
  const isPodAvailable = (pod: Pod | undefined): boolean =>
    pod !== undefined && isAvailable(pod, context.set.spec.minReadySeconds ?? 0, context.date);
  if (isPodAvailable(outdated ?? fresh)) totals.available += 1;
  if (outdated === undefined) return;
  if (fresh !== undefined) {
    if (isPodAvailable(fresh)) totals.remove.push(outdated);
    else totals.surging += 1;
    return;
  }
  const nodeObject = context.allNodes.find(({ metadata }) => metadata.name === node);
  const shouldRun = nodeObject !== undefined && placementOn(nodeObject, context.set).shouldRun;
  if (!shouldRun) (isPodAvailable(outdated) ? totals.misplaced : totals.remove).push(outdated);
  else if (!isPodAvailable(outdated)) totals.urgent.push(node);
  else if (totals.surging < most) totals.candidates.push(node);
}
