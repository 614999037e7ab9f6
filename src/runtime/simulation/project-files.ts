// The working copy of a project's files in a stage's cluster. Unlike a lab's files, it includes hidden ones and Git's data.
import type { World } from "@workbook/engine";
import { type FileTexts, HOME, isBelow } from "@workbook/labs";
import { filesOf } from "../console/files.ts";
import type { LabState } from "./lab-state.ts";

/** What the set-up has written outside the stage's files belongs to this cluster, until the learner changes it. */
export function projectFilesOf({ lab, start, head }: LabState): FileTexts {
  const setUp = wholeHomeOf(start);
  const isOfStage = (path: string): boolean =>
    isBelow(lab.stage?.directories ?? [], path) || lab.files.some((file) => file.path === path);
  const own = Object.entries(wholeHomeOf(head)).filter(([path, text]) => setUp[path] !== text || isOfStage(path));
  return Object.fromEntries(own);
}

/** The writes that give an earlier world exactly the files of the head. Null deletes a file. */
export function writesAfterRewind({ head }: LabState, earlier: World): Readonly<Record<string, string | null>> {
  const deleted = Object.keys(wholeHomeOf(earlier)).map((path) => [path, null] as const);
  return { ...Object.fromEntries(deleted), ...wholeHomeOf(head) };
}

/** `.kube` has the credentials of one cluster. */
function wholeHomeOf(world: World): FileTexts {
  const files = Object.entries(filesOf(world)).filter(
    ([path]) => path.startsWith(HOME) && !path.startsWith(`${HOME}.kube/`),
  );
  return Object.fromEntries(files.map(([path, text]) => [path.slice(HOME.length), text]));
}
