// Offers the learner their best earlier work, with a function that restores it.
import { handInFor } from "@workbook/labs";
import { findBest, type VersionedWork } from "../../../runtime/storage/best-work.ts";
import { workOn } from "../../../runtime/storage/lab-versions.ts";
import type { BestWork, Progress } from "../../../runtime/storage/progress.ts";
import { versionsIn } from "../../../kinds/project/project-history.ts";
import { confirmThen } from "../../../ui/confirm.ts";
import { filesAt } from "../../../workbench/files/stage-files.ts";
import type { ManagedSession } from "../../../workbench/session/use-managed-session.ts";
import { restoredAnswers } from "../model/steps/points.ts";
import { scoreText } from "../text/score.ts";
import type { RunningLab } from "./use-loop.ts";

/** Earlier work, with the action that puts it back in place of the present work. */
export interface BestWorkOffer extends VersionedWork {
  readonly restore: () => void;
}

/** Offers the best stored work on a lab. Restoring it asks first, because it replaces the present work. */
export function offerBest(
  { card, attempt, position }: RunningLab,
  managed: ManagedSession,
  progress: Progress,
): BestWorkOffer | undefined {
  const best = findBest(progress, card);
  if (best === undefined) return undefined;
  // Some of the present answers to questions are kept, such as a right one that is optional.
  const answers = restoredAnswers(card, best, attempt.answers, position);
  // The new cluster is built from commands. Where the answer is only files, these are the commands that apply them.
  const isOnlyFiles = !card.takesCommands && Object.keys(best.files).length > 0;
  const commands = isOnlyFiles ? handInFor(card, best.files) : best.commands;
  const replace = (): void => managed.replaceWork({ files: best.files, answers, commands });
  return { ...best, restore: () => confirmThen(scoreText.restoreSure(), scoreText.restore(), replace) };
}

/** A stage is not graded when it opens. Files that have solved it have their stored points until it is. */
export function solvedStageWork({ card, state, checked }: RunningLab, progress: Progress): BestWork | undefined {
  const saved = workOn(progress, card);
  if (state.result !== undefined || !checked.passes || saved === undefined) return undefined;
  const { passed, points, maxPoints } = saved;
  return { passed, points, maxPoints, files: checked.files, answers: {}, commands: [] };
}

/**
 * Offers the files that once solved a stage, which is one lab of a project, if the present ones do not. Restoring them
 * needs no confirmation, because the project's history keeps the files that they replace.
 */
export function offerSolvedStage(
  { card, attempt: { stageWork }, loop }: RunningLab,
  progress: Progress,
  present: BestWork | undefined,
): BestWorkOffer | undefined {
  if (stageWork === undefined) return undefined;
  const saved = workOn(progress, card);
  if (saved?.passed !== true || present?.passed === true) return undefined;
  const history = versionsIn(stageWork.project());
  const solution = history.findLast(
    ({ reason, stage }) => reason === "solved" && stage === stageWork.card.stage.number,
  );
  if (solution === undefined) return undefined;
  const restore = (): void => {
    // Replaces the files, and then applies and grades them.
    stageWork.take(solution);
    loop.apply();
  };
  const { version, passed, points, maxPoints } = saved;
  const files = filesAt(stageWork.card, solution);
  return { version, passed, points, maxPoints, files, answers: {}, commands: [], restore };
}
