// Explains a failure from what the run showed and what the manifests lack, and proposes the change that should remove it.
import { type Api, podActivities, type World } from "@workbook/engine";
import { budgetRemedy, canShareBudget } from "./budgets.ts";
import { pauseCaveats, volumeCaveats } from "./caveats.ts";
import { isReady, LAG_MILLIS_MAX } from "./events.ts";
import { hookOf, lengthenedHook } from "./hooks.ts";
import { patchFor, type Remedy } from "./patches/patches.ts";
import { servesAlone, sharedServiceOf } from "./peers.ts";
import { HOSTNAME, isPinned, podCountOf, usesHostPort } from "./placement.ts";
import { containerPatch, podPatch } from "./pod-patches.ts";
import { alwaysSucceeds } from "./probe-commands.ts";
import { readinessRemedy, startupRemedy } from "./probes.ts";
import { PAUSE_SECONDS, SLOWDOWN } from "./reduce.ts";
import type { DrillCause, DrillId } from "./report.ts";
import { allowedEvictions, limitsOf } from "./scale.ts";
import { holdsData, losesDataWithPod, reasonForOnePod, suffersFromOverlap } from "./state.ts";
import { graceSecondsOf, pauseSecondsOf, probedPort, runningContainers, type Subject, type Target } from "./subject.ts";
import { type DrillSentence, sentence } from "./text/catalog.ts";
import { contestedVolumeOf, hasExclusiveVolume } from "./volumes.ts";
import type { Values } from "../../model/phrase.ts";

export interface Diagnosis {
  readonly cause: DrillCause;
  readonly remedy: Remedy;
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
  if (reason === "volumeContested") return [contestedVolume];
  if (reason === "restartLoop") return [startupProbe];
  if (reason === "rolloutStuck") return [noRoomToSurge];
  if (reason === "drainBlocked") return [severalBudgets, pinned, blockingBudget];
  if (reason === "notReplaced") return [endlessToleration, noRoom];
  if (reason === "noSurvivor") return [pinnedAlone, singleReplica, noSpread];
  if (reason === "keepsFailing") return [publishesUnready];
  const ready = podActivities(world).filter(isReady);
  const starting = [readinessProbe, publishesUnready];
  // A Deployment's surge protects even a single replica, as long as the broken Pod does not become ready.
  if (drill === "bad-release") return [recreate, allUnavailable, ...starting, singleReplica];
  const stopping = [publishesUnready, shortGrace, preStop];
  const capacity =
    drill === "drain"
      ? [pinnedAlone, singleReplica, singleAmongPeers, budget]
      : [recreate, allUnavailable, singleReplica];
  if (ready.some(({ container }) => container?.state !== "serving")) return [...starting, ...stopping, ...capacity];
  return ready.length > 0 ? [...stopping, ...capacity, ...starting] : [...capacity, ...stopping, ...starting];
}

type CauseId = DrillSentence["id"] extends infer Id ? (Id extends `cause ${infer Name}` ? Name : never) : never;

function causeOf(id: CauseId, chapter: string, facts?: Values): DrillCause {
  return { id, chapter, message: sentence(`cause ${id}`, facts) };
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
  const id = isAbsent ? "no-readiness-probe" : "idle-readiness-probe";
  return {
    cause: causeOf(id, "probes", { container: container.name, port }),
    remedy: readinessRemedy(subject, target),
  };
}

function publishesUnready(subject: Subject): Diagnosis | undefined {
  const { service } =
    subject.targets.find(
      ({ service: { object } }) => object.spec.publishNotReadyAddresses === true && object.spec.clusterIP !== "None",
    ) ?? {};
  if (service === undefined) return undefined;
  const facts = { service: service.object.metadata.name ?? "" };
  const isForPeers = holdsData(subject) || /discovery|peer|cluster|gossip|member|headless/.test(facts.service);
  const patch = [patchFor(service, { publishNotReadyAddresses: false })];
  return {
    cause: causeOf("publishes-unready", "probes", facts),
    remedy: isForPeers ? sentence("noPatchBootstrap") : { patch, changes: [sentence("change publish", facts)] },
  };
}

/** How long after its deletion a container must go on accepting requests, and running. */
function needsOf({ onSigterm, requestMillis }: Target): { readonly pause: number; readonly life: number } {
  const life = (LAG_MILLIS_MAX + requestMillis) / 1000;
  const lag = LAG_MILLIS_MAX / 1000;
  return { pause: { exit: life, drain: lag, close: lag, ignore: -1 }[onSigterm], life };
}

function shortGrace(subject: Subject): Diagnosis | undefined {
  const grace = graceSecondsOf(subject);
  // Kept connections carry new requests until the pause is over.
  const keptLife = ({ container, requestMillis }: Target): number =>
    subject.assumptions.keepAlive === true ? pauseSecondsOf(container, subject) + requestMillis / 1000 : 0;
  const target = subject.targets.find((it) => grace <= Math.max(needsOf(it).life, keptLife(it)));
  if (target === undefined) return undefined;
  const seconds = graceFor(target, pauseSecondsOf(target.container, subject));
  return {
    cause: causeOf("short-grace-period", "termination", { grace }),
    remedy: {
      patch: [podPatch(subject, { terminationGracePeriodSeconds: seconds })],
      changes: [sentence("change grace", { seconds, requestMillis: target.requestMillis })],
    },
  };
}

function graceFor({ requestMillis }: Target, pause: number): number {
  return Math.max(30, pause + Math.ceil(requestMillis / 1000) + PAUSE_SECONDS);
}

const HOOK_CAUSES = {
  none: "no-pre-stop",
  sleep: "short-pre-stop",
  broken: "broken-pre-stop",
  late: "late-pre-stop",
  other: "unknown-pre-stop",
} as const;

function preStop(subject: Subject): Diagnosis | undefined {
  const target = subject.targets.find((it) => pauseSecondsOf(it.container, subject) <= needsOf(it).pause);
  if (target === undefined) return undefined;
  const { container, onSigterm, requestMillis } = target;
  const pause = pauseSecondsOf(container, subject);
  const { kind } = hookOf(container, "preStop");
  const isCutOff = onSigterm === "exit" && pause * 1000 > LAG_MILLIS_MAX;
  const id = isCutOff ? "exits-with-requests" : HOOK_CAUSES[pause > 0 && kind !== "broken" ? "sleep" : kind];
  const seconds = PAUSE_SECONDS + (onSigterm === "exit" ? Math.floor(requestMillis / 1000) : 0);
  const cause = causeOf(id, "termination", { container: container.name, pause, seconds });
  return { cause, remedy: pauseRemedy(subject, target, seconds) };
}

function pauseRemedy(subject: Subject, target: Target, seconds: number): Remedy {
  const { container, onSigterm, requestMillis } = target;
  const facts = { container: container.name, seconds, requestMillis };
  const hook = lengthenedHook(container, seconds);
  if (hook === undefined) return sentence("noPatchHook", facts);
  if (suffersFromOverlap(subject)) return sentence("noPatchOverlap");
  if (losesDataWithPod(subject)) return sentence("noPatchEphemeral");
  // The pause counts against the grace period, so a short one grows by as much.
  const grace = graceSecondsOf(subject);
  const least = seconds + (onSigterm === "exit" ? 0 : Math.ceil(requestMillis / 1000)) + 1;
  const longer = Math.max(grace + seconds - hookOf(container, "preStop").seconds, least);
  const needsGrace = grace < Math.max(30, least);
  return {
    patch: [
      containerPatch(subject, container, { lifecycle: { preStop: hook } }),
      ...(needsGrace ? [podPatch(subject, { terminationGracePeriodSeconds: longer })] : []),
    ],
    changes: [
      sentence(onSigterm === "exit" ? "change pause for exit" : "change pause", facts),
      ...(needsGrace ? [sentence("change grace", { seconds: longer, requestMillis })] : []),
    ],
    caveats: pauseCaveats(subject, target),
  };
}

const SURGE_FIRST = { type: "RollingUpdate", rollingUpdate: { maxUnavailable: 0, maxSurge: 1 } };
const ONE_AT_A_TIME = { rollingUpdate: { maxUnavailable: 1 } };

function recreate(subject: Subject): Diagnosis | undefined {
  if (subject.workload.object.spec.strategy?.type !== "Recreate") return undefined;
  const remedy = {
    patch: [patchFor(subject.workload, { strategy: SURGE_FIRST })],
    changes: [sentence("change surge")],
    caveats: volumeCaveats(subject),
  };
  return { cause: causeOf("recreate", "deployments"), remedy: reasonAgainstPod(subject) ?? remedy };
}

/** For a remedy that runs one more Pod. */
function reasonAgainstPod(subject: Subject): DrillSentence | undefined {
  return reasonForOnePod(subject) ?? (usesHostPort(subject.pod) ? sentence("noPatchHostPort") : undefined);
}

function contestedVolume(subject: Subject): Diagnosis {
  const volume = contestedVolumeOf(subject, "rollout") ?? "";
  const remedy = sentence(contestedVolumeOf(subject, "drain") === undefined ? "noPatchRecreate" : "noPatchVolume");
  return { cause: causeOf("single-node-volume", "storage", { volume }), remedy };
}

function allUnavailable(subject: Subject): Diagnosis | undefined {
  const { workload, replicas, desired } = subject;
  const { kind, spec } = workload.object;
  const isDeployment = kind === "Deployment";
  const amount = (spec.strategy ?? spec.updateStrategy)?.rollingUpdate?.maxUnavailable;
  const { maxUnavailable = 0 } = limitsOf(subject);
  if (amount === undefined || maxUnavailable < replicas || (!isDeployment && replicas === 1)) return undefined;
  const cause = causeOf("max-unavailable", "deployments", { amount, replicas: desired });
  return { cause, remedy: strategyRemedy(subject) };
}

function strategyRemedy(subject: Subject): Remedy {
  const { workload, replicas } = subject;
  const isDeployment = workload.object.kind === "Deployment";
  const reason = reasonAgainstPod(subject);
  // Pods that hold data may be stopped together in order to keep the versions apart.
  if (reason !== undefined && (replicas === 1 || holdsData(subject))) return reason;
  const canSurge = isDeployment && reason === undefined && (replicas === 1 || limitsOf(subject).maxSurge !== 0);
  const surging = limitsOf(subject).maxSurge === 0 ? SURGE_FIRST : { rollingUpdate: { maxUnavailable: 0 } };
  const strategy = canSurge ? surging : ONE_AT_A_TIME;
  const patch = [patchFor(workload, { [isDeployment ? "strategy" : "updateStrategy"]: strategy })];
  return {
    patch,
    changes: [sentence(canSurge ? "change surge" : "change one at a time")],
    caveats: canSurge ? volumeCaveats(subject) : [],
  };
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
  if (subject.replicas > 1 || !servesAlone(subject)) return undefined;
  return { cause: causeOf("single-replica", "maintenance"), remedy: replicaRemedy(subject) };
}

function singleAmongPeers(subject: Subject): Diagnosis | undefined {
  if (subject.replicas > 1 || canShareBudget(subject)) return undefined;
  const cause = { ...causeOf("single-replica", "maintenance"), message: sentence("cause single-replica of several") };
  return { cause, remedy: replicaRemedy(subject) };
}

/** An autoscaler owns the number of replicas, so the patch never sets it in the workload then. */
function replicaRemedy(subject: Subject): Remedy {
  const { workload, autoscaler, scaler } = subject;
  const reason = reasonAgainstPod(subject);
  if (reason !== undefined) return reason;
  if (scaler !== undefined) return sentence("noPatchScaler", { scaler: scaler.object.metadata.name ?? "" });
  const caveats = volumeCaveats(subject);
  if (autoscaler === undefined)
    return { patch: [patchFor(workload, { replicas: 2 })], changes: [sentence("change replicas")], caveats };
  const facts = { autoscaler: autoscaler.object.metadata.name ?? "" };
  if (autoscaler.object.spec.maxReplicas < 2) return sentence("noPatchMaximum", facts);
  return {
    patch: [patchFor(autoscaler, { minReplicas: 2 })],
    changes: [sentence("change autoscaler", facts)],
    caveats,
  };
}

function pinnedAlone(subject: Subject): Diagnosis | undefined {
  return servesAlone(subject) || subject.peers.every(({ pod }) => isPinned(pod)) ? pinned(subject) : undefined;
}

function pinned({ pod }: Subject): Diagnosis | undefined {
  return isPinned(pod)
    ? { cause: causeOf("pinned", "scheduling-methods"), remedy: sentence("noPatchPlacement") }
    : undefined;
}

function noRoom(): Diagnosis {
  return { cause: causeOf("no-room", "scheduling-methods"), remedy: sentence("noPatchPlacement") };
}

/** A single replica is spread together with those of its peers. */
function noSpread(subject: Subject): Diagnosis {
  const service = subject.replicas === 1 ? sharedServiceOf(subject) : undefined;
  const members = service === undefined ? [subject] : [subject, ...subject.peers];
  const labelSelector =
    service === undefined ? subject.workload.object.spec.selector : { matchLabels: service.object.spec.selector };
  const constraint = { maxSkew: 1, topologyKey: HOSTNAME, whenUnsatisfiable: "ScheduleAnyway", labelSelector };
  // A patch would overwrite a constraint with the same key.
  const free = members.filter(({ pod }) => !pod.topologySpreadConstraints?.some((it) => it.topologyKey === HOSTNAME));
  const patch = free.map((member) => podPatch(member, { topologySpreadConstraints: [constraint] }));
  const cause = causeOf("no-spread", "scheduling-methods", {
    replicas: service === undefined ? subject.replicas : podCountOf(subject),
  });
  if (hasExclusiveVolume(subject)) return { cause, remedy: sentence("noPatchVolume") };
  if (free.length === 0) return { cause, remedy: sentence("noPatchPlacement") };
  const caveats = volumeCaveats(subject);
  if (service === undefined) return { cause, remedy: { patch, changes: [sentence("change spread")], caveats } };
  const change = sentence("change shared spread", { service: service.object.metadata.name ?? "" });
  return { cause, remedy: { patch, changes: [change], caveats } };
}

function endlessToleration(subject: Subject): Diagnosis | undefined {
  const { tolerations = [] } = subject.pod;
  const isLong = ({ key, effect, tolerationSeconds = Infinity }: Api.Toleration): boolean =>
    (!key || key === "node.kubernetes.io/unreachable") &&
    (!effect || effect === "NoExecute") &&
    tolerationSeconds > 300;
  if (!tolerations.some(isLong)) return undefined;
  const cause = causeOf("endless-toleration", "failure-detection");
  // A toleration of every taint may be what lets the Pods onto their nodes.
  const isNeeded = holdsData(subject) || tolerations.some((toleration) => isLong(toleration) && !toleration.key);
  if (isNeeded) return { cause, remedy: sentence("noPatchPlacement") };
  const patch = [podPatch(subject, { tolerations: tolerations.filter((toleration) => !isLong(toleration)) })];
  return { cause, remedy: { patch, changes: [sentence("change toleration")] } };
}

function budget(subject: Subject): Diagnosis | undefined {
  const [existing] = subject.budgets;
  if (existing === undefined) return { cause: causeOf("no-budget", "maintenance"), remedy: budgetRemedy(subject) };
  if (allowedEvictions(existing) < (servesAlone(subject) ? subject.replicas : existing.running)) return undefined;
  const cause = causeOf("weak-budget", "maintenance", { budget: existing.object.metadata.name ?? "" });
  return { cause, remedy: budgetRemedy(subject) };
}

function blockingBudget(subject: Subject): Diagnosis | undefined {
  const [existing] = subject.budgets;
  if (existing === undefined) return undefined;
  if (allowedEvictions(existing) > 0) return noRoom();
  const facts = { budget: existing.object.metadata.name ?? "", replicas: subject.replicas };
  return { cause: causeOf("blocking-budget", "maintenance", facts), remedy: budgetRemedy(subject) };
}

function severalBudgets({ budgets }: Subject): Diagnosis | undefined {
  if (budgets.length < 2) return undefined;
  const names = budgets.map(({ object }) => object.metadata.name).join(", ");
  return { cause: causeOf("several-budgets", "maintenance", { budgets: names }), remedy: sentence("noPatchBudgets") };
}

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
  const { name, startupProbe: existing, livenessProbe } = target.container;
  const facts = { container: name, allowed: patience(existing ?? livenessProbe) };
  return {
    cause: causeOf(existing === undefined ? "no-startup-probe" : "short-startup-probe", "probes", facts),
    remedy: startupRemedy(subject, target),
  };
}
