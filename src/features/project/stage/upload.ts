// Finds a project in a directory or a zip file that the learner has chosen.
import { ANSWER_FILES_MAX, BOOK_PROJECT, filesBelow, type FileTexts, isBelow, isToolFile, SAVED } from "@workbook/labs";
import type { StageCard } from "../../../runtime/protocol/card.ts";
import { isBinary } from "../../../runtime/own-files/binary.ts";
import { filesWhere } from "../../../kinds/project/project-history.ts";
import type { Version, FileSet } from "../../../runtime/storage/work/project-format.ts";
import { setAt, splitSavedSets } from "../../../kinds/project/file-sets.ts";
import { projectText } from "../text/project.ts";

/** The files and their history must fit in the browser's storage. */
const KILOBYTES_MAX = 256;

const MARKER = "workbook.yaml";

/** static/class/tea-shop.md has this line in every language. */
const SHOP_README = "<!-- kube-workbook -->";

/** What `workbook start` writes besides the files of a stage. */
const GENERATED =
  /^(?:workbook\.(?:yaml|lock\.json)|(?:task|hints)\.md|grade\.sh|\.git(?:lab-ci\.yml|attributes|hub\/.*)|\.labs\/.*)$/;

export interface Upload {
  readonly set: FileSet;
  /** The directory's saved sets. */
  readonly versions: readonly Version[];
  /** The ungraded files that belong to a tool or do not fit. */
  readonly leftOut: readonly string[];
}

/** The files of all stages, whichever stage is open, or a sentence that says why not. */
export function readUpload(stage: StageCard, uploaded: FileTexts): Upload | string {
  const all = projectIn(stage, uploaded);
  if (all === undefined) return projectText.noAnswerIn({ directory: stage.directories[0] ?? "" });
  const binary = Object.entries(all).filter(([path, text]) => isBinary(text) && !isProvided(stage, all, path));
  const texts = Object.fromEntries(Object.entries(all).filter(([, text]) => !isBinary(text)));
  const answer = filesBelow(stage.allDirectories, texts);
  if (!fits(answer)) return projectText.tooLarge({ files: ANSWER_FILES_MAX, kilobytes: KILOBYTES_MAX });
  const own = filesWhere(texts, (one) => !isProvided(stage, all, one));
  const ownTexts = splitSavedSets(own, Date.now()).files;
  const leftOut = [
    ...unwantedAmong(binary),
    ...(fits(ownTexts) ? [] : Object.keys(ownTexts).filter((one) => !Object.hasOwn(answer, one))),
  ];
  const taken = filesWhere({ ...own, ...Object.fromEntries(binary) }, (one) => !leftOut.includes(one));
  const { files, saved } = splitSavedSets(taken, Date.now());
  const lab = /^lab: *["']?([\w/.-]+)/m.exec(all[MARKER] ?? "")?.[1];
  const number = stage.scorecard.findIndex(({ id }) => id === lab) + 1 || stage.number;
  return {
    set: setAt(number, files, Date.now()),
    versions: saved.map((version) => ({ ...version, reason: "left" })),
    leftOut,
  };
}

/** Binary files have a limit of their own, so they displace no text. Current files come before saved ones, and a copy is free. */
function unwantedAmong(binary: readonly (readonly [path: string, content: string])[]): readonly string[] {
  const unwanted: string[] = [];
  const taken: Record<string, string> = {};
  const currentFirst = binary.toSorted(
    ([one], [other]) => Number(one.startsWith(SAVED)) - Number(other.startsWith(SAVED)),
  );
  for (const [path, content] of currentFirst) {
    if (path.startsWith(SAVED) && Object.values(taken).includes(content)) continue;
    if (path.split("/").some(isToolFile) || !fits({ ...taken, [path]: content })) unwanted.push(path);
    else taken[path] = content;
  }
  return unwanted;
}

/** The project may be at any depth. */
function projectIn({ allDirectories }: StageCard, uploaded: FileTexts): FileTexts | undefined {
  const paths = Object.keys(uploaded);
  const marked = paths.filter((path) => `/${path}`.endsWith(`/${MARKER}`)).map((path) => path.slice(0, -MARKER.length));
  const roots = [
    ...marked.toSorted((one, other) => one.length - other.length),
    "",
    paths[0]?.replace(/\/.*/, "/") ?? "",
  ];
  const entries = roots
    .map((root) =>
      Object.entries(filesBelow([root], uploaded)).map(([path, text]) => [path.slice(root.length), text] as const),
    )
    .find((below) => below.some(([path]) => isBelow(allDirectories, path)));
  return entries && Object.fromEntries(entries);
}

function isProvided({ project, allReadOnly }: StageCard, all: FileTexts, path: string): boolean {
  // A download has the learner's own README instead, if they wrote one on the page.
  if (path === "README.md") return Object.hasOwn(all, "task.md") || all[path]?.includes(SHOP_README) === true;
  const isOfShop = path.startsWith("app/") || (path.startsWith("local/") && Object.hasOwn(all, "local/up.sh"));
  return GENERATED.test(path) || allReadOnly.includes(path) || (project === BOOK_PROJECT && isOfShop);
}

function fits(files: FileTexts): boolean {
  const entries = Object.entries(files);
  return entries.length <= ANSWER_FILES_MAX && entries.flat().join("").length <= KILOBYTES_MAX * 1024;
}
