// A project has one set of files, which all its stages show, and a history: the dated versions that were kept before
// something replaced the files. `history-thinning.ts` decides which of them make room for newer work.
import type { FileTexts } from "@workbook/labs";
import {
  type FileSet,
  type Project,
  PROJECT_SCHEMA,
  REASONS,
  type Version,
} from "../../runtime/storage/work/project-format.ts";
import { differingPaths } from "./saved-files.ts";

export function newProject(id: string, current: FileSet): Project {
  return { schema: PROJECT_SCHEMA, id, savedAt: current.editedAt, current, history: [], texts: [] };
}

/** Files that the learner has never changed have no date. */
export function isEdited({ current }: Project): boolean {
  return current.editedAt > 0;
}

export function versionsIn({ history, texts }: Project): readonly Version[] {
  return history.map((version) => ({ ...version, files: mapFiles(version.files, (index) => texts[index] ?? "") }));
}

/** The project with only these versions. */
export function withHistory(project: Project, versions: readonly Version[]): Project {
  const byReason = versions.toSorted((one, other) => REASONS.indexOf(one.reason) - REASONS.indexOf(other.reason));
  const distinct = versions.filter((version) => byReason.find((other) => isSameSet(version, other)) === version);
  const texts = [...new Set(distinct.flatMap(({ files }) => Object.values(files)))];
  const indexes = new Map(texts.map((text, index) => [text, index]));
  const history = distinct
    .toSorted((one, other) => one.editedAt - other.editedAt)
    .map((version) => ({ ...version, files: mapFiles(version.files, (text) => indexes.get(text) ?? 0) }));
  return { ...project, history, texts };
}

export function withKept(project: Project, versions: readonly Version[]): Project {
  return withHistory(project, [...versionsIn(project), ...versions]);
}

/** Keeps the current files, and continues with the next ones. Git's data is large, so it is kept only if it changes too. */
export function withReplaced(project: Project, next: FileSet, reason: Version["reason"]): Project {
  const { current } = project;
  if (!isEdited(project)) return { ...project, current: next };
  const changesGit = differingPaths(current.files, next.files).some(isGitData);
  const files = changesGit ? current.files : withoutGitData(current.files);
  return { ...withKept(project, [{ ...current, files, reason }]), current: next };
}

/** Continues with the files that were edited last. The others join the versions of both copies. */
export function mergeProjects(local: Project, other: Project): Project {
  const [older, newer] = other.current.editedAt > local.current.editedAt ? [local, other] : [other, local];
  const both = { ...withKept(local, versionsIn(other)), current: older.current };
  if (!isSameFiles(older.current.files, newer.current.files)) return withReplaced(both, newer.current, "merged");
  const completed = Math.max(older.current.completed, newer.current.completed);
  return { ...both, current: { ...newer.current, completed } };
}

/** The files with which the learner finished the first stage. A later visit to that stage does not change them. */
export function firstFilesOf(project: Project): FileSet | undefined {
  const finished = versionsIn(project).filter(({ reason }) => reason === "solved" || reason === "left");
  const first = [...finished, ...(isEdited(project) ? [project.current] : [])].filter(({ stage }) => stage === 1);
  return first.findLast(({ reached }) => reached === 1) ?? first[0];
}

/** The files that first solved a stage, or else those that it was left with, because a directory does not record a solution. */
export function finishedFilesOf(project: Project, stage: number): FileSet | undefined {
  const versions = versionsIn(project).filter((version) => version.stage === stage);
  return (
    versions.find(({ reason }) => reason === "solved") ??
    versions.findLast(({ reason, reached }) => reason === "left" && reached === stage)
  );
}

/** The learner's most advanced version, if a restore or an import has left the current files behind it. */
export function furtherVersionOf(project: Project): Version | undefined {
  const byProgress = (one: FileSet, other: FileSet): number =>
    one.completed - other.completed || one.reached - other.reached;
  return versionsIn(project)
    .filter((version) => version.reason !== "link" && byProgress(version, project.current) > 0)
    .toSorted(byProgress)
    .at(-1);
}

export function isSameSet(one: FileSet, other: FileSet): boolean {
  return one.stage === other.stage && isSameFiles(one.files, other.files);
}

export function isSameFiles(one: FileTexts, other: FileTexts): boolean {
  const paths = Object.keys(one);
  return paths.length === Object.keys(other).length && paths.every((path) => one[path] === other[path]);
}

export function isGitData(path: string): boolean {
  return `/${path}`.includes("/.git/");
}

export function withoutGitData(files: FileTexts): FileTexts {
  return filesWhere(files, (path) => !isGitData(path));
}

export function filesWhere(files: FileTexts, isWanted: (path: string) => boolean): FileTexts {
  return Object.fromEntries(Object.entries(files).filter(([path]) => isWanted(path)));
}

function mapFiles<From, To>(files: Readonly<Record<string, From>>, map: (value: From) => To): Record<string, To> {
  return Object.fromEntries(Object.entries(files).map(([path, value]) => [path, map(value)]));
}
