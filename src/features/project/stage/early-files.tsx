import type { ReactNode } from "react";
import { useStored } from "../../../workbench/practice/use-attempts.ts";
import { projectStore } from "../../../kinds/project/project-store.ts";
import { Files } from "../../../workbench/editor/files.tsx";
import { givenFilesOf, type StageBench } from "../../../workbench/files/lab-files.ts";
import { filesAt, readProject, withEdit, writeProject } from "../../../workbench/files/stage-files.ts";

/** A stage's editor in the first frame, which has no session yet. */
export function EarlyFiles({ card }: { readonly card: StageBench }): ReactNode {
  useStored(projectStore, card.stage.project);
  const edit = (path: string, text: string): void => {
    const project = readProject(card);
    writeProject(card, withEdit(card, project, { ...filesAt(card, project.current), [path]: text }));
  };
  const files = { ...givenFilesOf(card), ...filesAt(card, readProject(card).current) };
  return <Files card={card} files={files} onEdit={edit} onApply={undefined} isEarly />;
}
