// Connects a stage's session to the project's files. The cluster only has a working copy of them.
import { type FileTexts, isBelow } from "@workbook/labs";
import { createFileSync, type FileSync, type FileSyncOptions } from "../../../runtime/client/file-sync.ts";
import {
  filesWhere,
  isEdited,
  isSameFiles,
  newProject,
  versionsIn,
  withKept,
  withoutGitData,
  withReplaced,
} from "../../../kinds/project/project-history.ts";
import type { Project, FileSet } from "../../../runtime/storage/work/project-format.ts";
import { setAt, splitSavedSets } from "../../../kinds/project/file-sets.ts";
import { editedFiles, givenFilesOf, type StageBench } from "../../../workbench/files/lab-files.ts";
import { editOf, filesAt, ownFilesIn, topOf, withEdit, withOffer } from "../../../workbench/files/stage-files.ts";
import type { SessionStart } from "../../../workbench/session/load-start-state.ts";

export interface StageWork {
  readonly card: StageBench;
  readonly sync: FileSync;
  /** The files of a link form a project of their own, which lasts as long as the page. */
  readonly isFromLink: boolean;
  readonly project: () => Project;
  readonly store: (project: Project) => void;
  /** Keeps a version, and continues with the offered files. */
  readonly take: (offer: FileSet) => void;
  /** The same for one file. */
  readonly takeFile: (path: string, text: string) => void;
  /** Keeps the files that have passed the stage's checks. */
  readonly keepSolved: (files: FileTexts) => void;
  /** Whether the present files are among those, which tells their grade without running it again. */
  readonly hasSolvedFiles: () => boolean;
}

export function openStageWork(
  card: StageBench,
  session: FileSyncOptions["session"],
  { isFromLink, moment, store: workStore }: SessionStart,
): StageWork {
  const { number, project: id } = card.stage;
  const given = givenFilesOf(card);
  const project = (): Project => workStore.readProject(card);
  const store = (next: Project): void => workStore.writeProject(card, next);
  const shownFiles = (): FileTexts => ({ ...given, ...filesAt(card, project().current) });
  const start = (clusterFiles: FileTexts): FileTexts => {
    const { files, saved } = splitSavedSets(ownFilesIn(card, clusterFiles), Date.now());
    const inCluster = setAt(number, files, Date.now());
    if (isFromLink) store(withKept(newProject(id, inCluster), saved));
    else if (moment !== undefined && moment.project === undefined) store(withNotesOf(card, project(), inCluster));
    // Storing ends the migration of any copies.
    else store(project());
    return shownFiles();
  };
  const onChange = (shown: FileTexts, before: FileTexts): void => {
    const stored = project();
    const known = filesAt(card, stored.current);
    const files = ownFilesIn(card, shown);
    if (isSameFiles(known, files)) return;
    if (isSameFiles(known, ownFilesIn(card, before))) return store(withEdit(card, stored, files));
    // Another tab has changed the files, and this one has not been paused yet.
    store(withReplaced(stored, editOf(card, stored.current, files), "merged"));
  };
  const keptPaths = Object.keys(given);
  const sync = createFileSync({ session, initialFiles: shownFiles(), keptPaths, start, onChange });
  return {
    card,
    sync,
    isFromLink,
    project,
    store,
    take: (offer) => {
      store(withTaken(card, project(), offer));
      sync.replace(shownFiles());
    },
    takeFile: (path, text) => {
      const { current } = project();
      store(withTaken(card, project(), { ...current, files: { ...current.files, [path]: text } }));
      sync.replace(shownFiles());
    },
    hasSolvedFiles: () =>
      versionsIn(project())
        .filter(({ reason, stage }) => reason === "solved" && stage === number)
        .some((version) => isSameFiles(editedFiles(card, filesAt(card, version)), editedFiles(card, sync.files()))),
    keepSolved: (files) => store(withSolved(card, project(), withoutGitData(ownFilesIn(card, files)))),
  };
}

function withTaken(card: StageBench, project: Project, offer: FileSet): Project {
  const { current } = project;
  const edit = editOf(card, current, withOffer(card, filesAt(card, current), offer));
  const next = { ...edit, reached: Math.max(offer.reached, card.stage.number), completed: offer.completed };
  return withReplaced(project, next, current.stage === next.stage ? "replaced" : "left");
}

function withSolved(card: StageBench, project: Project, files: FileTexts): Project {
  const current = { ...project.current, completed: Math.max(project.current.completed, card.stage.number) };
  return withKept({ ...project, current }, [{ ...editOf(card, current, files), reason: "solved" }]);
}

/** A moment without a project has the files outside a stage's directories only in its cluster. Those whose name is free join the project. */
function withNotesOf(card: StageBench, project: Project, cluster: FileSet): Project {
  const { current } = project;
  const notes = filesWhere(cluster.files, (path) => !isBelow(card.stage.directories, path));
  if (Object.keys(notes).length === 0) return project;
  const taken = new Set(Object.keys(current.files).map(topOf));
  const files = { ...current.files, ...filesWhere(notes, (path) => !taken.has(topOf(path))) };
  // The date advances only enough to win against a copy without the notes.
  const next = { ...current, files, editedAt: isEdited(project) ? current.editedAt + 1 : cluster.editedAt };
  return withKept({ ...project, current: next }, [{ ...cluster, reason: "cluster" }]);
}
