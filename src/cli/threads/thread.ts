// The entry point of a worker thread: runs one task at a time and reports its progress.
import { parentPort } from "node:worker_threads";
import { loadQuickly } from "./quick-loading.ts";
import type { ThreadMessage, ThreadTask } from "./task.ts";
import { loadWarmCore } from "./warm-core.ts";

loadQuickly();
let storeBytecode = loadWarmCore();
const port = parentPort;
if (port === null) throw new Error("thread.ts is started as a thread");

function send(message: ThreadMessage): void {
  port?.postMessage(message);
}

/** A message wakes the main thread, which can cost as much as a short schedule. Progress is sent after either of these. */
const PROGRESS_STEP = { share: 0.05, millis: 100 };

function progressSender(): (share: number) => void {
  let sent = { share: 0, at: performance.now() };
  return (share) => {
    const at = performance.now();
    if (share - sent.share < PROGRESS_STEP.share && at - sent.at < PROGRESS_STEP.millis) return;
    sent = { share, at };
    send({ kind: "share", share });
  };
}

void import("./perform.ts").then(({ perform }) =>
  port.on("message", (task: ThreadTask) => {
    const outcome = perform(task, progressSender());
    storeBytecode?.();
    storeBytecode = undefined;
    send({ kind: "done", outcome });
  }),
);
