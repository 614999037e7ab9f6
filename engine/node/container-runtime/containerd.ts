// The container runtime process of a node.
// Follows containerd 2.1 internal/cri/server. Not modeled: snapshots, sandboxes of other runtimes, streaming of logs to
// files.
import { type KubeletReview, reviewForKubelet } from "../os/connections/kubelet-access.ts";
import { runChroot } from "../os/system/chroot.ts";
import { sendFollowedLogs } from "./followers.ts";
import { storageLimitEffects } from "./storage-limits.ts";
import type { ChrootMessage } from "../os/shell/chroot-message.ts";
import type { ClientReport, SshKeepAlive } from "../../foundations/posix/remote.ts";
import { installation } from "../os/packages/index.ts";
import { withGapNotes, withGaps } from "./gaps.ts";
import { commitExecProbe, notifyWatchers, evaluateProbe, retestPaths } from "./observe.ts";
import { withTargetPorts } from "./placeholder-ports.ts";
import { bootServices, retryKubelet } from "../os/system/kubelet-service.ts";
import type { ToServerContainer } from "../../api/server-files.ts";
import { logOmissions } from "../../foundations/kernel/access-log.ts";
import { stream } from "../../foundations/kernel/prng.ts";
import {
  type Birth,
  type Effect,
  hostOf,
  type Moment,
  type Outcome,
  type Process,
  type Surveyed,
  type Wake,
} from "../../foundations/kernel/process.ts";
import { forEach, get, remove, set } from "../../foundations/kernel/sorted-map.ts";
import { parseIpv4 } from "../../network/stack/address.ts";
import type { FromHost, ToHost } from "../../network/stack/exchange.ts";
import type { PacketFilter } from "../../network/stack/packet-filter.ts";
import type { LeftRules, NameForward, NameReply } from "../../network/stack/resolve.ts";
import { AGENT_TURN } from "../applications/network-agents/agent-state.ts";
import { scheduleAgentRun, runAgent } from "../applications/network-agents/run-agent.ts";
import { forgetRoutes } from "../applications/tea-shop/known-routes.ts";
import { REPLICA_KEY } from "../applications/databases/replica-timer.ts";
import { takeReplicaTurn } from "../applications/databases/replica-turn.ts";
import { takeShopTurn } from "../applications/tea-shop/turn.ts";
import { handleCall } from "./calls.ts";
import type { ToRuntime, ToWatch } from "./cri.ts";
import { daemonEffects, certificateChangeEffects, withRestoreTime } from "../os/system/daemons.ts";
import { type ContainerFault, injectContainerFault } from "./inject-fault.ts";
import { initialImages } from "./image-store.ts";
import {
  handleNetworkMessage,
  editNotices,
  isNetworkMessage,
  mayBlock,
  type NetworkMessage,
  takeNetworkEffects,
  RETEST_PATHS_KEY,
} from "../os/connections/network-access.ts";
import { advanceContainer, receiveSignal, receiveTyped } from "./lifecycle.ts";
import { sendProbePackets } from "./captured-probes.ts";
import type { ProbeSent } from "../os/connections/network-state.ts";
import { startMainProcess } from "./main-process.ts";
import type { SignalMessage } from "../os/processes/process-table.ts";
import { nextKernelArguments } from "../os/system/machine-boot.ts";
import { manifestChanges, manifestListing, initialManifestVolumes } from "../os/files/manifest-directory.ts";
import { IPC_VOLUMES } from "../os/files/sandbox-files.ts";
import { pki } from "../component-startup/index.ts";
import { serveApiServer } from "../component-startup/server-files/serve.ts";
import { endCapture } from "../os/network-tools/long-capture.ts";
import { containerExitNotes, powerOff } from "../os/system/power.ts";
import { receiveReport } from "../os/system/client-reports.ts";
import { type LineMessage, receiveFromSsh, wakeLine } from "../os/system/lines.ts";
import { confirmSession } from "../os/system/shell.ts";
import { handleOutsideRequest, type OutsideRequest } from "../os/connections/outside-request.ts";
import {
  checkLoadThresholds,
  checkMemoryThreshold,
  SYSTEM_DISK_BYTES,
  SYSTEM_MEMORY_BYTES,
} from "../os/processes/node-load.ts";
import { handleRequest, isRequest, type RequestMessage } from "../os/connections/requests.ts";
import { responseAt, withClientAddress } from "../os/connections/response-at.ts";
import { addressOf, blockedResponse, pathTester, probeBlockage } from "../os/connections/paths.ts";
import { CNI_DIRECTORY, DEFAULT_CONFLIST, hasLinkedConfiguration } from "../os/connections/network-configuration.ts";
import { networkProblem, withHostFile } from "../os/connections/pod-network.ts";
import { queueBehindSuspendedInput } from "./exec-streams.ts";
import { matchReply, resumeStep } from "../queries.ts";
import { runWithSlowStartTimer, reportRunning } from "./slow-start.ts";
import { runOomKiller, checkLoadIfGrown, withLoadChecked } from "./node-oom-killer.ts";
import { onDependencyResponse, onDependencyMissing } from "../os/connections/dependencies.ts";
import { forwardQuery } from "../os/connections/name-query.ts";
import type { Container, RuntimeState } from "../state.ts";
import type { RuntimeSettings } from "../runtime-settings.ts";

/** Sets the memory and disk that the node uses apart from its containers. */
interface SystemLoadChange {
  readonly kind: "system-load";
  readonly memoryBytes?: number;
  readonly diskBytes?: number;
}

/** A file of the node itself is written, or removed (`text` absent). */
interface HostFileChange {
  readonly kind: "host-file";
  readonly path: string;
  readonly text: string | undefined;
}

/** The machine shuts down. After a reboot, these processes start again. */
interface Reboot {
  readonly kind: "reboot" | "poweroff";
  readonly names: readonly string[];
}

type Message =
  | NameForward
  | ToServerContainer
  | Reboot
  | { readonly kind: "kubelet-restart" | "kubelet-started" | typeof AGENT_TURN }
  | ToRuntime
  | ToWatch
  | ToHost
  | FromHost
  | ContainerFault
  | HostFileChange
  | SignalMessage
  | SystemLoadChange
  | LineMessage
  | SshKeepAlive
  | ChrootMessage
  | KubeletReview
  | ClientReport
  | OutsideRequest
  | RequestMessage
  | NetworkMessage
  | ProbeSent
  | LeftRules
  | PacketFilter
  | NameReply
  | Surveyed
  | { readonly kind: "cri-reply" | "members" | "failed" }
  | Wake
  | { readonly kind: "refused"; readonly message: unknown };

/**
 * Serves CRI to the kubelet, runs images as modeled programs, assigns Pod addresses, and responds to connections to its
 * Pods.
 * It never polls: each container has one wake, set to the next time at which its programs change on their own.
 */
export const containerd: Process<RuntimeState, Message> = { name: "containerd", start, step, restart };

/** Query IDs start far above the kubelet's call IDs, because a query may be a CRI call to this same runtime. */
const FIRST_QUERY_ID = 1_000_000_000;

function start(birth: Birth): Outcome<RuntimeState> {
  const settings = birth.settings as RuntimeSettings;
  const state: RuntimeState = {
    settings,
    prng: birth.prng,
    epochMillis: birth.epochMillis,
    sandboxes: null,
    containers: null,
    images: initialImages(settings),
    nextHost: 2,
    hasWrapped: false,
    watches: null,
    observers: null,
    followers: null,
    links: null,
    nextLink: 1,
    hostVolumes: initialManifestVolumes(settings),
    systemLoad: { memoryBytes: SYSTEM_MEMORY_BYTES, diskBytes: SYSTEM_DISK_BYTES },
    loadWatch: undefined,
    pulls: null,
    brokenImages: null,
    leftRules: null,
    known: [],
    held: null,
    nextHeld: FIRST_QUERY_ID,
    // Without routes between the nodes' Pods no path is known to be open.
    ...(settings.network?.underlay === undefined ? {} : { isEdited: true }),
  };
  const installed =
    (settings.node.joins ?? settings.node.version) === undefined ? state : installation.firstBoot(state);
  const initial =
    settings.certificates === undefined ? { state: installed, effects: [] } : pki.initializeCertificates(installed);
  if (settings.node.cni === "none") return initial;
  const [file, text] = DEFAULT_CONFLIST;
  return { ...initial, state: withHostFile(initial.state, { path: `${CNI_DIRECTORY}/${file}`, text }, birth.now) };
}

/**
 * After a reboot, containerd still knows its sandboxes and containers, but none of them runs. The disk is preserved,
 * and in-memory volumes are empty.
 */
function restart(state: RuntimeState, birth: Birth): Outcome<RuntimeState> {
  const fresh = start(birth).state;
  const hostVolumes = IPC_VOLUMES.reduce((volumes, [path]) => remove(volumes, path), state.hostVolumes);
  const { images, nextHost, hasWrapped, prng, kubelet, system, etcd, etcdRestoredAt, oomKills } = state;
  const isDisabled = state.containerd?.isDisabled === true;
  let { sandboxes, containers } = state;
  forEach(state.sandboxes, (sandbox, id) => {
    sandboxes = set(sandboxes, id, { ...sandbox, view: { ...sandbox.view, state: "notready" } });
  });
  forEach(state.containers, (container, id) => {
    containers = set(containers, id, container.view.state === "exited" ? container : markLost(container, birth.now));
  });
  const kernelArguments = nextKernelArguments(state);
  const persistent = {
    prng,
    images,
    hostVolumes,
    nextHost,
    hasWrapped,
    sandboxes,
    containers,
    bootedAt: birth.now,
    ...(isDisabled ? { containerd: { isDisabled, isStopped: true } } : {}),
    ...(kubelet === undefined ? {} : { kubelet }),
    ...(system === undefined ? {} : { system }),
    ...(etcd === undefined ? {} : { etcd }),
    ...(etcdRestoredAt === undefined ? {} : { etcdRestoredAt }),
    ...(oomKills === undefined ? {} : { oomKills }),
  };
  const booted = { ...fresh, ...persistent, ...(kernelArguments === undefined ? {} : { kernelArguments }) };
  return {
    // The machine's own files exist from the first login on.
    state: get(hostVolumes, "/") === undefined ? booted : installation.booted(booted),
    // The boot has undone this node's edits.
    effects: state.isEdited === true ? editNotices(state) : [],
  };
}

/** Handles a reboot requested on the node itself. Observers are kept, so that they learn that its Pods are gone. */
function reboot(state: RuntimeState, { names }: Reboot, { now, self }: Moment): Outcome<RuntimeState> {
  const { prng, epochMillis, settings, observers, nextHeld } = state;
  const { state: booted, effects: notices } = restart(state, { prng, epochMillis, settings, now, self });
  const { state: running, effects } = bootServices(booted, names, { now, self });
  return {
    state: { ...running, observers, nextHeld },
    effects: [...containerExitNotes(state), ...effects, ...notices],
  };
}

/** Source: containerd internal/cri/server restart.go: a task that is gone has exit code 255 and the reason Unknown. */
function markLost(container: Container, now: number): Container {
  const view = { ...container.view, state: "exited", finishedAt: now, exitCode: 255, reason: "Unknown" } as const;
  return { ...container, view, main: undefined, commands: [], stopping: undefined };
}

/** A reply to a query resumes the step that waited for it. Any other message starts a new step. */
function step(state: RuntimeState, message: Message, moment: Moment): Outcome<RuntimeState> {
  const runStep = (current: RuntimeState, stepMessage: unknown, stepMoment: Moment): Outcome<RuntimeState> =>
    withGapNotes(handle(current, stepMessage as Message, stepMoment));
  const queued = message.kind === "typed" ? queueBehindSuspendedInput(state, message) : undefined;
  if (queued !== undefined) return { state: queued, effects: [] };
  const reply = matchReply(state, message);
  if (reply === undefined)
    return runWithSlowStartTimer(state, { message, from: moment.from, known: [] }, moment, runStep);
  const random = stream(moment.now, `${moment.self} ${reply.id}`).key >>> 0;
  const resumed = resumeStep(state, reply, { at: moment.now, chance: random });
  const { state: next, effects } = runWithSlowStartTimer(resumed.state, resumed.step, moment, runStep);
  return { state: next, effects: [{ kind: "cancel", key: `patience ${reply.id}` }, ...effects] };
}

function handle(state: RuntimeState, message: Message, moment: Moment): Outcome<RuntimeState> {
  if (isNetworkMessage(message)) return handleNetworkMessage(state, message, moment);
  if (message.kind === "probe-sent") return sendProbePackets(state, message, moment.now);
  if (message.kind === "name-forward") return forwardQuery(state, message, moment);
  if (message.kind === "api-server") return finishStep(state, serveApiServer(state, message, moment), moment);
  if (isRequest(message)) return finishStep(state, handleRequest(state, message, moment), moment);
  switch (message.kind) {
    case "cri":
      return finishStep(state, handleCriMessage(state, message, moment), moment);
    case "wake":
      return finishStep(state, wake(state, message.key, moment), moment);
    case "watch":
      return watch(state, message, moment);
    case "unwatch":
      return { state: { ...state, watches: remove(state.watches, message.id) }, effects: [] };
    case "target-ports":
      return finishStep(state, { state: withTargetPorts(state, message, moment.now), effects: [] }, moment);
    case "follow":
      return follow(state, message);
    case "typed":
      return finishStep(
        state,
        checkLoadIfGrown(state, receiveTyped(state, message, moment), message.container, moment),
        moment,
      );
    case "unfollow":
      return { state: { ...state, followers: remove(state.followers, message.id) }, effects: [] };
    case "observe":
      return observe(state, message, moment);
    case "unobserve":
      return { state: { ...state, observers: remove(state.observers, `${moment.from} ${message.id}`) }, effects: [] };
    case "observed":
      return finishStep(state, { state: onDependencyResponse(state, message, moment.now), effects: [] }, moment);
    case "watch-load": {
      const { memoryBytes, diskBytes } = message;
      return checkLoadThresholds({ ...state, loadWatch: { memoryBytes, diskBytes } }, moment.now);
    }
    case "system-load":
      return setSystemLoad(state, message, moment);
    case "host-file":
      return finishStep(state, { state: withHostFile(state, message, moment.now), effects: [] }, moment);
    case "node-shell":
    case "ssh-follow":
    case "ssh-answer":
    case "cancel-watch":
      return finishStep(state, checkLoadIfGrown(state, receiveFromSsh(state, message, moment), "", moment), moment);
    case "ssh-keep-alive":
      return confirmSession(state, message, moment);
    case "chroot":
      return finishStep(state, checkLoadIfGrown(state, runChroot(state, message, moment), "", moment), moment);
    case "client-report":
      return finishStep(state, receiveReport(state, message, moment), moment);
    case "outside-request":
      return finishStep(state, handleOutsideRequest(state, message, moment), moment);
    case "signal":
      return finishStep(state, receiveSignal(state, message, moment), moment);
    case "disturb":
      return finishStep(state, injectContainerFault(state, message, moment), moment);
    case AGENT_TURN:
      return finishStep(state, runAgent(state, moment), moment);
    case "reboot":
      return finishStep(state, reboot(state, message, moment), moment);
    case "poweroff":
      return powerOff(state);
    case "kubelet-review":
      return reviewForKubelet(state, message);
    case "kubelet-restart":
      return retryKubelet(state, moment);
    case "kubelet-started":
      return { state, effects: [manifestListing(state)] };
    case "rules-left":
      return { state: { ...state, leftRules: message }, effects: [] };
    case "packet-filter":
      return finishStep(state, withFilter(state, message), moment);
    case "refused":
      return finishStep(state, { state: onDependencyMissing(state, message.message, moment.now), effects: [] }, moment);
    case "connected":
    case "name-reply":
    case "surveyed":
    case "cri-reply":
    case "members":
    case "failed":
      return { state, effects: [] };
  }
}

function withFilter(before: RuntimeState, filter: PacketFilter): Outcome<RuntimeState> {
  const state = { ...before, filter };
  return state.knownRoutes === undefined ? { state, effects: [] } : forgetRoutes(state);
}

function watch(
  state: RuntimeState,
  message: Extract<Message, { readonly kind: "watch" }>,
  moment: Moment,
): Outcome<RuntimeState> {
  const { id, container, ip, check, isRun, isPathTested } = message;
  const blocked = isPathTested ? undefined : probeBlockage(state, message, pathTester(state, moment.now));
  const notices = { gaps: [], omissions: [] };
  const result = evaluateProbe(state, { container, ip, check, blocked }, moment.now, notices);
  const watches = set(state.watches, id, { id, container, ip, check, last: result, blocked });
  const effects: Effect[] = [{ kind: "send", to: moment.from, message: { kind: "checked", id, result } }];
  effects.push(...logOmissions(notices.omissions));
  const watched = withGaps({ ...state, watches }, notices);
  return isRun === true && "hasWritten" in result
    ? finishStep(watched, { state: commitExecProbe(watched, message, moment.now), effects }, moment)
    : { state: watched, effects };
}

function follow(
  state: RuntimeState,
  { id, container }: { readonly id: number; readonly container: string },
): Outcome<RuntimeState> {
  return sendFollowedLogs({ ...state, followers: set(state.followers, id, { id, container, sentLineCount: 0 }) });
}

function setSystemLoad(state: RuntimeState, change: SystemLoadChange, moment: Moment): Outcome<RuntimeState> {
  const { memoryBytes = state.systemLoad.memoryBytes, diskBytes = state.systemLoad.diskBytes } = change;
  return withLoadChecked({ state: { ...state, systemLoad: { memoryBytes, diskBytes } }, effects: [] }, moment);
}

function handleCriMessage(state: RuntimeState, message: ToRuntime, moment: Moment): Outcome<RuntimeState> {
  const { call } = message;
  const outcome = handleCall(state, message, moment);
  return call.call === "Exec" || call.call === "ExecSync"
    ? checkLoadIfGrown(state, outcome, call.container, moment)
    : outcome;
}

/** Adds the effects that notify watchers, log followers and the kubelet of the step's changes. */
function finishStep(before: RuntimeState, outcome: Outcome<RuntimeState>, moment: Moment): Outcome<RuntimeState> {
  if (outcome.state === before) return outcome;
  const afterWatches = notifyWatchers(before, outcome.state, moment.now);
  const afterLogs = sendFollowedLogs(afterWatches.state);
  const afterNetwork = takeNetworkEffects(afterLogs.state);
  return {
    state: withRestoreTime(before, afterNetwork.state),
    effects: [
      ...afterNetwork.effects,
      ...outcome.effects,
      ...afterWatches.effects,
      ...afterLogs.effects,
      ...storageLimitEffects(before, afterLogs.state),
      ...networkChangeEffects(before, afterLogs.state),
      ...(needsReview(before, afterLogs.state)
        ? [{ kind: "wake", key: RETEST_PATHS_KEY, at: moment.now } as const]
        : []),
      ...(before.sandboxes === afterLogs.state.sandboxes ? [] : scheduleAgentRun(afterLogs.state, moment.now)),
      ...daemonEffects(before, afterLogs.state),
      ...certificateChangeEffects(before, afterLogs.state),
      ...manifestChanges(before, afterLogs.state),
    ],
  };
}

/** The network paths of probes, observers and dependencies must be retested when policies or Pods change. */
function needsReview(before: RuntimeState, state: RuntimeState): boolean {
  if (before.filter === state.filter && before.sandboxes === state.sandboxes) return false;
  if (state.observers === null && state.links === null) return state.isEdited === true && state.watches !== null;
  return mayBlock(before) || mayBlock(state);
}

/**
 * Notifies the kubelet when the Pod network's readiness changes. containerd watches the CNI configuration directory.
 */
function networkChangeEffects(before: RuntimeState, state: RuntimeState): readonly Effect[] {
  if (before.hostVolumes === state.hostVolumes) return [];
  const isSameDirectory = get(before.hostVolumes, CNI_DIRECTORY) === get(state.hostVolumes, CNI_DIRECTORY);
  if (isSameDirectory && !hasLinkedConfiguration(state)) return [];
  const problem = networkProblem(state);
  if (problem === networkProblem(before)) return [];
  return [{ kind: "send", to: state.settings.kubelet, message: { kind: "network-changed", problem } }];
}

function wake(state: RuntimeState, key: string, moment: Moment): Outcome<RuntimeState> {
  const space = key.indexOf(" ");
  const id = key.slice(space + 1);
  if (key === RETEST_PATHS_KEY) return retestPaths(state, moment.now);
  if (key === AGENT_TURN) return runAgent(state, moment);
  if (key === "load") return checkMemoryThreshold(state, moment.now);
  if (key.startsWith("capture ")) return endCapture(state, key);
  if (key === "starve") return runOomKiller(state, moment);
  if (key === "kubelet certificate") return pki.renewKubelet(state, moment);
  if (key.startsWith("line ")) return checkLoadIfGrown(state, wakeLine(state, id, moment), "", moment);
  if (key.startsWith("tea-shop ")) return takeShopTurn(state, key, moment);
  const container = get(state.containers, id);
  if (container === undefined) return { state, effects: [] };
  if (key.startsWith(REPLICA_KEY)) return takeReplicaTurn(state, container, moment.now);
  if (key.startsWith("slow-start ")) return reportRunning(state, container, moment);
  const isStart = key.startsWith("start ");
  const outcome = isStart ? startMainProcess(state, container, moment) : advanceContainer(state, container, moment);
  const checked = checkLoadIfGrown(state, outcome, id, moment);
  if (!isStart || checked !== outcome) return checked;
  const afterMemoryCheck = checkMemoryThreshold(outcome.state, moment.now);
  return { state: afterMemoryCheck.state, effects: [...outcome.effects, ...afterMemoryCheck.effects] };
}

function observe(
  state: RuntimeState,
  message: Extract<ToHost, { readonly kind: "observe" }>,
  moment: Moment,
): Outcome<RuntimeState> {
  const { id, ip, exchange, isKeptAlive, service, client = hostOf(moment.from) } = message;
  const source = parseIpv4(client) === undefined ? addressOf(state, client) : client;
  const observer = { client: moment.from, id, ip, exchange, source, ...(service === undefined ? {} : { service }) };
  const blockage = pathTester(state, moment.now)({ ...observer, port: exchange.port });
  const blocked = blockedResponse(blockage);
  const answer = blocked ?? responseAt(state, ip, withClientAddress(source, exchange), moment.now);
  const isEstablished = isKeptAlive === true && blocked === undefined && answer.kind !== "unreachable";
  const registered = {
    ...observer,
    blocked,
    last: JSON.stringify(answer),
    ...(isEstablished ? { isEstablished } : {}),
  };
  const notes = (blockage?.notes ?? []).map((note): Effect => ({ kind: "note", note }));
  const reply: Effect = { kind: "send", to: moment.from, message: { kind: "observed", id, answer } };
  return {
    state: { ...state, observers: set(state.observers, `${moment.from} ${id}`, registered) },
    effects: [...notes, reply],
  };
}
