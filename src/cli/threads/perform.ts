import {
  begin,
  chapterOf,
  compileLab,
  type CustomLab,
  customTrialsOf,
  type Grading,
  hasRunEnough,
  isFinished,
  isIncident,
  judgeTypedAnswer,
  type Lab,
  labOf,
  type LabSource,
  mutationOf,
  mutationTrials,
  pinnedDigestOf,
  playSchedule,
  type Postmortem,
  postmortemOf,
  type Prepared,
  prepare,
  quizTrialsOf,
  reportOf,
  runTrialsOf,
  startOf,
  step,
  trialsOf,
  withPlayed,
} from "@workbook/labs";
import { performDrillTask } from "../drill/drill-task.ts";
import { generatedLabIn, generatedLabOf } from "../input/generated-labs.ts";
import { labAsHandedOut } from "../lock/handout.ts";
import type { GradeTask, JudgeTask, PlayedBatch, PostmortemRequest, TaskOutcome, ThreadTask } from "./task.ts";

/** Runs a task to completion. An exception becomes an outcome, so that the thread survives. */
export function perform(task: ThreadTask, onProgress: (fraction: number) => void): TaskOutcome {
  try {
    return outcomeOf(task, onProgress);
  } catch (error) {
    const cause = error instanceof Error ? error : new Error(String(error));
    return { kind: "broken", message: cause.message, stack: cause.stack ?? "" };
  }
}

function outcomeOf(task: ThreadTask, onProgress: (fraction: number) => void): TaskOutcome {
  switch (task.kind) {
    case "grade":
      return runGrade(task, { played: [], usedSeconds: 0 }, onProgress);
    case "play":
      return { kind: "played", ...play(task.grade, task.schedules, onProgress) };
    case "complete":
      return runGrade(task.grade, task, onProgress);
    case "verify-lab":
      return verifyLab(task, onProgress);
    case "verify-custom": {
      const attempts = customTrialsOf(compileCached(task.source), task.answers);
      const trials = attempts.map((attempt, index) => {
        onProgress(index / attempts.length);
        return attempt();
      });
      return { kind: "verified", trials };
    }
    case "drill":
    case "check-patch":
      return performDrillTask(task);
    case "repeat":
      return repeatReference(task, onProgress);
    case "judge":
      return judge(task);
    case "verify-custom-quiz":
      return { kind: "verified", trials: runTrialsOf(task.quiz) };
    case "verify-quiz": {
      const quiz = chapterOf(task.chapter)?.quiz;
      return { kind: "verified", trials: quiz === undefined ? [] : quizTrialsOf(quiz).map((trial) => trial()) };
    }
  }
}

const QUOTED_LINES_MAX = 3;
const QUOTED_LENGTH_MAX = 300;

function judge({ run, answer }: JudgeTask): TaskOutcome {
  const { verdict, shortfall, transcript, lookalike } = judgeTypedAnswer(run, answer);
  const lines = transcript.findLast((entry) => entry.kind === "command")?.output ?? [];
  return {
    kind: "judged",
    verdict,
    lookalike,
    shortfall,
    output: lines.slice(-QUOTED_LINES_MAX).join(" ").slice(0, QUOTED_LENGTH_MAX),
  };
}

function labNamed(id: string): Lab {
  const lab = labOf(id) ?? generatedLabOf(id)?.lab;
  if (lab === undefined) throw new Error(`there is no lab ${id}`);
  return lab;
}

let latestCustom: CustomLab | undefined;

/** Consecutive tasks share one compiled lab, and therefore its prepared cluster. */
function compileCached(source: LabSource): CustomLab {
  if (latestCustom !== undefined && JSON.stringify(latestCustom.source) === JSON.stringify(source)) return latestCustom;
  const custom = compileLab(source);
  if ("problem" in custom) throw new Error(custom.problem.message);
  latestCustom = custom;
  return custom;
}

/** One value for each earlier version, so that its tasks share a prepared cluster too. */
const earlierLabs = new Map<string, Lab>();

function labToGrade({ lab: id, source, handout }: GradeTask): Lab {
  if (source !== undefined) return compileCached(source).lab;
  if (handout === undefined) return labNamed(id);
  const key = JSON.stringify([id, handout]);
  const lab = earlierLabs.get(key) ?? labAsHandedOut(labNamed(id), handout);
  earlierLabs.set(key, lab);
  return lab;
}

/** Caches the last lab's starting cluster, because a class's submissions for one lab are graded in a row. */
let latestPrepared: { readonly lab: Lab; readonly seed: number; readonly prepared: Prepared } | undefined;

function preparedFor(lab: Lab, seed: number): Prepared {
  if (latestPrepared?.lab !== lab || latestPrepared.seed !== seed)
    latestPrepared = { lab, seed, prepared: prepare(lab, seed) };
  return latestPrepared.prepared;
}

/** An answer that has been applied, and the processor time that this took. */
interface Begun {
  readonly key: string;
  readonly grading: Grading;
  readonly startedAt: number;
  readonly usedSeconds: number;
}

/** The answer whose schedules this thread is playing. */
let latestBegun: Begun | undefined;

function beginCached(task: GradeTask): Begun {
  const key = JSON.stringify({ ...task, postmortem: undefined });
  if (latestBegun?.key === key) return latestBegun;
  const lab = labToGrade(task);
  // The clock starts after this, or the first answer of a class would have less time than the others.
  const prepared = preparedFor(lab, task.seed);
  const startedAt = performance.now();
  const elapsed = startCpuClock();
  const grading = begin(lab, task.submission, { seed: task.scheduleSeed ?? task.seed, count: task.count }, prepared);
  latestBegun = { key, grading, startedAt, usedSeconds: elapsed() };
  return latestBegun;
}

function play(task: GradeTask, schedules: readonly number[], onProgress: (fraction: number) => void): PlayedBatch {
  const { grading } = beginCached(task);
  const elapsed = startCpuClock();
  const played = (isFinished(grading) ? [] : schedules).map((schedule, index) => {
    onProgress(index / schedules.length);
    return playSchedule(grading, schedule);
  });
  return { played, usedSeconds: elapsed() };
}

const SCHEDULES_PER_CPU_CHECK = 10;

function runGrade(task: GradeTask, before: PlayedBatch, onProgress: (fraction: number) => void): TaskOutcome {
  const { startedAt, ...begun } = beginCached(task);
  latestBegun = undefined;
  const elapsed = startCpuClock();
  const usedSeconds = (): number => begun.usedSeconds + before.usedSeconds + elapsed();
  let grading = withPlayed(begun.grading, before.played);
  while (!isFinished(grading)) {
    grading = step(grading, 1);
    onProgress(grading.run / task.count);
    const isCheckDue = grading.run % SCHEDULES_PER_CPU_CHECK === 0 || hasRunEnough(grading) || before.played.length > 0;
    if (isCheckDue && usedSeconds() > task.cpuSeconds && needsSimulation(grading)) {
      grading = { ...grading, limit: `CpuSecondsMax ${task.cpuSeconds}` };
    }
  }
  const report = reportOf(grading);
  const durationMs = Math.round(performance.now() - startedAt);
  const postmortem =
    report.passed && task.postmortem !== undefined ? postmortemIn(grading, task.postmortem) : undefined;
  return { kind: "graded", report, durationMs, postmortem };
}

/** Whether the next step plays a schedule or shrinks a failure. The limit never discards a verdict that is already known. */
function needsSimulation(grading: Grading): boolean {
  if (isFinished(grading)) return false;
  return hasRunEnough(grading) ? grading.passed < grading.run : grading.played?.has(grading.run) !== true;
}

function postmortemIn({ lab, start, staged }: Grading, { translation }: PostmortemRequest): Postmortem | undefined {
  const incident = generatedLabIn(translation, lab.id);
  if (incident === undefined || !isIncident(incident)) return undefined;
  return postmortemOf(incident, start, staged.world, translation);
}

/** Returns a function that gives the processor time since this call. */
function startCpuClock(): () => number {
  const startedAt = performance.now();
  const before = cpuSeconds();
  // Node.js 20 reports only the whole process, whose other threads must not count. One thread cannot use more than the elapsed time.
  return () => Math.min(cpuSeconds() - before, (performance.now() - startedAt) / 1000);
}

/** This thread's CPU time, so that the garbage collector's threads do not count against the submission. */
function cpuSeconds(): number {
  const { user, system } = process.threadCpuUsage?.() ?? process.cpuUsage();
  return (user + system) / 1_000_000;
}

function verifyLab(
  task: Extract<ThreadTask, { kind: "verify-lab" }>,
  onProgress: (fraction: number) => void,
): TaskOutcome {
  const lab = labNamed(task.lab);
  const parts = task.mutants ? 2 : 1;
  const attempts = trialsOf(lab);
  const trials = attempts.map((attempt, index) => {
    onProgress(index / attempts.length / parts);
    return attempt();
  });
  if (!task.mutants) return { kind: "verified", trials };
  const mutation = mutationOf(lab, (fraction) => onProgress((1 + fraction) / parts));
  return { kind: "verified", trials: [...trials, ...mutationTrials(mutation)], mutation };
}

function repeatReference(
  { lab: id, times }: Extract<ThreadTask, { kind: "repeat" }>,
  onProgress: (fraction: number) => void,
): TaskOutcome {
  const lab = labNamed(id);
  // Computes the expected answers only once, because every repetition rebuilds the same worlds.
  const { truth } = prepare(lab);
  const digests = new Set<string>();
  for (let time = 0; time < times; time++) {
    digests.add(pinnedDigestOf(lab, { start: startOf(lab), truth }));
    onProgress((time + 1) / times);
  }
  return { kind: "repeated", digests: [...digests] };
}
