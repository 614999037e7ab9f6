// Shortcuts for a test that opens many labs in one page: they share one warm engine, and a stage is solved without playing its bad days.
import type { Page } from "@playwright/test";
import { type Lab, pointsOf } from "@workbook/labs";
import { PROGRESS_SCHEMA } from "../../../src/runtime/storage/progress.ts";
import { answerOf } from "../../../src/cards/lab-cards.ts";
import type { FromWorker, ToWorker } from "../../../src/runtime/protocol/protocol.ts";

declare global {
  var labWorker: Worker;
}

/** An init script. Loading and compiling the engine takes longer than most labs, so the page gets one lasting worker for each kind of job. */
export function reuseWorkers(): void {
  const RealWorker = Worker;
  const jobs = new Map<string, { worker: Worker; owner: ReusedWorker; isStale: boolean }>();
  let count = 0;
  let runningLab: string | undefined;
  class ReusedWorker extends EventTarget {
    /** Each lab counts its requests from zero, and must not get a late answer to those of the lab before it. */
    firstId = ++count * 1_000_000;
    job: ReturnType<typeof jobs.get>;
    create: () => Worker;
    constructor(url: string, options: WorkerOptions) {
      super();
      this.create = () => new RealWorker(url, options);
    }
    postMessage(message: ToWorker): void {
      const method = message.kind === "call" ? message.method : undefined;
      const isStage = method === "evaluate" && JSON.stringify(message).includes('"lab":"project/');
      if (message.kind === "call" && (method === "boot" || isStage))
        return this.receive({ kind: "reply", id: this.firstId + message.id, reply: { kind: "cancelled" } });
      const isExperiment = message.kind === "start" && message.lab === runningLab;
      if (message.kind === "start") runningLab = message.lab;
      const job = (this.job ??= this.take(isExperiment ? "experiment" : (method ?? message.kind)));
      if (job.owner === this)
        job.worker.postMessage("id" in message ? { ...message, id: this.firstId + message.id } : message);
    }
    receive(message: FromWorker): void {
      const data = "id" in message ? { ...message, id: message.id - this.firstId } : message;
      this.dispatchEvent(new MessageEvent("message", { data }));
    }
    take(kind: string) {
      const job = jobs.get(kind) ?? { worker: this.create(), owner: this, isStale: false };
      if (kind === "start") globalThis.labWorker = this as unknown as Worker;
      // Until it has replied to this, the worker's messages are about the previous lab.
      job.isStale = ["start", "experiment"].includes(kind) && jobs.has(kind);
      if (job.isStale)
        job.worker.postMessage({ kind: "call", id: -1, method: "typed", args: undefined } satisfies ToWorker);
      if (!jobs.has(kind))
        job.worker.addEventListener("message", ({ data }: MessageEvent<FromWorker>) => {
          if (job.isStale) job.isStale = data.kind !== "reply" || data.id !== -1;
          else job.owner.receive(data);
        });
      job.owner = this;
      jobs.set(kind, job);
      return job;
    }
    terminate(): void {
      if (jobs.get("start")?.owner === this) runningLab = undefined;
    }
  }
  Object.assign(globalThis, { Worker: ReusedWorker });
}

/** It needs `reuseWorkers`, and the lab's view must be open. */
export async function showSolvedStage(page: Page, lab: Lab): Promise<void> {
  const { files, commands, answers } = lab.solution;
  const lines = [...(lab.takesCommands === true ? commands : []), ...lab.handIn];
  const messages: ToWorker[] = [
    { kind: "pace", pace: 0 },
    ...Object.entries(files).map(([path, text]) => ({ kind: "write", path, text }) as const),
    ...[...lines, "sleep 20"].map((line) => ({ kind: "command", line }) as const),
  ];
  if (lines.length > 0) await page.evaluate(runAtOnce, messages);
  const points = pointsOf(lab);
  const work = { version: lab.version, passed: true, points, maxPoints: points, attempts: 1, hints: 0 };
  const savedAnswers = Object.fromEntries(Object.entries(answers).map(([id, answer]) => [id, answerOf(answer)]));
  const labs = { [lab.id]: { ...work, files, answers: savedAnswers, savedAt: Date.now() } };
  // The page takes this for the work of another tab.
  await page.evaluate(
    (text) => {
      localStorage.setItem("workbook.record", text);
      dispatchEvent(new StorageEvent("storage"));
    },
    JSON.stringify({ schema: PROGRESS_SCHEMA, items: {}, labs }),
  );
}

/** Runs in the page. It skips time until the commands have ended, and returns when the view has been sent the result. */
function runAtOnce(messages: readonly ToWorker[]): Promise<void> {
  const worker = labWorker;
  const send = (message: ToWorker) => worker.postMessage(message);
  let hasBegun = false;
  let hasEnded = false;
  let skippedTo = 0;
  return new Promise((resolve, reject) => {
    worker.addEventListener("message", ({ data }: MessageEvent<FromWorker>) => {
      if (data.kind === "failed") reject(new Error(data.message));
      if (data.kind === "reply" && JSON.stringify(data.reply).includes('"kind":"data"') && hasEnded) resolve();
      if (data.kind !== "frame") return;
      const { isBusy, now, editing, typed } = data.frame;
      if (editing !== undefined) reject(new Error(`${editing.line} opens an editor`));
      hasBegun ||= isBusy && typed.at(-1) === "sleep 20";
      hasEnded = hasBegun && !isBusy;
      if (!isBusy || now < skippedTo) return;
      skippedTo = now + Math.max(hasBegun ? 20_000 : 3000, Math.floor(now / 4));
      send({ kind: "catch-up", at: skippedTo });
    });
    messages.forEach(send);
  });
}
