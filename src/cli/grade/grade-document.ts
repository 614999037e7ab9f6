import type { NotSimulated } from "@workbook/engine";
import {
  bonusChecksOf,
  type CellSentence,
  fill,
  type Finding,
  followed,
  gapSentence,
  isPrediction,
  isSolvedBy,
  type Lab,
  type PaperResult,
  type Postmortem,
  type Report,
  type ScorecardStage,
  sentenceOf,
  storyOf,
  titleOf,
} from "@workbook/labs";
import { withoutButtons } from "../assignment/without-buttons.ts";
import { joinList, reportText } from "../text.ts";
import type { GradedLearner } from "./class-result.ts";
import type { HeldOutReport } from "./held-out.ts";
import { exerciseNamed } from "../assignment/exercise.ts";
import { roundedPoints, sumOfPoints } from "../assignment/weights.ts";
import { printable, shellWord } from "../output/printable.ts";
import { allWords } from "../custom-labs/loaded-labs.ts";
import { shellOptionsOf } from "./shell-options.ts";
import { isTooSlow } from "./too-slow.ts";

/**
 * The one result from which every reporter is made: `workbook.grade/v1`. Its schema is published as
 * `static/schema/workbook.grade.v1.json`; fields may be added, never changed or taken away under this name.
 */
export interface GradeDocument {
  readonly schema: "workbook.grade/v1";
  readonly engine: string;
  /** When the grade began, on the clock of the machine: ISO 8601 in UTC. */
  readonly startedAt: string;
  readonly passed: boolean;
  readonly points: number;
  readonly maxPoints: number;
  /** The totals of each learner, if a class was graded. */
  readonly learners?: readonly GradedLearner[];
  /** What a reader should know about the grade as a whole. */
  readonly notices?: readonly string[];
  readonly labs: readonly GradedLab[];
  readonly invalid: readonly InvalidSubmission[];
}

/** Why required work scores zero without being graded. */
export type NotGraded = "missing" | "invalid" | "duplicate";

/** The result of one lab or quiz. */
export interface GradedLab {
  readonly learner?: string;
  /** Whether the submission differs from the starter. */
  readonly attempted?: boolean;
  readonly notGraded?: NotGraded;
  /** Set for a quiz without its key. It earns no points, and passes if every answer has the right form. */
  readonly formOnly?: true;
  readonly id: string;
  readonly title: string;
  /** The directory that was graded, and the default file for its findings. */
  readonly path: string;
  readonly file: string;
  readonly engine: string;
  /** Identifies the version of the lab, as in `workbook list --json`. */
  readonly labHash: string;
  readonly seeds: { readonly seed: number; readonly count: number; readonly passed: number };
  /** For held-out seeds: how many schedules ran, and how many passed. */
  readonly heldOut?: { readonly count: number; readonly passed: number };
  readonly digest: string;
  /** The kubeconfig, if a real cluster was used. Only checks on objects are then listed. */
  readonly cluster?: string;
  /** Whether it is solved, which does not always take full points. */
  readonly passed: boolean;
  readonly points: number;
  readonly maxPoints: number;
  /** What the kept rules would earn, before any weight. Set while no goal is met, so that they earn nothing. */
  readonly withheldPoints?: number | undefined;
  /** If a weight has scaled the points: those before, to which the checks add up. */
  readonly unweighted?: { readonly points: number; readonly maxPoints: number };
  readonly durationMs: number;
  readonly events: number;
  readonly checks: readonly GradedCheck[];
  readonly failingSchedule?: GradedSchedule;
  /** When no schedule failed: the upper bound of the failure rate, 3/N with 95 % confidence. */
  readonly failureRateBound?: number;
  /** Features that the answer used and that are not simulated. If the lab failed, it could not be fully judged. */
  readonly notSimulated?: readonly GradedGap[];
  readonly warnings: readonly string[];
  readonly limit?: string;
  /** With a limit: the files that differ from the starter, one of which may be the cause. */
  readonly changedFiles?: readonly string[];
  /** For a practice paper, whose checks are its domains: the tasks and their sub-tasks. */
  readonly paper?: PaperResult;
  /** Set for an incident or a paper that differs between learners. */
  readonly draw?: GradedDraw;
  /** Set if the files are a stage's public checkpoint, whose points the learner may not have earned. */
  readonly isCheckpoint?: boolean;
  /** Files that may hold a better answer than the one that was graded. */
  readonly ungradedFiles?: readonly string[];
  /** Set for a stage of a project. */
  readonly project?: GradedProject;
  /** Set for a level. Only reports for people have it. */
  readonly lesson?: Lesson | undefined;
  /** The ids of the checks whose question was left blank. The JSON report leaves them out. */
  readonly blanks?: readonly string[] | undefined;
}

/** What the page says about a level's answer, in Markdown: the rule of a win, or the reply to one failed check. */
export interface Lesson {
  readonly text: string;
  /** The failed check, if the text says more than its `expected` and `observed`. */
  readonly check?: string;
  readonly next?: string;
  /** The lines of a text picture. */
  readonly picture?: readonly string[];
}

interface GradedProject {
  readonly id: string;
  /** The number of the stage that the files are at. */
  readonly stage: number;
  readonly scorecard: readonly (ScorecardStage & { readonly reached: boolean })[];
}

export interface GradedDraw {
  /** The name that it was drawn from. */
  readonly learner: string;
  /** The incident or paper that was graded. */
  readonly id: string;
  /** Why a teacher should check that it is the learner's own. */
  readonly notices: readonly string[];
}

export interface GradedGap extends NotSimulated {
  readonly message: string;
}

export interface GradedCheck {
  readonly id: string;
  readonly title: string;
  readonly passed: boolean;
  /** Set for a question without which the lab is solved too. */
  readonly isBonus?: true | undefined;
  readonly points: number;
  readonly maxPoints: number;
  readonly message: string;
  readonly expected: string;
  readonly observed: string;
  /** Virtual seconds since boot, as `12.345`; empty where no moment is meant. */
  readonly at: string;
  readonly object: string;
  readonly misconception?: string;
  /** The id of the earlier check whose failure causes this one. */
  readonly blockedBy?: string;
  /** Set if it failed because the files could not be applied. */
  readonly notApplied?: true;
  /** The options with which `workbook shell` steps into the failure. */
  readonly shellOptions?: string;
  /** The line to report it at: the answer to the question, or else the first line that the learner changed. */
  readonly file?: string;
  readonly line?: number;
  /** Set for a table, list or classification that has a wrong cell. */
  readonly cells?: readonly GradedCell[];
}

export interface GradedCell {
  /** `row/column`, or the id of the item. */
  readonly id: string;
  readonly title: string;
  readonly passed: boolean;
  readonly answered: string;
  readonly expected: string;
  readonly message: string;
}

export interface GradedSchedule {
  readonly check: string;
  readonly schedule: number;
  readonly drawn: Readonly<Record<string, number>>;
  readonly smallest: Readonly<Record<string, number>>;
  readonly story: readonly string[];
  readonly replay: string;
}

export interface InvalidSubmission {
  readonly learner?: string;
  readonly path: string;
  readonly file: string;
  readonly line?: number;
  readonly column?: number;
  /** Set for work that the assignment does not have, which costs no points. */
  readonly unassigned?: true;
  readonly message: string;
}

/** What was graded, where, and how long it took. */
export interface GradedSubmission {
  /** A sentence for each file that looks like part of the answer but was not graded. */
  readonly warnings?: readonly string[];
  readonly lab: Lab;
  readonly report: HeldOutReport;
  readonly path: string;
  readonly durationMs: number;
  readonly cluster?: string;
  /** The options that repeat the run. */
  readonly seedOptions?: string;
  /** The seed of the simulated cluster. */
  readonly seed?: number;
  /** Of an incident that has passed, if the options ask for it. */
  readonly postmortem?: Postmortem | undefined;
}

interface Results extends Pick<GradeDocument, "labs" | "invalid" | "notices"> {
  readonly startedAt: Date;
  readonly learners?: GradeDocument["learners"] | undefined;
}

export function documentOf(
  engine: string,
  { startedAt, labs, invalid, learners, notices = [] }: Results,
): GradeDocument {
  return {
    schema: "workbook.grade/v1",
    engine,
    startedAt: startedAt.toISOString(),
    passed: invalid.length === 0 && labs.every((lab) => lab.passed),
    points: sumOfPoints(labs.map((lab) => lab.points)),
    maxPoints: sumOfPoints(labs.map((lab) => lab.maxPoints)),
    ...(learners === undefined ? {} : { learners }),
    ...(notices.length === 0 ? {} : { notices }),
    labs,
    invalid,
  };
}

/** Scales the points so that the lab is worth `weight`. */
export function withWeight(lab: GradedLab, weight: number | undefined): GradedLab {
  if (weight === undefined) return lab;
  const { points, maxPoints } = lab;
  const scaled = maxPoints === 0 ? 0 : roundedPoints((weight * points) / maxPoints);
  return { ...lab, points: scaled, maxPoints: weight, unweighted: { points, maxPoints } };
}

export function gradedLab(graded: GradedSubmission, hideAnswers: boolean): GradedLab {
  const { lab, report, path, durationMs, cluster, warnings = [] } = graded;
  const { engine, digest, points, maxPoints, events, seeds, schedules } = report;
  const bonusChecks = bonusChecksOf(lab);
  const passed = isSolvedBy({ bonusChecks }, report);
  const story = storyOf(report, allWords(report.id));
  const isProperty = schedules.run > 1 && lab.stage === undefined;
  return {
    id: lab.id,
    title: titleOf(report.id, allWords(report.id)),
    path,
    file:
      (lab.stage === undefined ? lab.files.find((file) => file.isEditable)?.path : "task.md") ??
      (lab.predictions.length === 0 ? "commands.sh" : "answers.yaml"),
    engine,
    labHash: exerciseNamed(lab.id).hash,
    seeds: { seed: seeds.seed, count: schedules.run, passed: schedules.passed },
    ...(report.heldOut === undefined ? {} : { heldOut: { count: report.heldOut.run, passed: report.heldOut.passed } }),
    digest,
    ...(cluster === undefined ? {} : { cluster: printable(cluster) }),
    passed,
    points,
    maxPoints,
    withheldPoints: report.withheldPoints,
    durationMs,
    events,
    checks: report.findings.map((finding) => {
      const check: GradedCheck = {
        ...gradedCheck(report, finding),
        ...(bonusChecks.includes(finding.id) && { isBonus: true }),
      };
      if (isTooSlow(report) && finding.reason === "limit-reached")
        return {
          ...check,
          expected: reportText.finishedGrade(),
          observed: reportText.tooSlow(),
          message: reportText.tooSlowAdvice(),
        };
      if (hideAnswers && isQuestion(lab, finding)) return withoutAnswer(check);
      const shellOptions = graded.seed === undefined ? undefined : shellOptionsOf(lab, report, finding, graded.seed);
      return shellOptions === undefined ? check : { ...check, shellOptions };
    }),
    ...(report.failingSchedule === undefined
      ? {}
      : { failingSchedule: { ...scheduleOf(report), story: story.map(printable), replay: replayLine(graded) } }),
    ...(passed && isProperty ? { failureRateBound: 3 / schedules.run } : {}),
    notSimulated: report.notSimulated.map(gradedGap),
    warnings: [
      ...(report.withheldPoints === undefined ? [] : [reportText.noGoalEarnsNothing()]),
      ...warnings,
      ...(report.notes ?? []).map(({ kind, facts }) =>
        fill(allWords().phrases.notes[kind], facts, allWords(report.id).labs[report.id]?.phrases),
      ),
    ].map((warning) => printable(warning)),
    ...(report.limit === undefined ? {} : { limit: report.limit }),
  };
}

/** Whether a check keeps its lab from being solved. A bonus question never does, nor a weak domain of a paper that passes. */
export function isFailure(lab: Pick<GradedLab, "passed">, { passed, isBonus }: GradedCheck): boolean {
  return !passed && isBonus !== true && !lab.passed;
}

export function gradedGap({ command, what, instead }: NotSimulated): GradedGap {
  const gap = {
    command: printable(command),
    what: printable(what),
    ...(instead === undefined ? {} : { instead: printable(instead) }),
  };
  return { ...gap, message: gapSentence(gap, allWords().phrases) };
}

/** What a report says first about a failed lab that met a gap in the simulation. Empty for every other lab. */
export function gapLines({ passed, notSimulated = [] }: GradedLab): readonly string[] {
  if (passed || notSimulated.length === 0) return [];
  return [allWords().phrases.notSimulated.head, ...notSimulated.map(({ message }) => message)];
}

/** Why a lab could not be fully judged, in a few words for a teacher's overview, such as `not simulated: LAB (COMMAND: FEATURE)`. */
export function reviewFlags(lab: GradedLab): readonly string[] {
  if (isTooSlow(lab)) return [reportText.withDetail({ text: lab.id, detail: reportText.tooSlow() })];
  const detail = joinList([...new Set(lab.notSimulated?.map(nameOfGap))]);
  const value = reportText.withDetail({ text: lab.id, detail });
  return gapLines(lab).length === 0 ? [] : [reportText.labeled({ label: allWords().phrases.notSimulated.flag, value })];
}

/** A Pod's generated name tells a teacher nothing, and a command line often shows the feature itself. */
function nameOfGap({ command, what }: NotSimulated): string {
  if (command.startsWith("Pod ")) return what;
  return command.includes(what) ? command : reportText.labeled({ label: command, value: what });
}

/** Reasons to doubt that the right work was graded, or against the right draw. */
export function noticesOf({ id, draw, ungradedFiles, isCheckpoint }: GradedLab): readonly string[] {
  const taken = isCheckpoint === true ? [reportText.onlyCheckpoint()] : [];
  const files = ungradedFiles === undefined ? [] : [reportText.ungradedFiles({ files: joinList(ungradedFiles) })];
  return [...(draw?.notices ?? []), ...files, ...taken].map((value) => reportText.labeled({ label: id, value }));
}

function scheduleOf(report: Report): Omit<GradedSchedule, "story" | "replay"> {
  const failing = report.failingSchedule;
  const { check = "", schedule = 0, drawn = {}, smallest = {} } = failing ?? {};
  return { check, schedule, drawn, smallest };
}

/** The command that shows the same failure again. */
function replayLine({ report, path, seedOptions = `--seed ${report.seeds.seed}` }: GradedSubmission): string {
  const count = (report.failingSchedule?.schedule ?? 0) + 1;
  return `workbook grade ${shellWord(path)} --lab ${report.id} ${seedOptions} --seeds ${count}`;
}

function isQuestion(lab: Lab, finding: Finding): boolean {
  const isAboutAnswer = isPrediction(lab.checks.find(({ id }) => id === finding.id));
  return isAboutAnswer || finding.cells !== undefined || sentenceOf(lab.id, finding).givesAnswer;
}

/** Removes everything that could reveal the correct answer, including the explanation. */
export function withoutAnswer(check: GradedCheck): GradedCheck {
  const { cells: _, ...rest } = check;
  if (check.passed) return { ...rest, message: "" };
  const message = reportText.answersHidden();
  return { ...rest, expected: reportText.correctAnswer(), observed: reportText.wrongAnswer(), message };
}

function gradedCheck(report: Report, finding: Finding): GradedCheck {
  const sentence = sentenceOf(report.id, finding, allWords(report.id));
  return {
    id: finding.id,
    title: sentence.title,
    passed: finding.passed,
    points: finding.points,
    maxPoints: finding.maxPoints,
    message: printable(withoutButtons(sentence.message)),
    expected: printable(sentence.expected),
    observed: printable(sentence.observed),
    at: finding.at === undefined ? "" : (finding.at / 1000).toFixed(3),
    object: printable(finding.object ?? ""),
    ...(finding.misconception === undefined ? {} : { misconception: finding.misconception }),
    ...(finding.blockedBy === undefined ? {} : { blockedBy: finding.blockedBy }),
    ...(finding.reason === "hand-in-failed" ? { notApplied: true } : {}),
    ...(sentence.cells.length === 0 ? {} : { cells: sentence.cells.map(gradedCell) }),
  };
}

/** The path of the file that a check is reported at. */
export function fileOf(lab: GradedLab, check: GradedCheck): string {
  const file = check.file ?? lab.file;
  return lab.path === "." ? file : `${lab.path}/${file}`;
}

/** Describes a wrong cell in one line. For an empty cell, it does not reveal the answer. */
export function wrongCellLine({ title, answered, expected }: GradedCell): string {
  return answered === ""
    ? followed(title, reportText.noAnswer(), allWords().phrases)
    : reportText.wrongCell({ answered: followed(title, answered, allWords().phrases), expected });
}

function gradedCell({ id, title, isRight, answered, expected, message }: CellSentence): GradedCell {
  return {
    id,
    title: printable(title),
    passed: isRight,
    answered: printable(answered),
    expected: printable(expected),
    message: printable(withoutButtons(message)),
  };
}
