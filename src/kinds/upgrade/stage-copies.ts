// Version 0.5.0 kept a copy of a project's files in the progress of each stage, with earlier sets below `saved/`. Only a
// stage's card says which labs form a project, so the copies join its history when a stage is opened. Until then, an
// import puts each one into the project store under an id of its own, where no merge can drop it.
import { progressStore } from "../../runtime/storage/progress-store.ts";
import { type Progress, versionsOf, withVersions } from "../../runtime/storage/progress.ts";
import { setAt, splitSavedSets } from "../project/file-sets.ts";
import { isSameSet, mergeProjects, newProject, versionsIn, withKept } from "../project/project-history.ts";
import type { Version, Project } from "../../runtime/storage/work/project-format.ts";
import { projectStore, storedProject } from "../project/project-store.ts";

/** The work that can be a stage's, whose files are all in directories. Each id is `LAB@VERSION@TIME`. */
export function stageCopiesIn({ labs }: Progress): readonly Project[] {
  return Object.entries(labs)
    .filter(([lab]) => /^(?:project|custom)\//.test(lab))
    .flatMap(([lab, work]) =>
      versionsOf(work)
        .filter(({ files }) => Object.keys(files).length > 0 && Object.keys(files).every((path) => path.includes("/")))
        .map(({ files, version, savedAt }) => newProject(`${lab}@${version}@${savedAt}`, setAt(1, files, savedAt))),
    );
}

/** The stored project, with the copies of these stages that it does not have yet. */
export function projectWithCopies(id: string, stages: readonly string[]): Project | undefined {
  const { progress } = progressStore().state();
  const stored = storedProject(id);
  const solved = stages.findLastIndex((lab) => versionsOf(progress.labs[lab]).some(({ passed }) => passed)) + 1;
  const versions = [...stageCopiesIn(progress), ...projectStore.list()].flatMap((copy): readonly Version[] => {
    const stage = stageOf(copy, stages);
    if (stage === 0) return [];
    const { files, saved } = splitSavedSets(copy.current.files, copy.current.editedAt);
    const completed = stage <= solved ? stage : stage - 1;
    return [...saved, { ...setAt(stage, files, copy.current.editedAt), completed, reason: "left" }];
  });
  if (versions.length === 0) return stored;
  const known = stored === undefined ? [] : versionsIn(stored);
  const copies = versions
    .filter((copy) => copy.reason === "left" && !known.some((version) => isSameSet(version, copy)))
    .toSorted((one, other) => one.editedAt - other.editedAt);
  // An edit to the copy of an early stage never reached the later ones, so that copy lacks their work.
  const latest = copies.findLast(({ stage }) => stage >= solved) ?? (stored === undefined ? copies.at(-1) : undefined);
  if (latest === undefined) return stored && withKept(stored, versions);
  const { reason: _reason, ...current } = latest;
  const migrated = withKept(newProject(id, current), versions);
  return stored === undefined ? migrated : mergeProjects(stored, migrated);
}

/** Call it only once the project that has these copies is stored. */
export function dropCopies(stages: readonly string[]): void {
  const isOwn = (copy: Project): boolean => stageOf(copy, stages) > 0;
  for (const { id } of projectStore.list().filter(isOwn)) projectStore.remove(id);
  if (!stageCopiesIn(progressStore().state().progress).some(isOwn)) return;
  progressStore().update((progress) => {
    const emptied = stages.flatMap((lab) => {
      const [highest, ...earlier] = versionsOf(progress.labs[lab]).map((work) => ({ ...work, files: {} }));
      return highest === undefined ? [] : [[lab, withVersions(highest, earlier)] as const];
    });
    return { ...progress, labs: { ...progress.labs, ...Object.fromEntries(emptied) } };
  });
}

/** 0 if it is no copy of these stages. */
function stageOf({ id }: Project, stages: readonly string[]): number {
  return stages.findIndex((lab) => id.startsWith(`${lab}@`)) + 1;
}
