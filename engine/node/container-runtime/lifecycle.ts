// Advances, signals and stops a container's processes.
import { withOomKill } from "./oom-kills.ts";
import { cgroupVersionOf } from "../os/system/machine-boot.ts";
import type { Effect, Millis, Moment, Outcome } from "../../foundations/kernel/process.ts";
import { get, remove, set } from "../../foundations/kernel/sorted-map.ts";
import { advance, nextAt, signal } from "../os/processes/advance.ts";
import type { ContainerView, CriReply, ToWatch } from "./cri.ts";
import { applySignals, inContainer, terminationMessageOf, enableTracing, visitContainer } from "./run.ts";
import { forwardSignals, type SignalMessage, routeSignals } from "../os/processes/process-table.ts";
import {
  type ExecCommand,
  type Container,
  containersIn,
  type RuntimeState,
  type Sandbox,
  sandboxOf,
  withContainer,
  withLog,
} from "../state.ts";
import { signalNamed } from "../../foundations/posix/signals.ts";
import { type TaskContext, exited, type Task, withContext } from "../os/processes/task.ts";
import { commandOutputOf, flushCommandOutput, adoptOrphansAndOutput, feedTypedInput } from "./exec-streams.ts";
import { withCommandGap, withMainGap } from "./gaps.ts";

/** How long it takes until an exit is known: the shim tells containerd. Source: test/parity/data/kubelet/05: an `exit 1` is seen as running first. */
export const EXIT_NOTICE_MILLIS: Millis = 20;

export function reply(to: string, id: number, answer: CriReply): Effect {
  return { kind: "send", to, message: { kind: "cri-reply", id, reply: answer } };
}

export function containerChangedEffect(state: RuntimeState, container: ContainerView): Effect {
  return { kind: "send", to: state.settings.kubelet, message: { kind: "container-changed", container } };
}

/** Delivers terminal input to PID 1, or to an exec command. */
export function receiveTyped(
  state: RuntimeState,
  { id, container: containerId, text, isEnd }: Extract<ToWatch, { readonly kind: "typed" }>,
  moment: Moment,
): Outcome<RuntimeState> {
  const container = get(state.containers, containerId);
  if (container?.main === undefined) return { state, effects: [] };
  const typed = { text, isEnd };
  if (id !== undefined) {
    const commands = container.commands.map((execCommand) =>
      execCommand.call === id ? { ...execCommand, typed } : execCommand,
    );
    return advanceContainer(state, { ...container, commands }, moment);
  }
  const { main } = container;
  const result = visitContainer(state, container, moment.now, (context) => {
    return applySignals(
      advance(feedTypedInput({ task: main, typed }, context), context),
      context,
      isInit(state, container),
    );
  });
  return settleContainer(result.state, withLog({ ...result.container, main: result.task }, result.context.log), moment);
}

/** The shell of an attached session has exited, and it was the container's main process. */
export function endAttachedSession(
  state: RuntimeState,
  container: Container,
  { id, code }: { readonly id: number; readonly code: number },
  moment: Moment,
): Outcome<RuntimeState> {
  const settled = settleContainer(state, { ...container, main: exited(1, code & 255) }, moment);
  return {
    ...settled,
    effects: [commandReply({ call: id, caller: moment.from }, exited(0, 0), []), ...settled.effects],
  };
}

/** Advances the container's processes to the current time. */
export function advanceContainer(state: RuntimeState, container: Container, moment: Moment): Outcome<RuntimeState> {
  const { now } = moment;
  if (killsGroups(state) && isOutOfMemory(container, now))
    return settleContainer(withOomKill(state, container, now), { ...container, main: exited(1, 137, true) }, moment);
  let current = { state, container };
  const effects: Effect[] = [];
  const sent: TaskContext["sent"][number][] = [];
  for (const { call } of container.commands) {
    const command = current.container.commands.find((execCommand) => execCommand.call === call);
    if (command === undefined) continue;
    const advanced = advanceCommand(current.state, current.container, command, now);
    current = advanced;
    effects.push(...advanced.effects);
    sent.push(...advanced.sent);
  }
  if (current.container.main === undefined) return { state: withContainer(current.state, current.container), effects };
  const isKilled = container.stopping !== undefined && container.stopping.killAt <= now;
  let commands: Container["commands"] | undefined;
  const result = inContainer(current.state, current.container, now, (context) => {
    const main = current.container.main ?? { kind: "exited", pid: 1, code: 0, wasOomKilled: false };
    const advanced = isKilled ? signal(main, "KILL", context, true) : advance(main, context);
    const signals = routeSignals(current.state, current.container, [...context.sent, ...sent]);
    context.sent.splice(0, context.sent.length, ...signals.own);
    effects.push(...forwardSignals(signals.foreign, moment.self));
    if (signals.own.length > 0) commands = signalCommands(current.container.commands, context);
    return applySignals(advanced, context, isInit(current.state, current.container));
  });
  const next = withLog(
    { ...result.container, commands: commands ?? result.container.commands, main: result.task },
    result.context.log,
  );
  const settled = settleContainer(result.state, withMainGap(next, result.context), moment);
  return { state: settled.state, effects: [...effects, ...settled.effects] };
}

/** With cgroup v2 the kubelet sets memory.oom.group, so the kernel kills every process of the container. */
function killsGroups(state: RuntimeState): boolean {
  return cgroupVersionOf(state) === 2;
}

function isOutOfMemory({ main, commands }: Container, now: Millis): boolean {
  const isDue = (task: Task | undefined): boolean => {
    if (task?.kind === "shell") return [task.child, ...task.background].some(isDue);
    const hasPassed = (at: Millis | undefined): boolean => at !== undefined && at <= now;
    if (task?.kind === "hog") return hasPassed(task.killedAt);
    return task?.kind === "server" && hasPassed(task.oomKillDueAt);
  };
  return isDue(main) || commands.some(({ task }) => isDue(task));
}

export function isInit(state: RuntimeState, container: Container): boolean {
  return sandboxOf(state, container)?.config.isProcessNamespaceShared !== true;
}

function advanceCommand(
  state: RuntimeState,
  container: Container,
  running: ExecCommand,
  now: Millis,
): {
  readonly state: RuntimeState;
  readonly container: Container;
  readonly effects: readonly Effect[];
  readonly sent: TaskContext["sent"];
} {
  const overrides = running.typing === "terminal" ? { typing: running.typing } : {};
  const runIn = (running.isLeft ?? running.isHook) === true ? inContainer : visitContainer;
  const result = runIn(state, container, now, (context) =>
    withContext(running.isLeft === true ? context : enableTracing(context), overrides, (inner) =>
      advance(feedTypedInput(running, inner), inner),
    ),
  );
  const command = withCommandGap(running, result.context);
  const { sent } = result.context;
  const changed = adoptOrphansAndOutput(result.container, command, result.task, result.context);
  const log = command.isLeft === true ? [] : [...command.log, ...result.context.log];
  const isTimedOut = command.until !== undefined && command.until <= now;
  const others = changed.commands.filter((other) => other.call !== command.call);
  if (result.task.kind !== "exited" && !isTimedOut) {
    const flushed = flushCommandOutput({ ...command, task: result.task, log, typed: undefined });
    const container = { ...changed, commands: [...others, flushed.command] };
    return { ...result, container, effects: flushed.effects, sent };
  }
  const effects = command.isLeft === true ? [] : [commandReply(command, result.task, log)];
  const abandoned = { ...command, task: result.task, log, until: undefined, isLeft: true };
  const commands = result.task.kind === "exited" ? others : [...others, abandoned];
  return { ...result, container: { ...changed, commands }, effects, sent };
}

/** The commands of `exec` after the signals that are not for PID 1. */
function signalCommands(commands: readonly ExecCommand[], context: TaskContext): readonly ExecCommand[] {
  const sent = context.sent.filter(({ pid }) => pid !== 1);
  if (sent.length === 0) return commands;
  return commands.map((execCommand) => ({
    ...execCommand,
    task: withContext(context, { sent }, (inner) => applySignals(execCommand.task, inner, false)),
  }));
}

/** Delivers the signals that an exec command has sent to other processes. */
export function deliverSignals(
  state: RuntimeState,
  container: Container,
  sent: TaskContext["sent"],
  moment: Moment,
): Outcome<RuntimeState> {
  const { main } = container;
  const signals = routeSignals(state, container, sent);
  const forwarded = forwardSignals(signals.foreign, moment.self);
  if (signals.own.length === 0 || main === undefined)
    return { state: withContainer(state, container), effects: forwarded };
  let { commands } = container;
  const result = inContainer(state, container, moment.now, (context) => {
    context.sent.push(...signals.own);
    commands = signalCommands(commands, context);
    return applySignals(main, context, isInit(state, container));
  });
  const settled = settleContainer(
    result.state,
    withLog({ ...result.container, commands, main: result.task }, result.context.log),
    moment,
  );
  return { state: settled.state, effects: [...forwarded, ...settled.effects] };
}

/**
 * Delivers a signal from a container that shares the PID namespace, or from the node. From the node, PID 1 receives
 * only KILL and the signals that it handles. Source: pid_namespaces(7).
 */
export function receiveSignal(state: RuntimeState, request: SignalMessage, moment: Moment): Outcome<RuntimeState> {
  const container = get(state.containers, request.container);
  if (container !== undefined && request.isForPause === true) return signalPause(state, container, request, moment);
  if (container?.main === undefined) return { state, effects: [] };
  const { main } = container;
  const result = inContainer(state, container, moment.now, (context) => {
    context.sent.push({ pid: request.pid, signal: request.signal, delivery: request.delivery });
    return applySignals(main, context, request.isFromNode === true && isInit(state, container));
  });
  return settleContainer(result.state, withLog({ ...result.container, main: result.task }, result.context.log), moment);
}

/**
 * pause exits on INT and TERM, or on KILL from the node, and the kernel then kills the rest of its PID namespace.
 * Source: pause.c, pid_namespaces(7).
 */
function signalPause(
  start: RuntimeState,
  sender: Container,
  request: SignalMessage,
  moment: Moment,
): Outcome<RuntimeState> {
  const sandbox = sandboxOf(start, sender);
  const fatal = request.isFromNode === true ? ["INT", "TERM", "KILL"] : ["INT", "TERM"];
  if (sandbox?.view.state !== "ready" || !fatal.includes(request.signal)) return { state: start, effects: [] };
  let outcome = loseSandbox(start, sandbox);
  if (isInit(start, sender) || sandbox.config.isHostPid === true) return outcome;
  for (const container of containersIn(start, sandbox).filter(({ main }) => main !== undefined)) {
    const { state, effects } = settleContainer(outcome.state, { ...container, main: exited(1, 137) }, moment);
    outcome = { state, effects: [...outcome.effects, ...effects] };
  }
  return outcome;
}

/** Records that a sandbox's pause process has ended, and tells the kubelet. */
export function loseSandbox(state: RuntimeState, sandbox: Sandbox): Outcome<RuntimeState> {
  const view = { ...sandbox.view, state: "notready" as const };
  return {
    state: { ...state, sandboxes: set(state.sandboxes, view.id, { ...sandbox, view }) },
    effects: [{ kind: "send", to: state.settings.kubelet, message: { kind: "sandbox-changed", sandbox: view } }],
  };
}

export function commandReply(
  command: Pick<ExecCommand, "call" | "caller" | "typing" | "gap" | "isHook">,
  task: Task,
  log: ExecCommand["log"],
): Effect {
  const isAssumed = command.isHook === true && command.gap !== undefined;
  if (task.kind !== "exited" && !isAssumed)
    return reply(command.caller, command.call, {
      kind: "error",
      reason: "DeadlineExceeded",
      message: "context deadline exceeded",
    });
  return reply(command.caller, command.call, {
    kind: "executed",
    exitCode: task.kind === "exited" ? task.code : 0,
    ...commandOutputOf({ ...command, log }),
    ...(command.gap === undefined ? {} : { gap: command.gap }),
  });
}

/** Records an exit when PID 1 is gone, else asks for the next wake. */
export function settleContainer(state: RuntimeState, container: Container, moment: Moment): Outcome<RuntimeState> {
  const { main } = container;
  if (main?.kind !== "exited")
    return { state: withContainer(state, container), effects: wakeFor(container, moment.now) };
  const { now } = moment;
  const isOomKilled = container.hadOomKill || main.wasOomKilled;
  const exitReason = main.code === 0 ? "Completed" : "Error";
  const view: ContainerView = {
    ...container.view,
    state: "exited",
    finishedAt: now,
    exitCode: main.code,
    reason: isOomKilled ? "OOMKilled" : exitReason,
    message: terminationMessageOf(state, container, main.code),
  };
  const effects: Effect[] = [
    {
      kind: "note",
      note: { reason: "ContainerExited", facts: { container: view.name, id: view.id, exitCode: view.exitCode } },
    },
    { kind: "cancel", key: `task ${view.id}` },
    { ...containerChangedEffect(state, view), delayMillis: EXIT_NOTICE_MILLIS } as Effect,
  ];
  const hasCut = container.commands.some(({ isLeft, call, gap }) => isLeft === true && call >= 0 && gap === undefined)
    ? { hasCutCommand: true }
    : {};
  for (const call of container.stopping?.calls ?? []) {
    effects.push({
      ...reply(state.settings.kubelet, call, { kind: "container", container: view, ...hasCut }),
      delayMillis: EXIT_NOTICE_MILLIS,
    } as Effect);
  }
  for (const command of container.commands.filter((execCommand) => execCommand.isLeft !== true))
    effects.push(commandReply(command, { kind: "exited", pid: 0, code: 137, wasOomKilled: false }, command.log));
  const ended: Container = { ...container, view, main: undefined, commands: [], stopping: undefined };
  return { state: unobserveDependencies(withContainer(state, ended), view.id, effects), effects };
}

function unobserveDependencies(state: RuntimeState, id: string, effects: Effect[]): RuntimeState {
  let { links } = state;
  for (let linkId = state.nextLink - 1; linkId > 0; linkId--) {
    const found = get(state.links, linkId);
    if (found?.container !== id) continue;
    links = remove(links, linkId);
    const host = found.name.split(":")[0]?.split(".")[0];
    effects.push({ kind: "send", to: `${state.settings.outside}/${host}`, message: { kind: "unobserve", id: linkId } });
  }
  return links === state.links ? state : { ...state, links };
}

/** Schedules the container's single wake, for the next event of any of its processes or for its KILL. */
export function wakeFor(container: Container, now: Millis): readonly Effect[] {
  let earliest = container.stopping?.killAt;
  const consider = (at: Millis | undefined): void => {
    if (at !== undefined && (earliest === undefined || at < earliest)) earliest = at;
  };
  if (container.main?.kind === "exited") consider(now + EXIT_NOTICE_MILLIS);
  else if (container.main !== undefined) consider(nextAt(container.main, now));
  for (const command of container.commands) {
    consider(command.task.kind === "exited" ? now : nextAt(command.task, now));
    consider(command.until);
  }
  return earliest === undefined ? [] : [{ kind: "wake", key: `task ${container.view.id}`, at: earliest }];
}

/** Begins to stop a container: its stop signal now, KILL when the grace is over. */
export function beginStop(
  state: RuntimeState,
  container: Container,
  stop: { readonly call: number; readonly graceMillis: Millis },
  moment: Moment,
): Outcome<RuntimeState> {
  if (container.main === undefined)
    return { state, effects: [reply(moment.from, stop.call, { kind: "container", container: container.view })] };
  const calls = [...(container.stopping?.calls ?? []), stop.call];
  // containerd does not cut short a stop that is under way: test/parity/data/kubelet/39.
  const killAt = container.stopping?.killAt ?? moment.now + stop.graceMillis;
  const stopping = { ...container, stopping: { killAt, calls } };
  if (container.stopping !== undefined) return { state: withContainer(state, stopping), effects: [] };
  const name = stop.graceMillis <= 0 ? "KILL" : signalNamed(container.config.stopSignal ?? container.image.stopSignal);
  const result = inContainer(state, stopping, moment.now, (context) =>
    signal(
      container.main ?? { kind: "exited", pid: 1, code: 0, wasOomKilled: false },
      name,
      context,
      isInit(state, container),
    ),
  );
  const note: Effect = {
    kind: "note",
    note: { reason: "SignalSent", facts: { container: container.view.name, signal: name } },
  };
  const settled = settleContainer(
    result.state,
    withLog({ ...result.container, main: result.task }, result.context.log),
    moment,
  );
  return { state: settled.state, effects: [note, ...settled.effects] };
}
