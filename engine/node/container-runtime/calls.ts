// The runtime's handlers for CRI calls.
import type { Effect, Moment, Outcome } from "../../foundations/kernel/process.ts";
import { get, set, values } from "../../foundations/kernel/sorted-map.ts";
import {
  type CriCall,
  type CriReply,
  type SandboxConfig,
  type SandboxView,
  type ToRuntime,
  holdsNetwork,
} from "./cri.ts";
import { type AttachedLine, attachedLineOf } from "../../foundations/formats/session-state.ts";
import { withEcho } from "./attached-lines.ts";
import { describedImage, imageOn, needsDescription, withImage, withoutImages } from "./image-store.ts";
import { pull } from "./pull.ts";
import {
  beginStop,
  commandReply,
  deliverSignals,
  endAttachedSession,
  reply,
  settleContainer,
  wakeFor,
} from "./lifecycle.ts";
import { execProblem } from "./main-process.ts";
import { durationOf } from "./call-durations.ts";
import { gapOf } from "./gaps.ts";
import { execFailure } from "./exec-failure.ts";
import { prepareHostPath, withGeneratedFiles } from "../os/system/generated-files.ts";
import { callNote } from "./call-notes.ts";
import { createContainer, generateRuntimeId } from "./create-container.ts";
import {
  joinNetwork,
  leaveNetwork,
  withBridge,
  withGateway,
  withoutCachedNeighbor,
  attachmentOf,
  teardownProblem,
} from "../os/connections/join-network.ts";
import { cniNote, networkProblem, type PodNetworkSetup } from "../os/connections/pod-network.ts";
import { resizeServer } from "../os/processes/server.ts";
import { withServers } from "../os/connections/servers-in.ts";
import { loadOf, withoutUnusedImages } from "../os/processes/node-load.ts";
import { inContainer, enableTracing, visitContainer } from "./run.ts";
import { writtenLines } from "./log-text.ts";
import { sandboxProblem } from "./start-problems.ts";
import {
  type Container,
  containersIn,
  type RuntimeState,
  type Sandbox,
  withContainer,
  withoutContainer,
  withoutSandbox,
} from "../state.ts";
import { withContext } from "../os/processes/task.ts";
import { flushCommandOutput, adoptOrphansAndOutput } from "./exec-streams.ts";
import { volumeOf, volumesOf, withNewIpc } from "../os/files/sandbox-files.ts";

export function handleCall(state: RuntimeState, { id, call }: ToRuntime, moment: Moment): Outcome<RuntimeState> {
  if (call.call === "LookAtPath") {
    const { state: next, found } = prepareHostPath(state, call);
    return { state: next, effects: [reply(moment.from, id, { kind: "path", found })] };
  }
  if (call.call === "ImportImage" || call.call === "RemoveImages") {
    const next = call.call === "ImportImage" ? withImage(state, call.view) : withoutImages(state, call.ids);
    const message = { kind: "images-changed", images: values(next.images) };
    return { state: next, effects: [{ kind: "send", to: state.settings.kubelet, message }] };
  }
  const outcome = dispatchCall(state, id, call, moment);
  return { state: outcome.state, effects: [callNote(state, call), ...outcome.effects] };
}

function dispatchCall(
  state: RuntimeState,
  id: number,
  call: Exclude<CriCall, { readonly call: "LookAtPath" | "ImportImage" | "RemoveImages" }>,
  moment: Moment,
): Outcome<RuntimeState> {
  switch (call.call) {
    case "RunPodSandbox":
      return runSandbox(state, id, call.config, moment);
    case "StopPodSandbox":
      return stopSandbox(state, id, call.sandbox, moment);
    case "RemovePodSandbox":
      return { state: withoutSandbox(state, call.sandbox), effects: [reply(moment.from, id, { kind: "ok" })] };
    case "PullImage":
      return pull(state, id, call, moment);
    case "ImageStatus": {
      const image = describedImage(call.image, state.settings, call.profile) ?? imageOn(state, call.image);
      const hint =
        image === undefined && needsDescription(call.image, state.settings) && ({ isDescribable: true } as const);
      return { state, effects: [reply(moment.from, id, { kind: "image", image, ...hint })] };
    }
    case "CreateContainer":
      return createContainer(state, id, call, moment);
    case "ReadLogs": {
      const container = get(state.containers, call.container);
      const lines = container && writtenLines(container.log, container.main === undefined);
      const answer: CriReply =
        lines === undefined ? { kind: "error", reason: "NotFound", message: "not found" } : { kind: "logs", lines };
      return { state, effects: [reply(moment.from, id, answer)] };
    }
    case "List": {
      const sandboxes = values(state.sandboxes).map((sandbox) => sandbox.view);
      const containers = values(state.containers).map((container) => container.view);
      return { state, effects: [reply(moment.from, id, { kind: "list", sandboxes, containers })] };
    }
    case "RemoveUnusedImages":
      return loadReply(withoutUnusedImages(state), id, moment);
    case "NodeLoad":
      return loadReply(state, id, moment);
    case "Status": {
      const status = { kind: "status", networkProblem: networkProblem(state), images: values(state.images) } as const;
      return { state, effects: [reply(moment.from, id, status)] };
    }
    case "UpdateVolume":
      return updateVolume(state, id, call, moment);
    default:
      return handleContainerCall(state, id, call, moment);
  }
}

function loadReply(state: RuntimeState, id: number, moment: Moment): Outcome<RuntimeState> {
  return { state, effects: [reply(moment.from, id, { kind: "load", load: loadOf(state, moment.now) })] };
}

/** Changes the limits of a running container. */
function updateResources(
  state: RuntimeState,
  id: number,
  request: {
    readonly container: Container;
    readonly call: Extract<CriCall, { readonly call: "UpdateContainerResources" }>;
  },
  moment: Moment,
): Outcome<RuntimeState> {
  const { memoryLimitBytes, cpuLimitMilli } = request.call;
  const limits = { memoryLimitBytes, cpuLimitMilli };
  const { main: previousMain } = request.container;
  const main =
    previousMain === undefined
      ? undefined
      : withServers(previousMain, (server) => resizeServer(server, limits, moment.now));
  const next = { ...request.container, main, view: { ...request.container.view, ...limits } };
  return {
    state: withContainer(state, next),
    effects: [reply(moment.from, id, { kind: "container", container: next.view }), ...wakeFor(next, moment.now)],
  };
}

type ContainerCall = Extract<CriCall, { readonly container: string }>;

function handleContainerCall(
  state: RuntimeState,
  id: number,
  call: Exclude<ContainerCall, { readonly call: "ReadLogs" }>,
  moment: Moment,
): Outcome<RuntimeState> {
  const container = get(state.containers, call.container);
  if (container === undefined) {
    const message = `rpc error: code = NotFound desc = an error occurred when try to find container "${call.container}": not found`;
    return { state, effects: [reply(moment.from, id, { kind: "error", reason: "NotFound", message })] };
  }
  switch (call.call) {
    case "StartContainer": {
      const at = moment.now + durationOf(state, "StartContainer", container.view);
      const waiting = { ...container, stopping: { killAt: Number.MAX_SAFE_INTEGER, calls: [id] } };
      return { state: withContainer(state, waiting), effects: [{ kind: "wake", key: `start ${call.container}`, at }] };
    }
    case "StopContainer":
      return beginStop(state, container, { call: id, graceMillis: call.graceMillis }, moment);
    case "RemoveContainer": {
      const killed = kill(state, container, moment);
      const removed = { kind: "removed", id: call.container, uid: container.view.uid };
      const effects: readonly Effect[] = [
        ...killed.effects,
        { kind: "cancel", key: `task ${call.container}` },
        { kind: "send", to: state.settings.kubelet, message: removed },
      ];
      return { state: withoutContainer(killed.state, call.container), effects };
    }
    case "ExecSync":
    case "Exec":
      // etcdctl reads certificates, which may not have been generated yet.
      return exec(/(?:^|\/)etcdctl$/.test(call.command[0] ?? "") ? withGeneratedFiles(state) : state, id, container, {
        call,
        moment,
      });
    case "UpdateContainerResources":
      return updateResources(state, id, { container, call }, moment);
  }
}

function runSandbox(start: RuntimeState, id: number, config: SandboxConfig, moment: Moment): Outcome<RuntimeState> {
  const { state, id: sandboxId } = generateRuntimeId(start);
  const delayMillis = durationOf(state, "RunPodSandbox", config);
  const refused = sandboxProblem(state, config, sandboxId);
  if (refused !== undefined) {
    const message = `rpc error: code = Unknown desc = ${refused}`;
    const problem: CriReply = { kind: "error", reason: "Unstartable", message };
    return { state, effects: [{ ...reply(moment.from, id, problem), delayMillis } as Effect] };
  }
  const address: PodNetworkSetup = config.isHostNetwork
    ? { kind: "address", ip: state.settings.node.ip, nextHost: state.nextHost, hasWrapped: state.hasWrapped }
    : joinNetwork(state, { id: sandboxId, config }, moment.now);
  if (address.kind === "problem") {
    const problem: CriReply = { kind: "error", reason: "NetworkSetup", message: address.message };
    const { notes = [] } = address;
    return { state, effects: [...notes, { ...reply(moment.from, id, problem), delayMillis } as Effect] };
  }
  const { made: cniResult } = address;
  const view: SandboxView = {
    id: sandboxId,
    uid: config.uid,
    name: config.name,
    namespace: config.namespace,
    attempt: config.attempt,
    ip: address.ip,
    state: "ready",
    createdAt: moment.now + delayMillis,
  };
  const previousSandbox =
    config.attempt === 0 ? undefined : values(state.sandboxes).find((existing) => existing.view.uid === config.uid);
  const sandbox: Sandbox = {
    view,
    config,
    volumes: withNewIpc(previousSandbox?.volumes ?? volumesOf(config.volumes, moment.now, state.settings.aliases)),
    containers: [],
    ...(config.isHostNetwork ? {} : attachmentOf(state, view, cniResult)),
  };
  const next = {
    ...(config.isHostNetwork ? state : withoutCachedNeighbor(withGateway(withBridge(state)), address.ip)),
    hostVolumes: cniResult?.hostVolumes ?? state.hostVolumes,
    nextHost: address.nextHost,
    hasWrapped: address.hasWrapped,
    ...(!config.isHostNetwork && { hasBridge: sandbox.conflist === undefined }),
    sandboxes: set(state.sandboxes, sandboxId, sandbox),
  };
  const message = { kind: "cri-reply", id, reply: { kind: "sandbox", sandbox: view } };
  const added = config.isHostNetwork ? [] : [cniNote(state, "ADD", view), ...(cniResult?.notes ?? [])];
  return { state: next, effects: [...added, { kind: "send", to: moment.from, message, delayMillis }] };
}

/** New contents of a volume; containers that mount a part of it by subPath keep what they have. */
function updateVolume(
  state: RuntimeState,
  id: number,
  call: Extract<CriCall, { readonly call: "UpdateVolume" }>,
  moment: Moment,
): Outcome<RuntimeState> {
  const sandbox = get(state.sandboxes, call.sandbox);
  const effects = [reply(moment.from, id, { kind: "ok" })];
  if (sandbox === undefined) return { state, effects };
  const volumes = set(sandbox.volumes, call.volume.name, volumeOf(call.volume, moment.now));
  return { state: { ...state, sandboxes: set(state.sandboxes, call.sandbox, { ...sandbox, volumes }) }, effects };
}

/** Ends a running container with exit code 137 (SIGKILL). */
function kill(state: RuntimeState, container: Container, moment: Moment): Outcome<RuntimeState> {
  if (container.main === undefined) return { state, effects: [] };
  return settleContainer(
    state,
    { ...container, main: { kind: "exited", pid: 1, code: 137, wasOomKilled: false } },
    moment,
  );
}

/** Kills the sandbox's containers and releases its address. The sandbox stays until RemovePodSandbox. */
function stopSandbox(start: RuntimeState, id: number, sandboxId: string, moment: Moment): Outcome<RuntimeState> {
  let state = start;
  const effects: Effect[] = [];
  for (const container of containersIn(start, get(start.sandboxes, sandboxId))) {
    const killed = kill(state, container, moment);
    state = killed.state;
    effects.push(...killed.effects);
  }
  const sandbox = get(state.sandboxes, sandboxId);
  if (sandbox === undefined) return { state, effects: [...effects, reply(moment.from, id, { kind: "ok" })] };
  const message = teardownProblem(state, sandbox);
  const stopped = message === undefined ? detachSandbox(state, id, sandbox, moment) : keepAttached(state, sandbox);
  const refusal =
    message === undefined ? [] : [reply(moment.from, id, { kind: "error", reason: "NetworkTeardown", message })];
  return { state: stopped.state, effects: [...effects, ...stopped.effects, ...refusal] };
}

function keepAttached(state: RuntimeState, sandbox: Sandbox): Outcome<RuntimeState> {
  if (sandbox.view.isStillAttached === true) return { state, effects: [] };
  const view: SandboxView = { ...sandbox.view, state: "notready", isStillAttached: true };
  return {
    state: { ...state, sandboxes: set(state.sandboxes, view.id, { ...sandbox, view }) },
    effects: [{ kind: "send", to: state.settings.kubelet, message: { kind: "sandbox-changed", sandbox: view } }],
  };
}

function detachSandbox(state: RuntimeState, id: number, sandbox: Sandbox, moment: Moment): Outcome<RuntimeState> {
  const effects: Effect[] = [];
  const wasAttached = holdsNetwork(sandbox.view);
  const { isStillAttached: _, ...rest } = sandbox.view;
  const view: SandboxView = { ...rest, state: "notready" };
  const delayMillis = wasAttached ? durationOf(state, "StopPodSandbox", sandbox.config) : 0;
  if (wasAttached && !sandbox.config.isHostNetwork) effects.push(cniNote(state, "DEL", sandbox.view));
  const teardown = leaveNetwork(state, sandbox, moment.now);
  effects.push(...(teardown?.notes ?? []));
  effects.push({
    kind: "send",
    to: moment.from,
    message: { kind: "cri-reply", id, reply: { kind: "sandbox", sandbox: view } },
    delayMillis,
  });
  const { kubelet } = state.settings;
  if (wasAttached && moment.from !== kubelet)
    effects.push({ kind: "send", to: kubelet, message: { kind: "sandbox-changed", sandbox: view } });
  const { hostVolumes } = teardown ?? state;
  return {
    state: { ...state, hostVolumes, sandboxes: set(state.sandboxes, view.id, { ...sandbox, view }) },
    effects,
  };
}

interface ExecCall {
  readonly call: Extract<CriCall, { readonly call: "ExecSync" | "Exec" }>;
  readonly moment: Moment;
}

function exec(state: RuntimeState, id: number, container: Container, run: ExecCall): Outcome<RuntimeState> {
  const { call, moment } = run;
  if (container.main === undefined) {
    const message =
      "rpc error: code = Unknown desc = failed to exec in container: container is in CONTAINER_EXITED state";
    return { state, effects: [reply(moment.from, id, { kind: "error", reason: "Exited", message })] };
  }
  const attached = attachedLineOf(call.command.at(-1) ?? "");
  if (attached?.exitCode !== undefined)
    return endAttachedSession(state, container, { id, code: attached.exitCode }, moment);
  const echoed = attached?.typed === undefined ? container : withEcho(container, attached.typed, moment.now);
  return startCommand(state, id, echoed, { ...run, attached });
}

function startCommand(
  state: RuntimeState,
  id: number,
  container: Container,
  run: ExecCall & { readonly attached: AttachedLine | undefined },
): Outcome<RuntimeState> {
  const { call, moment, attached } = run;
  const { command } = call;
  const typing = call.call === "ExecSync" ? {} : ({ typing: call.hasTerminal ? "terminal" : "pipe" } as const);
  const streaming = call.call === "ExecSync" && call.streamsOutput === true ? ({ streamsOutput: true } as const) : {};
  const { timeoutMillis, stdin = "", isHook } = call.call === "ExecSync" ? call : {};
  let problem = "";
  const runIn = isHook === true ? inContainer : visitContainer;
  const result = runIn(state, container, moment.now, (context) => {
    if (call.call === "ExecSync") context.stdin = stdin;
    const launched = withContext(enableTracing(context), typing, (inner) =>
      inner.tools.launch(command, inner.nextPid++, inner),
    );
    if (!("problem" in launched)) return launched;
    problem = execFailure(generateRuntimeId(state).id, execProblem(command[0] ?? "", launched));
    return { kind: "exited", pid: 0, code: launched.code, wasOomKilled: false };
  });
  if (problem !== "")
    return { state, effects: [reply(moment.from, id, { kind: "error", reason: "ExecFailed", message: problem })] };
  const entry = {
    call: id,
    caller: moment.from,
    ...typing,
    ...streaming,
    ...(isHook && { isHook }),
    ...(attached && { attached }),
    ...gapOf(result.context),
  };
  const { sent } = result.context;
  const changed = adoptOrphansAndOutput(result.container, entry, result.task, result.context);
  if (result.task.kind === "exited") {
    const after = deliverSignals(result.state, changed, sent, moment);
    const wakes = changed.commands === container.commands || sent.length > 0 ? [] : wakeFor(changed, moment.now);
    return {
      ...after,
      effects: [commandReply(entry, result.task, result.context.log), ...wakes, ...after.effects],
    };
  }
  const until = timeoutMillis === undefined ? undefined : moment.now + timeoutMillis;
  const started = { ...entry, task: result.task, log: result.context.log, until };
  const flushed = flushCommandOutput(started);
  const next = { ...changed, commands: [...changed.commands, flushed.command] };
  if (sent.length > 0) {
    const after = deliverSignals(result.state, next, sent, moment);
    return { ...after, effects: [...flushed.effects, ...wakeFor(next, moment.now), ...after.effects] };
  }
  return { state: withContainer(result.state, next), effects: [...flushed.effects, ...wakeFor(next, moment.now)] };
}
