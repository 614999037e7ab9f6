import { useEffect, useRef } from "react";
import type { openJudge } from "../quiz-judge.ts";
import type { JudgedAnswer, RecordedQuestion } from "../../../runtime/protocol/quiz-run.ts";

type Judge = ReturnType<typeof openJudge>;

export interface QuestionJudge {
  readonly judge: (recorded: RecordedQuestion, text: string) => Promise<JudgedAnswer>;
  readonly complete: Judge["complete"];
}

/** Judges and completes typed answers. While `isWanted`, a worker holds the question's cluster, so that it is ready before the learner is. */
export function useJudge(recorded: RecordedQuestion | undefined, isWanted: boolean): QuestionJudge {
  const opened = useRef<Promise<Judge>>(undefined);
  useEffect(() => {
    if (!isWanted || recorded === undefined) return undefined;
    opened.current ??= open(recorded);
    return () => {
      void opened.current?.then((judge) => judge.close());
      opened.current = undefined;
    };
  }, [recorded, isWanted]);
  return {
    judge: async (question, text) => {
      const judge = await (opened.current ??= open(question));
      const judged = await judge.judge(text);
      if (judged.kind === "failed") {
        judge.close();
        opened.current = undefined;
      }
      return judged;
    },
    complete: async (text) => (await opened.current)?.complete(text),
  };
}

async function open(recorded: RecordedQuestion): Promise<Judge> {
  try {
    return (await import("../quiz-judge.ts")).openJudge(recorded);
  } catch (error) {
    return {
      judge: () => Promise.resolve({ kind: "failed", message: String(error) }),
      complete: () => Promise.resolve(undefined),
      close: () => undefined,
    };
  }
}
