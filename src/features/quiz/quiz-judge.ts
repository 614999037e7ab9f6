import { resultOf } from "../../runtime/client/call-once.ts";
import { newWorker, preloadParts, returnWorker } from "../../runtime/client/new-worker.ts";
import type { JudgedAnswer, RecordedQuestion } from "../../runtime/protocol/quiz-run.ts";
import type { Completion } from "../../runtime/protocol/session.ts";

export interface Judge {
  readonly judge: (answer: string) => Promise<JudgedAnswer>;
  /** Completes the last word. A worker that has failed gives no completion. */
  readonly complete: (text: string) => Promise<Completion | undefined>;
  readonly close: () => void;
}

/** The longest that an answer may run. The command line allows 6 s of CPU, and a phone is slower. */
const ANSWER_SECONDS_MAX = 20;

/** Judges the answers to one `command` or `fix` question, one after another. */
export function openJudge({ run, parts, solution = "" }: RecordedQuestion): Judge {
  preloadParts(parts);
  const worker = newWorker();
  // The solution sets the cluster up while the learner types, so that this does not use up an answer's time.
  const warmUp = (): void => void worker.call("judge", { run, answer: solution });
  warmUp();
  let isClosed = false;
  const limit = { secondsMax: ANSWER_SECONDS_MAX };
  return {
    judge: async (answer) => {
      const reply = await worker.call("judge", { run, answer }, limit);
      if (reply.kind === "stopped") warmUp();
      return reply.kind === "stopped" ? reply : resultOf(reply);
    },
    complete: async (text) => {
      const reply = await worker.call("completeInQuiz", { run, text }, limit);
      return reply.kind === "done" ? reply.value : undefined;
    },
    close: () => {
      if (isClosed) return;
      isClosed = true;
      if (worker.isIdle()) returnWorker(worker);
      else worker.close();
    },
  };
}
