// Each thread has a process of its own. A worker thread's heap limit alone does not contain every exhaustion: after one
// large allocation, V8 aborts the whole process.
import { type ChildProcess, fork } from "node:child_process";
import type { Socket } from "node:net";
import { extname } from "node:path";
import { MEMORY_BYTES_MAX } from "../limits.ts";
import type { Terminal } from "../terminal.ts";
import type { LevelTask, ThreadMessage, TaskOutcome, ThreadTask } from "./task.ts";

/** A thread that does one task after another. */
export interface Thread {
  readonly perform: (task: ThreadTask | LevelTask, monitor: TaskMonitor) => Promise<TaskOutcome>;
  /** Ends the thread. A running task gets the outcome `stopped`. */
  readonly stop: () => void;
}

/** A limit ends a thread, and so does a crash. */
export interface PooledThread extends Thread {
  readonly state: () => "fresh" | "used" | "ended";
}

export interface TaskMonitor {
  /** How long the task may go without reporting progress before it is stopped. */
  readonly silenceMillisMax: number;
  readonly onShare: (share: number) => void;
}

/** Where the command gets its threads. */
export interface Pool {
  readonly threadsMax: number;
  /** Starts a thread that loads the engine in parallel with this one. It does not keep the process alive if it stays unused. */
  readonly startEarly: () => void;
  /** A thread with that much memory: the one that was started early, or a new one. */
  readonly nextThread: (memoryBytesMax: number) => PooledThread;
  /** Keeps one idle thread for the next tasks, because loading the engine takes longer than most grades. */
  readonly release: (thread: PooledThread, memoryBytesMax: number) => void;
}

/** A thread that was started ahead of time, or is left from earlier tasks. */
let idleThread: PooledThread | undefined;

export const processPool: Pool = {
  threadsMax: Infinity,
  startEarly() {
    idleThread ??= startThread(MEMORY_BYTES_MAX);
  },
  nextThread(memoryBytesMax) {
    const reused = memoryBytesMax === MEMORY_BYTES_MAX ? idleThread : undefined;
    if (reused !== undefined) idleThread = undefined;
    return reused === undefined || reused.state() === "ended" ? startThread(memoryBytesMax) : reused;
  },
  release(thread, memoryBytesMax) {
    if (idleThread === undefined && thread.state() !== "ended" && memoryBytesMax === MEMORY_BYTES_MAX)
      idleThread = thread;
    else thread.stop();
  },
};

/** The caller of a command can pass a pool of its own with the terminal. */
export function poolOf({ pool = processPool }: Terminal & { readonly pool?: Pool }): Pool {
  return pool;
}

function startThread(memoryBytesMax: number): PooledThread {
  let state: ReturnType<PooledThread["state"]> = "fresh";
  let cpuSeconds = 0;
  // The running task's handler.
  let onMessage: ((message: Extract<ThreadMessage, { kind: "share" | "done" }>) => void) | undefined;
  const end = (outcome: TaskOutcome): void => {
    state = "ended";
    child.kill("SIGKILL");
    onMessage?.({ kind: "done", outcome });
  };
  const child = startProcess(memoryBytesMax, end);
  child.on("message", (message: ThreadMessage) => {
    if (message.kind === "out-of-time") return end({ kind: "stopped", limit: `CpuSecondsMax ${message.cpuSeconds}` });
    if (message.kind !== "usage") return onMessage?.(message);
    cpuSeconds = message.cpuSeconds;
    // The limit of the heap does not count buffers.
    if (message.memoryBytes > 2 * memoryBytesMax + OVERHEAD.bytes) end(outOfMemory(memoryBytesMax));
  });
  // While a task runs, its timer keeps this process alive.
  child.unref();
  child.channel?.unref();
  return {
    state: () => state,
    stop: () => end({ kind: "stopped", limit: "ThreadEnded" }),
    perform: (task, { silenceMillisMax, onShare }) =>
      new Promise((resolve) => {
        let before = cpuSeconds;
        let expiry: NodeJS.Immediate | undefined;
        const expire = (): void =>
          end({ kind: "stopped", limit: limitForTimeout(task, silenceMillisMax, cpuSeconds - before) });
        // Messages are read first, because they may have waited while this process ran an editor or was suspended.
        const timer = setTimeout(() => (expiry = setImmediate(expire)), Math.min(silenceMillisMax, TIMER_MILLIS_MAX));
        onMessage = (message) => {
          clearImmediate(expiry);
          before = cpuSeconds;
          timer.refresh();
          if (message.kind === "share") return onShare(message.share);
          clearTimeout(timer);
          onMessage = undefined;
          if (state === "fresh") state = "used";
          resolve(message.outcome);
        };
        if (state === "ended") end({ kind: "stopped", limit: "ThreadEnded" });
        // If this fails, the process has ended, and its exit says why.
        else child.send?.(task, () => {});
      }),
  };
}

/** Node.js fires a longer timer at once. */
const TIMER_MILLIS_MAX = 2 ** 31 - 1;

/** How much of a process's error output is kept. V8 names its cause before a long native stack. */
const ERROR_LENGTH_MAX = 20_000;

/** The words of V8 and Node.js for a full heap, and for an array or a table that cannot grow. */
const OUT_OF_MEMORY = /out of memory|OUT_OF_MEMORY|invalid (?:size|table size|array length)/;

function startProcess(memoryBytesMax: number, onEnd: (outcome: TaskOutcome) => void): ChildProcess {
  const program = new URL(`./thread${extname(import.meta.url)}`, import.meta.url); // In the bundled program, too.
  const child = fork(program, [String(memoryBytesMax)], {
    execArgv: [],
    serialization: "advanced",
    stdio: ["ignore", "ignore", "pipe", "ipc"],
  });
  let stack = "";
  const errors = child.stderr as Socket | null;
  errors?.on("data", (text) => (stack = (stack + String(text)).slice(0, ERROR_LENGTH_MAX))).unref();
  child.on("error", ({ message }) => onEnd({ kind: "broken", message, stack }));
  child.on("close", (code, signal) => {
    const cause = /^\w*Error\b.*/m.exec(stack)?.[0] ?? `the grading process ended with ${signal ?? code}`;
    onEnd(OUT_OF_MEMORY.test(stack) ? outOfMemory(memoryBytesMax) : { kind: "broken", message: cause, stack });
  });
  return child;
}

function outOfMemory(memoryBytesMax: number): TaskOutcome {
  return { kind: "stopped", limit: `MemoryBytesMax ${memoryBytesMax}` };
}

/** What a process uses beyond its task, such as loading the engine and collecting garbage. */
const OVERHEAD = { factor: 2, seconds: 10, bytes: 512 * 1024 * 1024 };

/** A silent grade has exceeded its own limit only if it has clearly had that much processor time. Otherwise the machine was too slow. */
export function limitForTimeout(task: ThreadTask | LevelTask, millis: number, usedSeconds: number): string {
  if ("grade" in task) return limitForTimeout(task.grade, millis, usedSeconds);
  return (task.kind === "grade" || task.kind === "judge" || task.kind === "level") &&
    usedSeconds > task.cpuSeconds * OVERHEAD.factor + OVERHEAD.seconds
    ? `CpuSecondsMax ${task.cpuSeconds}`
    : `SilenceMillisMax ${millis}`;
}
