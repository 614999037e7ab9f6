// The entry point of a thread's process. A worker thread runs one task at a time, so that the main thread is free to
// report the usage, and to exit with its parent even if a task never ends.
import { type MessagePort, parentPort, Worker } from "node:worker_threads";
import { watchCpu } from "./cpu-watchdog.ts";
import { loadQuickly } from "./quick-loading.ts";
import type { CpuAllowance, LevelTask, OnClockStart, ThreadMessage, ThreadTask } from "./task.ts";

/** What the worker thread tells the main thread, which passes on all but the start of the clock. */
type WorkerMessage = ThreadMessage | ({ readonly kind: "clock-started" } & CpuAllowance);

const USAGE_PERIOD_MILLIS = 200;

/** A message wakes two other threads, which can cost as much as a short schedule. Progress is sent after either of these. */
const PROGRESS_STEP = { share: 0.05, millis: 100 };

if (parentPort === null) supervise(Number(process.argv[2]));
else void work(parentPort);

/** An error of the worker has no listener, so it ends the process with its stack. */
function supervise(memoryBytesMax: number): void {
  const send = (message: ThreadMessage): void => void process.send?.(message, () => {});
  const resourceLimits = { maxOldGenerationSizeMb: memoryBytesMax / 1024 / 1024 };
  const worker = new Worker(new URL(import.meta.url), { resourceLimits });
  const watchdog = watchCpu(worker);
  worker.on("message", (message: WorkerMessage) => {
    if (message.kind === "clock-started") return watchdog.start(message);
    if (message.kind === "done") watchdog.stop();
    send(message);
  });
  process.on("message", (task) => worker.postMessage(task)).on("disconnect", () => process.exit());
  if (!process.connected) process.exit();
  setInterval(() => {
    const { user, system } = process.cpuUsage();
    send({ kind: "usage", cpuSeconds: (user + system) / 1_000_000, memoryBytes: process.memoryUsage.rss() });
    void watchdog.check().then((used) => used && send({ kind: "out-of-time", cpuSeconds: used.cpuSeconds }));
  }, USAGE_PERIOD_MILLIS);
}

async function work(port: MessagePort): Promise<void> {
  const send = (message: WorkerMessage): void => port.postMessage(message);
  const onClockStart: OnClockStart = (allowance) => send({ ...allowance, kind: "clock-started" });
  loadQuickly();
  const { perform } = await import("./perform.ts");
  const take = async (task: ThreadTask | LevelTask): Promise<void> => {
    // Only a level needs the drawings, which would slow down the start of every grade.
    const outcome =
      task.kind === "level"
        ? await (await import("./level/calls.ts")).performCall(task, onClockStart)
        : perform(task, progressSender(send), onClockStart);
    send({ kind: "done", outcome });
  };
  port.on("message", (task: ThreadTask | LevelTask) => void take(task));
}

function progressSender(send: (message: ThreadMessage) => void): (share: number) => void {
  let sent = { share: 0, at: performance.now() };
  return (share) => {
    const at = performance.now();
    if (share - sent.share < PROGRESS_STEP.share && at - sent.at < PROGRESS_STEP.millis) return;
    sent = { share, at };
    send({ kind: "share", share });
  };
}
