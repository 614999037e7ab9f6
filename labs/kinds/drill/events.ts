// The five drills: what happens to the workload, and when it has passed.
import {
  type Fault,
  matchesLabels,
  outcomeOf,
  podActivities,
  type PodActivity,
  selectorOfLabels,
  trafficOf,
  type World,
} from "@workbook/engine";
import type { ReplayPicture } from "../../model/lab-view.ts";
import type { Drawn, Evidence, Judgement, Parameter, Move } from "../../model/lab.ts";
import type { Values } from "../../model/phrase.ts";
import { hookOf } from "./hooks.ts";
import { nodeNamesOf, podCountOf } from "./placement.ts";
import { imageOf, PEER_LABEL, SLOWDOWN } from "./reduce.ts";
import type { DrillId } from "./report.ts";
import { limitsOf } from "./scale.ts";
import { graceSecondsOf, pauseSecondsOf, PROBES, runningContainers, servicesOf, type Subject } from "./subject.ts";
import type { DrillSentence } from "./text/catalog.ts";
import { contestedVolumeOf } from "./volumes.ts";

export interface DrillEvent {
  readonly schedules: number;
  readonly parameters: Readonly<Record<string, Parameter>>;
  readonly picture: Omit<ReplayPicture, "for">;
  /** They count from the start of the event. */
  readonly moves: (subject: Subject, drawn: Drawn, before: World) => readonly Move[];
  readonly limitMillis: (subject: Subject) => number;
  /** A failure's reason is the id of its sentence. A pass has that id as the fact `observed`. */
  readonly judge: (subject: Subject, evidence: Evidence) => Judgement;
}

/** The client's kube-proxy learns of a change up to 2 s late, and updates its rules at most once a second. */
export const LAG_MILLIS_MAX = 3000;

/** When the clients start. By then every kube-proxy is up to date. */
export const CLIENTS_MILLIS = 2000;

/** The event comes at any point in the periods of probes and heartbeats. */
const TIMING = {
  lagMillis: { from: 200, to: 2000, step: 600, simplest: 2000 },
  eventMillis: { from: 5000, to: 14_000, step: 3000, simplest: 5000 },
};

const SECOND = 1000;
const NODE_WAIT_SECONDS_MAX = 60;

/** A lost node is noticed after 50 s, and its Pods tolerate that for 300 s more. */
const NOTICED_MILLIS = 70 * SECOND;
const EVICTED_MILLIS = 600 * SECOND;
const POWER_RETURNS_MILLIS = 120 * SECOND;

export const EVENTS: Readonly<Record<DrillId, DrillEvent>> = {
  rollout: {
    schedules: 6,
    parameters: TIMING,
    picture: { view: "lanes" },
    moves: (subject) => [release(subject, "new")],
    limitMillis: replacementMillis,
    judge: judgeRollout,
  },
  "bad-release": {
    schedules: 3,
    parameters: TIMING,
    picture: { view: "lanes" },
    moves: (subject) => [release(subject, "broken")],
    limitMillis: (subject) => 30 * SECOND + podMillis(subject),
    judge: judgeBadRelease,
  },
  drain: {
    schedules: 4,
    parameters: { ...TIMING, waitSeconds: { from: 0, to: NODE_WAIT_SECONDS_MAX, step: 30, simplest: 0 } },
    picture: { view: "lanes" },
    moves: drainMoves,
    limitMillis: (subject) => NODE_WAIT_SECONDS_MAX * SECOND + 2 * replacementMillis(subject),
    judge: judgeDrain,
  },
  "node-loss": {
    schedules: 2,
    parameters: TIMING,
    picture: { view: "lanes", show: "outage" },
    moves: nodeLossMoves,
    limitMillis: (subject) => EVICTED_MILLIS + podMillis(subject),
    judge: judgeNodeLoss,
  },
  "slow-start": {
    schedules: 3,
    parameters: TIMING,
    picture: { view: "lifelines" },
    moves: (subject) => [release(subject, "slow")],
    limitMillis: (subject) => 60 * SECOND + 4 * (podMillis(subject) + SLOWDOWN * startMillisOf(subject)),
    judge: judgeSlowStart,
  },
};

/** A failure that lost requests also has the facts `lostSeconds` and `isStillLosing`. */
export function judgeDrill(subject: Subject, id: DrillId, evidence: Evidence): Judgement {
  const { world } = evidence;
  const judgement = EVENTS[id].judge(subject, evidence);
  if (judgement.kind === "undecided") return judgement;
  if (judgement.kind === "passed") {
    const volume = contestedVolumeOf(subject, id);
    return volume === undefined ? judgement : failed("volumeContested", world.simulation.now, { volume });
  }
  const losses = lossesOf(subject, world);
  if (losses.lost === 0) return judgement;
  const lostSeconds = Math.ceil(losses.failingMillis / 100) / 10;
  const hasEnded = id === "rollout" && !evidence.isOver;
  const isStillLosing = !hasEnded && isLosing(subject, losses, world) ? 1 : 0;
  return { ...judgement, facts: { ...judgement.facts, lostSeconds, isStillLosing } };
}

export function startMillisOf({ targets }: Subject): number {
  return Math.ceil(Math.max(...targets.map(({ startSeconds }) => startSeconds)) * SECOND);
}

/** An upper bound of the time in which one Pod stops and its replacement becomes available. */
function podMillis(subject: Subject): number {
  const { pod, workload, targets, assumptions } = subject;
  const containers = runningContainers(pod);
  const probing = containers.flatMap((container) => {
    const [readiness, , startup] = PROBES.map((name) => container[name]);
    return [readiness, startup].map((probe) =>
      probe ? (probe.initialDelaySeconds ?? 0) + (probe.periodSeconds || 10) * ((probe.successThreshold || 1) + 1) : 0,
    );
  });
  const exit =
    Math.max(...containers.map((it) => pauseSecondsOf(it, subject))) +
    Math.max(...targets.map((it) => it.requestMillis)) / SECOND;
  const endless = assumptions.keepAlive === true ? ["ignore", "drain"] : ["ignore"];
  const isKilled = containers.length > 1 || targets.some(({ onSigterm }) => endless.includes(onSigterm));
  const stopping = Math.min(graceSecondsOf(subject), isKilled ? STOP_SECONDS_MAX : exit);
  const hooks = containers.reduce((sum, container) => sum + hookOf(container, "postStart").seconds, 0);
  const waiting = hooks + (workload.object.spec.minReadySeconds ?? 0) + 2 * (pod.initContainers?.length ?? 0);
  return (
    Math.ceil(probing.reduce((sum, seconds) => sum + seconds, 15 + stopping + waiting) * SECOND) +
    startMillisOf(subject)
  );
}

const STOP_SECONDS_MAX = 3600;

export function replacementMillis(subject: Subject): number {
  return (podCountOf(subject) + 1) * podMillis(subject);
}

/** Starts a client for each target, on a node that keeps its power. */
export function trafficFaults(subject: Subject, drawn: Drawn, before: World): readonly Fault[] {
  const node = nodeNamesOf(subject).findLast((name) => name !== busiestNode(before)) ?? "";
  const pooling = subject.assumptions.keepAlive === true && { isPooled: true };
  const clients = subject.targets.map(({ service, port, requestMillis }, index): Fault => {
    const to = { service: `default/${service.object.metadata.name}` };
    const exchange = { kind: "http", port, path: "/" } as const;
    const timeoutMillis = requestMillis + SECOND;
    return {
      kind: "traffic",
      client: { name: clientName(index), node, to, exchange, ratePerSecond: 100, timeoutMillis, ...pooling },
    };
  });
  const delayMillis = drawn["lagMillis"] ?? 0;
  return [
    ...clients,
    { kind: "slow", id: "lag", from: "control-plane/kube-apiserver", to: `${node}/kube-proxy`, delayMillis },
  ];
}

function clientName(index: number): string {
  return `client-${index + 1}`;
}

interface Losses {
  readonly requests: number;
  readonly lost: number;
  /** The stretches of time in which requests failed. */
  readonly spans: readonly { readonly from: number; readonly to: number }[];
  /** Their length, for the client that fared worst. */
  readonly failingMillis: number;
  readonly firstAt: number;
  readonly lastAt: number;
}

function lossesOf({ targets }: Subject, world: World): Losses {
  const tallies = targets.flatMap((_, index) => trafficOf(world, clientName(index)) ?? []);
  const failing = tallies.map(({ spans }) => spans.filter(({ failed }) => failed > 0));
  return {
    requests: tallies.reduce((sum, { requests }) => sum + requests, 0),
    lost: tallies.reduce((sum, { failed }) => sum + failed, 0),
    spans: failing.flat(),
    failingMillis: Math.max(0, ...failing.map((spans) => spans.reduce((sum, { from, to }) => sum + to - from, 0))),
    firstAt: Math.min(...tallies.flatMap(({ firstFailureAt }) => firstFailureAt ?? [])),
    lastAt: Math.max(...tallies.flatMap(({ lastFailureAt }) => lastFailureAt ?? [])),
  };
}

/** A request counts as lost only once its time is up. */
function isLosing({ targets }: Subject, { lastAt }: Losses, { simulation }: World): boolean {
  return simulation.now - lastAt <= Math.max(...targets.map(({ requestMillis }) => requestMillis)) + 1.5 * SECOND;
}

const UNDECIDED: Judgement = { kind: "undecided" };

function passed(observed: DrillSentence["id"], facts: Values = {}): Judgement {
  return { kind: "passed", facts: { ...facts, observed } };
}

function failed(reason: DrillSentence["id"], at: number, facts: Values = {}): Judgement {
  return { kind: "failed", reason, facts, at };
}

function elapsedMillis({ world, forkedAt, drawn }: Evidence): number {
  return world.simulation.now - forkedAt - (drawn["eventMillis"] ?? 0);
}

/** Without those of peers. */
export function ownPods(world: World): readonly PodActivity[] {
  return podActivities(world).filter(({ pod }) => pod.metadata.labels?.[PEER_LABEL] === undefined);
}

function isLive({ pod }: PodActivity): boolean {
  return pod.metadata.deletionTimestamp === undefined;
}

export function isReady(activity: PodActivity): boolean {
  const conditions = activity.pod.status.conditions ?? [];
  return isLive(activity) && conditions.some(({ type, status }) => type === "Ready" && status === "True");
}

export function isServing(activity: PodActivity): boolean {
  return isReady(activity) && activity.container?.state === "serving";
}

export function restartsOf({ pod }: PodActivity): number {
  const statuses = [...(pod.status.containerStatuses ?? []), ...(pod.status.initContainerStatuses ?? [])];
  return Math.max(0, ...statuses.map(({ restartCount }) => restartCount));
}

function runsImage({ pod }: PodActivity, image: string): boolean {
  return runningContainers(pod.spec).some((container) => container.image === image);
}

/** How many Pods a release replaces. A StatefulSet keeps those below its partition. */
export function releasedReplicas(subject: Subject): number {
  const { updateStrategy } = subject.workload.object.spec;
  return updateStrategy?.type === "OnDelete" ? 0 : subject.replicas - (limitsOf(subject).partition ?? 0);
}

function release({ workload: { object }, targets }: Subject, tag: "new" | "broken" | "slow"): Move {
  const changed = new Set((tag === "broken" ? targets.slice(0, 1) : targets).map(({ container }) => container));
  const images = [...changed].map((container) => `${container.name}=${imageOf(container, tag)}`).join(" ");
  const line = `kubectl set image ${object.kind.toLowerCase()}/${object.metadata.name} ${images}`;
  return { atMillis: 0, told: `release-${tag}`, steps: [{ background: line }] };
}

function judgeRollout(subject: Subject, { world, before, isOver }: Evidence): Judgement {
  const { lost, requests, firstAt } = lossesOf(subject, world);
  const pods = ownPods(world);
  const updated = pods.filter((pod) => isServing(pod) && runsImage(pod, imageOf(subject.targets[0].container, "new")));
  const wanted = Math.min(releasedReplicas(subject), ownPods(before).length);
  const isDone = updated.length >= wanted && pods.length === ownPods(before).length && pods.every(isServing);
  if (!isDone && !isOver) return UNDECIDED;
  if (lost > 0) return failed("lostRequests", firstAt, { lost, requests });
  const facts = { updated: updated.length, replicas: wanted };
  return isDone ? passed("noneLost", { requests }) : failed("rolloutStuck", world.simulation.now, facts);
}

/** Requests that an old Pod loses as it stops belong to `rollout`, so only a longer loss counts here. */
function judgeBadRelease(subject: Subject, { world, isOver }: Evidence): Judgement {
  const { failingMillis, lost, requests, lastAt } = lossesOf(subject, world);
  const stopMillis = LAG_MILLIS_MAX + Math.max(...subject.targets.map(({ requestMillis }) => requestMillis));
  if (failingMillis > stopMillis + 3 * SECOND) return failed("lostRequests", lastAt, { lost, requests });
  if (!isOver) return UNDECIDED;
  const serving = podActivities(world).filter(isServing).length;
  if (serving === 0) return failed("lostRequests", lastAt, { lost, requests });
  return passed("oldKeepsServing", { serving, replicas: podCountOf(subject) });
}

const SCHEDULER = "control-plane/kube-scheduler";

/** A paused scheduler stands for the time that a real cluster needs to provide a node and pull the image. */
function drainMoves(subject: Subject, drawn: Drawn): readonly Move[] {
  const drain = "kubectl drain $node --ignore-daemonsets && kubectl uncordon $node";
  const line = `for node in ${nodeNamesOf(subject).join(" ")}; do ${drain} || exit 1; done`;
  const start: Move = { atMillis: 0, told: "drain", steps: [{ background: line }] };
  const waitMillis = (drawn["waitSeconds"] ?? 0) * SECOND;
  if (waitMillis === 0) return [start];
  return [
    { atMillis: 0, told: "pods-wait", steps: [{ kind: "pause", process: SCHEDULER }] },
    start,
    { atMillis: waitMillis, steps: [{ kind: "resume", process: SCHEDULER }] },
  ];
}

function judgeDrain(subject: Subject, evidence: Evidence): Judgement {
  const { world, before, isOver } = evidence;
  if (elapsedMillis(evidence) <= 0) return UNDECIDED;
  const losses = lossesOf(subject, world);
  const { lost, requests, firstAt } = losses;
  // A drain can take minutes, and its remaining nodes would add nothing to the first outage.
  if (lost > 0)
    return !isOver && isLosing(subject, losses, world)
      ? UNDECIDED
      : failed("lostRequests", firstAt, { lost, requests });
  const { exitCode } = outcomeOf(world, before.visitors + 1);
  const pods = podActivities(world);
  const isSettled = pods.length === podActivities(before).length && pods.every(isServing);
  // Nothing will change if the budget still refuses although every Pod has been available all along.
  const isUntouched = isSettled && !evidence.lines.some(({ reason }) => reason === "SignalSent");
  const isHopeless = isUntouched && elapsedMillis(evidence) > 30 * SECOND + pauseMillis(subject);
  if (!isOver && !isHopeless && (exitCode === undefined || !isSettled)) return UNDECIDED;
  if (exitCode === 0) return passed("drained", { requests, nodes: nodeNamesOf(subject).length });
  return failed("drainBlocked", world.simulation.now, { seconds: Math.floor(elapsedMillis(evidence) / SECOND) });
}

function pauseMillis({ workload }: Subject): number {
  return (workload.object.spec.minReadySeconds ?? 0) * SECOND;
}

function busiestNode(world: World): string {
  const nodes = ownPods(world).map(({ pod }) => pod.spec.nodeName ?? "");
  const count = (node: string): number => nodes.filter((other) => other === node).length;
  return nodes.toSorted().toSorted((a, b) => count(b) - count(a))[0] ?? "";
}

/** Kubernetes replaces the Pod of a StatefulSet or a DaemonSet only when its node returns or is deleted. */
function waitsForNode({ workload }: Subject): boolean {
  return workload.object.kind !== "Deployment";
}

function nodeLossMoves(subject: Subject, _: Drawn, before: World): readonly Move[] {
  const host = busiestNode(before);
  const loss: Move = { atMillis: 0, told: "power-lost", steps: [{ kind: "crash-host", host }] };
  if (!waitsForNode(subject)) return [loss];
  return [loss, { atMillis: POWER_RETURNS_MILLIS, told: "power-returns", steps: [{ kind: "boot-host", host }] }];
}

function judgeNodeLoss(subject: Subject, evidence: Evidence): Judgement {
  const { world, before, isOver } = evidence;
  const elapsed = elapsedMillis(evidence);
  if (elapsed < NOTICED_MILLIS + 5 * SECOND) return UNDECIDED;
  const { now } = world.simulation;
  const node = busiestNode(before);
  const replicas = ownPods(before).length;
  const { lost, firstAt, lastAt, spans } = lossesOf(subject, world);
  const survivors = podActivities(before).filter(({ pod }) => pod.spec.nodeName !== node);
  const isServed = servicesOf(subject).every(({ object }) =>
    survivors.some(({ pod }) => matchesLabels(selectorOfLabels(object.spec.selector ?? {}), pod.metadata.labels)),
  );
  if (!isServed) return failed("noSurvivor", firstAt);
  const noticedAt = now - elapsed + NOTICED_MILLIS;
  const isStillFailing = spans.some(({ from, to }) => from <= noticedAt && to > noticedAt);
  if (isStillFailing) return failed("keepsFailing", lastAt, { lost });
  const serving = ownPods(world).filter(isServing).length;
  if (serving < replicas) return isOver ? failed("notReplaced", now, { serving, replicas }) : UNDECIDED;
  const failingUntil = Math.max(firstAt, ...spans.filter(({ from }) => from < noticedAt).map(({ to }) => to));
  const seconds = lost === 0 ? 0 : Math.ceil((failingUntil - firstAt) / SECOND);
  if (waitsForNode(subject)) return passed("backWithNode", { seconds });
  return passed("backElsewhere", { seconds, minutes: Math.ceil(elapsed / (60 * SECOND)) });
}

function judgeSlowStart(subject: Subject, { world, lines, isOver }: Evidence): Judgement {
  const pods = podActivities(world);
  const restarts = Math.max(0, ...pods.map(restartsOf));
  const seconds = (SLOWDOWN * startMillisOf(subject)) / SECOND;
  if (restarts >= 2) return failed("restartLoop", world.simulation.now, { restarts, seconds });
  const hasStarted = pods.some(
    (pod) => isServing(pod) && runsImage(pod, imageOf(subject.targets[0].container, "slow")),
  );
  // A container that has failed its probe may still begin to listen before it is killed.
  const isDoomed = lines.some(
    ({ reason, facts }) =>
      reason === "ProbeResultChanged" && facts?.["probe"] !== "readiness" && facts?.["result"] === "failure",
  );
  if (hasStarted && (!isDoomed || isOver)) return passed("startsSlowly", { seconds });
  if (!isOver) return UNDECIDED;
  return failed(restarts > 0 ? "restartLoop" : "neverStarts", world.simulation.now, { restarts, seconds });
}
