import type { Pod, ReplicaSet } from "../../../api/generated/stored.ts";
import type { Watched } from "./cache.ts";
import type { OwnerKind } from "./pod-control.ts";

/**
 * The differences between ReplicaSets and ReplicationControllers, which share one controller, as they do upstream.
 * It reads only their common fields, so a ReplicationController is typed as a ReplicaSet here.
 */
export interface ReplicaKind {
  readonly name: string;
  readonly identity: string;
  readonly watched: Watched<ReplicaSet>;
  readonly ownKind: OwnerKind;
  readonly matches: (set: ReplicaSet, pod: Pod) => boolean;
  readonly countsTerminating: boolean;
  readonly waitsForOwnWrites: boolean;
}
