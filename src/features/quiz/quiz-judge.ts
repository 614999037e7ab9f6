import type { FromWorker, ToWorker } from "../../runtime/protocol/protocol.ts";
import { workerFailure } from "../../runtime/protocol/load-failure.ts";
import { newWorker, preloadParts, returnWorker } from "../../runtime/client/new-worker.ts";
import type { JudgedAnswer, RecordedQuestion } from "../../runtime/protocol/quiz-run.ts";

export interface Judge {
  readonly judge: (answer: string) => Promise<JudgedAnswer>;
  readonly close: () => void;
}

/** The longest that an answer may run on the reader's clock. The command line allows 6 s of CPU, and a phone is slower. */
const ANSWER_SECONDS_MAX = 20;

interface StartedWorker {
  readonly worker: Worker;
  /** The verdict on the solution, which sets the cluster up and loads what an answer needs. */
  readonly warmedUp: Promise<JudgedAnswer>;
}

/** Judges the answers to one `command` or `fix` question, one after another. A worker that has failed or was stopped is replaced for the next. */
export function openJudge({ run, parts, solution = "" }: RecordedQuestion): Judge {
  let started: StartedWorker | undefined;
  let queue: Promise<unknown>;
  let timer: ReturnType<typeof setTimeout> | undefined;
  let pending = 0;
  const discard = (): void => {
    started?.worker.terminate();
    started = undefined;
  };
  const track = async (response: Promise<JudgedAnswer>): Promise<JudgedAnswer> => {
    pending++;
    const judged = await response;
    pending--;
    clearTimeout(timer);
    if (judged.kind === "failed" || judged.kind === "stopped") discard();
    return judged;
  };
  const start = (): StartedWorker => {
    const worker = newWorker();
    return { worker, warmedUp: track(request(worker, { kind: "judge", run, answer: solution })) };
  };
  const send = async (answer: string): Promise<JudgedAnswer> => {
    const { worker, warmedUp } = (started ??= start());
    // A slow connection must not use up the answer's time.
    const warmUp = await warmedUp;
    if (warmUp.kind === "failed") return warmUp;
    const stopped = new Promise<JudgedAnswer>((resolve) => {
      timer = setTimeout(() => resolve({ kind: "stopped", seconds: ANSWER_SECONDS_MAX }), ANSWER_SECONDS_MAX * 1000);
    });
    return track(Promise.race([request(worker, { kind: "judge", run, answer }), stopped]));
  };
  const judge = (answer: string): Promise<JudgedAnswer> => {
    const judged = queue.then(() => send(answer));
    queue = judged;
    return judged;
  };
  const close = (): void => {
    clearTimeout(timer);
    if (pending > 0 || started === undefined) return discard();
    returnWorker(started.worker);
    started = undefined;
  };
  preloadParts(parts);
  // The worker warms up while the learner types.
  started = start();
  queue = started.warmedUp;
  return { judge, close };
}

function request(worker: Worker, message: ToWorker): Promise<JudgedAnswer> {
  return new Promise((resolve) => {
    const listeners = new AbortController();
    const finish = (judged: JudgedAnswer): void => {
      listeners.abort();
      resolve(judged);
    };
    const onMessage = ({ data }: MessageEvent<FromWorker>): void => {
      if (data.kind === "judged") finish(data.judged);
      if (data.kind === "failed") finish(data);
    };
    worker.addEventListener("message", onMessage, listeners);
    worker.addEventListener("error", (event) => finish({ kind: "failed", message: workerFailure(event) }), listeners);
    worker.postMessage(message);
  });
}
