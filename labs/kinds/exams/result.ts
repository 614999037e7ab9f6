// The result of a paper, as plain data.
import { forfeited } from "../../grading/findings/broken-rules.ts";
import type { Finding, Report } from "../../model/report.ts";
import { withCommon, wordsFrom } from "../../text/english.ts";
import { gapSentence, sentenceIn } from "../../text/sentence.ts";
import type { Words } from "../../text/words.ts";
import { type Domain, type Paper, type PaperSheet, type PaperTask, sheetOf, type TaskSheet } from "./paper.ts";

/** What the learner did in one task. */
export interface TaskAttempt {
  /** In the format of `commands.sh`. */
  readonly commands: readonly string[];
  readonly seconds: number;
  /** Absent if there are no commands, because an untouched task earns nothing. */
  readonly report?: Report | undefined;
}

interface Score {
  readonly points: number;
  readonly maxPoints: number;
  /** The share of the weight that was earned, rounded down. */
  readonly percent: number;
  readonly seconds: number;
}

export interface PaperResult extends Omit<PaperSheet, "tasks">, Score {
  readonly passed: boolean;
  readonly domains: readonly (Omit<Domain, "competencies"> & Score)[];
  readonly tasks: readonly TaskResult[];
  /** The chapters behind the tasks that lost points, with the largest loss first. */
  readonly readNext: readonly { readonly chapter: string; readonly tasks: readonly number[] }[];
}

export interface TaskResult extends TaskSheet, Score, Pick<PaperTask, "competency" | "chapter" | "explanation"> {
  /** The id of the domain. */
  readonly domain: string;
  readonly subTasks: readonly SubTaskResult[];
  /** The guards that failed. Any of them costs all points of the task. */
  readonly brokenRules: readonly SubTaskResult[];
  /** The learner's commands, without the recorded pauses. */
  readonly commands: readonly string[];
  readonly solution: readonly string[];
  /** A sentence for each gap in the simulation that a task without full points met. */
  readonly notSimulated: readonly string[];
  /** The limit that stopped the grade. */
  readonly limit?: string;
}

export interface SubTaskResult extends Pick<Finding, "id" | "passed" | "points" | "maxPoints"> {
  readonly title: string;
  /** What the check found instead; empty if it passed or the task is untouched. */
  readonly observed: string;
}

/** `attempts` is in the order of the tasks. */
export function paperResult(paper: Paper, attempts: readonly (TaskAttempt | undefined)[]): PaperResult {
  const sheet = sheetOf(paper);
  const tasks = sheet.tasks.flatMap((taskSheet, index) => {
    const task = paper.tasks[index];
    return task === undefined
      ? []
      : [taskResult(taskSheet, task, attempts[index] ?? { commands: [], seconds: 0 }, wordsFrom(paper.translation))];
  });
  const domains = paper.exam.domains.flatMap(({ id, title, weight }) => {
    const domainTasks = tasks.filter(({ domain }) => domain === id);
    return domainTasks.length === 0 ? [] : [{ id, title, weight, ...scoreOf(domainTasks) }];
  });
  const score = scoreOf(tasks);
  return {
    ...sheet,
    ...score,
    passed: score.percent >= sheet.passPercent,
    domains,
    tasks,
    readNext: readNextOf(tasks),
  };
}

/** A guard is a rule of the task. Keeping it earns nothing, and breaking it costs every point. */
function applyGuardPenalty<Graded extends Report>(report: Graded): Graded {
  const broken = report.findings.find(({ passed, maxPoints }) => !passed && maxPoints === 0);
  if (broken === undefined) return report;
  return { ...report, points: 0, findings: report.findings.map((finding) => forfeited(finding, broken)) };
}

function taskResult(
  sheet: TaskSheet,
  task: PaperTask,
  { commands, seconds, report }: TaskAttempt,
  { common, phrases }: Words,
): TaskResult {
  const { lab, domain, competency, chapter, explanation } = task;
  const words = withCommon(task.words, common);
  const { findings = [], notSimulated = [], limit } = report === undefined ? {} : applyGuardPenalty(report);
  const checks = lab.checks.map(({ id, points: maxPoints }): SubTaskResult => {
    const finding = findings.find((candidate) => candidate.id === id);
    const { passed = maxPoints === 0, points = 0 } = finding ?? {};
    const observed = finding === undefined ? "" : sentenceIn(words, finding, phrases).observed;
    return { id, title: words.checks[id]?.title ?? id, passed, points, maxPoints, observed };
  });
  const points = sum(checks, (check) => check.points);
  const maxPoints = sum(checks, (check) => check.maxPoints);
  return {
    ...sheet,
    domain: domain.id,
    competency,
    chapter,
    explanation,
    points,
    maxPoints,
    percent: percentOf(points, maxPoints),
    seconds,
    subTasks: checks.filter((check) => check.maxPoints > 0),
    brokenRules: checks.filter((check) => check.maxPoints === 0 && !check.passed && limit === undefined),
    commands: commands.filter((line) => !PAUSE.test(line)),
    solution: lab.solution.commands,
    notSimulated: points === maxPoints ? [] : notSimulated.map((gap) => gapSentence(gap, phrases)),
    ...(limit === undefined ? {} : { limit }),
  };
}

/** A recorded pause always has a fraction. */
const PAUSE = /^sleep \d+\.\d+$/;

function scoreOf(tasks: readonly TaskResult[]): Score {
  return {
    points: sum(tasks, ({ points }) => points),
    maxPoints: sum(tasks, ({ maxPoints }) => maxPoints),
    percent: percentOf(
      sum(tasks, earnedWeight),
      sum(tasks, ({ weight }) => weight),
    ),
    seconds: sum(tasks, ({ seconds }) => seconds),
  };
}

function earnedWeight({ weight, points, maxPoints }: TaskResult): number {
  return (weight * points) / maxPoints;
}

/** The small addition keeps a sum of fractions from falling just below a whole number. */
function percentOf(part: number, whole: number): number {
  return Math.floor((100 * part) / whole + 1e-6);
}

function readNextOf(tasks: readonly TaskResult[]): PaperResult["readNext"] {
  const missed = tasks.filter(({ points, maxPoints }) => points < maxPoints);
  const lostWeight = (chapterTasks: readonly TaskResult[]): number =>
    sum(chapterTasks, (task) => task.weight - earnedWeight(task));
  return [...Map.groupBy(missed, ({ chapter }) => chapter)]
    .toSorted(([, one], [, other]) => lostWeight(other) - lostWeight(one))
    .map(([chapter, chapterTasks]) => ({ chapter, tasks: chapterTasks.map(({ number }) => number) }));
}

function sum<Item>(items: readonly Item[], valueOf: (item: Item) => number): number {
  return items.reduce((total, item) => total + valueOf(item), 0);
}
