// The table of what the page can call, beside a cluster's `ClusterQueries`.
// The types of a call's arguments, progress and result follow from its handler.
import type { QuestionRun, Submission } from "@workbook/labs";
import { replayWork } from "../features/assignment/worker/replay-work.ts";
import { exportDrillPatch, replayOne, runDrills } from "../features/drill/worker/serve.ts";
import { choosePaper, gradePaper, openSheet } from "../features/exam/worker/exams.ts";
import { drawFault } from "../features/incident/worker/fault-picture.ts";
import { chooseIncident, drawIncidents, openIncident, writePostmortem } from "../features/incident/worker/incidents.ts";
import { serveYear } from "../features/project/worker/year.ts";
import { completeAnswer, serveJudge } from "../features/quiz/worker/serve.ts";
import { serve } from "../pictures/worker/explorable/serve.ts";
import { drawCheck } from "../pictures/worker/lab-picture/serve.ts";
import type { CheckedDrawing, RunRequest, Sighting } from "../runtime/protocol/lab-picture.ts";
import type { JudgedAnswer } from "../runtime/protocol/quiz-run.ts";
import type { Completion, MisconceptionOutcome } from "../runtime/protocol/session.ts";
import { findLab, runBelief } from "../runtime/simulation/labs/labs.ts";
import { playBatch } from "../runtime/simulation/labs/stage-check.ts";
import { catchLoadFailure } from "../runtime/simulation/parts.ts";
import { bootedWorld } from "../workbench/worker/boot.ts";
import { failureClip } from "../workbench/worker/failure-clip.ts";
import { evaluateOrPlan, prepare, prepareCheck } from "./check-handlers.ts";

export interface Handlers {
  readonly prepare: typeof prepare;
  readonly prepareCheck: typeof prepareCheck;
  readonly evaluate: typeof evaluateOrPlan;
  readonly play: typeof playBatch;
  readonly redraw: (args: {
    lab: string;
    request: RunRequest;
    seen: readonly Sighting[];
  }) => CheckedDrawing | undefined;
  readonly clip: typeof failureClip;
  readonly runDrills: typeof runDrills;
  readonly replayDrill: typeof replayOne;
  readonly exportDrillPatch: typeof exportDrillPatch;
  readonly chooseIncident: typeof chooseIncident;
  readonly drawIncidents: typeof drawIncidents;
  readonly replayWork: typeof replayWork;
  readonly openIncident: typeof openIncident;
  readonly writePostmortem: typeof writePostmortem;
  readonly drawFault: typeof drawFault;
  readonly choosePaper: typeof choosePaper;
  readonly openSheet: typeof openSheet;
  readonly gradePaper: typeof gradePaper;
  readonly explore: typeof serve;
  readonly year: typeof serveYear;
  /** Sets a lab's cluster up in advance. The `start` that follows tries again, and reports a failure. */
  readonly boot: (lab: string) => void;
  /** Loads the code and the data of a lab, which a generated one has much of. */
  readonly load: (lab: string) => void;
  readonly believe: (args: { lab: string; submission: Submission; belief: string }) => MisconceptionOutcome;
  readonly judge: (args: { run: QuestionRun; answer: string }) => JudgedAnswer;
  readonly completeInQuiz: (args: { run: QuestionRun; text: string }) => Completion;
}

// A module's namespace would spare the list above, but makes the bundler add a script that every worker has to fetch.
export const HANDLERS: Handlers = {
  prepare,
  prepareCheck,
  evaluate: evaluateOrPlan,
  play: playBatch,
  redraw: ({ lab, request, seen }) => drawCheck(lab, request, seen),
  clip: failureClip,
  runDrills,
  replayDrill: replayOne,
  exportDrillPatch,
  chooseIncident,
  drawIncidents,
  replayWork,
  openIncident,
  writePostmortem,
  drawFault,
  choosePaper,
  openSheet,
  gradePaper,
  explore: serve,
  year: serveYear,
  boot: (lab) => void catchLoadFailure(() => bootedWorld(findLab(lab))),
  load: (lab) => void catchLoadFailure(() => findLab(lab)),
  believe: ({ lab, submission, belief }) => runBelief(lab, submission, belief),
  judge: ({ run, answer }) => serveJudge(run, answer),
  completeInQuiz: ({ run, text }) => completeAnswer(run, text),
};
