// Files that the reader has added, but that are too large to store, to share or to send with every frame.
import type { Input, World } from "@workbook/engine";
import { HOME } from "@workbook/labs";
import { homeFilesOf } from "../console/files.ts";
import type { LabState } from "./lab-state.ts";
import { projectFilesOf } from "./project-files.ts";

type Texts = Readonly<Record<string, string>>;

/** Whether the input writes such a file. Once the reader has edited it, it is an ordinary file. */
export function isUnsavedWrite(input: Input, state: LabState): boolean {
  return input.kind === "file" && input.text !== null && isUnsaved(state, [input.path.slice(HOME.length), input.text]);
}

function isUnsaved({ unsavedFiles }: LabState, [path, text]: readonly [string, string]): boolean {
  return unsavedFiles.some((added) => added[path] === text);
}

interface SplitFiles {
  readonly saved: Texts;
  /** The same object for as long as it has the same files. */
  readonly unsaved: Texts;
}

let latest: (SplitFiles & { readonly tree: World["files"]; readonly added: LabState["unsavedFiles"] }) | undefined;

/** The files of the home directory, by whether moments have them. */
export function splitFilesOf(state: LabState): SplitFiles {
  const { lab, head, unsavedFiles: added } = state;
  if (latest?.tree === head.files && latest.added === added) return latest;
  const files = Object.entries(lab.stage === undefined ? homeFilesOf(head) : projectFilesOf(state));
  const large = files.filter((file) => isUnsaved(state, file));
  const before = latest?.unsaved ?? {};
  const isSame = large.length === Object.keys(before).length && large.every(([path, text]) => before[path] === text);
  const saved = Object.fromEntries(files.filter((file) => !isUnsaved(state, file)));
  latest = { tree: head.files, added, saved, unsaved: isSame ? before : Object.fromEntries(large) };
  return latest;
}
