// Explains a failure from what the run showed and what the manifests lack, and proposes the change that should remove it.
import { type Api, podActivities, type World } from "@workbook/engine";
import { isReady, LAG_MILLIS_MAX } from "./events.ts";
import type { Fields, ManifestObject } from "./manifest.ts";
import { type Patch, patchFor } from "./patches.ts";
import { HOSTNAME, isPinned } from "./placement.ts";
import { alwaysSucceeds, SLOWDOWN } from "./reduce.ts";
import type { DrillCause, DrillId } from "./report.ts";
import {
  dataStoreOf,
  graceSecondsOf,
  hasExclusiveVolume,
  hasOnlySleep,
  pauseSecondsOf,
  probedPort,
  runningContainers,
  type Subject,
  type Target,
} from "./subject.ts";
import { type DrillSentence, sentence } from "./text/catalog.ts";
import type { Values } from "../model/phrase.ts";

export interface Diagnosis {
  readonly cause: DrillCause;
  /** A change, or why no change to the manifests can help. */
  readonly remedy: { readonly patch: Patch; readonly changes: readonly DrillSentence[] } | DrillSentence;
}

type Rule = (subject: Subject) => Diagnosis | undefined;

/** `world` is the cluster at the moment of the failure, and `reason` is that of the failed check. */
export function diagnose(subject: Subject, drill: DrillId, reason: string, world: World): Diagnosis | undefined {
  for (const rule of rulesFor(drill, reason, world)) {
    const diagnosis = rule(subject);
    if (diagnosis !== undefined) return diagnosis;
  }
  return undefined;
}

function rulesFor(drill: DrillId, reason: string, world: World): readonly Rule[] {
  if (reason === "restartLoop") return [startupProbe];
  if (reason === "rolloutStuck") return [noRoomToSurge];
  if (reason === "drainBlocked") return [severalBudgets, pinned, blockingBudget];
  if (reason === "notReplaced") return [endlessToleration, noRoom];
  if (reason === "noSurvivor") return [pinned, singleReplica, noSpread];
  if (reason === "keepsFailing") return [publishesUnready];
  const ready = podActivities(world).filter(isReady);
  const starting = [readinessProbe, publishesUnready];
  // A Deployment's surge protects even a single replica, as long as the broken Pod does not become ready.
  if (drill === "bad-release") return [recreate, allUnavailable, ...starting, singleReplica];
  const stopping = [publishesUnready, shortGrace, preStop];
  const capacity = drill === "drain" ? [pinned, singleReplica, budget] : [recreate, allUnavailable, singleReplica];
  if (ready.some(({ container }) => container?.state !== "serving")) return [...starting, ...stopping, ...capacity];
  return ready.length > 0 ? [...stopping, ...capacity, ...starting] : [...capacity, ...stopping, ...starting];
}

type CauseId = DrillSentence["id"] extends infer Id ? (Id extends `cause ${infer Name}` ? Name : never) : never;

function causeOf(id: CauseId, chapter: string, facts?: Values): DrillCause {
  return { id, chapter, message: sentence(`cause ${id}`, facts) };
}

function podPatch({ workload }: Subject, spec: Fields): ManifestObject {
  return patchFor(workload, { template: { spec } });
}

function containerPatch(subject: Subject, container: Api.Container, fields: Fields): ManifestObject {
  const list = subject.pod.containers.includes(container) ? "containers" : "initContainers";
  return podPatch(subject, { [list]: [{ name: container.name, ...fields }] });
}

function readinessProbe(subject: Subject): Diagnosis | undefined {
  const isTested = ({ container: own, containerPort }: Target): boolean =>
    runningContainers(subject.pod).some((container) =>
      [container.readinessProbe, container.startupProbe].some(
        (probe) =>
          probe && (container === own ? !alwaysSucceeds(probe) : probedPort(container, probe) === containerPort),
      ),
    );
  const target = subject.targets.find((candidate) => !isTested(candidate));
  if (target === undefined) return undefined;
  const { container, containerPort: port } = target;
  const isAbsent = container.readinessProbe === undefined;
  const probe = { ...(!isAbsent && { exec: null }), tcpSocket: { port }, periodSeconds: 2 };
  const facts = { container: container.name, port };
  return {
    cause: causeOf(isAbsent ? "no-readiness-probe" : "idle-readiness-probe", "probes", facts),
    remedy: {
      patch: [containerPatch(subject, container, { readinessProbe: probe })],
      changes: [sentence("change readiness", facts)],
    },
  };
}

function publishesUnready({ targets }: Subject): Diagnosis | undefined {
  const { service } =
    targets.find(
      ({ service: { object } }) => object.spec.publishNotReadyAddresses === true && object.spec.clusterIP !== "None",
    ) ?? {};
  if (service === undefined) return undefined;
  const facts = { service: service.object.metadata.name ?? "" };
  return {
    cause: causeOf("publishes-unready", "probes", facts),
    remedy: {
      patch: [patchFor(service, { publishNotReadyAddresses: false })],
      changes: [sentence("change publish", facts)],
    },
  };
}

/** The customary pause, which leaves a margin over the lag. */
const PAUSE_SECONDS = 5;

/** How long after its deletion a container must go on accepting requests, and running. */
function needsOf({ onSigterm, requestMillis }: Target): { readonly pause: number; readonly life: number } {
  const life = (LAG_MILLIS_MAX + requestMillis) / 1000;
  return { pause: { exit: life, drain: LAG_MILLIS_MAX / 1000, ignore: -1 }[onSigterm], life };
}

function shortGrace(subject: Subject): Diagnosis | undefined {
  const grace = graceSecondsOf(subject);
  const target = subject.targets.find((candidate) => grace <= needsOf(candidate).life);
  if (target === undefined) return undefined;
  const seconds = graceFor(target, pauseSecondsOf(target.container));
  return {
    cause: causeOf("short-grace-period", "termination", { grace }),
    remedy: {
      patch: [podPatch(subject, { terminationGracePeriodSeconds: seconds })],
      changes: [sentence("change grace", { seconds })],
    },
  };
}

function graceFor({ requestMillis }: Target, pause: number): number {
  return Math.max(30, pause + Math.ceil(requestMillis / 1000) + PAUSE_SECONDS);
}

function preStop(subject: Subject): Diagnosis | undefined {
  const target = subject.targets.find((it) => pauseSecondsOf(it.container) <= needsOf(it).pause);
  if (target === undefined) return undefined;
  const { container, onSigterm, requestMillis } = target;
  const pause = pauseSecondsOf(container);
  const seconds = PAUSE_SECONDS + (onSigterm === "exit" ? Math.floor(requestMillis / 1000) : 0);
  const hook = container.lifecycle?.preStop;
  const removed = Object.fromEntries(Object.keys(hook ?? {}).map((handler) => [handler, null]));
  const needsGrace = graceSecondsOf(subject) <= seconds + (onSigterm === "exit" ? 0 : requestMillis / 1000);
  const facts = { container: container.name, pause, seconds };
  const isCutOff = onSigterm === "exit" && pause * 1000 > LAG_MILLIS_MAX;
  const isReplaced = hook !== undefined && !hasOnlySleep(container);
  return {
    cause: causeOf(
      isCutOff ? "exits-with-requests" : pause === 0 ? "no-pre-stop" : "short-pre-stop",
      "termination",
      facts,
    ),
    remedy: {
      patch: [
        containerPatch(subject, container, { lifecycle: { preStop: { ...removed, sleep: { seconds } } } }),
        ...(needsGrace ? [podPatch(subject, { terminationGracePeriodSeconds: graceFor(target, seconds) })] : []),
      ],
      changes: [
        sentence(isReplaced ? "change hook" : onSigterm === "exit" ? "change pause for exit" : "change pause", facts),
        ...(needsGrace ? [sentence("change grace", { seconds: graceFor(target, seconds) })] : []),
      ],
    },
  };
}

const SURGE_FIRST = { type: "RollingUpdate", rollingUpdate: { maxUnavailable: 0, maxSurge: 1 } };
const ONE_AT_A_TIME = { rollingUpdate: { maxUnavailable: 1 } };

function recreate(subject: Subject): Diagnosis | undefined {
  if (subject.workload.object.spec.strategy?.type !== "Recreate") return undefined;
  const remedy = {
    patch: [patchFor(subject.workload, { strategy: SURGE_FIRST })],
    changes: [sentence("change surge")],
  };
  return { cause: causeOf("recreate", "deployments"), remedy: unlessOnlyOne(subject, remedy) };
}

function unlessExclusive(subject: Subject, remedy: Diagnosis["remedy"]): Diagnosis["remedy"] {
  return hasExclusiveVolume(subject) ? sentence("noPatchVolume") : remedy;
}

/** For a remedy that runs one more Pod. */
function unlessOnlyOne(subject: Subject, remedy: Diagnosis["remedy"]): Diagnosis["remedy"] {
  const store = dataStoreOf(subject);
  return store === undefined ? unlessExclusive(subject, remedy) : sentence("noPatchData", { container: store.name });
}

/** Resolves a number or a percentage of the replicas. */
function countOf(amount: number | string, replicas: number, round: (count: number) => number): number {
  return typeof amount === "number" ? amount : round((Number.parseInt(amount, 10) * replicas) / 100);
}

function allUnavailable(subject: Subject): Diagnosis | undefined {
  const { workload, replicas } = subject;
  const { kind, spec } = workload.object;
  const isDeployment = kind === "Deployment";
  const amount = (spec.strategy ?? spec.updateStrategy)?.rollingUpdate?.maxUnavailable;
  if (amount === undefined || (!isDeployment && replicas === 1)) return undefined;
  if (countOf(amount, replicas, isDeployment ? Math.floor : Math.ceil) < replicas) return undefined;
  const patch = [patchFor(workload, isDeployment ? { strategy: SURGE_FIRST } : { updateStrategy: ONE_AT_A_TIME })];
  const change = sentence(isDeployment ? "change surge" : "change one at a time");
  const cause = causeOf("max-unavailable", "deployments", { amount, replicas });
  return { cause, remedy: (isDeployment ? unlessOnlyOne : unlessExclusive)(subject, { patch, changes: [change] }) };
}

function noRoomToSurge(subject: Subject): Diagnosis | undefined {
  if (subject.workload.object.kind !== "Deployment") return undefined;
  const rollingUpdate = { maxUnavailable: 1, maxSurge: 0 };
  const patch = [patchFor(subject.workload, { strategy: { rollingUpdate } })];
  return {
    cause: causeOf("no-room-to-surge", "scheduling-methods"),
    remedy: { patch, changes: [sentence("change one at a time")] },
  };
}

function singleReplica(subject: Subject): Diagnosis | undefined {
  const { workload, autoscaler, replicas } = subject;
  if (replicas > 1) return undefined;
  const patch =
    autoscaler === undefined
      ? patchFor(workload, { replicas: 2 })
      : patchFor(autoscaler, { minReplicas: 2, ...(autoscaler.object.spec.maxReplicas < 2 && { maxReplicas: 2 }) });
  const change =
    autoscaler === undefined
      ? sentence("change replicas")
      : sentence("change autoscaler", { autoscaler: autoscaler.object.metadata.name ?? "" });
  const remedy = unlessOnlyOne(subject, { patch: [patch], changes: [change] });
  return { cause: causeOf("single-replica", "maintenance"), remedy };
}

function pinned({ pod }: Subject): Diagnosis | undefined {
  return isPinned(pod)
    ? { cause: causeOf("pinned", "scheduling-methods"), remedy: sentence("noPatchPlacement") }
    : undefined;
}

function noRoom(): Diagnosis {
  return { cause: causeOf("no-room", "scheduling-methods"), remedy: sentence("noPatchPlacement") };
}

function noSpread(subject: Subject): Diagnosis {
  const labelSelector = subject.workload.object.spec.selector;
  const constraint = { maxSkew: 1, topologyKey: HOSTNAME, whenUnsatisfiable: "ScheduleAnyway", labelSelector };
  const patch = [podPatch(subject, { topologySpreadConstraints: [constraint] })];
  const remedy = unlessExclusive(subject, { patch, changes: [sentence("change spread")] });
  return { cause: causeOf("no-spread", "scheduling-methods", { replicas: subject.replicas }), remedy };
}

function endlessToleration(subject: Subject): Diagnosis | undefined {
  const { tolerations = [] } = subject.pod;
  const isLong = ({ key, effect, tolerationSeconds = Infinity }: Api.Toleration): boolean =>
    (!key || key === "node.kubernetes.io/unreachable") &&
    (!effect || effect === "NoExecute") &&
    tolerationSeconds > 300;
  if (!tolerations.some(isLong)) return undefined;
  const limited = tolerations.filter((toleration) => !isLong(toleration));
  const remedy = { patch: [podPatch(subject, { tolerations: limited })], changes: [sentence("change toleration")] };
  return { cause: causeOf("endless-toleration", "failure-detection"), remedy };
}

/** Allows one eviction at a time, in the existing budget or in a new one. */
function budgetRemedy({ budgets: [existing], workload }: Subject): Diagnosis["remedy"] {
  const { selector } = workload.object.spec;
  const created = {
    ...patchFor(workload, { maxUnavailable: 1, selector }),
    apiVersion: "policy/v1",
    kind: "PodDisruptionBudget",
  };
  if (existing === undefined) return { patch: [created], changes: [sentence("change new budget")] };
  const spec = { ...(existing.object.spec.minAvailable !== undefined && { minAvailable: null }), maxUnavailable: 1 };
  return {
    patch: [patchFor(existing, spec)],
    changes: [sentence("change budget", { budget: existing.object.metadata.name ?? "" })],
  };
}

function budget(subject: Subject): Diagnosis | undefined {
  const [existing] = subject.budgets;
  if (existing === undefined) return { cause: causeOf("no-budget", "maintenance"), remedy: budgetRemedy(subject) };
  if (allowedEvictions(subject) < subject.replicas) return undefined;
  const cause = causeOf("weak-budget", "maintenance", { budget: existing.object.metadata.name ?? "" });
  return { cause, remedy: budgetRemedy(subject) };
}

/** Source: the disruption controller rounds both percentages up. A budget with neither field allows nothing. */
function allowedEvictions({ budgets: [first], replicas }: Subject): number {
  const { minAvailable, maxUnavailable } = first?.object.spec ?? {};
  if (maxUnavailable !== undefined) return countOf(maxUnavailable, replicas, Math.ceil);
  if (typeof minAvailable === "number") return replicas + (first?.absent ?? 0) - minAvailable;
  return minAvailable === undefined ? 0 : replicas - countOf(minAvailable, replicas, Math.ceil);
}

function blockingBudget(subject: Subject): Diagnosis | undefined {
  const [existing] = subject.budgets;
  if (existing === undefined) return undefined;
  if (allowedEvictions(subject) > 0) return noRoom();
  const facts = { budget: existing.object.metadata.name ?? "", replicas: subject.replicas };
  return { cause: causeOf("blocking-budget", "maintenance", facts), remedy: budgetRemedy(subject) };
}

function severalBudgets({ budgets }: Subject): Diagnosis | undefined {
  if (budgets.length < 2) return undefined;
  const names = budgets.map(({ object }) => object.metadata.name).join(", ");
  return { cause: causeOf("several-budgets", "maintenance", { budgets: names }), remedy: sentence("noPatchBudgets") };
}

/** The patience of the new probe is twice the slow start. */
function startupProbe(subject: Subject): Diagnosis | undefined {
  const patience = (probe: Api.Probe | undefined): number =>
    probe
      ? (probe.initialDelaySeconds ?? 0) + (probe.periodSeconds || 10) * ((probe.failureThreshold || 3) - 1)
      : Infinity;
  const target = subject.targets.find(
    ({ container, startSeconds }) =>
      patience(container.startupProbe ?? container.livenessProbe) <= startSeconds * SLOWDOWN,
  );
  if (target === undefined) return undefined;
  const { container, containerPort, startSeconds } = target;
  const { startupProbe: existing, livenessProbe: { httpGet, grpc } = {} } = container;
  const periodSeconds = existing === undefined ? 2 : existing.periodSeconds || 10;
  const failureThreshold = Math.ceil((2 * SLOWDOWN * startSeconds) / periodSeconds) + 1;
  // Headers may hold a credential, which must not enter a report.
  const isCopied = httpGet !== undefined && httpGet.httpHeaders === undefined;
  const handler = isCopied ? { httpGet } : grpc ? { grpc } : { tcpSocket: { port: containerPort } };
  const probe = existing === undefined ? { ...handler, periodSeconds, failureThreshold } : { failureThreshold };
  const allowed = patience(existing ?? container.livenessProbe);
  const facts = { container: container.name, allowed, seconds: periodSeconds * (failureThreshold - 1) };
  return {
    cause: causeOf(existing === undefined ? "no-startup-probe" : "short-startup-probe", "probes", facts),
    remedy: {
      patch: [containerPatch(subject, container, { startupProbe: probe })],
      changes: [sentence("change startup", facts)],
    },
  };
}
