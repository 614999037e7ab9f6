// All work shares the few megabytes of `localStorage`, and a project's automatic versions matter least.
import { automaticVersionsIn, growingPartsOf, withoutVersions } from "./work/history-thinning.ts";
import { isProject, type Project, PROJECT_PREFIX } from "./work/project-format.ts";

export type WorkStorage = Pick<Storage, "getItem" | "setItem" | "removeItem" | "key" | "length">;

/**
 * Stores a text, and removes automatic versions until it fits, also from the text itself if that is a project. Returns false,
 * and loses no version, if it cannot fit. Blocked storage throws.
 */
export function storeMakingRoom(storage: WorkStorage, key: string, text: string): boolean {
  if (tryToStore(storage, key, text)) return true;
  const own = projectIn(text);
  const others = storedProjects(storage).filter(([otherKey]) => otherKey !== key);
  const projects = [...others.map(([, project]) => project), ...(own === undefined ? [] : [own])];
  for (const removed of growingPartsOf(automaticVersionsIn(projects).map(({ version }) => version))) {
    const thinned = (project: Project): string => JSON.stringify(withoutVersions(project, removed));
    for (const [otherKey, project] of others) tryToStore(storage, otherKey, thinned(project));
    if (tryToStore(storage, key, own === undefined ? text : thinned(own))) return true;
  }
  for (const [otherKey, project] of others) tryToStore(storage, otherKey, JSON.stringify(project));
  return false;
}

function tryToStore(storage: WorkStorage, key: string, text: string): boolean {
  try {
    storage.setItem(key, text);
    return true;
  } catch (error) {
    if (error instanceof DOMException && error.name === "QuotaExceededError") return false;
    throw error;
  }
}

function storedProjects(storage: WorkStorage): readonly (readonly [key: string, project: Project])[] {
  return Array.from({ length: storage.length }, (_, index) => storage.key(index)).flatMap((key) => {
    if (key?.startsWith(PROJECT_PREFIX) !== true) return [];
    const project = projectIn(storage.getItem(key));
    return project === undefined ? [] : [[key, project] as const];
  });
}

function projectIn(text: string | null): Project | undefined {
  try {
    const value: unknown = text === null ? undefined : JSON.parse(text);
    return isProject(value) ? value : undefined;
  } catch {
    return undefined; // Unreadable data stays as it is.
  }
}
