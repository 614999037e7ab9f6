// Runs the commands and files in the answers to quizzes, in threads with the limits of any other answer.
import { isProduced, NOT_SURE, runOf } from "@workbook/labs";
import { lacksKey } from "../custom-labs/loaded-labs.ts";
import { cpuSecondsFor } from "../limits.ts";
import { performAll } from "../threads/pool.ts";
import type { Pool } from "../threads/start-thread.ts";
import type { JudgeTask, TaskOutcome } from "../threads/task.ts";
import type { Entry } from "../collect/collect.ts";
import type { GradeOptions } from "./grade-options.ts";
import { silenceMillisOf } from "./simulate.ts";
import { digestOf } from "../collect/work.ts";

/** By the question's id. */
export type QuizOutcomes = ReadonlyMap<string, TaskOutcome | undefined>;

/** Identical answers run once. */
export async function judgeQuizzes(
  entries: readonly Entry[],
  options: Pick<GradeOptions, "outcomes" | "threads" | "cpuSeconds">,
  pool: Pool | undefined,
): Promise<ReadonlyMap<Entry, QuizOutcomes>> {
  const { outcomes, threads, cpuSeconds = cpuSecondsFor(1) } = options;
  const answers = entries.map((entry) => [entry, tasksOf(entry, cpuSeconds)] as const);
  const distinct = new Map(answers.flatMap(([, tasks]) => tasks).map(([, task]) => [digestOf(task), task]));
  const pending = [...distinct].filter(([key]) => !outcomes.has(key)).map(([, task]) => task);
  const results =
    pending.length === 0
      ? []
      : await performAll(pending, { pool, threads, silenceMillisMax: silenceMillisOf, onShare: () => undefined });
  for (const [index, outcome] of results.entries()) outcomes.set(digestOf(pending[index]), outcome);
  return new Map(
    answers.map(([entry, tasks]) => [entry, new Map(tasks.map(([id, task]) => [id, outcomes.get(digestOf(task))]))]),
  );
}

function tasksOf(entry: Entry, cpuSeconds: number): readonly (readonly [question: string, JudgeTask])[] {
  if (!("work" in entry) || !("quiz" in entry.work) || lacksKey(entry.work.exercise.id)) return [];
  const { quiz, answers } = entry.work;
  return quiz.items.filter(isProduced).flatMap((item) => {
    const run = runOf(quiz, item);
    const answer = answers.get(item.id)?.value;
    if (run === undefined || typeof answer !== "string" || answer === NOT_SURE) return [];
    return [[item.id, { kind: "judge", run, answer, cpuSeconds }] as const];
  });
}

/** Why an answer has no verdict. */
export function limitOf(outcome: TaskOutcome | undefined): string | undefined {
  if (outcome?.kind === "broken") return `EngineFailed ${outcome.message}`;
  return outcome?.kind === "stopped" ? outcome.limit : undefined;
}
