// Finds the learners to grade, and each one's submissions.
//
//   class/                    the root: a path from the command line
//     ada/                    a member: what one person has directly under the root
//       probes/quiz/          a target: a submission, whose workbook.yaml names its lab
//       shop/                 another target
//         staging/            only files of that target, whatever the directory is called
//         backup/             nested: it has a workbook.yaml, but is inside a target
//     ben.zip                 another member
//       app.yaml              a loose file, which is matched to a lab by its name
//       hand-in-….json        a hand-in, which has a target for each exercise
//
// `class` and `class/ada` are both valid roots. The first is a class only if an option says so, or if an LMS has named its members.
import { dirname, join } from "node:path";
import type { Exercise } from "../exercises/exercise.ts";
import { InvalidInput, shownPath } from "../invalid.ts";
import { DEPTH_MAX, DIRECTORIES_MAX } from "../limits.ts";
import { printable } from "../output/printable.ts";
import { drawRecordIn } from "../submission/draw-record.ts";
import { diskDirectory, type TreeDirectory, type TreeFile } from "../input/file-tree.ts";
import { contentsOrProblem } from "../input/search.ts";
import { isWithin, resolveDirectory } from "../input/submission-directory.ts";
import type { Terminal } from "../terminal.ts";
import { cliText, gradingText, joinList } from "../text.ts";
import { type ClassDirectory, classDirectory, confirmedByLms, type Member, membersIn } from "./class-members.ts";
import { directoryAt } from "./directory-at.ts";
import { type Contents, contentsBelow, isMarked } from "./grade-targets.ts";
import type { Target } from "./target.ts";
import { distinctNames, foldedName, reducedName, spellingsOf } from "../roster/learner-names.ts";
import { assignLooseFiles } from "./loose-files.ts";
import { findRivals, isNamedAfter, shownPair } from "./several-learners.ts";
import { canvasGroupOf, fullNamesOf, groupsOf, matchRoster } from "./roster-match.ts";
import { moodleLateness, type Roster, type RosterEntry } from "../roster/roster.ts";

export interface Learner extends Contents {
  readonly name: string;
  /** Every name that the learner may have given to `workbook shell`, beginning with `name`. */
  readonly names: readonly string[];
  /** The group whose members share this work. */
  readonly group?: string | undefined;
  /** For a learner without an upload: one of the groups that a download from Canvas has, if it has any. */
  readonly canvasGroup?: string | undefined;
  /** The submissions that `--lab` leaves out, those of retired labs, and levels that are not assigned. */
  readonly skipped?: Contents["targets"];
  /** The learner's directory, as reports show it. */
  readonly path: string;
  readonly details?: Readonly<Record<string, string>>;
  /** Set if only its place says that the work is one person's. */
  readonly isUnconfirmed?: boolean;
  /** Set for a directory of answers to no assignment. They may be anybody's, so each gets its own result. */
  readonly isList?: boolean;
  /** Why the directory may hold the work of several people. */
  readonly doubt?: string;
  /** Why the directory could not be searched. */
  readonly problem?: InvalidInput;
}

export interface Cohort {
  readonly isClass: boolean;
  readonly learners: readonly Learner[];
}

const NO_CONTENTS: Contents = { targets: [], nested: [], loose: [], hidden: [], unread: [], damaged: [], locks: [] };

/** The options that decide whose work is found. */
export interface SearchRequest {
  readonly paths: readonly string[];
  /** The lock file that takes the place of any that the work has. */
  readonly locked: string | undefined;
  /** Whether an option says that the path is a class. */
  readonly isClass: boolean;
  readonly roster: Roster | undefined;
  /** Whether the gradebook gets the lateness in Moodle's worksheet. */
  readonly hasMoodleLateness: boolean;
  /** The name of the one learner whose work this is. */
  readonly learner: string | undefined;
  readonly reports: readonly { readonly isImported?: boolean; readonly isByLearner?: boolean }[];
}

export interface CohortOptions extends SearchRequest {
  /** The exercises that `--lab` names. */
  readonly labIds: readonly string[];
  /** The lock file that holds for the work, if there is one. */
  readonly lockFile?: unknown;
  /** Set if the paths are a part of one learner's work: the learner's name, and the directories of the other assignments. */
  readonly share?: { readonly learner: string; readonly excluded: readonly string[] };
}

/** Who is graded. The learners of a class are the rows of the roster, or else the members of the class directory. */
export function cohortOf(options: CohortOptions, terminal: Terminal): Cohort {
  const { workingDirectory } = terminal;
  const [root = diskDirectory(workingDirectory), ...others] = rootsOf(options, terminal).map(directoryAt);
  if (options.isClass && others.length > 0) throw new InvalidInput(cliText.oneClass());
  if (options.isClass) return { isClass: true, learners: classIn(root, options, terminal) };
  const members = others.length > 0 || isMarked(root) ? [] : classDirectory(root).members;
  const isDeclared = options.learner !== undefined || options.share !== undefined;
  const isFromLms = members.length > 0 && members.every((member) => member.isFromLms);
  if (isFromLms && members.length > 1 && !isDeclared)
    return { isClass: true, learners: classIn(root, options, terminal) };
  const contents = [root, ...others].map((one) =>
    contentsAt(one, options, terminal, DIRECTORIES_MAX * (members.length + 1)),
  );
  const learner = oneLearner(others.length > 0 ? diskDirectory(workingDirectory) : root, contents, options, terminal);
  if (isDeclared) return { isClass: false, learners: [learner] };
  if (isListOfAnswers(learner, root, options)) return { isClass: false, learners: [{ ...learner, isList: true }] };
  if (!isFromLms) refuseRivals(learner, members, options, terminal);
  return { isClass: false, learners: [{ ...learner, isUnconfirmed: !isOneUploader(members) }] };
}

/** Whether the root has only submissions, side by side, of which some answer the same exercise, and no report would add them up. */
function isListOfAnswers(learner: Learner, root: TreeDirectory, { lockFile, reports }: CohortOptions): boolean {
  if (reports.some(({ isByLearner }) => isByLearner === true)) return false;
  const isBeside = ({ directory, handIn }: Target): boolean =>
    handIn === undefined && dirname(directory.path) === root.path;
  const isAssigned = lockFile !== undefined || learner.locks.length > 0;
  return !isAssigned && learner.targets.every(isBeside) && findRivals(learner, false) !== undefined;
}

function isOneUploader(members: readonly Member[]): boolean {
  return members.length === 1 && confirmedByLms(members).size === 1;
}

function refuseRivals(
  learner: Learner,
  members: readonly Member[],
  { locked }: CohortOptions,
  terminal: Terminal,
): void {
  const uploaders = members.filter(({ isFromLms }) => isFromLms).map(({ directory }) => directory.path);
  const rivals = uploaders.length > 1 ? uploaders : findRivals(learner, locked !== undefined);
  if (rivals !== undefined) throw new InvalidInput(gradingText.severalLearners(shownPair(rivals, terminal)));
}

/** The absolute paths that the command line names. */
export function rootsOf({ paths }: SearchRequest, { workingDirectory }: Terminal): readonly string[] {
  return [...new Set((paths.length === 0 ? ["."] : paths).map((path) => resolveDirectory(path, workingDirectory)))];
}

/** Looks inside a class's only member, because zipping a class adds directories around it. Outside of a zip file, it asks for the path. */
function unwrapClass(found: ClassDirectory, terminal: Terminal): ClassDirectory {
  let inner = found;
  for (let depth = 0; depth < DEPTH_MAX; depth++) {
    const [only, other] = inner.members;
    if (only === undefined || other !== undefined || only.isFromLms) break;
    if (contentsOrProblem(only.directory) instanceof InvalidInput || isMarked(only.directory)) break;
    inner = membersIn(only.directory);
  }
  if (inner === found || inner.members.length < 2) return found;
  const candidates = inner.members.map((member) => learnerOf(member, terminal));
  const isZippedClass = found.root.isPacked === true && !candidates.some(isNamedAfterWork);
  if (
    !isZippedClass &&
    findRivals(contentsBelow(inner.root, terminal, DIRECTORIES_MAX * candidates.length), true) === undefined
  )
    return found;
  if (inner.root.isPacked !== true) throw new InvalidInput(gradingText.innerClass(), { file: inner.root.path });
  terminal.error(`${cliText.innerClass({ path: printable(shownPath(inner.root.path, terminal.workingDirectory)) })}\n`);
  return inner;
}

/** Whether a member has the name of a chapter or a lab that it answers, which a learner's would not. */
function isNamedAfterWork({ name, targets }: Learner): boolean {
  return targets.some((target) => isNamedAfter(name, target));
}

function oneLearner(
  home: TreeDirectory,
  contents: readonly Contents[],
  options: CohortOptions,
  terminal: Terminal,
): Learner {
  const isOwn = (path: string): boolean => !(options.share?.excluded ?? []).some((other) => isWithin(path, other));
  const isInOwnDirectory = ({ directory }: { readonly directory: TreeDirectory }): boolean => isOwn(directory.path);
  return {
    name: options.learner ?? home.name,
    names: [options.learner ?? home.name],
    path: shownPath(home.path, terminal.workingDirectory),
    targets: contents.flatMap(({ targets }) => targets).filter(isInOwnDirectory),
    nested: contents.flatMap(({ nested }) => nested).filter(isInOwnDirectory),
    loose: contents.flatMap(({ loose }) => loose).filter(isInOwnDirectory),
    hidden: contents.flatMap(({ hidden }) => hidden).filter(({ path }) => isOwn(path)),
    unread: contents.flatMap(({ unread }) => unread).filter(({ place }) => isOwn(place?.file ?? "")),
    damaged: contents.flatMap(({ damaged }) => damaged).filter(({ place }) => isOwn(place?.file ?? "")),
    locks: contents.flatMap(({ locks }) => locks),
  };
}

/** With exactly one `--lab`, a path from the command line is that lab's submission, unless it contains others. */
function contentsAt(root: TreeDirectory, { labIds }: CohortOptions, terminal: Terminal, limit?: number): Contents {
  const contents = contentsBelow(root, terminal, limit);
  const [id, ...others] = labIds;
  const hasOthers =
    root.isUpload === true ||
    contents.damaged.length > 0 ||
    contents.nested.some((target) => target.id === id) ||
    contents.targets.some(({ directory }) => directory !== root);
  const isWrapper =
    contents.targets.length === 0 &&
    contents.loose.some((group) => group.directory !== root) &&
    !contents.loose.some((group) => group.directory === root);
  if (id === undefined || others.length > 0 || hasOthers || isWrapper) return contents;
  const shown = shownPath(root.path, terminal.workingDirectory);
  const record = contents.targets.find((target) => target.id === id)?.record;
  return {
    ...NO_CONTENTS,
    locks: contents.locks,
    hidden: contents.hidden,
    targets: [{ directory: root, shown, labId: id, id, record }],
  };
}

/** The learners of a root that an option has declared to be a class. */
function classIn(classRoot: TreeDirectory, options: CohortOptions, terminal: Terminal): readonly Learner[] {
  const { roster, hasMoodleLateness } = options;
  const { workingDirectory } = terminal;
  const rows = roster?.rows;
  const onRoster = new Set(rows?.map(({ directory }) => foldedName(directory)));
  const fullNames = new Set(rows?.flatMap(fullNamesOf));
  const isListed = (name: string): boolean => onRoster.has(foldedName(name)) || fullNames.has(reducedName(name));
  const outer = classDirectory(classRoot, isListed);
  const found = outer.members.some(({ name }) => isListed(name)) ? outer : unwrapClass(outer, terminal);
  const { root, members } = found;
  warnOfStrays(found, terminal);
  if (rows === undefined) {
    const confirmed = confirmedByLms(members);
    const learners = members.map((member) => ({
      ...learnerOf(member, terminal),
      isUnconfirmed: !confirmed.has(member),
    }));
    const withWork = learners.filter(({ targets }) => targets.length > 0);
    if (withWork.length > 1 && withWork.every(isNamedAfterWork))
      throw new InvalidInput(gradingText.oneLearner(), { file: root.path });
    return withLateness(learners, members);
  }
  const matches = matchRoster(rows, members);
  const matched = new Set(matches.flat());
  const unlisted = members.filter((member) => !matched.has(member));
  warnOfUnlisted(unlisted, rows, terminal);
  if (matched.size === 0 && options.reports.some(({ isImported }) => isImported === true))
    throw new InvalidInput(cliText.nothingToImport(), { file: root.path });
  const groups = Map.groupBy(rows, ({ group }) => group);
  const [canvasGroup] = rows.flatMap((row, index) =>
    (matches[index] ?? []).flatMap((member) => canvasGroupOf(row, member) ?? []),
  );
  const learners = rows.map((row, index): Learner => {
    const { name, directory, group } = row;
    const details = hasMoodleLateness ? { late: moodleLateness(row), ...row.details } : row.details;
    const [member, ...others] = matches[index] ?? [];
    const alike = member === undefined || group === undefined ? [] : groupsOf(member, [...groups.keys()]);
    if (member !== undefined && others.length === 0 && alike.length < 2) {
      const learner = learnerOf(member, terminal);
      const partners = group === undefined ? [] : (groups.get(group) ?? []);
      const names = distinctNames([...[row, ...partners].flatMap(namesOf), ...learner.names]);
      return { ...learner, name, names, group, details };
    }
    const absent = {
      ...NO_CONTENTS,
      name,
      names: [name],
      details,
      path: shownPath(join(root.path, directory), workingDirectory),
    };
    if (member === undefined) return { ...absent, canvasGroup };
    if (alike.length > 1)
      return { ...absent, problem: new InvalidInput(gradingText.alikeGroups({ groups: printable(joinList(alike)) })) };
    const names = joinList([member, ...others].map((match) => match.name));
    return { ...absent, problem: new InvalidInput(cliText.ambiguousLearner({ names })) };
  });
  return withLateness(
    learners,
    matches.map(([member]) => member),
  );
}

function warnOfUnlisted(members: readonly Member[], rows: readonly RosterEntry[], { error }: Terminal): void {
  for (const { name } of members) error(`${cliText.notOnRoster({ name: printable(name) })}\n`);
  if (members.some(({ moodleName }) => moodleName !== undefined)) error(`${cliText.moodleGroups()}\n`);
  const example = rows.find(({ person }) => person !== "");
  if (example !== undefined && members.some(({ isFromLms }) => !isFromLms))
    error(`${printable(cliText.namesOfExport({ person: example.person, id: example.directory }))}\n`);
}

function namesOf({ name, identifiers, group = "" }: RosterEntry): readonly string[] {
  return [name, ...identifiers.flatMap(spellingsOf), group];
}

/** A teacher keeps rosters, reports and notes in the class directory. Any other file may be somebody's work. */
function warnOfStrays({ strays }: ClassDirectory, { error, workingDirectory }: Terminal): void {
  for (const { path } of strays.filter(({ name }) => !/\.(?:[ct]sv|xlsx?|txt|md|json|xml|sarif)$/i.test(name)))
    error(`${cliText.noLearner({ path: printable(shownPath(path, workingDirectory)) })}\n`);
}

/** Adds the column `late` if Canvas marked anybody's work so. The two lists are in the same order. */
function withLateness(learners: readonly Learner[], members: readonly (Member | undefined)[]): readonly Learner[] {
  if (!members.some((member) => member?.isLate === true)) return learners;
  return learners.map((learner, index) => ({
    ...learner,
    details: { late: members[index]?.isLate === true ? "yes" : "", ...learner.details },
  }));
}

function learnerOf({ name, identifiers, directory }: Member, terminal: Terminal): Learner {
  const names = distinctNames([name, ...identifiers]);
  const learner = { name, names, path: shownPath(directory.path, terminal.workingDirectory) };
  try {
    return { ...learner, ...contentsBelow(directory, terminal) };
  } catch (error) {
    if (!(error instanceof InvalidInput)) throw error;
    return { ...learner, ...NO_CONTENTS, problem: error };
  }
}

/** Turns the loose files that answer one of these exercises into submissions. */
export function withLooseFiles(learner: Learner, exercises: readonly Exercise[], terminal: Terminal): Learner {
  const results = learner.loose.map((group) => ({ ...group, ...assignLooseFiles(group, exercises) }));
  const inferred = results.flatMap(({ answers, files: all }) =>
    answers.map(({ id, directory, files }) => ({
      directory: { ...directory, list: (): readonly TreeFile[] => files },
      shown: shownPath(directory.path, terminal.workingDirectory),
      labId: id,
      id,
      isInferred: true,
      record: drawRecordIn(all, id),
    })),
  );
  const loose = results.map(({ directory, rest }) => ({ directory, files: rest }));
  return { ...learner, targets: [...learner.targets, ...inferred], loose };
}

/** Moves some of a learner's submissions to `skipped`. */
export function skipTargets(learner: Learner, isSkipped: (target: Target) => boolean): Learner {
  const skipped = learner.targets.filter(isSkipped);
  const targets = learner.targets.filter((target) => !skipped.includes(target));
  return { ...learner, targets, skipped: [...(learner.skipped ?? []), ...skipped] };
}
