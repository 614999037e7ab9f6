// The table of what the page can call: each export is a method, as is each of a cluster's `ClusterQueries`.
// The types of a call's arguments, progress and result follow from its handler.
import type { QuestionRun, Submission } from "@workbook/labs";
import { readAlong } from "../features/book/worker/read-along.ts";
import { exportDrillPatch, replayOne, runDrills } from "../features/drill/worker/serve.ts";
import { choosePaper, gradePaper, openSheet } from "../features/exam/worker/exams.ts";
import { chooseIncident, openIncident, writePostmortem } from "../features/incident/worker/incidents.ts";
import { serveYear } from "../features/project/worker/year.ts";
import { completeAnswer, serveJudge } from "../features/quiz/worker/serve.ts";
import { serve } from "../pictures/worker/explorable/serve.ts";
import type { JudgedAnswer } from "../runtime/protocol/quiz-run.ts";
import type { ChapterStep, Completion, MisconceptionOutcome, ReadAlong } from "../runtime/protocol/session.ts";
import { findLab, runBelief } from "../runtime/simulation/labs/labs.ts";
import { catchLoadFailure } from "../runtime/simulation/parts.ts";
import { bootedWorld } from "../workbench/worker/boot.ts";
import { evaluateOrPlan, play, prepare, redraw } from "./check-handlers.ts";

export { evaluateOrPlan as evaluate, play, prepare, redraw };
export { exportDrillPatch, replayOne as replayDrill, runDrills };
export { chooseIncident, choosePaper, gradePaper, openIncident, openSheet, writePostmortem };
export { serve as explore, serveYear as year };

/** Sets a lab's cluster up in advance. The `start` that follows tries again, and reports a failure. */
export function boot(lab: string): void {
  catchLoadFailure(() => bootedWorld(findLab(lab)));
}

export function believe(args: { lab: string; submission: Submission; belief: string }): MisconceptionOutcome {
  return runBelief(args.lab, args.submission, args.belief);
}

export function read(args: { chapter: string; steps: readonly ChapterStep[] }): ReadAlong {
  return readAlong(args.chapter, args.steps);
}

export function judge(args: { run: QuestionRun; answer: string }): JudgedAnswer {
  return serveJudge(args.run, args.answer);
}

export function completeInQuiz(args: { run: QuestionRun; text: string }): Completion {
  return completeAnswer(args.run, args.text);
}
