// Decides which versions of a project make room for newer work. A milestone is a version that the learner may need weeks
// later: one that solved a stage, was copied from a link or holds unreadable data, and the last one with which a stage was
// left or its files were replaced as a whole. All other versions are automatic.
import type { Project, StoredVersion } from "./project-format.ts";

/** Roughly what a version takes besides its files, in characters. */
const VERSION_OVERHEAD = 100;

/** Each version's share of the storage, in characters. A text is divided among the versions that have it. */
export function sizesIn({ history, texts }: Project): ReadonlyMap<StoredVersion, number> {
  const uses = new Map<number, number>();
  for (const { files } of history)
    for (const index of Object.values(files)) uses.set(index, (uses.get(index) ?? 0) + 1);
  const shareOf = (index: number): number => (texts[index]?.length ?? 0) / (uses.get(index) ?? 1);
  const sizeOf = ({ files }: StoredVersion): number =>
    Object.entries(files).reduce((sum, [path, index]) => sum + path.length + shareOf(index), VERSION_OVERHEAD);
  return new Map(history.map((version) => [version, sizeOf(version)]));
}

interface AutomaticVersion {
  readonly version: StoredVersion;
  readonly size: number;
  /** Its size times the number of later versions, so that a small manifest outlasts many large dumps. */
  readonly cost: number;
}

/** In the order in which they make room. */
export function automaticVersionsIn(projects: readonly Project[]): readonly AutomaticVersion[] {
  return projects
    .flatMap((project) =>
      [...sizesIn(project)]
        .toReversed()
        .map(([version, size], later) => ({ version, size, cost: size * later }))
        .filter(({ version }) => !isMilestone(project, version)),
    )
    .toSorted((one, other) => other.cost - one.cost);
}

export function isMilestone({ history }: Project, version: StoredVersion): boolean {
  const { reason, stage, reached } = version;
  if (reason === "solved" || reason === "link" || reason === "damaged") return true;
  if (reason === "deleted" || reason === "overwritten") return false;
  return (
    version ===
    history.findLast((other) => other.reason === reason && other.stage === stage && other.reached === reached)
  );
}

/** Returns the same project if it has none of these versions. */
export function withoutVersions(project: Project, removed: readonly StoredVersion[]): Project {
  const kept = project.history.filter((version) => !removed.includes(version));
  if (kept.length === project.history.length) return project;
  const used = new Set(kept.flatMap(({ files }) => Object.values(files)));
  const indexes = [...project.texts.keys()].filter((index) => used.has(index));
  const history = kept.map((version) => ({
    ...version,
    files: Object.fromEntries(Object.entries(version.files).map(([path, index]) => [path, indexes.indexOf(index)])),
  }));
  const texts = project.texts.filter((_, index) => used.has(index));
  return { ...project, history, texts, thinned: project.thinned ?? "automatic" };
}

/** Ever longer beginnings of a list, up to all of it. A browser does not tell how much room is missing, so each is tried. */
export function* growingPartsOf<Item>(items: readonly Item[]): Generator<readonly Item[]> {
  for (let count = 1; count < items.length; count = Math.ceil(count * 1.5)) yield items.slice(0, count);
  if (items.length > 0) yield items;
}
