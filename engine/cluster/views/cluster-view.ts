// The cluster as plain data for a picture: which workload owns which Pods, where they run, which Services lead to them, and what is failing.
import type { Pod } from "../../api/generated/stored.ts";
import { controllerOf, type StoredObject } from "../../api/object.ts";
import { isReady, isTerminating, podStatusCell } from "../../api/pod.ts";
import type { Millis } from "../../foundations/kernel/process.ts";
import { get, values } from "../../foundations/kernel/sorted-map.ts";
import type { ProxyState } from "../../network/kube-proxy/kube-proxy.ts";
import type { RuntimeState } from "../../node/state.ts";
import { kubeletOf, proxyOf, runtimeOf } from "../addresses.ts";
import type { TrafficSpec } from "../faults/fault.ts";
import { message, type Text } from "../text/message.ts";
import { objectsIn } from "../queries/objects.ts";
import { callsIn, type CallView } from "./call-view.ts";
import { routesIn, type RouteView, serviceBehind } from "./route-view.ts";
import { latestProbe, type ProbeView } from "./probe-view.ts";
import { flowRequests, repeatedRequests, type RequestView, tracedRequests } from "./request-view.ts";
import { componentsOf, type ComponentView, signalsIn, type SignalView } from "./signal-view.ts";
import { trace } from "../queries/trace.ts";
import { type NodeView, type OutsideView, type ServiceView, view } from "./view.ts";
import type { World } from "../world.ts";

export interface ClusterView {
  readonly now: Millis;
  readonly nodes: readonly (NodeView & { readonly isUp: boolean; readonly isKubeletUp: boolean })[];
  readonly components: readonly ComponentView[];
  /** The latest requests, and the latest writes and watch events of the control plane, oldest first. */
  readonly requests: readonly RequestView[];
  readonly signals: readonly SignalView[];
  readonly workloads: readonly WorkloadView[];
  readonly services: readonly RoutedService[];
  readonly routes?: readonly RouteView[];
  readonly calls?: readonly CallView[];
  readonly clients: readonly ClientView[];
  readonly outside: readonly OutsideView[];
}

interface RoutedService extends ServiceView {
  /** The addresses of the endpoints that no forwarding rule leads to, while kube-proxy runs on no node. */
  readonly unrouted?: readonly string[];
}

export interface ClientView {
  readonly name: string;
  readonly target: string;
  /** `namespace/name` of the Service whose load balancer it calls. */
  readonly service?: string | undefined;
  readonly requests: number;
  readonly failed: number;
}

/** An object that owns Pods, directly or through others. Pods without an owner are in a workload whose kind is empty. */
export interface WorkloadView {
  readonly kind: string;
  readonly namespace: string;
  readonly name: string;
  readonly desired: number | undefined;
  /** Its `creationTimestamp`. */
  readonly created: string;
  /** The revision of a Deployment's ReplicaSet. */
  readonly revision?: string | undefined;
  readonly pods: readonly PodSummary[];
  /** The ReplicaSets of a Deployment, or the Jobs of a CronJob. */
  readonly children: readonly WorkloadView[];
}

export type Health = "ready" | "pending" | "failing" | "terminating" | "completed";

export interface PodSummary {
  readonly uid: string;
  readonly created: string;
  readonly namespace: string;
  readonly name: string;
  readonly node: string | undefined;
  readonly ip: string | undefined;
  /** The STATUS and READY columns of `kubectl get pods`. */
  readonly status: string;
  readonly ready: string;
  readonly isReady: boolean;
  readonly health: Health;
  readonly restarts: number;
  /** What the columns do not show: a failed probe, a restart under way, a node that is down. */
  readonly trouble: Text | undefined;
  /** The kubelet's latest probe of it. */
  readonly probe: ProbeView | undefined;
}

const SYSTEM_NAMESPACES: readonly string[] = ["kube-system", "kube-public", "kube-node-lease"];

export function isSystemNamespace(namespace: string | undefined): boolean {
  return SYSTEM_NAMESPACES.includes(namespace ?? "");
}

const OWNERS: readonly (readonly [group: string, plural: string, kind: string])[] = [
  ["apps", "deployments", "Deployment"],
  ["apps", "statefulsets", "StatefulSet"],
  ["apps", "daemonsets", "DaemonSet"],
  ["apps", "replicasets", "ReplicaSet"],
  ["batch", "cronjobs", "CronJob"],
  ["batch", "jobs", "Job"],
  ["", "replicationcontrollers", "ReplicationController"],
];

const REVISION = "deployment.kubernetes.io/revision";
/** On a mirror Pod, the UID by which the runtime knows its static Pod. */
const MIRROR = "kubernetes.io/config.mirror";

/** Shows one namespace, or by default all except the system namespaces. */
export function clusterView(world: World, namespace?: string): ClusterView {
  const isShown = (candidate: string | undefined): boolean =>
    namespace === undefined ? !isSystemNamespace(candidate) : candidate === namespace;
  const { nodes, services, traffic, outside } = view(world);
  const problems = podProblemsIn(world);
  const pods = (objectsIn(world, { plural: "pods" }) as readonly Pod[]).filter(({ metadata }) =>
    isShown(metadata.namespace),
  );
  const owners = OWNERS.flatMap(([group, plural, kind]) =>
    objectsIn(world, { group, plural }).flatMap((object) =>
      isShown(object.metadata.namespace) ? [{ kind, object }] : [],
    ),
  );
  const uids = new Set(owners.map(({ object }) => object.metadata.uid));
  const ownerOf = (object: StoredObject): string | undefined => {
    const uid = controllerOf(object)?.uid;
    return uid !== undefined && uids.has(uid) ? uid : undefined;
  };
  const podsBy = Map.groupBy(pods, ownerOf);
  const ownersBy = Map.groupBy(owners, ({ object }) => ownerOf(object));
  const summaries = (uid: string | undefined): readonly PodSummary[] =>
    (podsBy.get(uid) ?? []).map((pod) => summaryOf(world, pod, problems));
  const workloads = (uid: string | undefined): readonly WorkloadView[] =>
    (ownersBy.get(uid) ?? []).map(({ kind, object }) => {
      const { name, namespace: ownerNamespace = "", uid: id, creationTimestamp, annotations } = object.metadata;
      return {
        kind,
        namespace: ownerNamespace,
        name,
        desired: desiredOf(object),
        created: creationTimestamp ?? "",
        revision: annotations?.[REVISION],
        pods: summaries(id),
        children: workloads(id),
      };
    });
  const shownServices = services.filter((service) => isShown(service.namespace) && service.name !== "kubernetes");
  const unownedPods = summaries(undefined);
  const { now, trace: last } = world.simulation;
  const lines = trace(world, (last?.line.id ?? 0) - LINES_MAX);
  return {
    now,
    nodes: nodes.map((node) => ({
      ...node,
      isUp: isNodeUp(world, node.name),
      isKubeletUp: isKubeletUp(world, node.name),
    })),
    components: componentsOf(world),
    requests: [
      ...traffic.flatMap(({ name }) => flowRequests(world, name, services)),
      ...nodes.flatMap(({ name }) => repeatedRequests(world, name, services)),
      ...tracedRequests(lines, services),
    ],
    signals: signalsIn(lines, now, isShown),
    workloads: [
      ...workloads(undefined),
      ...(unownedPods.length === 0
        ? []
        : [{ kind: "", namespace: "", name: "", desired: undefined, created: "", pods: unownedPods, children: [] }]),
    ],
    services: shownServices.map((service) => withUnrouted(service, world)),
    routes: routesIn(world).filter((route) => isShown(route.namespace)),
    calls: callsIn(world, shownServices),
    clients: traffic.map(({ name, requests, failed }) => {
      const target = targetOf(world, name);
      return { name, target, service: serviceBehind(world, target), requests, failed };
    }),
    outside,
  };
}

function withUnrouted(service: ServiceView, { topology, simulation }: World): RoutedService {
  const { clusterIp, ports, endpoints } = service;
  const proxies = topology.nodes.flatMap(({ name }) => get(simulation.residents, proxyOf(name)) ?? []);
  if (clusterIp === "None" || proxies.length === 0 || proxies.some((proxy) => proxy.condition === "running"))
    return service;
  const routed = proxies.flatMap(({ state }) =>
    ports.flatMap((port) => get((state as ProxyState).table, `${clusterIp}:${parseInt(port, 10)}`)?.endpoints ?? []),
  );
  return {
    ...service,
    unrouted: endpoints.map(({ ip }) => ip).filter((ip) => !routed.some((entry) => entry.ip === ip)),
  };
}

function desiredOf(object: StoredObject): number | undefined {
  const { spec, status } = object as {
    readonly spec?: { readonly replicas?: number };
    readonly status?: { readonly desiredNumberScheduled?: number };
  };
  return spec?.replicas ?? status?.desiredNumberScheduled;
}

function isNodeUp(world: World, node: string): boolean {
  return get(world.simulation.residents, runtimeOf(node))?.condition !== "stopped";
}

function isKubeletUp(world: World, node: string): boolean {
  return (get(world.simulation.residents, kubeletOf(node))?.condition ?? "running") === "running";
}

function targetOf(world: World, client: string): string {
  for (let link = world.inputs; link !== null; link = link.before) {
    const { input } = link;
    if (input.kind !== "fault" || input.fault.kind !== "traffic" || input.fault.client.name !== client) continue;
    return describeTarget(input.fault.client.to).replace("default/", "");
  }
  const to = world.topology.customers?.to;
  return to !== undefined && "ip" in to ? to.ip : "";
}

function describeTarget(to: TrafficSpec["to"]): string {
  if ("service" in to) return `Service ${to.service}`;
  if ("pod" in to) return `Pod ${to.pod}`;
  if ("serviceIp" in to) return to.serviceIp;
  return "ip" in to ? to.ip : to.name;
}

export function healthOf(pod: Pod): Health {
  const status = podStatusCell(pod);
  if (isTerminating(pod)) return "terminating";
  if (isReady(pod)) return "ready";
  if (status === "Completed") return "completed";
  return /Err|Crash|BackOff|Failed|Evicted|OOM|Invalid|Unknown/.test(status) ? "failing" : "pending";
}

/** Returns why a Pod is not working, in cases that its status does not show yet. */
function fatalProblemOf(world: World, pod: Pod, { stopping, lost }: PodProblems): Text | undefined {
  if (!isNodeUp(world, pod.spec.nodeName ?? "")) return message("nodeDown");
  const isReportedRunning = pod.status.containerStatuses?.some(({ state }) => state?.running !== undefined) === true;
  if (isReportedRunning && lost.has(pod.metadata.annotations?.[MIRROR] ?? pod.metadata.uid))
    return message("notRunning");
  return !isTerminating(pod) && stopping.has(pod.metadata.uid) ? message("containerStopping") : undefined;
}

function summaryOf(world: World, pod: Pod, problems: PodProblems): PodSummary {
  const { name, namespace, uid } = pod.metadata;
  const node = pod.spec.nodeName === "" ? undefined : pod.spec.nodeName;
  const statuses = pod.status.containerStatuses ?? [];
  const health = healthOf(pod);
  const probe = problems.probes.get(uid);
  const fatal = fatalProblemOf(world, pod, problems);
  const showsProbe = fatal !== undefined || health === "pending" || (health === "ready" && probe?.isRecent === true);
  return {
    namespace,
    name,
    node,
    ip: pod.status.podIP,
    status: podStatusCell(pod),
    isReady: health === "ready",
    uid,
    created: createdOf(pod),
    probe: latestProbe(world, pod),
    ready: `${statuses.filter(({ ready }) => ready).length}/${pod.spec.containers.length}`,
    health: fatal === undefined || health === "terminating" || health === "completed" ? health : "failing",
    restarts: statuses.reduce((sum, { restartCount }) => sum + restartCount, 0),
    trouble: combineProblems(showsProbe ? probe?.text : undefined, fatal),
  };
}

function combineProblems(probed: Text | undefined, fatal: Text | undefined): Text | undefined {
  return probed !== undefined && fatal !== undefined ? message("troubles", { probed, fatal }) : (probed ?? fatal);
}

function createdOf({ metadata }: Pod): string {
  return metadata.creationTimestamp;
}

interface PodProblems {
  /** The last failed probe of each Pod, by UID, unless it has succeeded since. */
  readonly probes: ReadonlyMap<string, { readonly text: Text; readonly isRecent: boolean } | undefined>;
  readonly stopping: ReadonlySet<string>;
  readonly lost: ReadonlySet<string>;
}

/** A little more than the default period of a probe. */
const RECENT_MILLIS = 11_000;
const LINES_MAX = 3000;

function probeTextOf(event: string): Text | undefined {
  const [, probe, result] = /^(\w+) probe (\w+)/.exec(event.toLowerCase()) ?? [];
  if (probe === undefined) return undefined;
  return result === "failed" ? message("probeFailed", { probe }) : message("probeErrored", { probe });
}

function podProblemsIn(world: World): PodProblems {
  const { trace, now } = world.simulation;
  const probes = new Map<string, { readonly text: Text; readonly isRecent: boolean } | undefined>();
  for (let link = trace; link !== null && link.line.id > (trace?.line.id ?? 0) - LINES_MAX; link = link.before) {
    const { reason, object, facts = {}, at } = link.line;
    if (object?.uid === undefined || probes.has(object.uid)) continue;
    if (reason === "Started" || (reason === "ProbeResultChanged" && facts["result"] === "success"))
      probes.set(object.uid, undefined);
    const text = reason === "Unhealthy" ? probeTextOf(String(facts["message"])) : undefined;
    if (text !== undefined) probes.set(object.uid, { text, isRecent: now - at < RECENT_MILLIS });
  }
  const nodes = objectsIn(world, { plural: "nodes" }).map(({ metadata }) => metadata.name);
  const isApiUp = componentsOf(world).some(({ name, isUp }) => name === "kube-apiserver" && isUp);
  return {
    probes,
    stopping: new Set(nodes.flatMap((node) => stoppingOn(world, node))),
    lost: new Set(nodes.flatMap((node) => lostOn(world, node, isApiUp && isKubeletUp(world, node)))),
  };
}

/**
 * The UIDs of the Pods on a node whose containers have all ended, where the API may not know that for long: after a
 * reboot, or while the kubelet cannot report.
 */
function lostOn(world: World, node: string, canReport: boolean): readonly string[] {
  const state = get(world.simulation.residents, runtimeOf(node))?.state as RuntimeState | undefined;
  if (state === undefined || (canReport && state.bootedAt === undefined)) return [];
  const containers = values(state.containers).map((container) => container.view);
  const running = new Set(containers.filter((container) => container.state === "running").map(({ uid }) => uid));
  return containers
    .filter(({ uid, finishedAt }) => !running.has(uid) && (!canReport || finishedAt === state.bootedAt))
    .map(({ uid }) => uid);
}

/** The UIDs of the Pods on a node that have a container in its grace period. */
export function stoppingOn(world: World, node: string): readonly string[] {
  const state = get(world.simulation.residents, runtimeOf(node))?.state as RuntimeState | undefined;
  return values(state?.containers ?? null).flatMap((container) =>
    container.stopping !== undefined && container.view.state === "running" ? [container.view.uid] : [],
  );
}
