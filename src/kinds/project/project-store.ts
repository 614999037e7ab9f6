import { type AttemptStore, createAttemptStore } from "../../runtime/storage/attempt-store.ts";
import {
  automaticVersionsIn,
  growingPartsOf,
  isMilestone,
  withoutVersions,
} from "../../runtime/storage/work/history-thinning.ts";
import {
  isProject,
  type Project,
  PROJECT_PREFIX,
  PROJECT_SCHEMA,
  type StoredVersion,
} from "../../runtime/storage/work/project-format.ts";
import { mergeProjects, newProject, withKept } from "./project-history.ts";
import { storeMakingRoom } from "../../runtime/storage/storage-room.ts";

/**
 * In characters. Every keystroke writes the whole project, and a browser stores about five million. Safari counts
 * bytes, and takes two for each character of a value that has any outside Latin-1, such as a Chinese one.
 */
const AUTOMATIC_SIZE_MAX = 2_000_000;

/** The projects that were last stored without some of their milestones. */
const partlyStored = new Set<string>();

/** A project's files and history share a key, so that they change together. */
export const projectStore: AttemptStore<Project> = createAttemptStore<Project>({
  prefix: PROJECT_PREFIX,
  schema: PROJECT_SCHEMA,
  isValid: isProject,
  merge: mergeProjects,
  trim: withinLimit,
  storePart: storeWithFewerMilestones,
});

/** Unreadable text becomes the only file of a version, so that further work does not overwrite it. */
export function storedProject(id: string): Project | undefined {
  const found = projectStore.find(id);
  if (found === undefined || !("damaged" in found)) return found;
  const empty = { files: {}, editedAt: 0, stage: 1, reached: 0, completed: 0 };
  const files = { "unreadable.txt": found.damaged };
  return withKept(newProject(id, empty), [{ ...empty, files, editedAt: Date.now(), reason: "damaged" }]);
}

/** Whether the current files are stored, but some milestones last only as long as the page. */
export function isOnlyHistoryUnsaved(id: string): boolean {
  return projectStore.isUnsaved(id) && partlyStored.has(id);
}

/** The latest version stays whatever its size, so that the last mistake can be undone. */
function withinLimit(project: Project): Project {
  const automatic = automaticVersionsIn([project]);
  const removed: StoredVersion[] = [];
  let total = automatic.reduce((sum, { size }) => sum + size, 0);
  for (const { version, size } of automatic) {
    if (total <= AUTOMATIC_SIZE_MAX || version === project.history.at(-1)) break;
    removed.push(version);
    total -= size;
  }
  return withoutVersions(project, removed);
}

/** The current files come first. The last version that solved each stage is the last to make room for them. */
function storeWithFewerMilestones(project: Project): void {
  const { id, history } = project;
  const solved = history.filter(({ reason }) => reason === "solved");
  const rankOf = (version: StoredVersion): number =>
    Number(solved.includes(version)) + Number(version === solved.findLast(({ stage }) => stage === version.stage));
  const automatic = history.filter((version) => !isMilestone(project, version));
  const milestones = history.filter((version) => isMilestone(project, version));
  partlyStored.delete(id);
  for (const removed of growingPartsOf(milestones.toSorted((one, other) => rankOf(one) - rankOf(other)))) {
    const part: Project = { ...withoutVersions(project, [...automatic, ...removed]), thinned: "milestones" };
    const isStored = storeMakingRoom(localStorage, PROJECT_PREFIX + id, JSON.stringify(part));
    if (!isStored) continue;
    partlyStored.add(id);
    return;
  }
}
