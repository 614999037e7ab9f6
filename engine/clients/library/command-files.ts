import { get, keys, remove, set, type SortedMap } from "../../foundations/kernel/sorted-map.ts";
import { absolutePath } from "../../foundations/formats/path.ts";
import type { CommandAnswer, CommandAsk } from "./command.ts";

/**
 * A machine's files by absolute path. Directories are implied by their files, and an empty one is stored as `PATH/`.
 */
export type Files = SortedMap<string, string>;

/** A command's request to read or change files. */
export type FileRequest = Extract<CommandAsk, { readonly kind: "read" | "write" | "remove" | "make-directory" }>;

export interface FileRequestResult {
  readonly files: Files;
  readonly answer: CommandAnswer;
}

/** Carries out a file request synchronously. */
export function handleFileRequest(files: Files, workingDirectory: string, request: FileRequest): FileRequestResult {
  const path = absolutePath(workingDirectory, request.path);
  const done = { kind: "done" } as const;
  switch (request.kind) {
    case "read": {
      if (path === "/dev/null") return { files, answer: { kind: "file", text: "" } };
      const found = readFile(files, path);
      const containsWorkingDirectory = found.kind === "missing" && `${workingDirectory}/`.startsWith(`${path}/`);
      return { files, answer: containsWorkingDirectory ? { kind: "file", text: "", entries: [] } : found };
    }
    case "write":
      return { files: set(files, path, request.text), answer: done };
    case "make-directory":
      return { files: readFile(files, path).kind === "missing" ? set(files, `${path}/`, "") : files, answer: done };
    case "remove":
      return { files: withoutPath(files, path), answer: done };
  }
}

/** Removes a file or directory tree. The parent directory remains, even if it becomes empty. */
function withoutPath(files: Files, path: string): Files {
  const removed = keys(files).filter((key) => key === path || key.startsWith(`${path}/`));
  const remaining = removed.reduce(remove<string, string>, files);
  const parent = path.slice(0, path.lastIndexOf("/"));
  return parent === "" || readFile(remaining, parent).kind === "file" ? remaining : set(remaining, `${parent}/`, "");
}

/** Returns the file's text, or the directory's entries, at an absolute path. */
export function readFile(files: Files, path: string): CommandAnswer {
  const text = get(files, path);
  if (text !== undefined) return { kind: "file", text };
  const prefix = path === "/" ? "/" : `${path}/`;
  const entries: string[] = [];
  collectEntries(files, prefix, entries);
  if (entries.length === 0) return { kind: "missing" };
  return { kind: "file", text: "", entries: entries.filter((name) => name !== "") };
}

function collectEntries(files: SortedMap<string, string>, prefix: string, entries: string[]): void {
  if (files === null) return;
  collectEntries(files.left, prefix, entries);
  if (files.key.startsWith(prefix)) {
    const entry = files.key.slice(prefix.length).split("/")[0];
    if (entries.at(-1) !== entry) entries.push(entry);
  }
  collectEntries(files.right, prefix, entries);
}
