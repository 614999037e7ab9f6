import { resolve } from "node:path";
import { ENGINE_VERSION } from "@workbook/engine";
import { exerciseNamed, exerciseOf } from "./assignment/exercise.ts";
import { gradePapers, type LearnerOptions } from "./exam/grade-paper.ts";
import { learnersOf } from "./grade/class-result.ts";
import { collect, type Entry, invalidOf, type Rules, unplacedFiles } from "./grade/collect.ts";
import { resultOf, resultOfPaper } from "./grade/entry-result.ts";
import { exitCodeOf } from "./grade/exit-code.ts";
import { documentOf, type GradedFolder, type GradedLab, type InvalidSubmission } from "./grade/grade-document.ts";
import { type GradeOptions, gradeOptionsOf } from "./grade/grade-options.ts";
import { idsMarkedBy } from "./grade/grade-targets.ts";
import { cohortOf, type Learner, withLooseFiles } from "./grade/learners.ts";
import { complaintForRealCluster, gradeOnCluster } from "./grade/real-cluster.ts";
import { seedOfLearner, simulate } from "./grade/simulate.ts";
import { postmortemsOf } from "./incident/solved.ts";
import { complaintOf, InvalidInput, seenFrom } from "./invalid.ts";
import { assignedExercise } from "./lock/assigned-exercise.ts";
import { type Lock, readLock, refuseChangedLabs } from "./lock/lock-file.ts";
import { shellWord } from "./printable.ts";
import type { Handed } from "./submission/submission.ts";
import { calledAs, EXIT, type Terminal } from "./terminal.ts";
import { listed, messages } from "./text.ts";

/** `workbook grade`: finds the learners and their work, grades it, and writes the reports. */
export async function grade(args: readonly string[], terminal: Terminal): Promise<number> {
  const options = gradeOptionsOf(args, terminal);
  const startedAt = new Date();
  const cohort = cohortOf(options, terminal);
  const { isClass } = cohort;
  const { everyone, lock, ...rules } = assigned(cohort.learners, options, terminal);
  const learners = everyone.filter((_, index) => index % options.shard.count === options.shard.index - 1);
  const collected = collect(learners, { ...rules, refusesDuplicates: isClass || rules.isPinned }, terminal);
  const { entries } = collected;
  const seedOf = ({ learner }: Entry): number | undefined =>
    options.scheduleSeed ?? (lock?.seedPerLearner === true ? seedOfLearner(learner) : undefined);
  const verdicts =
    options.kubeconfig === undefined
      ? await inSimulation(entries, { ...options, seedOf }, terminal)
      : await onCluster(entries, options.kubeconfig, terminal);
  const invalid = [...collected.invalid, ...(verdicts.invalid ?? [])];
  const papers = await gradePapers(entries, { ...options, seedOf }, terminal);
  const hideAnswers = lock?.hideAnswers === true;
  const labs = entries.flatMap((entry) => [
    ...resultOf(entry, verdicts.graded.get(entry), hideAnswers),
    ...resultOfPaper(entry, papers.get(entry), hideAnswers),
  ]);
  const totals = isClass ? { learners: learnersOf(learners, labs) } : {};
  const document = documentOf(ENGINE_VERSION, { startedAt, labs, invalid, ...totals });
  for (const report of options.reports)
    report(document, `${options.repeated} --learner ${shellWord(learners[0]?.name ?? "")}`);
  if ([options.isForTerminal, !isClass, !hideAnswers].every(Boolean))
    terminal.out(postmortemsOf(verdicts.graded).join(""));
  for (const { message, ...place } of invalid)
    terminal.error(`workbook: ${complaintOf(new InvalidInput(message, place))}\n`);
  const exitCode = verdicts.exitCode ?? exitCodeOf([...verdicts.graded.values(), ...stoppedPapers(labs)], invalid);
  return exitCode === EXIT.passed && !document.passed ? EXIT.answerFails : exitCode;
}

function stoppedPapers(labs: readonly GradedLab[]): readonly { readonly report: GradedLab }[] {
  return labs.filter(({ paper, limit }) => paper !== undefined && limit !== undefined).map((report) => ({ report }));
}

/** The rules, and every learner with the work that they apply to. */
function assigned(
  learners: readonly Learner[],
  options: GradeOptions,
  terminal: Terminal,
): ReturnType<typeof rulesOf> & { readonly everyone: readonly Learner[] } {
  const chosen = learners.map((learner) => withChosenLabs(learner, options));
  const rules = rulesOf(chosen, options, terminal);
  const { lock, required } = rules;
  const named = [...new Set([...options.labIds, ...idsIn(chosen, options)])];
  const wanted = required.length > 0 ? required : named.map((id) => exerciseNamed(id));
  const everyone = chosen.map((learner) => withLooseFiles(learner, wanted, terminal));
  if (lock !== undefined) {
    const submitted = new Set(everyone.flatMap(({ targets }) => targets.map(({ id }) => id)));
    const labs = required.filter(({ id }) => submitted.has(id));
    refuseChangedLabs(resolve(terminal.workingDirectory, options.locked ?? ""), lock, labs, terminal);
  }
  const hasWork = everyone.some(({ targets, problem }) => targets.length > 0 || problem !== undefined);
  if (everyone.length === 0 || (!hasWork && required.length === 0)) throw nothingFound(everyone, options, terminal);
  return { ...rules, everyone };
}

/** A submission for an unknown lab is kept, so that its error is reported. */
function withChosenLabs(learner: Learner, { labIds }: GradeOptions): Learner {
  if (labIds.length === 0) return learner;
  return { ...learner, targets: learner.targets.filter(({ id }) => id === undefined || labIds.includes(id)) };
}

/** An assignment requires its pinned labs. A class without one requires every lab that any of its learners handed in. */
function rulesOf(
  learners: readonly Learner[],
  options: GradeOptions,
  terminal: Terminal,
): Omit<Rules, "refusesDuplicates"> & { readonly lock?: Lock } {
  const { locked, labIds, isClass } = options;
  if (locked === undefined) {
    const ids = isClass ? new Set([...labIds, ...idsIn(learners, options)]) : [];
    return { required: [...ids].map((id) => exerciseNamed(id)), isPinned: false };
  }
  const file = resolve(terminal.workingDirectory, locked);
  const lock = readLock(file);
  const other = labIds.find((id) => !Object.hasOwn(lock.labs, id));
  if (other !== undefined) throw new InvalidInput(messages.labNotPinned({ id: other }), { file });
  const ids = Object.keys(lock.labs).filter((id) => labIds.length === 0 || labIds.includes(id));
  return { lock, required: ids.map((id) => assignedExercise(id, lock, file)), isPinned: true };
}

/** The chosen exercises that any learner's directories or markers name. */
function idsIn(learners: readonly Learner[], { labIds }: GradeOptions): readonly string[] {
  const ids = learners.flatMap(({ targets, loose }) => [
    ...targets.flatMap(({ id }) => id ?? []),
    ...loose.flatMap(({ files }) => idsMarkedBy(files)),
  ]);
  const isChosen = (id: string): boolean =>
    exerciseOf(id) !== undefined && (labIds.length === 0 || labIds.includes(id));
  return [...new Set(ids)].filter(isChosen).toSorted();
}

function nothingFound([first]: readonly Learner[], { paths }: GradeOptions, terminal: Terminal): InvalidInput {
  const where = paths.length === 0 ? messages.thisDirectory() : listed(paths);
  const found = first === undefined ? [] : [...first.unread.slice(0, 1), ...unplacedFiles(first, terminal)];
  const causes = found.map((error) => `. ${complaintOf(seenFrom(terminal.workingDirectory, error))}`).join("");
  return new InvalidInput(messages.noSubmission({ where, program: calledAs(terminal), causes }));
}

interface Verdicts {
  readonly graded: ReadonlyMap<Entry, GradedFolder>;
  readonly invalid?: readonly InvalidSubmission[];
  readonly exitCode?: number | undefined;
}

function labsIn(entries: readonly Entry[]): readonly (Handed & { readonly entry: Entry })[] {
  return entries.flatMap((entry) => {
    if (!("work" in entry) || !("lab" in entry.work)) return [];
    const { lab, handout, submission, ignored } = entry.work;
    return [{ entry, lab, handout, submission, ignored, folder: { path: entry.path } }];
  });
}

function byEntry(
  labs: readonly (Pick<Handed, "lab"> & { readonly entry: Entry })[],
  graded: readonly GradedFolder[],
): Verdicts["graded"] {
  // One directory of loose files can answer several labs.
  const byPath = new Map(graded.map((folder) => [`${folder.lab.id} ${folder.path}`, folder]));
  return new Map(
    labs.flatMap(({ entry, lab }) =>
      [byPath.get(`${lab.id} ${entry.path}`) ?? []].flat().map((one) => [entry, one] as const),
    ),
  );
}

async function inSimulation(entries: readonly Entry[], options: LearnerOptions, terminal: Terminal): Promise<Verdicts> {
  const runs = labsIn(entries).map((handed) => ({
    ...handed,
    path: handed.entry.path,
    scheduleSeed: options.seedOf(handed.entry),
  }));
  return { graded: byEntry(runs, await simulate(runs, options, terminal)) };
}

/** Labs that only the simulation can grade are skipped among others. On their own they are an error. */
async function onCluster(entries: readonly Entry[], kubeconfig: string, terminal: Terminal): Promise<Verdicts> {
  const all = labsIn(entries);
  const labs = all.filter((handed) => complaintForRealCluster(handed) === undefined);
  const skipped = all.flatMap((handed) => {
    const complaint = complaintForRealCluster(handed);
    const { path, learner } = handed.entry;
    return complaint === undefined ? [] : [{ ...invalidOf(complaint, path, terminal), learner }];
  });
  if (labs.length === 0) return { graded: new Map(), invalid: skipped };
  for (const { path, message } of skipped) terminal.error(`${messages.leftOut({ path, cause: message })}\n`);
  const { graded, exitCode } = await gradeOnCluster(labs, kubeconfig, terminal);
  return { graded: byEntry(labs, graded), exitCode };
}
