// Follows kubernetes-sigs/descheduler pkg/framework/plugins: `removeduplicates`, `removepodshavingtoomanyrestarts`, `podlifetime`.
import type { Pod } from "../../api/generated/stored.ts";
import { parseTime } from "../../foundations/formats/time.ts";
import { values } from "../../foundations/kernel/sorted-map.ts";
import { matchesRequired, requiredNodesOf } from "../../api/selectors/node-affinity.ts";
import { findUntoleratedTaint } from "../../api/selectors/tolerations.ts";
import { type DeschedulerPlugin, evictablePods, type DeschedulerContext } from "./plugin.ts";

/** Pods with the same owners and images count as duplicates. */
function duplicateKey({ metadata, spec }: Pod): string {
  const owners = (metadata.ownerReferences ?? []).map(({ kind, name }) => `${kind}/${name}`);
  const images = spec.containers.map(({ image = "" }) => image).toSorted();
  return [metadata.namespace, ...owners, ...images].join(" ");
}

/** Evicts duplicates from each node that has more than its even share. */
export const removeDuplicates: DeschedulerPlugin = {
  name: "RemoveDuplicates",
  *run(context) {
    const { nodes } = context.cluster.snapshot;
    const groups = new Map<string, Map<string, Pod[]>>();
    for (const node of nodes) {
      for (const pod of evictablePods(context, node)) {
        const podsByNode = groups.get(duplicateKey(pod)) ?? new Map<string, Pod[]>();
        groups.set(duplicateKey(pod), podsByNode);
        podsByNode.set(node.name, [...(podsByNode.get(node.name) ?? []), pod]);
      }
    }
    for (const podsByNode of groups.values()) {
      const [sample] = [...podsByNode.values()].flat();
      if (sample === undefined) continue;
      const affinity = requiredNodesOf(sample.spec);
      const eligibleNodes = nodes.filter(
        ({ node, taints }) =>
          node.spec.unschedulable !== true &&
          findUntoleratedTaint(taints, sample.spec.tolerations) === undefined &&
          matchesRequired(affinity, node),
      );
      if (eligibleNodes.length < 2) continue;
      const count = [...podsByNode.values()].reduce((sum, pods) => sum + pods.length, 0);
      const share = Math.ceil(count / eligibleNodes.length);
      for (const [name, pods] of podsByNode)
        for (const pod of pods.slice(share))
          yield* context.evict(pod, { why: "duplicates", node: name, pods: pods.length, share });
    }
  },
};

function* eachEvictablePod(context: DeschedulerContext): Generator<Pod> {
  for (const node of context.cluster.snapshot.nodes)
    for (const { pod } of values(node.pods)) if (context.isEvictable(pod)) yield pod;
}

/** A pod that keeps crashing may do better elsewhere. */
export const removePodsHavingTooManyRestarts: DeschedulerPlugin = {
  name: "RemovePodsHavingTooManyRestarts",
  *run(context) {
    const limit = Number(context.options["podRestartThreshold"] ?? Number.MAX_SAFE_INTEGER);
    const withInit = context.options["includingInitContainers"] === true;
    for (const pod of eachEvictablePod(context)) {
      const { containerStatuses = [], initContainerStatuses = [] } = pod.status;
      const statuses = withInit ? [...containerStatuses, ...initContainerStatuses] : containerStatuses;
      const restarts = statuses.reduce((sum, { restartCount }) => sum + restartCount, 0);
      if (restarts >= limit) yield* context.evict(pod, { why: "restarts", restarts });
    }
  },
};

/** Evicts Pods that exceed a maximum age, oldest first. */
export const podLifeTime: DeschedulerPlugin = {
  name: "PodLifeTime",
  *run(context) {
    const seconds = Number(context.options["maxPodLifeTimeSeconds"] ?? Number.MAX_SAFE_INTEGER);
    const ageOf = ({ metadata }: Pod): number =>
      Math.trunc((context.date - (parseTime(metadata.creationTimestamp) ?? context.date)) / 1000);
    const old = [...eachEvictablePod(context)].filter((pod) => ageOf(pod) > seconds);
    for (const pod of old.toSorted((one, other) => ageOf(other) - ageOf(one)))
      yield* context.evict(pod, { why: "lifetime", seconds: ageOf(pod) });
  },
};
