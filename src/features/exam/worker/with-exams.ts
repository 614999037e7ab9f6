import type { Translation } from "@workbook/labs";
import type { ExamHost } from "./exam-host.ts";
import * as exams from "./exams.ts";
import type { Host } from "../../../workbench/worker/host.ts";
import type { ClusterEvent } from "../../../runtime/protocol/protocol.ts";

/** A host that also answers questions about mock exams, and that can start a paper in place of a lab. */
export function withExams(
  lab: Host,
  post: (message: ClusterEvent) => void,
  translation: () => Translation | undefined = () => undefined,
): Host {
  let exam: ExamHost | undefined;
  return {
    receive: (message) => {
      if (message.kind === "exam") {
        post({ kind: "examined", id: message.id, answer: exams.serveExam(message.ask, exam, () => {}) });
      } else if (message.kind === "start" && message.lab.startsWith("paper/"))
        exam = exams.startExam(message, post, translation());
      else (exam ?? lab).receive(message);
    },
    pass: (millis, budget) => (exam ?? lab).pass(millis, budget),
  };
}
