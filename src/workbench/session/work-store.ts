// Where a screen keeps the work on its lab. A screen gets its store with its session, and has no other for as long as it
// is mounted. A guest, who has opened someone's link, gets one in memory, and so cannot change their own work.
import type { BenchCard } from "../../runtime/protocol/card.ts";
import type { LabMoment } from "../../runtime/protocol/moment.ts";
import { NO_BOOKMARK, readBookmark, storeBookmark } from "../../runtime/storage/bookmark.ts";
import { claimLab } from "../../runtime/storage/claim-lab.ts";
import { storedQueue } from "../../runtime/storage/command-queue.ts";
import { readLastFailure, storeLastFailure } from "../../runtime/storage/last-failure.ts";
import { type MomentStore, momentStore } from "../../runtime/storage/moment-store.ts";
import { type ProgressState, type ProgressStore, progressStore } from "../../runtime/storage/progress-store.ts";
import { noProgress } from "../../runtime/storage/progress.ts";
import type { Project } from "../../runtime/storage/work/project-format.ts";
import { newProject } from "../../kinds/project/project-history.ts";
import { readProject, startOf, writeProject } from "../files/stage-files.ts";
import { type LabStore, saveLab } from "./save-lab.ts";

export interface WorkStore {
  readonly progress: LabStore & Pick<ProgressStore, "subscribe">;
  readonly moments: Pick<MomentStore, "keep" | "forget">;
  readonly queueOf: typeof storedQueue;
  readonly readProject: typeof readProject;
  readonly writeProject: typeof writeProject;
  readonly readLastFailure: typeof readLastFailure;
  readonly storeLastFailure: typeof storeLastFailure;
  readonly readBookmark: typeof readBookmark;
  readonly storeBookmark: typeof storeBookmark;
  readonly claimLab: typeof claimLab;
}

/** The learner's own work, in this browser. */
export function browserWorkStore(): WorkStore {
  return {
    progress: progressStore(),
    moments: momentStore(),
    queueOf: storedQueue,
    readProject,
    writeProject,
    readLastFailure,
    storeLastFailure,
    readBookmark,
    storeBookmark,
    claimLab,
  };
}

/** It starts with the link's answers. The cluster brings the files and the commands. */
export function guestWorkStore(card: BenchCard, { answers }: LabMoment): WorkStore {
  const progress = createMemoryStore();
  if (answers !== undefined) saveLab(progress, card, { answers });
  let project: Project | undefined;
  let queued: readonly string[] = [];
  return {
    progress,
    moments: { keep: () => Promise.resolve(true), forget: doNothing },
    queueOf: () => ({ read: () => queued, write: (lines) => void (queued = lines) }),
    readProject: (stage) => project ?? newProject(stage.stage.project, startOf(stage)),
    writeProject: (_stage, next) => {
      project = next;
    },
    readLastFailure: () => undefined,
    storeLastFailure: doNothing,
    readBookmark: () => NO_BOOKMARK,
    storeBookmark: doNothing,
    claimLab: () => doNothing,
  };
}

/** A store that starts empty, and lasts as long as the page. */
function createMemoryStore(): WorkStore["progress"] {
  let state: ProgressState = { progress: noProgress, storageError: undefined };
  const listeners = new Set<() => void>();
  return {
    state: () => state,
    subscribe: (listener) => {
      listeners.add(listener);
      return () => listeners.delete(listener);
    },
    update: (edit) => {
      state = { ...state, progress: edit(state.progress) };
      for (const listener of listeners) listener();
    },
  };
}

function doNothing(): void {}
