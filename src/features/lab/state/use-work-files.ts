// Holds the files that the learner edits in a lab, and saves each change of them.
import type { Submission } from "@workbook/labs";
import { useEffect, useEffectEvent, useRef, useState } from "react";
import type { FileSync } from "../../../runtime/client/file-sync.ts";
import type { Session } from "../../../runtime/protocol/session.ts";
import type { LabWork } from "../../../runtime/storage/progress.ts";
import { editedFiles, givenFilesOf, isStageBench } from "../../../workbench/files/lab-files.ts";
import { syncLabFiles, useFiles } from "../../../workbench/session/use-files.ts";
import { saveLab } from "../../../workbench/session/save-lab.ts";
import type { ManagedSession } from "../../../workbench/session/use-managed-session.ts";
import { openStageWork, type StageWork } from "../../project/stage/stage-work.ts";

type Files = Submission["files"];

/** What the learner's work on a lab starts from. */
export type WorkSources = Pick<ManagedSession, "card" | "store" | "startState">;

export interface WorkFiles {
  /** The text of each file, by its path. */
  readonly files: Files;
  /** Keeps the editor's files and those in the cluster's shell the same. */
  readonly sync: FileSync;
  /** The project's files and history, if the lab is a stage: one of a project's labs, which share their files. */
  readonly stageWork: StageWork | undefined;
}

/** Opens the project's files in a stage, and otherwise the lab's own with the `saved` ones over them. */
export function useWorkFiles(
  { card, store, startState }: WorkSources,
  session: Session,
  saved: LabWork | undefined,
): WorkFiles {
  const [stageWork] = useState(() =>
    isStageBench(card) ? openStageWork(card, session, { ...startState, store }) : undefined,
  );
  const [sync] = useState(
    () => stageWork?.sync ?? syncLabFiles(session, { given: givenFilesOf(card), saved: saved?.files }),
  );
  const files = useFiles(sync);
  // A project saves its files itself.
  const filesToSave = stageWork === undefined ? editedFiles(card, files) : {};
  useSaveOnChange(filesToSave, (edited) => saveLab(store.progress, card, { files: edited }));
  return { files, sync, stageWork };
}

/** Saves each new text once, whether it was typed in the editor or written by a command. */
function useSaveOnChange(files: Files, onSave: (files: Files) => void): void {
  const json = JSON.stringify(files);
  const lastSavedJson = useRef(json);
  const save = useEffectEvent(() => onSave(files));
  useEffect(() => {
    if (lastSavedJson.current === json) return;
    lastSavedJson.current = json;
    save();
  }, [json]);
}
