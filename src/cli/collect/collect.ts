import { posix, resolve, sep } from "node:path";
import { statedQuestionsOf } from "../custom-labs/loaded-labs.ts";
import { type Exercise, exerciseOf } from "../exercises/exercise.ts";
import type { TreeFile } from "../input/file-tree.ts";
import { MARKER } from "../input/submission-directory.ts";
import { InvalidInput, shownPath, withRelativePath } from "../invalid.ts";
import { COPIES_MAX } from "../limits.ts";
import { printable } from "../output/printable.ts";
import { progressOn } from "../output/progress.ts";
import type { InvalidSubmission, NotGraded, SelfReport } from "../results/grade-document.ts";
import type { Terminal } from "../terminal.ts";
import { cliText, gradingText, joinList } from "../text.ts";
import { type Copies, type Copy, readCopies } from "./copies-to-grade.ts";
import { editedUpdates } from "./edited-updates.ts";
import type { Learner } from "./learners.ts";
import type { Target } from "./target.ts";
import { strayFiles, withoutFoundWork } from "./ungraded-files.ts";
import { type SubmittedWork, workReader } from "./work.ts";

/** One copy of a learner's work on an exercise, or the reason why that scores zero. */
export type Entry = { readonly learner: string; readonly path: string } & (
  | (Pick<Target, "record" | "handIn" | "copyName"> & { readonly work: SubmittedWork })
  | { readonly exercise: Exercise; readonly notGraded: NotGraded }
);

/** All that one learner has for one exercise. It gets one result. */
export interface Item {
  /** At least one. */
  readonly entries: readonly Entry[];
  /** The errors of copies that cannot be read. They matter only while points are missing. */
  readonly unreadable: readonly InvalidSubmission[];
  /** The paths of the files in its directories that were not graded. */
  readonly ungradedFiles: readonly string[];
  readonly doubts: readonly string[];
  readonly selfReport: SelfReport | undefined;
}

export interface LearnersWork {
  /** In the assignment's order. */
  readonly items: readonly Item[];
  /** The paths of the files that belong to no exercise. */
  readonly strays: readonly string[];
  readonly invalid: readonly InvalidSubmission[];
}

export interface CollectionRules {
  /** The exercises that every learner must hand in. */
  readonly required: readonly Exercise[];
  /** Whether anything else is an error. */
  readonly isPinned: boolean;
  /** The id of the assignment, which its page writes into a hand-in. */
  readonly assignmentId?: string | undefined;
  /** The exercises that were handed out without their key. */
  readonly withheldIds?: readonly string[];
  /** The files that the teacher has added to the hand-out, such as a license. */
  readonly teachersFiles?: readonly TreeFile[];
  /** Whether the lock file is not the learner's own. */
  readonly isForTeacher?: boolean;
}

interface Context extends CollectionRules {
  readonly read: (target: Target) => SubmittedWork;
  readonly terminal: Terminal;
}

/** Reads every learner's work. A submission that cannot be read is recorded and does not stop the others. */
export function collect(
  learners: readonly Learner[],
  rules: CollectionRules,
  terminal: Terminal,
): readonly LearnersWork[] {
  const context = { ...rules, read: workReader(rules.required), terminal };
  const progress = progressOn(terminal, "read", learners.length);
  const collected = learners.map((learner, index) => {
    progress.show(index / learners.length);
    return collectLearner(learner, context);
  });
  progress.end();
  return collected;
}

function collectLearner(learner: Learner, context: Context): LearnersWork {
  const { required, isPinned, terminal } = context;
  const groups = Map.groupBy(learner.targets, (target) => (learner.isList === true ? target : (target.id ?? target)));
  const keys = new Set([...required.map(({ id }) => id), ...groups.keys()]);
  const items: Item[] = [];
  const invalid: InvalidSubmission[] = [];
  for (const key of keys) {
    const targets = groups.get(key) ?? [];
    const assigned = required.find(({ id }) => id === key);
    if (isPinned && assigned === undefined && typeof key === "string" && exerciseOf(key) !== undefined) {
      const error = new InvalidInput(cliText.notInAssignment({ id: key }));
      invalid.push(
        ...targets.map(({ shown }) => ({ ...invalidOf(error, shown, terminal), unassigned: true as const })),
      );
      continue;
    }
    const withheld =
      assigned !== undefined && context.withheldIds?.includes(assigned.id) === true
        ? statedQuestionsOf(assigned.id)
        : [];
    const item = itemOf(learner, readCopies(targets, { ...context, withheld }), assigned, context);
    if (item.entries.length > 0) items.push(item);
    else invalid.push(...item.unreadable);
  }
  const errors = errorsOf(learner, items, context).map((error) => invalidOf(error, learner.path, terminal));
  const strays = isPinned ? strayFiles(learner, context.teachersFiles ?? [], terminal.workingDirectory) : [];
  const { doubt } = learner;
  return {
    items: items.map((item, index) =>
      index > 0 || doubt === undefined ? item : { ...item, doubts: [doubt, ...item.doubts] },
    ),
    strays: errors.length > 0 ? [] : strays,
    invalid: [...invalid, ...errors].map((error) => ({ ...error, learner: learner.name })),
  };
}

/** It has no entries if nothing is required, and nothing can be graded. */
function itemOf(learner: Learner, found: Copies, assigned: Exercise | undefined, context: Context): Item {
  const doubts = [
    ...resultsWithoutAnswers(found.all, context),
    ...answersToOtherWordings(found.all),
    ...undecidedAnswers(found),
  ];
  // A record also has what the learner has only opened.
  const isHandedIn = ({ target, work }: Copy): boolean =>
    work.isAttempted || target.handIn === undefined || (assigned !== undefined && doubts.length === 0);
  const copies = found.copies.filter(isHandedIn);
  const entries = copies
    .slice(0, COPIES_MAX)
    .map(({ target: { shown: path, record, handIn, copyName }, work }): Entry => ({
      learner: learner.name,
      path,
      work,
      record,
      copyName,
      ...(handIn && { handIn }),
    }));
  const added = found.all.flatMap(({ target, work }) => work.ungraded.map((name) => posix.join(target.shown, name)));
  const exercise = assigned ?? (doubts.length > 0 ? found.all[0]?.work.exercise : undefined);
  return {
    entries: entries.length > 0 || exercise === undefined ? entries : [zeroEntry(learner, exercise, found)],
    unreadable: found.unreadable.map(({ target, error }) => ({
      ...invalidOf(error, target.shown, context.terminal),
      learner: learner.name,
    })),
    ungradedFiles: [
      ...copies.slice(COPIES_MAX).map(({ target }) => target.shown),
      ...withoutFoundWork([...new Set(added)], learner),
      ...(assigned === undefined ? [] : editedUpdates(learner, assigned)).map((path) =>
        shownPath(path, context.terminal.workingDirectory),
      ),
    ],
    doubts,
    selfReport: reportOf(found.all.flatMap(({ target }) => target.handIn?.selfReport ?? [])),
  };
}

function zeroEntry({ name, path: home, problem, unread, damaged }: Learner, exercise: Exercise, found: Copies): Entry {
  const path = found.unreadable[0]?.target.shown ?? (home === "." ? exercise.id : `${home}/${exercise.id}`);
  const mayBeHidden = problem !== undefined || found.unreadable.length + unread.length + damaged.length > 0;
  return { learner: name, path, exercise, notGraded: mayBeHidden ? "invalid" : "missing" };
}

/** An older record has results without answers. The assignment's page asks those questions again, but an export hides that. */
function resultsWithoutAnswers(copies: readonly Copy[], { assignmentId }: Context): readonly string[] {
  const quizzes = copies.flatMap(({ target, work }) => ("quiz" in work ? [{ target, work }] : []));
  return quizzes.flatMap(({ target, work: { resultsOnly = [] } }) => {
    const count = resultsOnly.filter((id) => !quizzes.some(({ work }) => work.answers.has(id))).length;
    const wasAsked = assignmentId !== undefined && target.handIn?.cover.of === assignmentId;
    return count === 0 || wasAsked ? [] : [gradingText.onlyResults({ path: printable(target.shown), count })];
  });
}

/** An update has changed a question since the page stored its answer, which therefore cannot be marked. */
function answersToOtherWordings(copies: readonly Copy[]): readonly string[] {
  const quizzes = copies.flatMap(({ work }) => ("quiz" in work ? [work] : []));
  const isOpen = (id: string): boolean => !quizzes.some(({ answers }) => answers.has(id));
  const questions = [...new Set(quizzes.flatMap(({ outdated = [] }) => outdated))].filter(isOpen);
  return questions.length === 0 ? [] : [gradingText.otherWording({ questions: joinList(questions) })];
}

function undecidedAnswers({ all, undecided = [] }: Copies): readonly string[] {
  if (undecided.length === 0) return [];
  const paths = [...new Set(all.filter(({ work }) => work.isAttempted).map(({ target }) => target.shown))];
  return [
    printable(gradingText.unknownOrder({ paths: joinList(paths.slice(0, NAMED_MAX)), questions: joinList(undecided) })),
  ];
}

/** Later hand-ins from one browser repeat the counts of earlier ones. */
function reportOf(reports: readonly SelfReport[]): SelfReport | undefined {
  const lastActivity = reports
    .map((report) => report.lastActivity)
    .toSorted()
    .at(-1);
  const mostOf = (field: "attempts" | "hints"): number => Math.max(...reports.map((report) => report[field]));
  return lastActivity === undefined
    ? undefined
    : { attempts: mostOf("attempts"), hints: mostOf("hints"), lastActivity };
}

/** What cannot be read, and may hold required work that was not found. A damaged hand-in may hold better work in any case. */
function errorsOf(learner: Learner, items: readonly Item[], { required, terminal }: Context): readonly InvalidInput[] {
  const { problem, unread, damaged } = learner;
  if (problem !== undefined) return [problem];
  const firsts = items.flatMap(({ entries }) => entries.slice(0, 1));
  const isOpen = required.length > 0 && firsts.some((entry) => !("work" in entry && entry.work.isAttempted));
  const isMissing = required.some(({ id }) => !learner.targets.some((target) => target.id === id));
  return [
    ...damaged,
    ...(isOpen ? unread.slice(0, NAMED_MAX) : []),
    ...(isMissing ? unplacedFiles(learner, terminal) : []),
  ];
}

/** How many archives and how many loose files are named for one learner. */
const NAMED_MAX = 5;

/** Names the loose files that look like answers, or all of them if the learner handed in nothing else. */
export function unplacedFiles(
  { loose, targets, path }: Learner,
  { workingDirectory }: Terminal,
): readonly InvalidInput[] {
  const files = loose
    .flatMap((group) => group.files)
    .filter(({ name }) => targets.length === 0 || /\.(?:ya?ml|sh)$/i.test(name));
  if (files.length === 0) return [];
  const home = resolve(workingDirectory, path);
  const names = files
    .slice(0, NAMED_MAX)
    .map((file) => shownPath(file.path, file.path.startsWith(home + sep) ? home : workingDirectory));
  const count = files.length - NAMED_MAX;
  const found = count > 0 ? cliText.andMore({ listed: joinList(names), count }) : joinList(names);
  const message = cliText.unmatchedFiles({ found, marker: MARKER });
  return [new InvalidInput(message, { file: home })];
}

export function invalidOf(error: InvalidInput, path: string, { workingDirectory }: Terminal): InvalidSubmission {
  const { place } = withRelativePath(workingDirectory, error);
  return {
    path: printable(path),
    file: printable(place?.file ?? path),
    ...(place?.line === undefined ? {} : { line: place.line }),
    ...(place?.column === undefined ? {} : { column: place.column }),
    message: printable(error.message),
  };
}
