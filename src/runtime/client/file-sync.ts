import type { FileTexts } from "@workbook/labs";
import type { Session } from "../protocol/session.ts";

/** The learner's files, which both the editor and commands such as `sed -i` change. The last write wins. */
export interface FileSync {
  readonly files: () => FileTexts;
  readonly subscribe: (listener: () => void) => () => void;
  /** Follows the session's files until the result is called. */
  readonly connect: () => () => void;
  readonly write: (path: string, text: string) => void;
  /** Writes all of these to a cluster that was reset. */
  readonly restore: (texts: FileTexts) => void;
  /** Makes these the only files, and deletes the others. */
  readonly replace: (texts: FileTexts) => void;
}

export interface FileSyncOptions {
  readonly session: Pick<Session, "state" | "subscribe" | "write">;
  /** What is shown until the session has a frame. */
  readonly initialFiles: FileTexts;
  /** Gets the files of the first frame, and returns those to start with. */
  readonly start: (clusterFiles: FileTexts) => FileTexts;
  /** The lab's own files. They are graded from the editor, so they stay there when a command deletes them. */
  readonly keptPaths: readonly string[];
  /** Called for each change after the start. */
  readonly onChange?: (files: FileTexts, before: FileTexts) => void;
}

/** The texts that were sent for each path, of which the cluster may still report some. Null is a deletion. */
type Sent = Map<string, readonly (string | null)[]>;

export function createFileSync(options: FileSyncOptions): FileSync {
  const { session, initialFiles, start, keptPaths, onChange } = options;
  let files = initialFiles;
  let clusterFiles: FileTexts | undefined;
  const sent: Sent = new Map();
  const listeners = new Set<() => void>();
  const show = (next: FileTexts): void => {
    files = next;
    for (const listener of listeners) listener();
  };
  const change = (next: FileTexts): void => {
    onChange?.(next, files);
    show(next);
  };
  const send = (changes: readonly Change[]): void => {
    for (const [path, text] of changes) {
      sent.set(path, [...(sent.get(path) ?? []), text]);
      session.write(path, text);
    }
  };
  const receive = (): void => {
    const before = clusterFiles;
    clusterFiles = session.state().frame?.files;
    if (clusterFiles === undefined || clusterFiles === before) return;
    if (before === undefined) {
      show(start(clusterFiles));
      send(changesBetween(clusterFiles, files));
      return;
    }
    const changes = changesBetween(before, clusterFiles).filter(
      ([path, text]) => !isEcho(sent, path, text) && (text !== null || !keptPaths.includes(path)),
    );
    // Once a command has changed a file, a text that the editor sent earlier is news again.
    for (const [path] of changes) sent.delete(path);
    if (changes.length > 0) change(withChanges(files, changes));
  };
  const update = (next: FileTexts, changes: readonly Change[]): void => {
    change(next);
    send(changes);
  };
  return {
    files: () => files,
    subscribe: (listener) => {
      listeners.add(listener);
      return () => listeners.delete(listener);
    },
    connect: () => {
      const stop = session.subscribe(receive);
      receive();
      return stop;
    },
    write: (path, text) => update({ ...files, [path]: text }, [[path, text]]),
    restore: (texts) => update(texts, Object.entries(texts)),
    replace: (texts) => update(texts, changesBetween(files, texts)),
  };
}

type Change = readonly [path: string, text: string | null];

function changesBetween(before: FileTexts, after: FileTexts): readonly Change[] {
  const deleted = Object.keys(before).filter((path) => !Object.hasOwn(after, path));
  const written = Object.entries(after).filter(([path, text]) => before[path] !== text);
  return [...deleted.map((path): Change => [path, null]), ...written];
}

function withChanges(files: FileTexts, changes: readonly Change[]): FileTexts {
  const all = Object.entries({ ...files, ...Object.fromEntries(changes) });
  return Object.fromEntries(all.filter((file): file is [string, string] => file[1] !== null));
}

/**
 * Whether the cluster is only reporting back a text that the editor sent. Later texts stay recorded, because their
 * echoes may still arrive.
 */
function isEcho(sent: Sent, path: string, text: string | null): boolean {
  const texts = sent.get(path) ?? [];
  const at = texts.indexOf(text);
  if (at >= 0) sent.set(path, texts.slice(at));
  return at >= 0;
}
