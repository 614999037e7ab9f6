// What the worker does for mock exams. It loads this module on demand.
import { drawPaper, type Lab, type Materials, openPaper, paperResult, prepare, quickReport } from "@workbook/labs";
import { catalogIn, literalFinding, literalGap, type Report, sheetOf, type Translation } from "@workbook/labs";
import type { PaperResult, PaperSheet, TaskAttempt, WantedPaper } from "@workbook/labs";
import curricula from "../../../../docs/exam.json" with { type: "json" };
import { translationFor } from "../../../runtime/simulation/page-language.ts";
import { createExamHost, type ExamHost } from "./exam-host.ts";
import type { PaperWork } from "../../../kinds/exam/protocol.ts";
import { dataSourceIn } from "../../../runtime/simulation/labs/generated-labs.ts";
import type { ClusterEvent, ClusterStart } from "../../../runtime/protocol/protocol.ts";

type Post = (message: ClusterEvent) => void;

function materialsIn(translation: Translation | undefined): Materials {
  return { exams: catalogIn(translation, "docs/exam.json", curricula).exams, source: dataSourceIn(translation) };
}

/** Undefined, after a `failed` message, if the paper cannot be opened. */
export function startExam(
  { lab, hostState = [] }: ClusterStart,
  post: Post,
  translation?: Translation,
): ExamHost | undefined {
  const paper = openPaper(lab, materialsIn(translation));
  if (!("problem" in paper)) return createExamHost(sheetOf(paper), hostState as PaperWork, post, translation);
  post({ kind: "failed", message: paper.problem });
  return undefined;
}

/** Returns the id of a new paper. */
export function choosePaper(wanted: WantedPaper): string {
  const id = drawPaper(wanted, materialsIn(translationFor("generated")));
  if (typeof id !== "string") throw new Error(id.problem);
  return id;
}

export function openSheet(id: string): { kind: "sheet"; sheet: PaperSheet } {
  return { kind: "sheet", sheet: sheetOf(paperOf(id)) };
}

/** The attempts are in the order of the paper's tasks. */
export function gradePaper(
  args: { id: string; attempts: readonly Omit<TaskAttempt, "report">[] },
  onProgress: (share: number) => void,
): { kind: "result"; result: PaperResult } {
  const paper = paperOf(args.id);
  const attempts = paper.tasks.map(({ lab }, index) => {
    const { commands = [], seconds = 0 } = args.attempts[index] ?? {};
    const report = commands.length === 0 ? undefined : reportOf(lab, commands);
    onProgress((index + 1) / paper.tasks.length);
    return { commands, seconds, report };
  });
  return { kind: "result", result: paperResult(paper, attempts) };
}

function paperOf(id: string): Parameters<typeof sheetOf>[0] {
  const paper = openPaper(id, materialsIn(translationFor("generated")));
  if ("problem" in paper) throw new Error(paper.problem);
  return paper;
}

function reportOf(lab: Lab, commands: readonly string[]): Report {
  const report = quickReport(lab, { files: {}, answers: {}, commands }, prepare(lab));
  return {
    ...report,
    findings: report.findings.map(literalFinding),
    notSimulated: report.notSimulated.map(literalGap),
  };
}
