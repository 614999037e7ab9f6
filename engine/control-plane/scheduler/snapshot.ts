// The scheduler's cache of nodes and their Pods. Follows kubernetes v1.36 pkg/scheduler/framework/types.go NodeInfo,
// backend/cache/node_tree.go and snapshot.go.
import type { Named } from "../../api/object.ts";
import type { Node, Taint } from "../../api/generated/stored.ts";
import { get, remove, set, size, type SortedMap } from "../../foundations/kernel/sorted-map.ts";
import type { PodInfo } from "./pod-info.ts";
import { addResources, allocatableOf, NO_RESOURCES, type Resources, subtractResources } from "./resources.ts";
import { type Groups, updateGroupIndex, type PodGroupIndex } from "./pod-group-index.ts";

/** A node with the pods on it, and sums that are kept up to date as pods come and go. */
export interface NodeInfo {
  readonly name: string;
  readonly node: Named<Node>;
  readonly labels: Readonly<Record<string, string>>;
  readonly taints: readonly Taint[];
  readonly allocatable: Resources;
  readonly podsMax: number;
  readonly requested: Resources;
  readonly scoreRequested: Resources;
  readonly pods: SortedMap<string, PodInfo>;
  /** How many pods of each group are here, with one of them as a sample. */
  readonly groups: Groups;
  /** The same for pods with affinity terms of their own, by these terms. */
  readonly affinityGroups: Groups;
  /** How many pods here have host ports. */
  readonly withPorts: number;
}

/**
 * The number of nodes that have an image, and the size that the first of them reported. Source: backend/cache/cache.go
 * addNodeImageStates.
 */
export interface ImageState {
  readonly nodes: number;
  readonly sizeBytes: number;
}

/** All nodes at one moment. */
export interface Snapshot {
  /** In the order in which they are tried: round-robin over the zones. */
  readonly nodes: readonly NodeInfo[];
  /** The index in `nodes`, by node name. */
  readonly places: SortedMap<string, number>;
  /** The locations of Pods, grouped by `PodInfo.group` and by `PodInfo.affinityGroup`. */
  readonly groups: PodGroupIndex;
  readonly affinityGroups: PodGroupIndex;
  /** Each image by its normalized name. */
  readonly images: SortedMap<string, ImageState>;
  /** Node names in the order in which they were first seen. */
  readonly arrivals: readonly string[];
}

export const emptySnapshot: Snapshot = {
  nodes: [],
  places: null,
  groups: null,
  affinityGroups: null,
  images: null,
  arrivals: [],
};

const NO_LABELS: Readonly<Record<string, string>> = {};

/** The node of that name, if it is known. */
export function nodeNamed(snapshot: Snapshot, name: string): NodeInfo | undefined {
  const index = get(snapshot.places, name);
  return index === undefined ? undefined : snapshot.nodes[index];
}

/** A node without pods. */
export function emptyNodeInfo(node: Named<Node>): NodeInfo {
  return {
    ...nodeFieldsOf(node),
    requested: NO_RESOURCES,
    scoreRequested: NO_RESOURCES,
    pods: null,
    groups: null,
    affinityGroups: null,
    withPorts: 0,
  };
}

function nodeFieldsOf(
  node: Named<Node>,
): Pick<NodeInfo, "name" | "node" | "labels" | "taints" | "allocatable" | "podsMax"> {
  const { resources, podsMax } = allocatableOf(node);
  return {
    name: node.metadata.name,
    node,
    labels: node.metadata.labels ?? NO_LABELS,
    taints: node.spec.taints ?? [],
    allocatable: resources,
    podsMax,
  };
}

function hasAffinity(pod: PodInfo): boolean {
  const lists = [pod.requiredAffinity, pod.requiredAntiAffinity, pod.preferredAffinity, pod.preferredAntiAffinity];
  return lists.some((list) => list.length > 0);
}

/** The node with one more pod; the same node when the pod is there already. */
export function withPod(info: NodeInfo, pod: PodInfo): NodeInfo {
  const previous = get(info.pods, pod.key);
  if (previous === pod) return info;
  // Most updates change only the status, which affects no sum.
  if (previous?.requests === pod.requests && previous.group === pod.group)
    return { ...info, pods: set(info.pods, pod.key, pod) };
  return changePods(previous === undefined ? info : withoutPod(info, previous), pod, 1);
}

/** The node without the pod; the same node when it is not there. */
export function withoutPod(info: NodeInfo, pod: Pick<PodInfo, "key">): NodeInfo {
  const previous = get(info.pods, pod.key);
  return previous === undefined ? info : changePods(info, previous, -1);
}

function changePods(info: NodeInfo, pod: PodInfo, step: 1 | -1): NodeInfo {
  const change = step === 1 ? addResources : subtractResources;
  return {
    ...info,
    requested: change(info.requested, pod.requests),
    scoreRequested: change(info.scoreRequested, pod.scoreRequests),
    pods: step === 1 ? set(info.pods, pod.key, pod) : remove(info.pods, pod.key),
    groups: recount(info.groups, pod.group, { sample: pod, step }),
    affinityGroups: hasAffinity(pod)
      ? recount(info.affinityGroups, pod.affinityGroup, { sample: pod, step })
      : info.affinityGroups,
    withPorts: info.withPorts + (pod.hostPorts.length > 0 ? step : 0),
  };
}

function recount(
  groups: NodeInfo["groups"],
  key: string,
  { sample, step }: { readonly sample: PodInfo; readonly step: 1 | -1 },
): NodeInfo["groups"] {
  const count = (get(groups, key)?.count ?? 0) + step;
  return count === 0 ? remove(groups, key) : set(groups, key, { count, sample });
}

export function podCount(info: NodeInfo): number {
  return size(info.pods);
}

/** Replaces a node that is already in the snapshot. */
export function replaceNode(snapshot: Snapshot, info: NodeInfo): Snapshot {
  const index = get(snapshot.places, info.name);
  const previous = index === undefined ? undefined : snapshot.nodes[index];
  if (index === undefined || previous === undefined || previous === info) return snapshot;
  return {
    ...snapshot,
    nodes: snapshot.nodes.with(index, info),
    ...updateGroupIndexes(snapshot, index, previous, info),
  };
}

function updateGroupIndexes(
  { groups, affinityGroups }: Pick<Snapshot, "groups" | "affinityGroups">,
  index: number,
  previous: NodeInfo | undefined,
  info: NodeInfo,
): Pick<Snapshot, "groups" | "affinityGroups"> {
  return {
    groups: updateGroupIndex(groups, index, { before: previous?.groups ?? null, after: info.groups }),
    affinityGroups: updateGroupIndex(affinityGroups, index, {
      before: previous?.affinityGroups ?? null,
      after: info.affinityGroups,
    }),
  };
}

/** The snapshot after nodes were added, changed or (undefined) deleted. Pods stay with a node that changes. */
export function changeNodes(snapshot: Snapshot, changes: ReadonlyMap<string, Named<Node> | undefined>): Snapshot {
  let next = snapshot;
  const moved = new Map<string, NodeInfo | undefined>();
  for (const [name, node] of changes) {
    const previous = nodeNamed(snapshot, name);
    const info = node && (previous === undefined ? emptyNodeInfo(node) : { ...previous, ...nodeFieldsOf(node) });
    if (info !== undefined && previous !== undefined && hasSameZoneAndImages(previous.node, info.node))
      next = replaceNode(next, info);
    else if (info !== previous) moved.set(name, info);
  }
  return moved.size === 0 ? next : reorderNodes(next, moved);
}

export function changeNode(snapshot: Snapshot, name: string, node: Named<Node> | undefined): Snapshot {
  return changeNodes(snapshot, new Map([[name, node]]));
}

function hasSameZoneAndImages(previous: Named<Node>, node: Named<Node>): boolean {
  return zoneOf(previous) === zoneOf(node) && previous.status.images === node.status.images;
}

/** Source: component-helpers/node/topology GetZoneKey. */
function zoneOf(node: Named<Node>): string {
  const labels = node.metadata.labels ?? NO_LABELS;
  const zone = labels["topology.kubernetes.io/zone"] ?? "";
  const region = labels["topology.kubernetes.io/region"] ?? "";
  return zone === "" && region === "" ? "" : `${region}:\0:${zone}`;
}

/** Reorders the nodes: the first of each zone, then the second of each zone, and so on. */
function reorderNodes(snapshot: Snapshot, moved: ReadonlyMap<string, NodeInfo | undefined>): Snapshot {
  const known = new Set(snapshot.arrivals);
  const newcomers = [...moved.keys()].filter((name) => !known.has(name));
  const arrivals = [...snapshot.arrivals, ...newcomers].filter(
    (name) => !moved.has(name) || moved.get(name) !== undefined,
  );
  const zones = new Map<string, NodeInfo[]>();
  for (const arrival of arrivals) {
    const info = moved.get(arrival) ?? nodeNamed(snapshot, arrival);
    if (info === undefined) continue;
    const zone = zones.get(zoneOf(info.node));
    if (zone === undefined) zones.set(zoneOf(info.node), [info]);
    else zone.push(info);
  }
  const nodes = interleave([...zones.values()]);
  return { ...buildIndexes(nodes, snapshot.images), arrivals };
}

function interleave(lists: readonly (readonly NodeInfo[])[]): readonly NodeInfo[] {
  const longest = lists.reduce((length, list) => Math.max(length, list.length), 0);
  const merged: NodeInfo[] = [];
  for (let round = 0; round < longest; round++) {
    for (const list of lists) if (list[round] !== undefined) merged.push(list[round] as NodeInfo);
  }
  return merged;
}

function buildIndexes(nodes: readonly NodeInfo[], known: Snapshot["images"]): Omit<Snapshot, "arrivals"> {
  let places: SortedMap<string, number> = null;
  let groupIndexes: Pick<Snapshot, "groups" | "affinityGroups"> = { groups: null, affinityGroups: null };
  let images: Snapshot["images"] = null;
  for (const [index, info] of nodes.entries()) {
    places = set(places, info.name, index);
    groupIndexes = updateGroupIndexes(groupIndexes, index, undefined, info);
    for (const { names = [], sizeBytes = 0 } of info.node.status.images ?? []) {
      for (const name of names) {
        const state: ImageState = get(images, name) ?? {
          nodes: 0,
          sizeBytes: get(known, name)?.sizeBytes ?? sizeBytes,
        };
        images = set(images, name, { ...state, nodes: state.nodes + 1 });
      }
    }
  }
  return { nodes, places, ...groupIndexes, images };
}
