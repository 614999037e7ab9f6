// The entry point of a worker thread: runs one task at a time and reports its progress.
import { parentPort } from "node:worker_threads";
import { loadQuickly } from "./quick-loading.ts";
import type { ThreadMessage, ThreadTask } from "./task.ts";

loadQuickly();
const port = parentPort;
if (port === null) throw new Error("thread.ts is started as a thread");

function send(message: ThreadMessage): void {
  port?.postMessage(message);
}

void import("./perform.ts").then(({ perform }) =>
  port.on("message", (task: ThreadTask) => {
    send({ kind: "done", outcome: perform(task, (share) => send({ kind: "share", share })) });
  }),
);
