// What the worker does for mock exams. It loads this module on demand.
import { drawPaper, type Lab, type Materials, openPaper, paperResult, prepare, quickReport } from "@workbook/labs";
import { catalogIn, literalFinding, literalGap, type Report, sheetOf, type Translation } from "@workbook/labs";
import curricula from "../../../../docs/exam.json" with { type: "json" };
import type { ExamResponse, ExamRequest } from "../../../runtime/protocol/exam.ts";
import { createExamHost, type ExamHost } from "./exam-host.ts";
import { dataSourceIn } from "../../../runtime/simulation/labs/generated-labs.ts";
import type { ClusterEvent, ClusterStart } from "../../../runtime/protocol/protocol.ts";

type Post = (message: ClusterEvent) => void;

function materialsIn(translation: Translation | undefined): Materials {
  return { exams: catalogIn(translation, "docs/exam.json", curricula).exams, source: dataSourceIn(translation) };
}

/** Undefined, after a `failed` message, if the paper cannot be opened. */
export function startExam(
  { lab, work = [] }: ClusterStart,
  post: Post,
  translation?: Translation,
): ExamHost | undefined {
  const paper = openPaper(lab, materialsIn(translation));
  if (!("problem" in paper)) return createExamHost(sheetOf(paper), work, post, translation);
  post({ kind: "failed", message: paper.problem });
  return undefined;
}

export function serveExam(
  request: ExamRequest,
  onProgress: (share: number) => void,
  translation?: Translation,
): ExamResponse {
  const id = request.kind === "draw" ? drawPaper(request, materialsIn(translation)) : request.paper;
  const paper = typeof id === "string" ? openPaper(id, materialsIn(translation)) : id;
  if ("problem" in paper) return { kind: "failed", message: paper.problem };
  if (request.kind !== "grade") return { kind: "sheet", sheet: sheetOf(paper) };
  const attempts = paper.tasks.map(({ lab }, index) => {
    const { commands = [], seconds = 0 } = request.attempts[index] ?? {};
    const report = commands.length === 0 ? undefined : reportOf(lab, commands);
    onProgress((index + 1) / paper.tasks.length);
    return { commands, seconds, report };
  });
  return { kind: "result", result: paperResult(paper, attempts) };
}

function reportOf(lab: Lab, commands: readonly string[]): Report {
  const report = quickReport(lab, { files: {}, answers: {}, commands }, prepare(lab));
  return {
    ...report,
    findings: report.findings.map(literalFinding),
    notSimulated: report.notSimulated.map(literalGap),
  };
}
