// Changes to a stage's set of files. Each gives the new set, or a sentence that says why not.
import { type FileTexts, isBelow } from "@workbook/labs";
import type { StageCard } from "../../../runtime/protocol/card.ts";
import { filesWhere, isGitData } from "../../../kinds/project/project-history.ts";
import { projectText } from "../text/project.ts";

export function withoutFile(files: FileTexts, path: string): FileTexts {
  return filesWhere(files, (other) => other !== path);
}

export function withNewFile(
  { directories }: Pick<StageCard, "directories">,
  files: FileTexts,
  [path, text]: readonly [string, string],
): FileTexts | string {
  if (!isBelow(directories, path) || !/^\w[\w.-]*(?:\/\.?\w[\w.-]*)+$/.test(path) || isGitData(path))
    return projectText.badPath({ example: `${directories[0]}app.yaml` });
  const isTaken = Object.keys(files).some(
    (other) => `${other}/`.startsWith(`${path}/`) || path.startsWith(`${other}/`),
  );
  return isTaken ? projectText.pathTaken({ path }) : { ...files, [path]: text };
}
