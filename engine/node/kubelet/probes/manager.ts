// Runs startup, liveness and readiness probes. Ticks that cannot change anything are only counted; see `scheduleTick`.
// Follows kubernetes v1.36 pkg/kubelet/prober/prober_manager.go, worker.go.
import type { Container, Probe } from "../../../api/generated/stored.ts";
import type { Pod } from "../pod-type.ts";
import type { Millis } from "../../../foundations/kernel/process.ts";
import { get, remove, set, values, valuesWithPrefix } from "../../../foundations/kernel/sorted-map.ts";
import type { ProbeAction, ProbeActionResult } from "../../container-runtime/cri.ts";
import type { ProbeSent } from "../../os/connections/network-state.ts";
import { PROBE_DEFAULTS, PROBE_LAG_MILLIS } from "../constants.ts";
import { initContainersOf, isSidecar, mayRestart } from "../pod-spec.ts";
import { kubeletVersionOf } from "../node/node.ts";
import { logTicks } from "./access-lines.ts";
import { checkOf, hostOf, evaluateProbe, periodOf, type ProbeOutcome, timeoutOf } from "./check.ts";
import { execProblem, reportResult } from "./results.ts";
import { delayEnd, tickFrom, ticksBetween } from "./ticks.ts";
import { recordContainerEvent } from "../record-event.ts";
import { isStaticPod } from "../static-pods/static-pods.ts";
import type { ProbeType, ProbeWorker, KubeletTurn, PodWorker } from "../state.ts";

const TYPES: readonly ProbeType[] = ["startup", "readiness", "liveness"];
/** The results before a container's first probe. Source: prober worker.go newWorker. */
const INITIAL_RESULTS = { startup: "unknown", readiness: "failure", liveness: "success" } as const;

export function probeOf(container: Container, type: ProbeType): Probe | undefined {
  if (type === "liveness") return container.livenessProbe;
  if (type === "readiness") return container.readinessProbe;
  return container.startupProbe;
}

/** Creates a worker for each of the Pod's probes that lacks one, and starts its ticker. */
export function addProbes(turn: KubeletTurn, worker: PodWorker): void {
  const { pod, uid } = worker;
  for (const container of [...initContainersOf(pod).filter(isSidecar), ...pod.spec.containers]) {
    for (const type of TYPES) {
      const exists = get(turn.state.probes, keyOf(uid, container.name, type)) !== undefined;
      if (exists || probeOf(container, type) === undefined) continue;
      const isInit = isSidecar(container) && initContainersOf(pod).includes(container);
      const probe: ProbeWorker = {
        uid,
        container: container.name,
        type,
        isInit,
        containerId: "",
        tickAt: turn.now + PROBE_LAG_MILLIS[type],
        isOnHold: false,
        isStopped: false,
        lastResult: undefined,
        resultRun: 0,
        watch: undefined,
        observed: undefined,
        isArmed: false,
        countedUntil: turn.now,
        executions: 0,
        running: undefined,
      };
      storeProbe(turn, probe);
      // After a restart of the kubelet the container already runs, and no change of its status will start the probe.
      scheduleTick(turn, probe, turn.now);
    }
  }
}

function keyOf(uid: string, container: string, type: ProbeType): string {
  return `${uid} ${container} ${type}`;
}

function storeProbe(turn: KubeletTurn, probe: ProbeWorker): void {
  const key = keyOf(probe.uid, probe.container, probe.type);
  turn.state = { ...turn.state, probes: set(turn.state.probes, key, probe) };
}

/** Ends the probes of a pod: all of them, or those that could restart a container that is being stopped. */
export function removeProbes(turn: KubeletTurn, uid: string, types: readonly ProbeType[] = TYPES): void {
  for (const probe of workersOf(turn, uid)) {
    if (!types.includes(probe.type)) continue;
    logSkippedTicks(turn, probe);
    const key = keyOf(uid, probe.container, probe.type);
    if (probe.watch !== undefined) unwatch(turn, probe.watch);
    turn.effects.push({ kind: "cancel", key: `probe ${key}` });
    turn.state = {
      ...turn.state,
      probes: remove(turn.state.probes, key),
      results: remove(turn.state.results, `${probe.type} ${probe.containerId}`),
    };
  }
}

function workersOf(turn: KubeletTurn, uid: string): readonly ProbeWorker[] {
  return valuesWithPrefix(turn.state.probes, `${uid} `);
}

function unwatch(turn: KubeletTurn, id: number): void {
  turn.effects.push({ kind: "send", to: turn.state.settings.runtime, message: { kind: "unwatch", id } });
}

/**
 * Reschedules a Pod's probes after its status changed. With `isManual`, the readiness probes of unready containers run
 * immediately and their tickers restart (worker.go manualTriggerCh).
 */
export function scheduleProbes(turn: KubeletTurn, uid: string, isManual: boolean): void {
  for (const probe of workersOf(turn, uid)) {
    const isTriggered = isManual && probe.type === "readiness" && isUnready(turn, probe);
    if (isTriggered) logSkippedTicks(turn, probe);
    if (isTriggered) doProbe(turn, { ...probe, tickAt: turn.now, countedUntil: turn.now }, turn.now);
    else scheduleTick(turn, probe, turn.now);
  }
}

function isUnready(turn: KubeletTurn, probe: ProbeWorker): boolean {
  const status = statusOf(turn, probe);
  return (
    status?.state?.running !== undefined && status.started === true && !status.ready && probe.running === undefined
  );
}

function statusOf(turn: KubeletTurn, probe: ProbeWorker): ContainerState | undefined {
  const status = get(turn.state.statuses, probe.uid)?.status;
  const list = probe.isInit ? status?.initContainerStatuses : status?.containerStatuses;
  return list?.find((it) => it.name === probe.container);
}

type ContainerState = NonNullable<NonNullable<Pod["status"]>["containerStatuses"]>[number];

interface ProbeTarget {
  readonly pod: Pod;
  readonly container: Container;
  readonly spec: Probe;
  readonly ip: string;
}

function targetOf(turn: KubeletTurn, probe: ProbeWorker): ProbeTarget | undefined {
  const pod = get(turn.state.workers, probe.uid)?.pod;
  const container = [...(pod?.spec.initContainers ?? []), ...(pod?.spec.containers ?? [])].find(
    (it) => it.name === probe.container,
  );
  const spec = container === undefined ? undefined : probeOf(container, probe.type);
  if (pod === undefined || container === undefined || spec === undefined) return undefined;
  const ip = get(turn.state.statuses, probe.uid)?.status.podIP ?? "";
  return { pod, container, spec, ip };
}

/**
 * Schedules the next tick that can change a result or record an Event, if there is one. The ticks before it are only
 * counted.
 */
function scheduleTick(turn: KubeletTurn, probe: ProbeWorker, from: Millis): void {
  const at = nextTick(turn, probe, from);
  if (at !== undefined)
    turn.effects.push({ kind: "wake", key: `probe ${keyOf(probe.uid, probe.container, probe.type)}`, at });
}

function nextTick(turn: KubeletTurn, probe: ProbeWorker, from: Millis): Millis | undefined {
  const target = targetOf(turn, probe);
  const status = statusOf(turn, probe);
  const id = idOf(status);
  if (target === undefined || status === undefined || id === "" || probe.isStopped || probe.running !== undefined)
    return undefined;
  const period = periodOf(target.spec);
  if (id !== probe.containerId || needsTick(turn, probe, status)) return tickFrom(probe, from, period);
  const { observed } = probe;
  if (probe.isOnHold || !isDue(probe, status) || observed === undefined) return undefined;
  const outcome = evaluateProbe(target.spec, target.container, target.ip, observed);
  const isNeeded = ("isMomentary" in observed && observed.isMomentary) || isCaptured(turn, probe);
  if (!isNeeded && isSteady(turn, probe, outcome)) return undefined;
  const next = tickFrom(probe, Math.max(from, delayEnd(target.spec, status, turn.state.epochMillis)), period);
  return isNeeded ? next : next + period * skippableTicks(turn, probe, { outcome, spec: target.spec });
}

/** Until then, every probe that uses the network takes its step, so that a packet capture sees it. */
export function showProbes(turn: KubeletTurn, until: Millis): void {
  turn.state = { ...turn.state, capturedUntil: Math.max(until, turn.state.capturedUntil ?? 0) };
  for (const probe of values(turn.state.probes))
    if (isCaptured(turn, probe)) scheduleTick(turn, probe, Math.max(turn.now, probe.countedUntil));
}

function isCaptured({ state: { capturedUntil = 0 }, now }: KubeletTurn, { observed }: ProbeWorker): boolean {
  return now < capturedUntil && observed?.kind === "answered";
}

function reportProbe(turn: KubeletTurn, { observed, watch = 0 }: ProbeWorker, target: ProbeTarget): void {
  const check = checkFor(turn, target);
  if (check.kind !== "exchange" || observed?.kind !== "answered") return;
  const message: ProbeSent = {
    kind: "probe-sent",
    ip: hostOf(target.spec, target.ip),
    number: watch,
    timeLimitMillis: timeoutOf(target.spec),
    exchange: check.exchange,
    answer: observed.answer,
  };
  turn.effects.push({ kind: "send", to: turn.state.settings.runtime, message });
}

function checkFor({ state }: KubeletTurn, { spec, container, ip }: ProbeTarget): ProbeAction {
  return checkOf(spec, container, { podIp: ip, kubeletVersion: kubeletVersionOf(state) });
}

function idOf(status: ContainerState | undefined): string {
  return status?.containerID?.slice("containerd://".length) ?? "";
}

/**
 * How many of the coming ticks need not be run: with heartbeats "when-noticed" failures that repeat the last one only count towards the
 * threshold, and their Events, which would only raise a count, are not written.
 */
function skippableTicks(
  turn: KubeletTurn,
  probe: ProbeWorker,
  { outcome, spec }: { readonly outcome: ProbeOutcome; readonly spec: Probe },
): number {
  if (
    turn.state.settings.heartbeats === "every" ||
    outcome.result !== "failure" ||
    outcome.millis > periodOf(spec) ||
    probe.lastResult !== "failure" ||
    probe.resultRun === 0
  )
    return 0;
  return Math.max(0, (spec.failureThreshold ?? PROBE_DEFAULTS.failureThreshold) - probe.resultRun - 1);
}

/** A container that does not run fails its probes at the next tick, without being probed. */
function needsTick(turn: KubeletTurn, probe: ProbeWorker, status: ContainerState): boolean {
  if (status.state?.running !== undefined) return false;
  return get(turn.state.results, `${probe.type} ${probe.containerId}`) !== "failure";
}

/** Startup probes run until the container has started, the others only after. */
function isDue(probe: ProbeWorker, status: ContainerState): boolean {
  return status.state?.running !== undefined && (status.started === true) !== (probe.type === "startup");
}

/** Whether repeating this outcome would have no visible effect. */
function isSteady(turn: KubeletTurn, probe: ProbeWorker, outcome: ProbeOutcome): boolean {
  const current = get(turn.state.results, `${probe.type} ${probe.containerId}`);
  if (outcome.result === "success")
    return (
      current === "success" &&
      probe.lastResult === "success" &&
      (outcome.isWarning !== true || probe.hasWarned === true)
    );
  // After ten similar Events, the recorder only counts them. Source: client-go events_cache.go
  // defaultAggregateMaxEvents.
  if (outcome.result === "errored") return turn.state.settings.heartbeats !== "every" && probe.executions >= 10;
  // Repeated readiness failures only raise an Event's count, so they run only with heartbeats "every".
  const isQuiet = turn.state.settings.heartbeats !== "every" && probe.type === "readiness";
  return (
    isQuiet &&
    outcome.result === "failure" &&
    current === "failure" &&
    probe.lastResult === "failure" &&
    probe.resultRun > 0
  );
}

/** A tick of a probe's ticker, or the end of a probe that took time. */
export function wakeProbe(turn: KubeletTurn, key: string): void {
  const probe = get(turn.state.probes, key);
  if (probe === undefined) return;
  if (probe.running !== undefined && probe.running.until <= turn.now) {
    const target = targetOf(turn, probe);
    const outcome =
      target === undefined || probe.observed === undefined
        ? undefined
        : evaluateProbe(target.spec, target.container, target.ip, probe.observed);
    const { since } = probe.running;
    // The ticks that passed meanwhile made no probes. If there was one, the next probe begins now.
    applyOutcome(turn, { ...probe, running: undefined, countedUntil: turn.now }, { outcome, since });
    return;
  }
  doProbe(turn, countSkippedTicks(turn, probe), turn.now);
}

/** Brings the access lines of a Pod's probes up to date, and returns the time of its next HTTP probe. */
export function logProbes(turn: KubeletTurn, uid: string): Millis | undefined {
  if (turn.state.settings.omitsProbeLogs === true) return undefined;
  const ticks = workersOf(turn, uid).flatMap((probe) => {
    logSkippedTicks(turn, probe);
    const spec = targetOf(turn, probe)?.spec;
    return spec?.httpGet === undefined ? [] : [tickFrom(probe, turn.now, periodOf(spec))];
  });
  return ticks.length === 0 ? undefined : Math.min(...ticks);
}

/** A probe's first tick is never skipped, so earlier ones were waiting for the startup probe. */
function logSkippedTicks(turn: KubeletTurn, probe: ProbeWorker): void {
  const { observed, lastResult, isOnHold, countedUntil } = probe;
  if (observed === undefined || !("logged" in observed) || lastResult === undefined || isOnHold) return;
  const spec = targetOf(turn, probe)?.spec;
  const status = statusOf(turn, probe);
  if (spec === undefined || status === undefined || !isDue(probe, status)) return;
  const period = periodOf(spec);
  const since = Math.max(countedUntil, delayEnd(spec, status, turn.state.epochMillis));
  logTicks(turn, probe, { first: tickFrom(probe, since, period), until: turn.now, period });
}

/** Counts the ticks since `countedUntil` as executed. */
function countSkippedTicks(turn: KubeletTurn, probe: ProbeWorker): ProbeWorker {
  if (probe.running !== undefined) return probe;
  logSkippedTicks(turn, probe);
  const target = targetOf(turn, probe);
  const status = statusOf(turn, probe);
  if (
    target === undefined ||
    status === undefined ||
    !isDue(probe, status) ||
    probe.isOnHold ||
    probe.observed === undefined
  )
    return { ...probe, countedUntil: turn.now };
  const since = Math.max(probe.countedUntil, delayEnd(target.spec, status, turn.state.epochMillis));
  const ticks = ticksBetween({ ...probe, countedUntil: since }, periodOf(target.spec), turn.now);
  if (ticks === 0) return { ...probe, countedUntil: turn.now };
  const outcome = evaluateProbe(target.spec, target.container, target.ip, probe.observed);
  const resultRun = outcome.result === probe.lastResult ? probe.resultRun + ticks : probe.resultRun;
  return { ...probe, executions: probe.executions + ticks, resultRun, countedUntil: turn.now };
}

/** One iteration of a probe worker's loop. Source: worker.go doProbe. */
function doProbe(turn: KubeletTurn, initial: ProbeWorker, at: Millis, isFresh = false): void {
  const status = statusOf(turn, initial);
  const target = targetOf(turn, initial);
  const id = idOf(status);
  if (status === undefined || target === undefined || id === "" || initial.isStopped) return storeProbe(turn, initial);
  if (status.state?.running && !status.started && followsStartup(initial, target)) return storeProbe(turn, initial);
  const probe =
    id === initial.containerId
      ? initial
      : switchContainer(turn, { ...initial, isArmed: isDue(initial, status) }, id, target);
  if (probe.isOnHold) storeProbe(turn, probe);
  else if (status.state?.running === undefined) failStoppedContainer(turn, probe, { status, subject: target });
  else probeRunningContainer(turn, probe, { status, subject: target, at, isFresh });
}

interface TickContext {
  readonly status: ContainerState;
  readonly subject: ProbeTarget;
  readonly at: Millis;
  readonly isFresh: boolean;
}

/** Probes a running container, once the initial delay has passed and this type of probe is due. */
function probeRunningContainer(
  turn: KubeletTurn,
  probe: ProbeWorker,
  { status, subject: target, at, isFresh }: TickContext,
): void {
  const isDelayed = at < delayEnd(target.spec, status, turn.state.epochMillis);
  const { observed } = probe;
  if (!isDue(probe, status) || isDelayed || observed === undefined) {
    storeProbe(turn, probe);
    if (isDelayed) scheduleTick(turn, probe, at + 1);
    return;
  }
  if ("isMomentary" in observed && observed.isMomentary && !isFresh) {
    watchCheck(turn, { ...probe, isArmed: true }, target);
    return;
  }
  if (isCaptured(turn, probe)) reportProbe(turn, probe, target);
  logTicks(turn, probe, { first: at, until: at + 1, period: periodOf(target.spec) });
  execute(turn, probe, { outcome: evaluateProbe(target.spec, target.container, target.ip, observed), since: at });
}

/** A container that does not run has failed its probe; one that will never run again needs no worker. */
function failStoppedContainer(
  turn: KubeletTurn,
  probe: ProbeWorker,
  context: { readonly status: ContainerState; readonly subject: ProbeTarget },
): void {
  const { status, subject: target } = context;
  storeProbe(turn, {
    ...probe,
    isStopped: status.state?.terminated !== undefined && !mayRestart(target.pod, target.container),
  });
  reportResult(turn, { ...probe, result: "failure" });
}

/** Applies the outcome after the probe's duration. */
function execute(
  turn: KubeletTurn,
  probe: ProbeWorker,
  { outcome, since }: { readonly outcome: ProbeOutcome; readonly since: Millis },
): void {
  const executed = { ...probe, executions: probe.executions + 1, countedUntil: since + 1 };
  if (outcome.millis === 0) return applyOutcome(turn, executed, { outcome, since });
  const until = since + outcome.millis;
  storeProbe(turn, { ...executed, running: { since, until } });
  turn.effects.push({ kind: "wake", key: `probe ${keyOf(probe.uid, probe.container, probe.type)}`, at: until });
}

/** Attaches the probe to a new container and discards the previous container's results. */
function switchContainer(turn: KubeletTurn, probe: ProbeWorker, id: string, target: ProbeTarget): ProbeWorker {
  if (probe.watch !== undefined) unwatch(turn, probe.watch);
  if (probe.containerId !== "")
    turn.state = { ...turn.state, results: remove(turn.state.results, `${probe.type} ${probe.containerId}`) };
  const fresh: ProbeWorker = { ...probe, containerId: id, isOnHold: false, watch: undefined, running: undefined };
  reportResult(turn, { ...fresh, result: passedBeforeRestart(turn, fresh) ? "success" : INITIAL_RESULTS[probe.type] });
  return watchCheck(turn, fresh, target);
}

/**
 * For a container that predates this kubelet process, trusts the status in the API, so that a kubelet restart changes
 * nothing. Source: KEP-4781.
 */
function passedBeforeRestart(turn: KubeletTurn, probe: ProbeWorker): boolean {
  const { state } = turn;
  const view = get(state.actual, probe.uid)?.containers.find((it) => it.id === probe.containerId);
  if (probe.type === "liveness" || view?.startedAt === undefined || view.startedAt >= state.startedAt) return false;
  const written = get(state.statuses, probe.uid)?.written;
  const reported = [...(written?.initContainerStatuses ?? []), ...(written?.containerStatuses ?? [])].find(
    (it) => it.containerID === `containerd://${probe.containerId}`,
  );
  return probe.type === "readiness" ? reported?.ready === true : reported?.started === true;
}

/** Subscribes to the check's result in the runtime. */
function watchCheck(turn: KubeletTurn, probe: ProbeWorker, target: ProbeTarget): ProbeWorker {
  if (probe.watch !== undefined) unwatch(turn, probe.watch);
  const id = turn.state.nextId;
  turn.state = { ...turn.state, nextId: id + 1 };
  const next: ProbeWorker = { ...probe, watch: id, observed: undefined };
  storeProbe(turn, next);
  const check = checkFor(turn, target);
  const isRun =
    check.kind === "exec" && probe.isArmed && (probe.observed !== undefined || !target.spec.initialDelaySeconds);
  const message = {
    kind: "watch",
    id,
    container: probe.containerId,
    ip: hostOf(target.spec, target.ip),
    check,
    ...(isRun ? { isRun } : {}),
    ...(followsStartup(probe, target) && { isPathTested: true }),
  };
  turn.effects.push({ kind: "send", to: turn.state.settings.runtime, message });
  return next;
}

/**
 * Whether it is a static Pod's readiness probe with the address of the startup probe. It is watched only once that has
 * passed, and relies on its test of the network path. Each further test would change the runtime's later random numbers,
 * and with them the tokens in stored answers.
 */
function followsStartup({ type }: ProbeWorker, { pod, container, spec: { httpGet } }: ProbeTarget): boolean {
  const startup = type === "readiness" && isStaticPod(pod) ? container.startupProbe?.httpGet : undefined;
  return startup !== undefined && startup.port === httpGet?.port && startup.host === httpGet.host;
}

/** Handles a new result from a watched check. */
export function receiveCheck(turn: KubeletTurn, id: number, result: ProbeActionResult): void {
  const probe = values(turn.state.probes).find((it) => it.watch === id);
  if (probe === undefined) return;
  const isFirst = probe.observed === undefined;
  const next = { ...countSkippedTicks(turn, probe), observed: result };
  storeProbe(turn, next);
  if (probe.running !== undefined) return;
  if (isFirst && probe.isArmed) doProbe(turn, next, turn.now, true);
  else scheduleTick(turn, next, isFirst ? turn.now + 1 : turn.now);
}

interface FinishedProbe {
  readonly outcome: ProbeOutcome | undefined;
  readonly since: Millis;
}

const TITLES = { liveness: "Liveness", readiness: "Readiness", startup: "Startup" } as const;

/** Counts an outcome against the probe's thresholds, and reports the result once one is reached. */
function applyOutcome(turn: KubeletTurn, probe: ProbeWorker, { outcome, since }: FinishedProbe): void {
  const target = targetOf(turn, probe);
  if (target === undefined || outcome === undefined) return storeProbe(turn, probe);
  const { pod, spec } = target;
  if (outcome.result === "errored") {
    const message = `${TITLES[probe.type]} probe errored and resulted in unknown state: ${outcome.output}${execProblem(turn, outcome)}`;
    storeProbe(turn, probe);
    recordContainerEvent(turn, pod, probe.container, { type: "Warning", reason: "Unhealthy", message });
    return scheduleTick(turn, probe, since + 1);
  }
  const { result } = outcome;
  const hasWarned = outcome.isWarning === true;
  if (result === "failure" || hasWarned) {
    const [reason, verb] = hasWarned ? ["ProbeWarning", "warning"] : ["Unhealthy", "failed"];
    const message = `${TITLES[probe.type]} probe ${verb}: ${outcome.output}`;
    recordContainerEvent(turn, pod, probe.container, { type: "Warning", reason, message });
  }
  const resultRun = probe.lastResult === result ? probe.resultRun + 1 : 1;
  const { failureThreshold, successThreshold } = { ...PROBE_DEFAULTS, ...spec };
  const isDecided = resultRun >= (result === "failure" ? failureThreshold : successThreshold);
  const isFatal = isDecided && result === "failure" && probe.type !== "readiness";
  const next: ProbeWorker = {
    ...probe,
    lastResult: result,
    hasWarned,
    resultRun: isFatal ? 0 : resultRun,
    isOnHold: isFatal,
  };
  storeProbe(turn, next);
  if (isDecided) reportResult(turn, { ...next, result });
  scheduleTick(turn, get(turn.state.probes, keyOf(probe.uid, probe.container, probe.type)) ?? next, since + 1);
}
