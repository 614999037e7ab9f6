import type { Translation } from "@workbook/labs";
import type { ExamHost } from "./exam-host.ts";
import * as exams from "./exams.ts";
import type { Host } from "../../../workbench/worker/host.ts";
import type { FromWorker } from "../../../runtime/protocol/protocol.ts";

/** A host that also answers questions about mock exams, and that can start a paper in place of a lab. */
export function withExams(
  lab: Host,
  post: (message: FromWorker) => void,
  translation: () => Translation | undefined = () => undefined,
): Host {
  let exam: ExamHost | undefined;
  return {
    receive: (message) => {
      if (message.kind === "exam") {
        const { id, ask } = message;
        post({
          kind: "examined",
          id,
          answer: exams.serveExam(ask, exam, (share) => post({ kind: "share", id, share }), translation()),
        });
      } else if (message.kind === "start" && message.lab.startsWith("paper/"))
        exam = exams.startExam(message, post, translation());
      else (exam ?? lab).receive(message);
    },
    pass: (millis, budget) => (exam ?? lab).pass(millis, budget),
  };
}
