type Texts = Readonly<Record<string, string>>;

/** Up to these totals, added files are part of the stored cluster. They leave room for its history in a link. */
const SAVED_FILES_MAX = 500;
const SAVED_LENGTH_MAX = 750_000;

/** Whether the playground can still be stored and shared with these files in addition. */
export function canBeSaved(added: Texts, existing: Texts): boolean {
  const texts = [...Object.entries(added), ...Object.entries(existing)].flat();
  const length = texts.reduce((sum, text) => sum + text.length, 0);
  // JSON has six characters for most bytes of a binary file.
  const fits = length <= SAVED_LENGTH_MAX && JSON.stringify(texts).length <= SAVED_LENGTH_MAX;
  return fits && texts.length / 2 <= SAVED_FILES_MAX;
}

/** The first part of each path, once. */
export function topNamesOf(files: Texts): readonly string[] {
  return [...new Set(Object.keys(files).map(topOf))];
}

function topOf(path: string): string {
  return path.split("/")[0];
}

/** Gives the files and directories at the top level their `plainName`, and a number if two would then have the same. */
export function withPlainNames(added: Texts): Texts {
  const names = new Map<string, string>();
  for (const top of topNamesOf(added)) names.set(top, uniqueFileName(top, [...names.values()]));
  const renamed = (path: string): string => path.replace(/^[^/]*/, (top) => names.get(top) ?? top);
  return Object.fromEntries(Object.entries(added).map(([path, text]) => [renamed(path), text]));
}

/** The existing files that the added ones would change or remove. A directory is replaced as a whole. */
export function replacedBy(added: Texts, existing: Texts): Texts {
  const tops = new Set(topNamesOf(added));
  const replaced = Object.entries(existing).filter(([path, text]) => tops.has(topOf(path)) && added[path] !== text);
  return Object.fromEntries(replaced);
}

/** A plain name that replaces no existing file. */
export function uniqueFileName(preferred: string, taken: readonly string[]): string {
  const plain = plainName(preferred);
  let name = plain;
  for (let copy = 2; taken.includes(name); copy++) name = plain.replace(/(\.\w+)?$/, `-${copy}$1`);
  return name;
}

/** A name that needs no quoting in the shell, and is neither hidden nor an option. */
export function plainName(preferred: string): string {
  const [, stem = "", extension = ""] = /^(.*?)(\.(?:ya?ml|json))?$/s.exec(preferred.trim()) ?? [];
  const plain = stem.replaceAll(/[^\p{L}\p{M}\p{N}_.-]+/gu, "-").replace(/^[._-]+/, "");
  return plain === "" ? `file${extension || ".yaml"}` : [...plain].slice(-100).join("") + extension;
}

/** The files that `kubectl apply -f .` skips although the reader may expect them: the open one, and manifests beside it. */
export function skippedByApply(files: Texts, open: string): readonly string[] {
  const isExpected = (path: string): boolean =>
    path === open || (!path.includes("/") && /^kind:/m.test(files[path] ?? ""));
  return Object.keys(files).filter((path) => !/^[^/]*\.(?:ya?ml|json)$/.test(path) && isExpected(path));
}
