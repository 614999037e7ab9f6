/** What the reader has dropped, pasted or chosen. A file that was chosen with its directory has a `webkitRelativePath`. */
export type Source = File | FileSystemDirectoryEntry;

/** Call it while the event is being handled, because the browser empties the transfer afterward. */
export function sourcesIn({ items }: DataTransfer): readonly Source[] {
  return [...items].flatMap((item): readonly Source[] => {
    const entry = item.webkitGetAsEntry();
    if (entry?.isDirectory === true) return [entry as FileSystemDirectoryEntry];
    const file = item.getAsFile();
    return file === null ? [] : [file];
  });
}
