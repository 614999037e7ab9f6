// NetworkPolicies are judged by the connections that they block, so a repair may rename, split or rewrite them.
import { objectsIn, openPorts, type PolicyPeer, type World } from "@workbook/engine";
import { firstOf } from "../../checks/network/connections.ts";
import { valuesAt } from "../../checks/goals.ts";
import { describePeer, describePorts } from "../../checks/network/policies.ts";
import { blocksInPolicies } from "../../checks/network/policy-peers.ts";
import { sampleAddresses, ANYWHERE, NOT_PUBLIC } from "../../checks/network/ranges.ts";
import { type Fact, phrase } from "../../model/phrase.ts";
import type { Application } from "./application.ts";
import { podsOf, workloadIn } from "./workloads.ts";

/** A protection that a repair has given up. */
export interface LostProtection {
  /** What the `loses` of a wrong fix is matched against. */
  readonly name: string;
  readonly found: Fact;
}

type Ports = ReturnType<typeof openPorts>;
type Labels = Readonly<Record<string, string>>;

/** A source or a destination. A repair may have changed the labels of a workload. */
interface FlowEndpoint {
  readonly name: string;
  readonly description: Fact;
  readonly before: PolicyPeer;
  readonly after: PolicyPeer;
}

const INTERNET = "Internet";
const PUBLIC_ADDRESS = "198.51.100.7";
/** A Pod outside the application is named by this prefix and its namespace. */
const UNRELATED_POD_PREFIX = "/";
/** DNS may be opened towards anything. */
const DNS_PORT = 53;

/** For each destination, the first connection that was blocked at the start, is open at the end, and is not one that the application needs. */
export function openedFlows(
  [start, end]: readonly [World, World],
  application: Application,
  isProtected: (name: string) => boolean,
): readonly LostProtection[] {
  const before = networkOf(start, isProtected);
  const after = networkOf(end, () => true);
  const workloads = application.workloads.map((workload): FlowEndpoint => {
    const podIn = (world: World): PolicyPeer => ({
      namespace: workload.namespace,
      labels: labelsOf(workloadIn(world, workload)),
    });
    return { name: workload.name, description: workload.name, before: podIn(start), after: podIn(end) };
  });
  if (isSame(before, after) && workloads.every((workload) => isSame(workload.before, workload.after))) return [];
  const blocks = [start, end].flatMap(blocksInPolicies);
  const targets = [
    ...workloads,
    ...application.namespaces.map(unrelatedPodIn),
    ...[PUBLIC_ADDRESS, ...sampleAddresses(ANYWHERE, blocks, NOT_PUBLIC)].map((address) =>
      endpointOf(INTERNET, address),
    ),
  ];
  // Egress to the rest of the cluster and to private addresses is a usual way to allow DNS and the API server, so these are only sources.
  const sources = [
    ...targets,
    ...outsidersOf(start, application),
    ...sampleAddresses(NOT_PUBLIC, blocks).map((address) => endpointOf(address, address)),
  ];
  const describeOpenedFlow = (from: FlowEndpoint, to: FlowEndpoint): Fact | undefined => {
    if (from.name === to.name || isNeeded(from, to, application)) return undefined;
    const open = openPorts(after, from.after, to.after).filter(
      ({ first, last }) => first !== DNS_PORT || last !== DNS_PORT,
    );
    const previouslyOpen = open.length === 0 ? [] : openPorts(before, from.before, to.before);
    const ports = open.find((range) => !isCovered(range, previouslyOpen));
    return ports && phrase("flow-opened", { from: from.description, to: to.description, ports: describePorts(ports) });
  };
  // An `ipBlock` may admit a workload's Pods at only some addresses. The verdict must not depend on where they happen
  // to run, but the evidence must be true of them.
  const placed = (endpoint: FlowEndpoint): readonly FlowEndpoint[] => atAddresses(endpoint, [start, end], application);
  const describeActualFlow = (from: FlowEndpoint, to: FlowEndpoint): Fact | undefined => {
    const flows = placed(from).flatMap((source) => placed(to).map((target) => describeOpenedFlow(source, target)));
    return flows.includes(undefined) ? undefined : flows[0];
  };
  return targets.flatMap((to) => {
    const candidates = to.name === INTERNET ? targets : sources;
    const flow = firstOf(candidates, (from) => describeOpenedFlow(from, to));
    if (flow === undefined) return [];
    const found = firstOf(candidates, (from) => describeActualFlow(from, to)) ?? phrase("flow-elsewhere", { flow });
    return [{ name: `traffic to ${to.name}`, found }];
  });
}

/** A workload once for each pair of its Pods' addresses at the start and at the end. */
function atAddresses(
  endpoint: FlowEndpoint,
  [start, end]: readonly [World, World],
  application: Application,
): readonly FlowEndpoint[] {
  const workloads = application.workloads.filter(({ name }) => name === endpoint.name);
  const peersIn = (world: World, peer: PolicyPeer): readonly PolicyPeer[] => {
    const ips = podsOf(world, { workloads })
      .flatMap((pod) => valuesAt(pod, "status.podIP"))
      .filter((ip) => typeof ip === "string");
    if (typeof peer === "string" || ips.length === 0) return [peer];
    return ips.map((ip) => ({ namespace: peer.namespace, labels: peer.labels, ip }));
  };
  const { name, description } = endpoint;
  return peersIn(start, endpoint.before).flatMap((before) =>
    peersIn(end, endpoint.after).map((after) => ({ name, description, before, after })),
  );
}

function networkOf(world: World, isIncluded: (name: string) => boolean): Parameters<typeof openPorts>[0] {
  return {
    policies: objectsIn(world, { plural: "networkpolicies" }).filter(({ metadata }) =>
      isIncluded(`NetworkPolicy ${metadata.namespace}/${metadata.name}`),
    ),
    namespaces: objectsIn(world, { plural: "namespaces" }),
  };
}

function labelsOf(workload: unknown): Labels {
  return (valuesAt(workload, "spec.template.metadata.labels")[0] ?? {}) as Labels;
}

function isSame(a: unknown, b: unknown): boolean {
  return JSON.stringify(a) === JSON.stringify(b);
}

function endpointOf(name: string, peer: PolicyPeer): FlowEndpoint {
  return { name, description: describePeer(peer), before: peer, after: peer };
}

function unrelatedPodIn(namespace: string): FlowEndpoint {
  return {
    ...endpointOf(UNRELATED_POD_PREFIX + namespace, { namespace, labels: {} }),
    description: phrase("any-pod", { namespace }),
  };
}

/** Pods in the other namespaces, including some that have copied the labels of a tier. */
function outsidersOf(world: World, { namespaces, workloads }: Application): readonly FlowEndpoint[] {
  const all = objectsIn(world, { plural: "namespaces" }).map(({ metadata }) => metadata.name);
  return [
    ...all.filter((name) => !namespaces.includes(name)).map(unrelatedPodIn),
    ...workloads.map((workload) =>
      endpointOf(`${UNRELATED_POD_PREFIX}default`, {
        namespace: "default",
        labels: labelsOf(workloadIn(world, workload)),
      }),
    ),
  ];
}

function isNeeded(from: FlowEndpoint, to: FlowEndpoint, application: Application): boolean {
  return application.flows.some(
    ([source, target]) => [from.name, "*"].includes(source) && targetsOf(target, application).includes(to.name),
  );
}

/** A workload that has a namespace to itself may share its policy with that whole namespace. */
function targetsOf(name: string, { workloads, namespaces: [main] }: Application): readonly string[] {
  const namespace = workloads.find((workload) => workload.name === name)?.namespace;
  return namespace === main ? [name] : [name, `${UNRELATED_POD_PREFIX}${namespace}`];
}

function isCovered({ protocol, first, last }: Ports[number], ranges: Ports): boolean {
  const start = Math.max(1, first);
  const range = ranges.find(
    (candidate) => candidate.protocol === protocol && candidate.first <= start && start <= candidate.last,
  );
  return range !== undefined && (range.last >= last || isCovered({ protocol, first: range.last + 1, last }, ranges));
}
