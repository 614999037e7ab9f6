import { formatIpv4 } from "../network/address.ts";
import { podCidrOf } from "./traffic/pod-network.ts";
import { withDisk } from "./files/disk-of.ts";
import { type Container, type RuntimeState, sandboxOf, type Watch, withContainer, withLog } from "./state.ts";
import type { Effect, Millis, Outcome } from "../kernel/process.ts";
import { forChanged, forEach, get, set } from "../kernel/sorted-map.ts";
import { nextAt } from "./processes/advance.ts";
import { answerAt, answerOfPod, relayed, sentBy } from "./traffic/answer-at.ts";
import type { Check, CheckResult } from "./cri.ts";
import { execProblem } from "./containers/lifecycle.ts";
import { textOf } from "./containers/log-text.ts";
import { relinked } from "./traffic/dependencies.ts";
import { answerOn, controlPaths, pathTester, probeBlockage } from "./traffic/paths.ts";
import { isAsked } from "./questions.ts";
import { contextFor } from "./containers/run.ts";
import type { Context, Task } from "./processes/task.ts";

/** How long a probe waits for a reverse proxy to hear from its backend. */
const PROXY_PROBE_MILLIS: Millis = 5000;

/** What a check gives now. It holds until something in the pod changes, unless it is momentary. */
export function resultOf(state: RuntimeState, watch: Omit<Watch, "id" | "last">, now: Millis): CheckResult {
  const container = get(state.containers, watch.container);
  const { check } = watch;
  if (check.kind === "exchange") {
    const pod = { ip: watch.ip, sandbox: container && sandboxOf(state, container) };
    const client = probeSource(state, watch.ip);
    const answer = watch.blocked ?? answerOfPod(state, pod, sentBy(client, check.exchange), now);
    if (!("isRelayed" in answer)) return { kind: "answered", answer };
    const request = { ip: watch.ip, exchange: check.exchange, client, number: 0, now };
    return {
      kind: "answered",
      answer: relayed(state, { ...request, patienceMillis: PROXY_PROBE_MILLIS }),
      isMomentary: true,
    };
  }
  if (container?.main === undefined) return { kind: "gone" };
  return rehearse(state, container, check, now).result;
}

/** The kubelet reaches a Pod from the address of the node's bridge, if the Pod is behind one. */
function probeSource({ settings }: RuntimeState, ip: string): string {
  const isDirect = ip === settings.node.ip || settings.network?.underlay === "vpc";
  return isDirect ? settings.node.ip : formatIpv4(podCidrOf(settings).first + 1);
}

/** The runtime after an exec probe has really run. */
export function afterProbe(
  state: RuntimeState,
  { container: id, check }: Pick<Watch, "container" | "check">,
  now: Millis,
): RuntimeState {
  const container = get(state.containers, id);
  if (container?.main === undefined || check.kind !== "exec") return state;
  const { disk, log } = rehearse(state, container, check, now).context;
  const logged = withLog(
    { ...container, root: disk.root },
    log.filter(({ isMain }) => isMain === true),
  );
  return withContainer(withDisk(state, container, disk), logged);
}

interface Rehearsal {
  readonly result: CheckResult;
  readonly context: Context;
}

/** How many waits a rehearsed command may have. */
const REHEARSAL_STEPS_MAX = 100;

/** Runs a command to its end without keeping what it does: its result, and how long it would take. */
function rehearse(
  state: RuntimeState,
  container: Container,
  check: Extract<Check, { readonly kind: "exec" }>,
  now: Millis,
): Rehearsal {
  const context = contextFor(state, container, now);
  const { root, volumes, node } = context.disk;
  const launched = context.tools.launch(check.command, context.nextPid, context);
  if ("problem" in launched)
    return { result: { kind: "unstartable", problem: execProblem(check.command[0] ?? "", launched) }, context };
  const ran = rehearsed(launched, context, check.timeoutMillis);
  const { disk, log } = ran.context;
  const hasWritten =
    disk.root !== root || disk.volumes !== volumes || disk.node !== node || log.some(({ isMain }) => isMain === true);
  return hasWritten && ran.result.kind === "executed"
    ? { ...ran, result: { ...ran.result, hasWritten, isMomentary: true } }
    : ran;
}

function rehearsed(launched: Task, context: Context, timeoutMillis: Millis): Rehearsal {
  const start = context.now;
  let task = launched;
  let current = context;
  for (let steps = 0; steps < REHEARSAL_STEPS_MAX && task.kind !== "exited"; steps++) {
    const at = nextAt(task, current.now);
    if (at === undefined || at - start >= timeoutMillis)
      return { result: { kind: "timed-out", isMomentary: dependsOnMoment(current) }, context: current };
    current = { ...current, now: at };
    task = current.tools.advance(task, current);
  }
  const output = textOf(current.log.filter(({ isMain }) => isMain === undefined));
  const exitCode = task.kind === "exited" ? task.code : 1;
  const durationMillis = current.now - start;
  return {
    result: { kind: "executed", exitCode, output, durationMillis, isMomentary: dependsOnMoment(current) },
    context: current,
  };
}

/** The runtime does not learn when the result of a command changes that reads the clock or uses the network. */
function dependsOnMoment({ hasReadClock, networks }: Context): boolean {
  return hasReadClock || networks?.isUsed === true || networks?.networks !== undefined;
}

/** Tells watchers and observers what has changed for them. */
export function refreshed(
  before: RuntimeState,
  state: RuntimeState,
  now: Millis,
): { readonly state: RuntimeState; readonly effects: readonly Effect[] } {
  const isSame =
    before.containers === state.containers &&
    before.sandboxes === state.sandboxes &&
    before.hostVolumes === state.hostVolumes;
  if (isSame || (state.watches === null && state.observers === null)) return { state, effects: [] };
  return refresh(state, now, touchedBy(before, state));
}

/** Tests the node's standing paths again, and tells their users what has changed. */
export function reviewed(state: RuntimeState, now: Millis): Outcome<RuntimeState> {
  const test = pathTester(state, now);
  const effects = [...controlPaths(state, test)];
  let { watches, observers } = state;
  forEach(state.watches, (watch, id) => {
    watches = set(watches, id, { ...watch, blocked: probeBlockage(state, watch, test) });
  });
  forEach(state.observers, (observer, key) => {
    const blockage = test({ ...observer, port: observer.exchange.port });
    if (observer.blocked === undefined) for (const note of blockage?.notes ?? []) effects.push({ kind: "note", note });
    observers = set(observers, key, { ...observer, blocked: answerOn(blockage) });
  });
  const told = refresh(relinked({ ...state, watches, observers }, test), now, () => true);
  return { state: told.state, effects: [...effects, ...told.effects] };
}

function refresh(state: RuntimeState, now: Millis, isTouched: ReturnType<typeof touchedBy>): Outcome<RuntimeState> {
  const effects: Effect[] = [];
  let { watches, observers } = state;
  forEach(state.watches, (watch, id) => {
    if (isMomentary(watch.last) || !isTouched(watch)) return;
    const result = withoutQuestions(() => resultOf(state, watch, now)) ?? momentary(watch.last);
    if (result === undefined) return;
    if (isSameResult(result, watch.last)) return;
    watches = set(watches, id, { ...watch, last: result });
    effects.push({ kind: "send", to: state.settings.kubelet, message: { kind: "checked", id, result } });
  });
  forEach(state.observers, (observer, key) => {
    if (!isTouched(observer)) return;
    const answer = observer.blocked ?? answerAt(state, observer.ip, sentBy(observer.source, observer.exchange), now);
    const text = JSON.stringify(answer);
    if (text === observer.last) return;
    observers = set(observers, key, { ...observer, last: text });
    effects.push({
      kind: "send",
      to: observer.client,
      message: { kind: "observed", id: observer.id, answer },
    });
  });
  return { state: { ...state, watches, observers }, effects };
}

function momentary(result: CheckResult | undefined): CheckResult | undefined {
  return result !== undefined && ("isMomentary" in result || result.kind === "answered")
    ? { ...result, isMomentary: true }
    : undefined;
}

/** Whether a result holds for its moment only: whoever watches asks again at each of its ticks, and need not be told in between. */
function isMomentary(result: CheckResult | undefined): boolean {
  return result !== undefined && "isMomentary" in result && result.isMomentary;
}

/** A check that asks the world is momentary: whoever watches it asks again in time. */
function withoutQuestions(look: () => CheckResult): CheckResult | undefined {
  try {
    return look();
  } catch (problem) {
    if (isAsked(problem)) return undefined;
    throw problem;
  }
}

/**
 * Whether a step may have changed what a check gives, or an exchange: a command sees its own container and its pod's volumes, a request all that has the pod's
 * address, and both see folders of the node.
 */
function touchedBy(
  before: RuntimeState,
  state: RuntimeState,
): (seen: { readonly container?: string; readonly ip: string; readonly check?: Check }) => boolean {
  if (before.hostVolumes !== state.hostVolumes) return () => true;
  const places = new Set<string>();
  const addresses = new Set<string | undefined>();
  const touch = (sandbox: string): void => {
    for (const { sandboxes } of [before, state]) addresses.add(get(sandboxes, sandbox)?.view.ip);
  };
  forChanged(before.sandboxes, state.sandboxes, (id) => {
    places.add(id);
    touch(id);
  });
  forChanged(before.containers, state.containers, (id) => {
    places.add(id);
    touch((get(state.containers, id) ?? get(before.containers, id))?.view.sandbox ?? "");
  });
  return ({ container = "", ip, check }) =>
    check?.kind === "exec"
      ? places.has(container) || places.has(get(state.containers, container)?.view.sandbox ?? "")
      : addresses.has(ip);
}

function isSameResult(one: CheckResult, other: CheckResult | undefined): boolean {
  return other !== undefined && JSON.stringify(one) === JSON.stringify(other);
}
