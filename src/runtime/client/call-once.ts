import { workerText } from "../../text/worker.ts";
import type { ArgsOf, Failure, ProgressOf, Reply, ResultOf } from "../protocol/calls.ts";
import type { Methods, Unanswered } from "./engine-worker.ts";
import { newWorker, returnWorker } from "./new-worker.ts";

interface CallListener<Result, Progress> {
  readonly onResult: (result: Result | Failure) => void;
  readonly onProgress?: (progress: Progress) => void;
}

/** Makes one call in a worker of its own, which is the spare one afterwards. Returns a function that cancels the call, as an effect does. */
export function callOnce<Method extends keyof Methods>(
  method: Method,
  args: ArgsOf<Methods[Method]>,
  { onResult, onProgress }: CallListener<ResultOf<Methods[Method]>, ProgressOf<Methods[Method]>>,
): () => void {
  const worker = newWorker();
  let isOver = false;
  void worker.call(method, args, { onProgress }).then((reply) => {
    if (isOver) return;
    isOver = true;
    if (reply.kind === "done") returnWorker(worker);
    else worker.close();
    onResult(resultOf(reply));
  });
  return () => {
    if (!isOver) worker.close();
    isOver = true;
  };
}

/** The value of a reply, or the reason why it has none. */
export function resultOf<Result>(reply: Reply<Result>): Result | Failure {
  return reply.kind === "done" ? reply.value : failureIn(reply);
}

export function failureIn(reply: Unanswered): Failure {
  if (reply.kind === "failed") return reply;
  return { kind: "failed", message: reply.kind === "stopped" ? workerText.noProgress(reply) : workerText.noAnswer() };
}
