// Joins each workload with the others behind its Services, and counts the Pods under its budgets.
// These peers keep their labels, budgets and placement, but start and stop without fault, so each fault is reported
// once, for the workload that has it.
import { fieldAt, type Manifest } from "./manifest.ts";
import { allowedEvictions } from "./scale.ts";
import { covers, selects } from "./selectors.ts";
import { type Budget, type Member, servicesOf, type Subject, type Target } from "./subject.ts";

/** These keep the cost of a workload bounded. The Pods that are left out could only have helped. */
const PEERS_MAX = 3;
const PEER_REPLICAS_MAX = 3;

/** `workloads` are all those of the input, including the ones without a Service. */
export function withPeers(
  member: Member,
  members: readonly Member[],
  workloads: readonly Manifest[],
): Omit<Subject, "surroundings"> {
  const peers = members
    .filter((other) => other !== member && sharesRequests(other, member))
    .slice(0, PEERS_MAX)
    .map((peer) => ({ ...peer, replicas: Math.min(peer.replicas, PEER_REPLICAS_MAX) }));
  const group = [member, ...peers];
  const under = (budget: Manifest): readonly Manifest[] => workloads.filter((workload) => covers(budget, workload));
  const counted = (budget: Manifest): Budget => {
    const present = group.filter(({ workload }) => covers(budget, workload));
    const absent = under(budget).filter((workload) => !present.some((it) => it.workload === workload));
    const desired = sum(present.map((it) => it.desired));
    return {
      ...(budget as Budget),
      covered: desired + sum(absent.map(({ object }) => Number(fieldAt(object.spec, "replicas") ?? 1))),
      present: desired,
      running: sum(present.map(({ replicas }) => replicas)),
    };
  };
  const own = budgetsOf(member);
  // A peer whose budgets block a drain fails in its own drill.
  const others = new Set(peers.map(budgetsOf).flatMap((budgets) => (budgets.length === 1 ? budgets : [])));
  const peerBudgets = [...others]
    .filter((budget) => !own.includes(budget))
    .map(counted)
    .filter((budget) => allowedEvictions(budget) > 0);
  const related = new Set([...group.flatMap((it) => it.related), ...[...own, ...others].flatMap(under)]);
  return { ...member, peers, budgets: own.map(counted), peerBudgets, related: [...related] };
}

function sum(counts: readonly number[]): number {
  return counts.reduce((total, count) => total + count, 0);
}

function budgetsOf({ related }: Member): readonly Manifest[] {
  return related.filter(({ object }) => object.kind === "PodDisruptionBudget");
}

/** A workload that has the Service's labels but not its port is selected by accident, and must not count as a replica. */
function sharesRequests(other: Member, member: Member): boolean {
  const shared = servicesOf(member).filter((service) => selects(service, other.workload));
  const declaresPort = ({ targets }: Member, service: Manifest): boolean =>
    targets.some(
      (target) =>
        target.service === service &&
        (target.container.ports ?? []).some(({ containerPort }) => containerPort === target.containerPort),
    );
  const serves = (service: Manifest): boolean =>
    other.targets.some((target) => target.service === service) &&
    (declaresPort(other, service) || !declaresPort(member, service));
  return shared.length > 0 && shared.every(serves);
}

/** Whether one of the workload's Services has no other workload behind it. */
export function servesAlone(subject: Subject): boolean {
  return servicesOf(subject).some((service) => !subject.peers.some(({ workload }) => selects(service, workload)));
}

/** The Service by which a rule selects the whole group. Each member arrives at the same one. */
export function sharedServiceOf(subject: Subject): Target["service"] | undefined {
  const name = ({ object }: Manifest): string => object.metadata.name ?? "";
  const services = servicesOf(subject).toSorted((a, b) => (name(a) < name(b) ? -1 : 1));
  const { peers } = subject;
  return peers.length === 0 ? undefined : services.find((it) => peers.every(({ workload }) => selects(it, workload)));
}
