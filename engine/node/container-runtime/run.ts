// Builds the context in which a container's processes run, and applies their side effects to the runtime.
import { logContainerWrites } from "../accesses.ts";
import { withOomKill } from "./oom-kills.ts";
import { logOmissions, logReads, VISITOR } from "../../foundations/kernel/access-log.ts";
import { withGaps } from "./gaps.ts";
import { hasKubeadmFiles } from "../os/files/host-paths.ts";
import { textOf } from "./log-text.ts";
import type { Effect, Millis } from "../../foundations/kernel/process.ts";
import { get, set } from "../../foundations/kernel/sorted-map.ts";
import { signal, TOOLS } from "../os/processes/advance.ts";
import { attributeGaps, emitProblem } from "../os/processes/output.ts";
import { afterConnection, recordRequest } from "../os/connections/access-log.ts";
import { diskOf, withDisk } from "../os/files/container-disk.ts";
import { networkAccess, withNetworks } from "../os/connections/network-access.ts";
import { pooledPorts } from "../os/connections/pooled-response.ts";
import { programsOfImage } from "../os/applets/image-programs.ts";
import { containerNetworkAt, type NetworkStepContext } from "../os/connections/container-network.ts";
import { type Disk, fileAt } from "../os/files/file-system.ts";
import { NETWORK_PATH } from "../os/files/kernel-files.ts";
import { machineFile, withNodeKernel } from "../os/files/machine-files.ts";
import { machineView, withFreeSpace } from "../os/processes/node-load.ts";
import { nginxProcesses, workersOf } from "../applications/nginx/processes.ts";
import { isBoundElsewhere } from "../os/connections/bound-addresses.ts";
import { hostMainPid, hostProcesses } from "../os/processes/host-processes.ts";
import { socketsSeenBy } from "../os/system/sockets.ts";
import { mainPidOf, processesIn, seesHostProcesses, type VisibleProcess } from "../os/processes/process-table.ts";
import {
  type Container,
  containersIn,
  isVirtualMachine,
  type RuntimeState,
  type Sandbox,
  sandboxesAt,
  sandboxOf,
} from "../state.ts";
import { packetTools } from "../os/network-tools/tools.ts";
import { serversIn, serversOf } from "../os/connections/servers-in.ts";
import { withPipes } from "../os/shell/shell.ts";
import type { TaskContext, ListedProcess, Task, LoggedRequest } from "../os/processes/task.ts";
import type { ContainerNetwork } from "../os/processes/container-network.ts";
import type { NetworkAccess } from "../os/connections/network-state.ts";
import { formatIpv4 } from "../../network/stack/address.ts";
import { podCidrOf } from "../os/connections/pod-network.ts";
import { capabilitiesOf, NO_CAPABILITY_CHANGES, refusedSwitch } from "../os/processes/capabilities.ts";
import { socketPorts } from "../applications/databases/unix-socket.ts";

/** Source: kata-containers versions.yaml, assets.kernel. */
const GUEST_KERNEL = "6.18.5";

export function contextFor(
  state: RuntimeState,
  container: Container,
  now: Millis,
  networks: NetworkAccess = networkAccess(state, now),
): TaskContext {
  const sandbox = sandboxOf(state, container);
  const visits: LoggedRequest[] = [];
  const context: TaskContext = {
    now,
    visits,
    epochMillis: state.epochMillis,
    disk: {
      ...withFreeSpace(state, diskOf(state, container, sandbox)),
      machine: (path) =>
        NETWORK_PATH.test(path) && context.inside !== undefined
          ? packetTools.settingFile(
              { networks: networks.open(), space: context.inside.space },
              path,
              context.isNetworkAdmin === true,
            )
          : machineFile(state, container, { path, now }),
    },
    ...(sandbox === undefined
      ? {}
      : {
          inside: insideOf(state, sandbox, {
            now,
            visits,
            networks,
            current: () => withPendingWrites(state, container, context.disk),
          }),
        }),
    publish: (disk) => {
      context.disk = disk;
    },
    log: [],
    gaps: [],
    omissions: [],
    environment: container.config.environment,
    workingDirectory: container.config.workingDirectory,
    hostname: sandbox?.config.hostname ?? "",
    namespace: sandbox?.config.namespace,
    ...(sandbox !== undefined && isVirtualMachine(sandbox) ? { kernel: GUEST_KERNEL } : {}),
    user: container.config.user,
    capabilities: container.config.capabilities,
    hasTerminal: container.config.hasTerminal === true,
    isNetworkAdmin: container.config.isNetworkAdmin === true,
    lacksKill: () => !capabilitiesOf(container.config.capabilities ?? NO_CAPABILITY_CHANGES).has("KILL"),
    networks,
    memoryLimitBytes: container.view.memoryLimitBytes,
    cpuLimitMilli: container.view.cpuLimitMilli,
    chance: container.chance,
    takenPorts: (pid) => takenPorts(state, container, { pid, now }),
    pooledPorts: () => pooledPorts(state, sandbox?.view.ip),
    listeners: () => socketsSeenBy(state, container, now),
    socketPorts: (server, path) => socketPorts(state, container, { server, path }),
    seccomp: container.config.seccomp,
    servers: container.servers,
    formerPrograms: programsOfImage(container.image.base ?? container.view.requestedImage),
    ...processesSeenBy(state, container, now),
    ...clusterFacts(state, sandbox),
    machine: () => machineView(state, now),
    nextPid: container.nextPid,
    hasReadClock: false,
    hadOomKill: false,
    sent: [],
    tools: TOOLS,
  };
  context.disk = withNodeKernel(state, context.disk, now);
  return context;
}

function processesSeenBy(
  state: RuntimeState,
  container: Container,
  now: Millis,
): Pick<TaskContext, "processes" | "mainPid"> {
  if (seesHostProcesses(state, container))
    return { processes: () => hostProcesses(state, now), mainPid: () => hostMainPid(state, container, now) };
  return {
    processes: () =>
      processesIn(state, container)
        .filter(({ until = now + 1 }) => until > now)
        .flatMap((process) => listProcess(process, () => machineView(state, now).cpus)),
    mainPid: () => mainPidOf(state, container),
  };
}

function listProcess(seen: VisibleProcess, cpus: () => number): readonly ListedProcess[] {
  const { cpuMilli: demandMilli = 0, container } = seen;
  const cpuMilli = Math.min(demandMilli, container?.view.cpuLimitMilli ?? demandMilli, cpus() * 1000);
  const process = { ...seen, cpuMilli, uid: container?.config.user?.uid ?? 0 };
  if (seen.command !== "nginx") return [process];
  const { workers = workersOf(cpus()), condition } =
    serversIn(seen.container?.main).find(({ pid }) => pid === seen.ownPid) ?? {};
  const hasNoWorkers = condition === "hung" && refusedSwitch(seen.container?.config ?? {}) !== undefined;
  return nginxProcesses(process, hasNoWorkers ? [] : workers);
}

/** Includes the current command's disk writes, so that the Pod's servers can serve them within the same step. */
function withPendingWrites(state: RuntimeState, container: Container, disk: Disk): RuntimeState {
  const { root } = disk;
  const updated = withDisk(state, container, disk);
  const stored = get(updated.containers, container.view.id);
  if (stored === undefined || stored.root === root) return updated;
  return { ...updated, containers: set(updated.containers, container.view.id, { ...stored, root }) };
}

/** The network of a pod, as its processes see it. */
export function insideOf(
  state: RuntimeState,
  { view, config }: Sandbox,
  surroundings: NetworkStepContext,
): ContainerNetwork {
  const { first, prefixLength } = podCidrOf(state.settings);
  const { isHostNetwork } = config;
  const space = isHostNetwork ? state.settings.node.name : `${state.settings.node.name}/${view.id}`;
  return containerNetworkAt(
    state,
    { ip: view.ip, gateway: formatIpv4(first + 1), prefixLength, isHostNetwork, space },
    surroundings,
  );
}

/**
 * Ports that other servers in the network namespace of the process `pid` listen on. Not modeled: servers that a shell
 * has started in the same container, because it may have stopped them during this step.
 */
function takenPorts(
  state: RuntimeState,
  container: Container,
  { pid, now }: { readonly pid: number; readonly now: Millis },
): readonly number[] {
  const isBesideServer = container.main?.kind === "server" && container.main.pid !== pid;
  const podSandbox = sandboxOf(state, container);
  // Only pods of the host's network share an address with others.
  const sandboxes = podSandbox?.config.isHostNetwork === true ? sandboxesAt(state, podSandbox.view.ip) : [podSandbox];
  return sandboxes
    .flatMap((sandbox) => containersIn(state, sandbox))
    .filter((other) => other.view.id !== container.view.id || isBesideServer)
    .flatMap((other) => serversIn(other.main))
    .flatMap(({ program, listensAt }) =>
      now >= listensAt ? program.ports.filter((entry) => entry.protocol !== "udp").map((entry) => entry.port) : [],
    );
}

/**
 * A container's connections are traced only this long after its start, which covers `kubectl run`. A long loop would
 * flood the trace.
 */
const TRACED_MILLIS: Millis = 250;

/** Marks a context as that of a typed command, whose connections are always traced. */
export function enableTracing(context: TaskContext): TaskContext {
  if (context.networks !== undefined) context.networks.isTraced = true;
  return context;
}

/**
 * A background capture ends with the step that started it. If the script continues, a warning says that packets may be
 * missing.
 */
function endCaptures(context: TaskContext, task: Task): void {
  const text =
    "tcpdump: not simulated: capturing while a container's script waits; send the packets before any sleep or wait";
  for (const capture of context.networks?.networks?.captures ?? []) {
    capture.end();
    if (task.kind !== "exited" && !capture.hasEnough()) emitProblem(context, `${text}\n`);
  }
}

/** Runs something in a container and keeps what it did to the disk, the log and the other processes. */
export function inContainer(
  state: RuntimeState,
  container: Container,
  now: Millis,
  run: (context: TaskContext) => Task,
): { readonly state: RuntimeState; readonly container: Container; readonly task: Task; readonly context: TaskContext } {
  const { startedAt = now } = container.view;
  const isTraced = container.config.hasInput === true || now - startedAt < TRACED_MILLIS;
  const { node, network } = state.settings;
  const orders: Effect[] = [];
  const context = Object.assign(contextFor(state, container, now, networkAccess(state, now, { isTraced })), {
    remoteResult: container.remoteResult,
    reads: readLogOf(container),
    client: { node: node.name, container: container.view.id, server: network?.server ?? "", orders },
  });
  const ip = context.inside?.ip;
  const result = run(context);
  const task = (context.visits ?? []).filter((visit) => visit.ip === ip).reduce(afterConnection, result);
  endCaptures(context, task);
  attributeGaps(context, container.view.name);
  orders.push(...logEffects(container, context));
  const written = withDisk(state, container, context.disk);
  const visited = (context.visits ?? []).reduce(recordRequest, written);
  const updated = withGaps(withNetworks(withNetworkEffects(visited, orders), context.networks), context);
  const { log, logCount, work } =
    (visited === written ? undefined : get(visited.containers, container.view.id)) ?? container;
  // A listening nc of this container may have had a connection.
  const hasListener = visited !== written && serversOf(container).some(({ program }) => /^nc\b/.test(program.name));
  const changed: Container = {
    ...container,
    log,
    logCount,
    ...(hasListener ? applyConnections(container, context.visits ?? [], ip) : {}),
    ...(work === undefined ? {} : { work }),
    ...sampledRequests(container, context),
    root: context.disk.root,
    nextPid: context.nextPid,
    hadOomKill: container.hadOomKill || context.hadOomKill,
  };
  return {
    state: context.hadOomKill ? withOomKill(updated, container, now) : updated,
    container: changed,
    task,
    context,
  };
}

function readLogOf(container: Container): TaskContext["reads"] {
  return isInteractive(container) ? [] : undefined;
}

function logEffects(container: Container, { omissions, reads = [] }: TaskContext): readonly Effect[] {
  return [...logOmissions(omissions, isInteractive(container) ? VISITOR : undefined), ...logReads(reads, VISITOR)];
}

/** The main process of an interactive container prints for the command that is attached to it. */
function isInteractive({ config }: Container): boolean {
  return config.hasInput === true || config.hasTerminal === true;
}

/** Like `inContainer`, for what a learner's command may have started. Its reads, writes and omissions are logged for that command. */
export const visitContainer: typeof inContainer = (state, container, now, run) => {
  const result = inContainer(state, container, now, (context) => {
    const task = run(Object.assign(context, { reads: [] }));
    context.client?.orders.push(...logOmissions(context.omissions.splice(0), VISITOR));
    return task;
  });
  return { ...result, state: withNetworkEffects(result.state, logContainerWrites({ state, container }, result)) };
};

const REQUESTS_MAX = 12;
const SAMPLE_MILLIS: Millis = 100;

/** A fast loop is sampled, but a change of outcome is always kept. */
function sampledRequests({ requests = [] }: Container, { networks, now }: TaskContext): Pick<Container, "requests"> {
  const last = requests.at(-1);
  const next = networks?.untraced;
  if (next === undefined || (last?.isServed === next.isServed && now - last.at < SAMPLE_MILLIS)) return {};
  return { requests: [...requests.slice(1 - REQUESTS_MAX), { ...next, at: now }] };
}

function withNetworkEffects(state: RuntimeState, orders: readonly Effect[]): RuntimeState {
  return orders.length === 0 ? state : { ...state, networkCommands: [...(state.networkCommands ?? []), ...orders] };
}

function applyConnections(
  { main, commands }: Container,
  visits: readonly LoggedRequest[],
  ip: string | undefined,
): Pick<Container, "main" | "commands"> {
  const after = (task: Task): Task => visits.filter((visit) => visit.ip === ip).reduce(afterConnection, task);
  return {
    main: main && after(main),
    commands: commands.map((command) => ({ ...command, task: after(command.task) })),
  };
}

/** Delivers the signals in `context.sent` to PID 1 and its descendants. */
export function applySignals(task: Task, context: TaskContext, isInit: boolean): Task {
  let next = task;
  for (const { pid, signal: name, delivery: details } of context.sent) {
    context.delivery = details;
    const delivery = { pid, name: name.toUpperCase().replace(/^SIG/, "") };
    next =
      pid === 1
        ? signal(next, delivery.name, context, isInit)
        : withPipes(next, context, (root) => deliverSignal(root, delivery, { context, isInit }));
  }
  context.delivery = undefined;
  return next;
}

/** Finds the process in the tree and signals it. A shell whose child was affected resumes at once. */
function deliverSignal(
  task: Task,
  delivery: { readonly pid: number; readonly name: string },
  scope: { readonly context: TaskContext; readonly isInit: boolean },
): Task {
  if (task.pid === delivery.pid) return signal(task, delivery.name, scope.context, scope.isInit);
  if (task.kind !== "shell") return task;
  const childScope = { ...scope, isInit: false };
  const child = task.child === undefined ? undefined : deliverSignal(task.child, delivery, childScope);
  const background = task.background.map((job) => deliverSignal(job, delivery, childScope));
  const isTouched = child !== task.child || background.some((job, index) => job !== task.background[index]);
  return isTouched ? TOOLS.advance({ ...task, child, background }, scope.context) : task;
}

/** Source: kubelet docs, terminationMessagePath: at most 4096 bytes, or 80 lines or 2048 bytes of the log. */
export function terminationMessageOf(state: RuntimeState, container: Container, exitCode: number): string {
  const disk = diskOf(state, container, sandboxOf(state, container));
  const written = fileAt(disk, container.config.terminationMessagePath)?.text.slice(-4096) ?? "";
  if (written !== "" || exitCode === 0 || !container.config.isFallbackToLogs) return written;
  return textOf(container.log.slice(-80)).slice(-2048);
}

/** What the components of Kubernetes need to know when they start in a container. */
function clusterFacts(
  state: RuntimeState,
  sandbox: Sandbox | undefined,
): Pick<TaskContext, "apiServerIp" | "etcdRestoredAt" | "isBoundElsewhere" | "isFromKubeadm" | "kubeadmManifest"> {
  return {
    apiServerIp: state.settings.network?.apiServer,
    etcdRestoredAt: state.etcdRestoredAt,
    isBoundElsewhere: (port, address) => isBoundElsewhere(state, port, address),
    isFromKubeadm: (name) =>
      sandbox?.config.isHostNetwork === true && state.settings.manifests?.[`${name}.yaml`] !== undefined,
    kubeadmManifest: (name) =>
      sandbox?.config.isHostNetwork === true && hasKubeadmFiles(state)
        ? (state.system?.manifests ?? state.settings.manifests)?.[`${name}.yaml`]
        : undefined,
  };
}
