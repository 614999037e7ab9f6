import { familyOf, type Lab, planSpread, type Report, reportOfStopped } from "@workbook/labs";
import { idForLearner } from "../exercises/generated-entries.ts";
import { customLabOf, labsOptionFor } from "../custom-labs/loaded-labs.ts";
import { cpuSecondsFor, silenceMillisFor } from "../limits.ts";
import { printable, shellWord } from "../output/printable.ts";
import { progressOn } from "../output/progress.ts";
import type { ParsedSubmission } from "../submission/submission.ts";
import { programInvocation, type Terminal } from "../terminal.ts";
import { poolOf } from "../threads/start-thread.ts";
import { cliText } from "../text.ts";
import { cpuSecondsForAnswer } from "../threads/answer-limit.ts";
import { performAll } from "../threads/pool.ts";
import type { GradeTask, TaskOutcome, ThreadTask } from "../threads/task.ts";
import type { GradedSubmission } from "../results/graded-lab.ts";
import type { GradeOptions } from "./grade-options.ts";
import { hasSchedules, withHeldOut } from "../results/held-out.ts";
import { digestOf } from "../collect/work.ts";
import { isTooSlow, stopText } from "../results/too-slow.ts";

/** A submission to run in the simulation. */
export interface SimulationRequest extends Omit<ParsedSubmission, "folder"> {
  readonly path: string;
  /** Selects the fault schedules without changing the cluster, so the answers to questions stay the same. */
  readonly scheduleSeed: number | undefined;
}

/** Grades each run under its own seed and the held-out seeds. Identical tasks are performed once. */
export async function simulate(
  runs: readonly SimulationRequest[],
  options: GradeOptions,
  terminal: Terminal,
): Promise<readonly GradedSubmission[]> {
  const distinct = new Map<string, GradeTask>();
  const keysByRun = runs.map((run) =>
    tasksOf(run, options).map((task) => {
      const key = keyOf(task);
      if (!options.outcomes.has(key)) distinct.set(key, task);
      return key;
    }),
  );
  // Consecutive tasks of one lab and seed share a prepared cluster.
  const tasks = [...distinct.values()].toSorted((left, right) => {
    if (left.lab === right.lab) return left.seed - right.seed;
    return left.lab < right.lab ? -1 : 1;
  });
  const progress = progressOn(terminal, "graded", runs.length);
  const outcomes = await performAll(tasks, {
    pool: poolOf(terminal),
    threads: options.threads,
    planOf: ({ lab: id, count }, cores) => {
      const run = runs.find(({ lab }) => lab.id === id);
      return run && planSpread(run.lab, { count, cores });
    },
    silenceMillisMax: silenceMillisOf,
    onShare: progress.show,
  });
  progress.end();
  for (const [index, outcome] of outcomes.entries()) options.outcomes.set(keyOf(tasks[index]), outcome);
  return runs.map((run, index) => {
    const { lab, path, warnings } = run;
    const runOutcomes = (keysByRun[index] ?? []).flatMap((key) => options.outcomes.get(key) ?? []);
    const [publicReport, ...heldOutReports] = runOutcomes.map((outcome) => reportIn(run, outcome, options, terminal));
    const report = withHeldOut(
      lab,
      publicReport ?? reportOfStopped(lab, { seed: lab.seed, count: 0 }, "NotRun"),
      heldOutReports,
    );
    const durationMs = runOutcomes.reduce(
      (sum, outcome) => sum + ("durationMs" in outcome ? outcome.durationMs : 0),
      0,
    );
    const postmortem = runOutcomes[0]?.kind === "graded" && report.passed ? runOutcomes[0].postmortem : undefined;
    const seed = seedOf(lab, options);
    return { lab, report, path, durationMs, warnings, seed, seedOptions: seedOptionsOf(run, options), postmortem };
  });
}

/** The request for a postmortem is the same for a whole command, and holds a whole translation. */
function keyOf(task: GradeTask | undefined): string {
  return digestOf({ ...task, postmortem: undefined });
}

/** How long a thread may stay silent. */
export function silenceMillisOf(task: ThreadTask): number {
  const cpuSeconds = task.kind === "grade" || task.kind === "judge" ? task.cpuSeconds : undefined;
  return silenceMillisFor(cpuSeconds ?? cpuSecondsFor(0));
}

function tasksOf(
  { lab, handout, submission, scheduleSeed }: SimulationRequest,
  options: GradeOptions,
): readonly GradeTask[] {
  const count = options.seeds ?? lab.play.schedules;
  const source = customLabOf(lab.id)?.source;
  const isIncident = familyOf(lab.id) === "incident";
  const { cpuSeconds = cpuSecondsForAnswer(lab, submission, count) } = options;
  const task = {
    kind: "grade",
    lab: idForLearner(lab.id, scheduleSeed),
    source,
    handout,
    submission,
    seed: seedOf(lab, options),
    count,
    cpuSeconds,
    postmortem: isIncident ? options.postmortem : undefined,
  } as const;
  if (!hasSchedules(lab)) return [task];
  return [{ ...task, scheduleSeed }, ...options.heldOut.map((seed) => ({ ...task, seed }))];
}

function seedOf(lab: Lab, options: GradeOptions): number {
  return options.seed ?? lab.seed;
}

function seedOptionsOf({ lab, scheduleSeed }: SimulationRequest, options: GradeOptions): string {
  const schedules =
    scheduleSeed === undefined || (!hasSchedules(lab) && idForLearner(lab.id, scheduleSeed) === lab.id)
      ? ""
      : ` --schedule-seed ${scheduleSeed}`;
  return `--seed ${seedOf(lab, options)}${schedules}${labsOptionFor(lab.id)}`;
}

/** The report of an outcome. If a limit or an engine failure stopped the run, also prints the command that repeats it. */
function reportIn(run: SimulationRequest, outcome: TaskOutcome, options: GradeOptions, terminal: Terminal): Report {
  const { lab, path } = run;
  if (outcome.kind === "graded") {
    const { limit } = outcome.report;
    if (limit?.startsWith("CpuSecondsMax") === true) {
      terminal.error(`${cliText.timedOut({ id: lab.id, seconds: limit.split(" ")[1] ?? "" })}\n`);
    }
    return outcome.report;
  }
  const seeds = { seed: seedOf(lab, options), count: options.seeds ?? lab.play.schedules };
  const limit =
    outcome.kind === "stopped" ? outcome.limit : `EngineFailed ${"message" in outcome ? outcome.message : ""}`;
  const command = `${programInvocation(terminal)} grade ${shellWord(path)} --lab ${lab.id} ${seedOptionsOf(run, options)}`;
  const reason = isTooSlow({ limit }) ? stopText(limit) : printable(limit);
  terminal.error(`${cliText.stopped({ id: lab.id, limit: reason, command })}\n`);
  if (outcome.kind === "broken" && terminal.environment["WORKBOOK_DEBUG"] !== undefined) {
    terminal.error(`${outcome.stack}\n`);
  }
  return reportOfStopped(lab, seeds, printable(limit));
}
