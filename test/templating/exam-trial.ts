// Checks the requirements that every task of a mock exam must satisfy.
import { outcomeOf, type World } from "@workbook/engine";
import curricula from "../../docs/exam.json" with { type: "json" };
import { casesOf } from "../../labs/kinds/exams/from-template.ts";
import type { Materials } from "../../labs/kinds/exams/paper.ts";
import { examTask, type Task, taskId } from "../../labs/kinds/exams/task.ts";
import { readTemplate, templateFiles } from "../../labs/kinds/exams/template.ts";
import { validateGeneratedLab } from "../../labs/templating/assemble.ts";
import { attemptsOf, type AttemptResult, gradeAttempt } from "../../labs/templating/trial.ts";
import { chapterOf, prepare } from "../../labs/index.ts";
import { dataFiles } from "../../src/lab-files/generated.ts";

export const materials: Materials = { exams: curricula.exams, source: dataFiles };

export const templates = templateFiles(dataFiles("exams"));

export function taskOfTemplate(file: (typeof templates)[number], seed: number): Task {
  const numbers = [file.number, readTemplate(dataFiles("exams"), file).version ?? 1, seed];
  return examTask(taskId(numbers), numbers, dataFiles) as Task;
}

const COMPETENCIES = new Set(
  curricula.exams.flatMap((exam) =>
    exam.domains.flatMap(({ id, competencies }) =>
      competencies.map((competency) => `${exam.id.toLowerCase()} ${id}/${competency.id}`),
    ),
  ),
);

export interface TaskTrial {
  readonly problems: readonly string[];
  readonly tried: readonly (AttemptResult & { readonly cpuMillis: number })[];
  readonly start?: World;
}

function withCases(task: Task): Task {
  const { template, source } = task;
  return template === undefined ? task : { ...task, source: { ...source, cases: casesOf(template) } };
}

/** What is wrong with a task's template, as far as that shows without a simulation. */
export function mistakesIn(task: Task): readonly string[] {
  const { template, covers, chapter } = task;
  return [
    ...validateGeneratedLab(withCases(task)),
    ...(/<<[a-z][\w.-]*>>/.exec(task.explanation) ?? []).map((name) => `the explanation has the unknown ${name}`),
    ...(chapterOf(chapter) === undefined ? [`there is no chapter ${chapter}`] : []),
    ...(Object.keys(covers).length === 0 ? ["it covers no exam"] : []),
    ...Object.entries(template?.covers ?? {})
      .filter((entry) => !COMPETENCIES.has(entry.join(" ")))
      .map((entry) => `docs/exam.json has no ${entry.join(" ")}`),
  ];
}

/** Tries the untouched task and the solution, and with `isThorough` the other answers too. */
export function tryTask(task: Task, isThorough: boolean): TaskTrial {
  const generated = withCases(task);
  const mistakes = mistakesIn(task);
  if (mistakes.length > 0) return { problems: mistakes, tried: [] };
  const prepared = prepare(task.lab);
  const tried = attemptsOf(generated)
    .slice(0, isThorough ? undefined : 2)
    .map((attempt) => {
      const before = cpuMillis();
      return { ...gradeAttempt(generated, prepared, attempt), cpuMillis: cpuMillis() - before };
    });
  const untouched = (tried[0]?.report.findings ?? []).flatMap(({ id, passed, maxPoints }) => {
    if (passed === (maxPoints === 0)) return [];
    return passed ? [`the untouched task earns the points of ${id}`] : [`the untouched task breaks the guard ${id}`];
  });
  const wrongVerdicts = tried.filter(({ isRight }) => !isRight).map(({ name, complaint }) => `${name} ${complaint}`);
  const failed = task.template === undefined ? [] : failedSetUp(prepared.start);
  return { problems: [...failed, ...untouched, ...wrongVerdicts], tried, start: prepared.start };
}

function failedSetUp(world: World): readonly string[] {
  const outcomes = Array.from({ length: world.visitors }, (_, index) => outcomeOf(world, index + 1));
  return outcomes.filter(({ exitCode = 0 }) => exitCode !== 0).map(({ terminal }) => `the set-up failed: ${terminal}`);
}

export function cpuMillis(): number {
  const { user, system } = process.cpuUsage();
  return Math.round((user + system) / 1000);
}
