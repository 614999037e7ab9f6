// The entry point of a thread's process. A worker thread runs one task at a time, so that the main thread is free to
// report the usage, and to exit with its parent even if a task never ends.
import { type MessagePort, parentPort, Worker } from "node:worker_threads";
import { loadQuickly } from "./quick-loading.ts";
import type { ThreadMessage, ThreadTask } from "./task.ts";
import { loadWarmCore } from "./warm-core.ts";

const USAGE_PERIOD_MILLIS = 200;

/** A message wakes two other threads, which can cost as much as a short schedule. Progress is sent after either of these. */
const PROGRESS_STEP = { share: 0.05, millis: 100 };

if (parentPort === null) supervise(Number(process.argv[2]));
else void work(parentPort);

/** An error of the worker has no listener, so it ends the process with its stack. */
function supervise(memoryBytesMax: number): void {
  const send = (message: ThreadMessage): void => void process.send?.(message, () => {});
  const resourceLimits = { maxOldGenerationSizeMb: memoryBytesMax / 1024 / 1024 };
  const worker = new Worker(new URL(import.meta.url), { resourceLimits }).on("message", send);
  process.on("message", (task) => worker.postMessage(task)).on("disconnect", () => process.exit());
  if (!process.connected) process.exit();
  setInterval(() => {
    const { user, system } = process.cpuUsage();
    send({ kind: "usage", cpuSeconds: (user + system) / 1_000_000, memoryBytes: process.memoryUsage.rss() });
  }, USAGE_PERIOD_MILLIS);
}

async function work(port: MessagePort): Promise<void> {
  const send = (message: ThreadMessage): void => port.postMessage(message);
  loadQuickly();
  let storeBytecode = loadWarmCore();
  const { perform } = await import("./perform.ts");
  port.on("message", (task: ThreadTask) => {
    const outcome = perform(task, progressSender(send));
    storeBytecode?.();
    storeBytecode = undefined;
    send({ kind: "done", outcome });
  });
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
