import { dirname, relative, resolve } from "node:path";
import { ENGINE_VERSION } from "@workbook/engine";
import type { Postmortem } from "@workbook/labs";
import { weightsFrom } from "../assignment/weights.ts";
import { learnersOf } from "../grade/class-result.ts";
import { collect, type Entry } from "../grade/collect.ts";
import { drawsOf, scheduleName } from "../grade/draws.ts";
import { exitCodeOf } from "../grade/exit-code.ts";
import { documentOf, noticesOf, type GradedLab, type GradeDocument, withWeight } from "../grade/grade-document.ts";
import { gradeAs, gradeEntries } from "../grade/grade-entries.ts";
import { type GradeOptions, gradeOptionsOf } from "../grade/grade-options.ts";
import { cohortOf, type Learner } from "../grade/learners.ts";
import { withLessons } from "../grade/lessons.ts";
import { warnOfNestedWork } from "../grade/nested-work.ts";
import { withoutUnsolved } from "../grade/optional-work.ts";
import { resolveAssignment } from "../grade/resolve-assignment.ts";
import { seedOfLearner } from "../grade/simulate.ts";
import { withoutUnearnedPoints } from "../grade/untouched-work.ts";
import { postmortemText } from "../incident/postmortem-text.ts";
import { formatInvalidInput, InvalidInput } from "../invalid.ts";
import { setTranslation, translation, translationForPrograms } from "../language.ts";
import { enclosingPolicy } from "../lock/enclosing-policy.ts";
import type { Lock, Policy } from "../lock/lock-file.ts";
import { warnOfUngradedWork } from "../lock/ungraded-work.ts";
import { printable, shellWord } from "../output/printable.ts";
import { withScorecard } from "../project/assigned-stage.ts";
import { prepareYear } from "../project/year.ts";
import { warnOfUnsavedWork } from "../shell/unsaved-work.ts";
import { EXIT, type Terminal } from "../terminal.ts";

/** `workbook grade`: finds the learners and their work, grades it, and writes the reports. */
export async function grade(args: readonly string[], terminal: Terminal): Promise<number> {
  const options = gradeOptionsOf(args, terminal);
  const printYear = prepareYear(options, terminal);
  const hasTwoLanguages =
    translationForPrograms(terminal) !== translation() && options.reports.some(({ isForPrograms }) => isForPrograms);
  // A real cluster cannot repeat a grade, so all its reports have one language.
  const isRepeatable = options.kubeconfig === undefined;
  if (hasTwoLanguages && !isRepeatable) setTranslation(undefined);
  const { document, repeat, postmortems, exitCode } = await gradeAll(options, terminal);
  const forPrograms =
    hasTwoLanguages && isRepeatable
      ? { ...(await inEnglish(options, terminal)), startedAt: document.startedAt }
      : document;
  for (const { write, isForPrograms } of options.reports) write(isForPrograms ? forPrograms : document, repeat);
  for (const postmortem of postmortems) terminal.out(`\n${postmortemText(postmortem)}`);
  // The year runs in this process, without limits.
  if (document.labs.every(({ limit }) => limit === undefined)) printYear(document);
  for (const lab of document.labs)
    for (const notice of noticesOf(lab)) terminal.error(`workbook: ${printable(lab.learner ?? "")}: ${notice}\n`);
  for (const { path } of document.labs) warnOfUnsavedWork(resolve(terminal.workingDirectory, path), terminal);
  for (const { message, ...location } of document.invalid)
    terminal.error(`workbook: ${formatInvalidInput(new InvalidInput(message, location))}\n`);
  warnOfUngradedWork(document, options, terminal);
  return exitCode === EXIT.passed && !document.passed ? EXIT.answerFails : exitCode;
}

/**
 * Collects the submissions again, because their error messages are already translated. The simulations are not
 * repeated.
 */
async function inEnglish(options: GradeOptions, terminal: Terminal): Promise<GradeDocument> {
  const chosen = translation();
  setTranslation(undefined);
  try {
    return (await gradeAll(options, { ...terminal, error: () => {} })).document;
  } finally {
    setTranslation(chosen);
  }
}

interface GradingOutcome {
  readonly document: GradeDocument;
  /** The options that repeat the first learner's grade. */
  readonly repeat: string;
  readonly postmortems: readonly Postmortem[];
  readonly exitCode: number;
}

async function gradeAll(options: GradeOptions, terminal: Terminal): Promise<GradingOutcome> {
  const startedAt = new Date();
  const cohort = cohortOf(options, terminal);
  const { isClass } = cohort;
  const { everyone, lock, ...rules } = resolveAssignment(cohort.learners, options, terminal);
  const learners = everyone.filter((_, index) => index % options.shard.count === options.shard.index - 1);
  const refusesDuplicates = isClass || rules.isPinned;
  const collected = collect(learners, { ...rules, refusesDuplicates, takesNewest: options.takesNewest }, terminal);
  const weights = { ...lock?.weights, ...weightsFrom(options.weights, weighableIds(everyone, lock, options)) };
  const { entries } = collected;
  warnOfNestedWork(learners, entries, terminal);
  const { seedPerLearner = false, hideAnswers = false, ...scoring } = policyOf(lock, options, terminal);
  const isNamed = isClass || options.learner !== undefined;
  const grading = isClass || hideAnswers ? options : withPostmortems(options);
  const draws = await drawsOf(entries, {
    everyone,
    isNamed: isNamed || isOutsideOfAssignment(options, terminal),
    mayGuess: isNamed || (seedPerLearner && options.scheduleSeed === undefined),
    gradeAs: (names) => gradeAs(names, grading, terminal),
  });
  const schedules = new Map(
    seedPerLearner ? learners.map((learner) => [learner.name, seedOfLearner(scheduleName(learner))]) : [],
  );
  const seedOf = (entry: Entry): number | undefined => {
    const draw = draws.get(entry);
    return draw === undefined ? (options.scheduleSeed ?? schedules.get(entry.learner)) : seedOfLearner(draw.learner);
  };
  const verdicts = await gradeEntries(entries, { ...grading, seedOf, hideAnswers }, terminal);
  const attempted = rules.optional.map(({ id }) => id);
  const errors = [...collected.invalid, ...(verdicts.invalid ?? [])];
  const { results: kept, invalid } = withoutUnsolved(
    { results: verdicts.results, invalid: errors },
    attempted,
    terminal,
  );
  const graded = new Map([...verdicts.graded].filter(([entry]) => kept.has(entry)));
  const showsPictures = !isClass && options.reports.some((report) => report.showsPictures === true);
  const results = await withLessons(kept, graded, { hideAnswers, showsPictures });
  const labs = [...results].map(([entry, result]) => {
    const counted = withScorecard(result, "work" in entry ? entry.work.exercise.id : undefined);
    const lab = withWeight(withoutUnearnedPoints(counted, scoring), weights[counted.id]);
    const draw = draws.get(entry);
    return draw === undefined ? lab : { ...lab, draw };
  });
  // All shards need the same columns, and none knows what the learners of another have solved.
  const optional = attempted.filter((id) => options.shard.count > 1 || labs.some((lab) => lab.id === id));
  const totals = isClass ? { learners: learnersOf(learners, labs, optional) } : {};
  return {
    document: documentOf(ENGINE_VERSION, { startedAt, labs, invalid, optional, ...totals }),
    repeat: repeatOptions(learners[0], labs, options),
    postmortems: [...graded.values()].flatMap(({ postmortem }) => postmortem ?? []),
    exitCode: verdicts.exitCode ?? exitCodeOf([...graded.values(), ...stoppedWork(labs)], invalid),
  };
}

/** A class is graded only by a lock file that the teacher names. */
function policyOf(lock: Lock | undefined, options: GradeOptions, { workingDirectory }: Terminal): Policy {
  const policy = lock ?? (options.isClass ? {} : enclosingPolicy(options.paths, workingDirectory));
  return options.zeroUntouched ? { ...policy, zeroUntouched: true } : policy;
}

/** Only a terminal shows them. */
function withPostmortems(options: GradeOptions): GradeOptions {
  return options.isForTerminal ? { ...options, postmortem: { translation: translation() } } : options;
}

/**
 * Whether the submission is outside the lock file's directory. Its own directory is then named after the learner, and
 * not after the assignment.
 */
function isOutsideOfAssignment({ paths, locked }: GradeOptions, { workingDirectory }: Terminal): boolean {
  if (locked === undefined) return false;
  const assignment = dirname(resolve(workingDirectory, locked));
  return relative(assignment, resolve(workingDirectory, paths[0] ?? ".")).startsWith("..");
}

/** Without the roster, a command must be given the names that the draws and the schedules came from. */
function repeatOptions(learner: Learner | undefined, labs: readonly GradedLab[], options: GradeOptions): string {
  if (learner === undefined) return options.repeated;
  const drawn = labs.find((lab) => lab.learner === learner.name && lab.draw !== undefined && lab.points > 0);
  const name = drawn?.draw?.learner ?? scheduleName(learner);
  const seed = seedOfLearner(scheduleName(learner));
  const schedules =
    options.scheduleSeed !== undefined || seed === seedOfLearner(name) ? "" : ` --schedule-seed ${seed}`;
  return `${options.repeated} --learner ${shellWord(name)}${schedules}`;
}

function stoppedWork(labs: readonly GradedLab[]): readonly { readonly report: GradedLab }[] {
  return labs.filter(({ limit }) => limit !== undefined).map((report) => ({ report }));
}

/** `--lab` and `--shard` leave out some of these, and the same weights must work with them. */
function weighableIds(everyone: readonly Learner[], lock: Lock | undefined, options: GradeOptions): readonly string[] {
  if (lock !== undefined) return Object.keys(lock.labs);
  const targets = everyone.flatMap((learner) => [...learner.targets, ...(learner.skipped ?? [])]);
  return [...new Set([...options.labIds, ...targets.flatMap(({ id }) => id ?? [])])];
}
