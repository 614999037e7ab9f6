import {
  begin,
  compileLab,
  type CustomLab,
  customTrialsOf,
  type Grading,
  isFinished,
  type Lab,
  labOf,
  type LabSource,
  mutationOf,
  mutationTrials,
  pinnedDigestOf,
  type Prepared,
  prepare,
  quizTrialsOf,
  quizzes,
  reportOf,
  startOf,
  step,
  trialsOf,
} from "@workbook/labs";
import { generatedLabOf } from "../generated-labs.ts";
import { labAsHandedOut } from "../lock/handout.ts";
import type { Outcome, Task } from "./task.ts";

/** Does a task to its end. A broken engine is an outcome, so that the thread lives on. */
export function perform(task: Task, onShare: (share: number) => void): Outcome {
  try {
    return outcomeOf(task, onShare);
  } catch (error) {
    const known = error instanceof Error ? error : new Error(String(error));
    return { kind: "broken", message: known.message, stack: known.stack ?? "" };
  }
}

function outcomeOf(task: Task, onShare: (share: number) => void): Outcome {
  switch (task.kind) {
    case "grade":
      return graded(task, onShare);
    case "verify-lab":
      return verifiedLab(task, onShare);
    case "verify-custom": {
      const attempts = customTrialsOf(compiled(task.source), task.answers);
      const trials = attempts.map((attempt, index) => {
        onShare(index / attempts.length);
        return attempt();
      });
      return { kind: "verified", trials };
    }
    case "repeat":
      return repeated(task, onShare);
    case "verify-quiz": {
      const quiz = quizzes.find(({ chapter }) => chapter === task.chapter);
      return { kind: "verified", trials: quiz === undefined ? [] : quizTrialsOf(quiz).map((trial) => trial()) };
    }
  }
}

function labNamed(id: string): Lab {
  const lab = labOf(id) ?? generatedLabOf(id)?.lab;
  if (lab === undefined) throw new Error(`there is no lab ${id}`);
  return lab;
}

let latestCustom: CustomLab | undefined;

/** Consecutive tasks share one compiled lab, and therefore its prepared cluster. */
function compiled(source: LabSource): CustomLab {
  if (latestCustom !== undefined && JSON.stringify(latestCustom.source) === JSON.stringify(source)) return latestCustom;
  const custom = compileLab(source);
  if ("problem" in custom) throw new Error(custom.problem.message);
  latestCustom = custom;
  return custom;
}

/** One value for each earlier version, so that its tasks share a prepared cluster too. */
const earlierLabs = new Map<string, Lab>();

function labToGrade({ lab: id, source, handout }: Extract<Task, { kind: "grade" }>): Lab {
  if (source !== undefined) return compiled(source).lab;
  if (handout === undefined) return labNamed(id);
  const key = JSON.stringify([id, handout]);
  const lab = earlierLabs.get(key) ?? labAsHandedOut(labNamed(id), handout);
  earlierLabs.set(key, lab);
  return lab;
}

/** The latest lab's cluster: of a class many answers to one lab follow each other, and all of them start there. */
let latest: { readonly lab: Lab; readonly seed: number; readonly prepared: Prepared } | undefined;

function preparedFor(lab: Lab, seed: number): Prepared {
  if (latest?.lab !== lab || latest.seed !== seed) latest = { lab, seed, prepared: prepare(lab, seed) };
  return latest.prepared;
}

/** How many schedules pass between two looks at the clock. */
const SCHEDULES_PER_LOOK = 10;

function graded(task: Extract<Task, { kind: "grade" }>, onShare: (share: number) => void): Outcome {
  const lab = labToGrade(task);
  const startedAt = performance.now();
  const before = cpuSeconds();
  // Node.js 20 reports only the whole process, whose other threads must not count. One thread cannot use more than the elapsed time.
  const used = (): number => Math.min(cpuSeconds() - before, (performance.now() - startedAt) / 1000);
  const seeds = { seed: task.scheduleSeed ?? task.seed, count: task.count };
  let grading: Grading = begin(lab, task.submission, seeds, preparedFor(lab, task.seed));
  while (!isFinished(grading)) {
    grading = step(grading, SCHEDULES_PER_LOOK);
    onShare(grading.run / task.count);
    if (used() > task.cpuSeconds && !isFinished(grading)) {
      grading = { ...grading, limit: `CpuSecondsMax ${task.cpuSeconds}` };
    }
  }
  return { kind: "graded", report: reportOf(grading), durationMs: Math.round(performance.now() - startedAt) };
}

/** Processor time of this thread; the collector's helpers do not count against the answer. */
function cpuSeconds(): number {
  const { user, system } = process.threadCpuUsage?.() ?? process.cpuUsage();
  return (user + system) / 1_000_000;
}

function verifiedLab(task: Extract<Task, { kind: "verify-lab" }>, onShare: (share: number) => void): Outcome {
  const lab = labNamed(task.lab);
  const parts = task.mutants ? 2 : 1;
  const attempts = trialsOf(lab);
  const trials = attempts.map((attempt, index) => {
    onShare(index / attempts.length / parts);
    return attempt();
  });
  if (!task.mutants) return { kind: "verified", trials };
  const mutation = mutationOf(lab, (share) => onShare((1 + share) / parts));
  return { kind: "verified", trials: [...trials, ...mutationTrials(mutation)], mutation };
}

function repeated({ lab: id, times }: Extract<Task, { kind: "repeat" }>, onShare: (share: number) => void): Outcome {
  const lab = labNamed(id);
  // What is right is read once: it comes from the same worlds, which are built anew each time.
  const { truth } = prepare(lab);
  const digests = new Set<string>();
  for (let time = 0; time < times; time++) {
    digests.add(pinnedDigestOf(lab, { start: startOf(lab), truth }));
    onShare((time + 1) / times);
  }
  return { kind: "repeated", digests: [...digests] };
}
