// The three-way merge behind `git revert` and `git rebase`. It follows files that either side has renamed.
import { type FileEntry, type Snapshot, writeObject } from "../../../foundations/formats/git/objects.ts";
import type { Repository } from "../context.ts";
import { isSameEntry, textOf } from "../repository.ts";
import { putEntry } from "../working-tree.ts";
import { changesWithRenames } from "./changes.ts";
import { mergeLines } from "./lines.ts";

type Sides<Version> = Readonly<Record<"base" | "ours" | "theirs", Version>>;

/** Returns the path of the first conflict, if there is one. `onMerge` hears of each file that both sides have edited. */
export function mergeFiles(
  repository: Repository,
  { base, ours, theirs }: Sides<Snapshot>,
  onMerge?: (path: string) => void,
): Snapshot | string {
  const ourChanges = changesWithRenames(repository, { from: base, to: ours });
  const files = new Map(ours);
  for (const { path, oldPath, before, after } of changesWithRenames(repository, { from: base, to: theirs })) {
    const current = ourChanges.find((change) => change.oldPath === oldPath)?.path ?? oldPath;
    const isMovedAway = current !== oldPath && (path !== oldPath || after === undefined);
    if (isMovedAway || (path !== oldPath && ours.has(path))) return path;
    const target = path === oldPath ? current : path;
    const merged = mergeEntries(repository, { base: before, ours: ours.get(current), theirs: after }, () =>
      onMerge?.(target),
    );
    if (merged === "conflict") return target;
    files.delete(current);
    putEntry(files, target, merged);
  }
  return files;
}

function mergeEntries(
  repository: Repository,
  { base, ours, theirs }: Sides<FileEntry | undefined>,
  onMerge: () => void,
): FileEntry | undefined | "conflict" {
  if (isSameEntry(base, ours) || isSameEntry(ours, theirs)) return theirs;
  if (base === undefined || ours === undefined || theirs === undefined) return "conflict";
  const text = mergeLines({
    base: textOf(repository, base),
    ours: textOf(repository, ours),
    theirs: textOf(repository, theirs),
  });
  if (text === undefined) return "conflict";
  if (new Set([base.id, ours.id, theirs.id]).size === 3) onMerge();
  return {
    mode: ours.mode === base.mode ? theirs.mode : ours.mode,
    id: writeObject(repository.objects, { kind: "blob", text }),
  };
}
