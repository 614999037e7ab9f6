import { parseArgs } from "node:util";
import { type Lab, labs, type Mutation, problemInPicture, quizzes, type Trial } from "@workbook/labs";
import { cliText, reportText, verifyText } from "../text.ts";
import { graderReport } from "../verify/grader-report.ts";
import { loadSavedTrials, verifyDocument } from "../verify/saved-trials.ts";
import { findUnknownApplications } from "../verify/unknown-applications.ts";
import { errorOf, readAnswers } from "../custom-labs/lab-directory.ts";
import {
  customLabOf,
  customLabs,
  customQuizOf,
  customQuizzes,
  loadCustomLabs,
  refuseWithoutKey,
  refuseBrokenSetUp,
} from "../custom-labs/loaded-labs.ts";
import { InvalidInput } from "../invalid.ts";
import { labsNamed } from "../exercises/lab-named.ts";
import { setTranslation, translationForPrograms } from "../language.ts";
import { outputFile } from "../output/output-file.ts";
import { progressOn } from "../output/progress.ts";
import { repeatAll } from "../verify/repeat.ts";
import { EXIT, type Terminal } from "../terminal.ts";
import { poolOf } from "../threads/start-thread.ts";
import { performAll } from "../threads/pool.ts";
import type { TaskOutcome, ThreadTask } from "../threads/task.ts";
import { integerOption } from "../input/whole-number.ts";

/**
 * `workbook verify`: tests every grader with answers whose verdict is known, and with generated mutants of the
 * solution.
 */
export async function verify(args: readonly string[], terminal: Terminal): Promise<number> {
  const { values } = parseArgs({
    args: [...args],
    options: {
      lab: { type: "string", multiple: true },
      labs: { type: "string" },
      mutants: { type: "boolean", default: false },
      json: { type: "boolean", default: false },
      report: { type: "string" },
      from: { type: "string", multiple: true, default: [] },
      repeat: { type: "string" },
      digests: { type: "string" },
      threads: { type: "string" },
    },
  });
  if (values.json) setTranslation(translationForPrograms(terminal));
  loadCustomLabs(values.labs, terminal);
  const { selected, quizTasks } = selectionOf(values.lab?.flatMap((ids) => ids.split(",")));
  if (values.labs !== undefined && (values.mutants || values.repeat !== undefined || values.digests !== undefined))
    throw new InvalidInput(cliText.builtInOnly());
  const times = integerOption("--repeat", values.repeat, { from: 2, to: 1_000_000 });
  const threads = integerOption("--threads", values.threads, { from: 1, to: 256 });
  if (times !== undefined || values.digests !== undefined) {
    return repeatAll({ labs: selected, times: times ?? 1, file: values.digests, threads }, terminal);
  }
  const write = values.report === undefined ? undefined : outputFile(values.report, terminal);
  const saved = loadSavedTrials(values.from, terminal);
  const missing = selected.filter(({ id }) => !saved.has(id));
  const tasks: readonly ThreadTask[] = [...missing.map((lab) => taskOf(lab, values.mutants, terminal)), ...quizTasks];
  const progress = progressOn(terminal, "verified", tasks.length);
  const outcomes = await performAll(tasks, {
    pool: poolOf(terminal),
    threads,
    silenceMillisMax: () => SILENCE_MILLIS_MAX,
    onShare: progress.show,
    onDone: (index, outcome) => {
      if (!values.json) terminal.out(trialsIn(tasks[index], outcome).map(lineOf).join(""));
    },
  });
  progress.end();
  const earlier = selected.flatMap(({ id }) => saved.get(id) ?? []);
  const trials = [
    ...earlier.flatMap((result) => result.trials),
    ...outcomes.flatMap((outcome, index) => trialsIn(tasks[index], outcome)),
  ];
  const current = outcomes.flatMap((outcome) => ("mutation" in outcome ? [outcome.mutation] : []));
  const mutations = inOrderOf(selected, [...earlier.map(({ mutation }) => mutation), ...current]);
  const killRate = mutations.length === 0 ? [] : [killRateOf(mutations)];
  const all = [...trials, ...killRate];
  write?.(graderReport(all, mutations));
  if (values.json) {
    terminal.out(`${JSON.stringify(verifyDocument(selected, all, mutations), null, 2)}\n`);
  } else terminal.out(summary(all, mutations));
  return exitCodeOf(all, outcomes);
}

interface Selection {
  readonly selected: readonly Lab[];
  readonly quizTasks: readonly ThreadTask[];
}

/** The named labs and quizzes, or else all custom ones, or else those of the book. */
function selectionOf(ids: readonly string[] | undefined): Selection {
  const selected =
    ids === undefined
      ? customLabs().map(({ lab }) => lab)
      : labsNamed(ids.filter((id) => customQuizOf(id) === undefined));
  const own = customQuizzes().filter(({ quiz }) => ids?.includes(quiz.chapter) ?? true);
  for (const { quiz } of own) refuseWithoutKey(quiz.chapter);
  if (selected.length + own.length > 0)
    return { selected, quizTasks: own.map(({ quiz }) => ({ kind: "verify-custom-quiz", quiz })) };
  return { selected: labs, quizTasks: quizzes.map(({ chapter }) => ({ kind: "verify-quiz", chapter })) };
}

function taskOf({ id }: Lab, mutants: boolean, terminal: Terminal): ThreadTask {
  const custom = customLabOf(id);
  if (custom === undefined) return { kind: "verify-lab", lab: id, mutants };
  const problem = problemInPicture(custom);
  if (problem !== undefined) throw errorOf(custom.path, problem);
  refuseBrokenSetUp(id);
  const answers = readAnswers(custom);
  for (const name of findUnknownApplications(custom.lab, answers.solution))
    terminal.error(`${cliText.unknownApplication({ id, name })}\n`);
  return { kind: "verify-custom", lab: id, source: custom.source, answers };
}

/** Sorts results, including those of earlier runs, in the order of the labs. */
function inOrderOf(selected: readonly Lab[], mutations: readonly Mutation[]): readonly Mutation[] {
  return selected.flatMap(({ id }) => mutations.filter(({ of }) => of === id));
}

/** A trial takes seconds, so a thread that is silent for this long is stuck. */
const SILENCE_MILLIS_MAX = 10 * 60 * 1000;

/** Returns a task's trials, or one failed trial if the task itself failed. */
function trialsIn(task: ThreadTask | undefined, outcome: TaskOutcome): readonly Trial[] {
  if (outcome.kind === "verified") return outcome.trials;
  const lab = task !== undefined && "lab" in task ? task.lab : "";
  const own = task?.kind === "verify-custom-quiz" ? task.quiz.chapter : lab;
  const of = task?.kind === "verify-quiz" ? `quiz/${task.chapter}` : own;
  const message = "message" in outcome ? outcome.message : "";
  const complaint = outcome.kind === "stopped" ? outcome.limit : message;
  return [{ of, kind: "engine", name: verifyText.engineTrial(), isRight: false, complaint }];
}

/**
 * The graders must reject at least this share of the generated mutants, not counting equivalent and signed-off ones.
 */
const KILLED_SHARE_MIN = 0.98;

function killRateOf(mutations: readonly Mutation[]): Trial {
  const killed = sum(mutations.map((mutation) => mutation.killed));
  const survived = sum(mutations.map((mutation) => mutation.survivors.length));
  const share = killed / Math.max(1, killed + survived);
  const complaint = share >= KILLED_SHARE_MIN ? "" : `${(share * 100).toFixed(1)} %`;
  return {
    of: verifyText.allLabs(),
    kind: "mutant",
    name: verifyText.killRateTrial(),
    isRight: complaint === "",
    complaint,
  };
}

function sum(numbers: readonly number[]): number {
  return numbers.reduce((total, number) => total + number, 0);
}

function lineOf(trial: Trial): string {
  const detail = trial.isRight ? "" : `: ${trial.complaint}`;
  return `${trial.isRight ? "✓" : "✗"} ${trial.of}  ${trial.kind}  ${trial.name}${detail}\n`;
}

function summary(trials: readonly Trial[], mutations: readonly Mutation[]): string {
  const kinds = [...new Set(trials.map((trial) => trial.kind))];
  const lines = kinds.map((kind) => {
    const ofKind = trials.filter((trial) => trial.kind === kind);
    return `  ${kind.padEnd(12)} ${reportText.share({ count: ofKind.filter((trial) => trial.isRight).length, total: ofKind.length })}`;
  });
  const wrong = trials.filter((trial) => !trial.isRight).length;
  const verdict = wrong === 0 ? verifyText.allRight() : verifyText.someWrong({ count: wrong });
  return `\n${[...lines, ...mutantLine(mutations), verdict].join("\n")}\n`;
}

function mutantLine(mutations: readonly Mutation[]): readonly string[] {
  if (mutations.length === 0) return [];
  const made = sum(mutations.map((mutation) => mutation.mutants));
  const killed = sum(mutations.map((mutation) => mutation.killed));
  const same = sum(mutations.map((mutation) => mutation.same.length));
  const signedOff = sum(mutations.map((mutation) => mutation.signedOff.length));
  const open = made - killed - same - signedOff;
  return [`  ${verifyText.mutants({ made, killed, same, signedOff, open })}`];
}

function exitCodeOf(trials: readonly Trial[], outcomes: readonly TaskOutcome[]): number {
  const wrong = trials.filter((trial) => !trial.isRight);
  if (wrong.some((trial) => trial.kind === "determinism")) return EXIT.runsDiffer;
  if (outcomes.some((outcome) => outcome.kind !== "verified")) return EXIT.engineFailed;
  return wrong.length === 0 ? EXIT.passed : EXIT.invalid;
}
