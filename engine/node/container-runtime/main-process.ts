// Starts a container's main process, or reports why it cannot start.
import { hasOnlyArguments, PLACEHOLDER } from "../applications/images/placeholder.ts";
import { keepOutputOnSuspension } from "../queries.ts";
import type { Effect, Moment, Outcome } from "../../foundations/kernel/process.ts";
import { set } from "../../foundations/kernel/sorted-map.ts";
import { TOOLS } from "../os/processes/advance.ts";
import type { ContainerView } from "./cri.ts";
import { applySignals, inContainer } from "./run.ts";
import { forwardSignals, routeSignals } from "../os/processes/process-table.ts";
import { serversIn } from "../os/connections/servers-in.ts";
import { emitProblem } from "../os/processes/output.ts";
import { startProblem } from "./start-problems.ts";
import { type Container, type RuntimeState, withContainer, withLog } from "../state.ts";
import type { LaunchProblem, TaskOperations } from "../os/processes/task.ts";
import { withMainGap } from "./gaps.ts";
import { launchWithPendingInput } from "../os/processes/pending-input.ts";
import { reply, containerChangedEffect, isInit, wakeFor } from "./lifecycle.ts";

/** The command line of PID 1. Source: Kubernetes docs, define-command-argument-container. */
export function commandLineOf(container: Container): readonly string[] {
  const { command, args, placeholder } = container.config;
  if (placeholder?.profile !== undefined || hasOnlyArguments(container.image, container.config)) return [PLACEHOLDER];
  if (command.length > 0) return [...command, ...args];
  return [...container.image.entrypoint, ...(args.length > 0 ? args : container.image.command)];
}

/** Starts PID 1, at the end of the time that StartContainer takes. */
export function startMainProcess(state: RuntimeState, container: Container, moment: Moment): Outcome<RuntimeState> {
  // slow-start.ts has answered the kubelet already, which may have stopped the container since.
  const { startedAt, state: phase } = container.view;
  const isReported = startedAt !== undefined;
  if (isReported && phase === "exited") return { state, effects: [] };
  const [call] = isReported ? [] : (container.stopping?.calls ?? []);
  // A replayed start must see its original state, or its programs would send different queries.
  const starting = isReported
    ? { ...container, log: [], logCount: 0, view: { ...container.view, startedAt: undefined } }
    : { ...container, stopping: undefined };
  const startFailure = startProblem(state, starting);
  if (startFailure !== undefined) return startError(state, starting, startFailure, { call, moment });
  let problem: LaunchProblem | undefined;
  let forwarded: readonly Effect[] = [];
  const start = (launch: TaskOperations["launch"]): ReturnType<typeof inContainer> =>
    inContainer(state, starting, moment.now, (context) => {
      if (typeof context.seccomp === "object")
        for (const notice of context.seccomp.notices) emitProblem(context, `workbook: not simulated: ${notice}\n`);
      const launched = keepOutputOnSuspension(context.log, () => launch(commandLineOf(starting), 1, context));
      if ("problem" in launched) {
        problem = launched;
        return { kind: "exited", pid: 1, code: launched.code, wasOomKilled: false };
      }
      const signals = routeSignals(state, { ...starting, main: launched }, context.sent);
      context.sent.splice(0, context.sent.length, ...signals.own);
      forwarded = forwardSignals(signals.foreign, moment.self);
      return applySignals(launched, context, isInit(state, starting));
    });
  const result = starting.config.hasInput === true ? launchWithPendingInput(start) : start(TOOLS.launch);
  if (problem !== undefined)
    return startError(state, starting, execProblem(commandLineOf(starting)[0] ?? "", problem), { call, moment });
  const view: ContainerView = { ...starting.view, state: "running", startedAt: startedAt ?? moment.now };
  const started = withMainGap(
    withLog({ ...result.container, view, main: result.task }, result.context.log),
    result.context,
  );
  const linked = observeDependencies(withContainer(result.state, started), started);
  const effects: Effect[] = [
    ...(call === undefined ? [] : [reply(state.settings.kubelet, call, { kind: "container", container: view })]),
    ...linked.effects,
    ...forwarded,
    ...(isReported ? [] : [startNote(view)]),
  ];
  return { state: linked.state, effects: [...effects, ...wakeFor(started, moment.now)] };
}

export function startNote({ name, id }: ContainerView): Effect {
  return { kind: "note", note: { reason: "ContainerStarted", facts: { container: name, id } } };
}

/** Source: test/parity/data/kubelet/08-bad-command; of a directory: runc 1.3.6. */
export function execProblem(word: string, { problem, isDirectory }: LaunchProblem): string {
  if (isDirectory === true) return `exec: "${word}": is a directory`;
  if (problem.startsWith("not simulated")) return `exec: "${word}": ${problem}`;
  if (problem === "Permission denied") return `exec: "${word}": permission denied`;
  if (word.includes("/")) return `exec: "${word}": stat ${word}: no such file or directory`;
  return `exec: "${word}": executable file not found in $PATH`;
}

function startError(
  state: RuntimeState,
  container: Container,
  problem: string,
  {
    call,
    moment,
  }: {
    readonly call: number | undefined;
    readonly moment: Moment;
  },
): Outcome<RuntimeState> {
  // runc rejects an invalid seccomp profile before it starts a process.
  const stage = problem.endsWith(" for seccomp")
    ? ""
    : "unable to start container process: error during container init: ";
  const message = `failed to create containerd task: failed to create shim task: OCI runtime create failed: runc create failed: ${stage}${problem}`;
  // A container that never started shows the beginning of the epoch as its start: test/parity/data/kubelet/08.
  const view: ContainerView = {
    ...container.view,
    state: "exited",
    startedAt: undefined,
    finishedAt: moment.now,
    exitCode: 128,
    reason: "StartError",
    message,
  };
  const effects: readonly Effect[] = [
    containerChangedEffect(state, view),
    ...(call === undefined
      ? []
      : [reply(state.settings.kubelet, call, { kind: "error", reason: "StartError", message })]),
  ];
  return { state: withContainer(state, { ...container, view, main: undefined }), effects };
}

/** Observes what the container's servers depend on. */
function observeDependencies(state: RuntimeState, container: Container): Outcome<RuntimeState> {
  let next = state;
  const effects: Effect[] = [];
  for (const server of serversIn(container.main)) {
    for (const name of server.program.dependencies) {
      const [host, port = "0"] = name.split(":");
      const id = next.nextLink;
      next = { ...next, nextLink: id + 1, links: set(next.links, id, { container: container.view.id, name }) };
      const message = { kind: "observe", id, ip: host, exchange: { kind: "tcp", port: Number(port) } };
      effects.push({ kind: "send", to: `${state.settings.outside}/${host.split(".")[0]}`, message });
    }
  }
  return { state: next, effects };
}
