import { gradePapers, type LearnerOptions } from "./grade-paper.ts";
import type { ParsedSubmission } from "../submission/submission.ts";
import type { Terminal } from "../terminal.ts";
import { poolOf } from "../threads/start-thread.ts";
import { cliText } from "../text.ts";
import { type Entry, invalidOf } from "../collect/collect.ts";
import { resultOf, resultOfPaper } from "./entry-result.ts";
import type { GradedLab, InvalidSubmission } from "../results/grade-document.ts";
import type { GradedSubmission } from "../results/graded-lab.ts";
import type { GradeOptions } from "./grade-options.ts";
import { judgeQuizzes } from "./judge-quizzes.ts";
import { realClusterError, gradeOnCluster } from "../real-cluster/real-cluster.ts";
import { simulate } from "./simulate.ts";
import { seedOfLearner } from "../../assignment/learner-seed.ts";

interface Verdicts {
  readonly graded: ReadonlyMap<Entry, GradedSubmission>;
  readonly invalid?: readonly InvalidSubmission[];
  readonly exitCode?: number | undefined;
}

interface Secrecy {
  readonly hideAnswers: boolean;
  /** The teacher's quizzes and labs whose key is hidden in any case. */
  readonly secretIds?: readonly string[];
}

type Results = ReadonlyMap<Entry, GradedLab>;

/** Grades labs, quizzes and papers. The results are in the order of the entries. */
export async function gradeEntries(
  entries: readonly Entry[],
  options: LearnerOptions & Secrecy,
  terminal: Terminal,
): Promise<Verdicts & { readonly results: Results }> {
  const { kubeconfig, hideAnswers, secretIds = [] } = options;
  const verdicts =
    kubeconfig === undefined
      ? await gradeInSimulation(entries, options, terminal)
      : await gradeEntriesOnCluster(entries, kubeconfig, terminal);
  const papers = await gradePapers(entries, options, terminal);
  const quizzes = await judgeQuizzes(entries, options, poolOf(terminal));
  const isSecret = (entry: Entry): boolean => "work" in entry && secretIds.includes(entry.work.exercise.id);
  const graded = new Map([...verdicts.graded].map(([entry, one]) => [entry, { ...one, isSecret: isSecret(entry) }]));
  const hidesAll = (entry: Entry): boolean => hideAnswers || (isSecret(entry) && !graded.has(entry));
  const results = entries.flatMap((entry) =>
    [
      ...resultOf(entry, graded.get(entry), hidesAll(entry), quizzes.get(entry)),
      ...resultOfPaper(entry, papers.get(entry), hideAnswers),
    ].map((lab) => [entry, lab] as const),
  );
  return { ...verdicts, graded, results: new Map(results) };
}

/** Grades each personal incident or paper as the draw of a name, in the simulation. */
export async function gradeAs(
  names: ReadonlyMap<Entry, string>,
  options: GradeOptions,
  terminal: Terminal,
): Promise<Results> {
  const seedOf = (entry: Entry): number => seedOfLearner(names.get(entry) ?? "");
  const trial = { ...options, seedOf, kubeconfig: undefined, hideAnswers: false };
  return (await gradeEntries([...names.keys()], trial, terminal)).results;
}

function labsIn(entries: readonly Entry[]): readonly (ParsedSubmission & { readonly entry: Entry })[] {
  return entries.flatMap((entry) => {
    if (!("work" in entry) || !("lab" in entry.work)) return [];
    const { lab, handout, submission, warnings } = entry.work;
    return [{ entry, lab, handout, submission, warnings, folder: { path: entry.path } }];
  });
}

function byEntry(
  labs: readonly (Pick<ParsedSubmission, "lab"> & { readonly entry: Entry })[],
  graded: readonly GradedSubmission[],
): Verdicts["graded"] {
  // One directory of loose files can answer several labs.
  const byPath = new Map(graded.map((result) => [`${result.lab.id} ${result.path}`, result]));
  return new Map(
    labs.flatMap(({ entry, lab }) =>
      [byPath.get(`${lab.id} ${entry.path}`) ?? []].flat().map((result) => [entry, result] as const),
    ),
  );
}

async function gradeInSimulation(
  entries: readonly Entry[],
  options: LearnerOptions,
  terminal: Terminal,
): Promise<Verdicts> {
  const runs = labsIn(entries).map((submission) => ({
    ...submission,
    path: submission.entry.path,
    scheduleSeed: options.seedOf(submission.entry),
  }));
  // The members of a group have the same path, so the results are matched by position.
  const graded = await simulate(runs, options, terminal);
  const pairs = runs.flatMap(({ entry }, at) => graded.slice(at, at + 1).map((result) => [entry, result] as const));
  return { graded: new Map(pairs) };
}

/** Labs that only the simulation can grade are skipped among others. On their own they are an error. */
async function gradeEntriesOnCluster(
  entries: readonly Entry[],
  kubeconfig: string,
  terminal: Terminal,
): Promise<Verdicts> {
  const all = labsIn(entries);
  const labs = all.filter((submission) => realClusterError(submission) === undefined);
  const skipped = all.flatMap((submission) => {
    const error = realClusterError(submission);
    const { path, learner } = submission.entry;
    return error === undefined ? [] : [{ ...invalidOf(error, path, terminal), learner }];
  });
  if (labs.length === 0) return { graded: new Map(), invalid: skipped };
  for (const { path, message } of skipped) terminal.error(`${cliText.leftOut({ path, cause: message })}\n`);
  const { graded, exitCode } = await gradeOnCluster(labs, kubeconfig, terminal);
  return { graded: byEntry(labs, graded), exitCode };
}
