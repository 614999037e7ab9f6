// The scheduling framework's plugin interface. Follows kubernetes v1.36 kube-scheduler/framework/interface.go. Not
// modeled: extenders and Pod groups.
import type {
  CSINode,
  Namespace,
  PersistentVolume,
  PersistentVolumeClaim,
  PodDisruptionBudget,
  ReplicaSet,
  ReplicationController,
  Service,
  StatefulSet,
  StorageClass,
} from "../../api/generated/stored.ts";
import type { StoredObject } from "../../api/object.ts";
import { isSemanticallyEqual } from "../../api/semantic-equal.ts";
import type { Millis } from "../../foundations/kernel/process.ts";
import type { SortedMap } from "../../foundations/kernel/sorted-map.ts";
import type { PodInfo } from "./pod-info.ts";
import type { NodeInfo, Snapshot } from "./snapshot.ts";

/** Source: framework/interface.go MaxNodeScore. */
export const NODE_SCORE_MAX = 100;

/**
 * Why a Pod cannot run on a node. Preemption may fix `unschedulable` but not `unresolvable`. `error` means that the
 * plugin itself failed, and the Pod is retried later.
 */
export interface Rejection {
  readonly kind: "unschedulable" | "unresolvable" | "error";
  readonly reasons: readonly string[];
}

export function unschedulable(...reasons: readonly string[]): Rejection {
  return { kind: "unschedulable", reasons };
}

export function unresolvable(...reasons: readonly string[]): Rejection {
  return { kind: "unresolvable", reasons };
}

/** The plugin has failed. */
export function failure(message: string): Rejection {
  return { kind: "error", reasons: [message] };
}

/** The result of PreFilter. */
export type PreFilterResult<FilterState> =
  | {
      readonly kind: "prepared";
      readonly prepared: FilterState;
      /** Restricts the search to these nodes. */
      readonly nodes?: readonly string[];
    }
  /** The plugin's filter has nothing to check for this pod. */
  | { readonly kind: "skip" }
  | Rejection;

export type PreScoreResult<ScoreState> =
  | { readonly kind: "prepared"; readonly prepared: ScoreState }
  /** The plugin's score plays no part for this pod. */
  | { readonly kind: "skip" };

/** The result of Permit. */
export type PermitResult =
  /** The plugin allows this Pod, and also the waiting Pods with the keys in `others`. */
  | { readonly kind: "allow"; readonly others?: readonly string[] }
  | { readonly kind: "wait"; readonly millis: Millis }
  | Rejection;

/** A pod that has a node and waits until the plugins allow it to be bound. */
export interface WaitingPod {
  readonly pod: PodInfo;
  readonly node: string;
  readonly plugins: readonly string[];
}

/** The scheduler's cached objects, besides nodes and Pods. */
export interface Collections {
  readonly namespaces: SortedMap<string, Namespace>;
  readonly claims: SortedMap<string, PersistentVolumeClaim>;
  readonly volumes: SortedMap<string, PersistentVolume>;
  readonly storageClasses: SortedMap<string, StorageClass>;
  readonly csiNodes: SortedMap<string, CSINode>;
  readonly services: SortedMap<string, Service>;
  readonly replicationControllers: SortedMap<string, ReplicationController>;
  readonly replicaSets: SortedMap<string, ReplicaSet>;
  readonly statefulSets: SortedMap<string, StatefulSet>;
  readonly disruptionBudgets: SortedMap<string, PodDisruptionBudget>;
}

export const NO_COLLECTIONS: Collections = {
  namespaces: null,
  claims: null,
  volumes: null,
  storageClasses: null,
  csiNodes: null,
  services: null,
  replicationControllers: null,
  replicaSets: null,
  statefulSets: null,
  disruptionBudgets: null,
};

/** The cluster state that a scheduling cycle reads. */
export interface SchedulerCache {
  readonly snapshot: Snapshot;
  readonly collections: Collections;
}

/**
 * A plugin, with an optional pure method for each extension point. `preFilter` and `preScore` compute their state once
 * for all nodes.
 */
export interface Plugin<FilterState = unknown, ScoreState = unknown> {
  readonly name: string;
  /** How much its score counts; 1 when absent. */
  readonly weight?: number;
  /** Keeps a pod out of the queue. */
  preEnqueue?(pod: PodInfo): Rejection | undefined;
  preFilter?(pod: PodInfo, cluster: SchedulerCache): PreFilterResult<FilterState>;
  filter?(pod: PodInfo, node: NodeInfo, prepared: FilterState): Rejection | undefined;
  /** Updates the PreFilter state as if `other` were on `node` too. Preemption uses it for dry runs. */
  addPod?(prepared: FilterState, change: PodChange): FilterState;
  removePod?(prepared: FilterState, change: PodChange): FilterState;
  preScore?(pod: PodInfo, nodes: readonly NodeInfo[], cluster: SchedulerCache): PreScoreResult<ScoreState>;
  score?(pod: PodInfo, node: NodeInfo, state: ScoreState): number | Rejection;
  /** The scores on a scale from 0 to 100. */
  normalize?(scores: readonly number[], nodes: readonly NodeInfo[], state: ScoreState): readonly number[];
  /** Allows, delays or rejects the binding. */
  permit?(pod: PodInfo, node: string, waiting: readonly WaitingPod[]): PermitResult;
  /** The events that may make a Pod schedulable after this plugin has rejected it. */
  readonly hints?: readonly Hint[];
  /** The plugin runs only in profiles that enable it. Set for plugins that are not upstream's. */
  readonly isOptional?: true;
}

/** A hypothetical addition of `other` to `node`, or its removal, while `pod` is being scheduled. */
export interface PodChange {
  readonly pod: PodInfo;
  readonly other: PodInfo;
  readonly node: NodeInfo;
}

/** Something that happened in the cluster. */
export interface ClusterEvent {
  readonly resource: EventResource;
  readonly before: StoredObject | undefined;
  readonly after: StoredObject | undefined;
}

export type EventResource =
  /** A pod that has a node. */
  | "AssignedPod"
  /** The waiting pod itself. */
  | "UnscheduledPod"
  | "Node"
  | "PersistentVolumeClaim"
  | "PersistentVolume"
  | "StorageClass"
  | "CSINode";

/** A queueing hint. `helps` decides whether an event may help the Pod. Without it, every event of the resource does. */
export interface Hint {
  readonly resource: EventResource;
  helps?(pod: PodInfo, event: ClusterEvent): boolean;
}

/** Whether a node is new, or has other labels. */
export function isNodeAddedOrRelabeled({ before, after }: ClusterEvent): boolean {
  if (before === undefined || after === undefined) return after !== undefined;
  return !isSemanticallyEqual(before.metadata.labels, after.metadata.labels);
}

/** Source: framework/plugins/helper/normalize_score.go DefaultNormalizeScore. */
export function normalizeByMax(scores: readonly number[], isReversed: boolean): readonly number[] {
  const highest = scores.reduce((max, score) => (score > max ? score : max), 0);
  if (highest === 0) return isReversed ? scores.map(() => NODE_SCORE_MAX) : scores;
  return scores.map((score) => {
    const share = Math.trunc((NODE_SCORE_MAX * score) / highest);
    return isReversed ? NODE_SCORE_MAX - share : share;
  });
}
