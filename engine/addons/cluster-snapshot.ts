// Lets add-ons simulate scheduling on a snapshot of the cluster, using the scheduler's own filters.
import { isTerminal } from "../api/pod.ts";
import type { Node, Pod } from "../api/generated/stored.ts";
import { keyOf, type Named, type StoredObject } from "../api/object.ts";
import type { Lister, Watched } from "../control-plane/controllers/library/cache.ts";
import { listen, type Watch } from "../control-plane/controllers/controller.ts";
import {
  claims,
  namespaces,
  nodes,
  persistentVolumes,
  podsByNode,
  storageClasses,
} from "../control-plane/controllers/library/watched.ts";
import { fromEntries, type SortedMap } from "../foundations/kernel/sorted-map.ts";
import { findFeasibleNodes } from "../control-plane/scheduler/cycle.ts";
import { type Collections, NO_COLLECTIONS, type SchedulerCache } from "../control-plane/scheduler/framework.ts";
import { defaultPlugins } from "../control-plane/scheduler/plugins/index.ts";
import { type PodInfo, podInfoOf } from "../control-plane/scheduler/pod-info.ts";
import {
  changeNodes,
  emptySnapshot,
  nodeNamed,
  replaceNode,
  type Snapshot,
  withPod,
} from "../control-plane/scheduler/snapshot.ts";

/** The watches that a controller needs in order to build a snapshot. */
export function schedulingWatches<Memory>(): readonly Watch<Memory>[] {
  return [
    listen(nodes),
    listen(podsByNode),
    listen(namespaces),
    listen(claims),
    listen(persistentVolumes),
    listen(storageClasses),
  ];
}

/** Builds the scheduler's view of the cluster from a controller's caches. */
export function snapshotCluster(lister: Lister): SchedulerCache {
  const allNodes = lister.list(nodes);
  let snapshot = changeNodes(emptySnapshot, new Map(allNodes.map((node) => [node.metadata.name, node])));
  for (const pod of lister.list(podsByNode)) snapshot = withBoundPod(snapshot, pod);
  const collections: Collections = {
    ...NO_COLLECTIONS,
    namespaces: mapOf(lister, namespaces),
    claims: mapOf(lister, claims),
    volumes: mapOf(lister, persistentVolumes),
    storageClasses: mapOf(lister, storageClasses),
  };
  return { snapshot, collections };
}

function mapOf<Kind extends StoredObject>(lister: Lister, watched: Watched<Kind>): SortedMap<string, Kind> {
  return fromEntries(lister.list(watched).map((object) => [keyOf(object), object]));
}

function withBoundPod(snapshot: Snapshot, pod: Pod): Snapshot {
  const node = isTerminal(pod) ? undefined : nodeNamed(snapshot, pod.spec.nodeName ?? "");
  return node === undefined ? snapshot : replaceNode(snapshot, withPod(node, podInfoOf(pod)));
}

/** Returns the Pod without its node assignment and status. */
export function asUnscheduled(pod: Pod): PodInfo {
  const { nodeName: _, ...spec } = pod.spec;
  return podInfoOf({ ...pod, spec, status: {} });
}

/** The nodes on which the scheduler's filters would let the pod run, and why the others refuse it. */
export function fittingNodes(
  pod: PodInfo,
  cluster: SchedulerCache,
): { readonly fits: readonly string[]; readonly reasons: ReadonlyMap<string, readonly string[]> } {
  const options = {
    plugins: defaultPlugins,
    cluster,
    nominations: new Map(),
    start: 0,
    percentageOfNodesToScore: 100,
  };
  const result = findFeasibleNodes(pod, options);
  const clusterWideReasons = result.refusal?.rejection.reasons;
  const reasons = new Map(result.rejections.map(({ node, rejection }) => [node, rejection.reasons] as const));
  if (clusterWideReasons !== undefined)
    for (const { name } of cluster.snapshot.nodes) reasons.set(name, clusterWideReasons);
  return { fits: result.feasible.map(({ name }) => name), reasons };
}

/** Adds a Pod to the named node. */
export function withPodOn(cluster: SchedulerCache, pod: PodInfo, name: string): SchedulerCache {
  const node = nodeNamed(cluster.snapshot, name);
  if (node === undefined) return cluster;
  const placed = { ...pod, pod: { ...pod.pod, spec: { ...pod.pod.spec, nodeName: name } } };
  return { ...cluster, snapshot: replaceNode(cluster.snapshot, withPod(node, placed)) };
}

/** Adds or replaces a node, or removes it if `node` is undefined. */
export function withNode(cluster: SchedulerCache, name: string, node: Named<Node> | undefined): SchedulerCache {
  return { ...cluster, snapshot: changeNodes(cluster.snapshot, new Map([[name, node]])) };
}
