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
  return [...new Set(Object.keys(files).map((path) => path.split("/")[0]))];
}

/** Renames the files and directories at the top level with `uniqueFileName`. */
export function withUniqueNames(added: Texts, existing: Texts): Texts {
  const taken = [...topNamesOf(existing)];
  const names = new Map<string, string>();
  for (const top of topNamesOf(added)) {
    const name = uniqueFileName(top, taken);
    names.set(top, name);
    taken.push(name);
  }
  const renamed = (path: string): string => path.replace(/^[^/]*/, (top) => names.get(top) ?? top);
  return Object.fromEntries(Object.entries(added).map(([path, text]) => [renamed(path), text]));
}

/** A name that needs no quoting in the shell and replaces no existing file. */
export function uniqueFileName(preferred: string, taken: readonly string[]): string {
  const safe =
    preferred
      .trim()
      .replaceAll(/[^\w.-]+/g, "-")
      .replace(/^[._-]+/, "")
      .slice(-100) || "file.yaml";
  let name = safe;
  for (let copy = 2; taken.includes(name); copy++) name = safe.replace(/(\.\w+)?$/, `-${copy}$1`);
  return name;
}
