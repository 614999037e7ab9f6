import type { Translation } from "@workbook/labs";
import type { ExamHost } from "./exam-host.ts";
import * as exams from "./exams.ts";
import type { ClusterHost } from "../../../workbench/worker/host.ts";
import type { ClusterEvent } from "../../../runtime/protocol/protocol.ts";

/** A host that can start the paper of a mock exam in place of a lab. */
export function withExams(
  lab: ClusterHost,
  post: (message: ClusterEvent) => void,
  translation: () => Translation | undefined = () => undefined,
): ClusterHost {
  let exam: ExamHost | undefined;
  return {
    // The lab's host has no cluster during an exam, so it refuses the queries that would help the learner.
    queries: {
      ...lab.queries,
      complete: (line) => (exam ?? lab.queries).complete(line),
      hostState: () => exam?.work() ?? [],
    },
    receive: (message) => {
      if (message.kind === "start" && message.lab.startsWith("paper/"))
        exam = exams.startExam(message, post, translation());
      else (exam ?? lab).receive(message);
    },
    pass: (millis, budget) => (exam ?? lab).pass(millis, budget),
  };
}
