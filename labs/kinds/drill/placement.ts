// The drill's nodes, and the rules that place a workload's Pods on them.
import { type Api, matchesLabels, milliValue, type NodeSpec, selectorOfObject } from "@workbook/engine";
import { without } from "./manifest.ts";
import type { Member, Subject } from "./subject.ts";

export const HOSTNAME = "kubernetes.io/hostname";
const ZONE = "topology.kubernetes.io/zone";
const ZONE_KEYS = /^(?:topology\.kubernetes\.io|failure-domain\.beta\.kubernetes\.io)\/zone$/;
const ZONES = ["zone-a", "zone-b", "zone-c"] as const;

/**
 * Every node but the first is this full, in percent. The scheduler then prefers the first, as it does an empty node of a real
 * cluster, unless a rule spreads the Pods.
 */
const LOAD_PERCENT = 85;

export const LOAD_IMAGE = "drill.example/other-workloads:1";

export function nodeCountOf(subject: Subject): number {
  return poolsOf(subject).length * poolSizeOf(subject);
}

/** Workloads that demand different values of a node label never share a node, so they get nodes of their own. */
function poolsOf(subject: Subject): readonly (readonly Member[])[] {
  return [subject, ...subject.peers].reduce((pools: readonly (readonly Member[])[], member) => {
    const near = pools.filter((pool) => pool.some((other) => !areApart(member.pod, other.pod)));
    const joined = [...near.flat(), member];
    const others = pools.filter((pool) => !near.includes(pool));
    return joined.includes(subject) ? [joined, ...others] : [...others, joined];
  }, []);
}

function areApart(one: Api.PodSpec, other: Api.PodSpec): boolean {
  const excludes = (
    a: Api.NodeSelectorRequirement,
    { key, operator, values = [] }: Api.NodeSelectorRequirement,
  ): boolean => {
    if (a.key !== key || a.operator !== "In") return false;
    const common = (a.values ?? []).filter((value) => values.includes(value)).length;
    return operator === "DoesNotExist" || common === { In: 0, NotIn: a.values?.length }[operator as string];
  };
  return requirementsOf(one).every((first) =>
    requirementsOf(other).every((second) => first.some((a) => second.some((b) => excludes(a, b) || excludes(b, a)))),
  );
}

/** One node in each zone. Rules that keep Pods apart get enough nodes that a Pod always has somewhere to go. */
function poolSizeOf(subject: Subject): number {
  const isRoomy = subject.workload.object.kind !== "DaemonSet" && [subject, ...subject.peers].some(isStrict);
  return isRoomy ? 3 * Math.max(2, Math.ceil((podCountOf(subject) + 1) / 3)) : 3;
}

/** With its peers. */
export function podCountOf({ replicas, peers }: Subject): number {
  return peers.reduce((sum, peer) => sum + peer.replicas, replicas);
}

/** Whether two of the Pods would need the same port of a node. */
export function usesHostPort({ hostNetwork, containers }: Api.PodSpec): boolean {
  return hostNetwork === true || containers.some(({ ports = [] }) => ports.some(({ hostPort = 0 }) => hostPort > 0));
}

function isStrict({ pod }: Member): boolean {
  return (
    usesHostPort(pod) ||
    (pod.affinity?.podAntiAffinity?.requiredDuringSchedulingIgnoredDuringExecution?.length ?? 0) > 0 ||
    (pod.topologySpreadConstraints ?? []).some(({ whenUnsatisfiable }) => whenUnsatisfiable === "DoNotSchedule") ||
    allowedValues(pod, ZONE_KEYS) !== undefined
  );
}

export function nodeNamesOf(subject: Subject): readonly string[] {
  return Array.from({ length: nodeCountOf(subject) }, (_, index) => `worker-${index + 1}`);
}

export function nodesFor(subject: Subject): readonly NodeSpec[] {
  const cpuMilli = capacityFor(subject, "cpu", 100);
  const memoryBytes = 1000 * Math.ceil(capacityFor(subject, "memory", 256 * 1024 * 1024 * 1000) / 1_000_000);
  const share = (capacity: number): number => Math.floor((capacity * LOAD_PERCENT) / 100);
  const requests = { cpu: `${share(cpuMilli)}m`, memory: String(share(memoryBytes)) };
  const load = JSON.stringify({
    apiVersion: "v1",
    kind: "Pod",
    metadata: { name: "other-workloads", namespace: "kube-system" },
    spec: { containers: [{ name: "load", image: LOAD_IMAGE, resources: { requests } }] },
  });
  const keys = [ZONE, ...[subject, ...subject.peers].flatMap(({ pod }) => customTopologyKeys(pod))];
  const poolSize = poolSizeOf(subject);
  return nodeNamesOf(subject).map((name, index) => ({
    name,
    cpuMilli,
    memoryBytes,
    labels: Object.fromEntries(
      keys.map((key) => [key, key.endsWith("/region") ? "region-1" : (ZONES[index % 3] ?? "")]),
    ),
    ...(index % poolSize === 0 ? {} : { manifests: { "other-workloads.yaml": load } }),
  }));
}

/** In thousandths. Even the free part of a loaded node holds every replica twice. */
function capacityFor(subject: Subject, resource: string, least: number): number {
  const { pod } = subject;
  const amounts = [pod, ...pod.containers, ...(pod.initContainers ?? [])].map(({ resources }) =>
    milliValue(resources?.requests?.[resource] ?? resources?.limits?.[resource] ?? 0),
  );
  const each = amounts.reduce((sum, amount) => sum + Math.max(least, amount), 0);
  return each * Math.max(4, podCountOf(subject)) * 20;
}

/** The labels that the Pods are spread over, other than the node's name and zone. */
export function customTopologyKeys(pod: Api.PodSpec): readonly string[] {
  const rules = JSON.stringify([pod.affinity, pod.topologySpreadConstraints]);
  const keys = [...rules.matchAll(/"topologyKey":"([^"]+)"/g)].map(([, key = ""]) => key);
  return [...new Set(keys)].filter((key) => key !== HOSTNAME && key !== ZONE);
}

/** The labels that the Pod demands of its node, and that every node is assumed to have. */
export function assumedNodeLabels(pod: Api.PodSpec): readonly string[] {
  const keys = requirementsOf(without(pod, ["nodeName"])).flatMap((term) => term.map(({ key }) => key));
  return [...new Set(keys)].filter((key) => !/^(?:beta\.)?kubernetes\.io\/os$/.test(key));
}

/** Whether the Pods may run on only one node. */
export function isPinned(pod: Api.PodSpec): boolean {
  return allowedNodes(pod) === 1;
}

/** Whether all the Pods are on the same node at any time. */
export function staysOnOneNode(member: Member): boolean {
  return isPinned(member.pod) || ownAffinityTerms(member).some(({ topologyKey }) => topologyKey === HOSTNAME);
}

function allowedNodes(pod: Api.PodSpec): number | undefined {
  return pod.nodeName ? 1 : allowedValues(pod, /^(?:kubernetes\.io\/hostname|metadata\.name)$/);
}

/** The Pod's alternatives, each with all its requirements. */
function requirementsOf({
  nodeName,
  nodeSelector = {},
  affinity,
}: Api.PodSpec): readonly (readonly Api.NodeSelectorRequirement[])[] {
  const selected = Object.entries({ ...nodeSelector, ...(nodeName && { [HOSTNAME]: nodeName }) }).map(
    ([key, value]) => ({
      key,
      operator: "In" as const,
      values: [value],
    }),
  );
  const terms = affinity?.nodeAffinity?.requiredDuringSchedulingIgnoredDuringExecution?.nodeSelectorTerms ?? [{}];
  return terms.map(({ matchExpressions = [], matchFields = [] }) => [...selected, ...matchExpressions, ...matchFields]);
}

/** How many values of a label the Pod accepts, unless it accepts any. */
function allowedValues(pod: Api.PodSpec, keys: RegExp): number | undefined {
  const lists = requirementsOf(pod).map((term) =>
    term.find(({ key, operator }) => keys.test(key) && operator === "In"),
  );
  return lists.includes(undefined) ? undefined : new Set(lists.flatMap((list) => list?.values ?? [])).size;
}

/** The workloads that the Pod must run beside do not run in the drill. */
export function needsOtherPods(subject: Subject): boolean {
  return affinityTerms(subject).length > ownAffinityTerms(subject).length;
}

function affinityTerms({ pod }: Member): readonly Api.PodAffinityTerm[] {
  return pod.affinity?.podAffinity?.requiredDuringSchedulingIgnoredDuringExecution ?? [];
}

function ownAffinityTerms(subject: Member): readonly Api.PodAffinityTerm[] {
  const labels = subject.workload.object.spec.template.metadata?.labels;
  return affinityTerms(subject).filter(({ labelSelector }) => matchesLabels(selectorOfObject(labelSelector), labels));
}

/** The Pod's affinity, with the drill's nodes and zones in place of as many of the reader's. */
export function affinityFor(member: Member, subject: Subject): Api.Affinity {
  const { pod } = member;
  const [pools, size] = [poolsOf(subject), poolSizeOf(subject)];
  const first = size * pools.findIndex((pool) => pool.includes(member));
  const matchExpressions = [
    { key: HOSTNAME, values: nodeNamesOf(subject).slice(first, first + Math.min(size, allowedNodes(pod) ?? size)) },
    { key: ZONE, values: ZONES.slice(0, allowedValues(pod, ZONE_KEYS)) },
  ].map((requirement) => ({ ...requirement, operator: "In" as const }));
  const isLimited = pools.length > 1 || (allowedNodes(pod) ?? allowedValues(pod, ZONE_KEYS)) !== undefined;
  const nodeAffinity = {
    requiredDuringSchedulingIgnoredDuringExecution: { nodeSelectorTerms: [{ matchExpressions }] },
  };
  const { requiredDuringSchedulingIgnoredDuringExecution: required = [], ...anti } =
    pod.affinity?.podAntiAffinity ?? {};
  const preferred = anti.preferredDuringSchedulingIgnoredDuringExecution ?? [];
  const own = ownAffinityTerms(member);
  const podAntiAffinity = {
    requiredDuringSchedulingIgnoredDuringExecution: required.map(inAnyNamespace),
    preferredDuringSchedulingIgnoredDuringExecution: preferred.map(({ weight, podAffinityTerm }) => ({
      weight,
      podAffinityTerm: inAnyNamespace(podAffinityTerm),
    })),
  };
  return {
    ...(isLimited && { nodeAffinity }),
    ...(own.length > 0 && { podAffinity: { requiredDuringSchedulingIgnoredDuringExecution: own.map(inAnyNamespace) } }),
    ...(required.length + preferred.length > 0 && { podAntiAffinity }),
  };
}

/** Every workload runs in the namespace `default`. */
function inAnyNamespace(term: Api.PodAffinityTerm): Api.PodAffinityTerm {
  return without(term, ["namespaces", "namespaceSelector"]);
}
