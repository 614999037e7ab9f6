import type { FromWorker, ToWorker } from "../../../runtime/protocol/protocol.ts";
import { workerFailure } from "../../../runtime/protocol/load-failure.ts";
import { newWorker } from "../../../runtime/client/new-worker.ts";
import type { YearAnswer, YearRequest } from "../../../runtime/protocol/year.ts";

/** Plays a year in a worker of its own. Returns a function that cancels it. */
export function runYear(ask: YearRequest, onAnswer: (answer: YearAnswer) => void): () => void {
  const worker = newWorker();
  const receive = (answer: YearAnswer): void => {
    if (answer.kind === "failed" || answer.kind === "done") worker.terminate();
    onAnswer(answer);
  };
  worker.addEventListener("message", ({ data }: MessageEvent<FromWorker>) => {
    if (data.kind === "failed") receive(data);
    if (data.kind === "year") receive(data.answer);
  });
  worker.addEventListener("error", (event) => receive({ kind: "failed", message: workerFailure(event) }));
  worker.postMessage({ kind: "year", id: 0, ask } satisfies ToWorker);
  return () => worker.terminate();
}
