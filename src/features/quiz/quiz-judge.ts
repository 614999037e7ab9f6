import type { QuestionRun } from "@workbook/labs";
import type { FromWorker, ToWorker } from "../../runtime/protocol/protocol.ts";
import { workerFailure } from "../../runtime/protocol/load-failure.ts";
import { newWorker, preloadParts, returnWorker } from "../../runtime/client/new-worker.ts";
import type { JudgedAnswer, RecordedQuestion } from "../../runtime/protocol/quiz-run.ts";
import type { Completion } from "../../runtime/protocol/session.ts";

export interface Judge {
  readonly judge: (answer: string) => Promise<JudgedAnswer>;
  /** Completes the last word. A worker that has failed gives no completion. */
  readonly complete: (text: string) => Promise<Completion | undefined>;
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
  const track = async <Reply extends JudgedAnswer | FromWorker>(response: Promise<Reply>): Promise<Reply> => {
    pending++;
    const reply = await response;
    pending--;
    clearTimeout(timer);
    if (reply.kind === "failed" || reply.kind === "stopped") discard();
    return reply;
  };
  const start = (): StartedWorker => {
    const worker = newWorker();
    return { worker, warmedUp: track(requestVerdict(worker, run, solution)) };
  };
  const send = async (answer: string): Promise<JudgedAnswer> => {
    const { worker, warmedUp } = (started ??= start());
    // A slow connection must not use up the answer's time.
    const warmUp = await warmedUp;
    if (warmUp.kind === "failed") return warmUp;
    const stopped = new Promise<JudgedAnswer>((resolve) => {
      timer = setTimeout(() => resolve({ kind: "stopped", seconds: ANSWER_SECONDS_MAX }), ANSWER_SECONDS_MAX * 1000);
    });
    return track(Promise.race([requestVerdict(worker, run, answer), stopped]));
  };
  const complete = async (text: string): Promise<Completion | undefined> => {
    const { worker, warmedUp } = (started ??= start());
    if ((await warmedUp).kind === "failed") return undefined;
    const reply = await track(request(worker, { kind: "complete-answer", id: 0, run, text }, "completed"));
    return reply.kind === "completed" ? reply.completion : undefined;
  };
  const enqueue = <Result>(task: () => Promise<Result>): Promise<Result> => {
    const result = queue.then(task);
    queue = result;
    return result;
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
  return {
    judge: (answer) => enqueue(() => send(answer)),
    complete: (text) => enqueue(() => complete(text)),
    close,
  };
}

async function requestVerdict(worker: Worker, run: QuestionRun, answer: string): Promise<JudgedAnswer> {
  const reply = await request(worker, { kind: "judge", run, answer }, "judged");
  return reply.kind === "judged" ? reply.judged : reply;
}

type ReplyOf<Kind> = Extract<FromWorker, { readonly kind: Kind }>;

function request<Kind extends FromWorker["kind"]>(
  worker: Worker,
  message: ToWorker,
  expected: Kind,
): Promise<ReplyOf<Kind> | ReplyOf<"failed">> {
  const isExpected = (data: FromWorker): data is ReplyOf<Kind> => data.kind === expected;
  return new Promise((resolve) => {
    const listeners = new AbortController();
    const finish = (reply: ReplyOf<Kind> | ReplyOf<"failed">): void => {
      listeners.abort();
      resolve(reply);
    };
    const onMessage = ({ data }: MessageEvent<FromWorker>): void => {
      if (data.kind === "failed" || isExpected(data)) finish(data);
    };
    worker.addEventListener("message", onMessage, listeners);
    worker.addEventListener("error", (event) => finish({ kind: "failed", message: workerFailure(event) }), listeners);
    worker.postMessage(message);
  });
}
