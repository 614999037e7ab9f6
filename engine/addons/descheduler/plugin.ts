import type { Pod } from "../../api/generated/stored.ts";
import type { Sync } from "../../control-plane/controllers/library/sync.ts";
import type { Explanation } from "../../foundations/kernel/note.ts";
import { values } from "../../foundations/kernel/sorted-map.ts";
import type { SchedulerCache } from "../../control-plane/scheduler/framework.ts";
import type { NodeInfo } from "../../control-plane/scheduler/snapshot.ts";
import type { PluginArguments } from "./policy.ts";

/** The cluster state and the operations available to a descheduler plugin. */
export interface DeschedulerContext {
  readonly cluster: SchedulerCache;
  readonly options: PluginArguments;
  /** Milliseconds since 1970. */
  readonly date: number;
  /** Whether the pod may be evicted at all. */
  isEvictable(pod: Pod): boolean;
  /**
   * Evicts the Pod and traces the explanation. Returns false if a disruption budget or an eviction limit prevents it.
   */
  evict(pod: Pod, explanation: Explanation): Sync<boolean>;
}

/** One reason to move pods. */
export interface DeschedulerPlugin {
  readonly name: string;
  run(context: DeschedulerContext): Sync<void>;
}

/** Returns a node's evictable Pods, by ascending priority and then QoS class. */
export function evictablePods(context: DeschedulerContext, node: NodeInfo): readonly Pod[] {
  const qosClasses = ["BestEffort", "Burstable", "Guaranteed"];
  const rank = ({ status }: Pod): number => qosClasses.indexOf(status.qosClass ?? "BestEffort");
  return values(node.pods)
    .map(({ pod }) => pod)
    .filter((pod) => context.isEvictable(pod))
    .toSorted((one, other) => (one.spec.priority ?? 0) - (other.spec.priority ?? 0) || rank(one) - rank(other));
}
