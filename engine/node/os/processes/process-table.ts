// Lists the processes that a container can see, and their PIDs. Follows pid_namespaces(7) and KEP-495
// (shareProcessNamespace).
import type { Effect, Millis } from "../../../foundations/kernel/process.ts";
import { type Container, containersIn, type RuntimeState, type Sandbox, sandboxOf } from "../../state.ts";
import type { SentSignal, Task } from "./task.ts";

/** A process, with its PID in the observer's namespace. */
export interface VisibleProcess {
  readonly pid: number;
  readonly command: string;
  /** Absent for the pause process of a shared namespace. */
  readonly container: Container | undefined;
  /** The PID within its own container. */
  readonly ownPid: number;
  /** CPU demand in millicores. */
  readonly cpuMilli?: number;
  /** When it ends by itself. */
  readonly until?: Millis | undefined;
}

/** Returns the container's processes or, in a shared PID namespace, those of the whole Pod with pause as PID 1. */
export function processesIn(state: RuntimeState, container: Container): readonly VisibleProcess[] {
  const target = targetOf(state, container);
  if (target !== undefined) return [...listWithPids(target, (pid) => pid), ...listWithPids(container, joinedPid)];
  if (sandboxOf(state, container)?.config.isProcessNamespaceShared !== true)
    return ownProcesses(container).map((entry) => ({ ...entry, container, ownPid: entry.pid }));
  const processes: VisibleProcess[] = [{ pid: 1, command: "/pause", container: undefined, ownPid: 1 }];
  for (const member of membersOf(state, container))
    processes.push(...listWithPids(member, (pid) => sharedPid(member.place ?? 0, pid)));
  return processes;
}

/** A sandboxed runtime has a kernel of its own, so `hostPID` does not show it the node. */
export function seesHostProcesses(state: RuntimeState, container: Container): boolean {
  const { isHostPid = false, runtimeHandler = "runc" } = sandboxOf(state, container)?.config ?? {};
  return isHostPid && runtimeHandler === "runc";
}

/** Returns the PID under which a container sees its own main process. */
export function mainPidOf(state: RuntimeState, container: Container): number {
  if (targetOf(state, container) !== undefined) return joinedPid(1);
  const isShared = sandboxOf(state, container)?.config.isProcessNamespaceShared === true;
  return isShared ? sharedPid(container.place ?? 0, 1) : 1;
}

/** Returns the index of a sandbox's next container, and the range of 1000 PIDs that it gets in a shared namespace. */
export function nextPlace(state: RuntimeState, sandbox: Sandbox): Partial<Pick<Container, "place" | "nextPid">> {
  if (!sandbox.config.isProcessNamespaceShared) return {};
  const place = Math.max(-1, ...containersIn(state, sandbox).map((other) => other.place ?? 0)) + 1;
  return sandbox.config.isHostPid === true ? { place } : { place, nextPid: (place + 1) * 1000 + 7 };
}

/** The container whose process namespace this one has joined. */
function targetOf(state: RuntimeState, container: Container): Container | undefined {
  const { config } = container;
  if (config.target === undefined || sandboxOf(state, container)?.config.isProcessNamespaceShared === true)
    return undefined;
  const others = containersIn(state, sandboxOf(state, container));
  return others.find((other) => other.view.name === config.target && other.main !== undefined);
}

function listWithPids(container: Container, pidOf: (pid: number) => number): readonly VisibleProcess[] {
  return ownProcesses(container).map((entry) => ({
    ...entry,
    pid: pidOf(entry.pid),
    parent: entry.parent && pidOf(entry.parent),
    container,
    ownPid: entry.pid,
  }));
}

/** In this model, the main process of a joining container gets PID 6, and its other PIDs are offset by 1000. */
function joinedPid(pid: number): number {
  return pid === 1 ? 6 : 1000 + pid;
}

/** Running containers of the pod, in the order in which they were made. */
function membersOf(state: RuntimeState, container: Container): readonly Container[] {
  return containersIn(state, sandboxOf(state, container)).filter((other) => other.main !== undefined);
}

/** In this model, the first four main processes get PIDs 7 to 25, which are below those of nginx's workers. */
function sharedPid(index: number, pid: number): number {
  if (pid !== 1) return pid;
  return index < 4 ? 7 + 6 * index : (index + 1) * 1000;
}

interface OwnProcess {
  readonly pid: number;
  /** 0 if the runtime has started it. */
  readonly parent: number;
  readonly startedAt: Millis;
  readonly until: Millis | undefined;
  readonly command: string;
  /** CPU demand in millicores. */
  readonly cpuMilli: number;
  readonly memoryBytes: number;
}

/** Source: test/parity/data/kubelet/28-inside-a-pod, VmRSS of sleep: 1532 kB. */
const SMALL_PROCESS_BYTES = 1_568_768;

/** Lists a container's processes with their container-local PIDs. Commands of `exec` come last. */
export function ownProcesses(container: Container): readonly OwnProcess[] {
  const processes: OwnProcess[] = [];
  const collect = (task: Task | undefined, words: string, parent: number): void => {
    if (task === undefined || task.kind === "exited") return;
    const server = task.kind === "server" ? task.program : undefined;
    // A subshell has the pid of its parent.
    if (!processes.some(({ pid }) => pid === task.pid))
      processes.push({
        pid: task.pid,
        parent,
        startedAt: startOf(task, container),
        until: task.kind === "wait" ? task.until : undefined,
        command: commandOf(task) ?? words,
        cpuMilli: server?.cpuMilli ?? 0,
        memoryBytes: server?.memoryBytes ?? SMALL_PROCESS_BYTES,
      });
    if (task.kind !== "shell") return;
    collect(task.child, "sh", task.pid);
    for (const child of task.background) collect(child, words, task.pid);
  };
  const { command, args } = container.config;
  const words =
    command.length > 0 || args.length > 0
      ? [...command, ...args]
      : [...container.image.entrypoint, ...container.image.command];
  collect(container.main, words.join(" "), 0);
  for (const { task } of container.commands)
    collect(task, task.kind === "shell" && task.typed !== undefined ? task.shellIdentity.name : "sh", 0);
  return processes;
}

function commandOf(task: Task): string | undefined {
  if (task.kind === "server") return task.program.title ?? task.program.name;
  return task.kind === "wait" ? task.command : undefined;
}

function startOf(task: Task, { view }: Container): Millis {
  return "since" in task ? task.since : (view.startedAt ?? 0);
}

/** A signal that goes to another container of a shared process namespace, or comes from the node. */
export interface SignalMessage extends SentSignal {
  readonly kind: "signal";
  readonly container: string;
  /** The sender runs on the node, so the container's main process still counts as PID 1 of its namespace. */
  readonly isFromNode?: boolean;
  /** It goes to the pause process of the container's sandbox. */
  readonly isForPause?: boolean;
}

/**
 * Separates signals for the container's own processes from those for other containers, and translates the PIDs to
 * container-local ones.
 */
export function routeSignals(
  state: RuntimeState,
  container: Container,
  sent: readonly SentSignal[],
): { readonly own: readonly SentSignal[]; readonly foreign: readonly SignalMessage[] } {
  const hasJoined = targetOf(state, container) !== undefined;
  const hasPrivateNamespace = !hasJoined && sandboxOf(state, container)?.config.isProcessNamespaceShared !== true;
  if (sent.length === 0 || hasPrivateNamespace) return { own: sent, foreign: [] };
  if (seesHostProcesses(state, container)) return routeOnHost(container, sent);
  const visible = processesIn(state, container);
  const own: SentSignal[] = [];
  const foreign: SignalMessage[] = [];
  for (const { pid, signal, delivery } of sent) {
    const target = visible.find((entry) => entry.pid === pid);
    if (target === undefined) continue;
    if (target.container === undefined)
      foreign.push({ kind: "signal", container: container.view.id, pid, signal, isForPause: true });
    else if (target.container.view.id === container.view.id) own.push({ pid: target.ownPid, signal, delivery });
    else {
      const message = {
        kind: "signal",
        container: target.container.view.id,
        pid: target.ownPid,
        signal,
        delivery,
      } as const;
      // The first process of the target is the first of the namespace too.
      foreign.push(hasJoined ? { ...message, isFromNode: true } : message);
    }
  }
  return { own, foreign };
}

function routeOnHost({ view }: Container, sent: readonly SentSignal[]): ReturnType<typeof routeSignals> {
  const addressed = sent.map(({ pid, signal, host }): SignalMessage => {
    const { container = view.id, ownPid = pid } = host ?? {};
    return { kind: "signal", container, pid: ownPid, signal, isFromNode: true };
  });
  return {
    own: addressed.filter(({ container }) => container === view.id),
    foreign: addressed.filter(({ container }) => container !== view.id),
  };
}

/** The runtime delivers signals for other containers as messages to itself. */
export function forwardSignals(foreign: readonly SignalMessage[], self: string): readonly Effect[] {
  return foreign.map((message): Effect => ({ kind: "send", to: self, message }));
}
