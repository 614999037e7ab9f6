// After kubernetes v1.36 pkg/kubelet/lifecycle/predicate.go, pkg/kubelet/sysctl; not modelled: topology, devices, feature declarations.
import type { Node } from "../../api/generated/stored.ts";
import type { Pod } from "./pod-type.ts";
import { matchesRequired, requiredNodesOf } from "../../api/selectors/node-affinity.ts";
import { podAmounts } from "../../api/pod-amounts.ts";
import { formatQuantity, milliValue, wholeValue } from "../../api/quantity.ts";
import { isTolerated } from "../../api/selectors/tolerations.ts";
import { allocatableOf } from "./node/allocatable.ts";
import { initContainersOf, isSidecar } from "./pod-spec.ts";
import { isCriticalPod } from "./static-pods/static-pods.ts";
import type { NodeHealth } from "./state.ts";
import type { KubeletSettings } from "./settings.ts";

/** The reason why the kubelet rejects a Pod. */
export interface PodRejection {
  readonly reason: string;
  readonly message: string;
}

/**
 * The Pods already on the node. The list is lazy because most admissions need only `atMost`, an upper bound on their
 * count.
 */
export interface ActivePods {
  readonly atMost: number;
  readonly list: () => readonly Pod[];
}

/** Returns the reason to reject the Pod, or undefined to admit it. */
export function admit(
  pod: Pod,
  others: ActivePods,
  settings: KubeletSettings,
  { node, health }: { readonly node: Node | undefined; readonly health: NodeHealth },
): PodRejection | undefined {
  return (
    checkNodeHealth(pod, health) ??
    checkSysctls(pod) ??
    checkResourcesFit(pod, others, settings) ??
    checkExtendedResources(pod, others, node) ??
    checkNodeAffinity(pod, node) ??
    checkHostPorts(pod, others) ??
    checkTaints(pod, node)
  );
}

/**
 * Rejects new Pods during shutdown and, with a few exceptions, under node pressure. Source: eviction_manager.go Admit,
 * nodeshutdown_manager.go Admit.
 */
function checkNodeHealth(pod: Pod, { pressures, isShuttingDown }: NodeHealth): PodRejection | undefined {
  if (isShuttingDown) return { reason: "NodeShutdown", message: "Pod was rejected as the node is shutting down." };
  if (pressures.length === 0 || isCriticalPod(pod)) return undefined;
  const isMemoryOnly = pressures.length === 1 && pressures[0] === "MemoryPressure";
  const tolerates = (pod.spec.tolerations ?? []).some(
    (it) => it.operator === "Exists" && (it.key === undefined || it.key === "node.kubernetes.io/memory-pressure"),
  );
  if (isMemoryOnly && (pod.status.qosClass !== "BestEffort" || tolerates)) return undefined;
  return { reason: "Evicted", message: `The node had condition: [${pressures.join(" ")}]. ` };
}

/** Source: pkg/kubelet/sysctl/safe_sysctls.go. */
const SAFE_SYSCTLS: readonly string[] = [
  "kernel.shm_rmid_forced",
  "net.ipv4.ip_local_port_range",
  "net.ipv4.tcp_syncookies",
  "net.ipv4.ping_group_range",
  "net.ipv4.ip_unprivileged_port_start",
  "net.ipv4.ip_local_reserved_ports",
  "net.ipv4.tcp_keepalive_time",
  "net.ipv4.tcp_fin_timeout",
  "net.ipv4.tcp_keepalive_intvl",
  "net.ipv4.tcp_keepalive_probes",
  "net.ipv4.tcp_rmem",
  "net.ipv4.tcp_wmem",
];

function checkSysctls(pod: Pod): PodRejection | undefined {
  const unsafe = pod.spec.securityContext?.sysctls?.find((it) => !SAFE_SYSCTLS.includes(it.name));
  return unsafe === undefined
    ? undefined
    : { reason: "SysctlForbidden", message: `forbidden sysctl: "${unsafe.name}" not allowlisted` };
}

export interface PodRequestTotals {
  readonly cpuMilli: number;
  readonly memoryBytes: number;
}

/**
 * Returns the larger of the containers' and sidecars' total requests and the peak during init, plus overhead. A Pod-level
 * request replaces that of the containers. Source: resourcehelper.PodRequests.
 */
export function totalRequestsOf(pod: Pod): PodRequestTotals {
  let sidecars = NO_REQUESTS;
  let init = NO_REQUESTS;
  for (const container of initContainersOf(pod)) {
    const containerRequests = parseRequests(container.resources?.requests);
    if (isSidecar(container)) sidecars = addRequests(sidecars, containerRequests);
    init = maxRequests(init, isSidecar(container) ? sidecars : addRequests(sidecars, containerRequests));
  }
  const main = pod.spec.containers.reduce(
    (sum, container) => addRequests(sum, parseRequests(container.resources?.requests)),
    sidecars,
  );
  const containers = maxRequests(main, init);
  const { cpu, memory } = pod.spec.resources?.requests ?? {};
  const requests = {
    cpuMilli: cpu === undefined ? containers.cpuMilli : milliValue(cpu),
    memoryBytes: memory === undefined ? containers.memoryBytes : wholeValue(memory),
  };
  return addRequests(requests, parseRequests(pod.spec.overhead));
}

const NO_REQUESTS: PodRequestTotals = { cpuMilli: 0, memoryBytes: 0 };

function parseRequests(requests: Readonly<Record<string, string>> | undefined): PodRequestTotals {
  if (requests === undefined) return NO_REQUESTS;
  return { cpuMilli: milliValue(requests["cpu"] ?? "0"), memoryBytes: wholeValue(requests["memory"] ?? "0") };
}

function addRequests(first: PodRequestTotals, second: PodRequestTotals): PodRequestTotals {
  return { cpuMilli: first.cpuMilli + second.cpuMilli, memoryBytes: first.memoryBytes + second.memoryBytes };
}

function maxRequests(first: PodRequestTotals, second: PodRequestTotals): PodRequestTotals {
  return {
    cpuMilli: Math.max(first.cpuMilli, second.cpuMilli),
    memoryBytes: Math.max(first.memoryBytes, second.memoryBytes),
  };
}

/** Rejects a Pod whose requests do not fit alongside the other Pods. */
export function checkResourcesFit(pod: Pod, others: ActivePods, settings: KubeletSettings): PodRejection | undefined {
  const { node } = settings;
  const used = others.atMost < node.podsMax ? 0 : others.list().length;
  if (used + 1 > node.podsMax) return insufficient("pods", { requested: 1, used, capacity: node.podsMax });
  const requests = totalRequestsOf(pod);
  if (requests.cpuMilli <= 0 && requests.memoryBytes <= 0) return undefined;
  const { cpuMilli, memoryBytes } = allocatableOf(settings);
  let cpuUsed = 0;
  let memoryUsed = 0;
  for (const other of others.list()) {
    const taken = totalRequestsOf(other);
    cpuUsed += taken.cpuMilli;
    memoryUsed += taken.memoryBytes;
  }
  if (requests.cpuMilli > 0 && cpuUsed + requests.cpuMilli > cpuMilli) {
    return insufficient("cpu", { requested: requests.cpuMilli, used: cpuUsed, capacity: cpuMilli });
  }
  if (requests.memoryBytes > 0 && memoryUsed + requests.memoryBytes > memoryBytes) {
    return insufficient("memory", { requested: requests.memoryBytes, used: memoryUsed, capacity: memoryBytes });
  }
  return undefined;
}

/** A resource that the node does not advertise is ignored. Source: predicate.go removeMissingExtendedResources. */
function checkExtendedResources(pod: Pod, others: ActivePods, node: Node | undefined): PodRejection | undefined {
  for (const [name, amount] of Object.entries(node?.status?.allocatable ?? {})) {
    const requested = name.includes("/") ? requestOf(pod, name) : 0;
    if (requested === 0) continue;
    const used = others.list().reduce((sum, other) => sum + requestOf(other, name), 0);
    const capacity = wholeValue(amount);
    if (used + requested > capacity) return insufficient(name, { requested, used, capacity });
  }
  return undefined;
}

function requestOf({ spec }: Pod, resource: string): number {
  const request = podAmounts({ spec }, "requests")[resource];
  return request === undefined ? 0 : wholeValue(formatQuantity(request));
}

function insufficient(
  resource: string,
  { requested, used, capacity }: { readonly requested: number; readonly used: number; readonly capacity: number },
): PodRejection {
  const message = `Node didn't have enough resource: ${resource}, requested: ${requested}, used: ${used}, capacity: ${capacity}`;
  return { reason: `OutOf${resource}`, message };
}

function predicateFailure(reason: string, message: string): PodRejection {
  return { reason, message: `Predicate ${reason} failed: ${message}` };
}

function checkNodeAffinity(pod: Pod, node: Node | undefined): PodRejection | undefined {
  if (node === undefined || matchesRequired(requiredNodesOf(pod.spec), node)) return undefined;
  return predicateFailure("NodeAffinity", "node(s) didn't match Pod's node affinity/selector");
}

function hostPortsOf(pod: Pod): readonly string[] {
  return pod.spec.containers.flatMap((container) =>
    (container.ports ?? []).flatMap((port) => {
      const number = port.hostPort ?? (pod.spec.hostNetwork === true ? port.containerPort : undefined);
      return number === undefined || number === 0 ? [] : [`${port.protocol ?? "TCP"} ${number}`];
    }),
  );
}

function checkHostPorts(pod: Pod, others: ActivePods): PodRejection | undefined {
  const wanted = hostPortsOf(pod);
  if (wanted.length === 0) return undefined;
  const taken = new Set(others.list().flatMap(hostPortsOf));
  const isTaken = wanted.some((port) => taken.has(port));
  return isTaken
    ? predicateFailure("NodePorts", "node(s) didn't have free ports for the requested pod ports")
    : undefined;
}

function checkTaints(pod: Pod, node: Node | undefined): PodRejection | undefined {
  const taints = (node?.spec?.taints ?? []).filter((taint) => taint.effect === "NoExecute");
  return taints.every((taint) => isTolerated(pod.spec.tolerations, taint))
    ? undefined
    : predicateFailure("TaintToleration", "node(s) had untolerated taint(s)");
}
