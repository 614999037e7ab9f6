// The drill's two workers. A run never yields, so it is cancelled by ending its worker, and replays need another one.
import type { DrillInput, DrillReplay } from "@workbook/labs";
import type { FromWorker, ToWorker } from "../../runtime/protocol/protocol.ts";
import type {
  DrillFailure,
  DrillRequest,
  Exported,
  Replayed,
  RunAnswer,
  RunRequest,
} from "../../runtime/protocol/drill.ts";
import { workerFailure } from "../../runtime/protocol/load-failure.ts";
import { newWorker, returnWorker } from "../../runtime/client/new-worker.ts";

/** Returns a function that cancels the run. */
export function runDrills(ask: RunRequest, onAnswer: (answer: RunAnswer) => void): () => void {
  const worker = newWorker();
  const listeners = new AbortController();
  const cancel = (): void => {
    if (!listeners.signal.aborted) worker.terminate();
    listeners.abort();
  };
  const receive = (answer: RunAnswer): void => {
    if (answer.kind === "failed") cancel();
    if (answer.kind === "done" || answer.kind === "refused") {
      listeners.abort();
      returnWorker(worker);
    }
    onAnswer(answer);
  };
  const onMessage = ({ data }: MessageEvent<FromWorker>): void => {
    if (data.kind === "failed") receive(data);
    if (data.kind === "drill" && data.answer.kind !== "replayed" && data.answer.kind !== "exported")
      receive(data.answer);
  };
  worker.addEventListener("message", onMessage, listeners);
  worker.addEventListener("error", (event) => receive({ kind: "failed", message: workerFailure(event) }), listeners);
  worker.postMessage({ kind: "drill", id: 0, ask } satisfies ToWorker);
  return cancel;
}

export interface Replayer {
  readonly replay: (input: DrillInput, replay: DrillReplay) => Promise<Replayed | DrillFailure>;
  readonly exportPatch: (input: DrillInput) => Promise<Exported | DrillFailure>;
  /** Ends the worker. The next replay starts a new one. */
  readonly close: () => void;
}

export function createReplayer(): Replayer {
  const inputKeys = new WeakMap<DrillInput, number>();
  const pending = new Map<number, (answer: Replayed | Exported | DrillFailure) => void>();
  let worker: Worker | undefined;
  let lastId = 0;
  const close = (): void => {
    worker?.terminate();
    worker = undefined;
    pending.clear();
  };
  const fail = (message: string): void => {
    for (const resolve of pending.values()) resolve({ kind: "failed", message });
    close();
  };
  const start = (): Worker => {
    const started = newWorker();
    started.addEventListener("error", (event) => fail(workerFailure(event)));
    started.addEventListener("message", ({ data }: MessageEvent<FromWorker>) => {
      if (data.kind === "failed") fail(data.message);
      if (data.kind !== "drill" || (data.answer.kind !== "replayed" && data.answer.kind !== "exported")) return;
      pending.get(data.id)?.(data.answer);
      pending.delete(data.id);
    });
    return started;
  };
  const request = (ask: DrillRequest): Promise<Replayed | Exported | DrillFailure> =>
    new Promise((resolve) => {
      lastId += 1;
      pending.set(lastId, resolve);
      worker ??= start();
      worker.postMessage({ kind: "drill", id: lastId, ask } satisfies ToWorker);
    });
  return {
    close,
    replay: (input, replay) => {
      const inputKey = inputKeys.get(input) ?? lastId + 1;
      inputKeys.set(input, inputKey);
      return request({ kind: "replay", input, inputKey, replay }) as Promise<Replayed | DrillFailure>;
    },
    exportPatch: (input) => request({ kind: "export", input }) as Promise<Exported | DrillFailure>,
  };
}
