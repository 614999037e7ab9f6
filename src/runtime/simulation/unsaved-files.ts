// Files that the reader has added, but that are too large to store, to share or to send with every frame.
import type { Input, World } from "@workbook/engine";
import { HOME } from "@workbook/labs";
import { homeFilesOf } from "../console/files.ts";
import type { LabState } from "./lab-state.ts";
import { projectFilesOf } from "./project-files.ts";

type Texts = Readonly<Record<string, string>>;

/** Whether the input writes such a file. Once the reader has edited it, it is an ordinary file. */
export function isUnsavedWrite(input: Input, { unsavedFiles }: LabState): boolean {
  return input.kind === "file" && unsavedFiles[input.path.slice(HOME.length)] === input.text;
}

let latest: { readonly tree: World["files"]; readonly unsavedFiles: Texts; readonly saved: Texts } | undefined;

/** The other files of the home directory. */
export function savedFilesOf(state: LabState): Texts {
  const { lab, head, unsavedFiles } = state;
  if (latest?.tree !== head.files || latest.unsavedFiles !== unsavedFiles) {
    const files = lab.stage === undefined ? homeFilesOf(head) : projectFilesOf(state);
    const saved = Object.entries(files).filter(([path, text]) => unsavedFiles[path] !== text);
    latest = { tree: head.files, unsavedFiles, saved: Object.fromEntries(saved) };
  }
  return latest.saved;
}
