// One-off simulations, each in a worker of its own.
import type { Submission } from "@workbook/labs";
import type { FromWorker, ToWorker } from "../protocol/protocol.ts";
import { workerFailure } from "../protocol/load-failure.ts";
import { newWorker } from "./new-worker.ts";
import type { MisconceptionOutcome, ReadAlong, ChapterStep } from "../protocol/session.ts";

interface Failed {
  readonly kind: "failed";
  readonly message: string;
}

/** Runs a submission twice: under the real rules, and as if a misconception were true. */
export function runBelief(lab: string, submission: Submission, belief: string): Promise<MisconceptionOutcome> {
  return requestOnce({ kind: "believe", id: 0, lab, submission, belief }, (response) =>
    response.kind === "believed" ? response.believed : undefined,
  );
}

/** Runs the given steps of a chapter in a new cluster. */
export function readAlong(chapter: string, steps: readonly ChapterStep[]): Promise<ReadAlong> {
  return requestOnce({ kind: "read", id: 0, chapter, steps }, (response) =>
    response.kind === "read" ? response.read : undefined,
  );
}

/** Sends one request to a new worker, and terminates it after the response. */
function requestOnce<T>(message: ToWorker, resultOf: (response: FromWorker) => T | undefined): Promise<T | Failed> {
  return new Promise((resolve) => {
    const worker = newWorker();
    const finish = (response: T | Failed): void => {
      worker.terminate();
      resolve(response);
    };
    worker.addEventListener("message", ({ data }: MessageEvent<FromWorker>) => {
      const response = data.kind === "failed" ? data : resultOf(data);
      if (response !== undefined) finish(response);
    });
    worker.addEventListener("error", (event) => finish({ kind: "failed", message: workerFailure(event) }));
    worker.postMessage(message);
  });
}
